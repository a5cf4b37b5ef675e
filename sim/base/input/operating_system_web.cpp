// An instance of the WebAssembly module has one thread, and a private file system in memory.
#include <fcntl.h>

#include <fstream>

#include "base/input/operating_system.h"

namespace orrery::os {

bool has_concurrency() { return false; }

// No such file exists. The path makes the root the installation's prefix, under which the scenarios are embedded.
std::filesystem::path find_own_executable() { return "/bin/orrery"; }

void reserve_heap(std::size_t /*size*/) {}

int open_memory_file() {
  int file = -1;
  with_memory_file({}, [&](const std::string& path) { file = ::open(path.c_str(), O_RDWR); });
  return file;
}

std::string memory_file_prefix() { return "/tmp/memory-file"; }

void with_memory_file(std::string_view text, const std::function<void(const std::string&)>& use) {
  const std::string path = memory_file_prefix();
  std::ofstream(path, std::ios::binary) << text;
  use(path);
  std::filesystem::remove(path);
}

}  // namespace orrery::os
