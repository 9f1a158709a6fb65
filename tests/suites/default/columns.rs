//! The methods of `Status` and `Domain` read individual columns through their own indexes. The
//! results must agree with a linear search of the rows.

use std::collections::{BTreeMap, BTreeSet};

use derrno::internal::classify;
use derrno::{Domain, Row, Status, Table};
use derrno_tests::catalog::rows;

#[test]
fn every_column_agrees_with_the_rows_in_every_context() {
    let rows: BTreeMap<Status, Row> = rows().map(|row| (row.status(), row)).collect();
    for definition in derrno_codes::definitions() {
        let domain = Domain::new(definition.number);
        let listed = definition.rows.iter().map(|row| row.native);
        let natives: BTreeSet<i32> = listed
            .flat_map(|n| [n, n - 1, n + 256, n ^ i32::MIN])
            .collect();
        let contexts = definition.rows.iter().map(|row| row.context);
        let named = definition.contexts.iter().map(|context| context.number);
        let contexts: BTreeSet<u16> = contexts.chain(named).chain([0, 404, u16::MAX]).collect();
        for (native, context) in natives
            .iter()
            .flat_map(|n| contexts.iter().map(move |c| (*n, *c)))
        {
            let code = Status::new(domain, native).with_context_number(context);
            let row = rows
                .get(&code)
                .or_else(|| rows.get(&code.with_context_number(0)))
                .copied();
            let verdict = match row {
                Some(row) => row.verdict(),
                None if definition.status_is_context && context != 0 => {
                    derrno::internal::http_fallback(context)
                }
                None if definition.fallback(native, context) != definition.fallback(native, 0) => {
                    definition.fallback(native, context)
                }
                None => classify(code.table_domain(), code.native()),
            };
            assert_eq!((code.row(), code.verdict()), (row, verdict), "{code}");
            assert_eq!(
                (code.name(), code.message()),
                row.map(|row| (row.name(), row.message())).unzip(),
                "{code}"
            );
            assert_eq!(
                code.name_with_nul()
                    .and_then(|name| name.strip_suffix('\0')),
                code.name(),
                "{code}"
            );
            assert_eq!(
                code.message_with_nul()
                    .and_then(|text| text.strip_suffix('\0')),
                code.message(),
                "{code}"
            );
            // A possible write can replace the value, which conversions.rs checks.
            if verdict.effect() != derrno::Effect::APPLIED {
                assert_eq!(
                    code.with_facts(derrno::Facts::READ).errno(),
                    row.map_or(verdict.kind().errno(), |row| row.errno()),
                    "{code}"
                );
            }
            assert_eq!(
                code.parent(),
                row.and_then(|row| row.parent())
                    .map(|row| row.status().code()),
                "{code}"
            );
            assert_eq!(code.closes(), row.is_some_and(|row| row.closes()), "{code}");
        }
    }
}

#[test]
fn a_domain_finds_the_same_code_by_name_as_its_table() {
    for row in rows() {
        let (table, domain) = (row.table(), row.status().table_domain());
        assert_eq!(
            domain.status_by_name(row.name()),
            table.by_name(row.name()).map(|row| row.status())
        );
    }
}

#[test]
fn a_table_has_its_source_and_a_row_has_its_status() {
    for definition in derrno_codes::definitions() {
        let table =
            Table::for_domain(Domain::new(definition.number)).expect("every system is enabled");
        assert_eq!(table.source(), definition.source);
    }
    assert_eq!(
        Status::new(Domain::JETSTREAM, 10037)
            .row()
            .map(|row| row.http_status()),
        Some(404)
    );
}
