//! Decides which of the return addresses in the record of a crash belong to its callers.
//!
//! A stack also holds the return addresses of calls that have finished. A real caller has called
//! the function of the frame before it, either directly or through tail calls or a pointer.

use super::cpu::Target;

/// A call instruction.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Call {
    /// An address within the instruction.
    pub(super) address: u32,
    pub(super) target: Target,
}

/// Whether a call can be the one that started a function.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Link {
    None,
    /// It goes through a pointer, so it can start any function.
    Indirect,
    Direct,
}

/// The call graph of a program. A function is identified by its address.
pub(super) trait Program {
    /// Returns the function that contains an address.
    fn function(&self, address: u32) -> Option<u32>;
    /// Returns the function that runs after a reset.
    fn entry(&self) -> Option<u32>;
    /// Returns the call that ends at `word`, if that is a return address.
    fn call_before(&self, word: u32) -> Option<Call>;
    fn link(&self, call: Call, function: u32) -> Link;
}

/// What the device recorded. Values that it did not know are 0.
pub(super) struct Evidence<'a> {
    pub(super) site: u32,
    pub(super) link_register: u32,
    /// At most [`MAX_BACKTRACE`](derrno::log::MAX_BACKTRACE) words, innermost first.
    pub(super) words: &'a [u32],
    /// Whether the words come from the chain of frame pointers, or from a search of the stack.
    pub(super) is_chained: bool,
}

pub(super) struct Caller {
    pub(super) address: u32,
    pub(super) is_confirmed: bool,
}

impl Call {
    fn caller(self, is_confirmed: bool) -> Caller {
        Caller {
            address: self.address,
            is_confirmed,
        }
    }
}

/// Returns the callers of the site, innermost first.
pub(super) fn find(program: &impl Program, evidence: &Evidence<'_>) -> Vec<Caller> {
    let to_call = |word: &u32| program.call_before(*word);
    let mut calls = Vec::from_iter(evidence.words.iter().filter_map(to_call));
    let function = program
        .function(evidence.site)
        .filter(|_| evidence.site != 0);
    // After a call has returned, the link register points into the function itself.
    let link = to_call(&evidence.link_register)
        .filter(|call| function.is_none() || program.function(call.address) != function);
    calls.drain(..usize::from(link.is_some() && link == calls.first().copied()));

    let mut callers = Vec::new();
    match (link, function) {
        // The site is not in a function, so the last call was to an invalid address.
        (Some(call), None) => {
            callers.push(call.caller(true));
            if !evidence.is_chained {
                let function = program.function(call.address);
                return callers
                    .into_iter()
                    .chain(search(program, function, &calls))
                    .collect();
            }
        }
        (Some(call), Some(function)) if evidence.is_chained => {
            let is_saved = evidence.words.first() == Some(&evidence.link_register);
            callers.extend(match is_saved {
                true => Some(call.caller(true)),
                false => unsaved_caller(program, function, call, calls.first().copied()),
            });
        }
        _ if evidence.is_chained => {}
        _ => {
            calls.splice(..0, link);
            return search(program, function, &calls);
        }
    }
    callers.extend(calls.iter().map(|call| call.caller(true)));
    callers
}

/// Checks the call in the link register, which is the caller only while `function` has no frame.
/// `next` is the first call in the chain of frame pointers.
fn unsaved_caller(
    program: &impl Program,
    function: u32,
    call: Call,
    next: Option<Call>,
) -> Option<Caller> {
    let from_next = |function| next.zip(function).map(|(next, to)| program.link(next, to));
    let skips_it = from_next(Some(function));
    let calls_it = from_next(program.function(call.address));
    match (program.link(call, function), skips_it, calls_it) {
        (Link::None, ..) | (Link::Indirect, Some(Link::Direct), _) => None,
        (_, Some(Link::None), _) | (Link::Direct, None | Some(Link::Indirect), _) => {
            Some(call.caller(true))
        }
        (_, _, Some(Link::None)) => None,
        _ => Some(call.caller(false)),
    }
}

/// Returns the longest chain of calls that leads to `function`, keeping their order.
///
/// A call is confirmed if it is direct, and if no other chain leads from the outermost call to
/// `function` without it. Beyond a call through a pointer, that holds only in a chain that goes back
/// to the reset. If `function` is unknown or has no possible caller, nothing is confirmed.
fn search(program: &impl Program, function: Option<u32>, calls: &[Call]) -> Vec<Caller> {
    // Returns the calls from `start` on that can have started a function. A direct call is a better
    // explanation than any indirect one.
    let callers_of = |function: Option<u32>, start: usize| {
        let with = |link| {
            let is_linked = |at: &usize| {
                let is_own = program.function(calls[*at].address) == function;
                function.is_some_and(|function| program.link(calls[*at], function) == link)
                    && !(is_own && link == Link::Indirect)
            };
            (link, Vec::from_iter((start..calls.len()).filter(is_linked)))
        };
        Some(with(Link::Direct))
            .filter(|(_, found)| !found.is_empty())
            .unwrap_or_else(|| with(Link::Indirect))
    };
    // Step 0 is the site, and step `at + 1` is `calls[at]`.
    let functions = calls.iter().map(|call| program.function(call.address));
    let functions = Vec::from_iter([function].into_iter().chain(functions));
    let mut steps = Vec::from_iter((0..functions.len()).map(|at| callers_of(functions[at], at)));
    let is_anchored = !steps[0].1.is_empty();
    if !is_anchored {
        steps[0].1.extend(0..calls.len());
    }

    let mut longest = vec![Vec::new(); steps.len()];
    for (step, (link, options)) in steps.iter().enumerate().rev() {
        if let Some(&at) = options.iter().rev().max_by_key(|at| longest[*at + 1].len()) {
            longest[step] = [&[(at, *link)], &longest[at + 1][..]].concat();
        }
    }
    let Some(&(last, _)) = longest[0].last() else {
        return Vec::new();
    };
    // For each step that leads to the last call, the mask of the calls that all such chains have.
    let mut shared = vec![None; steps.len()];
    shared[last + 1] = Some(0u32);
    for (step, (_, options)) in steps.iter().enumerate().take(last + 1).rev() {
        let masks = options
            .iter()
            .filter_map(|at| Some(shared[at + 1]? | 1 << at));
        shared[step] = masks.reduce(|a, b| a & b);
    }
    let is_complete = functions[last + 1].is_some() && functions[last + 1] == program.entry();
    let mut is_trusted = is_anchored;
    let confirm = |&(at, link): &(usize, Link)| {
        is_trusted &= is_complete || link == Link::Direct;
        let is_shared = shared[0].is_some_and(|mask| mask >> at & 1 == 1);
        calls[at].caller(is_trusted && is_shared && link == Link::Direct)
    };
    longest[0].iter().map(confirm).collect()
}

#[cfg(test)]
mod tests {
    use super::{Call, Evidence, Link, Program, find};

    /// The word `0xFT` is a call in function `F` to function `T`, or through a pointer if `T` is 0.
    /// Function 9 is the entry point.
    struct Digits;

    impl Program for Digits {
        fn function(&self, address: u32) -> Option<u32> {
            Some(address >> 4).filter(|function| *function != 0)
        }

        fn entry(&self) -> Option<u32> {
            Some(9)
        }

        fn call_before(&self, address: u32) -> Option<Call> {
            let target = Some(address & 0xf).filter(|target| *target != 0);
            (address != 0).then_some(Call { address, target })
        }

        fn link(&self, call: Call, function: u32) -> Link {
            match call.target {
                None => Link::Indirect,
                Some(target) if target == function => Link::Direct,
                Some(_) => Link::None,
            }
        }
    }

    fn callers(site: u32, link_register: u32, words: &[u32], is_chained: bool) -> String {
        let evidence = Evidence {
            site,
            link_register,
            words,
            is_chained,
        };
        let found = find(&Digits, &evidence).into_iter();
        let mark = |is_confirmed| if is_confirmed { "" } else { "?" };
        Vec::from_iter(found.map(|at| format!("{:x}{}", at.address, mark(at.is_confirmed))))
            .join(" ")
    }

    #[test]
    fn a_search_keeps_the_calls_that_lead_to_the_site() {
        for (site, link, words, expected) in [
            (0x10, 0, &[0x54, 0x21, 0x65, 0x32][..], "21 32"),
            (0x10, 0x21, &[0x21, 0x32], "21 32"),
            (0x10, 0x14, &[0x21], "21"),
            (0x10, 0, &[0x50, 0x65, 0x21], "21"),
            // Function 3 has called function 1 both directly and through function 2.
            (0x10, 0, &[0x21, 0x32, 0x31, 0x43], "21? 32? 43"),
            (0x10, 0, &[0x21, 0x30, 0x43], "21 30? 43?"),
            (0x10, 0, &[0x21, 0x30, 0x93], "21 30? 93"),
            (0, 0x20, &[0x54, 0x32], "20 32"),
            (0, 0, &[0x54, 0x21, 0x92], "21? 92?"),
            (0x70, 0, &[0x21, 0x92], "21? 92?"),
        ] {
            assert_eq!(callers(site, link, words, false), expected, "{words:x?}");
        }
    }

    #[test]
    fn the_link_register_precedes_a_chain_only_if_the_function_has_no_frame() {
        for (link, words, expected) in [
            (0x21, &[0x32][..], "21 32"),
            (0x20, &[0x32], "20 32"),
            (0x20, &[0x20, 0x32], "20 32"),
            (0x54, &[0x21], "21"),
            (0x50, &[0x21], "21"),
            (0x10, &[0x20], "20"),
            (0x50, &[0x20], "50? 20"),
        ] {
            assert_eq!(callers(0x10, link, words, true), expected, "{link:x}");
        }
    }
}
