// Preloaded to emulate two file systems. In a folder named "vm" no file has a shared mapping, as in the shared folder
// of a virtual machine. A folder named "nfs" has the type of NFS.
#include <dlfcn.h>
#include <sys/mman.h>
#include <sys/statfs.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name)
extern "C" void* mmap64(void* address, size_t size, int protection, int flags, int file, off64_t offset) noexcept {
  char link[64], name[4096] = "";
  std::snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  if ((flags & MAP_SHARED) == 0 || ::readlink(link, name, sizeof name - 1) < 0 || std::strstr(name, "/vm/") == nullptr)
    return ::mmap(address, size, protection, flags, file, offset);
  errno = EINVAL;
  return MAP_FAILED;
}

extern "C" int statfs(const char* path, struct statfs* status) noexcept {
  const int result = reinterpret_cast<decltype(&statfs)>(::dlsym(RTLD_NEXT, "statfs"))(path, status);
  if (result == 0 && std::strstr(path, "/nfs/") != nullptr) status->f_type = 0x6969;
  return result;
}
// NOLINTEND(readability-inconsistent-declaration-parameter-name)
