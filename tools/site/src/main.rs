//! Generates the site for `make site`.

use std::error::Error;
use std::io::Write;
use std::path::Path;
use std::{env, fs};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use flate2::Compression;
use flate2::write::GzEncoder;

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = env::args().collect();
    let [_, directory, wasm] = &args[..] else {
        return Err("usage: derrno-site DIRECTORY WASM".into());
    };
    let directory = Path::new(directory);
    if directory.exists() {
        fs::remove_dir_all(directory)?;
    }
    let write = |path: &str, text: String| {
        let path = directory.join(path);
        fs::create_dir_all(path.parent().unwrap_or(directory))?;
        fs::write(path, text)
    };
    let pages = derrno_site::pages();
    println!("{}: {} pages", directory.display(), pages.len());
    for (path, text) in pages {
        write(&path, text)?;
    }
    write("site.js", include_str!("../page/site.js").to_owned())?;
    write(
        "site.css",
        format!(
            "{}\n{}",
            include_str!("../page/site.css"),
            include_str!("../../text/page/report.css")
        ),
    )?;
    // A page cannot load modules unless it is served by a web server, so the report's module is
    // inlined.
    let report = include_str!("../../text/page/report.js").replace("export ", "");
    write(
        "start.js",
        format!(
            "(() => {{\n\"use strict\";\n{report}\n{}}})();\n",
            include_str!("../page/start.js")
        ),
    )?;
    let mut packed = GzEncoder::new(Vec::new(), Compression::best());
    packed.write_all(&fs::read(wasm)?)?;
    let tool = serde_json::json!({ "worker": include_str!("../page/worker.js"), "wasm": STANDARD.encode(packed.finish()?) });
    write("tool.js", format!("const tool = {tool};\n"))?;
    Ok(())
}
