#include "base/output/temporary.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include <fmt/format.h>

#include "base/output/interrupt.h"

namespace orrery::output {

namespace fs = std::filesystem;

tl::expected<Temporary, std::string> Temporary::folder(const fs::path& parent, std::string_view prefix) {
  remove_leftovers(parent, prefix);
  const BlockedSignals blocked;
  for (;;) {
    std::error_code error;
    const fs::path path = fs::absolute(parent / temporary_name(prefix), error);
    if (error) return tl::unexpected(error.message());
    if (::mkdir(path.c_str(), 0700) != 0) {
      if (errno == EEXIST) continue;
      return tl::unexpected(std::string(std::strerror(errno)));
    }
    Temporary made;
    made.folder_ = path;
    made.lock_ = FolderLock(path);
    // Until the folder is locked, another process can take it for a leftover.
    if (made.lock_.is_held_by_other() || made.lock_.is_folder_gone()) continue;
    remove_on_signal(path);
    return made;
  }
}

// mkstemp() would give a file other permissions than the user's umask does.
tl::expected<Temporary, std::string> Temporary::file(const fs::path& parent, std::string_view prefix) {
  auto made = folder(parent, prefix);
  if (!made) return made;
  const BlockedSignals blocked;
  const fs::path path = made->folder_.string().append(kTemporaryFileSuffix);
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
  if (file < 0) return tl::unexpected(std::string(std::strerror(errno)));
  ::close(file);
  made->file_ = path;
  remove_on_signal(path);
  return made;
}

Temporary& Temporary::operator=(Temporary&& other) noexcept {
  std::swap(folder_, other.folder_);
  std::swap(file_, other.file_);
  std::swap(lock_, other.lock_);
  return *this;
}

Temporary::~Temporary() {
  for (const fs::path* path : {&file_, &folder_}) {
    if (path->empty()) continue;
    std::error_code ignored;
    fs::remove_all(*path, ignored);
    keep_on_signal(*path);
  }
}

tl::expected<fs::path, std::string> ScratchFolder::file(const std::string& name) {
  if (folder_.path().empty()) {
    // A cluster node may lack the TMPDIR that it inherits from the submitting machine.
    std::error_code error;
    fs::path parent = fs::temp_directory_path(error);
    if (error) parent = "/tmp";
    auto folder = Temporary::folder(parent, "orrery-");
    if (!folder)
      return tl::unexpected(fmt::format("cannot create a folder in {}: {}", parent.string(), folder.error()));
    folder_ = *std::move(folder);
  }
  return folder_.path() / name;
}

}  // namespace orrery::output
