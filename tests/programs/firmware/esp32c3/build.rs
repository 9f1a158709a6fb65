fn main() {
    println!("cargo::rustc-link-arg=-Tlinkall.x"); // from esp-hal
    println!("cargo::rustc-link-arg=-Tderrno-esp.x");
}
