//! Converts C pointers to Rust references.

use core::ffi::{CStr, c_char};

/// Returns the C string, or `None` for NULL.
///
/// # Safety
/// `string` is NULL or points to a NUL-terminated string that is not modified during the call.
pub(crate) unsafe fn string<'a>(string: *const c_char) -> Option<&'a CStr> {
    if string.is_null() {
        return None;
    }
    // SAFETY: `CStr::from_ptr` requires a non-NULL pointer to a NUL-terminated string that remains
    // valid and unchanged for as long as the result is used:
    // - the pointer was checked for NULL above;
    // - the caller guarantees the rest for the duration of the call, and no result outlives a call.
    Some(unsafe { CStr::from_ptr(string) })
}

/// Returns the text of a C string, or `None` for NULL or invalid UTF-8.
///
/// # Safety
/// See [`string`].
pub(crate) unsafe fn text<'a>(text: *const c_char) -> Option<&'a str> {
    // SAFETY: the caller upholds the safety contract of `string`.
    unsafe { string(text) }?.to_str().ok()
}

/// Returns the bytes of a C string without its terminator, or an empty slice for NULL.
///
/// # Safety
/// See [`string`].
pub(crate) unsafe fn string_bytes<'a>(text: *const c_char) -> &'a [u8] {
    // SAFETY: the caller upholds the safety contract of `string`.
    unsafe { string(text) }.map_or(&[], CStr::to_bytes)
}

/// Returns a shared slice of `len` bytes, or an empty slice for NULL.
///
/// # Safety
/// `bytes` is NULL or points to `len` bytes that are not modified during the call.
pub(crate) unsafe fn bytes<'a>(bytes: *const u8, len: usize) -> &'a [u8] {
    if bytes.is_null() || len > isize::MAX as usize {
        return &[];
    }
    // SAFETY: `from_raw_parts` requires a non-NULL, aligned pointer to `len` initialised bytes that
    // lie within a single allocation and are not modified, and a length of at most `isize::MAX`:
    // - the pointer and the length are checked above, and `u8` has no alignment requirement;
    // - the caller guarantees the rest for the duration of the call.
    unsafe { core::slice::from_raw_parts(bytes, len) }
}

/// Returns a mutable slice of `len` bytes, or an empty slice for NULL.
///
/// # Safety
/// `buffer` is NULL or points to `len` writable bytes that nothing else accesses during the call.
pub(crate) unsafe fn buffer<'a>(buffer: *mut c_char, len: usize) -> &'a mut [u8] {
    if buffer.is_null() || len > isize::MAX as usize {
        return &mut [];
    }
    // SAFETY: `from_raw_parts_mut` has the same requirements as `from_raw_parts`, plus exclusive
    // access:
    // - the pointer and the length are checked above, and `u8` has no alignment requirement;
    // - the caller guarantees exclusive access to `len` writable bytes; C bytes may be
    //   uninitialised, but this library only writes to them, and every bit pattern is a valid `u8`.
    unsafe { core::slice::from_raw_parts_mut(buffer.cast(), len) }
}

/// Writes `value` to `out`, unless `out` is NULL.
///
/// # Safety
/// `out` is NULL or points to an aligned, writable `T`.
pub(crate) unsafe fn write<T: Copy>(out: *mut T, value: T) {
    if !out.is_null() {
        // SAFETY: `out` is not NULL, and the caller guarantees that it is aligned and valid for
        // writes. `T` is `Copy`, so nothing needs to be dropped.
        unsafe { out.write(value) }
    }
}

/// Writes the first `size` bytes of `value` to `out`, unless `out` is NULL. Any bytes beyond
/// `value` are zeroed.
///
/// Use this for every caller-allocated struct that may grow. A caller compiled against an older,
/// shorter struct receives only the fields that it declares. A caller compiled against a newer,
/// longer struct receives zeros in the extra fields.
///
/// # Safety
/// `out` is NULL or points to `size` writable bytes.
pub(crate) unsafe fn write_sized<T: Copy>(out: *mut T, value: T, size: usize) {
    if out.is_null() {
        return;
    }
    let known = size_of::<T>().min(size);
    // SAFETY: the caller guarantees `size` writable bytes, and `u8` has no alignment requirement:
    // - `copy_nonoverlapping` reads `known` bytes of a local value and writes the same number of
    //   bytes; a local variable cannot overlap the caller's memory;
    // - `write_bytes` zeroes the remaining `size - known` bytes, which are still within the buffer.
    unsafe {
        core::ptr::copy_nonoverlapping((&raw const value).cast::<u8>(), out.cast::<u8>(), known);
        out.cast::<u8>().add(known).write_bytes(0, size - known);
    }
}

/// Converts a string to a C pointer. The string must be NUL-terminated, like all strings in the
/// tables.
pub(crate) fn c_str(with_nul: &'static str) -> *const c_char {
    debug_assert!(with_nul.ends_with('\0'));
    with_nul.as_ptr().cast()
}
