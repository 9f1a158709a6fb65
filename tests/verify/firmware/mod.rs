//! derrno on boards in QEMU, built by the cross compilers of Debian.
//!
//! Each program is a file of tests/firmware/rust/src/bin or tests/firmware/c, and beside it stands the text it must print.

mod defmt;
mod peer;
mod sizes;

use derrno_tests::board::{BOARDS, holds_no_panic_no_heap_and_no_state, prints_its_text, programs};
use derrno_tests::elf;
use derrno_tests::place::{read, root, run, scratch, stdout, tool};

#[test]
fn every_rust_program_prints_its_text_on_every_board() {
    for board in &BOARDS {
        for name in programs("tests/firmware/rust/src/bin") {
            let program = board.build().join(&name);
            prints_its_text(board, "tests/firmware/rust/src/bin", &name, &program);
        }
    }
}

#[test]
fn every_rust_program_is_free_of_panics_heap_and_state() {
    for board in &BOARDS {
        for name in programs("tests/firmware/rust/src/bin") {
            holds_no_panic_no_heap_and_no_state(&name, &board.build().join(&name));
        }
    }
}

/// The retry engine has no state of its own either, and divides nowhere: a Cortex-M0 would need a function for it.
#[test]
fn the_retry_engine_is_free_of_panics_heap_state_and_divisions() {
    for board in &BOARDS {
        for name in ["size-retry", "peer"] {
            let program = board.build().join(name);
            holds_no_panic_no_heap_and_no_state(name, &program);
            assert_eq!(elf::Elf::read(&program).divides(), None, "{name} on {}", board.machine);
        }
    }
}

#[test]
fn every_c_program_prints_its_text_and_is_free_of_heap_and_state() {
    let board = &BOARDS[1];
    for name in programs("tests/firmware/c") {
        let program = board.build_c(&format!("tests/firmware/c/{name}.c"));
        prints_its_text(board, "tests/firmware/c", &name, &program);
        holds_no_panic_no_heap_and_no_state(&name, &program);
    }
}

#[test]
fn the_examples_print_their_text() {
    let mut make = std::process::Command::new("make");
    make.current_dir(root("")).args(["-s", "firmware"]).arg(format!("DERRNO={}", tool().display()));
    assert_eq!(stdout(&mut make), read("tests/firmware/examples.txt"));
}

/// The board of examples/firmware-mqtt publishes what it lost, once it has a broker again. How often it tried, and when, is
/// another thing each time.
#[test]
fn a_board_tells_over_mqtt_what_it_lost() {
    let mut make = std::process::Command::new("make");
    make.current_dir(root("")).args(["-s", "firmware-mqtt"]).arg(format!("DERRNO={}", tool().display()));
    let said = stdout(&mut make);
    let story: String = said
        .lines()
        .map(|line| {
            let (_, record) = line.trim_start().split_once(' ').expect("a time first");
            let (code, meaning) = record.split_once(": ").expect("a code, and what it means");
            let times = code.rsplit_once(" x").filter(|(_, times)| times.parse::<u32>().is_ok());
            let code = times.map_or(code, |(code, _)| code);
            format!("{code}: {meaning}\n")
        })
        .collect();
    assert_eq!(story, read("tests/firmware/mqtt.txt"));
    sizes::of_the_program_that_speaks_mqtt();
}

/// The three C blocks of docs/FIRMWARE.md, linked into one program without libderrno, as the page promises.
#[test]
fn the_c_of_the_firmware_page_links_for_a_microcontroller() {
    let page = read("docs/FIRMWARE.md");
    let blocks: Vec<_> = page.split("```").filter_map(|block| block.strip_prefix("c\n")).collect();
    let [memory, sending, reconnecting] = blocks[..] else { panic!("expected three C blocks") };
    let (includes, reconnecting) = reconnecting.split_once("\n\n").expect("an empty line after the includes");
    let program = read("tests/readme/board.c")
        .replace("DECLARATIONS\n", &format!("{memory}{includes}\n"))
        .replace("STATEMENTS\n", &format!("{sending}{reconnecting}"));
    let out = scratch("firmware-page");
    std::fs::write(out.join("board.c"), program).expect("the program can be written");
    let mut gcc = std::process::Command::new("arm-none-eabi-gcc");
    gcc.args(["-std=c99", "-mcpu=cortex-m0", "-mthumb", "-Os", "-Wall", "-Wextra", "-Werror"]);
    run(gcc.args(["--specs=rdimon.specs", "board.c", "-I"]).arg(root("include")).current_dir(&out));
}
