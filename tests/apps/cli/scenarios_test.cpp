// Every scenario that `orrery list` shows: it holds, and it runs as it ran when it was reviewed.
#include <algorithm>
#include <filesystem>
#include <map>
#include <regex>
#include <set>
#include <sstream>
#include <string>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "support/command.h"
#include "support/golden_text.h"
#include "support/suite.h"
#include "support/test_part.h"

namespace {

using orrery::test::Outcome;
using orrery::test::run_command;

const std::string kFolder = ORRERY_SOURCE_DIR "/scenarios/";

// Those of the folder that this process tests.
std::set<std::string> shipped() {
  std::set<std::string> names;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(kFolder + orrery::test::test_part()))
    if (entry.path().extension() == ".yaml" && entry.path().stem().extension() != ".experiment")
      names.insert(std::filesystem::relative(entry.path(), kFolder).replace_extension().string());
  REQUIRE_FALSE(names.empty());
  return names;
}

// Lines fit, and the story has no start-up lines, quoted ids, wrong plurals or long runs of one sentence.
void check_readable(const std::string& out) {
  static const std::regex kStoryLine(R"( +[0-9]+\.[0-9]{3} s  \S+ +(.*))");
  static const std::regex kOdd(
      R"re(^starts(:| \()|"|must wait|be served|only 0 |[^0-9.]1 (event|vote|write|time|operation)s\b)re");
  static const std::regex kNumber("[0-9]+");
  std::istringstream lines(out);
  std::string previous;
  int repeats = 0;
  for (std::string line; std::getline(lines, line);) {
    INFO(line);
    if (!line.starts_with("Causes")) CHECK(line.size() <= 100);  // a command is never wrapped
    std::smatch match;
    if (!std::regex_match(line, match, kStoryLine)) continue;
    CHECK_FALSE(std::regex_search(match.str(1), kOdd));
    const std::string masked = std::regex_replace(line.substr(13), kNumber, "#");
    repeats = masked == previous ? repeats + 1 : 0;
    previous = masked;
    CHECK(repeats < 6);
  }
}

}  // namespace

// One file a pattern: its scenarios with their variants, and their fingerprints at seed 1. A change of one is a
// reviewed change.
TEST_CASE("every shipped scenario runs as it ran when it was reviewed", "[.fingerprints]") {
  std::map<std::string, std::string> pinned;
  for (const std::string& name : orrery::test::sample(shipped(), 3)) {
    const Outcome outcome = run_command(ORRERY_PROGRAM, {"run", name, "--json"});
    INFO(name << ": " << outcome.err);
    CHECK(outcome.exit_code == 0);
    const auto json = nlohmann::json::parse(outcome.out, nullptr, false);
    REQUIRE(json.is_object());
    const std::size_t slash = name.find('/');
    for (const auto& run : json["runs"]) {
      const std::string variant = run["variant"];
      pinned[name.substr(0, slash)] += name.substr(slash + 1) + (variant.empty() ? "" : " " + variant) + " " +
                                       run["fingerprint"].get<std::string>() + "\n";
    }
  }
  for (const auto& [pattern, fingerprints] : pinned) {
    const std::string golden = ORRERY_SOURCE_DIR "/tests/apps/cli/golden/fingerprints/" + pattern + ".txt";
    if (!orrery::test::is_quick_suite()) orrery::test::check_golden_text(golden, fingerprints);
    std::istringstream lines(fingerprints);
    for (std::string line; std::getline(lines, line);)
      CHECK_THAT(orrery::test::file_text(golden), Catch::Contains(line));
  }
}

TEST_CASE("every shipped scenario holds what it expects at a second seed, and says what came of it on one screen",
          "[.other-seeds]") {
  for (const std::string& name : orrery::test::sweep_of(shipped(), 1)) {
    const Outcome outcome = run_command(ORRERY_PROGRAM, {"run", name, "--seed", "2"});
    INFO("orrery run " << name << " --seed 2\n" << outcome.out << outcome.err);
    CHECK(outcome.exit_code == 0);
    check_readable(outcome.out);
    const std::string last_line_of_story = "  the run ends\n";
    const std::size_t at = outcome.out.rfind(last_line_of_story);
    REQUIRE(at != std::string::npos);
    const std::string end = outcome.out.substr(at + last_line_of_story.size());
    CHECK(std::count(end.begin(), end.end(), '\n') <= 40);
    CHECK(end.find("Nothing was measured") == std::string::npos);
    CHECK(end.find("ended too early") == std::string::npos);
  }
}

TEST_CASE("the first trip can be counted by hand at any of twenty seeds (sampled)") {
  for (std::uint64_t seed = 1; seed <= orrery::test::last_seed(20); ++seed) {
    const Outcome outcome =
        run_command(ORRERY_PROGRAM, {"run", "circuit-breaker/first-trip", "--quiet", "--seed", std::to_string(seed)});
    INFO("seed " << seed << "\n" << outcome.out << outcome.err);
    CHECK(outcome.exit_code == 0);
  }
}
