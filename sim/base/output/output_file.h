// A file that the user named outright, and that Orrery may therefore replace. For names that Orrery chooses, see
// output_folder.h.
#pragma once

#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/output/temporary.h"

namespace orrery::output {

// A regular file is replaced whole at finish(), with its permissions, or not at all. A symbolic link is followed. A
// pipe or a device is written to directly. Errors are one line.
class OutputFile {
 public:
  static tl::expected<OutputFile, std::string> open(const std::filesystem::path& path);
  // Passes the text to a function instead, such as one that prints it.
  explicit OutputFile(void (*print)(std::string_view text)) : print_(print) {}

  void write(std::string_view text);
  tl::expected<void, std::string> finish();

 private:
  struct Close {
    void operator()(std::FILE* file) const { std::fclose(file); }
  };

  void (*print_)(std::string_view text);
  std::filesystem::path path_;      // as it was given
  std::filesystem::path replaced_;  // the regular file that it leads to; empty if it is written to directly
  Temporary staged_;
  std::unique_ptr<std::FILE, Close> file_;
  int error_ = 0;  // errno of the first failure
};

tl::expected<void, std::string> write_file(const std::filesystem::path& path, std::string_view content);

}  // namespace orrery::output
