//! Tests that no library or binding can base a decision on the analysis of log text.

#[test]
fn only_the_tools_depend_on_the_analyzer() {
    const TOOLS: [&str; 4] = ["derrno-text", "derrno-cli", "derrno-site", "derrno-tests"];
    for path in ["Cargo.lock", "bindings/rust/Cargo.lock"] {
        let path = format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"));
        let lock: toml::Table = std::fs::read_to_string(path).unwrap().parse().unwrap();
        for package in lock["package"].as_array().unwrap() {
            let is_tool = |name: &toml::Value| TOOLS.contains(&name.as_str().unwrap());
            let dependencies = package.get("dependencies").and_then(toml::Value::as_array);
            let uses_tool = dependencies.is_some_and(|names| names.iter().any(is_tool));
            assert!(
                !uses_tool || is_tool(&package["name"]),
                "{:?}",
                package["name"]
            );
        }
    }
}
