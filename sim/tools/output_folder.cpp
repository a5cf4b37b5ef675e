#include "tools/output_folder.h"

#include <cerrno>
#include <cstdlib>
#include <fstream>
#include <system_error>

#include <fmt/format.h>

namespace orrery::cli {

OutputFolder::~OutputFolder() {
  std::error_code error;
  if (!staging_.empty()) std::filesystem::remove_all(staging_, error);
  // This removes only empty folders.
  for (const std::filesystem::path& folder : created_) std::filesystem::remove(folder, error);
}

tl::expected<void, std::string> OutputFolder::open() {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(path_, error) && !fs::is_directory(path_, error))
    return tl::unexpected(fmt::format("-o {} is a file, but this export writes a folder", path_.string()));
  for (fs::path folder = path_;
       folder.has_relative_path() && fs::symlink_status(folder, error).type() == fs::file_type::not_found;
       folder = folder.parent_path())
    created_.push_back(folder);
  fs::create_directories(path_, error);
  std::string staging = (path_ / ".part-XXXXXX").string();
  if (!error && ::mkdtemp(staging.data()) == nullptr) error.assign(errno, std::generic_category());
  if (error) return tl::unexpected(fmt::format("{} cannot be written: {}", path_.string(), error.message()));
  staging_ = staging;
  return {};
}

void OutputFolder::write(const std::string& name, std::string_view text) {
  std::ofstream file(staging_ / name, std::ios::binary);
  file << text;
  file.close();
  if (!file && error_.empty()) error_ = fmt::format("{} could not be written completely", (path_ / name).string());
  names_.emplace_back(name);
}

void OutputFolder::copy(const std::filesystem::path& file) {
  std::error_code error;
  std::filesystem::copy_file(file, staging_ / file.filename(), error);
  if (error && error_.empty())
    error_ = fmt::format("{} cannot be written: {}", (path_ / file.filename()).string(), error.message());
  names_.push_back(file.filename());
}

tl::expected<void, std::string> OutputFolder::finish() {
  if (!error_.empty()) return tl::unexpected(error_);
  std::error_code error;
  for (const std::filesystem::path& name : names_)
    if (std::filesystem::is_directory(path_ / name, error))
      return tl::unexpected(fmt::format("{} cannot be written: it is a folder", (path_ / name).string()));
  for (const std::filesystem::path& name : names_) {
    std::filesystem::rename(staging_ / name, path_ / name, error);
    if (error) return tl::unexpected(fmt::format("{} cannot be written: {}", (path_ / name).string(), error.message()));
  }
  created_.clear();
  return {};
}

}  // namespace orrery::cli
