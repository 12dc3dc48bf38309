/*
 * Fails writes to regular files and syncs with EROFS, as after the kernel has remounted a failing
 * disk; mount itself refuses that while files are open. Loaded with LD_PRELOAD; READ_ONLY is the
 * path of a file whose first byte is the switch.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

static const volatile char *is_on;

__attribute__((constructor)) static void start(void) {
  const char *path = getenv("READ_ONLY");
  if (!path) return;
  int fd = open(path, O_RDONLY | O_CLOEXEC);
  void *mapped = fd < 0 ? MAP_FAILED : mmap(NULL, 1, PROT_READ, MAP_SHARED, fd, 0);
  if (mapped == MAP_FAILED) {
    perror("readonly");
    _exit(99);
  }
  close(fd);
  is_on = mapped;
}

static int is_refused(int fd) {
  struct stat file;
  return is_on && *is_on && fstat(fd, &file) == 0 &&
         (S_ISREG(file.st_mode) || S_ISDIR(file.st_mode));
}

#define REFUSED(type, name, parameters, arguments) \
  type name parameters { \
    static type (*real) parameters; \
    if (!real) real = (type (*) parameters) dlsym(RTLD_NEXT, #name); \
    if (!is_refused(fd)) return real arguments; \
    errno = EROFS; \
    return -1; \
  }
REFUSED(ssize_t, write, (int fd, const void *data, size_t n), (fd, data, n))
REFUSED(ssize_t, writev, (int fd, const struct iovec *parts, int n), (fd, parts, n))
REFUSED(ssize_t, pwrite, (int fd, const void *data, size_t n, off_t at), (fd, data, n, at))
REFUSED(ssize_t, pwrite64, (int fd, const void *data, size_t n, off64_t at), (fd, data, n, at))
REFUSED(int, fsync, (int fd), (fd))
REFUSED(int, fdatasync, (int fd), (fd))
