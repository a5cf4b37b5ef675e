// The files of a report in a results folder.
#pragma once

#include <filesystem>
#include <string>

#include <tl/expected.hpp>

#include "base/output/output_folder.h"

namespace orrery::experiment {

// Its commit() also removes the charts and tables of the previous report that the new one lacks.
class ReportFiles : public output::OutputFolder {
 public:
  explicit ReportFiles(const std::filesystem::path& folder);
};

// Fails if a file of the user's has a name that every report needs, so that a batch can refuse before it runs.
tl::expected<void, std::string> check_report_folder(const std::filesystem::path& folder);

// These remove a report, so that it cannot pass for the result of a batch that does not finish. They leave edited
// files, and a folder to which another batch is writing. The first is true if it has removed the page.
tl::expected<bool, std::string> withdraw_report_page(const std::filesystem::path& folder);
tl::expected<void, std::string> withdraw_report_data(const std::filesystem::path& folder);  // the charts and tables

// The command shown on the report page in the folder, from the word after `orrery batch`; empty if there is none.
std::string reported_arguments(const std::filesystem::path& folder);

}  // namespace orrery::experiment
