//! Causes of the errors of LittleFS.

use super::{Known, cause, known};

#[rustfmt::skip]
pub(super) const CAUSES: &[Known] = &[
    known(&["LFS_ERR_CORRUPT"], "the driver does not write, erase or sync what LittleFS asks for", &[
        cause("\"formatting\"", "", "harmless at the first start: the flash is blank, and is formatted now; else what was on it is lost",
            "https://github.com/littlefs-project/littlefs/issues/206").seen_in(&["mount failed ... formatting"]),
        cause("ESP32: \"mount failed\"", "", "a new flash is blank: upload the data folder; or begin(true) formats it, and all on it is lost",
            "https://github.com/srwi/ESPEssentials/issues/8").seen_in(&["esp_littlefs"]).perhaps(),
        cause("it comes at the first start of a board", "", "harmless: the flash is blank; format it once, then mount again",
            "https://github.com/littlefs-project/littlefs/issues/206"),
        cause("\"Superblock ... has become unwritable\"", "read back what the driver wrote", "correct prog and erase of the driver; set block_cycles, to 500 or so",
            "https://github.com/littlefs-project/littlefs/issues/274"),
    ]),
    known(&["LFS_ERR_INVAL"], "", &[
        cause("the flash was formatted with other sizes, or is blank", "the sizes in the program that wrote it", "give block_size and block_count as formatted; lfs_format() is for a blank flash, and loses all",
            "https://github.com/littlefs-project/littlefs/issues/441").seen_in(&["mount"]).perhaps(),
    ]),
    known(&["LFS_ERR_IO"], "the driver of the flash fails", &[
        cause("the driver refuses this address or size", "log what prog and erase return", "take the sector of the flash as block_size, its page as prog_size", "https://github.com/zephyrproject-rtos/zephyr/issues/39971"),
    ]),
    known(&["LFS_ERR_NOSPC"], "", &[
        cause("\"lfs_format\": no block keeps what is written", "", "correct read, prog and erase of the driver, and look at the flash's write protection",
            "https://github.com/littlefs-project/littlefs/issues/448"),
        cause("the files fill it: each larger one takes whole blocks", "lfs_fs_size()", "remove files that you do not need, limit logs, or take a larger partition",
            "https://github.com/littlefs-project/littlefs/blob/master/DESIGN.md"),
        cause("most of the flash is free", "lfs_fs_size()", "correct erase of the driver: it erases another block than it was told",
            "https://github.com/littlefs-project/littlefs/issues/1011"),
        cause("a remove says so too", "block_size is below 128", "take the sector of the flash as block_size, mostly 4096",
            "https://github.com/littlefs-project/littlefs/issues/423"),
    ]),
];
