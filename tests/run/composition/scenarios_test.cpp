// The scenario files beside this test: each holds what it expects, unless its first line says otherwise:
//   # refused: WORDS      validation refuses it with these words
//   # undecided: WORDS    the verdict is undecided, and a finding has these words
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include <catch2/catch.hpp>

#include "run/composition/observed_run.h"
#include "support/locations.h"

namespace orrery::test {

namespace {

void check_folder(const std::string& name) {
  namespace fs = std::filesystem;
  const std::set<fs::path> files(fs::directory_iterator(ORRERY_SOURCE_DIR "/tests/run/composition/" + name), {});
  REQUIRE_FALSE(files.empty());
  for (const fs::path& file : files) {
    std::ostringstream content;
    content << std::ifstream(file).rdbuf();
    const std::string text = content.str(), head = text.substr(0, text.find('\n'));
    const std::string words = head.substr(head.find(": ") + 2);
    INFO(file);
    const ObservedRun run = observe(text);
    INFO(run.refusal << verdict_details(run.result));
    if (head.starts_with("# refused")) {
      CHECK(run.refusal.find(words) != std::string::npos);
    } else if (head.starts_with("# undecided")) {
      CHECK(verdict_of(run.result) == Verdict::undecided);
      CHECK(verdict_details(run.result).find(words) != std::string::npos);
    } else {
      CHECK(run.refusal.empty());
      CHECK(verdict_of(run.result) == Verdict::held);
    }
  }
}

}  // namespace

TEST_CASE("the regression cases of composed systems hold", "[slow]") { check_folder("cases"); }

TEST_CASE("the pairs of patterns work or are refused (long)") { check_folder("pairs"); }

TEST_CASE("data invariants apply end to end, or say why not") { check_folder("verdicts"); }

}  // namespace orrery::test
