//! LittleFS, a file system for the flash of microcontrollers: what its functions return, an `enum lfs_error`.
//!
//! The numbers are those of errno on Linux below 0, where -84 is another error. A firmware that has LittleFS alone pays for these
//! few codes, and they say what to do on a board.
//!
//! What was written to a file counts when `lfs_file_close()` or `lfs_file_sync()` returns 0. Before that, a reset or an error leaves
//! the file as it was: all writes since then are lost together, as those of a transaction.
//!
//! Worked example: a logger opens a file anew, writes 1200 bytes, and the next write returns -28. `lfs_file_close()` returns 0 all
//! the same, and the file has its old content: `littlefs:-28`, lost transaction. It deletes an old log and writes the file again
//! from its first byte. A second try of the last write alone leaves a part of it there twice.
//!
//! Trap: only the directories have a checksum. A damaged block of a file is read without an error.

use crate::rows::*;

#[rustfmt::skip]
const ROWS: &[RowDecl] = &[
    // A remove of a directory takes two steps, and the second may find the damage.
    row(-84, "LFS_ERR_CORRUPT", Kind::CORRUPT, "a directory cannot be read, or the flash has no file system yet; keep an image, and format if nothing on it counts")
        .effect(Effect::MAYBE_APPLIED),
    row(-61, "LFS_ERR_NOATTR", Kind::NOT_FOUND, "the file has no such attribute; treat it as absent"),
    row(-39, "LFS_ERR_NOTEMPTY", Kind::FAILED_PRECONDITION, "the directory has entries; remove them first"),
    row(-36, "LFS_ERR_NAMETOOLONG", Kind::TOO_LARGE, "a name is longer than name_max; shorten it"),
    row(-28, "LFS_ERR_NOSPC", Kind::EXHAUSTED, "the flash is full, and the open file keeps its old content; close it, delete others, then write it from its beginning")
        .advice(Advice::FIX_REQUEST).lost(Lost::TRANSACTION),
    row(-27, "LFS_ERR_FBIG", Kind::TOO_LARGE, "the file would be larger than file_max, and nothing of this write was taken; begin a new file"),
    row(-22, "LFS_ERR_INVAL", Kind::INVALID_ARGUMENT, "a value is not allowed, or the flash was formatted with other sizes; compare block_size and block_count"),
    row(-21, "LFS_ERR_ISDIR", Kind::INVALID_ARGUMENT, "this is a directory; name a file"),
    row(-20, "LFS_ERR_NOTDIR", Kind::INVALID_ARGUMENT, "a part of the path is a file; correct the path"),
    row(-17, "LFS_ERR_EXIST", Kind::ALREADY_EXISTS, "there is a file or directory of this name; use it, or take another name"),
    row(-12, "LFS_ERR_NOMEM", Kind::EXHAUSTED, "there is no memory for a buffer; close files, or pass buffers in the configuration")
        .advice(Advice::FIX_REQUEST).errno(Errno::ENOMEM),
    row(-9, "LFS_ERR_BADF", Kind::MISUSE, "the file is not open, or not in this way; correct the program"),
    // The commit may be on the flash when the driver fails after it.
    row(-5, "LFS_ERR_IO", Kind::IO, "the driver of the flash failed, and the file has its old or its new content; close it, mount again, and read it")
        .advice(Advice::REDO).origin(Origin::HOST).lost(Lost::TRANSACTION),
    row(-2, "LFS_ERR_NOENT", Kind::NOT_FOUND, "there is no such file or directory; create it, or correct the path"),
    row(0, "LFS_ERR_OK", Kind::OK, "it is done; a file counts when it is closed or synced"),
];

pub(crate) const DOMAIN: Domain = Domain {
    number: 43,
    name: "littlefs",
    system: "littlefs",
    space: "numbers",
    doc: "What LittleFS returns, the file system of microcontrollers.",
    decl: DomainDecl { source: "lfs.h 2.9", origin: Origin::STORAGE, rows: ROWS, ..DomainDecl::EMPTY },
};
