//! How often each key occurs.

use std::num::NonZeroU64;
use std::path::Path;

use derrno::{Status, Table};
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

/// Reads a user's mix. The format is that of `sort | uniq -c`, and the counts are optional.
pub(crate) fn read(path: &Path) -> Result<Mix<Status>, String> {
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

fn parse(line: &str) -> Result<(Status, f64), String> {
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
    Ok((status, count.get() as f64))
}
