/*
 * Delays every fsync and fdatasync of a process by 300 ms while a switch file exists. Loaded with
 * LD_PRELOAD; SLOW_FSYNC is the path of that file.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
  const char *path = getenv("SLOW_FSYNC");
  if (!path || access(path, F_OK) != 0) return;
  struct timespec rest = {0, 300 * 1000 * 1000};
  while (nanosleep(&rest, &rest) != 0 && errno == EINTR) {}
}

#define DELAYED(name) \
  int name(int fd) { \
    static int (*real)(int); \
    if (!real) real = (int (*)(int)) dlsym(RTLD_NEXT, #name); \
    delay(); \
    return real(fd); \
  }
DELAYED(fsync)
DELAYED(fdatasync)
