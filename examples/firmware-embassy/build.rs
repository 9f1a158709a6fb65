fn main() {
    println!("cargo::rustc-link-arg=-Tlink.x"); // from cortex-m-rt; it includes memory.x
    println!("cargo::rustc-link-arg=-Tdefmt.x");
    println!("cargo::rerun-if-changed=memory.x");
}
