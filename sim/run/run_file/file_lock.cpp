#include "run/run_file/file_lock.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <mutex>
#include <thread>
#include <vector>

#include <fmt/format.h>

#include "base/input/operating_system.h"

namespace orrery::run_file {

namespace {

// SQLite leaves the page at 1 GiB empty and locks only its first 512 bytes (file format, section 1.4).
struct flock writer_byte(short type) {
  struct flock range = {};
  range.l_type = type;
  range.l_whence = SEEK_SET;
  range.l_start = (1 << 30) + 1024;
  range.l_len = 1;
  return range;
}

}  // namespace

std::error_code lock_for_writing(int descriptor, std::chrono::milliseconds patience) {
  if (!os::has_concurrency()) return {};
  constexpr std::chrono::milliseconds kPause(5);
  for (;; patience -= kPause) {
    struct flock range = writer_byte(F_WRLCK);
    if (::fcntl(descriptor, F_OFD_SETLK, &range) == 0) return {};
    if (errno != EAGAIN && errno != EACCES && errno != EINTR) return {errno, std::generic_category()};
    if (patience < kPause) return std::make_error_code(std::errc::device_or_resource_busy);
    std::this_thread::sleep_for(kPause);
  }
}

std::string lock_error_text(const std::filesystem::path& path, std::error_code error) {
  return fmt::format("{} cannot be locked ({}); use a file system with file locking enabled", path.string(),
                     error.message());
}

std::shared_ptr<const int> shared_descriptor(const std::filesystem::path& path) {
  static std::mutex mutex;
  static std::vector<std::weak_ptr<const int>> descriptors;
  const std::lock_guard lock(mutex);
  std::erase_if(descriptors, [](const auto& one) { return one.expired(); });
  for (const auto& one : descriptors)
    if (auto shared = one.lock(); shared && is_file_at(*shared, path)) return shared;
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (descriptor < 0) return nullptr;
  std::shared_ptr<const int> shared(new int(descriptor), [](const int* last) {
    ::close(*last);
    delete last;
  });
  descriptors.push_back(shared);
  return shared;
}

bool is_being_written(int descriptor) {
  struct flock range = writer_byte(F_RDLCK);
  return ::fcntl(descriptor, F_OFD_GETLK, &range) == 0 && range.l_type != F_UNLCK;
}

bool is_file_at(int descriptor, const std::filesystem::path& path) {
  struct stat opened = {};
  struct stat named = {};
  return ::fstat(descriptor, &opened) == 0 && ::stat(path.c_str(), &named) == 0 && opened.st_ino == named.st_ino &&
         opened.st_dev == named.st_dev;
}

}  // namespace orrery::run_file
