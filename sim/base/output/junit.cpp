#include "base/output/junit.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/text/safe_text.h"

namespace orrery::output {

namespace {

std::string unique_attribute(const std::string& name, std::set<std::string>& taken) {
  const std::string escaped = xml_text(single_line(name));
  std::string unique = escaped;
  for (int number = 2; !taken.insert(unique).second; ++number) unique = fmt::format("{} ({})", escaped, number);
  return unique;
}

// Jenkins takes what follows the last dot as the class, and the rest as its package. GitLab keeps one case of each
// class and name from all reports of a job, so the package is the command.
std::string class_name(std::string command, std::string suite) {
  for (const std::string_view ending : {".yaml", ".yml", ".json"})
    for (std::size_t at = 1; (at = suite.find(ending, at)) != std::string::npos; ++at)
      if (const std::size_t end = at + ending.size(); end == suite.size() || suite[end] == ' ')
        suite.erase(at, ending.size());
  std::ranges::replace(suite, '.', '_');
  std::ranges::replace(command, ' ', '.');
  return fmt::format("{}.{}", command, suite);
}

// Jenkins shows the attribute `message`, and GitLab the text of the element.
std::string result_xml(const JunitCase& test) {
  using enum JunitCase::Result;
  const std::string text = xml_text(test.details.empty() ? test.message : test.details);
  if (test.result == passed) return text.empty() ? "" : fmt::format("<system-out>{}</system-out>", text);
  if (test.result == skipped) return fmt::format(R"(<skipped message="{}">{}</skipped>)", xml_text(test.message), text);
  return fmt::format(R"(<{0} type="{1}" message="{2}">{3}</{0}>)", test.result == error ? "error" : "failure",
                     xml_text(test.type), xml_text(test.message), text);
}

std::string suite_xml(const std::string& name, const std::string& test_class, const std::vector<JunitCase>& cases) {
  using enum JunitCase::Result;
  const auto count = [&](JunitCase::Result result) { return std::ranges::count(cases, result, &JunitCase::result); };
  std::string xml = fmt::format("  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"{}\">\n",
                                name, cases.size(), count(failure), count(error), count(skipped));
  std::set<std::string> names;
  for (const JunitCase& test : cases)
    xml += fmt::format("    <testcase classname=\"{}\" name=\"{}\">{}</testcase>\n", test_class,
                       unique_attribute(test.name, names), result_xml(test));
  return xml + "  </testsuite>\n";
}

}  // namespace

JunitSuite interruption_suite() {
  return {"orrery",
          {{"the command completes", JunitCase::Result::error, "it was interrupted, so these results are partial",
            "interrupted"}}};
}

std::string junit_xml(std::string_view name, const std::vector<JunitSuite>& suites) {
  std::string xml =
      fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"{}\">\n", xml_text(name));
  std::set<std::string> names, classes;
  for (const JunitSuite& suite : suites)
    xml += suite_xml(unique_attribute(suite.name, names),
                     unique_attribute(class_name(std::string(name), suite.name), classes), suite.cases);
  return xml + "</testsuites>\n";
}

}  // namespace orrery::output
