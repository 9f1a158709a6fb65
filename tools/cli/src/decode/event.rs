//! Interprets a record with the help of the ELF file that matches it.

use std::rc::Rc;

use derrno::Severity;
use derrno::codes::boot;

use super::callers::{self, Evidence};
use super::code::{CodeInfo, Codes, Named};
use super::cpu::{describe_fault, may_be_deliberate};
use super::elf::Frame;
use super::history::Entry;
use super::images::Images;

// The fields of a crash's first argument; see WIRE.md.
const IS_CHAINED: u32 = 1;
const ARCHITECTURE_SHIFT: u32 = 1;
const ARCHITECTURE_MASK: u32 = 7;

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
        let is_fatal = record.is_fatal;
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
        let identity = record.args.first().copied().unwrap_or(0);
        let (mut link_register, mut location, mut may_be_panic) = (0, None, false);
        match (record.status.code(), &record.args[..]) {
            (boot::WALL_CLOCK, [_]) => {}
            (boot::WATCHDOG, &[_, task, link]) => {
                (event.unnamed, link_register) = (vec![task.into()], link);
            }
            (boot::PANIC, &[_, line, name, len]) => {
                let on_line = || Frame {
                    line: Some(line).filter(|line| *line != 0),
                    ..Frame::default()
                };
                let in_file = elf.and_then(|elf| elf.panic_location(line, name, len));
                location = Some(in_file.unwrap_or_else(on_line));
            }
            (boot::FAULT | boot::STACK_OVERFLOW, &[_, status, link, address]) => {
                let architecture = identity >> ARCHITECTURE_SHIFT & ARCHITECTURE_MASK;
                event.fault = Some(describe_fault(architecture, status, address));
                may_be_panic =
                    record.status.code() == boot::FAULT && may_be_deliberate(architecture, status);
                link_register = link;
            }
            _ => {
                let values: Vec<_> = record.args.values().collect();
                let mut rest = &values[..];
                event.fields = event.code.take_fields(&mut rest, elf);
                event.unnamed = rest.to_vec();
            }
        }
        if let Some(elf) = elf {
            let evidence = Evidence {
                site: record.site,
                link_register,
                words: &std::mem::take(&mut event.candidates),
                is_chained: identity & IS_CHAINED != 0,
            };
            for caller in callers::find(elf, &evidence) {
                let frames = elf.frames(caller.address).into_iter();
                event.backtrace.extend(frames.map(|frame| Frame {
                    is_unconfirmed: !caller.is_confirmed,
                    ..frame
                }));
            }
        } else if link_register != 0 && event.candidates.first() != Some(&link_register) {
            event.candidates.insert(0, link_register);
        }
        if let Some(location) = location {
            event.place_panic(location);
        } else if may_be_panic && event.skip_panic_machinery() {
            event.fault = Some("raised by the panic handler".to_owned());
        }
        event
    }

    /// If the site was reached by a panic, moves it to the application's function that panicked.
    fn skip_panic_machinery(&mut self) -> bool {
        let frames = Vec::from_iter(self.site.iter().chain(&self.backtrace));
        let is_machinery = |frame: &&Frame| frame.is_panic_machinery() && !frame.is_unconfirmed;
        let own = frames
            .iter()
            .rposition(is_machinery)
            .and_then(|last| (last..frames.len()).find(|at| !frames[*at].is_library));
        match own.filter(|own| self.site.is_some() && !frames[*own].is_unconfirmed) {
            Some(own) => self.site = self.backtrace.drain(..own).next_back(),
            None => return false,
        }
        true
    }

    /// Combines the location that a panic reported, which has no function, with its callers.
    fn place_panic(&mut self, mut location: Frame) {
        let is_in_application = self.skip_panic_machinery();
        let Some(file) = &location.file else {
            let site = self.site.get_or_insert_default();
            site.line = site.line.or(location.line);
            self.site.take_if(|site| *site == Frame::default());
            return;
        };
        // The location of a panic inside a library says nothing about the cause.
        if location.is_library && is_in_application {
            return;
        }
        let mut frames =
            Vec::from_iter(self.site.take().into_iter().chain(self.backtrace.drain(..)));
        let is_location = |frame: &Frame| {
            frame.line == location.line
                && frame.file.as_ref().is_some_and(|path| path.ends_with(file))
        };
        // The compiler may have merged the calls of several panics, which leaves only the function
        // into which they were inlined.
        let merged = || {
            let is_first = |frame: &&Frame| frame.address == frames[0].address;
            is_in_application.then(|| frames.iter().take_while(is_first).count() - 1)
        };
        let after = match frames.iter().position(is_location).or_else(merged) {
            Some(at) => {
                location.function = frames[at].function.take();
                at + 1
            }
            None => frames.iter().take_while(|frame| frame.is_library).count(),
        };
        (self.site, self.backtrace) = (Some(location), frames.split_off(after));
    }
}
