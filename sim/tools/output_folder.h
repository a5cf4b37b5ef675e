// The folder that a command's -o names.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::cli {

// The files are written to a temporary folder inside it and take their places only at the end, so a failure leaves the
// folder as it was, or absent. Other files in it stay. Errors are one line.
class OutputFolder {
 public:
  explicit OutputFolder(std::filesystem::path path) : path_(std::move(path)) {}
  OutputFolder(const OutputFolder&) = delete;
  OutputFolder& operator=(const OutputFolder&) = delete;
  ~OutputFolder();

  tl::expected<void, std::string> open();
  void write(const std::string& name, std::string_view text);
  // Under the same name.
  void copy(const std::filesystem::path& file);
  // Reports the first error of `write` and `copy`.
  tl::expected<void, std::string> finish();

 private:
  std::filesystem::path path_, staging_;
  std::vector<std::filesystem::path> created_;  // innermost first
  std::vector<std::filesystem::path> names_;
  std::string error_;
};

}  // namespace orrery::cli
