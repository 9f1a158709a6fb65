//! A time histogram whose memory use does not depend on the length of the log.

/// The initial bucket width in milliseconds. The width doubles whenever there are too many buckets.
const MIN_BUCKET_MS: i64 = 125;
/// The maximum number of non-empty buckets.
const MAX_BUCKETS: usize = 2048;

/// A sparse histogram, stored as sorted pairs of a bucket index and a count.
#[derive(Clone, Default)]
pub(crate) struct Timeline {
    doublings: u32,
    counts: Vec<(i64, u64)>,
}

impl Timeline {
    /// Returns the bucket width in milliseconds.
    pub(crate) fn step(&self) -> i64 {
        MIN_BUCKET_MS << self.doublings
    }

    /// Counts an event.
    pub(crate) fn add(&mut self, ms: i64) {
        self.insert(ms.div_euclid(self.step()), 1);
        while self.counts.len() > MAX_BUCKETS {
            self.double_width();
        }
    }

    fn insert(&mut self, bucket: i64, count: u64) {
        // Timestamps are usually in order, so check the last bucket first.
        match self.counts.last_mut() {
            Some(last) if last.0 == bucket => last.1 += count,
            Some(last) if last.0 > bucket => {
                match self.counts.binary_search_by_key(&bucket, |one| one.0) {
                    Ok(at) => self.counts[at].1 += count,
                    Err(at) => self.counts.insert(at, (bucket, count)),
                }
            }
            _ => self.counts.push((bucket, count)),
        }
    }

    fn double_width(&mut self) {
        self.doublings += 1;
        for (bucket, count) in std::mem::take(&mut self.counts) {
            self.insert(bucket.div_euclid(2), count);
        }
    }

    /// Merges another timeline into this one.
    pub(crate) fn merge(&mut self, mut other: Timeline) {
        while self.doublings < other.doublings {
            self.double_width();
        }
        while other.doublings < self.doublings {
            other.double_width();
        }
        for (bucket, count) in other.counts {
            self.insert(bucket, count);
        }
        while self.counts.len() > MAX_BUCKETS {
            self.double_width();
        }
    }

    /// Returns the start time and count of each non-empty bucket, for a bucket width of `step`.
    /// `step` must be this timeline's bucket width multiplied by a power of two.
    pub(crate) fn counts(&self, step: i64) -> Vec<(i64, u64)> {
        let mut timeline = self.clone();
        while timeline.step() < step {
            timeline.double_width();
        }
        timeline
            .counts
            .into_iter()
            .map(|(at, count)| (at * step, count))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_period_has_a_bounded_number_of_buckets() {
        let (mut long, mut short) = (Timeline::default(), Timeline::default());
        // Half of the events are out of order.
        for i in 0..50_000 {
            long.add(1_795_651_535_000 + (i ^ 1) * 1000);
        }
        short.add(1_795_651_535_000);
        short.merge(long.clone());
        let step = long.step().max(short.step());
        let counts = [long.counts(step), short.counts(step)];
        assert!(
            counts
                .iter()
                .all(|counts| (MAX_BUCKETS / 2..=MAX_BUCKETS).contains(&counts.len())),
            "{step}: {counts:?}"
        );
        assert_eq!(step, 32_000);
        assert_eq!(
            counts
                .iter()
                .map(|one| one.iter().map(|at| at.1).sum::<u64>())
                .collect::<Vec<_>>(),
            [50_000, 50_001]
        );
        assert!(counts[0].iter().all(|(at, _)| at % step == 0) && counts[0].is_sorted());
    }
}
