// `./orrery published`: runs the shipped experiment files and the key placement tests.
#include <algorithm>
#include <array>
#include <cstdio>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "published/custom_election.h"
#include "published/measurement.h"
#include "study/experiment/planning/experiment_file.h"
#include "support/run_tests.h"

using namespace orrery;
using namespace orrery::published;

namespace {

constexpr int kMissed = 1, kBadInput = 2, kBug = 3;
constexpr std::uint64_t kDefaultTrials = 1000;  // corresponds to the seed counts in the experiment files

struct Options {
  std::uint64_t trials = kDefaultTrials;
  std::uint64_t seed = 1;
  std::string only;
  std::vector<std::string> settings;

  bool includes(std::string_view part) const { return only.empty() || only == part; }
  experiment::Seeds seeds(std::uint64_t count) const { return {seed, seed + count - 1}; }
};

std::string settings_help() {
  std::string text = "Paths for --set, with their defaults:\n";
  for (const Parameter& parameter : election_parameters)
    text += fmt::format("  {:<18}{:<24}{}\n", parameter.path, parameter.default_text, parameter.help);
  return text;
}

int fail(int code, const std::string& error) {
  fmt::print(stderr, "orrery published: {}\n", error);
  return code;
}

int run_experiment(const std::string& name, const Options& options) {
  auto planned = load_experiment(name);
  if (!planned) return fail(kBadInput, planned.error());
  const bool is_election = std::ranges::count(planned->levels.front().scenario.patterns, "leader-election") > 0;
  if (planned->published.empty() || !options.includes(is_election ? "elections" : "request-path")) return 0;
  std::uint64_t count = planned->seeds.count();
  if (is_election) count = (count * options.trials + kDefaultTrials - 1) / kDefaultTrials;
  planned->seeds = options.seeds(count);

  fmt::print("{} ({}, seeds {})\n", planned->title, name, seeds_text(planned->seeds));
  std::fflush(stdout);
  const auto result = measure(*planned);
  if (!result) return fail(kBug, result.error());
  fmt::print("{}\n", comparison_table(*planned, result->summary));
  return meets_published(*planned, result->summary) ? 0 : kMissed;
}

// The only test cases linked into this program are those of placement_test.cpp.
int run_placement_tests(char* program) {
  fmt::print("Sharding: key placement\n");
  std::string show_passed = "--success", reporter = "--reporter=compact";
  std::array arguments{program, show_passed.data(), reporter.data()};
  return test::run_tests(static_cast<int>(arguments.size()), arguments.data()) == 0 ? 0 : kMissed;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Compares simulated results with published values.", "./orrery published");
  Options options;
  app.add_option("--trials", options.trials,
                 "Leader crashes per timeout range; the other election experiments scale with it (default: 1000)")
      ->check(CLI::Range(1, 1'000'000))
      ->type_name("N");
  app.add_option("--seed", options.seed, "First seed of each experiment (default: 1)")->type_name("N");
  app.add_option("--only", options.only, "Run only this part")
      ->check(CLI::IsMember({"elections", "request-path", "sharding"}))
      ->type_name("PART");
  app.add_option("--set", options.settings, "Run one custom election experiment instead; may be repeated")
      ->type_name("PATH=VALUE");
  app.footer(settings_help());
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : kBadInput;
  }
  if (!options.settings.empty()) {
    const auto summary = run_custom_election(options.settings, options.seeds(options.trials));
    if (!summary) return fail(kBadInput, summary.error());
    fmt::print("{}\n", *summary);
    return 0;
  }
  int code = 0;
  for (const std::string& name : experiment::experiment_names()) code = std::max(code, run_experiment(name, options));
  if (options.includes("sharding")) code = std::max(code, run_placement_tests(argv[0]));
  return code;
}
