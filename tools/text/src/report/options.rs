//! The options of a scan.

/// Options that control which data a [`Log`](crate::report::Log) collects.
#[derive(Clone, Debug)]
pub struct Options {
    /// The number of example events to show for each code. The HTML report contains more, so that
    /// it can show examples from one file or period.
    pub examples: usize,
    /// The number of context lines to keep before and after each example.
    pub context: usize,
    /// Selects only the events with this effect, advice, severity or kind.
    pub only: Option<String>,
    /// The current time in milliseconds since the Unix epoch. It is used to infer the year of
    /// timestamps that have none.
    pub now: i64,
    /// The URL of the reference site that the report links to for each code, or `""` for no links.
    pub site: String,
    /// Whether to disable the masking of credentials in collected lines.
    pub keep_credentials: bool,
}

impl Default for Options {
    fn default() -> Options {
        Options {
            examples: 8,
            context: 2,
            only: None,
            now: 0,
            site: String::new(),
            keep_credentials: false,
        }
    }
}
