//! Tests the Python package's results and type stubs, and installs the wheel in a fresh
//! environment.

use std::path::Path;
use std::process::Command;

use derrno_tests::logged::assert_in_doubt;
use derrno_tests::workspace::{library, python, read, root, run, scratch, stdout, wheel};

/// Returns a command that runs a script in tests/programs/python.
fn program(name: &str) -> Command {
    let mut command = Command::new(python());
    command.arg(root("tests/programs/python").join(name));
    command
}

/// Returns the Python code blocks in a Markdown page. Those that need a server follow a comment with
/// its name, and are left to system_pages.py.
fn blocks(page: &str) -> Vec<&str> {
    page.split("\n\n```python\n")
        .skip(1)
        .filter_map(|rest| Some(rest.split_once("```")?.0))
        .collect()
}

#[test]
fn every_row_is_the_same_from_python_and_from_c() {
    let output = stdout(program("rows.py").arg(library().join("libderrno.so")));
    let checked: u32 = output
        .split(' ')
        .next()
        .and_then(|number| number.parse().ok())
        .expect("a number");
    assert!(checked > 5_000, "{output}");
}

#[test]
fn custom_codes_are_loaded_from_a_csv_file() {
    let out = scratch("python-own");
    let file = out.join("pump.csv");
    std::fs::write(&file, read("examples/pump.csv")).expect("the file can be written");
    assert_eq!(
        stdout(program("custom.py").arg(file)),
        "pump:2 NO_ANSWER is known\n"
    );
}

#[test]
fn the_shared_cases_pass() {
    assert_in_doubt(&stdout(&mut program("cases.py")));
}

#[test]
fn scan_finds_the_doubt_of_the_loop() {
    let program = "import derrno\n\
                   try: derrno.retry(9, 'single_write')(lambda: 1 / 0)()\n\
                   except derrno.InDoubt as doubt: print(f'logged: {doubt}\\nlogged: {doubt!r}')";
    assert_in_doubt(&stdout(Command::new(python()).args(["-c", program])));
}

/// These modules are slow to import, or are missing from some builds of Python.
#[test]
fn the_package_imports_no_optional_module() {
    let names = "{'asyncio', 'inspect', 'kazoo', 'logging', 'nats', 'socket', 'sqlite3', 'ssl'}";
    let script = format!(
        "import sys; before = set(sys.modules); from derrno import *; from_error(OSError(5, 'm'))\n\
         print({names} & set(sys.modules) - before)"
    );
    assert_eq!(
        stdout(Command::new(python()).args(["-c", &script])),
        "set()\n"
    );
}

#[test]
fn literal_types_match_the_tables() {
    run(&mut program("words.py"));
}

/// The package must pass mypy. In typed.py, which uses every function, mypy must report exactly the
/// marked lines.
#[test]
fn mypy_reports_exactly_the_expected_errors() {
    let home = scratch("python-typed"); // mypy resolves imports from the directory of the checked file
    std::fs::copy(
        root("tests/programs/python/typed.py"),
        home.join("typed.py"),
    )
    .expect("the file can be written");
    let mypy = |path: &Path| {
        let mut mypy = Command::new(python());
        mypy.args(["-m", "mypy", "--strict", "--no-error-summary"])
            .arg(path)
            .current_dir(&home);
        mypy.output().expect("Python runs")
    };
    let package = mypy(&root("bindings/python/derrno"));
    assert!(
        package.status.success(),
        "{}",
        String::from_utf8_lossy(&package.stdout)
    );
    // Compare the stub with the extension module. mypy mistakes the other modules for stubs, so those
    // with type aliases or cached functions are excluded.
    std::fs::write(
        home.join("allowlist"),
        "derrno\\._(clients|traceback|values|words)\\..*\nderrno\\._native\\.__all__\n",
    )
    .expect("the file can be written");
    let mut stubtest = Command::new(python());
    run(stubtest
        .args([
            "-m",
            "mypy.stubtest",
            "derrno",
            "--concise",
            "--allowlist",
            "allowlist",
        ])
        .current_dir(&home));
    let output = String::from_utf8(mypy(Path::new("typed.py")).stdout).expect("text");
    let found: Vec<String> = output
        .lines()
        .filter_map(|line| line.strip_prefix("typed.py:")?.split_once(": error: "))
        .map(|(line, _)| line.to_owned())
        .collect();
    let expected: Vec<String> = (1..)
        .zip(read("tests/programs/python/typed.py").lines())
        .filter(|(_, line)| line.ends_with("# wrong"))
        .map(|(at, _): (u32, _)| at.to_string())
        .collect();
    assert!(expected.len() > 3);
    assert_eq!(found, expected, "{output}");
}

/// Installs the wheel in a new environment outside the repository, without a compiler or network
/// access, and runs the examples from the guides.
#[test]
fn wheel_runs_the_examples_in_a_clean_environment() {
    let wheel = wheel();
    let home = std::env::temp_dir().join(format!("derrno-wheel-{}", std::process::id()));
    let _ = std::fs::remove_dir_all(&home);
    run(Command::new("python3").args(["-m", "venv"]).arg(&home));
    let installed = home.join("bin/python");
    let isolated = || {
        let mut python = Command::new(&installed);
        python.env_clear().env("PATH", "").current_dir(&home);
        python
    };
    run(isolated()
        .args(["-m", "pip", "install", "-q", "--no-index"])
        .arg(&wheel));
    let pages = ["PYTHON", "LANGUAGE-REFERENCE", "RETRY"];
    let page = pages.map(|name| read(&format!("docs/{name}.md"))).concat();
    let examples = blocks(&page);
    assert!(examples.len() > 1, "the page has examples");
    for (number, example) in examples.iter().enumerate() {
        let file = home.join(format!("example{number}.py"));
        std::fs::write(
            &file,
            read("tests/programs/python/guide_client.py") + example,
        )
        .expect("the file can be written");
        run(isolated().arg("-W").arg("error").arg(&file));
    }
    let location = stdout(isolated().args(["-c", "import derrno; print(derrno.__file__)"]));
    assert!(Path::new(location.trim()).starts_with(&home), "{location}");
    std::fs::remove_dir_all(&home).expect("the environment can be removed");
}
