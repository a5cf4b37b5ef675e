// What `orrery fuzz` and `orrery shrink` show while they work, and what they leave behind.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "apps/cli/common/progress_line.h"
#include "apps/cli/dispatch/named_output.h"
#include "apps/cli/fuzz/command_fuzz.h"
#include "study/fuzz/report.h"

namespace orrery::cli {

class FuzzOutput {
 public:
  // The references must outlive it.
  FuzzOutput(std::string_view command, const FailureOptions& options, const ScenarioText& text);

  // Before the work, so that a mistake costs no search. The error is one line.
  tl::expected<void, std::string> check_destinations();
  // `total` is 0 if the search has a time limit.
  void show_search(const fuzz::Report& report, std::uint64_t total);
  void show_shrinking(const fuzz::Failure& failure, std::size_t runs);
  void clear_progress() { line_.clear(); }
  // Writes the group's example, if it has one.
  void save(const fuzz::VariantReport& variant, const fuzz::FailureGroup& group);
  // `originals` is as in ReportContext.
  ExitCode conclude(const fuzz::Report& report, std::map<std::string, Finding> originals = {});

 private:
  std::string name_of(const fuzz::VariantReport& variant, const fuzz::FailureGroup& group) const;

  const std::string_view command_;
  const FailureOptions& options_;
  const ScenarioText& text_;
  ProgressLine line_;
  std::map<std::string, tl::expected<std::filesystem::path, std::string>> saved_;  // by name_of()
  std::optional<output::OutputFile> junit_;
};

}  // namespace orrery::cli
