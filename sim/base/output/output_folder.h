// Writes files whose names Orrery chooses. It replaces or removes only a file that Orrery wrote and nobody has edited
// since: each folder's manifest, `.orrery-files`, lists their digests. Names that start with `.orrery-` are reserved.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

#include "base/output/temporary.h"

namespace orrery::output {

using Manifest = std::set<std::pair<std::string, std::string>>;  // file name, digest

// Recognises what a release wrote before it kept a manifest for such files.
struct ReleasedFiles {
  // The files of a folder without a manifest that count as Orrery's and unedited.
  Manifest (*manifest_of)(const std::filesystem::path& folder) = nullptr;
  // Whether a file that no manifest lists looks like Orrery's. It may have been edited, so it is kept as NAME.old.
  bool (*resembles)(std::string_view content) = nullptr;
};

// From now on, no OutputFolder of this process replaces or removes this file, even if Orrery wrote it.
void keep_input(const std::filesystem::path& file);

// Names are relative to the folder and may lead into subfolders. Nothing is visible before commit(), and the folder is
// created only then. Errors are one line.
class OutputFolder {
 public:
  explicit OutputFolder(std::filesystem::path path, ReleasedFiles released = {});
  OutputFolder(const OutputFolder&) = delete;
  OutputFolder& operator=(const OutputFolder&) = delete;
  ~OutputFolder();

  const std::filesystem::path& path() const { return path_; }
  // Fails if the folder cannot be written or a file of the user's has one of these names. Call it before long work.
  tl::expected<void, std::string> check(const std::vector<std::string>& names = {});
  // `name`, or if a file of the user's has it, the first of "stem-2.ext", "stem-3.ext" ... that can be written.
  std::string free_name(const std::string& name);
  // Waits for other processes that write here, and keeps them waiting while this object lives. Call it before reading a
  // file in order to update it. It creates the folder.
  void lock();

  // Starts the next file; append() continues it.
  void add(const std::string& name, std::string_view text = {});
  void append(std::string_view text);
  void copy(const std::string& name, const std::filesystem::path& source);
  // At commit(), removes the unedited files of this subfolder that `is_outdated` accepts and that were not added.
  void remove(const std::string& subfolder, const std::function<bool(std::string_view name)>& is_outdated);
  // At commit(), a file that `is_kept` accepts is copied below this subfolder before it is removed or changed.
  void keep_earlier(std::filesystem::path subfolder, std::function<bool(const std::filesystem::path& name)> is_kept);
  // Changes nothing if a file of the user's is in the way. Call it once.
  tl::expected<void, std::string> commit();

 private:
  enum class Owner : std::uint8_t { nobody, orrery, release, user };

  Manifest& manifest(const std::filesystem::path& subfolder);
  Owner owner_of(const std::filesystem::path& name);
  std::filesystem::path stage(const std::string& name);
  void close_file();
  std::error_code set_aside(const std::filesystem::path& name);
  bool write_manifest(const std::filesystem::path& subfolder);
  tl::expected<void, std::string> install(const std::map<std::filesystem::path, std::string>& digests);

  std::filesystem::path path_;
  ReleasedFiles released_;
  std::map<std::filesystem::path, Manifest> manifests_;            // by subfolder
  std::map<std::filesystem::path, std::filesystem::path> staged_;  // by name
  std::vector<std::pair<std::filesystem::path, std::function<bool(std::string_view)>>> removals_;
  std::filesystem::path earlier_;
  std::function<bool(const std::filesystem::path&)> is_kept_;
  Temporary staging_;
  std::ofstream file_;
  std::string open_name_, error_;
  int lock_ = -1;
};

}  // namespace orrery::output
