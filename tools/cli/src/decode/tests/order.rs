//! Tests records that arrive late or twice.

use proptest::prelude::*;

use super::*;

fn events(sequences: &[u32]) -> Vec<u8> {
    // Records that are minutes apart would look like a clock wrap if they were read out of order.
    let spaced = |sequence: &u32| {
        let time = 1 + 600_000 * sequence;
        frame(&Record {
            time,
            last_time: time,
            ..event(1 + (*sequence / 7) as u16, *sequence)
        })
    };
    sequences.iter().flat_map(spaced).collect()
}

#[test]
fn a_swap_or_a_duplicate_at_the_start_changes_nothing() {
    let expected = decode(&events(&[0, 1, 2, 3]));
    for order in [&[1, 0, 2, 3][..], &[0, 1, 0, 2, 3], &[0, 1, 2, 0, 1, 2, 3]] {
        let decoded = decode(&events(order));
        assert_eq!(decoded.output(), expected.output(), "{order:?}");
        assert_eq!(decoded.summary()[1..], [COMPLETE], "{order:?}");
    }
}

#[test]
fn a_long_log_that_is_sent_again_is_not_a_loss() {
    let order: Vec<_> = (0..500).chain(1..501).collect();
    assert_eq!(decode(&events(&order)).summary()[1..], [COMPLETE]);
}

#[test]
fn a_record_that_arrives_after_its_gap_was_printed_is_not_counted_as_lost() {
    let decoded = Decoded::new(Style::Plain, Images::default(), |decoder| {
        for sequence in [0, 2, 1, 3] {
            decoder.record(&event(1, sequence)).unwrap();
            decoder.flush().unwrap();
        }
        Counts::default()
    });
    assert_eq!(
        decoded.notices()[1..],
        ["1 event lost in transit", "the next record arrived late"]
    );
    assert_eq!(decoded.summary()[1..], [COMPLETE]);
}

proptest! {
    #![proptest_config(repeatable())]

    #[test]
    fn neither_order_nor_duplicates_change_what_is_printed(
        rest in prop::collection::vec(1..40_u32, 0..80),
    ) {
        let mut order = [&[0], &rest[..]].concat();
        let decoded = decode(&events(&order));
        order.sort_unstable();
        order.dedup();
        let expected = decode(&events(&order));
        prop_assert_eq!(decoded.output(), expected.output());
        prop_assert_eq!(&decoded.summary()[1..], &expected.summary()[1..]);
    }
}
