//! Functions that search and list the tables, and that convert codes to other error schemes.
//! Vendored source omits these functions.

use core::ffi::{c_char, c_int};

use derrno::{Domain, Row, Status, Verdict};

use crate::code::{derrno_status, derrno_verdict};
use crate::pointer::{c_str, string_bytes, text, write, write_sized};

/// In derrno_row.flags: the peer closes the connection after this error.
/// vendor: omit
pub const DERRNO_ROW_CLOSES: u32 = 1;
/// In derrno_row.flags: no current release sends this code.
/// vendor: omit
pub const DERRNO_ROW_RETIRED: u32 = 2;

/// One row of a domain's table; see derrno_row_at().
/// vendor: omit
#[repr(C)]
#[derive(Clone, Copy)]
pub struct derrno_row {
    /// The row's status. Pass it to derrno_classify(), derrno_name() and derrno_message() to get the
    /// other columns.
    pub status: derrno_status,
    /// DERRNO_ROW_* flags.
    pub flags: u32,
    /// The HTTP-like status that accompanies the code, or 0.
    pub http_status: u32,
    /// For an exception class, the native numbers of its parent classes, or 0.
    pub parents: [i32; 2],
    /// The system's own error message for the code, or "". `{x}` is a placeholder for a variable
    /// part.
    pub text: *const c_char,
}

// Padding would reach the caller uninitialized; see `write_sized`.
const _: () = assert!(size_of::<derrno_row>() == 24 + size_of::<usize>());

/// Writes `code` to `out` and returns `true`, or returns `false` if `code` is `None`.
///
/// # Safety
/// `out` is NULL or points to a writable status.
unsafe fn store(code: Option<Status>, out: *mut derrno_status) -> bool {
    if let Some(code) = code {
        // SAFETY: the caller upholds the safety contract of `write`.
        unsafe { write(out, code.into()) }
    }
    code.is_some()
}

/// Parses the output of derrno_format(), or a short form such as "zookeeper:-101" or
/// "zookeeper:NONODE". Returns false if `text` is NULL or is not a valid code. Library only.
///
/// `text` is NULL or a NUL-terminated string; `out` is NULL or points to a writable status.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_parse(text: *const c_char, out: *mut derrno_status) -> bool {
    // SAFETY: the caller upholds the safety contracts of `text` and `store`.
    unsafe { store(self::text(text).and_then(|text| text.parse().ok()), out) }
}

/// Looks up a code by its exact name or alias, in constant time. Returns false if there is none.
/// Library only.
///
/// `name` is NULL or a NUL-terminated string; `out` is NULL or points to a writable status.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_find(
    domain: u8,
    name: *const c_char,
    out: *mut derrno_status,
) -> bool {
    // SAFETY: the caller upholds the safety contracts of `string_bytes` and `store`.
    unsafe { store(Domain::new(domain).status_by_name(string_bytes(name)), out) }
}

/// Returns the code's alias at the zero-based `index`, or "" if `index` is out of range. Library
/// only.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_alias(status: derrno_status, index: usize) -> *const c_char {
    c_str(
        Status::from(status)
            .row()
            .and_then(|row| row.aliases_with_nul().nth(index))
            .unwrap_or("\0"),
    )
}

/// Finds the exception class that the system's client raises for a code. Returns false if there is
/// none. Library only.
///
/// `out` is NULL or points to a writable status.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_raised_as(status: derrno_status, out: *mut derrno_status) -> bool {
    // SAFETY: the caller upholds the safety contract of `store`.
    unsafe { store(Status::from(status).raised_as().map(Status::from_code), out) }
}

/// Returns whether a code, or the exception class raised for it, is `ancestor` or a subclass of
/// `ancestor`. Library only.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_is_a(status: derrno_status, ancestor: derrno_status) -> bool {
    Status::from(status).is_a(Status::from(ancestor).code())
}

/// Copies the row at the zero-based `index` of a domain's table to `out`. Rows are sorted by number
/// and context. Returns false if `index` is out of range or the domain is unknown. Library only.
///
/// `out` is NULL or points to `out_size` writable bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn derrno_row_at(
    domain: u8,
    index: usize,
    out: *mut derrno_row,
    out_size: usize,
) -> bool {
    let Some(row) = Domain::new(domain)
        .table()
        .and_then(|table| table.rows().nth(index))
    else {
        return false;
    };
    let flag = |is_set, flag| if is_set { flag } else { 0 };
    let row = derrno_row {
        status: row.status().into(),
        flags: flag(row.closes(), DERRNO_ROW_CLOSES) | flag(row.is_retired(), DERRNO_ROW_RETIRED),
        http_status: row.http_status().into(),
        parents: [row.parent(), row.second_parent()]
            .map(|row: Option<Row>| row.map_or(0, |row| row.native())),
        text: c_str(row.text_with_nul()),
    };
    // SAFETY: the caller upholds the safety contract of `write_sized`.
    unsafe { write_sized(out, row, out_size) };
    true
}

/// Returns the closest errno value, using Linux's numbering. A success maps to 0, and an unknown
/// error to EIO. The result is also EIO if the write is applied or in doubt and the closest value
/// would mean "not applied". Library only.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_to_errno(status: derrno_status) -> c_int {
    Status::from(status).to_errno()
}

/// Returns the closest gRPC status, from 0 to 16. The result is 2 (UNKNOWN) if the write is applied
/// or in doubt and the closest status would mean "not applied". Library only.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_to_grpc(verdict: derrno_verdict) -> c_int {
    Verdict::from(verdict).to_grpc()
}

/// Returns the closest HTTP status, such as 404. The result is 500 if the write is applied or in
/// doubt and the closest status would mean "not applied". Library only.
#[unsafe(no_mangle)]
pub extern "C" fn derrno_to_http(verdict: derrno_verdict) -> c_int {
    Verdict::from(verdict).to_http().into()
}
