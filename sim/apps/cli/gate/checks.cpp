#include "apps/cli/gate/checks.h"

#include <cstdio>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/dispatch/file_rules.h"
#include "apps/cli/dispatch/named_output.h"
#include "base/output/interrupt.h"
#include "base/output/junit.h"
#include "base/text/text_encoding.h"

namespace orrery::cli {

namespace {

output::JunitCase junit_case(const GateCheck& check) {
  using enum output::JunitCase::Result;
  auto result = check.code == ExitCode::failed ? failure : error;
  if (check.code == ExitCode::held) result = check.is_skipped ? skipped : passed;
  return {check.name, result, check.headline(), std::string(outcome_word(check.code)),
          check.replay.empty() ? check.message : fmt::format("{}\nreproduce: {}", check.message, check.replay)};
}

// A scenario that does not load has not named its inputs, and the command may have put a run file there.
tl::expected<void, std::string> check_replaceable(const std::string& path, ExitCode code) {
  if (path == kStandardOutput) return {};
  constexpr std::string_view kDatabase = "SQLite format 3";
  const std::string head = read_file_start(path, kDatabase.size()).value_or("");
  if (head != kDatabase && (code != ExitCode::bad_input || head.empty() || is_junit_report(path))) return {};
  return tl::unexpected(fmt::format("--junit {} would replace a file that is no report: choose another name", path));
}

}  // namespace

ExitCode worst_code(const std::vector<CheckSuite>& suites) {
  ExitCode code = ExitCode::held;
  for (const CheckSuite& suite : suites)
    for (const GateCheck& check : suite.checks) code = worse(code, check.code);
  return code;
}

std::string_view outcome_word(ExitCode code, bool is_unchecked) {
  if (code == ExitCode::held && is_unchecked) return verdict_text(Verdict::unchecked);
  constexpr std::string_view kWords[] = {"held", "failed", "error", "crashed", "undecided"};
  return kWords[static_cast<std::size_t>(code)];
}

ExitCode write_junit(std::string_view command, const std::string& path, const std::vector<CheckSuite>& suites) {
  if (path.empty()) return ExitCode::held;
  std::vector<output::JunitSuite> report;
  if (output::is_interrupted()) report.push_back(output::interruption_suite());
  for (const CheckSuite& suite : suites) {
    if (suite.checks.empty()) continue;
    report.push_back({suite.name});
    for (const GateCheck& check : suite.checks) report.back().cases.push_back(junit_case(check));
  }
  std::fflush(stdout);
  const auto written = check_replaceable(path, worst_code(suites)).and_then([&] {
    return write_output("--junit", path, output::junit_xml(fmt::format("orrery {}", command), report));
  });
  return written ? ExitCode::held : refuse(command, written.error());
}

}  // namespace orrery::cli
