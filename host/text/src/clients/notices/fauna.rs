//! Fauna's drivers.

use crate::clients::uninformative::notice;
use crate::finding::UninformativeText;

#[rustfmt::skip]
pub(in crate::clients) const TEXTS: &[UninformativeText] = &[
    notice("You must provide a secret to the driver",
        "Fauna's driver has no secret, and nothing was sent; set FAUNA_SECRET, in the build too"),
    notice("Your client is closed. No further requests can be issued",
        "the program has closed its client, and nothing was sent; close it only when it stops"),
    notice("argument provided to the constructor `secret`",
        "Fauna's driver has no secret, and nothing was sent; set the variable that it is read from, in the build too"),
    notice("Expected value, but found 'undefined'. Argument",
        "a variable in the query is undefined, and nothing was sent; give it a value, or null"),
    notice("function requires {n} argument(s) but",
        "a function of FQL got the wrong number of arguments, and nothing was sent; correct the call that the text names"),
];
