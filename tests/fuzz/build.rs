//! Compiles the C side of the differential targets.

fn main() {
    for path in ["../programs/c", "../../include", "../../ffi/vendor"] {
        println!("cargo::rerun-if-changed={path}");
    }
    for (name, file) in [
        ("retry", "../programs/c/retry/differential.c"),
        ("log", "../programs/c/log_providers.c"),
    ] {
        cc::Build::new()
            .file(file)
            .define("FUZZING", None)
            .include("../../include")
            .flag("-fsanitize=undefined")
            .flag("-fsanitize-undefined-trap-on-error")
            .compile(&format!("derrno_fuzz_{name}"));
    }
}
