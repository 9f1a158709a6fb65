//! The engine in C, include/derrno_retry.h, goes the way of the one in Rust, to the last bit of the states; and its loop.

use std::process::Command;

use derrno::Situation;
use derrno::retry::Request;
use derrno_tests::place::{library, read, root, run, scratch, stdout};
use derrno_tests::random::Random;

use walk::{World, record};

#[allow(dead_code, unreachable_pub)] // the fuzzer uses the rest
#[path = "../fuzz/src/retry.rs"]
mod walk;

/// Compiles a program of tests/c with each compiler and standard, and gives what it prints.
fn each(name: &str, mut said: impl FnMut(&mut Command)) {
    let out = scratch(&format!("retry-{name}"));
    for (compiler, flags) in [
        ("gcc", &["-std=c99", "-O2"][..]),
        ("gcc", &["-std=gnu11", "-fsanitize=undefined"]),
        ("clang", &["-std=c2x", "-O1"]),
        ("g++", &["-std=c++17", "-xc++", "-O2"]),
    ] {
        let program = out.join(format!("program{}", flags[0]));
        let mut cc = Command::new(compiler);
        cc.args(flags).args(["-Wall", "-Wextra", "-Wpedantic", "-Werror", "-I"]).arg(root("include"));
        cc.arg(root(&format!("tests/c/{name}.c"))).args(["-xnone", "-o"]).arg(&program);
        run(cc.arg(library().join("libderrno.a")));
        said(&mut Command::new(program));
    }
}

#[test]
fn a_million_steps_are_the_same_in_c() {
    let trace = scratch("retry-trace").join("trace");
    let (mut random, mut world, mut bytes) = (Random(7), World::new(0), Vec::new());
    for _ in 0..1_000_000 {
        let call = world.call(&mut || random.next(), 0);
        bytes.extend(record(&world, &call));
    }
    std::fs::write(&trace, bytes).expect("the trace can be written");
    each("retry", |program| {
        let said = stdout(program.stdin(std::fs::File::open(&trace).expect("just written")));
        assert_eq!(said, "1000000 calls, 0 failures\n", "{program:?}");
    });
    std::fs::remove_file(&trace).expect("just written");
}

#[test]
fn the_loop_in_c_ends_as_it_should() {
    each("retry_loop", |program| {
        let said = stdout(program);
        assert!(said.ends_with(" 0 failures\n"), "{program:?}: {said}");
    });
}

#[test]
fn the_header_spreads_devices_as_the_core_does() {
    let core = Request::new(0, 0, Situation::PLAIN).spread(0, 1);
    let text = read("include/derrno_retry.h");
    assert!(text.contains(&format!("return serial + {core:#x}u * (now - r->deadline);")), "{core:#x}");
}
