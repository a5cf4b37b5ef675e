#include "run/run_file/target_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstdint>
#include <cstring>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "run/run_file/file_lock.h"
#include "run/run_file/format.h"
#include "run/run_file/journal_mode.h"

namespace orrery::run_file {

namespace fs = std::filesystem;

namespace {

bool is_run_file(int file) {
  constexpr off_t kApplicationIdAt = 68;  // SQLite's file format, section 1.3
  unsigned char bytes[4] = {};
  if (::pread(file, bytes, sizeof bytes, kApplicationIdAt) != sizeof bytes) return false;
  return (bytes[0] << 24 | bytes[1] << 16 | bytes[2] << 8 | bytes[3]) == kApplicationId;
}

// SQLite cannot leave WAL mode while a reader has the file open, and other tools cannot open a file in that mode in a
// read-only folder. With an empty log, the modes differ only in these two bytes (file format, section 1.3.3).
bool clear_wal_mode(int file) {
  constexpr off_t kFormatVersionsAt = 18;
  return ::pwrite(file, "\1\1", 2, kFormatVersionsAt) == 2;
}

}  // namespace

// Whoever has locked the file that the path names may write it. It is removed only by one who has, and made anew by
// whoever comes first: then the others find it locked.
tl::expected<TargetFile, std::string> TargetFile::claim(const fs::path& path, bool keeps_earlier) {
  const auto refuse = [&](std::string_view why) { return tl::unexpected(fmt::format("{}{}", path.string(), why)); };
  std::error_code ignored;
  const fs::path directory = path.has_parent_path() ? path.parent_path() : fs::path(".");
  if (!fs::is_directory(directory, ignored)) return refuse(": there is no directory " + directory.string());
  if (::access(directory.c_str(), W_OK) != 0) return refuse(": cannot write to directory " + directory.string());
  for (;;) {
    // One look at the path: another run may remove the file between two.
    const fs::file_status status = fs::status(path, ignored);
    if (fs::exists(status) && !fs::is_regular_file(status)) return refuse(" already exists and is not a file");
    const int file = ::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0666);
    if (file < 0) return refuse(fmt::format(" cannot be written: {}", std::strerror(errno)));
    TargetFile claimed(path, file);
    claimed.keep();
    if (const std::error_code error = lock_for_writing(file, std::chrono::milliseconds(100))) {
      if (error == std::errc::device_or_resource_busy) return refuse(" is being written by another run");
      claimed.is_kept_ = fs::exists(status);
      return tl::unexpected(lock_error_text(path, error));
    }
    struct stat locked = {};
    if (!is_file_at(file, path) || ::fstat(file, &locked) != 0) continue;
    if (locked.st_size > 0 && !is_run_file(file))
      return refuse(" already exists and is not a run file; it was not overwritten");
    if (locked.st_size > 0 && keeps_earlier) {
      auto partial = claim(partial_path(path), false);
      if (partial) partial->earlier_ = std::make_unique<TargetFile>(std::move(claimed));
      return partial;
    }
    remove_journals(path);
    if (locked.st_size == 0) {
      claimed.is_kept_ = false;
      return claimed;
    }
    if (::unlink(path.c_str()) != 0 && errno != ENOENT)
      return refuse(fmt::format(" cannot be replaced: {}", std::strerror(errno)));
  }
}

tl::expected<void, std::string> TargetFile::publish() {
  is_kept_ = true;
  std::error_code error;
  const fs::path log = fs::path(path_) += "-wal";
  // An open query can keep the last commits in the log.
  const bool needs_log = fs::exists(log, error) && !(fs::is_empty(log, error) && clear_wal_mode(lock_));
  if (!is_replacement()) return {};
  remove_journals(earlier_->path_);
  fs::rename(path_, earlier_->path_, error);
  for (const char* suffix : {"-wal", "-shm"})
    if (!error && needs_log) fs::rename(fs::path(path_) += suffix, fs::path(earlier_->path_) += suffix, error);
  if (error)
    return tl::unexpected(fmt::format("{} cannot be replaced: {}; the run is in {}", earlier_->path_.string(),
                                      error.message(), path_.string()));
  remove_journals(path_);
  return {};
}

TargetFile::TargetFile(TargetFile&& other) noexcept
    : path_(std::move(other.path_)),
      lock_(std::exchange(other.lock_, -1)),
      is_kept_(other.is_kept_),
      earlier_(std::move(other.earlier_)) {}

TargetFile::~TargetFile() {
  if (lock_ < 0) return;
  std::error_code ignored;
  if (!is_kept_) {
    remove_journals(path_);
    fs::remove(path_, ignored);
  }
  ::close(lock_);
}

}  // namespace orrery::run_file
