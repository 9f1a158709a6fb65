//! Measures a single lookup, by number or by name, against a `match` and the usual maps.

use std::collections::{BTreeMap, HashMap};
use std::fmt::Debug;
use std::hash::Hash;

use derrno::{Domain, Row, Status, Table, codes};
use fastrand::Rng;

use crate::generated;
use crate::measure::{Bench, Case, Group, Implementation, lookup};
use crate::mix::{Mix, SEED};

/// The name of the case whose domain is known only at run time.
const ANY_DOMAIN: &str = "all";

pub(crate) fn rows(domain: Domain) -> impl Iterator<Item = Row> {
    Table::for_domain(domain)
        .expect("all systems are enabled")
        .rows()
}

// These two are macros so that the domain is a constant, as it is in an application.
macro_rules! by_number {
    ($bench:ident, $module:ident) => {{
        use codes::$module::{DOMAIN, classify};
        use generated::$module::{MISSING, PHF, by_match};
        let own: [Implementation<'_, i32>; _] = [
            (
                "derrno",
                lookup!(|key| Status::new(DOMAIN, key).verdict().bits()),
            ),
            ("derrno classify", lookup!(|key| classify(key).bits())),
            ("match", lookup!(|key| by_match(key))),
        ];
        by_number($bench, DOMAIN, &PHF, MISSING, &own);
    }};
}

macro_rules! by_name {
    ($bench:ident, $domain:expr, $module:ident) => {{
        use generated::$module::{MISSING, PHF, by_match};
        let derrno = lookup!(|name: &str| {
            let code = $domain.by_code_name(name);
            code.map_or(MISSING, |code| code.native() as u32)
        });
        let own: [Implementation<'_, &str>; _] =
            [("derrno", derrno), ("match", lookup!(|key| by_match(key)))];
        by_name($bench, $domain, &PHF, MISSING, &own);
    }};
}

pub(crate) fn run(bench: &mut Bench) {
    // In order of size, from derrno's smallest table to its largest.
    by_number!(bench, hiredis);
    by_number!(bench, dqlite);
    by_number!(bench, zookeeper);
    by_number!(bench, fluss);
    by_number!(bench, sqlite);
    by_number!(bench, jetstream);
    by_number!(bench, sqlstate);
    let all: Vec<_> = all_codes().collect();
    let compiled: [Implementation<'_, u64>; _] = {
        use generated::any_domain::{MISSING, PHF, by_match};
        [
            ("match", lookup!(by_match)),
            (
                "phf",
                lookup!(|key| PHF.get(&key).copied().unwrap_or(MISSING)),
            ),
        ]
    };
    any_domain(bench, &Mix::uniform(&all), &compiled);
    any_domain(bench, &Mix::skewed_at_random(&all), &compiled);
    by_name!(bench, Domain::ZOOKEEPER, zookeeper_names);
    by_name!(bench, Domain::FAUNA, fauna_names);
    by_name!(bench, Domain::JETSTREAM, jetstream_names);
}

fn by_number(
    bench: &mut Bench,
    domain: Domain,
    phf: &phf::Map<i32, u32>,
    missing: u32,
    own: &[Implementation<'_, i32>],
) {
    let maps = Maps::new(phf.entries().map(|(key, value)| (*key, *value)), missing);
    let phf = lookup!(|key| phf.get(&key).copied().unwrap_or(missing));
    let own = [own, &[("phf", phf)]].concat();
    let listed: Vec<_> = maps.keys().collect();
    for mix in [
        Mix::uniform(&listed),
        Mix::skewed_at_random(&listed),
        Mix::half_unlisted(&listed, &unlisted(domain, &listed, missing)),
    ] {
        maps.compare(bench, Group::Number, domain.name(), &mix, &own);
    }
}

/// Returns numbers with the verdict `missing`, some near a listed code and some anywhere. This
/// leaves out those that derrno classifies by their primary code, which a map cannot do.
fn unlisted(domain: Domain, listed: &[i32], missing: u32) -> Vec<i32> {
    const NEAR: i32 = 40;
    const COUNT: usize = 4096;
    let mut random = Rng::with_seed(SEED);
    let numbers = std::iter::repeat_with(|| match random.bool() {
        true => listed[random.usize(..listed.len())] + random.i32(-NEAR..=NEAR),
        false => random.i32(..),
    });
    let is_missing = |number: &i32| Status::new(domain, *number).verdict().bits() == missing;
    numbers.filter(is_missing).take(COUNT).collect()
}

fn by_name(
    bench: &mut Bench,
    domain: Domain,
    phf: &phf::Map<&'static str, u32>,
    missing: u32,
    own: &[Implementation<'_, &'static str>],
) {
    let maps = Maps::new(phf.entries().map(|(key, value)| (*key, *value)), missing);
    let phf = lookup!(|key: &str| phf.get(key).copied().unwrap_or(missing));
    let own = [own, &[("phf", phf)]].concat();
    // The keys are copies, so that no table compares a string with itself.
    let names: Vec<_> = maps.keys().map(|name| &*name.to_owned().leak()).collect();
    for mix in [Mix::uniform(&names), Mix::skewed_at_random(&names)] {
        maps.compare(bench, Group::Name, domain.name(), &mix, &own);
    }
}

fn all_codes() -> impl Iterator<Item = Status> {
    let rows = Domain::ALL.iter().copied().flat_map(rows);
    (rows.map(|row| row.status())).filter(|status| status.context_number() == 0)
}

/// Measures statuses from any domains. The maps hold those statuses and all codes of their domains.
pub(crate) fn any_domain(
    bench: &mut Bench,
    mix: &Mix<Status>,
    compiled: &[Implementation<'_, u64>],
) {
    // The maps are faster with one integer than with a struct.
    let pack = |status: Status| (status.native() as u64) << 32 | u64::from(status.place());
    let derrno = lookup!(|key: u64| {
        Status::from_place(key as u32, (key >> 32) as i32)
            .verdict()
            .bits()
    });
    let domains: hashbrown::HashSet<_> = mix.keys().map(Status::table_domain).collect();
    let codes = all_codes().filter(|status| domains.contains(&status.table_domain()));
    let entries = (codes.chain(mix.keys())).map(|status| (pack(status), status.verdict().bits()));
    let (maps, mix) = (Maps::new(entries, 0), mix.map(pack));
    maps.compare(
        bench,
        Group::Number,
        ANY_DOMAIN,
        &mix,
        &[&[("derrno", derrno as _)], compiled].concat(),
    );
}

/// The alternatives that are built at run time.
struct Maps<K> {
    hashbrown: hashbrown::HashMap<K, u32>,
    std: HashMap<K, u32>,
    sorted: Vec<(K, u32)>,
    /// The result for any other key.
    missing: u32,
}

impl<K: Copy + Debug + Ord + Hash> Maps<K> {
    fn new(entries: impl Iterator<Item = (K, u32)>, missing: u32) -> Self {
        let sorted = Vec::from_iter(BTreeMap::from_iter(entries));
        Maps {
            hashbrown: sorted.iter().copied().collect(),
            std: sorted.iter().copied().collect(),
            sorted,
            missing,
        }
    }

    fn keys(&self) -> impl Iterator<Item = K> {
        self.sorted.iter().map(|(key, _)| *key)
    }

    /// Measures the maps next to the implementations in `own`.
    fn compare(
        &self,
        bench: &mut Bench,
        group: Group,
        table: &'static str,
        mix: &Mix<K>,
        own: &[Implementation<'_, K>],
    ) {
        let hashbrown = lookup!(|key: K| self.hashbrown.get(&key).copied().unwrap_or(self.missing));
        let std = lookup!(|key: K| self.std.get(&key).copied().unwrap_or(self.missing));
        let search = lookup!(|key: K| {
            let found = self.sorted.binary_search_by_key(&key, |entry| entry.0);
            found.map_or(self.missing, |i| self.sorted[i].1)
        });
        let maps: [Implementation<'_, K>; _] = [
            ("hashbrown", hashbrown),
            ("HashMap", std),
            ("binary search", search),
        ];
        let size = self.sorted.len();
        bench.compare(Case { group, table, size }, mix, &[own, &maps].concat());
    }
}
