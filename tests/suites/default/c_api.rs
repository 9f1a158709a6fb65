//! Checks that the C API stays within its limit on public functions, and that its types reject
//! common mistakes at compile time.

use std::process::Command;

use derrno_tests::c::write;
use derrno_tests::headers;
use derrno_tests::workspace::{read, root, scratch};

#[test]
fn the_headers_have_at_most_139_public_functions() {
    let mut public = headers::functions();
    public.retain(|name, _| !name.ends_with('_'));
    for domain in derrno_codes::definitions() {
        assert!(
            public
                .remove(&format!("derrno_{}_classify", domain.name))
                .is_some(),
            "{}",
            domain.name
        );
    }
    println!("{} public functions", public.len());
    assert!(
        public.contains_key("derrno_from_libpq") && public.len() <= 139,
        "{:?}",
        public.keys()
    );
}

#[test]
fn every_header_states_its_license() {
    let line = format!("SPDX-License-Identifier: {}", env!("CARGO_PKG_LICENSE"));
    for header in headers::all() {
        assert!(
            read(&format!("include/{header}"))
                .lines()
                .take(2)
                .any(|text| text.contains(&line)),
            "{header}"
        );
    }
}

#[test]
fn a_context_cannot_be_mistaken_for_a_code() {
    let out = scratch("c-contexts");
    let compiles = |flags: &[&str], statement: &str| {
        write(
            &out,
            &[(
                "f.c",
                &format!(
                    "#include <derrno/dqlite.h>\nvoid f(struct derrno_status *c) {{ {statement}; }}\n"
                ),
            )],
        );
        let mut cc = Command::new("cc");
        cc.args(["-fsyntax-only", "-I"])
            .arg(root("include"))
            .args(flags)
            .arg(out.join("f.c"));
        cc.output().expect("cc runs").status.success()
    };
    let (code, context) = ("DERRNO_DQLITE_ERROR", "DERRNO_DQLITE_CONTEXT_WIRE");
    for (statement, right, wrong) in [
        (
            "*c = derrno_from_native(DERRNO_DOMAIN_DQLITE, @)",
            code,
            context,
        ),
        ("*c = derrno_with_context(*c, @)", context, code),
        // Assigning the constant would bypass the check of its domain.
        ("c->context = @", "0", context),
        ("(void)(c->native == @)", code, context),
    ] {
        assert!(compiles(&[], &statement.replace('@', right)), "{statement}");
        assert!(
            !compiles(&[], &statement.replace('@', wrong)),
            "{statement}"
        );
    }
    // A positional initializer would put the number into the context and leave the native code at
    // 0, which often means success.
    let positional = "struct derrno_status code = {DERRNO_DOMAIN_DQLITE, @}; *c = code";
    assert!(compiles(
        &["-Wextra", "-Werror"],
        &positional.replace('@', "0, 0, 5")
    ));
    assert!(!compiles(
        &["-Wextra", "-Werror"],
        &positional.replace('@', "5")
    ));
}

#[test]
fn the_opening_comment_of_the_header_has_no_vendoring_markers() {
    let header = read("include/derrno.h");
    let (opening, _) = header.split_once("#ifndef DERRNO_H").expect("a guard");
    assert!(!opening.contains("// vendor:"), "{opening}");
}
