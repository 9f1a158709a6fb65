//! Tests the release artifacts: the crates, the C firmware archive, the wheel and the checksums.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use derrno_tests::elf::Elf;
use derrno_tests::workspace::{embedded_tools, root, run, scratch, stdout, target_path, tool};

use super::write;

/// Each crate must build from its package alone, and must include the license.
#[test]
fn the_crates_can_be_published() {
    let crates = [
        "derrno-derive",
        "derrno-rt",
        "derrno",
        "derrno-codes",
        "derrno-codegen",
        "derrno-text",
        "derrno-report",
        "derrno-cli",
    ];
    let target = scratch("adopt-crates");
    remove_unpacked_crates(&crates);
    let mut publish = Command::new(env!("CARGO"));
    publish
        .current_dir(root(""))
        .args([
            "publish",
            "-q",
            "--dry-run",
            "--allow-dirty",
            "--target-dir",
        ])
        .arg(&target)
        // Match the workspace's profile, so that the dependencies it has already built are reused.
        .arg("--config=profile.dev.package.memchr.opt-level=3")
        .env("CARGO_BUILD_BUILD_DIR", target_path(""))
        .env("CARGO_PROFILE_DEV_DEBUG", "0")
        .env("CARGO_INCREMENTAL", "0");
    run(publish.args(crates.map(|name| format!("-p{name}"))));
    for (name, directory) in crates.into_iter().zip([
        "core/derive",
        "core/rt",
        "core",
        "host/codes",
        "host/codegen",
        "host/text",
        "host/report",
        "host/cli",
    ]) {
        let mut list = Command::new(env!("CARGO"));
        list.current_dir(root(directory))
            .args(["package", "-q", "--list", "--allow-dirty"]);
        let files = stdout(&mut list);
        assert!(
            files.lines().any(|file| file == "LICENSE"),
            "{name} has no LICENSE:\n{files}"
        );
    }

    // The documentation must also be free of broken links when built with the default features.
    let mut doc = Command::new(env!("CARGO"));
    doc.current_dir(root(""))
        .args(["doc", "-q", "-p", "derrno", "--no-deps", "--target-dir"])
        .arg(&target);
    run(doc.env("RUSTDOCFLAGS", "-D warnings"));
}

/// Removes stale copies of the crates. Cargo unpacks and builds a package only once per path and
/// version, so it would otherwise verify the copy from an earlier run.
fn remove_unpacked_crates(crates: &[&str]) {
    for file in std::fs::read_dir(target_path("debug/deps"))
        .into_iter()
        .flatten()
        .flatten()
        .map(|file| file.path())
    {
        let is_from_package = || {
            std::fs::read_to_string(&file).is_ok_and(|sources| sources.contains("/registry/src/-"))
        };
        if file.extension().is_some_and(|end| end == "d") && is_from_package() {
            let built = file.file_stem().expect("a name").to_string_lossy();
            let _ = std::fs::remove_file(file.with_file_name(format!("lib{built}.rlib")));
        }
    }
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    let home = home.or_else(|| Some(PathBuf::from(std::env::var_os("HOME")?).join(".cargo")));
    let unpacked = home.expect("a home directory").join("registry/src");
    for registry in std::fs::read_dir(unpacked)
        .into_iter()
        .flatten()
        .filter_map(Result::ok)
    {
        // A local registry has no host name, so its directory name starts with `-`.
        if registry.file_name().to_string_lossy().starts_with('-') {
            for name in crates {
                let version = env!("CARGO_PKG_VERSION");
                let _ = std::fs::remove_dir_all(registry.path().join(format!("{name}-{version}")));
            }
        }
    }
}

/// Serializes the tests that build the firmware archive or the wheel, because they share an output
/// directory.
pub(crate) static DIST_LOCK: Mutex<()> = Mutex::new(());

/// Builds the firmware archive under `out`, and returns the directory that holds the archive's
/// contents.
fn firmware_archive(out: &Path) -> PathBuf {
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", "dist-embedded"])
        .env("CARGO_TARGET_DIR", out);
    run(make.arg(format!("VENDOR={} vendor", tool().display())));
    out.join(concat!("dist-embedded/derrno-", env!("CARGO_PKG_VERSION")))
}

/// Builds the component for a Cortex-M0 with plain CMake, and with stubs for the CMake functions of
/// ESP-IDF and Zephyr.
#[test]
fn the_embedded_component_links_only_the_names_of_the_chosen_system() {
    let out = scratch("adopt-embedded");
    run(Command::new("cp")
        .arg("-r")
        .arg(root("ffi/pkg/embedded"))
        .arg(out.join("derrno")));
    run(Command::new(tool())
        .args(["vendor", "lwip", "--names", "--out"])
        .arg(out.join("derrno/src")));
    let arm = "set(CMAKE_SYSTEM_NAME Generic)\nset(CMAKE_C_COMPILER arm-none-eabi-gcc)\n\
               set(CMAKE_TRY_COMPILE_TARGET_TYPE STATIC_LIBRARY)\n\
               set(CMAKE_C_FLAGS \"-mcpu=cortex-m0 -mthumb -Os -ffunction-sections -fdata-sections -Wall -Werror\")\n\
               set(CMAKE_EXE_LINKER_FLAGS \"-nostartfiles -Wl,--gc-sections,--entry=name\")\n";
    let main = "#include <derrno.h>\n\
                const char *name(int rc) { return derrno_name(derrno_from_native(DERRNO_DOMAIN_LWIP, rc)); }\n";
    write(&out, &[("arm.cmake", arm), ("main.c", main)]);

    let idf = "set(ESP_PLATFORM 1)\nfunction(idf_component_register)\n\
               cmake_parse_arguments(ARG \"\" \"\" \"SRCS;INCLUDE_DIRS;REQUIRES\" ${ARGN})\n\
               add_library(derrno STATIC ${ARG_SRCS})\n\
               target_include_directories(derrno PUBLIC ${ARG_INCLUDE_DIRS})\nendfunction()\n";
    let zephyr = "set(CONFIG_DERRNO y)\nadd_library(zephyr_interface INTERFACE)\n\
                  macro(zephyr_include_directories)\n\
                  target_include_directories(zephyr_interface INTERFACE ${ARGN})\nendmacro()\n\
                  macro(zephyr_library_named name)\nadd_library(${name} STATIC)\n\
                  target_link_libraries(${name} PUBLIC zephyr_interface)\nendmacro()\n\
                  macro(zephyr_library_sources)\ntarget_sources(derrno PRIVATE ${ARGN})\nendmacro()\n";
    for (system, functions, directory, library) in [
        ("cmake", "", "derrno", "derrno::derrno"),
        ("idf", idf, "derrno", "derrno"),
        ("zephyr", zephyr, "derrno/zephyr", "derrno"),
    ] {
        let lists = format!(
            "cmake_minimum_required(VERSION 3.14)\nproject(user C)\n{functions}add_subdirectory({directory})\n\
             add_executable(firmware main.c)\ntarget_link_libraries(firmware PRIVATE {library})\n"
        );
        write(&out, &[("CMakeLists.txt", &lists)]);
        run(Command::new("cmake").current_dir(&out).args([
            "--toolchain",
            "arm.cmake",
            "-B",
            system,
        ]));
        run(Command::new("cmake")
            .current_dir(&out)
            .args(["--build", system]));
        let firmware = Elf::read(&out.join(system).join("firmware"));
        println!("{system}: {} bytes", firmware.flash_bytes());
        assert!(
            firmware.flash_contains("ERR_TIMEOUT") && firmware.flash_bytes() < 2048,
            "{system}"
        );
    }
}

/// Validates the ESP-IDF, PlatformIO and Zephyr manifests with each platform's own tool, without
/// contacting a registry.
#[test]
fn embedded_manifests_are_accepted_by_their_tools() {
    let out = scratch("adopt-registries");
    let directory = firmware_archive(&out);
    let tools = embedded_tools();
    let mut pack = Command::new(tools.join("compote"));
    run(pack
        .args(["component", "pack", "--name", "derrno", "--dest-dir"])
        .arg(out.join("idf"))
        .current_dir(&directory));
    let packed = out.join(concat!("idf/derrno_", env!("CARGO_PKG_VERSION"), ".tgz"));
    let files = stdout(Command::new("tar").arg("-tzf").arg(&packed));
    assert!(
        files.contains("src/derrno.c") && files.contains("src/derrno/port/esp_idf.h"),
        "{files}"
    );

    // PlatformIO validates the license over the network, so remove that field.
    let library = fs::read_to_string(directory.join("library.json")).expect("the path exists");
    let license = "  \"license\": \"Apache-2.0 OR MIT\",\n";
    assert!(library.contains(license), "{library}");
    fs::write(directory.join("library.json"), library.replace(license, ""))
        .expect("the file can be written");
    let mut pack = Command::new(tools.join("pio"));
    pack.args(["pkg", "pack", "-o"])
        .arg(out.join("derrno.tar.gz"))
        .current_dir(&directory);
    run(pack
        .env("PLATFORMIO_CORE_DIR", out.join("pio"))
        .env("PLATFORMIO_SETTING_ENABLE_TELEMETRY", "no"));
    let files = stdout(
        Command::new("tar")
            .arg("-tzf")
            .arg(out.join("derrno.tar.gz")),
    );
    assert!(
        files.contains("src/derrno.c") && files.contains("src/derrno/log.h"),
        "{files}"
    );

    let read = "import kconfiglib, yaml\nmodule = yaml.safe_load(open('zephyr/module.yml'))\n\
                kconfig = kconfiglib.Kconfig(module['build']['kconfig'])\n\
                kconfig.syms['DERRNO'].set_value(2)\n\
                print(module['name'], module['build']['cmake'], kconfig.syms['DERRNO'].str_value)\n";
    let mut python = Command::new(tools.join("python"));
    assert_eq!(
        stdout(python.args(["-c", read]).current_dir(&directory)),
        "derrno zephyr y\n"
    );
}

/// Two builds must be identical, the source archive must match the files that Git tracks, and the
/// other artifacts must work from C and Python.
#[test]
fn release_is_complete_and_reproducible() {
    let out = scratch("adopt-dist");
    let _guard = DIST_LOCK.lock();
    let dist = |name: &str| {
        let mut make = Command::new("make");
        make.current_dir(root(""))
            .args(["-s", "dist"])
            .env("CARGO_TARGET_DIR", target_path(""))
            .env("CARGO", env!("CARGO"));
        run(make.arg(format!("DIST={}", out.join(name).display())));
        fs::read_to_string(out.join(name).join("SHA256SUMS")).expect("checksums")
    };
    let sums = dist("dist");
    assert_eq!(
        dist("again"),
        sums,
        "two builds of the same tree must be identical"
    );
    let dist = out.join("dist");
    run(Command::new("sha256sum")
        .args(["-c", "SHA256SUMS"])
        .current_dir(&dist));
    let version = env!("CARGO_PKG_VERSION");
    let mut files: Vec<_> = sums
        .lines()
        .filter_map(|line| line.split_whitespace().last())
        .map(|file| file.replace(version, "V"))
        .collect();
    files.retain(|file| !file.ends_with(".whl"));
    assert_eq!(sums.lines().count(), files.len() + 1, "one wheel: {sums}");
    assert_eq!(
        files,
        [
            "THIRD-PARTY-LICENSES",
            "derrno-V-embedded.tar.gz",
            "derrno-V.crate",
            "derrno-V.tar.gz",
            "derrno-cli-V.crate",
            "derrno-codegen-V.crate",
            "derrno-codes-V.crate",
            "derrno-derive-V.crate",
            "derrno-report-V.crate",
            "derrno-rt-V.crate",
            "derrno-text-V.crate"
        ]
    );

    let unpack = |file: String| {
        run(Command::new("tar")
            .arg("-xzf")
            .arg(dist.join(file))
            .current_dir(&out))
    };
    unpack(format!("derrno-{version}.tar.gz"));
    let source = out.join(format!("derrno-{version}"));
    let tracked = stdout(Command::new("git").args(["ls-files"]).current_dir(root("")));
    assert!(tracked.lines().count() > 300);
    for file in tracked.lines() {
        let read = |path: PathBuf| match fs::read_link(&path) {
            Ok(target) => target.into_os_string().into_encoded_bytes(),
            Err(_) => fs::read(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display())),
        };
        assert_eq!(read(source.join(file)), read(root(file)), "{file}");
    }
    let pkgid = Command::new(env!("CARGO"))
        .args(["pkgid", "--offline", "-p", "derrno-ffi"])
        .current_dir(&source)
        .output();
    assert!(
        pkgid.expect("cargo runs").status.success(),
        "the source is a workspace"
    );
    fs::remove_dir_all(&source).expect("unpacked");

    unpack(format!("derrno-{version}-embedded.tar.gz"));
    let mut compile = Command::new("cc");
    compile
        .args(["-std=c99", "-Isrc", "src/derrno.c", "-o", "log"])
        .arg(root("tests/programs/c/log.c"));
    run(compile.current_dir(&source));
    assert!(!run(&mut Command::new(source.join("log"))).stdout.is_empty());

    run(Command::new("python3")
        .args(["-m", "venv"])
        .arg(out.join("venv")));
    let wheel = sums.lines().find_map(|line| {
        line.split_whitespace()
            .last()
            .filter(|file| file.ends_with(".whl"))
    });
    let mut pip = Command::new(out.join("venv/bin/pip"));
    run(pip
        .args(["install", "-q", "--no-index", "--disable-pip-version-check"])
        .arg(dist.join(wheel.expect("a wheel"))));
    let mut python = Command::new(out.join("venv/bin/python"));
    python
        .args([
            "-c",
            "import derrno; print(derrno.from_error('zookeeper', -4).effect)",
        ])
        .current_dir(&out);
    assert_eq!(stdout(&mut python), "maybe_applied\n");

    // The extension module links third-party crates, so the wheel must include their license
    // notices.
    let licenses = "import importlib.metadata\nfor file in sorted(importlib.metadata.files('derrno')):\n    \
                    if file.parent.name == 'licenses': print(file.read_text('utf-8'), end='')";
    let mut python = Command::new(out.join("venv/bin/python"));
    let expected = [root("LICENSE"), dist.join("THIRD-PARTY-LICENSES")]
        .map(|file| fs::read_to_string(file).expect("the file can be read"))
        .map(|text| text.replace("\r\n", "\n"));
    assert!(
        expected[1].contains("==== pyo3 "),
        "the notices do not cover PyO3"
    );
    let installed = stdout(
        python
            .args(["-X", "utf8", "-c", licenses])
            .current_dir(&out),
    );
    assert!(
        installed == expected.concat(),
        "the wheel lacks LICENSE or THIRD-PARTY-LICENSES"
    );

    // The wheel targets manylinux2014, so it must not require a glibc newer than 2.17.
    let native = "import derrno._native; print(derrno._native.__file__)";
    let native = stdout(
        Command::new(out.join("venv/bin/python"))
            .args(["-c", native])
            .current_dir(&out),
    );
    let versions = stdout(
        Command::new("readelf")
            .args(["--version-info", "--wide"])
            .arg(native.trim()),
    );
    let required: Vec<u32> = versions
        .split("GLIBC_2.")
        .skip(1)
        .map(|rest| {
            let minor: String = rest.chars().take_while(char::is_ascii_digit).collect();
            minor
                .parse()
                .unwrap_or_else(|error| panic!("{rest}: {error}"))
        })
        .collect();
    assert!(
        required.iter().max().is_some_and(|newest| *newest <= 17),
        "glibc 2.x, where x is {required:?}"
    );
}
