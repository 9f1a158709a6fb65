//! Writes a table as a Parquet file.

use std::fs::File;
use std::io::{self, IsTerminal};
use std::path::Path;
use std::sync::Arc;

use parquet::column::writer::ColumnWriter;
use parquet::data_type::ByteArray;
use parquet::errors::ParquetError;
use parquet::file::writer::SerializedFileWriter;
use parquet::schema::parser::parse_message_type;

use crate::output::Output;
use crate::show::Failure;

/// The number of rows in a row group, which is buffered in memory.
const GROUP: usize = 1 << 16;

/// A cell value. All values in a column have the same type or are null.
#[derive(Clone, Debug)]
pub(crate) enum Cell {
    Null,
    Text(ByteArray),
    Number(i64),
    Flag(bool),
}

/// A table that is being written. Memory use does not grow with the number of rows.
pub(crate) struct Table {
    file: SerializedFileWriter<File>,
    pub(crate) output: Output,
    columns: Vec<Vec<Cell>>,
}

impl Table {
    /// Creates a table. `columns` use Parquet's schema syntax, such as `int64 count`. The path `-`
    /// is standard output.
    pub(crate) fn new(columns: &[impl AsRef<str>], path: &Path) -> Result<Table, Failure> {
        let create =
            Output::create(path).and_then(|output| Ok((output.file().try_clone()?, output)));
        let (out, output) =
            create.map_err(|error| Failure::Io(path.display().to_string(), error))?;
        if out.is_terminal() {
            return Err(Failure::Usage(
                "Parquet is a binary format; redirect it to a file".to_owned(),
            ));
        }
        let fields: String = columns
            .iter()
            .map(|column| format!("optional {}; ", column.as_ref()))
            .collect();
        let schema = parse_message_type(&format!("message derrno {{ {fields}}}"));
        let file =
            schema.and_then(|schema| SerializedFileWriter::new(out, schema.into(), Arc::default()));
        Ok(Table {
            file: file.map_err(failed)?,
            output,
            columns: vec![Vec::new(); columns.len()],
        })
    }

    /// Adds a row, with a cell for each column.
    pub(crate) fn push(&mut self, row: impl IntoIterator<Item = Cell>) -> io::Result<()> {
        self.columns
            .iter_mut()
            .zip(row)
            .for_each(|(column, cell)| column.push(cell));
        if self.columns[0].len() < GROUP {
            Ok(())
        } else {
            self.group().map_err(failed)
        }
    }

    /// Writes the remaining rows and the footer, and commits the output file.
    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.group()
            .and_then(|()| self.file.close())
            .map_err(failed)?;
        self.output.commit()
    }

    fn group(&mut self) -> Result<(), ParquetError> {
        let mut group = self.file.next_row_group()?;
        for column in &mut self.columns {
            let Some(mut writer) = group.next_column()? else {
                break;
            };
            let levels: Vec<i16> = column
                .iter()
                .map(|cell| i16::from(!matches!(cell, Cell::Null)))
                .collect();
            let cells = column.drain(..);
            /// Writes the values of one type.
            macro_rules! write {
                ($writer:expr, $cell:path) => {{
                    let values: Vec<_> = cells
                        .filter_map(|cell| {
                            if let $cell(value) = cell {
                                Some(value)
                            } else {
                                None
                            }
                        })
                        .collect();
                    $writer.write_batch(&values, Some(&levels), None)?
                }};
            }
            match writer.untyped() {
                ColumnWriter::ByteArrayColumnWriter(writer) => write!(writer, Cell::Text),
                ColumnWriter::BoolColumnWriter(writer) => write!(writer, Cell::Flag),
                ColumnWriter::Int64ColumnWriter(writer) => write!(writer, Cell::Number),
                _ => return Err(ParquetError::NYI("a column of another type".to_owned())),
            };
            writer.close()?;
        }
        group.close().map(drop)
    }
}

/// Returns the underlying I/O error, if there is one.
fn failed(error: ParquetError) -> io::Error {
    match error {
        ParquetError::External(error) => error
            .downcast()
            .map_or_else(io::Error::other, |error| *error),
        other => io::Error::other(other),
    }
}
