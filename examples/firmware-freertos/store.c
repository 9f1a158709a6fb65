// The frames are appended to numbered files. The bookmark is an attribute of the last file, so
// LittleFS commits a frame and its bookmark together.
#include "store.h"

#include <derrno/log.h>
#include <stdio.h>
#include <stdlib.h>

enum { MAX_FILES = 64, BOOKMARK = 'b' };

static lfs_t *fs;
static unsigned long first, last; // the numbers of the oldest and the newest file
static size_t last_size;
static uint8_t cache[STORE_FILE_SIZE];

static const char *path(unsigned long number) {
    static char text[24];
    snprintf(text, sizeof text, "errors/%08lx", number);
    return text;
}

static int find_files(void) {
    lfs_dir_t directory;
    struct lfs_info info;
    bool found = false;
    int rc = lfs_dir_open(fs, &directory, "errors");
    if (rc < 0) return rc;
    first = last = last_size = 0;
    while ((rc = lfs_dir_read(fs, &directory, &info)) > 0) { // entries are sorted by name
        if (info.type != LFS_TYPE_REG) continue;
        if (found && info.size == 0)
            continue; // power failed after the file was created, so it has no bookmark
        last = strtoul(info.name, NULL, 16);
        last_size = info.size;
        if (!found) first = last;
        found = true;
    }
    lfs_dir_close(fs, &directory);
    return rc;
}

int store_open(lfs_t *lfs) {
    struct derrno_bookmark bookmark;
    if (lfs->cfg->cache_size != sizeof cache) return LFS_ERR_INVAL;
    fs = lfs;
    int rc = lfs_mkdir(fs, "errors");
    if (rc == 0 || rc == LFS_ERR_EXIST) rc = find_files();
    if (rc < 0) return rc;
    rc = lfs_getattr(fs, path(last), BOOKMARK, &bookmark, sizeof bookmark);
    if (rc == sizeof bookmark) derrno_log_continue(&bookmark);
    return rc >= 0 || rc == LFS_ERR_NOENT || rc == LFS_ERR_NOATTR ? 0 : rc;
}

static int append(unsigned long number, struct derrno_frame *frame) {
    struct lfs_attr bookmark = {BOOKMARK, &frame->bookmark, sizeof frame->bookmark};
    const struct lfs_file_config config = {.buffer = cache, .attrs = &bookmark, .attr_count = 1};
    lfs_file_t file;
    const int opened = lfs_file_opencfg(fs, &file, path(number),
                                        LFS_O_WRONLY | LFS_O_CREAT | LFS_O_APPEND, &config);
    if (opened < 0) return opened;
    const int written = lfs_file_write(fs, &file, frame->bytes, frame->size);
    const int closed = lfs_file_close(fs, &file); // commits the data unless the write failed
    return written < 0 ? written : closed;
}

int store_save(void) {
    struct derrno_frame frame;
    while (last - first < MAX_FILES * 3 / 4 ? derrno_log_peek(&frame)
                                            : derrno_log_peek_fatal(&frame)) {
        const bool fits = last_size + frame.size <= STORE_FILE_SIZE;
        if (!fits && last - first + 1 >= MAX_FILES) break;
        const int rc = append(fits ? last : last + 1, &frame);
        if (rc < 0) return rc;
        last += !fits;
        last_size = (fits ? last_size : 0) + frame.size;
        derrno_log_confirm(&frame);
    }
    return 0;
}

// Returns 1 if the file has been sent, 0 if `send` returned false, or an error.
static int upload_first(bool (*send)(const void *bytes, size_t size)) {
    const struct lfs_file_config config = {.buffer = cache};
    uint8_t bytes[STORE_FILE_SIZE];
    lfs_file_t file;
    int rc = lfs_file_opencfg(fs, &file, path(first), LFS_O_RDWR, &config);
    if (rc < 0) return rc;
    while ((rc = lfs_file_read(fs, &file, bytes, sizeof bytes)) > 0 && send(bytes, rc)) {}
    const bool sent = rc == 0;
    if (sent && first == last)
        rc = lfs_file_truncate(fs, &file, 0); // keep the last file, because it holds the bookmark
    const int closed = lfs_file_close(fs, &file);
    if (rc >= 0) rc = closed;
    if (rc >= 0 && sent && first != last) rc = lfs_remove(fs, path(first));
    return rc < 0 ? rc : sent;
}

int store_upload(bool (*send)(const void *bytes, size_t size)) {
    while (first != last || last_size != 0) {
        const int rc = upload_first(send);
        if (rc <= 0) return rc;
        if (first == last) {
            last_size = 0;
        } else {
            first++;
        }
    }
    return 0;
}
