//! The macro of ffi/src/lib.rs, for the targets that include that crate's modules. They fail to
//! link if the two differ.

macro_rules! internal {
    ($name:literal) => {
        concat!($name, "_internal1")
    };
}
