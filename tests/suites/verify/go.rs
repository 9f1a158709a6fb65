//! The Go module. Its tests against real servers are in the live suite.

use std::process::Command;

use derrno_tests::go::go;
use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{read, root, run, scratch, stdout, tool};

#[test]
fn the_module_passes_its_tests_and_agrees_with_rust() {
    let file = scratch("go-vectors").join("vectors.tsv");
    let vectors = stdout(Command::new(tool()).args(["export", "--format", "vectors"]));
    std::fs::write(&file, vectors).expect("the directory is writable");
    let mut test = go(
        "bindings/go",
        "test -v -vet=off -tags=vectors -bench=. -benchtime=1x",
    );
    let output = stdout(test.env("DERRNO_VECTORS", file));
    println!("{output}");
    assert_in_doubt(&output);
}

/// Uses a copy, because a published module has no files outside its directory.
#[test]
fn the_module_alone_passes_its_tests_without_a_data_race() {
    let copy = scratch("go-module").join("published");
    run(Command::new("cp")
        .arg("-R")
        .arg(root("bindings/go"))
        .arg(&copy));
    let mut test = go("bindings/go", "test -race -vet=off ./...");
    run(test.current_dir(copy).env("CGO_ENABLED", "1"));
}

#[test]
fn the_source_passes_gofmt_and_vet() {
    let mut gofmt = Command::new("gofmt");
    gofmt.arg("-l").args(
        [
            "benches/go",
            "bindings/go",
            "tests/programs/go",
            "tests/setup/go",
        ]
        .map(root),
    );
    assert_eq!(stdout(&mut gofmt), "", "run `gofmt -w` on these files");
    // The live suite vets the modules that import a client.
    for module in ["bindings/go", "benches/go"] {
        run(&mut go(module, "vet -tags=vectors ./..."));
    }
}

#[test]
fn no_package_links_a_dependency_or_another_system() {
    let module = stdout(&mut go("bindings/go", "list -m"));
    let module = module.trim();
    let (stop, table) = ("/internal/stop", "/internal/table");
    let packages: [(&str, &[&str]); 4] = [
        ("", &[stop, table]),
        ("/dqlite", &[stop, table, "", "/internal/call"]),
        ("/nats", &[table]),
        ("/zookeeper", &[table]),
    ];
    for (package, imports) in packages {
        let mut list = go("bindings/go", "list -deps -f");
        list.args([
            "{{if not .Standard}}{{.ImportPath}}{{end}}",
            &format!("{module}{package}"),
        ]);
        let expected = [imports, &[package]].concat();
        let expected = expected.iter().map(|path| module.to_owned() + path + "\n");
        assert_eq!(stdout(&mut list), expected.collect::<String>());
    }
}

#[test]
fn the_guide_shows_code_that_the_live_tests_run() {
    let sources = [
        "first/main.go",
        "orders/main.go",
        "recipes/nats.go",
        "recipes/zookeeper.go",
        "dqlite/recipes.go",
    ]
    .map(|path| read(&format!("tests/programs/go/{path}")))
    .concat();
    for rest in read("docs/GO.md").split("```go\n").skip(1) {
        let (block, _) = rest.split_once("```").expect("the block ends");
        assert!(
            sources.contains(block),
            "tests/programs/go does not have this code:\n{block}"
        );
    }
}
