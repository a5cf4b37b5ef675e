// Removes the temporary files of processes that could not clean up, for example after SIGKILL or a power failure.
//
// A process locks each of its temporary folders, and the kernel releases the lock when the process ends. Another
// machine may not see that lock, so the folder's name says where it was made. A temporary file has no lock of its own,
// which would block writes on SMB. It is named after a folder beside it.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <utility>

namespace orrery::output {

// The name of a temporary file is that of its folder with this suffix.
inline constexpr std::string_view kTemporaryFileSuffix = "-file";

// An exclusive lock that does not wait. A forked child shares it until it executes another program.
class FolderLock {
 public:
  FolderLock() = default;
  explicit FolderLock(const std::filesystem::path& folder);
  FolderLock(FolderLock&& other) noexcept { *this = std::move(other); }
  FolderLock& operator=(FolderLock&& other) noexcept;
  ~FolderLock();

  // All three are false if the file system cannot lock the folder.
  bool is_held() const { return descriptor_ >= 0 && error_ == 0; }
  bool is_held_by_other() const;
  bool is_folder_gone() const;

 private:
  int descriptor_ = -1;
  int error_ = 0;
};

// `prefix`, followed by HOST-BOOT-RANDOM. Each part has eight hexadecimal digits.
std::string temporary_name(std::string_view prefix);

// Removes the entries of `parent` that have such a name, belong to this user, and whose process has certainly ended.
// Errors are ignored.
void remove_leftovers(const std::filesystem::path& parent, std::string_view prefix);

}  // namespace orrery::output
