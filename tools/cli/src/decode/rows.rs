//! `--parquet`: writes the records from multiple devices to a single table.

use std::collections::HashMap;
use std::io;
use std::path::Path;

use derrno::Status;

use super::Decode;
use super::code::{CodeInfo, MAX_CACHED};
use super::fleet::{self, Collector};
use super::history::Entry;
use super::images::Images;
use super::interrupt::Interrupt;
use super::timeline::Sink;
use crate::os::FileId;
use crate::parquet::{Cell, Table};
use crate::show::{Failure, Outcome};
use crate::{export, output};

/// The columns. Their names and order are stable, and new ones are appended.
const COLUMNS: [&str; 23] = [
    "binary device (UTF8)",
    "int64 received (TIMESTAMP(MILLIS,true))",
    "int64 time",
    "int64 count",
    "binary args (UTF8)",
    "binary code (UTF8)",
    "binary kind (UTF8)",
    "binary advice (UTF8)",
    "binary effect (UTF8)",
    "binary severity (UTF8)",
    "binary lost (UTF8)",
    "int64 boot",
    "int64 last_time",
    "int64 last_boot",
    "int64 sequence",
    "int64 dropped",
    "int64 missing",
    "int64 site",
    "binary doubt (UTF8)",
    "binary facts (UTF8)",
    "int64 version",
    "int64 varied",
    "int64 instance",
];

/// The cells from `code` to `lost`, those of `doubt` and `facts`, and that of `instance`.
type VerdictCells = ([Cell; 6], [Cell; 2], Cell);

/// The output table, and the cell values shared by the rows that are written next.
struct Rows<'a> {
    table: Table,
    images: &'a mut Images,
    device: Cell,
    received: Cell,
    /// Indexed by the image ID and the code.
    verdicts: HashMap<(Option<u32>, Status), VerdictCells>,
}

impl Sink for Rows<'_> {
    fn entry(&mut self, entry: &Entry) -> io::Result<()> {
        let record = &entry.record;
        let text = |text: &str| Cell::Text(text.into());
        let number = |number: u32| Cell::Number(number.into());
        if self.verdicts.len() > MAX_CACHED {
            self.verdicts.clear();
        }
        let code = record.status;
        let (verdict, doubt_and_facts, instance) =
            self.verdicts.entry((entry.image, code)).or_insert_with(|| {
                let info = CodeInfo::new(code, self.images.select(entry.image).as_deref());
                let verdict = info.verdict;
                let (kind, advice, effect) = (
                    verdict.kind().name(),
                    verdict.advice().name(),
                    verdict.effect().name(),
                );
                let optional = |names: serde_json::Value| names.as_str().map_or(Cell::Null, text);
                let cells = [
                    // Without the facts, the code can be joined with the output of `derrno export`.
                    &info.label_without_facts,
                    kind,
                    advice,
                    effect,
                    verdict.severity().name(),
                    verdict.lost().name(),
                ];
                (
                    cells.map(text),
                    [export::doubt(verdict), export::facts(code)].map(optional),
                    info.instance
                        .map_or(Cell::Null, |(_, part)| number(part.into())),
                )
            });
        let args: Vec<_> = record
            .args
            .values()
            .map(|value| value.to_string())
            .collect();
        let event = [
            self.device.clone(),
            self.received.clone(),
            number(record.time),
            number(record.count),
            if args.is_empty() {
                Cell::Null
            } else {
                text(&args.join(" "))
            },
        ];
        let numbering = [
            record.boot.into(),
            record.last_time,
            record.last_boot.into(),
            record.sequence,
            record.dropped,
            entry.missing,
            record.site,
        ];
        self.table.push(
            event
                .into_iter()
                .chain(verdict.iter().cloned())
                .chain(numbering.map(number))
                .chain(doubt_and_facts.iter().cloned())
                .chain([
                    entry.version.map_or(Cell::Null, number),
                    number(record.varied.into()),
                    instance.clone(),
                ]),
        )
    }
}

impl Collector for Rows<'_> {
    fn begin(&mut self, device: &str, received: i64) {
        self.device = Cell::Text(device.into());
        self.received = Cell::Number(received);
    }

    fn finish(self) -> Result<(), Failure> {
        self.table.finish()?;
        Ok(())
    }
}

/// Reads all logs and writes one table.
pub(super) fn decode(args: &Decode, images: &mut Images, path: &Path) -> Outcome {
    output::check(path, b"PAR1", &args.files)?;
    let interrupt = Interrupt::register()?;
    let rows = Rows {
        table: Table::new(&COLUMNS, path)?,
        images,
        device: Cell::Null,
        received: Cell::Null,
        verdicts: HashMap::new(),
    };
    // The output file may be inside an input directory.
    let written = [
        FileId::of_path(path),
        FileId::of_file(rows.table.output.file()),
    ];
    let is_output =
        |input: &Path| FileId::of_path(input).is_some_and(|id| written.contains(&Some(id)));
    fleet::read(args, &interrupt, rows, is_output)
}
