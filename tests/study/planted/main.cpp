// Measures the fuzzer on the planted bugs and prints the table of results/planted-bugs.md.
#include <algorithm>
#include <cstdio>
#include <exception>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "study/planted/measurement.h"

namespace orrery::planted {

namespace {

constexpr int kBelowTarget = 1, kBadInput = 2, kBug = 3;
constexpr std::size_t kFoundPercentMin = 90;
constexpr double kMedianFaultsMax = 2;

void print_row(const Bug& bug, const Measurement& measured) {
  fmt::print("| {} | `{}`: {} | ", bug.pattern, bug.id, bug.description);
  if (const auto& example = measured.example)
    fmt::print("`{}` | {} | {:.1f} | {:.1f} | {} → {} | {} → {} | {} |\n", example->failure.name, measured.runs,
               measured.search_seconds, measured.shrink_seconds, example->before.faults, example->after.faults,
               example->before.nodes, example->after.nodes, to_text(example->after.run_for));
  else
    fmt::print("**missed** | {} | {:.1f} | | | | |\n", measured.runs, measured.search_seconds);
}

double median(std::vector<std::size_t> values) {
  if (values.empty()) return 0;
  std::ranges::sort(values);
  return static_cast<double>(values[(values.size() - 1) / 2] + values[values.size() / 2]) / 2;
}

int measure_all(const std::vector<const Bug*>& chosen, const Budget& budget, bool shows_examples, bool has_aims) {
  fmt::print("| Pattern | Bug | Finding | Runs | Search, s | Shrinking, s | Faults | Nodes | Shrunk run |\n");
  fmt::print("|---|---|---|--:|--:|--:|--:|--:|--:|\n");
  std::vector<std::size_t> faults;
  std::size_t false_alarms = 0;
  for (const Bug* bug : chosen) {
    std::fflush(stdout);
    const auto measured = measure(*bug, budget);
    if (!measured) {
      fmt::print(stderr, "{}: {}", bug->id, measured.error());
      return kBug;
    }
    print_row(*bug, *measured);
    if (const auto& example = measured->example) {
      faults.push_back(example->after.faults);
      if (shows_examples) fmt::print("\n{}\n", example->scenario.text);
    }
    if (measured->false_alarm.empty()) continue;
    ++false_alarms;
    fmt::print(stderr, "{}: without the bug, {}\n", bug->id, measured->false_alarm);
  }
  fmt::print("\nFound {} of {} bugs. Median faults after shrinking: {}. Findings without a bug: {}.\n", faults.size(),
             chosen.size(), median(faults), false_alarms);
  const bool finds_enough = 100 * faults.size() >= kFoundPercentMin * chosen.size();
  const bool shrinks_enough = budget.shrink_runs == 0 || median(faults) <= kMedianFaultsMax;
  const bool meets_aims = !has_aims || (finds_enough && shrinks_enough);
  return meets_aims && false_alarms == 0 ? 0 : kBelowTarget;
}

int run_command(int argc, char** argv) {
  CLI::App app(
      "Measures the fuzzer on planted bugs. Exits with 1 if it finds fewer than 90%, if the median shrunk case has "
      "more than two faults, or if unmodified nodes give a finding.",
      "orrery sweep planted");
  std::vector<std::string> known, names;
  for (const Bug& bug : bugs()) {
    if (std::ranges::count(known, bug.pattern) == 0) known.emplace_back(bug.pattern);
    known.emplace_back(bug.id);
  }
  Budget budget;
  bool shows_examples = false, has_aims = true;
  app.add_option("bugs", names, "Bugs or patterns; by default all")->check(CLI::IsMember(known).description(""));
  auto* seconds = app.add_option("--seconds", budget.seconds, "CPU seconds of search for each bug")
                      ->check(CLI::PositiveNumber)
                      ->capture_default_str();
  const CLI::Range count(1, 1'000'000'000);
  app.add_option("--runs", budget.runs, "Runs for each bug, instead of --seconds")->check(count)->excludes(seconds);
  app.add_option("--seed", budget.first_seed, "Seed of the first run")->check(count)->capture_default_str();
  app.add_flag_callback("--no-shrink", [&] { budget.shrink_runs = 0; }, "Only search");
  app.add_flag("--show", shows_examples, "Print each shrunk scenario");
  app.add_flag_callback("--no-aims", [&] { has_aims = false; }, "Fail only for a finding without a bug");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kBadInput;
  }
  std::vector<const Bug*> chosen;
  for (const Bug& bug : bugs())
    if (names.empty() || std::ranges::count(names, bug.id) + std::ranges::count(names, bug.pattern) > 0)
      chosen.push_back(&bug);
  return measure_all(chosen, budget, shows_examples, has_aims);
}

}  // namespace

}  // namespace orrery::planted

int main(int argc, char** argv) {
  try {
    return orrery::planted::run_command(argc, argv);
  } catch (const std::exception& error) {
    std::fprintf(stderr, "%s\n", error.what());
    return orrery::planted::kBug;
  }
}
