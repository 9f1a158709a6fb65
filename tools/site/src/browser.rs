//! Explains lines and scans logs for the start page's worker, `page/worker.js`.

use derrno::{Status, Verdict};
use derrno_codes::{Answer, words};
use derrno_text::{Meaning, ambiguity_warning, recognize};
use maud::{Markup, html};

use crate::answer::{causes, sentences, steps};
use crate::code::number;
use crate::frame::link;

/// Returns the explanation of a line, or of a code such as `zookeeper:-4`, as HTML.
#[must_use]
pub fn explain(text: &str) -> String {
    if let Ok(code) = text.parse() {
        return explain_code(code, None);
    }
    let found = recognize(text.as_bytes());
    let Some((best, others)) = found.split_first() else {
        return html! { p.none { "No known error code or message was found in this line." } }
            .into_string();
    };
    let instead = others.iter().filter(|other| !other.is_beside(best));
    let groups = [
        ("Also in this line", best.also_in_line(others)),
        ("Less likely meanings", instead.collect()),
    ];
    html! {
        (full(best.meaning, best.verdict(), &best.answer(others, text), None))
        @for (heading, others) in groups.iter().filter(|group| !group.1.is_empty()) {
            h2 { (heading) }
            ul.codes { @for one in others { li { div { (title(one.meaning)) } span.what { (one.meaning.answer().summary) } } } }
        }
    }
    .into_string()
}

/// Explains the first of the codes that match a name or number. The first line is that name or
/// number, and each further line is a code.
#[must_use]
pub fn explain_matches(lines: &str) -> String {
    let (input, matches) = lines.split_once('\n').unwrap_or((lines, ""));
    let codes: Vec<Status> = matches
        .lines()
        .filter_map(|line| line.parse().ok())
        .collect();
    match codes.first() {
        Some(code) => explain_code(
            *code,
            ambiguity_warning(&codes, input.parse().ok()).as_deref(),
        ),
        None => explain(input),
    }
}

fn explain_code(code: Status, warning: Option<&str>) -> String {
    let answer = Answer::for_code(code);
    full(Meaning::Status(code), code.verdict(), &answer, warning).into_string()
}

fn title(meaning: Meaning) -> Markup {
    html! {
        @match meaning {
            Meaning::Status(code) => {
                @if let Some(page) = code.row().and_then(|row| words::page(&row)) {
                    a href=(link("", &page)) { (code.name().unwrap_or_default()) } " "
                }
                span.number { (code.table_domain()) " " (number(code)) }
            }
            Meaning::Notice(text) => { "\u{201c}" (text.text) "\u{201d}" }
        }
    }
}

fn full(meaning: Meaning, verdict: Verdict, answer: &Answer, warning: Option<&str>) -> Markup {
    let code = match meaning {
        Meaning::Status(code) => Some(code),
        Meaning::Notice(_) => None,
    };
    // A retry loop decides from the code, and never sees the verdict of a log event.
    let has_steps = code.is_some_and(|code| code.verdict() == verdict);
    html! {
        article.code data-effect=[(!answer.write.is_empty()).then(|| verdict.effect())] {
            h2 { (title(meaning)) }
            (sentences(answer, warning))
            @if has_steps && !answer.write.is_empty() { (steps(verdict)) }
            @if let Some(row) = code.and_then(|code| code.row()) { (causes(&row, answer)) }
        }
    }
}

#[cfg(target_family = "wasm")]
mod worker {
    //! The functions that the worker calls. Strings are passed through `room` and `output`.

    use std::io::{BufReader, Read};
    use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};

    use derrno_text::Scanner;
    use derrno_text::report::{Log, Options};

    #[link(wasm_import_module = "env")]
    unsafe extern "C" {
        /// Writes at most `length` bytes to `to`, and returns the number written. It is defined in
        /// page/worker.js.
        fn read(to: *mut u8, length: usize) -> usize;
    }

    /// The file being read by the worker.
    struct File;

    impl Read for File {
        fn read(&mut self, buffer: &mut [u8]) -> std::io::Result<usize> {
            // SAFETY: the slice has that many writable bytes, and nothing else borrows them.
            Ok(unsafe { read(buffer.as_mut_ptr(), buffer.len()) })
        }
    }

    static SCANNER: LazyLock<Scanner> = LazyLock::new(Scanner::new);

    #[derive(Default)]
    struct State {
        input: Vec<u8>,
        output: String,
        log: Option<Log<'static>>,
    }

    /// Locks the state. There is only one thread, so this never blocks.
    fn state() -> MutexGuard<'static, State> {
        static STATE: LazyLock<Mutex<State>> = LazyLock::new(Mutex::default);
        STATE.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Stores the output and returns its length.
    fn set_output(mut state: MutexGuard<'_, State>, text: String) -> usize {
        state.output = text;
        state.output.len()
    }

    /// Allocates the input buffer, which the worker then fills.
    #[unsafe(no_mangle)]
    extern "C" fn room(length: usize) -> *mut u8 {
        let mut state = state();
        state.input = vec![0; length];
        state.input.as_mut_ptr()
    }

    /// Returns the address of the last output.
    #[unsafe(no_mangle)]
    extern "C" fn output() -> *const u8 {
        state().output.as_ptr()
    }

    /// Explains the line in the input buffer.
    #[unsafe(no_mangle)]
    extern "C" fn explain() -> usize {
        let state = state();
        let answer = super::explain(&String::from_utf8_lossy(&state.input));
        set_output(state, answer)
    }

    /// Explains the first of the codes in the input buffer.
    #[unsafe(no_mangle)]
    extern "C" fn explain_matches() -> usize {
        let state = state();
        let answer = super::explain_matches(&String::from_utf8_lossy(&state.input));
        set_output(state, answer)
    }

    /// Starts a new report.
    #[unsafe(no_mangle)]
    extern "C" fn start(now: f64) {
        let options = Options {
            now: now as i64,
            ..Options::default()
        };
        state().log = Some(Log::new(&SCANNER, options));
    }

    /// Scans the file whose name is in the input buffer. The report lists the files that could not
    /// be read.
    #[unsafe(no_mangle)]
    extern "C" fn scan() {
        let mut state = state();
        let name = String::from_utf8_lossy(&state.input).into_owned();
        if let Some(log) = &mut state.log {
            log.scan(&name, BufReader::with_capacity(1 << 22, File));
        }
    }

    /// Outputs the data for the report's `render` function.
    #[unsafe(no_mangle)]
    extern "C" fn report() -> usize {
        let state = state();
        let text = state.log.as_ref().map_or(String::new(), |log| log.json());
        set_output(state, text)
    }

    /// Outputs the report as a self-contained page.
    #[unsafe(no_mangle)]
    extern "C" fn page() -> usize {
        let state = state();
        let text = state.log.as_ref().map_or(String::new(), |log| log.html());
        set_output(state, text)
    }
}
