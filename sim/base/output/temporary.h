// Files and folders that are removed with their object, and also when a signal ends the process (interrupt.h).
// After SIGKILL, the next process that makes one in the same place removes them (leftovers.h).
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

#include <tl/expected.hpp>

#include "base/output/leftovers.h"

namespace orrery::output {

class Temporary {
 public:
  // An empty file or a private folder in `parent`, with a new name that starts with `prefix`. The error is the system's
  // reason.
  static tl::expected<Temporary, std::string> file(const std::filesystem::path& parent, std::string_view prefix);
  static tl::expected<Temporary, std::string> folder(const std::filesystem::path& parent, std::string_view prefix);

  Temporary() = default;
  Temporary(Temporary&& other) noexcept { *this = std::move(other); }
  Temporary& operator=(Temporary&& other) noexcept;
  ~Temporary();

  // Absolute; empty after default construction or a move.
  const std::filesystem::path& path() const { return file_.empty() ? folder_ : file_; }

 private:
  std::filesystem::path folder_;
  std::filesystem::path file_;  // if there is one, the folder only carries the lock
  FolderLock lock_;
};

// The start of the names of temporary files in a user's folder.
inline constexpr std::string_view kStagingPrefix = ".orrery-new-";

// A private folder under TMPDIR, created at first use.
class ScratchFolder {
 public:
  // The error is one line.
  tl::expected<std::filesystem::path, std::string> file(const std::string& name);

 private:
  Temporary folder_;
};

}  // namespace orrery::output
