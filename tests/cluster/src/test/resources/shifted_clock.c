/*
 * A library for LD_PRELOAD that shifts the time of day, but not the monotonic clock. The file that ANVIL_TEST_CLOCK
 * names has the shift in minutes, as an int. A change of that number applies to all processes at once.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const volatile int *minutes;
static int (*real_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void load(void) {
    int file = open(getenv("ANVIL_TEST_CLOCK"), O_RDONLY | O_CLOEXEC);
    minutes = mmap(nullptr, sizeof *minutes, PROT_READ, MAP_SHARED, file, 0);
    if (minutes == MAP_FAILED) abort();
    close(file);
    real_clock = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    /* The constructors of other libraries may run first. */
    if (real_clock == nullptr) load();
    int result = real_clock(clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += 60L * *minutes;
    return result;
}

int gettimeofday(struct timeval *restrict result, void *restrict zone) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    TIMESPEC_TO_TIMEVAL(result, &now);
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (result != nullptr) *result = now.tv_sec;
    return now.tv_sec;
}
