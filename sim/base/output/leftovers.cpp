#include "base/output/leftovers.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <ctime>
#include <optional>
#include <random>
#include <vector>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/output/interrupt.h"

namespace orrery::output {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t kTagLength = 8;
constexpr std::string_view kNameShape = "########-########-########", kUnknownTag = "00000000";

// Where a temporary folder was made. Containers share the boot, and therefore the locks, of their machine.
struct Origin {
  std::string host, boot;
};

const Origin& own_origin() {
  static const Origin origin = [] {
    const auto boot = file_content("/proc/sys/kernel/random/boot_id");
    if (!boot) return Origin{std::string(kUnknownTag), std::string(kUnknownTag)};
    const std::string host =
        file_content("/proc/sys/kernel/hostname").value_or(*boot) + file_content("/etc/machine-id").value_or("");
    return Origin{digest_of(host).substr(0, kTagLength), digest_of(*boot).substr(0, kTagLength)};
  }();
  return origin;
}

struct TemporaryEntry {
  fs::path path;
  fs::path locked;  // the folder whose lock protects it
  Origin origin;
};

std::optional<TemporaryEntry> parse_temporary(const fs::path& path, std::string_view prefix) {
  std::string name = path.filename();
  if (!name.starts_with(prefix)) return std::nullopt;
  for (const std::string_view suffix : {kRemovedSuffix, kTemporaryFileSuffix})
    if (name.ends_with(suffix)) name.resize(name.size() - suffix.size());
  if (name.size() != prefix.size() + kNameShape.size()) return std::nullopt;
  const std::string tags = name.substr(prefix.size());
  const auto fits = [](char letter, char shape) {
    return shape == '#' ? (letter >= '0' && letter <= '9') || (letter >= 'a' && letter <= 'f') : letter == shape;
  };
  if (!std::ranges::equal(tags, kNameShape, fits)) return std::nullopt;
  return TemporaryEntry{
      path, path.parent_path() / name, {tags.substr(0, kTagLength), tags.substr(kTagLength + 1, kTagLength)}};
}

std::vector<TemporaryEntry> temporaries_in(const fs::path& parent, std::string_view prefix) {
  std::vector<TemporaryEntry> found;
  std::error_code error;
  for (fs::directory_iterator entry(parent, error), end; !error && entry != end; entry.increment(error))
    if (auto temporary = parse_temporary(entry->path(), prefix)) found.push_back(*std::move(temporary));
  return found;
}

bool precedes_boot(std::time_t time) {
  timespec uptime = {};
  return ::clock_gettime(CLOCK_BOOTTIME, &uptime) == 0 && time < std::time(nullptr) - uptime.tv_sec;
}

// Whether this user made the entry on this machine. Only then does a free lock prove that its process has ended.
bool is_local(const TemporaryEntry& entry) {
  struct stat status = {};
  if (::lstat(entry.path.c_str(), &status) != 0 || status.st_uid != ::geteuid()) return false;
  return entry.origin.boot == own_origin().boot ||
         (entry.origin.host == own_origin().host && precedes_boot(status.st_mtime));
}

// The window's commands have their folders inside the window's folder, and can outlive the window.
bool contains_locked(const fs::path& folder, std::string_view prefix) {
  return std::ranges::any_of(temporaries_in(folder, prefix),
                             [](const TemporaryEntry& inner) { return FolderLock(inner.locked).is_held_by_other(); });
}

}  // namespace

FolderLock::FolderLock(const fs::path& folder)
    : descriptor_(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) {
  // The previous holder may have removed the folder after it was opened here.
  if (descriptor_ < 0 || ::flock(descriptor_, LOCK_EX | LOCK_NB) != 0 || ::access(folder.c_str(), F_OK) != 0)
    error_ = errno;
}

FolderLock& FolderLock::operator=(FolderLock&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  std::swap(error_, other.error_);
  return *this;
}

FolderLock::~FolderLock() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

bool FolderLock::is_held_by_other() const { return error_ == EWOULDBLOCK; }

bool FolderLock::is_folder_gone() const { return error_ == ENOENT; }

std::string temporary_name(std::string_view prefix) {
  return fmt::format("{}{}-{}-{:08x}", prefix, own_origin().host, own_origin().boot, std::random_device()());
}

void remove_leftovers(const fs::path& parent, std::string_view prefix) {
  const fs::path folder = parent.empty() ? "." : parent;
  if (own_origin().boot == kUnknownTag || ::access(folder.c_str(), W_OK) != 0) return;
  for (const TemporaryEntry& entry : temporaries_in(folder, prefix)) {
    if (!is_local(entry)) continue;
    const FolderLock lock(entry.locked);
    const bool has_ended = lock.is_held() || lock.is_folder_gone();
    if (std::error_code ignored; has_ended && !contains_locked(entry.path, prefix)) fs::remove_all(entry.path, ignored);
  }
}

}  // namespace orrery::output
