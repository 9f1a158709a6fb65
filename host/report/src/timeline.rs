//! How often, by time: few numbers, however long the log.

/// The narrowest step, in milliseconds. Wider ones are this one doubled.
const NARROWEST: i64 = 125;
/// No more steps than this have a count.
const MOST: usize = 512;

/// Counts by steps of time: which step since 1970, how many.
#[derive(Clone, Default)]
pub(crate) struct Timeline {
    doubled: u32,
    counts: Vec<(i64, u64)>,
}

impl Timeline {
    /// How long a step is, in milliseconds.
    fn step(&self) -> i64 {
        NARROWEST << self.doubled
    }

    /// Counts something at a time.
    pub(crate) fn add(&mut self, ms: i64) {
        self.insert(ms.div_euclid(self.step()), 1);
        while self.counts.len() > MOST {
            self.double();
        }
    }

    fn insert(&mut self, step: i64, count: u64) {
        // Logs are mostly in order.
        match self.counts.last_mut() {
            Some(last) if last.0 == step => last.1 += count,
            Some(last) if last.0 > step => match self.counts.binary_search_by_key(&step, |one| one.0) {
                Ok(at) => self.counts[at].1 += count,
                Err(at) => self.counts.insert(at, (step, count)),
            },
            _ => self.counts.push((step, count)),
        }
    }

    fn double(&mut self) {
        self.doubled += 1;
        for (step, count) in std::mem::take(&mut self.counts) {
            self.insert(step.div_euclid(2), count);
        }
    }

    /// Adds those of another file.
    pub(crate) fn merge(&mut self, mut other: Timeline) {
        while self.doubled < other.doubled {
            self.double();
        }
        while other.doubled < self.doubled {
            other.double();
        }
        for (step, count) in other.counts {
            self.insert(step, count);
        }
        while self.counts.len() > MOST {
            self.double();
        }
    }

    /// The start of each step that has a count, in milliseconds, and the count; all with steps as long as the longest
    /// of `all`.
    pub(crate) fn aligned(all: &[&Timeline]) -> (i64, Vec<Vec<(i64, u64)>>) {
        let widest = all.iter().map(|one| one.doubled).max().unwrap_or(0);
        let counts = all.iter().map(|one| {
            let mut one = (*one).clone();
            while one.doubled < widest {
                one.double();
            }
            let step = one.step();
            one.counts.into_iter().map(|(at, count)| (at * step, count)).collect()
        });
        (NARROWEST << widest, counts.collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_time_takes_few_steps() {
        let (mut long, mut short) = (Timeline::default(), Timeline::default());
        // Half of it out of order.
        for i in 0..50_000 {
            long.add(1_795_651_535_000 + (i ^ 1) * 1000);
        }
        short.add(1_795_651_535_000);
        short.merge(long.clone());
        let (step, counts) = Timeline::aligned(&[&long, &short]);
        assert!(counts.iter().all(|counts| (256..=512).contains(&counts.len())), "{step}: {counts:?}");
        assert_eq!(step, 128_000);
        assert_eq!(
            counts.iter().map(|one| one.iter().map(|at| at.1).sum::<u64>()).collect::<Vec<_>>(),
            [50_000, 50_001]
        );
        assert!(counts[0].iter().all(|(at, _)| at % step == 0) && counts[0].is_sorted());
    }
}
