//! Logs an error that is wrapped in another. `#[derive(ToStatus)]` generates the calls.

use super::args::Args;
use crate::ToStatus;

/// An error that is a field of another error.
#[diagnostic::on_unimplemented(
    message = "a field of type `{Self}` cannot be logged",
    label = "use a primitive integer or an error that implements `ToStatus`, or add `#[derrno(skip)]`"
)]
pub trait Wrapped {
    /// The most words that [`append`](Self::append) adds.
    const WORDS: usize;

    /// Appends the domain and details, the native code, and then the error's own fields.
    fn append(&self, args: Args) -> Args;
}

#[diagnostic::do_not_recommend]
impl<T: ToStatus> Wrapped for T {
    const WORDS: usize = 2 + T::FIELD_WORDS;

    #[inline]
    fn append(&self, args: Args) -> Args {
        let status = self.status();
        self.append_fields(args.with(status.place()).with(status.native()))
    }
}

/// Returns the status of a wrapped error, given the first two words that were logged for it.
pub const fn wrapped_status(place: u32, native: u32) -> crate::Status {
    crate::Status::from_place(place, native as i32)
}
