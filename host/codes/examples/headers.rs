//! Writes the headers of a release into a folder: one for each system, as `derrno header SYSTEM --names --retry` does.

use std::path::PathBuf;

use derrno_codes::c::{With, header, named, systems};

fn main() {
    let out = PathBuf::from(std::env::args_os().nth(1).expect("headers: name a folder"));
    for system in systems() {
        let command = format!("derrno header {system} --names --retry");
        let text = header(system, &named(system), With { names: true, retry: true }, &command);
        let path = out.join(format!("derrno-{system}.h"));
        let written = text.map(|text| std::fs::write(&path, text));
        written
            .expect("the tables of derrno are well")
            .unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    }
}
