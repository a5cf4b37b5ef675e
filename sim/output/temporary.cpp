#include "output/temporary.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <random>

#include <fmt/format.h>

#include "output/interrupt.h"

namespace orrery::output {

namespace fs = std::filesystem;

// mkstemp() would give a file other permissions than the user's umask does.
tl::expected<Temporary, std::string> Temporary::create(const fs::path& parent, std::string_view prefix,
                                                       int (*make)(const char* path)) {
  const BlockedSignals blocked;
  for (std::random_device random;;) {
    std::error_code error;
    const fs::path path = fs::absolute(parent / fmt::format("{}{:08x}", prefix, random()), error);
    if (error) return tl::unexpected(error.message());
    if (make(path.c_str()) == 0) {
      Temporary made;
      made.path_ = path;
      remove_on_signal(path);
      return made;
    }
    if (errno != EEXIST) return tl::unexpected(std::string(std::strerror(errno)));
  }
}

tl::expected<Temporary, std::string> Temporary::file(const fs::path& parent, std::string_view prefix) {
  return create(parent, prefix, [](const char* path) {
    const int file = ::open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    return file < 0 ? file : ::close(file);
  });
}

tl::expected<Temporary, std::string> Temporary::folder(const fs::path& parent, std::string_view prefix) {
  return create(parent, prefix, [](const char* path) { return ::mkdir(path, 0700); });
}

Temporary& Temporary::operator=(Temporary&& other) noexcept {
  std::swap(path_, other.path_);
  return *this;
}

Temporary::~Temporary() {
  if (path_.empty()) return;
  std::error_code ignored;
  fs::remove_all(path_, ignored);
  keep_on_signal(path_);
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
