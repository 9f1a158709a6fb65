//! Builds the flash store for real chips. tests/suites/default/store tests its behavior.

use derrno_tests::board::{BOARDS, cross_cargo};
use derrno_tests::elf::Elf;
use derrno_tests::workspace::{root, run};

#[test]
fn the_store_compiles_with_the_flash_drivers_of_embassy_nrf() {
    let mut cargo = cross_cargo("thumbv7m-none-eabi", "build");
    cargo.current_dir(root("tests/programs/firmware/drivers"));
    run(cargo.arg("--release"));
}

/// The async store is exempt, because every `async fn` panics if it is polled after completion.
#[test]
fn the_blocking_store_cannot_panic() {
    for board in &BOARDS {
        let elf = Elf::read(&board.build().join("size-store"));
        let found = elf.symbols().find(|symbol| symbol.contains("panic"));
        assert_eq!(found, None, "{}", board.target);
    }
}
