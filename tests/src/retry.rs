//! Lets a test explore several futures of one retry request, which cannot be copied.

use std::ops::{Deref, DerefMut};

use derrno::retry::Request;

/// The bytes of a [`Request`], with the size of C's `struct derrno_request`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
#[repr(C)]
pub struct State([u32; 16]);

const _: () = assert!(size_of::<Request>() <= size_of::<State>() && align_of::<Request>() == 4);

impl From<Request> for State {
    fn from(request: Request) -> State {
        let mut state = State::default();
        *state = request;
        state
    }
}

impl Deref for State {
    type Target = Request;

    fn deref(&self) -> &Request {
        // SAFETY: a request fits, and every bit pattern is a valid one.
        unsafe { &*self.0.as_ptr().cast() }
    }
}

impl DerefMut for State {
    fn deref_mut(&mut self) -> &mut Request {
        // SAFETY: as in `deref`. A request has no padding, so every word stays initialized.
        unsafe { &mut *self.0.as_mut_ptr().cast() }
    }
}
