#include "commands/gate/checks.h"

#include <cstdio>
#include <filesystem>

#include <fmt/format.h>

#include "commands/common/console.h"
#include "commands/common/file_kind.h"
#include "commands/export/named_output.h"
#include "output/junit.h"

namespace orrery::cli {

namespace {

output::JunitCase junit_case(const GateCheck& check) {
  using enum output::JunitCase::Result;
  auto result = check.code == ExitCode::failed ? failure : error;
  if (check.code == ExitCode::held) result = check.is_skipped ? skipped : passed;
  return {check.name, result, check.headline(), std::string(outcome_word(check.code)),
          check.replay.empty() ? check.message : fmt::format("{}\nreproduce: {}", check.message, check.replay)};
}

// In `run --junit *.yaml`, the shell makes the first scenario the value of the option.
tl::expected<void, std::string> check_replaceable(const std::string& path) {
  std::error_code ignored;
  const FileKind kind = std::filesystem::is_regular_file(path, ignored) ? kind_of(path) : FileKind::unknown;
  // A table is recognised only by its extension, so it may be an earlier report.
  if (kind == FileKind::unknown || kind == FileKind::table) return {};
  return tl::unexpected(
      fmt::format("--junit {} would replace a file that Orrery reads: choose another name, such as report.xml", path));
}

}  // namespace

ExitCode worst_code(const std::vector<CheckSuite>& suites) {
  ExitCode code = ExitCode::held;
  for (const CheckSuite& suite : suites)
    for (const GateCheck& check : suite.checks) code = worse(code, check.code);
  return code;
}

std::string_view outcome_word(ExitCode code) {
  constexpr std::string_view kWords[] = {"held", "failed", "error", "crashed", "undecided"};
  return kWords[static_cast<std::size_t>(code)];
}

std::filesystem::path resolved_path(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored);
}

tl::expected<void, std::string> check_junit_path(const std::string& path, const std::vector<std::string>& inputs) {
  // Opening and closing a pipe would end its reader.
  if (std::error_code ignored; path.empty() || std::filesystem::is_fifo(path, ignored)) return {};
  if (const auto file = open_output("--junit", path, inputs); !file) return tl::unexpected(file.error());
  return check_replaceable(path);
}

ExitCode write_junit(std::string_view command, const std::string& path, const std::vector<CheckSuite>& suites) {
  if (path.empty()) return ExitCode::held;
  std::vector<output::JunitSuite> report;
  for (const CheckSuite& suite : suites) {
    if (suite.checks.empty()) continue;
    report.push_back({suite.name});
    for (const GateCheck& check : suite.checks) report.back().cases.push_back(junit_case(check));
  }
  std::fflush(stdout);
  // The command itself may have put a run file there since the first check.
  const auto written = check_replaceable(path).and_then(
      [&] { return output::write_file(path, output::junit_xml(fmt::format("orrery {}", command), report)); });
  return written ? ExitCode::held : refuse(command, written.error());
}

}  // namespace orrery::cli
