// Batches and what they leave behind, as a user types and reads them.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "apps/cli/cli_fixture.h"
#include "support/traced_run.h"

using orrery::test::folded;
using orrery::test::orrery_command;
using orrery::test::Outcome;
using orrery::test::TemporaryFolder;

namespace {

Outcome elections(const std::string& out, const std::vector<std::string>& more,
                  const orrery::test::Environment& environment = {}) {
  std::vector<std::string> words{"batch",  "leader-election/first-election",
                                 "--set",  "run_for=1s",
                                 "--vary", "system.server.election_timeout=75ms..150ms,150ms..300ms",
                                 "--out",  out};
  words.insert(words.end(), more.begin(), more.end());
  return orrery_command(words, environment);
}

std::string content_of(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

}  // namespace

TEST_CASE("a batch answers in the terminal, and each of its runs can be run again to the same fingerprint") {
  const TemporaryFolder directory;
  const std::string results = directory.file("results");
  const Outcome answered = elections(results, {"--seeds", "1..8"});
  INFO(answered.err);
  CHECK(answered.exit_code == 0);
  CHECK_THAT(folded(answered.out), Catch::Contains("shorter with election_timeout 75ms..150ms than with 150ms..300ms"));
  for (const char* name : {"report.html", "figure-1.svg", "figure-2.svg", "summary.csv"})
    CHECK(std::filesystem::file_size(results + "/" + name) > 0);

  const std::string rows = content_of(results + "/runs.csv");
  CHECK(std::count(rows.begin(), rows.end(), '\n') == 17);
  const Outcome again = orrery_command({"rerun", results, "--level", "150ms..300ms", "--seed", "8", "--quiet"});
  CHECK(again.exit_code == 0);
  const std::size_t row = rows.find("150ms..300ms,150ms..300ms,8,held,");
  REQUIRE(row != std::string::npos);
  CHECK_THAT(again.out, Catch::Contains(rows.substr(row + 33, 32)));
}

TEST_CASE("with --json a batch tells every run once, those of earlier batches too") {
  const TemporaryFolder directory;
  const std::string results = directory.file("results");
  REQUIRE(elections(results, {"--seeds", "1..2", "--quiet"}).exit_code == 0);
  std::istringstream lines(elections(results, {"--seeds", "1..3", "--json"}).out);
  std::string line;
  std::getline(lines, line);
  const auto head = nlohmann::json::parse(line);
  CHECK(head["runs"] == 6);
  CHECK(head["levels"] == nlohmann::json{"75ms..150ms", "150ms..300ms"});
  std::vector<std::string> seen;
  while (std::getline(lines, line)) {
    const auto run = nlohmann::json::parse(line);
    CHECK(run["figures"].size() == head["measures"].size());
    seen.push_back(run["level"].get<std::string>() + std::to_string(run["seed"].get<int>()));
  }
  std::sort(seen.begin(), seen.end());
  CHECK(seen == std::vector<std::string>{"150ms..300ms1", "150ms..300ms2", "150ms..300ms3", "75ms..150ms1",
                                         "75ms..150ms2", "75ms..150ms3"});
}

TEST_CASE("what a batch cannot do is said in a line") {
  const TemporaryFolder directory;
  const std::string out = directory.file("results");
  const std::pair<std::vector<std::string>, std::string> slips[] = {
      {{"--seeds", "9..1"}, "--seeds needs FIRST..LAST"},
      {{"--part", "3/2"}, "--part needs K/N, such as 2/8, found '3/2'"},
      {{"--launcher", "slrum"}, "--launcher needs slurm, found 'slrum'"},
      {{"--launcher", "slurm", "--part", "1/2"}, "--part and --launcher contradict each other"},
      {{"--merge", directory.file("nowhere")}, "there are no results in " + directory.file("nowhere")},
      {{"--launcher", "slurm"}, "could not submit the job to Slurm"},
      {{"--measure", "latnecy of client"}, "latnecy"},
  };
  for (const auto& [words, why] : slips) {
    const Outcome refused = elections(out, words, {{"PATH", "/nowhere"}});
    CHECK(refused.exit_code == 2);
    CHECK_THAT(folded(refused.err), Catch::Contains(why));
  }
  CHECK_FALSE(std::filesystem::exists(directory.file("nowhere")));
}
