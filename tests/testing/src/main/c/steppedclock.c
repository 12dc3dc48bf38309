/*
 * Gives a process a wall clock that is wrong by what a file says: a signed number of nanoseconds, 8
 * bytes in host byte order, which may change at any time. Clocks that only measure durations stay
 * right. Loaded with LD_PRELOAD; STEPPED_CLOCK is the path of the file.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define SECOND 1000000000LL

static const volatile int64_t *offset;

__attribute__((constructor)) static void start(void) {
  const char *path = getenv("STEPPED_CLOCK");
  if (!path) return;
  int fd = open(path, O_RDONLY | O_CLOEXEC);
  void *mapped = fd < 0 ? MAP_FAILED : mmap(NULL, sizeof *offset, PROT_READ, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) {
    perror("steppedclock");
    _exit(99);
  }
  close(fd);
  offset = mapped;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*real)(clockid_t, struct timespec *);
  if (!real) real = (int (*)(clockid_t, struct timespec *)) dlsym(RTLD_NEXT, "clock_gettime");
  int result = real(clock, time);
  if (result == 0 && offset && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
    int64_t nanos = time->tv_sec * SECOND + time->tv_nsec + *offset;
    time->tv_sec = nanos / SECOND;
    time->tv_nsec = nanos % SECOND;
  }
  return result;
}

int gettimeofday(struct timeval *restrict time, void *restrict zone) {
  (void) zone; /* obsolete, and null everywhere */
  struct timespec exact;
  int result = clock_gettime(CLOCK_REALTIME, &exact);
  time->tv_sec = exact.tv_sec;
  time->tv_usec = exact.tv_nsec / 1000;
  return result;
}

time_t time(time_t *result) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  if (result) *result = exact.tv_sec;
  return exact.tv_sec;
}

/* A later deadline is a wall time; an earlier one is a time since the boot. */
#define UPTIME_SECONDS_MAX 500000000

/* The kernel compares a deadline with the true clock, so a short wait could take years. */
int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           const struct timespec *restrict deadline) {
  typedef int (*timed_wait)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);
  static timed_wait real;
  if (!real) {
    void *current = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2");
    real = (timed_wait) (current ? current : dlsym(RTLD_NEXT, "pthread_cond_timedwait"));
  }
  struct timespec corrected = *deadline;
  if (offset && corrected.tv_sec > UPTIME_SECONDS_MAX) corrected.tv_sec -= *offset / SECOND;
  return real(condition, mutex, &corrected);
}
