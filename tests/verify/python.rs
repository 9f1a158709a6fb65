//! The Python package together with other packages: clients, retry libraries and query engines.

use std::process::Command;

use derrno_tests::place::{python, read, root, run, scratch, stdout};

#[test]
fn an_exception_of_each_client_is_known() {
    let said = stdout(Command::new(python()).arg(root("tests/python/exceptions.py")));
    assert!(said.ends_with(" classes are known\n"), "{said}");
}

#[test]
fn retry_does_what_the_engine_says() {
    run(Command::new(python()).arg(root("tests/python/retries.py")));
}

/// The decorators of other libraries that the page shows, around a call that fails once each time.
#[test]
fn other_retry_libraries_ask_derrno() {
    let page = read("docs/PYTHON.md");
    let example =
        page.split_once("```py\n").and_then(|(_, rest)| rest.split_once("```")).expect("the example").0;
    let calls = "class Client:\n    calls = 0\n    def get(self, path):\n        self.calls += 1\n        if self.calls % 2:\n            \
                 raise ConnectionLoss\n        return path\n\nclient = Client()\n";
    let ends = "for function in with_tenacity, with_stamina, with_backoff:\n    assert function() == '/app'\nassert client.calls == 6\n\
                def never():\n    raise KeyError\nassert not again(KeyError())\n";
    let file = scratch("python-others").join("example.py");
    std::fs::write(&file, read("tests/python/guide_client.py") + calls + example + ends).expect("written");
    run(Command::new(python()).arg(&file));
}

/// What DuckDB and Polars do with a column of lines, as the page shows.
#[test]
fn engines_ask_derrno_by_the_column() {
    let page = read("docs/PYTHON.md");
    let example =
        page.split("```py\n").filter_map(|rest| rest.split("```").next()).find(|py| py.contains("duckdb"));
    let out = scratch("python-column");
    let ends = "assert found['code'].to_list() == ['zookeeper:-4 CONNECTIONLOSS', None, 'sqlite:517 SQLITE_BUSY_SNAPSHOT']\n\
                assert found['cause'][0] and found['severity'][2] == 'warning' and in_doubt.height == 1\n\
                assert sorted(map(str, counts.fetchall())) == [\"('sqlite:517 SQLITE_BUSY_SNAPSHOT', 1)\", \"('zookeeper:-4 CONNECTIONLOSS', 1)\"]\n\
                import pyarrow\n\
                column = pyarrow.chunked_array([[None, 'x'], ['', 'database is locked (code 517)', None]]).slice(1)\n\
                assert derrno.scan(column)['kind'].to_pylist() == [None, None, 'conflict', None] and not derrno.scan([]).num_rows\n";
    let log = "KeeperErrorCode = ConnectionLoss for /app\nall is well\nexec: database is locked (code 517)\n";
    std::fs::write(out.join("app.log"), log).expect("the folder was made");
    std::fs::write(out.join("example.py"), format!("{}\n{ends}", example.expect("the example")))
        .expect("as above");
    run(Command::new(python()).arg("example.py").current_dir(&out));
}
