/*
 * A library for LD_PRELOAD that adds 8 ms to each flush of a file in a folder drives/drive-N, as a rotating disk does. A drive
 * executes one flush at a time, also for several processes. The delay applies while the folder that ANVIL_TEST_SLOW_FLUSH names
 * exists, which receives a lock file for each drive.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const char DRIVE[] = "/drives/drive-";

/* The sandbox of the standbys would not load this library, so the kernel appears to have no Landlock. */
__attribute__((constructor)) static void hide_landlock(void) {
    struct sock_filter filter[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0),
        BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_landlock_create_ruleset, 0, 1),
        BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | ENOSYS),
        BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
    struct sock_fprog program = {sizeof filter / sizeof *filter, filter};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program)) abort();
}

static void delay(int fd) {
    const char *locks = getenv("ANVIL_TEST_SLOW_FLUSH");
    if (locks == nullptr || access(locks, F_OK) != 0) return;
    char name[4096], path[4096] = {0};
    snprintf(name, sizeof name, "/proc/self/fd/%d", fd);
    const char *drive = readlink(name, path, sizeof path - 1) > 0 ? strstr(path, DRIVE) : nullptr;
    if (drive == nullptr) return;
    snprintf(name, sizeof name, "%s/%d", locks, atoi(drive + strlen(DRIVE)));
    int lock = open(name, O_RDONLY | O_CREAT | O_CLOEXEC, 0666);
    while (flock(lock, LOCK_EX) != 0 && errno == EINTR) {}
    struct timespec pause = {0, 8000000};
    while (nanosleep(&pause, &pause) != 0 && errno == EINTR) {}
    close(lock);
}

int fsync(int fd) {
    delay(fd);
    return (int) syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
    delay(fd);
    return (int) syscall(SYS_fdatasync, fd);
}
