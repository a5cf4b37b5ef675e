#include "base/output/output_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/output/interrupt.h"

namespace orrery::output {

namespace fs = std::filesystem;

namespace {

constexpr const char* kManifestFile = ".orrery-files";

using FileIdentity = std::pair<dev_t, ino_t>;

std::set<FileIdentity>& kept_inputs() {
  static std::set<FileIdentity> inputs;
  return inputs;
}

bool is_kept_input(const fs::path& file) {
  struct stat status = {};
  return ::stat(file.c_str(), &status) == 0 && kept_inputs().contains({status.st_dev, status.st_ino});
}

bool is_taken(const fs::path& path) {
  std::error_code ignored;
  return fs::exists(fs::symlink_status(path, ignored));
}

// The path itself or the nearest one above it that exists.
fs::path nearest_existing(fs::path path) {
  while (path.has_relative_path() && !is_taken(path)) path = path.parent_path();
  return path.empty() ? "." : path;
}

tl::unexpected<std::string> unwritable(const fs::path& path, std::string_view why) {
  return tl::unexpected(fmt::format("{} cannot be written: {}", path.string(), why));
}

tl::expected<void, std::string> check_writable(const fs::path& folder) {
  const fs::path nearest = nearest_existing(folder);
  if (std::error_code ignored; !fs::is_directory(nearest, ignored))
    return tl::unexpected(fmt::format("{} is not a folder", nearest.string()));
  if (::access(nearest.c_str(), W_OK) != 0) return unwritable(nearest, std::strerror(errno));
  return {};
}

fs::path backup_of(const fs::path& file) {
  fs::path backup = file.string() + ".old";
  for (int number = 2; is_taken(backup); ++number) backup = fmt::format("{}.old-{}", file.string(), number);
  return backup;
}

// Without this, a power failure after the rename could leave neither the old content nor the new.
bool sync_file(const fs::path& path) {
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const bool is_synced = file >= 0 && (::fsync(file) == 0 || errno == EINVAL);
  if (file >= 0) ::close(file);
  return is_synced;
}

}  // namespace

void keep_input(const fs::path& file) {
  if (struct stat status = {}; ::stat(file.c_str(), &status) == 0) kept_inputs().emplace(status.st_dev, status.st_ino);
}

OutputFolder::OutputFolder(fs::path path, ReleasedFiles released) : path_(std::move(path)), released_(released) {}

OutputFolder::~OutputFolder() {
  if (lock_ >= 0) ::close(lock_);
}

Manifest& OutputFolder::manifest(const fs::path& subfolder) {
  const auto [entry, is_new] = manifests_.try_emplace(subfolder);
  if (!is_new) return entry->second;
  if (std::error_code ignored; !fs::is_regular_file(path_ / subfolder / kManifestFile, ignored)) {
    if (released_.manifest_of != nullptr) entry->second = released_.manifest_of(path_ / subfolder);
    return entry->second;
  }
  std::ifstream file(path_ / subfolder / kManifestFile);
  for (std::string digest, name; file >> digest >> std::ws && std::getline(file, name);) {
    if (name.ends_with('\r')) name.pop_back();
    if (name.find('/') == std::string::npos) entry->second.emplace(name, digest);
  }
  return entry->second;
}

OutputFolder::Owner OutputFolder::owner_of(const fs::path& name) {
  const fs::path file = path_ / name;
  if (!is_taken(file)) return Owner::nobody;
  if (std::error_code ignored; !fs::is_regular_file(fs::symlink_status(file, ignored))) return Owner::user;
  if (is_kept_input(file)) return Owner::user;
  const Manifest& listed = manifest(name.parent_path());
  if (listed.contains({name.filename(), file_digest(file).value_or("")})) return Owner::orrery;
  const bool was_edited = std::ranges::count(listed, name.filename().string(), &Manifest::value_type::first) > 0;
  const bool is_released =
      !was_edited && released_.resembles != nullptr && released_.resembles(file_content(file).value_or(""));
  return is_released ? Owner::release : Owner::user;
}

tl::expected<void, std::string> OutputFolder::check(const std::vector<std::string>& names) {
  if (auto checked = check_writable(path_); !checked) return checked;
  for (const fs::path name : names) {
    if (auto checked = check_writable(path_ / name.parent_path()); !checked) return checked;
    if (is_kept_input(path_ / name))
      return tl::unexpected(
          fmt::format("{} is an input file, so nothing was written; choose another folder", (path_ / name).string()));
    if (owner_of(name) == Owner::user)
      return tl::unexpected(
          fmt::format("{} was not written by Orrery, or was edited since, so nothing was written; rename it or choose "
                      "another folder",
                      (path_ / name).string()));
  }
  return {};
}

std::string OutputFolder::free_name(const std::string& name) {
  const fs::path wanted = name;
  fs::path free = wanted;
  for (int number = 2; owner_of(free) > Owner::orrery; ++number)
    free.replace_filename(fmt::format("{}-{}{}", wanted.stem().string(), number, wanted.extension().string()));
  return free;
}

// Some network file systems cannot lock a folder. There, two processes must not write to one folder at the same time.
void OutputFolder::lock() {
  if (lock_ >= 0) return;
  std::error_code ignored;
  fs::create_directories(path_, ignored);
  lock_ = ::open(path_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  ::flock(lock_, LOCK_EX);
  manifests_.clear();
}

// The staging folder is on the file system of the destination, so that a rename installs each file.
fs::path OutputFolder::stage(const std::string& name) {
  close_file();
  if (staging_.path().empty()) {
    // An earlier command staged its files further up if the folder did not exist yet.
    for (fs::path below = nearest_existing(path_); below.has_relative_path(); below = below.parent_path())
      remove_leftovers(below.parent_path(), kStagingPrefix);
    auto staging = Temporary::folder(nearest_existing(path_), kStagingPrefix);
    if (!staging) {
      error_ = unwritable(path_, staging.error()).value();
      return {};
    }
    staging_ = *std::move(staging);
  }
  return staged_.try_emplace(name, staging_.path() / std::to_string(staged_.size())).first->second;
}

void OutputFolder::add(const std::string& name, std::string_view text) {
  file_.open(stage(name), std::ios::binary);
  open_name_ = name;
  append(text);
}

// The reason is in errno only right after the write that failed.
void OutputFolder::append(std::string_view text) {
  file_ << text;
  if (!file_ && error_.empty()) error_ = unwritable(path_ / open_name_, std::strerror(errno)).value();
}

void OutputFolder::copy(const std::string& name, const fs::path& source) {
  const fs::path staged = stage(name);
  std::error_code error;
  fs::copy_file(source, staged, fs::copy_options::overwrite_existing, error);
  if (!error) fs::permissions(staged, fs::perms::owner_write, fs::perm_options::add, error);
  if (error && error_.empty())
    error_ = fmt::format("{} cannot be copied to {}: {}", source.string(), path_.string(), error.message());
}

void OutputFolder::close_file() {
  if (file_.is_open()) file_.close();
  append({});
}

void OutputFolder::remove(const std::string& subfolder, const std::function<bool(std::string_view)>& is_outdated) {
  removals_.emplace_back(subfolder, is_outdated);
}

void OutputFolder::keep_earlier(fs::path subfolder, std::function<bool(const fs::path&)> is_kept) {
  earlier_ = std::move(subfolder);
  is_kept_ = std::move(is_kept);
}

// No manifest lists the copy, so no command replaces it.
std::error_code OutputFolder::set_aside(const fs::path& name) {
  std::error_code error;
  if (!is_kept_ || !is_kept_(name) || !is_taken(path_ / name)) return error;
  const fs::path copy = path_ / earlier_ / name;
  fs::create_directories(copy.parent_path(), error);
  if (!error) fs::copy_file(path_ / name, is_taken(copy) ? backup_of(copy) : copy, error);
  return error;
}

bool OutputFolder::write_manifest(const fs::path& subfolder) {
  const fs::path folder = path_ / subfolder;
  std::error_code error;
  if (manifest(subfolder).empty()) {
    if (fs::remove(folder / kManifestFile, error) && !subfolder.empty()) fs::remove(folder, error);  // if it is empty
    return true;
  }
  fs::create_directories(folder, error);
  const auto staged = Temporary::file(path_, kStagingPrefix);
  if (!staged) return false;
  std::ofstream file(staged->path());
  for (const auto& [name, digest] : manifest(subfolder)) file << digest << "  " << name << '\n';
  file.close();
  if (file) fs::rename(staged->path(), folder / kManifestFile, error);
  return file && !error;
}

tl::expected<void, std::string> OutputFolder::commit() {
  close_file();
  if (!error_.empty()) return tl::unexpected(error_);
  lock();
  const BlockedSignals blocked;
  std::map<fs::path, std::string> digests;
  std::vector<std::string> names;
  for (const auto& [name, staged] : staged_) {
    const std::string digest = file_digest(staged).value_or("");
    // A file that has this content already stays, and stays its owner's.
    if (owner_of(name) > Owner::orrery && file_digest(path_ / name) == digest) continue;
    if (is_taken(path_ / name) && !manifest(name.parent_path()).contains({name.filename(), digest}) &&
        !sync_file(staged))
      return unwritable(path_ / name, std::strerror(errno));
    digests.emplace(name, digest);
    names.push_back(name);
  }
  return check(names).and_then([&] { return install(digests); });
}

tl::expected<void, std::string> OutputFolder::install(const std::map<fs::path, std::string>& digests) {
  std::set<fs::path> subfolders;
  std::error_code error;
  for (const auto& [name, digest] : digests) {
    if (owner_of(name) == Owner::release) fs::rename(path_ / name, backup_of(path_ / name), error);
    if (error) return unwritable(path_ / name, error.message());
    if (is_kept_ && file_digest(path_ / name) != digest) error = set_aside(name);
    if (error) return unwritable(path_ / earlier_ / name, error.message());
    manifest(name.parent_path()).emplace(name.filename(), digest);
    subfolders.insert(name.parent_path());
  }
  const auto write_manifests = [&]() -> tl::expected<void, std::string> {
    for (const fs::path& subfolder : subfolders)
      if (!write_manifest(subfolder)) return unwritable(path_ / subfolder / kManifestFile, std::strerror(errno));
    return {};
  };
  // A kill between the renames leaves old and new files, so the manifests list both meanwhile.
  if (auto written = write_manifests(); !written) return written;
  for (const auto& entry : digests) {
    const fs::path& name = entry.first;
    fs::rename(staged_.at(name), path_ / name, error);
    if (error) return unwritable(path_ / name, error.message());
    std::erase_if(manifest(name.parent_path()),
                  [&](const auto& old) { return old.first == name.filename() && old.second != entry.second; });
  }
  for (const auto& [subfolder, is_outdated] : removals_)
    for (const auto& entry : Manifest(manifest(subfolder))) {
      const fs::path name = subfolder / entry.first;
      if (staged_.contains(name) || !is_outdated(entry.first)) continue;
      if (owner_of(name) == Owner::orrery) {
        if (error = set_aside(name); error) return unwritable(path_ / earlier_ / name, error.message());
        fs::remove(path_ / name, error);
      }
      manifest(subfolder).erase(entry);
      subfolders.insert(subfolder);
    }
  return write_manifests();
}

}  // namespace orrery::output
