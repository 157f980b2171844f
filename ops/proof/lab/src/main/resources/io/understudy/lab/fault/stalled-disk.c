/* For LD_PRELOAD: fsync and fdatasync wait while the folder $STALLED_DISK exists, and leave a file there to show it. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static void wait_for_disk(void) {
  const char *folder = getenv("STALLED_DISK");
  char trace[PATH_MAX];
  if (folder == NULL || access(folder, F_OK) != 0) return;
  snprintf(trace, sizeof trace, "%s/waited", folder);
  int file = open(trace, O_CREAT | O_WRONLY | O_CLOEXEC, 0600);
  if (file >= 0) close(file);
  while (access(folder, F_OK) == 0) usleep(20000);
}

int fsync(int file) {
  wait_for_disk();
  return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  wait_for_disk();
  return syscall(SYS_fdatasync, file);
}
