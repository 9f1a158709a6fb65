// A SQLite VFS that wraps the default one and injects faults.
#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>

// The next fault to inject: the `nth` call to `operation` on a file whose name ends in `ending`
// fails once.
static struct {
    const char *operation, *ending;
    int nth, code;
    bool done; // perform the operation despite reporting an error
} fault;

struct file {
    sqlite3_file base;
    const char *name;
    sqlite3_file real[];
};

static bool failing(const char *operation, const char *name) {
    name = name == NULL ? "" : name; // temporary files have no name
    size_t length = strlen(name), ending = fault.ending == NULL ? 0 : strlen(fault.ending);
    if (fault.operation == NULL || strcmp(operation, fault.operation) != 0 || length < ending ||
        strcmp(name + length - ending, fault.ending) != 0 || --fault.nth > 0) {
        return false;
    }
    fault.operation = NULL;
    if (fault.code == SQLITE_NOMEM) { // let the operation succeed, and make later allocations fail
        sqlite3_hard_heap_limit64(sqlite3_memory_used());
        return false;
    }
    return true;
}

static sqlite3_vfs *default_vfs;

static struct file *of(sqlite3_file *f) { return (struct file *)f; }

// Defines a file method that either fails or forwards to the real file.
#define FORWARD(method, operation, parameters, ...) \
    static int method parameters { \
        bool fails = failing(operation, of(f)->name); \
        int code = fault.code; \
        if (fails && !fault.done) { \
            return code; \
        } \
        int result = of(f)->real->pMethods->x##method(of(f)->real __VA_ARGS__); \
        return fails ? code : result; \
    }

FORWARD(Read, "read", (sqlite3_file * f, void *to, int count, sqlite3_int64 at), , to, count, at)
FORWARD(Write, "write", (sqlite3_file * f, const void *from, int count, sqlite3_int64 at), , from,
        count, at)
FORWARD(Truncate, "truncate", (sqlite3_file * f, sqlite3_int64 size), , size)
FORWARD(Sync, "sync", (sqlite3_file * f, int flags), , flags)
FORWARD(FileSize, "size", (sqlite3_file * f, sqlite3_int64 *size), , size)
FORWARD(Unlock, "unlock", (sqlite3_file * f, int level), , level)
FORWARD(CheckReservedLock, "reserved", (sqlite3_file * f, int *held), , held)
FORWARD(FileControl, "control", (sqlite3_file * f, int what, void *value), , what, value)
FORWARD(ShmMap, "map", (sqlite3_file * f, int page, int size, int extend, void volatile **to), ,
        page, size, extend, to)
FORWARD(ShmLock, "shmlock", (sqlite3_file * f, int offset, int count, int flags), , offset, count,
        flags)

static int Lock(sqlite3_file *f, int level) {
    static const char *const levels[] = {"", "shared", "reserved lock", "pending", "exclusive"};
    return failing(levels[level], of(f)->name) ? fault.code
                                               : of(f)->real->pMethods->xLock(of(f)->real, level);
}

static int Close(sqlite3_file *f) { return of(f)->real->pMethods->xClose(of(f)->real); }

static int SectorSize(sqlite3_file *f) { return of(f)->real->pMethods->xSectorSize(of(f)->real); }

static int DeviceCharacteristics(sqlite3_file *f) {
    return of(f)->real->pMethods->xDeviceCharacteristics(of(f)->real);
}

static void ShmBarrier(sqlite3_file *f) { of(f)->real->pMethods->xShmBarrier(of(f)->real); }

static int ShmUnmap(sqlite3_file *f, int delete) {
    return of(f)->real->pMethods->xShmUnmap(of(f)->real, delete);
}

static const sqlite3_io_methods METHODS = {
    .iVersion = 2,
    .xClose = Close,
    .xRead = Read,
    .xWrite = Write,
    .xTruncate = Truncate,
    .xSync = Sync,
    .xFileSize = FileSize,
    .xLock = Lock,
    .xUnlock = Unlock,
    .xCheckReservedLock = CheckReservedLock,
    .xFileControl = FileControl,
    .xSectorSize = SectorSize,
    .xDeviceCharacteristics = DeviceCharacteristics,
    .xShmMap = ShmMap,
    .xShmLock = ShmLock,
    .xShmBarrier = ShmBarrier,
    .xShmUnmap = ShmUnmap,
};

static int Open(sqlite3_vfs *vfs, const char *name, sqlite3_file *f, int flags, int *out) {
    (void)vfs;
    f->pMethods = NULL;
    if (failing("open", name)) {
        return fault.code;
    }
    of(f)->name = name;
    int result = default_vfs->xOpen(default_vfs, name, of(f)->real, flags, out);
    f->pMethods = result == SQLITE_OK ? &METHODS : NULL;
    return result;
}

static int Delete(sqlite3_vfs *vfs, const char *name, int sync) {
    (void)vfs;
    bool fails = failing("delete", name);
    int result = fails && !fault.done ? fault.code : default_vfs->xDelete(default_vfs, name, sync);
    return fails ? fault.code : result;
}

static int Access(sqlite3_vfs *vfs, const char *name, int flags, int *out) {
    (void)vfs;
    return failing("access", name) ? fault.code
                                   : default_vfs->xAccess(default_vfs, name, flags, out);
}

static int FullPathname(sqlite3_vfs *vfs, const char *name, int count, char *out) {
    (void)vfs;
    return failing("path", name) ? fault.code
                                 : default_vfs->xFullPathname(default_vfs, name, count, out);
}

// Registers the VFS as the default.
static void install(void) {
    static sqlite3_vfs faulty;
    default_vfs = sqlite3_vfs_find(NULL);
    faulty = *default_vfs;
    faulty.zName = "faulty";
    faulty.szOsFile = (int)sizeof(struct file) + default_vfs->szOsFile;
    faulty.xOpen = Open;
    faulty.xDelete = Delete;
    faulty.xAccess = Access;
    faulty.xFullPathname = FullPathname;
    sqlite3_vfs_register(&faulty, 1);
}
