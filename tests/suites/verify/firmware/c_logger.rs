//! Tests the C logger and its ports on emulated boards, with the real FreeRTOS. The
//! programs are in tests/programs/firmware/logger.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use derrno::codes::{boot, errno};
use derrno::log::{Arrival, Record, Tracker};
use derrno::{Domain, Status};
use derrno_tests::block;
use derrno_tests::board::{C_BOARD, c_compiler, decode, records, target};
use derrno_tests::c::{vendor_for, vendored, write};
use derrno_tests::elf::Elf;
use derrno_tests::workspace::{read, root, run, scratch, stdout, tool};

use super::crashes::assert_in_order;

fn make(goal: &str) -> String {
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", goal])
        .arg(format!("DERRNO={}", tool().display()));
    stdout(&mut make)
}

/// Returns a path under the directory where the example unpacked FreeRTOS.
pub(super) fn upstream(path: &str) -> PathBuf {
    static UNPACKED: OnceLock<PathBuf> = OnceLock::new();
    let directory = UNPACKED.get_or_init(|| {
        let out = target().join("firmware/freertos");
        run(Command::new("make")
            .arg("-C")
            .arg(root(C_BOARD))
            .arg(format!("OUT={}", out.display()))
            .arg("sources"));
        out
    });
    directory.join(path)
}

pub(super) fn program(name: &str) -> PathBuf {
    root(&format!("tests/programs/firmware/logger/{name}.c"))
}

/// Links a program with a vendored copy of derrno.
pub(super) fn link(
    out: &Path,
    cpu: &str,
    source: &Path,
    vendor_arguments: &str,
    flags: &[String],
) -> PathBuf {
    let elf = out.join("firmware.elf");
    let mut gcc = c_compiler(cpu);
    run(gcc
        .args(vendored(&vendor_for(source, out, vendor_arguments)))
        .arg(source)
        .args(flags)
        .arg("-o")
        .arg(&elf));
    elf
}

pub(super) fn words(flags: &str) -> Vec<String> {
    flags.split_whitespace().map(str::to_owned).collect()
}

pub(super) fn with_freertos(flags: &str) -> Vec<String> {
    let kernel = upstream("freertos/FreeRTOS-Kernel");
    let headers = ["include", "portable/GCC/ARM_CM3"]
        .map(|path| format!("-I{}", kernel.join(path).display()));
    let sources = [
        "tasks.c",
        "list.c",
        "portable/GCC/ARM_CM3/port.c",
        "portable/MemMang/heap_1.c",
    ]
    .map(|path| kernel.join(path).display().to_string());
    [&headers[..], &sources, &words(flags)].concat()
}

/// Runs a program at about 16 million instructions a second, and returns its serial port output.
fn serial(elf: &Path) -> Vec<u8> {
    let mut qemu = Command::new("timeout");
    qemu.args(words(
        "120 qemu-system-arm -M mps2-an385 -display none -monitor none -icount shift=6,sleep=off",
    ));
    qemu.args(words(
        "-semihosting-config enable=on,target=native -serial file:serial.bin -kernel",
    ));
    run(qemu
        .arg(elf)
        .current_dir(elf.parent().expect("a directory")));
    std::fs::read(elf.with_file_name("serial.bin")).expect("QEMU has created it")
}

/// Returns the source line number for an address.
fn line_at(elf: &Path, address: u32) -> u32 {
    let location = stdout(
        Command::new("arm-none-eabi-addr2line")
            .arg("-e")
            .arg(elf)
            .arg(format!("{address:#x}")),
    );
    let line = location
        .rsplit_once(':')
        .and_then(|(_, line)| line.split_whitespace().next()?.parse().ok());
    line.unwrap_or_else(|| panic!("{address:#x} is at {location}"))
}

fn line_with(path: &str, text: &str) -> u32 {
    (1..)
        .zip(read(path).lines())
        .find(|(_, line)| line.contains(text))
        .expect("the line exists")
        .0
}

fn assert_complete(records: &[Record]) {
    let mut tracker = Tracker::new();
    assert_eq!(records[0].sequence, 0);
    for record in records {
        assert_eq!(tracker.track(record), Arrival::InOrder, "{record:?}");
    }
}

#[test]
fn under_stress_every_event_is_received_or_reported_as_dropped() {
    // The default lock also covers an interrupt whose priority is too high to call the FreeRTOS
    // API.
    for lock in [
        "-DTIMER_PRIORITY=0",
        "-DTIMER_PRIORITY=0x80 -DDERRNO_IN_ISR=xPortIsInsideInterrupt",
    ] {
        let flags = with_freertos(&format!("{lock} -DconfigTICK_RATE_HZ=2000"));
        let elf = link(
            &scratch("logger-stress"),
            "cortex-m3",
            &program("stress"),
            "errno --log",
            &flags,
        );
        let records = records(&serial(&elf));
        assert_complete(&records);
        let (mut received, mut dropped) = ([0; 4], 0);
        for record in &records {
            dropped += record.dropped;
            if record.status.code() != boot::DROPPED {
                let [source, n, inverse, native] = record.args[..] else {
                    panic!("{record:?}")
                };
                assert_eq!(
                    (inverse, native),
                    (!n, 1 + 8 * source + n / 3 % 8),
                    "{record:?}"
                );
                assert_eq!(
                    record.status,
                    Status::new(Domain::ERRNO, native.cast_signed())
                );
                received[source as usize] += record.count;
            }
        }
        println!(
            "{lock}: {} frames, received {received:?}, dropped {dropped}",
            records.len()
        );
        assert_eq!(received.iter().sum::<u32>() + dropped, 100_000, "{lock}");
        assert!(
            dropped > 0
                && received
                    .iter()
                    .all(|events| (1000..=25_000).contains(events)),
            "{lock}"
        );
    }
}

#[test]
fn the_freertos_port_keeps_time_at_any_tick_rate_and_across_an_overflow() {
    for (hz, bits) in [(100, 32), (1024, 32), (3000, 16)] {
        let flags = with_freertos(&format!(
            "-DconfigTICK_RATE_HZ={hz} -DconfigTICK_TYPE_WIDTH_IN_BITS=TICK_TYPE_WIDTH_{bits}_BITS \
             -DconfigINITIAL_TICK_COUNT=(TickType_t)-50"
        ));
        let elf = link(
            &scratch("logger-ticks"),
            "cortex-m3",
            &program("ticks"),
            "errno --log --retry",
            &flags,
        );
        assert_eq!(
            records(&serial(&elf)),
            [],
            "{hz} Hz: the argument is the line of ticks.c that failed"
        );
    }
}

#[test]
fn the_cortex_m_port_records_errno_call_sites_faults_and_hangs() {
    let source = "tests/programs/firmware/logger/bare.c";
    for (cpu, flags) in [
        ("cortex-m0", "-DTICK_HZ=7"),
        ("cortex-m3", "-DTICK_HZ=1024 -O2 -flto"),
    ] {
        let elf = link(
            &scratch("logger-bare"),
            cpu,
            &root(source),
            "errno --log",
            &words(flags),
        );
        let mut records = records(&serial(&elf));
        assert_complete(&records);
        records.retain(|record| !record.is_attachment());
        // newlib numbers these errors 116 and 128. Without translation, they would be misread as
        // ESTALE and EKEYREVOKED.
        let codes: Vec<_> = records.iter().map(|record| record.status).collect();
        assert_eq!(
            codes,
            [
                errno::ETIMEDOUT,
                errno::ETIMEDOUT,
                errno::ENOTCONN,
                boot::FAULT,
                boot::WATCHDOG
            ]
            .map(derrno::Status::from_code),
            "{cpu}: {records:?}"
        );
        let lines: Vec<_> = records
            .iter()
            .map(|record| line_at(&elf, record.site))
            .collect();
        let logged = records[..3].iter().map(|record| record.args[0]);
        let crashed = ["// FAULT", "// WATCHDOG"].map(|text| line_with(source, text));
        assert_eq!(lines, logged.chain(crashed).collect::<Vec<_>>(), "{cpu}");
        assert_eq!((records[3].boot, records[4].boot), (1, 2));
        let undefined_instruction = if cpu == "cortex-m0" { 0 } else { 1 << 16 };
        assert_eq!(records[3].args[1], undefined_instruction, "{cpu}: CFSR");
    }
}

#[test]
fn the_freertos_example_reports_a_panic_a_fault_a_hang_and_a_power_cut() {
    upstream("");
    let output = make("firmware-freertos");
    let records =
        records(&std::fs::read(upstream("serial.bin")).expect("the example has written it"));
    assert_complete(&records);
    let boots = records
        .iter()
        .filter(|record| record.status.table_domain() == Domain::BOOT && !record.is_attachment());
    assert_eq!(
        boots
            .map(|record| (record.boot, record.status.code()))
            .collect::<Vec<_>>(),
        [
            (1, boot::RESET_POWER_ON),
            (1, boot::PANIC),
            (2, boot::RESET_SOFTWARE),
            (2, boot::FAULT),
            (3, boot::RESET_SOFTWARE),
            (3, boot::WATCHDOG),
            (4, boot::RESET_SOFTWARE),
            (5, boot::RESET_POWER_ON),
        ]
    );
    let fault = records
        .iter()
        .find(|record| record.status.code() == boot::FAULT)
        .expect("a fault");
    assert_eq!(fault.args[3], 0xf000_0000, "the address that was accessed");
    let caller = "from sensor_task at";
    assert_in_order(&output, &["PANIC", caller, "FAULT", caller, "-- boot 3"]);

    for (name, source) in [
        ("ENOBUFS", "DERRNO_LOG(derrno_from_errno(ENOBUFS))"),
        (
            "ETIMEDOUT",
            "DERRNO_LOG(derrno_from_errno(rc), SENSOR_ADDRESS)",
        ),
        ("ENETUNREACH", "DERRNO_LOG(code)"),
        ("PANIC", "configASSERT(board_resets()"),
        ("FAULT", "0xf0000000"),
    ] {
        let location = format!("main.c:{}", line_with(&format!("{C_BOARD}/main.c"), source));
        let shown = |line: &str| {
            line.contains(name)
                && line.contains(&location)
                && !line.contains(&format!("{location}?"))
        };
        assert!(
            output.lines().any(shown),
            "no {name} at {location}:\n{output}"
        );
    }
}

/// Returns the C programs in the guide.
pub(super) fn guide() -> [String; 3] {
    let page = read("docs/FIRMWARE.md");
    let blocks: Vec<_> = page
        .split("```")
        .filter_map(|block| block.strip_prefix("c\n"))
        .map(str::to_owned)
        .collect();
    blocks
        .try_into()
        .expect("each C block of docs/FIRMWARE.md needs a test")
}

/// Builds, runs and decodes a program with the guide's commands, and returns their output.
fn run_as_in_the_guide(out: &Path, source: &str) -> String {
    write(out, &[("main.c", source)]);
    let page = read("docs/FIRMWARE.md");
    let commands = page
        .split("```")
        .find_map(|block| block.strip_prefix("sh\n"))
        .expect("the guide's commands");
    let mut shell = Command::new("timeout");
    shell
        .args([
            "120",
            "sh",
            "-ec",
            &format!("derrno() {{ \"$0\" \"$@\"; }}\nexec 2>&1\n{commands}"),
        ])
        .arg(tool());
    stdout(shell.env("DERRNO", root("")).current_dir(out))
}

#[test]
fn the_first_program_of_the_guide_sends_a_crash_with_its_callers() {
    let faults_once = "__attribute__((noinline)) static int read_sensor(void) { \
                       if (!board_resets()) __builtin_trap();";
    let source = guide()[0].replace("static int read_sensor(void) {", faults_once);
    let output = run_as_in_the_guide(&scratch("logger-guide-crash"), &source);
    let crash = ["FAULT", "in read_sensor at", "from main at", "-- boot 2"];
    assert_in_order(&output, &crash);
}

#[test]
fn the_first_program_of_the_guide_runs() {
    let out = scratch("logger-guide");
    let output = run_as_in_the_guide(&out, &guide()[0]);
    let log = &output[output.find("-- boot").expect("a decoded log")..];
    block::check(
        "docs/FIRMWARE.md",
        "c-log",
        &format!("```text\n{log}```\n"),
        |shown, now| shown == now,
    );

    let frames = std::fs::read(out.join("serial.bin")).expect("QEMU has created it");
    let [start, error] = records(&frames)[..] else {
        panic!("{}", decode(&frames))
    };
    assert_eq!(start.status.code(), boot::RESET_POWER_ON);
    assert_eq!(
        (error.status.code(), error.count, &error.args[..]),
        (errno::ETIMEDOUT, 3, &[0x48][..])
    );
    assert_eq!(error.last_time - error.time, 200);
}

/// The program ends right after its last confirmation. The FreeRTOS example has the same driver.
#[test]
fn the_first_program_of_the_guide_leaves_no_byte_in_the_uart() {
    const UART: &str = "REGISTER(0x40004000u + (offset))";
    let (out, board) = (scratch("logger-guide-flush"), format!("{C_BOARD}/board.c"));
    assert!(read(&board).contains(UART));
    let slow_board = read("tests/programs/firmware/logger/slow_uart.c")
        + &read(&board).replace(UART, "(*slow_uart(offset))");
    write(&out, &[("main.c", &guide()[0]), ("board.c", &slow_board)]);
    let copy = vendor_for(&out.join("main.c"), &out, "errno --log --port=cortex_m");
    let gcc = c_compiler("cortex-m3");
    run(Command::new(gcc.get_program())
        .args(gcc.get_args().filter(|arg| *arg != root(&board)))
        .args(vendored(&copy))
        .args(words("main.c board.c -o firmware.elf"))
        .current_dir(&out));

    let frames = serial(&out.join("firmware.elf"));
    assert_eq!(frames.last(), Some(&0), "the last frame is incomplete");
    assert_eq!(records(&frames).len(), 2);
}

#[test]
fn reconnect_loop_of_the_guide_survives_an_authorization_failure() {
    let out = scratch("logger-reconnect");
    write(&out, &[("reconnect.c", &guide()[2])]);
    let flags = with_freertos(&format!("-I{}", out.display()));
    let elf = link(
        &out,
        "cortex-m3",
        &program("reconnect"),
        "mqtt --log --retry --port=freertos",
        &flags,
    );
    let logged: Vec<_> = records(&serial(&elf))
        .iter()
        .map(|record| (record.status.native(), record.count))
        .collect();
    assert_eq!(logged, [(3, 2), (5, 1)]);
    let flash = Elf::read(&elf).flash_bytes();
    assert!(flash < 16 * 1024, "{flash} bytes, with FreeRTOS");
}

#[test]
fn a_complete_logger_with_the_verdicts_of_one_system_fits_in_6_kb() {
    let out = scratch("logger-size");
    write(
        &out,
        &[(
            "empty.c",
            "#include \"board.h\"\nint main(void) { return board_send(\"\", 1); }\n",
        )],
    );
    let flash = |source: &Path, system: &str, flags: &str| {
        Elf::read(&link(
            &out,
            "cortex-m0",
            source,
            &format!("{system} --log"),
            &words(flags),
        ))
        .flash_bytes()
    };
    let empty = flash(&out.join("empty.c"), "lwip", "");
    let mut table = String::from(
        "| flash on a Cortex-M0: the logger, its port and its handlers | bytes |\n| --- | --- |\n",
    );
    // The other systems have larger tables: mqtt has three domains, and errno has 250 codes and a
    // translation table for the C library's errno values.
    for (system, limit) in [
        ("lwip", 5888),
        ("coap", 6144),
        ("mqtt", 7168),
        ("errno", 8704),
    ] {
        let code = match system {
            "errno" => "derrno_from_errno(input)".to_owned(),
            _ => format!(
                "derrno_from_native(DERRNO_DOMAIN_{},input)",
                system.to_uppercase()
            ),
        };
        let bytes = flash(
            &program("size"),
            system,
            &format!("-DHEADER=<derrno/{system}.h> -DCODE={code}"),
        ) - empty;
        table += &format!("| with {system} verdicts | {bytes} |\n");
        assert!(bytes <= limit, "{system}: {bytes} bytes");
    }
    let [without, with] = ["", "-DSTORE"].map(|store| {
        let code = "derrno_from_native(DERRNO_DOMAIN_LWIP,input)";
        let flags = format!("-DHEADER=<derrno/lwip.h> -DCODE={code} {store}");
        flash(&program("size"), "lwip", &flags)
    });
    table += &format!("| the flash store adds | {} |\n", with - without);
    assert!(with - without <= 4096, "{table}");
    println!("{table}");
    block::check(
        "docs/FIRMWARE-REFERENCE.md",
        "c-size",
        &table,
        block::with_tolerance(|shown, now| shown.abs_diff(now) <= now / 20),
    );
}

/// The test disconnects the network, stops the broker, and makes the broker's certificate invalid.
/// The number of retries varies from run to run.
#[test]
fn the_mqtt_example_publishes_why_it_was_disconnected() {
    let output = make("firmware-mqtt");
    let mut rest = output.as_str();
    for code in [
        "boot:1 ",
        "lwip:-13 ",
        "lwip:-4@2+not_sent ",
        "mqtt:256 ",
        "lwip:-14@2+not_sent ",
        "x509:10 ",
        "x509:20 ",
    ] {
        rest = rest
            .split_once(code)
            .unwrap_or_else(|| panic!("{code}is missing or out of order:\n{output}"))
            .1;
    }
    let mut objdump = Command::new("arm-none-eabi-objdump");
    let no_init = stdout(
        objdump
            .args(["-t", "-j", ".noinit"])
            .arg(target().join("firmware/mqtt/pump")),
    );
    assert!(no_init.contains(" derrno_journal\n"), "{no_init}");
}
