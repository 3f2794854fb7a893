/*
 * A library for LD_PRELOAD that injects I/O faults. The environment variable ANVIL_TEST_FAULTS names a file with lines of the
 * form "KIND MILLIS PREFIX". A fault applies to every file whose path starts with the prefix. KIND is read-error or write-error
 * (EIO), write-full (ENOSPC), read-delay, write-delay or space-delay (queries of the free space). The file is read before every
 * call, so faults can change while the process runs.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

static int faults_text(char *text, size_t size) {
    const char *name = getenv("ANVIL_TEST_FAULTS");
    if (name == nullptr) return 0;
    int file = (int) syscall(SYS_openat, AT_FDCWD, name, O_RDONLY | O_CLOEXEC, 0);
    if (file < 0) return 0;
    ssize_t length = syscall(SYS_read, file, text, size - 1);
    syscall(SYS_close, file);
    if (length <= 0) return 0;
    text[length] = 0;
    return 1;
}

/* Returns the error that the call must fail with, or 0. Sleeps if a delay is set. The call concerns the folder, or else fd. */
static int fault(int fd, const char *folder, const char *doing) {
    char text[4096];
    int before = errno;
    if (!faults_text(text, sizeof text)) {
        errno = before;
        return 0;
    }
    char link[64], path[4096];
    snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    ssize_t length = folder != nullptr ? snprintf(path, sizeof path, "%.4000s/", folder) : readlink(link, path, sizeof path - 1);
    errno = before;
    if (length <= 0) return 0;
    path[length] = 0;
    int error = 0;
    char *rest = text;
    for (char *line = strtok_r(text, "\n", &rest); line != nullptr; line = strtok_r(nullptr, "\n", &rest)) {
        char kind[32], prefix[2048];
        long millis;
        if (sscanf(line, "%31s %ld %2047s", kind, &millis, prefix) != 3) continue;
        size_t verb = strlen(doing);
        if (strncmp(kind, doing, verb) != 0 || kind[verb] != '-') continue;
        if (strncmp(path, prefix, strlen(prefix)) != 0) continue;
        const char *what = kind + verb + 1;
        if (strcmp(what, "delay") == 0) {
            struct timespec pause = {millis / 1000, (millis % 1000) * 1000000L};
            nanosleep(&pause, nullptr);
        } else {
            error = strcmp(what, "full") == 0 ? ENOSPC : EIO;
        }
    }
    errno = before;
    return error;
}

#define REAL(name) \
    static typeof(&name) real; \
    if (real == nullptr) real = (typeof(&name)) dlsym(RTLD_NEXT, #name)

#define FAIL_AS(doing) \
    int error = fault(fd, nullptr, doing); \
    if (error != 0) { \
        errno = error; \
        return -1; \
    }

ssize_t read(int fd, void *to, size_t count) {
    REAL(read);
    FAIL_AS("read");
    return real(fd, to, count);
}

ssize_t pread(int fd, void *to, size_t count, off_t at) {
    REAL(pread);
    FAIL_AS("read");
    return real(fd, to, count, at);
}

ssize_t pread64(int fd, void *to, size_t count, off64_t at) {
    REAL(pread64);
    FAIL_AS("read");
    return real(fd, to, count, at);
}

ssize_t write(int fd, const void *from, size_t count) {
    REAL(write);
    FAIL_AS("write");
    return real(fd, from, count);
}

ssize_t writev(int fd, const struct iovec *from, int count) {
    REAL(writev);
    FAIL_AS("write");
    return real(fd, from, count);
}

ssize_t pwrite(int fd, const void *from, size_t count, off_t at) {
    REAL(pwrite);
    FAIL_AS("write");
    return real(fd, from, count, at);
}

ssize_t pwrite64(int fd, const void *from, size_t count, off64_t at) {
    REAL(pwrite64);
    FAIL_AS("write");
    return real(fd, from, count, at);
}

int statvfs(const char *folder, struct statvfs *to) {
    REAL(statvfs);
    fault(-1, folder, "space");
    return real(folder, to);
}

int statvfs64(const char *folder, struct statvfs64 *to) {
    REAL(statvfs64);
    fault(-1, folder, "space");
    return real(folder, to);
}

int fsync(int fd) {
    REAL(fsync);
    FAIL_AS("write");
    return real(fd);
}

int fdatasync(int fd) {
    REAL(fdatasync);
    FAIL_AS("write");
    return real(fd);
}
