//! Tests the Python package together with other packages: clients, retry libraries and query
//! engines.

use std::process::Command;

use derrno_tests::workspace::{python, read, root, run, scratch, stdout};

#[test]
fn exceptions_of_each_client_are_classified() {
    let output = stdout(Command::new(python()).arg(root("tests/python/exceptions.py")));
    assert!(output.ends_with(" classes are known\n"), "{output}");
}

#[test]
fn retry_follows_the_engines_decisions() {
    run(Command::new(python()).arg(root("tests/python/retries.py")));
}

#[test]
fn system_pages_print_the_documented_output() {
    for page in std::fs::read_dir(root("docs/systems")).expect("the directory exists") {
        let page = page.expect("the directory is readable").path();
        let system = page.file_stem().expect("a file name").display().to_string();
        let out = scratch(&format!("page-{system}"));
        run(Command::new(python())
            .arg(root("tests/python/system_pages.py"))
            .arg(&system)
            .arg(out));
    }
}

/// Applies the third-party decorators from docs/PYTHON.md to a function that fails on every other
/// call.
#[test]
fn other_retry_libraries_can_use_derrno_as_a_predicate() {
    let page = read("docs/PYTHON.md");
    let example = page
        .split_once("```py\n")
        .and_then(|(_, rest)| rest.split_once("```"))
        .expect("the example")
        .0;
    let calls = "class Client:\n    calls = 0\n    def get(self, path):\n        self.calls += 1\n        if self.calls % 2:\n            \
                 raise ConnectionLoss\n        return path\n\nclient = Client()\n";
    let assertions = "for function in with_tenacity, with_stamina, with_backoff:\n    assert function() == '/app'\nassert client.calls == 6\n\
                def never():\n    raise KeyError\nassert not again(KeyError())\n";
    let file = scratch("python-others").join("example.py");
    std::fs::write(
        &file,
        read("tests/python/guide_client.py") + calls + example + assertions,
    )
    .expect("the file can be written");
    run(Command::new(python()).arg(&file));
}

/// Runs the DuckDB and Polars example from docs/PYTHON.md.
#[test]
fn query_engines_can_scan_a_column() {
    let page = read("docs/PYTHON.md");
    let example = page
        .split("```py\n")
        .filter_map(|rest| rest.split("```").next())
        .find(|py| py.contains("duckdb"));
    let out = scratch("python-column");
    let assertions = "assert found['code'].to_list() == ['zookeeper:-4 CONNECTIONLOSS', None, 'sqlite:517 SQLITE_BUSY_SNAPSHOT']\n\
                assert found['write_in_doubt'][0] and found['severity'][2] == 'warning' and in_doubt.height == 1\n\
                assert sorted(map(str, counts.fetchall())) == [\"('sqlite:517 SQLITE_BUSY_SNAPSHOT', 1)\", \"('zookeeper:-4 CONNECTIONLOSS', 1)\"]\n\
                import pyarrow\n\
                column = pyarrow.chunked_array([[None, 'x'], ['', 'database is locked (code 517)', None]]).slice(1)\n\
                assert derrno.scan(column)['kind'].to_pylist() == [None, None, 'conflict', None] and not derrno.scan([]).num_rows\n";
    let log = "create failed: KeeperErrorCode = ConnectionLoss for /app\nall is well\nexec: database is locked (code 517)\n";
    std::fs::write(out.join("app.log"), log).expect("the file can be written");
    std::fs::write(
        out.join("example.py"),
        format!("{}\n{assertions}", example.expect("the example")),
    )
    .expect("the file can be written");
    run(Command::new(python()).arg("example.py").current_dir(&out));
}
