//! Tests the release artifacts: the crates, the C firmware archive and the wheel.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use derrno_tests::elf::Elf;
use derrno_tests::workspace::{
    embedded_tools, root, run, scratch, stdout, target_path, tool, wheel,
};

use super::write;

/// Each crate must build from its package alone. `derrno-clients` cannot be verified in this way
/// until `derrno` is in the registry.
#[test]
fn the_crates_can_be_published() {
    let crates = [
        "derrno-derive",
        "derrno-rt",
        "derrno",
        "derrno-codes",
        "derrno-text",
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

#[test]
fn the_release_has_a_two_file_copy_for_each_main_system() {
    let out = scratch("adopt-copies");
    let mut make = Command::new("make");
    make.current_dir(root(""))
        .args(["-s", "dist-c"])
        .env("CARGO_TARGET_DIR", &out);
    run(make.arg(format!("VENDOR={} vendor", tool().display())));
    for (system, function) in [
        ("dqlite", "derrno_from_dqlite_node"),
        ("nats", "derrno_jetstream_publish"),
        ("zookeeper", "derrno_zookeeper_multi"),
        ("fluss", "derrno_from_fluss"),
        ("fauna", "derrno_from_fauna"),
    ] {
        let name = format!("derrno-{}-c-{system}", env!("CARGO_PKG_VERSION"));
        let main =
            format!("#include \"{name}/derrno.h\"\nint main(void) {{ (void){function}; }}\n");
        write(&out, &[("main.c", &main)]);
        let script = format!(
            "tar -xzf dist-c/{name}.tar.gz && cc -DTHREADED -Wall -Werror -O1 main.c {name}/derrno.c"
        );
        run(Command::new("sh").args(["-c", &script]).current_dir(&out));
    }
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

#[test]
fn the_wheel_can_be_published() {
    run(Command::new(embedded_tools().join("python"))
        .args(["-m", "twine", "check", "--strict"])
        .arg(wheel()));
}
