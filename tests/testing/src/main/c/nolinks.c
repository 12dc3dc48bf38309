/*
 * Makes hard links fail as on a file system without them. Loaded with LD_PRELOAD. Linux reports
 * EPERM for such file systems: see link(2).
 */
#include <errno.h>

int link(const char *existing, const char *name) {
  (void) existing;
  (void) name;
  errno = EPERM;
  return -1;
}
