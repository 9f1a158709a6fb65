//! Checks each index layout that the generator produces, in Rust and in C, against the rows that it
//! was built from.

use std::fmt::Write;
use std::process::{Command, Stdio};

use derrno::internal::table::{Hash, Index, Perfect};
use derrno::{Kind, Verdict};
use derrno_codes::codegen::c;
use derrno_codes::codegen::tables::{self, UNKNOWN};
use derrno_codes::{Definition, Domain, RowDecl};
use derrno_tests::workspace::{root, run, scratch};

/// Returns a domain with the given numbers, in which neighboring codes have different verdicts.
fn domain(name: &'static str, natives: impl IntoIterator<Item = i32>, primary: i32) -> Definition {
    let mut natives: Vec<i32> = natives.into_iter().collect();
    natives.sort_unstable();
    let decl = |(i, native): (usize, i32)| {
        RowDecl::new(
            native,
            "A",
            Kind::from_number(2 + (i % 30) as u8),
            "something broke; look",
        )
    };
    let rows: Vec<RowDecl> = natives.into_iter().enumerate().map(decl).collect();
    Definition {
        domain: Domain {
            primary_mask: primary,
            ..Domain::new(0x80, name)
        },
        rows,
    }
}

fn scatter(i: i32) -> i32 {
    (i as u32).wrapping_mul(0x9e37_79b1).rotate_left(11) as i32
}

/// Returns the test domains, each with its expected hash: 0 for none, 1 for multiplicative and 2
/// for perfect.
fn shapes() -> [(Definition, u8); 7] {
    let classes = [1000, 3000].into_iter();
    [
        (domain("packed", -250..250, -1), 0),
        (
            domain("few", [i32::MIN, -7_000_000, -3, 5, 900_000, i32::MAX], -1),
            1,
        ),
        (domain("many", (0..1000).map(scatter), -1), 2),
        (domain("run", (0..100).chain([-90_000, 70_000]), -1), 1),
        (domain("extended", [0, 1, 9, 0x19, 0x71], 15), 1),
        (
            domain(
                "classed",
                (0..300)
                    .map(|i| ((i / 3 * 77 + 1) << 12) + (i % 3 + 1) * 1000)
                    .chain(classes),
                0xfff,
            ),
            2,
        ),
        (
            domain("few_classed", [1000, 3 << 12 | 1000, 3 << 12 | 4000], 0xfff),
            1,
        ),
    ]
}

/// Builds the run-time index of a domain.
fn index(domain: &Definition) -> Index {
    let tables::Index {
        dense,
        low,
        block,
        mask,
        primary,
        sparse,
        hash,
        ..
    } = tables::index(domain);
    let hash = match hash {
        tables::Hash::None => Hash::None,
        tables::Hash::Multiply(factor, shift) => Hash::Multiply(factor, shift as u8),
        tables::Hash::Perfect(found) => Hash::Perfect(Perfect {
            factor: found.factor,
            shift: found.shift(),
            homes: found.homes(),
            displacements: found.displacements.clone().leak(),
        }),
    };
    Index {
        dense: dense.leak(),
        low,
        block: block as u8,
        mask,
        primary,
        sparse: sparse.leak(),
        hash,
    }
}

/// Returns the verdict for a number, found by a linear search of the rows.
fn expected(domain: &Definition, native: i32) -> u32 {
    let of = |native: i32| {
        domain
            .rows
            .iter()
            .find(|row| row.native == native)
            .map(|row| row.verdict)
    };
    let primary = || {
        of(native & domain.primary_mask)
            .filter(|_| domain.primary_mask != -1)
            .map(Verdict::into_unlisted)
    };
    of(native).or_else(primary).map_or(UNKNOWN, Verdict::bits)
}

#[test]
fn every_index_layout_agrees_with_its_rows_in_rust_and_c() {
    let mut program = "#include <derrno/lookup.h>\n#include <stdio.h>\n".to_owned();
    let (mut cases, mut queries, mut expected_output) =
        (String::new(), String::new(), String::new());
    for (i, (domain, hash)) in shapes().iter().enumerate() {
        let (name, index) = (domain.name, index(domain));
        let actual = match index.hash {
            Hash::None => 0,
            Hash::Multiply(..) => 1,
            Hash::Perfect(_) => 2,
        };
        assert_eq!(
            actual, *hash,
            "{name}: the generator chose an unexpected hash"
        );
        let rows = domain.rows.iter().map(|row| row.native);
        let near = rows
            .clone()
            .flat_map(|native| (-20..20).map(move |by: i32| native.wrapping_add(by)));
        let bits = rows.flat_map(|native| (0..32).map(move |bit| native ^ (1_u32 << bit) as i32));
        for native in near
            .chain(bits)
            .chain([i32::MIN, -1, 0, 1, i32::MAX])
            .chain((5000..9000).map(scatter))
        {
            let verdict = expected(domain, native);
            assert_eq!(index.classify(native).bits(), verdict, "{name}:{native}");
            let _ = writeln!(queries, "{i} {native}");
            let _ = writeln!(expected_output, "{verdict}");
        }
        program += &c::lookup(&derrno_tests::c::sources(), domain);
        let _ = writeln!(
            cases,
            "        case {i}: verdict = derrno_{name}_classify((int32_t)native); break;"
        );
    }
    let _ = write!(
        program,
        "int main(void) {{\n    int domain;\n    long long native;\n    while (scanf(\"%d %lld\", &domain, &native) == 2) {{\n        \
         derrno_verdict verdict = {{0}};\n        switch (domain) {{\n{cases}        }}\n        printf(\"%lu\\n\", (unsigned long)verdict.bits);\n    \
         }}\n    return 0;\n}}\n"
    );
    let out = scratch("shapes");
    std::fs::write(out.join("shapes.c"), program).expect("the file can be written");
    std::fs::write(out.join("queries"), queries).expect("the file can be written");
    let mut gcc = Command::new("cc");
    gcc.args([
        "-std=c99",
        "-O2",
        "-Wall",
        "-Wextra",
        "-Werror",
        "-Wno-unused-function",
        "-I",
    ])
    .arg(root("include"));
    run(gcc
        .arg(out.join("shapes.c"))
        .arg("-o")
        .arg(out.join("shapes")));
    let input = std::fs::File::open(out.join("queries")).expect("just written");
    let output = Command::new(out.join("shapes"))
        .stdin(Stdio::from(input))
        .output()
        .expect("the program runs");
    assert!(
        output.status.success() && output.stdout == expected_output.as_bytes(),
        "the C lookups disagree with the rows"
    );
}
