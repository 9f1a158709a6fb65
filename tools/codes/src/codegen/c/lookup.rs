//! A domain's inline lookup. It uses the same arrays as the Rust lookup, and relies on
//! `include/derrno/lookup.h` to read them.

use std::fmt::LowerHex;

use crate::Definition;

use crate::codegen::tables::{Hash, index};
use crate::codegen::vendor::Sources;

/// Returns the name of the function that maps a domain's native numbers to verdicts.
///
/// `derrno_errno_classify` takes the C library's errno values, so it is a wrapper around the errno
/// domain's lookup function.
#[must_use]
pub fn lookup_name(domain: &Definition) -> String {
    match domain.name {
        "errno" => "derrno_errno_lookup_".to_owned(),
        name => format!("derrno_{name}_classify"),
    }
}

/// Returns the definition of the function named by [`lookup_name`]. The arrays are local, so an
/// unused lookup adds nothing to the binary.
#[must_use]
pub fn lookup(sources: &Sources, domain: &Definition) -> String {
    let index = index(domain);
    let mut body = array("uint32_t dense", &index.dense, hex);
    let sparse = if index.sparse.is_empty() {
        "DERRNO_NULL_"
    } else {
        body += &array("uint64_t sparse", &index.sparse, hex);
        "sparse"
    };
    let (factor, shift, call) = match &index.hash {
        Hash::None => (0, 0, "derrno_dense_(&table"),
        Hash::Multiply(factor, shift) => (*factor, *shift, "derrno_sparse_(&table"),
        Hash::Perfect(hash) => {
            body += &array(
                "uint16_t displacements",
                &hash.displacements,
                u16::to_string,
            );
            let fields = format!(
                "{}, {}, {}, {}",
                hex(&hash.factor),
                index.sparse.len(),
                hash.homes(),
                hash.shift()
            );
            body += &sources.template("inline hash", &[("fields", &fields)]);
            (0, 0, "derrno_hashed_(&hash, &table")
        }
    };
    let fields = format!(
        "dense, {sparse}, {}, {}, {}, {}, {shift}, {}",
        index.low,
        index.mask,
        hex(&factor),
        index.dense.len() - 1,
        index.block
    );
    let probes = if index.primary == index.mask {
        "one inline probe"
    } else {
        "two inline probes"
    };
    let primary = index.primary.to_string();
    sources.template(
        "inline lookup",
        &[
            ("domain", domain.name),
            ("function", &lookup_name(domain)),
            ("arrays", &body),
            ("index", &fields),
            (
                "body",
                &sources.template(probes, &[("call", call), ("primary", &primary)]),
            ),
        ],
    )
}

/// Returns the definition of a function-local static array, with several items on each line.
fn array<T>(declaration: &str, items: &[T], show: impl Fn(&T) -> String) -> String {
    let mut text = format!("    static const {declaration}[{}] = {{", items.len());
    let mut room = 0;
    for item in items {
        let item = format!(" {},", show(item));
        if room < item.len() {
            text += "\n       ";
            room = 93;
        }
        room = room.saturating_sub(item.len());
        text += &item;
    }
    text + "\n    };\n"
}

fn hex<T: LowerHex>(number: &T) -> String {
    format!("{number:#0width$x}u", width = 2 + 2 * size_of::<T>())
}
