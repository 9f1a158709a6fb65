//! Interprets a record with the help of the ELF file that matches it.

use std::rc::Rc;

use derrno::Severity;
use derrno::codes::boot;

use super::code::{Arguments, CodeInfo, Codes, Named};
use super::cpu::{describe_fault, may_be_deliberate};
use super::elf::Frame;
use super::history::Entry;
use super::images::Images;
use super::unwind::{Stop, unwind};

// The fields of a crash's first argument; see WIRE.md.
const LACKS_SYMBOLS: u32 = 1;
const ARCHITECTURE_SHIFT: u32 = 1;
const ARCHITECTURE_MASK: u32 = 7;

/// What the first event of a record means.
pub(super) struct Event {
    pub(super) code: Rc<CodeInfo>,
    pub(super) severity: Severity,
    pub(super) fields: Vec<Named>,
    /// The arguments that have no known meaning.
    pub(super) unnamed: Vec<i64>,
    /// A mask of the arguments that hold the status of a wrapped error.
    pub(super) causes: u8,
    pub(super) fault: Option<String>,
    pub(super) site: Option<Frame>,
    /// The callers, innermost first.
    pub(super) backtrace: Vec<Frame>,
    /// Whether calls may be missing before the first of the callers, because the site was lost.
    pub(super) lacks_innermost: bool,
    /// Why the callers end before `main`.
    pub(super) stop: Option<Stop>,
    /// The link register of a crash whose callers are not known. It need not be one of them.
    pub(super) link_register: Option<u32>,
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
            causes: 0,
            fault: None,
            site: frames.next(),
            backtrace: frames.filter(|_| is_fatal).collect(),
            lacks_innermost: false,
            stop: None,
            link_register: None,
        };
        let identity = record.args.first().copied().unwrap_or(0);
        let (mut link_register, mut location, mut may_be_panic) = (0, None, false);
        let mut is_crash = true;
        match (record.status.code(), &record.args[..]) {
            (boot::WALL_CLOCK, [_]) => is_crash = false,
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
                if name == 0 {
                    link_register = len;
                }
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
                let mut args = Arguments::new(&values, record.args.signed());
                event.fields = event.code.take_fields(&mut args, elf);
                (event.unnamed, event.causes) = (args.rest.to_vec(), args.causes);
                is_crash = false;
            }
        }
        let mut has_callers = false;
        // A watchdog that is logged by a task has neither a site nor callers.
        if let Some(elf) = elf.filter(|_| is_crash && (record.site != 0 || !entry.stack.is_empty()))
        {
            let found = unwind(elf, record.site, link_register, &entry.stack);
            for caller in &found.callers {
                let mut frames = elf.frames(caller.address);
                frames[0].is_interrupted = caller.is_interrupted;
                event.backtrace.extend(frames);
            }
            (event.stop, has_callers) = (found.stop, !found.callers.is_empty());
            event.lacks_innermost =
                has_callers && record.site == 0 && record.status.is(boot::STACK_OVERFLOW);
        }
        if is_crash && identity & LACKS_SYMBOLS != 0 {
            event.stop = Some(Stop::LacksSymbols);
        }
        event.link_register = Some(link_register).filter(|link| *link != 0 && !has_callers);
        if let Some(location) = location {
            event.place_panic(location);
        } else if may_be_panic && event.skip_panic_machinery() {
            event.fault = Some("raised by the panic handler".to_owned());
        }
        event
    }

    /// If the site was reached by a panic, moves it to the application's function that panicked.
    fn skip_panic_machinery(&mut self) -> bool {
        // The interrupted code did not cause the crash, even if it was panicking too.
        let frames = self.site.iter().chain(&self.backtrace);
        let frames = Vec::from_iter(frames.take_while(|frame| !frame.is_interrupted));
        let is_machinery = |frame: &&Frame| frame.is_panic_machinery();
        let own = frames
            .iter()
            .rposition(is_machinery)
            .and_then(|last| (last..frames.len()).find(|at| !frames[*at].is_library));
        match own.filter(|_| self.site.is_some()) {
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
