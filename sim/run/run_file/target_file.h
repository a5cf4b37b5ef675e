// The path that a run file is to be written to.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <utility>

#include <tl/expected.hpp>

namespace orrery::run_file {

// Where a run is recorded until it replaces the recording at `path`.
inline std::filesystem::path partial_path(std::filesystem::path path) { return path += ".partial"; }

// The right to write a run file: nobody else writes there as long as this lives. An earlier recording stays intact
// until publish(); any other file is in the way.
class TargetFile {
 public:
  // An empty file at path(). The error is one line that names the path.
  static tl::expected<TargetFile, std::string> claim(const std::filesystem::path& path) { return claim(path, true); }
  TargetFile(TargetFile&& other) noexcept;
  TargetFile& operator=(TargetFile&&) = delete;
  ~TargetFile();

  const std::filesystem::path& path() const { return path_; }
  bool is_replacement() const { return earlier_ != nullptr; }
  // From now on the file outlasts this, unless it is a replacement.
  void keep() { is_kept_ = !is_replacement(); }
  // Gives the complete and closed database its final name. The error is one line.
  tl::expected<void, std::string> publish();

 private:
  TargetFile(std::filesystem::path path, int lock) : path_(std::move(path)), lock_(lock) {}
  static tl::expected<TargetFile, std::string> claim(const std::filesystem::path& path, bool keeps_earlier);

  std::filesystem::path path_;
  int lock_;  // the file, open and locked
  bool is_kept_ = false;
  std::unique_ptr<TargetFile> earlier_;
};

}  // namespace orrery::run_file
