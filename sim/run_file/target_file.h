// The path that a run file is to be written to.
#pragma once

#include <filesystem>
#include <string>
#include <utility>

#include <tl/expected.hpp>

namespace orrery::run_file {

// The right to write a run file: nobody else writes there as long as this lives. A run file that is there already gives
// way, and stays whole for whoever reads it at that moment; any other file is in the way.
class TargetFile {
 public:
  // An empty file at `path`. The error is one line that names the path.
  static tl::expected<TargetFile, std::string> claim(const std::filesystem::path& path);
  TargetFile(TargetFile&& other) noexcept;
  TargetFile& operator=(TargetFile&&) = delete;
  ~TargetFile();

  // From now on the file outlasts this; otherwise it goes with it.
  void keep() { is_kept_ = true; }

 private:
  TargetFile(std::filesystem::path path, int lock) : path_(std::move(path)), lock_(lock) {}

  std::filesystem::path path_;
  int lock_;  // the file, open and locked
  bool is_kept_ = false;
};

}  // namespace orrery::run_file
