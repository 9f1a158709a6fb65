//! `derrno list`: one line per domain or per code.

use std::collections::BTreeSet;
use std::io::Write;

use derrno::{Domain, Row, Table};

use crate::Selection;
use crate::explain::nearest;
use crate::show::{Failure, Outcome, Styled, severity_style, tables};

impl Selection {
    /// Returns the rows that match the filter.
    pub(crate) fn rows(&self) -> Result<impl Iterator<Item = Row>, Failure> {
        let fits =
            |wanted: &Option<String>, name| wanted.as_deref().is_none_or(|wanted| wanted == name);
        let domain = self.domain.as_deref().map(|name| {
            let unknown = || {
                let near = nearest(name, tables(None).map(Table::name));
                Failure::Usage(format!(
                    "no domain is called `{name}`{near}\n`derrno list` lists them"
                ))
            };
            Domain::by_name(name).ok_or_else(unknown)
        });
        let rows = tables(domain.transpose()?)
            .flat_map(|table| table.rows())
            .filter(move |row| {
                let verdict = row.verdict();
                fits(&self.kind, verdict.kind().name())
                    && fits(&self.advice, verdict.advice().name())
                    && fits(&self.effect, verdict.effect().name())
                    && fits(&self.severity, verdict.severity().name())
            });
        Ok(rows)
    }
}

/// Runs `derrno list`.
pub(crate) fn list(selection: &Selection, out: &mut impl Write) -> Outcome {
    if *selection == Selection::default() {
        domains(out)
    } else {
        codes(selection, out)
    }
}

/// Prints one line per row.
fn codes(selection: &Selection, out: &mut impl Write) -> Outcome {
    let rows: Vec<_> = selection
        .rows()?
        .map(|row| (row.status().to_string(), row))
        .collect();
    // A few names are 60 bytes or longer and would push the other columns off the screen.
    let code = rows
        .iter()
        .map(|(code, _)| code.len())
        .max()
        .unwrap_or(0)
        .min(48);
    for (name, row) in &rows {
        let verdict = row.verdict();
        writeln!(
            out,
            "{name:code$}  {:19}  {:11}  {:13}  {:7}  {}{}",
            verdict.kind(),
            verdict.advice(),
            verdict.effect(),
            Styled(severity_style(verdict.severity()), verdict.severity()),
            row.message(),
            if row.is_retired() { " (retired)" } else { "" },
        )?;
    }
    Ok(0)
}

/// Prints one line per domain.
fn domains(out: &mut impl Write) -> Outcome {
    let counted = tables(None).map(|table| {
        let numbers: BTreeSet<_> = table.rows().map(|row| row.native()).collect();
        (table, numbers.len(), table.rows().len() - numbers.len())
    });
    writeln!(
        out,
        "{:>2}  {:12}  {:>5}  {:>8}  source",
        "#", "domain", "codes", "variants"
    )?;
    for (table, codes, variants) in counted {
        let number = table.domain().number();
        writeln!(
            out,
            "{number:>2}  {:12}  {codes:>5}  {variants:>8}  {}",
            table.name(),
            table.source()
        )?;
    }
    Ok(0)
}
