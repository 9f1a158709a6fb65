//! Finds advice that could destroy data or weaken TLS but does not include a warning.

/// Commands and steps that cannot be undone.
const DESTROYS: &[&str] = &[
    "@seclevel",
    "unsafelegacy",
    "cleanup.policy=delete",
    "format()",
    "begin(true)",
    "flash_erase",
    "erase_flash",
    "flushall",
    "flushdb",
    "rm -r",
    "mkfs",
    "wipe",
    "down -v",
    "system prune",
    "volume prune",
    "resetwal",
    "application-reset",
    "force_reset",
    "drop database",
    "drop and create",
    "drop the slot",
    "delete it and create",
    "delete and create",
    "delete the data",
    "delete the directory",
    "delete the volume",
    "delete the topic",
    "delete the stream",
    "delete the consumer",
    "delete the queue",
    "delete its data",
    "delete its directory",
    "clear its data",
    "remove its data",
];

/// Phrases that either warn about data loss or explain how to prevent it.
const WARNS: &[&str] = &[
    "lose",
    "lost",
    "forget",
    "deletes",
    "copy",
    "copies",
    "dump",
    "back up",
    "backup",
    "only if",
    "only where",
    "only when",
    "only for",
    "may go",
    "nothing in it",
    "not delete",
    "refuses",
];

/// Returns the destructive phrase in a message, unless the message also has a warning.
pub(crate) fn destroys(advice: &str) -> Option<&'static str> {
    let advice = advice.to_ascii_lowercase();
    let first = |all: &[&'static str]| all.iter().copied().find(|words| advice.contains(words));
    first(DESTROYS).filter(|_| first(WARNS).is_none())
}
