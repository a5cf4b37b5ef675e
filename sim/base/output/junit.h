// JUnit XML for CI services. It uses only what both the schema of Jenkins's xUnit plugin (junit-10.xsd) and GitLab's
// parser (lib/gitlab/ci/parsers/test/junit.rb) accept. It has no times, so equal results give equal files.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::output {

struct JunitCase {
  enum class Result : std::uint8_t { passed, skipped, failure, error };

  std::string name;
  Result result = Result::passed;
  std::string message = {};  // one line; for a passed case it becomes the standard output
  std::string type = {};     // of a failure or an error
  std::string details = {};  // the full text; empty: the message
};

struct JunitSuite {
  std::string name;  // also gives the class name of its cases
  std::vector<JunitCase> cases = {};
};

// It belongs first in the report of a command that was interrupted, which must not pass.
JunitSuite interruption_suite();

// `name` is that of the command, such as "orrery run".
// All texts are escaped here. A repeated name gets a number, as in "name (2)", because GitLab drops duplicates.
std::string junit_xml(std::string_view name, const std::vector<JunitSuite>& suites);

}  // namespace orrery::output
