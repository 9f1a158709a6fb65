//! Measures derrno and the crates that docs/FIRMWARE-REFERENCE.md compares it with.

use derrno_tests::block;
use derrno_tests::board::{BOARDS, check_measured, cross_cargo, target};
use derrno_tests::elf::Elf;
use derrno_tests::workspace::{root, run};

/// The buffer that the programs' build script gives to panic-persist and defmt-persist.
const BUFFER: u64 = 1024;

/// Each program, its label, and the RAM that it uses outside of its sections.
const PROGRAMS: [(&str, &str, u64); 5] = [
    ("panic-probe", "defmt-rtt and panic-probe", 0),
    ("panic-persist", "panic-persist", BUFFER),
    ("defmt-persist", "defmt-persist", BUFFER),
    ("derrno", "derrno", 0),
    ("derrno-message", "derrno with panic messages", 0),
];

#[test]
fn sizes_match_the_guide_and_an_unused_message_links_nothing() {
    let triple = BOARDS[1].target;
    let mut cargo = cross_cargo(triple, "build");
    cargo.current_dir(root("tests/programs/firmware/rust"));
    cargo.args([
        "--release",
        "--features",
        "comparison",
        "--bin=with-nothing",
    ]);
    run(cargo.args(PROGRAMS.map(|(name, ..)| format!("--bin=with-{name}"))));
    let read = |name| Elf::read(&target().join(format!("firmware/{triple}/release/with-{name}")));

    let mut table = String::from("| bytes added by | flash | RAM |\n| --- | --- | --- |\n");
    let nothing = read("nothing");
    for (name, label, buffer) in PROGRAMS {
        let elf = read(name);
        let flash = elf.flash_bytes() - nothing.flash_bytes();
        let ram = elf.ram_bytes() - nothing.ram_bytes() + buffer;
        table += &format!("| {label} | {flash} | {ram} |\n");
        let formats = elf.symbols().any(|symbol| symbol.contains("4core3fmt"));
        assert_eq!(formats, name != "derrno", "{name}");
    }
    println!("{table}");
    let near = block::with_tolerance(|shown, now| shown.abs_diff(now) <= 32 + now / 20);
    check_measured("docs/FIRMWARE-REFERENCE.md", "comparison", &table, near);
}
