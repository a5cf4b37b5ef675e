// Follows docs/project/development.md, and checks what that page says a declaration provides.
#include <string>
#include <vector>

#include <catch2/catch.hpp>

#include "apps/cli/cli_fixture.h"
#include "patterns/registry.h"
#include "run/composition/contracts.h"
#include "support/golden_text.h"

namespace orrery::test {

namespace {

const std::string kWithShedder = built_file("tests/apps/extension/orrery_with_shedder");

std::vector<std::string> blocks_of_page(const std::string& language) {
  const std::string page = file_text(ORRERY_SOURCE_DIR "/docs/project/development.md");
  const std::string fence = "```" + language + "\n";
  std::vector<std::string> blocks;
  for (std::size_t at = 0; (at = page.find(fence, at)) != std::string::npos;) {
    at += fence.size();
    blocks.push_back(page.substr(at, page.find("```", at) - at));
  }
  return blocks;
}

// Runs a command on the page's scenario, in which `text` is replaced.
Outcome on_scenario(const std::string& command, const std::string& text = {}, const std::string& replacement = {}) {
  std::string scenario = blocks_of_page("yaml").at(0);
  scenario.replace(scenario.find(text), text.size(), replacement);
  const ScenarioFile file(scenario);
  return run_command(kWithShedder, {command, file.path()});
}

std::string all_output(const Outcome& outcome) { return folded(outcome.out + outcome.err); }

}  // namespace

TEST_CASE("the page quotes the example as it is compiled") {
  const std::string source = file_text(ORRERY_SOURCE_DIR "/tests/apps/extension/load_shedder.cpp");
  const std::vector<std::string> blocks = blocks_of_page("cpp");
  CHECK(blocks.size() == 3);
  for (const std::string& block : blocks) CHECK_THAT(source, Catch::Contains(block));
}

TEST_CASE("the page's scenario holds, and the store behind the new kind is checked") {
  const Outcome run = on_scenario("run");
  INFO(run.out << run.err);
  CHECK(run.exit_code == 0);
  CHECK(on_scenario("run", "invariants: all", "invariants: linearizability").exit_code == 0);
  CHECK(on_scenario("run", "limit: 4", "limit: 4000").exit_code == 1);
}

TEST_CASE("the new kind's settings, calls and operations are validated") {
  const auto [text, replacement, error] = GENERATE(
      table<std::string, std::string, std::string>({{"limit: 4", "limit: 0", ":6:38"},
                                                    {"limit: 4", "limt: 4", "did you mean 'limit'"},
                                                    {"timeout: 500ms", "timeout: 500ms, times: 2", "exactly one call"},
                                                    {"data: key-value", "data: accounts", "its operations reach 'db'"},
                                                    {"request_shed", "request_shd", "did you mean 'request_shed'"}}));
  const Outcome outcome = on_scenario("validate", text, replacement);
  CHECK(outcome.exit_code == 2);
  CHECK_THAT(all_output(outcome), Catch::Contains(error));
}

TEST_CASE("the new kind has help and is in the schema") {
  const std::string help = all_output(run_command(kWithShedder, {"describe", "load-shedder"}));
  for (const char* part : {"Proxy that rejects requests", "Maximum number of requests in flight", "request_shed"})
    CHECK_THAT(help, Catch::Contains(part));
  CHECK(has(run_command(kWithShedder, {"schema"}).out, "\"load-shedder\""));
}

TEST_CASE("faults affect the new kind, or are reported", "[slow]") {
  check_faults_on(*find_node_kind("load-shedder"));
  CHECK_THAT(all_output(on_scenario("validate", "outage: gate", "skew: gate, by: 1s")), Catch::Contains("wall clock"));
}

TEST_CASE("the new kind passes the contract tests of its roles") {
  const NodeKind& shedder = *find_node_kind("load-shedder");
  GoldenBlocks outcomes;
  check_example(shedder, outcomes);
  check_health(shedder, outcomes);
  for (const NodeKind& other : node_kinds()) {
    INFO(other.name);
    if (other.server) CHECK(check_call(shedder, other, outcomes));
    if (other.caller && &other != &shedder) CHECK(check_call(other, shedder, outcomes));
  }
}

}  // namespace orrery::test
