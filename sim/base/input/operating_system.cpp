#include "base/input/operating_system.h"

#include <malloc.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cstdlib>
#include <limits>
#include <memory>

#include "base/core/check.h"

namespace orrery::os {

bool has_concurrency() { return true; }

// The archive's launcher starts a program through the dynamic loader, which /proc/self/exe then names. The loader puts
// the program's path in AT_EXECFN. A relative one is useless once the process has changed its directory.
std::filesystem::path find_own_executable() {
  // NOLINTNEXTLINE(performance-no-int-to-ptr): getauxval() returns every value as an integer
  const char* const started = reinterpret_cast<const char*>(::getauxval(AT_EXECFN));
  std::error_code error;
  if (started != nullptr && *started == '/') return std::filesystem::canonical(started, error);
  return std::filesystem::read_symlink("/proc/self/exe", error);
}

void reserve_heap(std::size_t size) {
  constexpr std::size_t kHugePage = std::size_t{1} << 21;
  mallopt(M_TRIM_THRESHOLD, std::numeric_limits<int>::max());
  mallopt(M_MMAP_MAX, 0);  // from the heap, where it stays
  void* const room = std::malloc(size);
  mallopt(M_MMAP_MAX, 65'536);
  void* begin = room;
  std::size_t left = size;
  if (room != nullptr && std::align(kHugePage, kHugePage, begin, left) != nullptr) madvise(begin, left, MADV_HUGEPAGE);
  std::free(room);
}

int open_memory_file() { return memfd_create("orrery", MFD_CLOEXEC); }

std::string memory_file_prefix() { return "/proc/self/fd/"; }

void with_memory_file(std::string_view text, const std::function<void(const std::string&)>& use) {
  const int file = open_memory_file();
  ORRERY_CHECK(file >= 0 && write(file, text.data(), text.size()) == std::ssize(text), "memory for a file");
  use(memory_file_prefix() + std::to_string(file));
  close(file);
}

}  // namespace orrery::os
