// Replaces the files of a report without touching anything that the user created or edited. The folder's manifest,
// `.orrery-files`, lists the digest of each file that Orrery wrote. Names that start with `.orrery-` are reserved.
#pragma once

#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace orrery::experiment {

class ReportFiles {
 public:
  explicit ReportFiles(std::filesystem::path folder) : folder_(std::move(folder)) {}
  ReportFiles(const ReportFiles&) = delete;
  ReportFiles& operator=(const ReportFiles&) = delete;
  ~ReportFiles();

  // Starts the next file, such as "runs.csv". Nothing is visible before commit().
  void add(const std::string& name, std::string_view text = {});
  // Appends to the file that was added last.
  void append(std::string_view text);
  // Installs the files and removes those of the previous report that this one lacks. Changes nothing if a file of the
  // user's is in the way. The error is one line.
  tl::expected<void, std::string> commit();

 private:
  void close_file();

  std::filesystem::path folder_;
  std::vector<std::string> names_;
  std::ofstream file_;
  std::string error_;
};

// Fails if a file of the user's has a name that every report needs, so that a batch can refuse before it runs.
tl::expected<void, std::string> check_report_folder(const std::filesystem::path& folder);

// The command shown on the report page in the folder, from the word after `orrery batch`; empty if there is none.
std::string reported_arguments(const std::filesystem::path& folder);

}  // namespace orrery::experiment
