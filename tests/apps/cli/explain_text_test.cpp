#include "apps/cli/explain/explain_text.h"

#include <random>

#include <catch2/catch.hpp>

#include "base/text/words.h"

namespace orrery::cli {

namespace {

explain::Report wordy_report(std::size_t findings, std::size_t words_max, std::mt19937& random) {
  const auto prose = [&](std::string text) {
    for (std::size_t left = random() % words_max; left > 0; --left) text += " word";
    return text;
  };
  using enum explain::Line::Type;
  explain::Report report{"shop", ""};
  report.findings.resize(findings);
  for (explain::Explained& found : report.findings) {
    found.text = prose("Requests failed");
    found.lines = {{cause, prose("a crash")}, {how, prose("a wait")}, {helps, "more workers"}};
  }
  report.remedies.resize(3);
  for (explain::Remedy& remedy : report.remedies) {
    remedy = {"Retry", prose("Two attempts"), "9 → 0 failed", 0, prose("more load"), "lessons/retry", 2, 3};
    remedy.holds = prose("It cures the harm");
    remedy.option = prose(prose("--set a=b"));
  }
  report.rejected = {"a bulkhead"};
  report.summary = "9 runs.";
  return report;
}

}  // namespace

TEST_CASE("an explanation lists the remedies, and counts what it leaves out") {
  std::mt19937 random(1);
  explain::Report report = wordy_report(9, 1, random);
  report.remedies.resize(1);
  CHECK(explanation_text(report, "orrery run shop", {.rows_max = 15}) == R"(Requests failed
  cause    a crash
  how      a wait

1. Retry: 9 → 0 failed
   It cures the harm
  change   Two attempts
  price    more load
           --set a=b

9 runs.
--all also shows 8 findings, 1 rejected change.
To apply a remedy, add: --apply 1 -o repaired.yaml
To repeat a run, add its options to: orrery run shop
)");
}

TEST_CASE("any explanation fits 40 lines, and --all has the rest") {
  std::mt19937 random(1);
  for (std::size_t size = 1; size < 60; ++size) {
    const explain::Report report = wordy_report(1 + size % 7, size, random);
    const std::string text = explanation_text(report, "orrery run shop", {});
    INFO(text);
    CHECK(std::ranges::count(text, '\n') <= 40);
    for (const std::string_view line : parts_between(text, "\n"))
      CHECK((columns(line) <= 80 || line.find("--set") != std::string_view::npos));
    for (const char* part : {"a crash", "a wait", "1. Retry", "--apply"}) CHECK(text.find(part) != std::string::npos);
    const std::string all = explanation_text(report, "orrery run shop", {.shows_all = true});
    for (const char* part : {report.remedies[2].option.c_str(), "a bulkhead", "lessons/retry"})
      CHECK(all.find(part) != std::string::npos);
  }
}

}  // namespace orrery::cli
