/* Preloaded into each program of a node. Only a kernel module can add a file to /proc, so /proc/drbd is looked up in /run. */
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <dlfcn.h>

static const char *redirect(const char *path) {
  return path != NULL && strcmp(path, "/proc/drbd") == 0 ? "/run/proc-drbd" : path;
}

#define NEXT(name) ((__typeof__(&name))dlsym(RTLD_NEXT, #name))

#define WRAP(result, name, second) \
  result name(const char *path, second argument) { return NEXT(name)(redirect(path), argument); }

#define WRAP_OPEN(name)                             \
  int name(const char *path, int flags, ...) {      \
    va_list rest;                                   \
    va_start(rest, flags);                          \
    int mode = va_arg(rest, int);                   \
    va_end(rest);                                   \
    return NEXT(name)(redirect(path), flags, mode); \
  }

WRAP_OPEN(open)
WRAP_OPEN(open64)
WRAP(void *, fopen, const char *)
WRAP(int, stat, void *)
WRAP(int, stat64, void *)

/* stat, before glibc 2.33. */
int __xstat(int version, const char *path, void *result) { return NEXT(__xstat)(version, redirect(path), result); }
int __xstat64(int version, const char *path, void *result) { return NEXT(__xstat64)(version, redirect(path), result); }

int faccessat(int directory, const char *path, int mode, int flags) {
  return NEXT(faccessat)(directory, redirect(path), mode, flags);
}
