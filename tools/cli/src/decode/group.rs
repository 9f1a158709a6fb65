//! `--group`: counts the crashes and errors of many devices by version, call site and instance.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::io::{self, BufWriter, Write, stdout};
use std::rc::Rc;

use derrno::codes::boot;
use derrno::{Code, Severity};
use derrno_text::report::printable;
use serde_json::json;

use super::Decode;
use super::code::{Codes, Values, instance_field};
use super::elf::Frame;
use super::event::Event;
use super::fleet::{self, Collector};
use super::history::{Count, Entry};
use super::images::Images;
use super::interrupt::Interrupt;
use super::timeline::Sink;
use crate::show::{Failure, Outcome, warn};

/// Limits the memory that corrupt or hostile logs can take.
const MAX_GROUPS: usize = 100_000;

/// What the events of a group have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    severity: Severity,
    code: Code,
    label: String,
    instance: Option<(&'static str, u16)>,
    site: Option<Frame>,
    /// The caller of a crash's site. Many assertions can share the function that logs them.
    caller: Option<Frame>,
    /// The device's hash of the callers, for a crash whose backtrace does not reach the
    /// application. Its site may be a panic handler that all assertions share.
    identity: Option<u32>,
}

#[derive(Default)]
struct Group {
    devices: BTreeSet<Rc<str>>,
    events: u64,
}

#[derive(Default)]
struct Version {
    devices: HashSet<Rc<str>>,
    groups: BTreeMap<Key, Group>,
}

pub(super) struct Groups<'a, W> {
    out: W,
    images: &'a mut Images,
    codes: Codes,
    is_json: bool,
    device: Rc<str>,
    /// `None` collects the records whose version is unknown.
    versions: BTreeMap<Option<u32>, Version>,
    len: usize,
    /// The number of records for which there was no room.
    omitted: u64,
}

impl<W> Groups<'_, W> {
    pub(super) fn new(out: W, images: &mut Images, is_json: bool) -> Groups<'_, W> {
        Groups {
            out,
            images,
            codes: Codes::default(),
            is_json,
            device: "".into(),
            versions: BTreeMap::new(),
            len: 0,
            omitted: 0,
        }
    }
}

/// Reads all logs and prints the groups.
pub(super) fn decode(args: &Decode, images: &mut Images) -> Outcome {
    let groups = Groups::new(stdout().lock(), images, args.json);
    fleet::read(args, &Interrupt::register()?, groups, |_| false)
}

/// Returns the innermost place in the application's own code, or else the innermost known place,
/// and the application's call that led there.
fn call_site(event: &Event) -> [Option<Frame>; 2] {
    // The code that a crashing handler has interrupted is different each time.
    let frames = || {
        let all = event.site.iter().chain(&event.backtrace);
        all.take_while(|frame| !frame.is_interrupted)
    };
    let mut own = frames().filter(|frame| frame.file.is_some() && !frame.is_library);
    let site = own.next().or(frames().next()).cloned();
    let places = match event.lacks_innermost {
        true => [None, site],
        false => [site, own.next().cloned()],
    };
    places.map(|frame| {
        let mut frame = Frame {
            is_inlined: false,
            ..frame?
        };
        if frame.file.is_some() && frame.line.is_some() {
            // One line can have many addresses.
            frame.address = 0;
        }
        Some(frame)
    })
}

impl<W> Sink for Groups<'_, W> {
    fn entry(&mut self, entry: &Entry) -> io::Result<()> {
        let is_full = self.len + self.versions.len() >= MAX_GROUPS;
        if is_full && !self.versions.contains_key(&entry.version) {
            self.omitted += 1;
            return Ok(());
        }
        let version = self.versions.entry(entry.version).or_default();
        version.devices.insert(Rc::clone(&self.device));
        let event = Event::new(entry, self.images, &mut self.codes);
        if event.severity == Severity::INFO || entry.record.count == 0 {
            return Ok(());
        }
        let (record, [mut site, caller]) = (&entry.record, call_site(&event));
        // A watchdog interrupts the same loop at a different instruction each time.
        if let Some(site) = &mut site
            && site.function.is_some()
            && record.status.is(boot::WATCHDOG)
        {
            (site.line, site.address) = (None, 0);
        }
        let is_shared = |site: &Frame| site.is_library || site.is_panic_machinery();
        let lacks_callers = matches!(record.status.code(), boot::PANIC | boot::FAULT)
            && site.as_ref().is_none_or(is_shared);
        let key = Key {
            severity: event.severity,
            code: entry.record.status.code(),
            label: event.code.label_without_facts.clone(),
            instance: event.code.instance,
            site,
            caller,
            identity: record.args.first().copied().filter(|_| lacks_callers),
        };
        if is_full && !version.groups.contains_key(&key) {
            self.omitted += 1;
            return Ok(());
        }
        let group = version.groups.entry(key).or_default();
        self.len += usize::from(group.events == 0);
        group.devices.insert(Rc::clone(&self.device));
        group.events += u64::from(entry.record.count);
        Ok(())
    }
}

impl<W: Write> Collector for Groups<'_, W> {
    fn begin(&mut self, device: &str, _: i64) {
        self.device = printable(device).into();
    }

    fn finish(self) -> Result<(), Failure> {
        let mut out = BufWriter::new(self.out);
        let mut earlier = None::<Seen<'_>>;
        for (number, version) in &self.versions {
            if !self.is_json {
                let number = number.map_or("unknown".to_owned(), |number| number.to_string());
                let devices = Count(version.devices.len() as u64, "device");
                writeln!(out, "-- version {number}: {devices}")?;
                if !version.groups.is_empty() {
                    writeln!(out, "devices   events")?;
                }
            }
            let mut groups = Vec::from_iter(&version.groups);
            groups.sort_by_key(|(key, group)| Reverse((key.severity, group.devices.len())));
            for (key, group) in groups {
                let is_new = earlier.as_ref().is_some_and(|seen| !seen.may_contain(key));
                if self.is_json {
                    let object = json!({
                        "version": number,
                        "version_devices": version.devices.len(),
                        "devices": Vec::from_iter(group.devices.iter().map(|name| &**name)),
                        "events": group.events,
                        "new": is_new,
                        "severity": key.severity.name(),
                        "code": key.label,
                        "fields": Values(key.instance.map(instance_field).as_slice()).json(),
                        "location": key.site.as_ref().map(Frame::json),
                        "caller": key.caller.as_ref().map(Frame::json),
                    });
                    writeln!(out, "{object}")?;
                } else {
                    write_group(&mut out, key, group, is_new)?;
                }
            }
            if number.is_some() {
                let seen = earlier.get_or_insert_default();
                version.groups.keys().for_each(|key| seen.insert(key));
            }
        }
        out.flush()?;
        if self.omitted > 0 {
            let records = Count(self.omitted, "record");
            warn(format_args!(
                "{records} did not fit in {MAX_GROUPS} groups; use --parquet"
            ));
        }
        Ok(())
    }
}

fn write_group(out: &mut impl Write, key: &Key, group: &Group, is_new: bool) -> io::Result<()> {
    let (devices, events) = (group.devices.len(), group.events);
    let new = if is_new { "new" } else { "" };
    write!(
        out,
        "{devices:7} {events:8} {new:3} {:7} {}{}",
        key.severity,
        key.label,
        Values(key.instance.map(instance_field).as_slice())
    )?;
    match &key.site {
        Some(Frame {
            function: Some(function),
            line: None,
            address: 0,
            ..
        }) => write!(out, " in {function}")?,
        Some(site) if site.function.is_some() => write!(out, " in {site}")?,
        Some(site) => write!(out, " {}", site.position())?,
        None => {}
    }
    match &key.caller {
        Some(caller) => writeln!(out, ", from {caller}"),
        None if key.identity.is_some() => writeln!(out, " (no backtrace)"),
        None => writeln!(out),
    }
}

/// The codes of earlier versions, and the functions in which they occurred. Lines and addresses are
/// not compared, because they change between versions.
#[derive(Default)]
struct Seen<'a>(BTreeMap<Code, HashSet<Option<&'a str>>>);

impl<'a> Seen<'a> {
    fn function(key: &Key) -> Option<&str> {
        key.site
            .as_ref()
            .or(key.caller.as_ref())?
            .function
            .as_deref()
    }

    fn insert(&mut self, key: &'a Key) {
        self.0
            .entry(key.code)
            .or_default()
            .insert(Self::function(key));
    }

    /// An unknown function could be any function.
    fn may_contain(&self, key: &Key) -> bool {
        let function = Self::function(key);
        self.0.get(&key.code).is_some_and(|functions| {
            function.is_none() || functions.contains(&None) || functions.contains(&function)
        })
    }
}
