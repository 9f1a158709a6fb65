//! Tests the HTML report and the site in Debian's Chromium, using the scripts in
//! tests/programs/browser.

use std::process::Command;

use derrno_tests::workspace::{node_modules, root, run, scratch, site, tool};

/// Returns a command that runs a script in tests/programs/browser.
fn script(name: &str) -> Command {
    let mut node = Command::new("node");
    node.arg(root("tests/programs/browser").join(name))
        .env("NODE_PATH", node_modules());
    node
}

#[test]
fn report_can_be_filtered_and_navigated_by_keyboard() {
    let out = scratch("browser-report");
    let page = out.join("report.html");
    // The report must escape any HTML that appears in a log.
    let hostile = out.join("hostile.log");
    // The line is also a stray error, logged days after the others.
    let line = "2026-12-26 08:00:00 ERROR KeeperErrorCode = ConnectionLoss for </script><script>document.body.remove()</script><!--\n";
    std::fs::write(&hostile, line).expect("the file can be written");
    let mut scan = Command::new(tool());
    scan.current_dir(root("examples/frozen-leader"))
        .args(["scan", "--html"])
        .arg(&page);
    run(scan
        .args([
            "shop.log",
            "zookeeper-1.log",
            "zookeeper-2.log",
            "zookeeper-3.log",
        ])
        .arg(hostile));
    run(script("report.mjs").arg(&page));
}

#[test]
fn the_site_explains_a_line_and_reads_a_log_of_100_mb() {
    run(script("site.mjs").arg(site()));
}
