fn main() {
    println!("cargo::rustc-link-arg=-Tlink.x"); // from cortex-m-rt; it includes memory.x
    println!("cargo::rustc-link-arg=-Tdefmt.x");
    println!("cargo::rustc-link-arg=-Tderrno.x"); // stores the build ID in flash
    println!("cargo::rustc-link-arg=--build-id");
    println!("cargo::rerun-if-changed=memory.x");
}
