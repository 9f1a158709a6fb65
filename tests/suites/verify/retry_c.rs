//! Tests an autotools project, and the C retry loop with other C libraries, word sizes and byte
//! orders.

use std::process::Command;

use derrno_tests::c::{WARNINGS, guide_file, vendor, vendored, write};
use derrno_tests::workspace::{install, root, run, scratch, stdout};

#[test]
fn the_autotools_project_of_the_c_guide_builds_with_either_provider() {
    let out = scratch("c-guide-autotools");
    let project = out.join("project");
    let source = "#include <derrno/dqlite.h>\nint main(void) {\n    return \
        !derrno_in_doubt(derrno_classify(derrno_from_dqlite_client(2, 0, \"\")));\n}\n";
    write(&project, &[("prog.c", source)]);
    for file in ["configure.ac", "Makefile.am"] {
        guide_file(&project, file);
    }
    std::fs::create_dir(project.join("third_party")).expect("the directory can be created");
    std::fs::rename(vendor(&out, "dqlite"), project.join("third_party/derrno"))
        .expect("it can be moved");
    run(Command::new("autoreconf").arg("-i").current_dir(&project));
    install(&out, &["PREFIX=/opt/derrno"]);
    let lib = out.join("opt/derrno/lib");

    for (option, links_the_library) in [
        ("--without-system-derrno", false),
        ("--with-system-derrno", true),
    ] {
        let build = out.join(format!("build{option}"));
        std::fs::create_dir(&build).expect("the directory can be created");
        let mut configure = Command::new(project.join("configure"));
        run(configure
            .arg(option)
            .env("PKG_CONFIG_PATH", lib.join("pkgconfig"))
            .current_dir(&build));
        run(Command::new("make").current_dir(&build));
        let needed = stdout(Command::new("readelf").arg("-d").arg(build.join("prog")));
        assert_eq!(
            needed.contains("libderrno.so"),
            links_the_library,
            "{needed}"
        );

        run(Command::new(build.join("prog")).env("LD_LIBRARY_PATH", &lib));
    }
}

/// `-std=c99` hides `clock_gettime`, so the POSIX port declares the function itself. The symbol has
/// a different name on 32-bit platforms with a 64-bit `time_t`.
#[test]
fn retry_loop_and_posix_port_agree_across_platforms() {
    let out = scratch("retry-machines");
    let copy = vendored(&vendor(&out, "dqlite errno --retry"));
    let mut first = None;
    for (compiler, flags, runner) in [
        ("musl-gcc", &[][..], "env"),
        (
            "i686-linux-gnu-gcc",
            &["-D_TIME_BITS=64", "-D_FILE_OFFSET_BITS=64"],
            "qemu-i386",
        ),
        ("s390x-linux-gnu-gcc", &[], "qemu-s390x"),
    ] {
        let [real_clock, sequences] = ["retry_size.c", "retry/sequences.c"].map(|source| {
            let mut cc = Command::new(compiler);
            cc.args(WARNINGS)
                .args(["-std=c99", "-static"])
                .args(flags)
                .arg(root("tests/programs/c").join(source));
            run(cc.args(&copy).arg("-o").arg(out.join("program")));
            stdout(Command::new(runner).arg(out.join("program")))
        });
        assert_eq!(real_clock, "done after 3 attempts\n", "{compiler}");
        assert_eq!(
            first.get_or_insert_with(|| sequences.clone()),
            &sequences,
            "{compiler}"
        );
    }
}
