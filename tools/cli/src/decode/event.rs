//! Interprets a record with the help of the ELF file that matches it.

use std::rc::Rc;

use derrno::Severity;
use derrno::codes::boot;

use super::boots::is_reset;
use super::code::{CodeInfo, Codes, Named};
use super::cpu::describe_fault;
use super::elf::Frame;
use super::history::Entry;
use super::images::Images;

/// What the first event of a record means.
pub(super) struct Event {
    pub(super) code: Rc<CodeInfo>,
    pub(super) severity: Severity,
    pub(super) fields: Vec<Named>,
    /// The arguments that have no known meaning.
    pub(super) unnamed: Vec<i64>,
    pub(super) fault: Option<String>,
    pub(super) site: Option<Frame>,
    /// The callers, innermost first.
    pub(super) backtrace: Vec<Frame>,
    /// The possible return addresses, if there is no ELF file to check them against.
    pub(super) candidates: Vec<u32>,
}

impl Event {
    pub(super) fn new(entry: &Entry, images: &mut Images, codes: &mut Codes) -> Event {
        let record = &entry.record;
        let elf = images.select(entry.image);
        let elf = elf.as_deref();
        let code = codes.get(record.status, entry.image, elf);
        let mut frames = match (record.site, elf) {
            (0, _) => Vec::new(),
            (site, Some(elf)) => elf.frames(site),
            (site, None) => vec![Frame::at(site)],
        }
        .into_iter();
        // Only fatal records name their firmware, so they are recognized even without a table.
        let is_fatal = record.firmware.is_some();
        let mut event = Event {
            severity: if is_fatal {
                Severity::FATAL
            } else {
                code.verdict.severity()
            },
            code,
            fields: Vec::new(),
            unnamed: Vec::new(),
            fault: None,
            site: frames.next(),
            backtrace: frames.filter(|_| is_fatal).collect(),
            candidates: record.backtrace.to_vec(),
        };
        match (record.status.code(), &record.args[..]) {
            (_, [_, _]) if is_reset(record.status) => {}
            (boot::WALL_CLOCK, [_]) => {}
            (boot::WATCHDOG, &[task, _callers]) => event.unnamed = vec![task.into()],
            (boot::PANIC, &[line, ref rest @ ..]) => {
                if let (Some(elf), &[_, name, len]) = (elf, rest) {
                    event.site = elf.panic_location(line, name, len).or(event.site);
                }
                if line != 0 {
                    event.site.get_or_insert_default().line.get_or_insert(line);
                }
            }
            (boot::FAULT | boot::STACK_OVERFLOW, &[link, status, address, architecture]) => {
                event.fault = Some(describe_fault(architecture, status, address))
                    .filter(|words| !words.is_empty());
                // After a call has returned, the link register points into the function itself.
                let is_stale = elf.is_some_and(|elf| {
                    let caller = elf.call_before(link).and_then(|call| elf.symbol(call));
                    caller.is_some() && caller == elf.symbol(record.site)
                });
                if event.candidates.first() == Some(&link) {
                    event.candidates.remove(0);
                }
                if link != 0 && !is_stale {
                    event.candidates.insert(0, link);
                }
            }
            _ => {
                let values: Vec<_> = record.args.values().collect();
                let mut rest = &values[..];
                event.fields = event.code.take_fields(&mut rest, elf);
                event.unnamed = rest.to_vec();
            }
        }
        if let Some(elf) = elf {
            let calls = event
                .candidates
                .drain(..)
                .filter_map(|word| elf.call_before(word));
            event
                .backtrace
                .extend(calls.flat_map(|call| elf.frames(call)));
        }
        if record.status.code() == boot::PANIC {
            event.place_panic();
        }
        event
    }

    /// The location of a Rust panic has no function, but the backtrace usually passes through it.
    fn place_panic(&mut self) {
        let Some(Frame {
            file: Some(file),
            line,
            function: function @ None,
            ..
        }) = &mut self.site
        else {
            return;
        };
        let is_site = |frame: &Frame| {
            frame.line == *line
                && frame
                    .file
                    .as_ref()
                    .is_some_and(|path| path.ends_with(&**file))
        };
        if let Some(at) = self.backtrace.iter().position(is_site) {
            function.clone_from(&self.backtrace[at].function);
            // The calls that lead to the panic handler say nothing about the cause.
            if self.backtrace[..at].iter().all(|frame| frame.is_library) {
                self.backtrace.drain(..=at);
            }
        }
    }
}
