//! The arguments of an event.

use core::fmt;
use core::ops::Deref;

/// The maximum number of arguments in a record.
pub const MAX_ARGS: usize = 4;

/// A value that can be logged as an argument: an integer of at most 32 bits, a `bool` or a `char`.
///
/// On a 64-bit host, `usize` and `isize` are truncated to 32 bits.
///
/// # Examples
///
/// Implement it to pass a type of your own to `log!`:
///
/// ```
/// use derrno::log::{Arg, Args};
///
/// #[derive(Clone, Copy)]
/// struct Celsius(i8);
///
/// impl Arg for Celsius {
///     const SIGNED: bool = true;
///
///     fn to_word(self) -> u32 {
///         self.0.to_word()
///     }
/// }
///
/// assert!(Args::new([]).with(Celsius(-40)).values().eq([-40]));
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be logged",
    note = "convert it to an integer of at most 32 bits"
)]
pub trait Arg: Copy {
    /// Whether the host reads the word as an `i32` instead of a `u32`.
    const SIGNED: bool;

    /// Returns the value as 32 bits, sign-extended if it is signed.
    fn to_word(self) -> u32;
}

macro_rules! impl_arg {
    ($signed:literal: $($type:ty),*) => {$(
        impl Arg for $type {
            const SIGNED: bool = $signed;

            #[inline]
            fn to_word(self) -> u32 {
                self as u32
            }
        }
    )*};
}

impl_arg!(false: u8, u16, u32, usize, bool, char);
impl_arg!(true: i8, i16, i32, isize);

/// Up to [`MAX_ARGS`] numbers that describe an event, such as a bus address or a temperature. This
/// type dereferences to a slice of their bit patterns.
///
/// ```
/// let args = derrno::log::Args::new([0x48]).with(-40i8);
/// assert!(args.values().eq([72, -40]));
/// ```
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Args {
    /// The words after the first `len` are 0.
    words: [u32; MAX_ARGS],
    len: u8,
    /// The bits after the first `len` are 0.
    signed: u8,
}

impl Args {
    /// Creates unsigned arguments from an array. Passing an array longer than [`MAX_ARGS`] is a
    /// compile error.
    ///
    /// ```compile_fail
    /// let args = derrno::log::Args::new([1, 2, 3, 4, 5]);
    /// ```
    #[must_use]
    #[inline(always)]
    pub const fn new<const N: usize>(args: [u32; N]) -> Args {
        const { assert!(N <= MAX_ARGS, "a record has at most 4 arguments") };
        let (mut words, mut i) = ([0; MAX_ARGS], 0);
        while i < N {
            words[i] = args[i];
            i += 1;
        }
        Args {
            words,
            len: N as u8,
            signed: 0,
        }
    }

    /// Creates unsigned arguments from a slice, or returns `None` if the slice is longer than
    /// [`MAX_ARGS`].
    #[must_use]
    pub fn from_slice(args: &[u32]) -> Option<Args> {
        (args.len() <= MAX_ARGS).then(|| args.iter().copied().fold(Args::new([]), Args::with))
    }

    /// Appends an argument. Does nothing if there are already [`MAX_ARGS`].
    #[must_use]
    #[inline]
    pub fn with<T: Arg>(self, value: T) -> Args {
        self.with_word(value.to_word(), T::SIGNED)
    }

    #[inline(always)]
    pub(crate) fn with_word(mut self, word: u32, is_signed: bool) -> Args {
        if usize::from(self.len) < MAX_ARGS {
            // Indexing would keep the compiler from folding a chain of calls into a few stores.
            let [a, b, c, d] = self.words;
            self.words = match self.len {
                0 => [word, b, c, d],
                1 => [a, word, c, d],
                2 => [a, b, word, d],
                _ => [a, b, c, word],
            };
            self.signed |= u8::from(is_signed) << self.len;
            self.len += 1;
        }
        self
    }

    /// Returns a mask in which bit `i` is set if argument `i` is signed.
    #[must_use]
    pub const fn signed(&self) -> u8 {
        self.signed
    }

    /// Replaces the mask of [signed](Self::signed) arguments. Bits without an argument are ignored.
    #[must_use]
    #[inline]
    pub const fn with_signed(mut self, mask: u8) -> Args {
        self.signed = mask & ((1 << self.len) - 1);
        self
    }

    /// Returns the value of each argument, with its sign.
    pub fn values(&self) -> impl Iterator<Item = i64> {
        self.iter()
            .enumerate()
            .map(|(i, word)| match self.signed >> i & 1 {
                0 => i64::from(*word),
                _ => i64::from(*word as i32),
            })
    }

    #[inline]
    pub(crate) const fn pack(self) -> PackedArgs {
        let [a, b, c, d] = self.words;
        // The highest set bit gives the length, so five bits hold both it and the signs.
        [1 << self.len | self.signed as u32, a, b, c, d]
    }

    #[inline]
    pub(crate) fn unpack([types, words @ ..]: PackedArgs) -> Args {
        let mut len = 0;
        while types >> len > 1 {
            len += 1;
        }
        let signed = types as u8 & !(1 << len);
        Args { words, len, signed }
    }
}

/// Arguments as a journal stores them: their types, `1 << len | signed`, and then the zero-padded
/// words.
pub(crate) type PackedArgs = [u32; 1 + MAX_ARGS];

impl Deref for Args {
    type Target = [u32];

    #[inline]
    fn deref(&self) -> &[u32] {
        self.words.get(..usize::from(self.len)).unwrap_or(&[])
    }
}

impl fmt::Debug for Args {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.values()).finish()
    }
}
