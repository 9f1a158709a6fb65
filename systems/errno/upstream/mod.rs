//! Compares the errno and getaddrinfo tables with the headers of every platform whose headers are
//! available as a package, and with the error messages of glibc and musl.

use std::collections::{BTreeMap, BTreeSet};
use std::process::Command;

use derrno::codes::errno::Platform;
use derrno::{Domain, Status};
use derrno_codes::Client;
use derrno_tests::catalog::table;
use derrno_tests::workspace::{root, run, scratch};

use crate::check::check;
use crate::clients::{ask, crate_source, read_facts};
use crate::fact::{Compared, Fact};
use crate::headers::{header, symbols, version};
use crate::texts::texts_in;

#[test]
fn matches_upstream() {
    let compared = compare();
    let texts = [
        texts_in(
            Client::STRERROR,
            &read_facts(&mut ask("errno", "errno"), ""),
        ),
        texts_in(
            Client::GAI_STRERROR,
            &read_facts(&mut ask("errno", "gai"), ""),
        ),
        texts_in(Client::MUSL, &musl()),
    ]
    .concat();
    check("errno", &compared, &texts);
}

/// The version of the libc crate to compare with.
const LIBC: &str = "0.2.191";

/// Compares one header with derrno. `code` maps a number to a code, and `ours` lists the numbers
/// that derrno defines.
fn compared(
    domain: Domain,
    upstream: &'static str,
    version: &str,
    theirs: &BTreeMap<String, i64>,
    code: impl Fn(i32) -> Option<Status>,
    ours: impl IntoIterator<Item = i32>,
) -> Compared {
    let mut differences = BTreeSet::new();
    for (symbol, number) in theirs {
        let Some(row) = table(domain).by_name(symbol) else {
            differences.insert([symbol.clone(), "upstream only".to_owned()]);
            continue;
        };
        let number = i32::try_from(*number).expect("an error's number");
        let actual = code(number);
        if actual != Some(row.status()) {
            let actual = actual.map_or("nothing".to_owned(), |code| code.to_string());
            differences.insert([symbol.clone(), format!("{number} not {actual}")]);
        }
    }
    for number in ours
        .into_iter()
        .filter(|number| !theirs.values().any(|one| *one == i64::from(*number)))
    {
        let actual = code(number).and_then(Status::name).unwrap_or("nothing");
        differences.insert([actual.to_owned(), "derrno only".to_owned()]);
    }
    assert!(
        theirs.len() > 2,
        "{upstream} has too few codes for {domain}"
    );
    let version = version.to_owned();
    Compared {
        domain,
        upstream,
        version,
        codes: theirs.len(),
        differences,
        retry_differences: Vec::new(),
        unknown: BTreeMap::new(),
    }
}

/// Concatenates source files of the libc crate.
fn libc(files: &[&str]) -> String {
    let source = crate_source("libc", LIBC);
    let read = |file: &&str| {
        let path = source.join("src").join(file);
        std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
    };
    files
        .iter()
        .map(read)
        .collect::<Vec<_>>()
        .join("\n")
        .replace("pub const ", "\npub const ")
}

/// Compares the tables with the headers of every platform.
fn compare() -> Vec<Compared> {
    let (bsd, net) = ("unix/bsd/freebsdlike", "unix/bsd/netbsdlike");
    let netlike = format!("{net}/mod.rs");
    let from_crate = |files: &[&str]| (libc(files), LIBC.to_owned());
    let from_debian = |paths: &[&str], package: &str| {
        let text: Vec<_> = paths.iter().map(|path| header(path, package)).collect();
        (text.join("\n"), version(package))
    };
    let mips = from_debian(
        &["/usr/mips-linux-gnu/include/asm/errno.h"],
        "linux-libc-dev-mips-cross",
    );
    // The architecture-specific headers include the generic ones, which are taken from this
    // machine.
    let base = header("asm-generic/errno-base.h", "linux-libc-dev");
    let generic = base.clone() + "\n" + &header("asm-generic/errno.h", "linux-libc-dev");
    let with =
        |front: &str, (text, version): (String, String)| (format!("{front}\n{text}"), version);
    // Drop the patch version, which changes with every security update.
    let linux = (
        generic.clone(),
        version("linux-libc-dev")
            .splitn(3, '.')
            .take(2)
            .collect::<Vec<_>>()
            .join("."),
    );
    let cross = |arch: &str, package: &str| {
        from_debian(
            &[&format!("/usr/{arch}-linux-gnu/include/asm/errno.h")],
            package,
        )
    };
    let all: [(Platform, &'static str, (String, String)); 16] = [
        (Platform::LINUX, "errno.h of Linux", linux),
        (Platform::MIPS, "errno.h of MIPS", with(&base, mips)),
        (
            Platform::SPARC,
            "errno.h of SPARC",
            with(&base, cross("sparc64", "linux-libc-dev-sparc64-cross")),
        ),
        (
            Platform::ALPHA,
            "errno.h of Alpha",
            with(&base, cross("alpha", "linux-libc-dev-alpha-cross")),
        ),
        (
            Platform::PARISC,
            "errno.h of PA-RISC",
            with(&base, cross("hppa", "linux-libc-dev-hppa-cross")),
        ),
        (
            Platform::POWERPC,
            "errno.h of PowerPC",
            with(&generic, cross("powerpc", "linux-libc-dev-powerpc-cross")),
        ),
        (
            Platform::NEWLIB,
            "errno.h of newlib",
            from_debian(&["newlib/sys/errno.h"], "libnewlib-dev"),
        ),
        (
            Platform::NEWLIB,
            "errno.h of picolibc",
            from_debian(
                &["/usr/lib/picolibc/arm-none-eabi/include/sys/errno.h"],
                "picolibc-arm-none-eabi",
            ),
        ),
        (
            Platform::WINDOWS,
            "errno.h of mingw-w64",
            from_debian(
                &["/usr/share/mingw-w64/include/errno.h"],
                "mingw-w64-common",
            ),
        ),
        (
            Platform::WINSOCK,
            "winsock2.h of mingw-w64",
            from_debian(
                &[
                    "/usr/share/mingw-w64/include/psdk_inc/_wsa_errnos.h",
                    "/usr/share/mingw-w64/include/winerror.h",
                    "/usr/share/mingw-w64/include/winsock2.h",
                ],
                "mingw-w64-common",
            ),
        ),
        (
            Platform::NUTTX,
            "libc for NuttX",
            from_crate(&["unix/nuttx/mod.rs"]),
        ),
        (
            Platform::DARWIN,
            "libc for macOS",
            from_crate(&["unix/bsd/apple/mod.rs"]),
        ),
        (
            Platform::FREEBSD,
            "libc for FreeBSD",
            from_crate(&[&format!("{bsd}/mod.rs"), &format!("{bsd}/freebsd/mod.rs")]),
        ),
        (
            Platform::NETBSD,
            "libc for NetBSD",
            from_crate(&[&netlike, &format!("{net}/netbsd/mod.rs")]),
        ),
        (
            Platform::OPENBSD,
            "libc for OpenBSD",
            from_crate(&[&netlike, &format!("{net}/openbsd/mod.rs")]),
        ),
        (
            Platform::WASI,
            "libc for WASI",
            from_crate(&["wasi/mod.rs"]),
        ),
    ];
    let mut comparisons = Vec::new();
    for (platform, upstream, (text, version)) in all {
        let winsock = platform == Platform::WINSOCK;
        let mut theirs = symbols(&text, if winsock { &["WSA"] } else { &["E"] });
        // Winsock also has unrelated constants with small values. Only six of the small values are
        // error codes.
        theirs.retain(|_, number| {
            !winsock || *number > 10_000 || [6, 8, 87, 995, 996, 997].contains(number)
        });
        // Exclude range markers and other constants whose names only look like error codes.
        let other = ["EXIT_", "EAI_", "ELAST", "EXPR_", "EXTATTR_", "WSABASEERR"];
        theirs.retain(|name, number| {
            *number > 0 && !other.iter().any(|other| name.starts_with(other))
        });
        let rows = table(Domain::ERRNO)
            .rows()
            .filter(|row| row.context_number() == 0 && row.native() != 0);
        let ours = rows.filter_map(|row| platform.number(row.status().code()));
        // Kernel-internal codes are in include/linux/errno.h, which no package provides.
        let ours: BTreeSet<i32> = ours.filter(|number| !(512..600).contains(number)).collect();
        comparisons.push(compared(
            Domain::ERRNO,
            upstream,
            &version,
            &theirs,
            |number| platform.code(number).map(Status::from_code),
            ours,
        ));
    }
    let gai = [
        (
            "netdb.h of glibc",
            Platform::LINUX,
            from_debian(&["netdb.h"], "libc6-dev"),
        ),
        (
            "netdb.h of lwIP",
            Platform::NEWLIB,
            from_debian(&["lwip/lwip/netdb.h"], "liblwip-dev"),
        ),
        ("ws2tcpip.h of mingw-w64", Platform::WINDOWS, {
            let directory = "/usr/share/mingw-w64/include";
            let files = [
                "psdk_inc/_wsa_errnos.h",
                "winerror.h",
                "winsock2.h",
                "ws2tcpip.h",
            ];
            let files = files.map(|file| format!("{directory}/{file}"));
            from_debian(&files.each_ref().map(String::as_str), "mingw-w64-common")
        }),
        (
            "libc for macOS, EAI_*",
            Platform::DARWIN,
            from_crate(&["unix/bsd/apple/mod.rs"]),
        ),
        ("libc for OpenBSD, EAI_*", Platform::OPENBSD, {
            from_crate(&[&netlike, &format!("{net}/openbsd/mod.rs")])
        }),
    ];
    for (upstream, platform, (text, version)) in gai {
        let mut theirs = symbols(&text, &["EAI_"]);
        theirs.retain(|_, number| *number != 0);
        let code = |number| {
            Some(derrno::codes::gai::from_gai(platform, number))
                .filter(|status| status.table_domain() == Domain::GAI)
        };
        // The rows are based on glibc. Other platforms define only some of these codes.
        let rows = table(Domain::GAI).rows().map(|row| row.native());
        let ours = rows.filter(|native| platform == Platform::LINUX && *native < 0);
        comparisons.push(compared(
            Domain::GAI,
            upstream,
            &version,
            &theirs,
            code,
            ours,
        ));
    }
    comparisons
}

/// Returns musl's error messages, as printed by a program built with `musl-gcc`.
fn musl() -> Vec<Fact> {
    let program = scratch("upstream-musl").join("texts");
    let mut gcc = Command::new("musl-gcc");
    run(gcc
        .args(["-Wall", "-Wextra", "-Werror", "-o"])
        .arg(&program)
        .arg(root("systems/errno/upstream/musl.c")));
    read_facts(&mut Command::new(program), "")
}
