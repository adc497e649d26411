// Faults of disk and clock for one process, without root. preload.rs writes the controls, in a file that both map.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define MILLION 1000000

struct controls {
    int64_t is_loaded;
    // The IPv4 address from which it connects, so that the relays know it.
    int64_t source;
    int64_t sync_delay_us;
    int64_t is_disk_full;
    int64_t clock_offset_us;
    int64_t drift_per_million;
    int64_t drift_since_us;
};

static struct controls no_faults;
static volatile struct controls *controls = &no_faults;
static int (*true_clock)(clockid_t, struct timespec *);

// A frozen child of PostgreSQL would never notice that its server has gone.
static void die_with_parent(void) { prctl(PR_SET_PDEATHSIG, SIGKILL); }

__attribute__((constructor)) static void load(void) {
    true_clock = dlsym(RTLD_NEXT, "clock_gettime");
    const char *path = getenv("CHAOS_CONTROLS");
    int file = path ? open(path, O_RDWR) : -1;
    if (file < 0) return;
    void *mapped = mmap(NULL, sizeof(struct controls), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
    if (mapped == MAP_FAILED) return;
    controls = mapped;
    // setpriv and nice start the members, and load the library even if a member does not.
    const char *name = program_invocation_short_name;
    if (strcmp(name, "setpriv") != 0 && strcmp(name, "nice") != 0) controls->is_loaded = 1;
    pthread_atfork(NULL, NULL, die_with_parent);
}

int connect(int socket, __CONST_SOCKADDR_ARG destination, socklen_t length) {
    const struct sockaddr *address = destination.__sockaddr__;
    if (controls->source && address->sa_family == AF_INET) {
        struct sockaddr_in source = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(controls->source)};
        syscall(SYS_bind, socket, &source, sizeof source);
    }
    return syscall(SYS_connect, socket, address, length);
}

static int sync_slowly(long call, int file) {
    int64_t delay = controls->sync_delay_us;
    struct timespec left = {delay / MILLION, delay % MILLION * 1000};
    while (delay && nanosleep(&left, &left) < 0 && errno == EINTR) {}
    return syscall(call, file);
}

int fsync(int file) { return sync_slowly(SYS_fsync, file); }

int fdatasync(int file) { return sync_slowly(SYS_fdatasync, file); }

// The standard streams are the log, which is on another disk.
static int has_no_room(int file) {
    struct stat status;
    if (!controls->is_disk_full || file <= STDERR_FILENO) return 0;
    if (fstat(file, &status) < 0 || !S_ISREG(status.st_mode)) return 0;
    errno = ENOSPC;
    return 1;
}

ssize_t write(int file, const void *data, size_t size) {
    return has_no_room(file) ? -1 : syscall(SYS_write, file, data, size);
}

ssize_t writev(int file, const struct iovec *parts, int count) {
    return has_no_room(file) ? -1 : syscall(SYS_writev, file, parts, count);
}

ssize_t pwrite(int file, const void *data, size_t size, off_t offset) {
    return has_no_room(file) ? -1 : syscall(SYS_pwrite64, file, data, size, offset);
}

ssize_t pwrite64(int file, const void *data, size_t size, off64_t offset) { return pwrite(file, data, size, offset); }

ssize_t pwritev(int file, const struct iovec *parts, int count, off_t offset) {
    return has_no_room(file) ? -1 : syscall(SYS_pwritev, file, parts, count, offset, 0L);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    int failed = true_clock ? true_clock(clock, time) : syscall(SYS_clock_gettime, clock, time);
    if (failed || (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE)) return failed;
    int64_t now_us = time->tv_sec * MILLION + time->tv_nsec / 1000;
    int64_t drift_us = (now_us - controls->drift_since_us) / 1000 * controls->drift_per_million / 1000;
    int64_t shown_us = now_us + controls->clock_offset_us + drift_us;
    time->tv_sec = shown_us / MILLION;
    time->tv_nsec = shown_us % MILLION * 1000 + time->tv_nsec % 1000;
    return 0;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
    (void)zone;
    struct timespec now;
    int failed = clock_gettime(CLOCK_REALTIME, &now);
    TIMESPEC_TO_TIMEVAL(time, &now);
    return failed;
}

time_t time(time_t *copy) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    if (copy) *copy = now.tv_sec;
    return now.tv_sec;
}
