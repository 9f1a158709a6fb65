//! Links with the examples' memory layouts, but without shortening RAM to make room for the
//! journal. The examples' own tests show that the correct layouts link.

use std::process::Command;

use derrno_tests::board::{BOARDS, C_BOARD, cross_cargo};
use derrno_tests::c::write;
use derrno_tests::workspace::{prepared, read, root, scratch};

fn assert_overlap_is_rejected(command: &mut Command) {
    let output = command.output().expect("the compiler starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(
        !output.status.success() && errors.contains("journal overlaps"),
        "{command:?}: {errors}"
    );
}

#[test]
fn a_journal_that_overlaps_ram_does_not_link_in_rust() {
    let out = scratch("layout-rust");
    let script = read("examples/firmware-embassy/memory.x").replace("92K", "96K");
    write(&out, &[("memory.x", &script)]);
    let flip_link = prepared("tools/bin/flip-link", "setup-verify");
    let mut path = std::env::var_os("PATH").expect("PATH is set");
    path.push(":");
    path.push(flip_link.parent().expect("a directory"));
    for linker in [None, Some("-Clinker=flip-link")] {
        let mut cargo = cross_cargo(BOARDS[1].target, "rustc");
        cargo.env("PATH", &path);
        cargo.current_dir(root("tests/programs/firmware/rust"));
        cargo.args(["--release", "--bin", "size-logger", "--", "-L"]);
        assert_overlap_is_rejected(cargo.arg(&out).args(linker));
    }
}

#[test]
fn a_journal_that_overlaps_ram_does_not_link_in_c() {
    let out = scratch("layout-c");
    let script = read(&format!("{C_BOARD}/mps2-an385.ld")).replace("14K", "16K");
    let main = "int main(void) { return 0; }";
    write(&out, &[("board.ld", &script), ("main.c", main)]);
    let mut gcc = Command::new("arm-none-eabi-gcc");
    gcc.current_dir(&out)
        .args(["-mcpu=cortex-m3", "-nostartfiles", "-Tboard.ld", "main.c"]);
    assert_overlap_is_rejected(gcc.arg(root(C_BOARD).join("board.c")));
}
