//! Links the logger with esp-hal. No emulator in these tests can run the result.

use derrno_tests::board::{cross_cargo, target};
use derrno_tests::workspace::{root, run};
use object::{Object, ObjectSection, ObjectSymbol};

const TARGET: &str = "riscv32imc-unknown-none-elf";

#[test]
fn the_journal_and_the_panic_handler_link_with_esp_hal() {
    let mut cargo = cross_cargo(TARGET, "build");
    cargo.current_dir(root("tests/programs/firmware/esp32c3"));
    run(cargo.arg("--release"));
    let path = target().join(format!("firmware/{TARGET}/release/derrno-esp32c3"));
    let bytes = std::fs::read(path).expect("the program exists");
    let file = object::File::parse(&*bytes).expect("ELF");
    let address = |name| file.symbol_by_name(name).expect(name).address();
    let section = |name| file.section_by_name(name).expect(name);
    let range = |name| section(name).address()..section(name).address() + section(name).size();

    // The startup code leaves this section alone.
    assert!(range(".noinit").contains(&address("DERRNO_JOURNAL")));

    // These are the bounds that `log_panic` reads for a backtrace.
    let layout = section(".rodata").data_range(address("derrno_layout"), 16);
    let words = layout.expect("data").expect("in .rodata").chunks(4);
    let words = words.map(|word| u32::from_le_bytes(word.try_into().expect("four bytes")));
    let (code, stack) = (range(".text"), range(".stack"));
    assert_eq!(
        words.map(u64::from).collect::<Vec<_>>(),
        [code.start, code.end, stack.start, stack.end]
    );

    // `app_elf_sha256` follows 16 bytes of numbers, and strings of 32, 32, 16, 16 and 32 bytes.
    assert_eq!(
        address("derrno_build_id"),
        range(".flash.appdesc").start + 144
    );
}
