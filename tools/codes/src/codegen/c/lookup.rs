//! A domain's inline lookup. It uses the same arrays as the Rust lookup, and relies on
//! `include/derrno/lookup.h` to read them.

use std::fmt::{LowerHex, Write};

use crate::Definition;

use crate::codegen::tables::{Hash, index};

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
pub fn lookup(domain: &Definition) -> String {
    let index = index(domain);
    let mut body = array("derrno_verdict dense", &index.dense, hex);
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
            let _ = writeln!(
                body,
                "    static const struct derrno_hash_ hash = {{\n        \
                 displacements, {}, {}, {}, {}}};",
                hex(&hash.factor),
                index.sparse.len(),
                hash.homes(),
                hash.shift()
            );
            (0, 0, "derrno_hashed_(&hash, &table")
        }
    };
    let _ = writeln!(
        body,
        "    static const struct derrno_index_ table = {{\n        \
         dense, {sparse}, {}, {}, {}, {}, {shift}, {}}};",
        index.low,
        index.mask,
        hex(&factor),
        index.dense.len() - 1,
        index.block
    );
    let result = if index.primary == index.mask {
        format!("return {call}, native);")
    } else {
        format!(
            "const derrno_verdict verdict = {call}, native);\n    \
             if (!derrno_is_unlisted(verdict)) return verdict;\n    \
             return derrno_into_unlisted_({call}, native & {}));",
            index.primary
        )
    };
    format!(
        "\n// Returns the verdict for a number in the {} domain, using an inline lookup.\n\
         static inline derrno_verdict {}(int32_t native) {{\n{body}    {result}\n}}\n",
        domain.name,
        lookup_name(domain)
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
