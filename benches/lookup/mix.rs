//! How often each key occurs.

use std::num::NonZeroU64;
use std::path::Path;

use derrno::{Domain, Status, Table};
use fastrand::Rng;

/// Every run uses the same keys in the same order.
pub(crate) const SEED: u64 = 1;

/// The shares of the most common keys in a skewed mix. All keys share the remainder equally.
const COMMON_SHARES: [f64; 3] = [0.80, 0.10, 0.05];

pub(crate) struct Mix<K> {
    pub(crate) name: &'static str,
    weights: Vec<(K, f64)>,
}

impl<K: Copy> Mix<K> {
    pub(crate) fn uniform(keys: &[K]) -> Self {
        Mix::new("uniform", spread(keys, 1.0))
    }

    pub(crate) fn skewed(keys: &[K], common: [K; 3]) -> Self {
        let rest = spread(keys, 1.0 - COMMON_SHARES.iter().sum::<f64>());
        Mix::new("skewed", common.into_iter().zip(COMMON_SHARES).chain(rest))
    }

    /// Returns a skewed mix whose common keys are chosen at random.
    pub(crate) fn skewed_at_random(keys: &[K]) -> Self {
        let mut shuffled = keys.to_vec();
        Rng::with_seed(SEED).shuffle(&mut shuffled);
        Mix::skewed(keys, std::array::from_fn(|i| shuffled[i]))
    }

    pub(crate) fn half_unlisted(listed: &[K], unlisted: &[K]) -> Self {
        Mix::new(
            "half unlisted",
            spread(listed, 0.5).chain(spread(unlisted, 0.5)),
        )
    }

    fn new(name: &'static str, weights: impl IntoIterator<Item = (K, f64)>) -> Self {
        let weights = weights.into_iter().collect();
        Mix { name, weights }
    }

    pub(crate) fn map<T: Copy>(&self, convert: impl Fn(K) -> T) -> Mix<T> {
        let weights = self.weights.iter();
        Mix::new(
            self.name,
            weights.map(|&(key, weight)| (convert(key), weight)),
        )
    }

    /// Returns the part of the mix for which `convert` returns a key, or `None` if it is empty.
    pub(crate) fn filter_map<T: Copy>(&self, convert: impl Fn(K) -> Option<T>) -> Option<Mix<T>> {
        let weights = self.weights.iter();
        let weights = weights.filter_map(|&(key, weight)| Some((convert(key)?, weight)));
        Some(Mix::new(self.name, weights)).filter(|mix| !mix.weights.is_empty())
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = K> {
        self.weights.iter().map(|(key, _)| *key)
    }

    /// Returns `count` keys in random order.
    pub(crate) fn draw(&self, count: usize) -> Vec<K> {
        let (mut total, mut ends) = (0.0, Vec::new());
        for (_, weight) in &self.weights {
            total += weight;
            ends.push(total);
        }
        let mut random = Rng::with_seed(SEED);
        let key = |_| {
            let point = random.f64() * total;
            self.weights[ends.partition_point(|end| *end < point)].0
        };
        (0..count).map(key).collect()
    }
}

fn spread<K: Copy>(keys: &[K], share: f64) -> impl Iterator<Item = (K, f64)> {
    keys.iter()
        .map(move |key| (*key, share / keys.len() as f64))
}

/// An error in a user's mix.
#[derive(Clone, Copy)]
pub(crate) struct Line {
    pub(crate) status: Status,
    pub(crate) message: Option<&'static str>,
}

impl Line {
    /// Returns the domain of the adapter that receives the error. dqlite passes SQLite's codes on.
    pub(crate) fn adapter(self) -> Domain {
        match self.status.table_domain() {
            Domain::SQLITE => Domain::DQLITE,
            domain => domain,
        }
    }
}

/// Reads a user's mix. The format is that of `sort | uniq -c`, and the counts are optional.
pub(crate) fn read(path: &Path) -> Result<Mix<Line>, String> {
    let file = path.display();
    let text = std::fs::read_to_string(path).map_err(|error| format!("{file}: {error}"))?;
    let mut weights = Vec::new();
    for (number, line) in (1..).zip(text.lines().map(str::trim)) {
        if !line.is_empty() && !line.starts_with('#') {
            weights.push(parse(line).map_err(|why| format!("{file}:{number}: `{line}`: {why}"))?);
        }
    }
    if weights.is_empty() {
        return Err(format!(
            "{file}: no codes found; add a line such as `90 zookeeper:-4`"
        ));
    }
    Ok(Mix::new("your mix", weights))
}

fn parse(line: &str) -> Result<(Line, f64), String> {
    let (line, message) = match line.split_once('|') {
        Some((line, message)) => (line.trim_end(), Some(&*message.trim().to_owned().leak())),
        None => (line, None),
    };
    // A name can contain spaces, but only after the colon.
    let (count, code) = match line.split_once(char::is_whitespace) {
        Some((count, code)) if !count.contains(':') => (count, code),
        _ => ("1", line),
    };
    let status = code.parse::<Status>().map_err(|error| error.to_string())?;
    Table::for_domain(status.table_domain()).ok_or("the domain is not built in")?;
    let count: NonZeroU64 = count
        .parse()
        .or(Err("the count must be a positive integer"))?;
    let line = Line { status, message };
    let reads_messages = [Domain::DQLITE, Domain::JETSTREAM, Domain::FLUSS];
    if message.is_some() && !reads_messages.contains(&line.adapter()) {
        return Err("only a dqlite, sqlite, jetstream or fluss code can have a message".into());
    }
    Ok((line, count.get() as f64))
}
