//! Puts the linker script `derrno.x` on the search path of bare-metal programs.

use std::{env, fs, io, path::PathBuf};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=derrno.x.in");
    let is = |key, value| env::var(key).is_ok_and(|actual| actual == value);
    if !is("CARGO_CFG_TARGET_OS", "none") {
        return Ok(());
    }
    // The names that `riscv-rt` and `cortex-m-rt` use for the memory that holds constants.
    let region = if is("CARGO_CFG_TARGET_ARCH", "riscv32") {
        "REGION_RODATA"
    } else {
        "FLASH"
    };
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or(io::ErrorKind::NotFound)?);
    println!("cargo::rustc-link-search={}", out.display());
    let script = include_str!("derrno.x.in").replace("${REGION}", region);
    fs::write(out.join("derrno.x"), script)
}
