// Checks the shipped experiments against the published values and tolerances in their files.
#include <map>

#include <catch2/catch.hpp>

#include "published/measurement.h"
#include "study/experiment/planning/experiment_file.h"
#include "support/command.h"
#include "support/test_part.h"

namespace orrery::published {

const std::string kPublished = test::built_file("tests/published/orrery_published");

TEST_CASE("every shipped experiment meets its published values", "[.experiment]") {
  // Expensive experiments use fewer seeds here, at unchanged tolerances.
  // If a model change causes a narrow miss, run the whole experiment to rule out sampling error.
  const std::map<std::string, std::uint64_t> seed_counts{
      {"catch-up", 40},  {"first-timeout", 40}, {"four-servers", 4},  {"half-open-breaker", 20},
      {"hedging", 1},    {"jitter", 150},       {"metastable", 1},    {"projector", 6},
      {"queues", 8},     {"staleness", 1},      {"tail-at-scale", 3}, {"throttling", 1},
      {"two-choices", 1}};
  auto planned = load_experiment(test::test_part());
  if (!planned) FAIL(planned.error());
  REQUIRE_FALSE(planned->published.empty());
  if (const auto count = seed_counts.find(planned->name); count != seed_counts.end())
    planned->seeds = {planned->seeds[0], planned->seeds[0] + count->second - 1};
  const auto result = measure(*planned);
  if (!result) FAIL(result.error());
  INFO(comparison_table(*planned, result->summary));
  CHECK(meets_published(*planned, result->summary));
}

TEST_CASE("a model with the wrong jitter misses the published values", "[slow]") {
  auto planned = load_experiment("experiments/jitter").value();
  planned.seeds = {1, 10};
  // Ten seeds are enough for the call counts, but not for the completion times.
  std::erase_if(planned.published, [&](const experiment::Published& value) {
    return value.measure != 0 || planned.levels[value.level].name != "full";
  });
  CHECK(meets_published(planned, measure(planned).value().summary));
  REQUIRE(planned.levels.back().name == "decorrelated");
  planned.levels[planned.published.at(0).level].scenario = planned.levels.back().scenario;
  planned.levels.pop_back();
  CHECK_FALSE(meets_published(planned, measure(planned).value().summary));
}

TEST_CASE("the published command selects a part and exits with 1 on a miss", "[slow]") {
  const auto outcome = test::run_command(kPublished, {"--only", "elections", "--trials", "2", "--seed", "7"});
  CHECK(outcome.exit_code == 1);
  CHECK_THAT(outcome.out, Catch::Contains("election-timeouts, seeds 7..8") && !Catch::Contains("jitter"));
  CHECK(test::run_command(kPublished, {"--only", "everything"}).exit_code == 2);
}

TEST_CASE("the published command runs a custom election experiment") {
  const auto run = [](std::vector<std::string> settings) {
    settings.insert(settings.begin(), {"--trials", "3", "--set"});
    return test::run_command(kPublished, settings);
  };
  CHECK_THAT(
      run({"servers=3", "ineligible=0", "heartbeat=20ms", "one_way=1ms", "candidate_disk=1ms", "voter_disk=0ms"}).out,
      Catch::Matchers::StartsWith("3 trials, 3 elected"));
  CHECK_THAT(run({"election_timeout=150ms..150ms", "limit=2s"}).out,
             Catch::Matchers::StartsWith("3 trials, 0 elected") && Catch::Contains("3 with a split vote") &&
                 Catch::Contains("mean 2.00 s"));
  for (const char* invalid : {"servers", "colour=red", "servers=0", "ineligible=5"})
    CHECK(run({invalid}).exit_code == 2);
}

}  // namespace orrery::published
