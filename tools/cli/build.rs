//! Embeds the C files that `derrno vendor` copies. `c/` contains symlinks to them so that they are
//! included in the published crate.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed=c");
    let (mut files, mut pending) = (Vec::new(), vec![PathBuf::from("c")]);
    while let Some(path) = pending.pop() {
        if path.is_dir() {
            for entry in fs::read_dir(path)? {
                pending.push(entry?.path());
            }
        } else if path
            .extension()
            .is_some_and(|extension| ["c", "h", "hpp"].iter().any(|known| extension == *known))
        {
            files.push(path);
        }
    }
    assert!(
        !files.is_empty(),
        "the symbolic links in c/ are broken; use `git clone -c core.symlinks=true`"
    );
    files.sort();
    let mut list = String::new();
    for path in files {
        let name = path.strip_prefix("c").unwrap_or(&path);
        let name = name.to_string_lossy().replace('\\', "/");
        let _ = writeln!(
            list,
            "({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/\", {path:?}))),"
        );
    }
    let out = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    fs::write(
        Path::new(&out).join("c_sources.rs"),
        format!("&[\n{list}]\n"),
    )
}
