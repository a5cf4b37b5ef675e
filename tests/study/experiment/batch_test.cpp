// Batches of real runs: what they leave behind does not depend on how they came to their end.
#include "study/experiment/batch.h"

#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <iterator>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "run/run.h"
#include "scenario/loader.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/storage/stored_results.h"
#include "support/temporary_folder.h"

using namespace orrery;
using namespace orrery::experiment;

namespace {

namespace fs = std::filesystem;

Experiment elections(const Seeds& seeds, std::vector<std::string> measures = {"p50 election_time of server"}) {
  Question question;
  question.scenario = "leader-election/first-election";
  question.set = {{"run_for", "1s"}};
  question.vary = {{{"system.server.election_timeout"}, {{"75ms..150ms"}, {"150ms..300ms"}}}};
  question.measures = std::move(measures);
  question.seeds = seeds;
  auto experiment = plan(question);
  INFO((experiment ? "" : experiment.error()));
  REQUIRE(experiment.has_value());
  return *std::move(experiment);
}

bool goes_on(const Progress&, const Trial*) { return true; }

Summary run_all(const Experiment& experiment, const fs::path& folder, unsigned jobs = 2, const Limits& limits = {}) {
  auto store = Store::open(folder, experiment);
  REQUIRE(store.has_value());
  const auto seeds = run_batch(experiment, *store, {jobs, limits, goes_on});
  REQUIRE(seeds.has_value());
  REQUIRE(seeds->has_value());
  return summarise(experiment, *store);
}

std::string bytes_of(const fs::path& folder) {
  std::ifstream file(folder / kResultsFile, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

// Runs the batch in a process that kills itself after so many runs; whether it did.
bool run_and_kill(const Experiment& experiment, const fs::path& folder, std::size_t after) {
  const pid_t child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    auto store = Store::open(folder, experiment);
    if (store)
      static_cast<void>(run_batch(experiment, *store, {3, {}, [&](const Progress& progress, const Trial*) {
                                                         if (progress.done == after) std::raise(SIGKILL);
                                                         return true;
                                                       }}));
    ::_exit(store ? 0 : 1);
  }
  int status = 0;
  REQUIRE(::waitpid(child, &status, 0) == child);
  return WIFSIGNALED(status) && WTERMSIG(status) == SIGKILL;
}

}  // namespace

TEST_CASE("a batch that was killed ten times ends with the bytes of one that was not, whatever the jobs", "[slow]") {
  const Experiment experiment = elections({1, 15});
  const test::TemporaryFolder whole, killed;
  run_all(experiment, whole.path(), 1);
  for (std::size_t i = 0; i < 10; ++i) REQUIRE(run_and_kill(experiment, killed.path(), 1 + i % 3));
  // Nothing that was finished is done again.
  auto store = Store::open(killed.path(), experiment);
  REQUIRE(store.has_value());
  std::size_t kept = 0;
  static_cast<void>(run_batch(experiment, *store, {1, {}, [&](const Progress& progress, const Trial*) {
                                                     kept = progress.kept;
                                                     return false;
                                                   }}));
  CHECK(kept >= 19);
  store = tl::unexpected(std::string("closed"));
  run_all(experiment, killed.path(), 3);
  CHECK(bytes_of(killed.path()) == bytes_of(whole.path()));
}

TEST_CASE("no more seeds are run than the precision asks for, whatever the jobs and however often it was killed") {
  Experiment experiment = elections({1, 200});
  experiment.precision = 0.04;
  const test::TemporaryFolder whole, killed;
  const Summary summary = run_all(experiment, whole.path(), 2);
  CHECK(summary.figures[0][0].runs == 64);  // 32 seeds leave a doubt of more than 5%
  for (const LevelFigures& level : summary.figures[0])
    CHECK(level.mean.interval->high - level.mean.value <= 0.04 * level.mean.value);
  for (const std::size_t after : {5, 70}) REQUIRE(run_and_kill(experiment, killed.path(), after));
  run_all(experiment, killed.path(), 1);
  CHECK(bytes_of(killed.path()) == bytes_of(whole.path()));
}

TEST_CASE("a run that is killed from outside is run again, and leaves no trace") {
  const Experiment experiment = elections({1, 10});
  const test::TemporaryFolder whole, folder;
  run_all(experiment, whole.path());
  auto store = Store::open(folder.path(), experiment);
  REQUIRE(store.has_value());
  // When one has ended, the next is under way: the system could end it for want of memory.
  std::size_t killed = 0;
  const auto seeds =
      run_batch(experiment, *store, {2, {}, [&](const Progress& progress, const Trial*) {
                                       pid_t child = 0;
                                       std::ifstream(fmt::format("/proc/self/task/{}/children", ::getpid())) >> child;
                                       if (progress.done > 0 && child > 0 && killed < 3)
                                         killed += ::kill(child, SIGKILL) == 0 ? 1 : 0;
                                       return true;
                                     }});
  REQUIRE(seeds.has_value());
  CHECK(killed == 3);
  store = tl::unexpected(std::string("closed"));
  CHECK(bytes_of(folder.path()) == bytes_of(whole.path()));
}

TEST_CASE("parts that were run apart have the bytes of the whole once they are put together") {
  const Experiment experiment = elections({1, 5});
  const test::TemporaryFolder whole, parts[3], together;
  run_all(experiment, whole.path());
  auto all = Store::open(together.path(), experiment);
  REQUIRE(all.has_value());
  for (std::size_t part = 0; part < 3; ++part) {
    {
      auto store = Store::open(parts[part].path(), experiment);
      REQUIRE(store.has_value());
      REQUIRE(run_batch(experiment, *store, {2, {}, goes_on, {part, 3}}).has_value());
    }
    all->merge(parts[part].path(), experiment);
  }
  REQUIRE(
      run_batch(experiment, *all, {1, {}, [](const Progress& progress, const Trial*) { return progress.total == 0; }})
          ->has_value());
  CHECK(bytes_of(together.path()) == bytes_of(whole.path()));
}

TEST_CASE("more seeds and more measures add to what is there") {
  const test::TemporaryFolder folder;
  run_all(elections({1, 4}), folder.path());
  const Summary more = run_all(elections({1, 6}), folder.path());
  CHECK(more.runs == 12);
  CHECK(more.figures[0][1].runs == 6);
  const Summary other =
      run_all(elections({1, 6}, {"messages_delivered", "p50 election_time of server"}), folder.path());
  CHECK(other.figures[0][0].runs == 6);
  CHECK(other.figures[1][1].mean.value == more.figures[0][1].mean.value);
}

TEST_CASE("levels are compared seed by seed, and a difference is told from chance") {
  const test::TemporaryFolder folder;
  const Experiment experiment = elections({1, 20});
  const Summary summary = run_all(experiment, folder.path());
  const LevelFigures& longer = summary.figures[0][1];
  REQUIRE(longer.difference.has_value());
  CHECK(longer.comparisons.front().differs());
  CHECK(longer.difference->value == Approx(longer.mean.value - summary.figures[0][0].mean.value));
  CHECK_THAT(answer_text(experiment, summary, 0),
             Catch::Contains("shorter with election_timeout 75ms..150ms than with 150ms..300ms"));
}

TEST_CASE("a run that takes too long or too much memory is recorded with its seed, and the others go on", "[slow]") {
  Question question;
  question.scenario = "leader-election/first-election";
  question.vary = {{{"run_for"}, {{"1s"}, {"2000h"}}}};
  question.measures = {"messages_delivered"};
  question.seeds = {1, 2};
  const auto experiment = plan(question);
  REQUIRE(experiment.has_value());
  const test::TemporaryFolder folder;
  const Summary summary = run_all(*experiment, folder.path(), 2, {1, 0});
  CHECK(summary.figures[0][0].runs == 2);
  REQUIRE(summary.broken.size() == 2);
  CHECK(summary.broken[0].level == 1);
  CHECK(summary.broken[0].run.outcome == Trial::Outcome::stopped);
}

TEST_CASE("every run can be repeated from what is kept, to the same fingerprint") {
  const test::TemporaryFolder folder;
  run_all(elections({7, 8}), folder.path());
  const auto recorded = find_recorded(folder.path(), "150ms..300ms", 8);
  REQUIRE(recorded.has_value());
  const auto scenario =
      load_scenario_text(scenario_text_as(recorded->text, recorded->scenario), {recorded->variant, recorded->settings});
  REQUIRE(scenario.has_value());
  RunRequest request;
  request.seed = 8;
  const auto again = launch([&] { return run_scenario(*scenario, request); });
  REQUIRE(again.has_value());
  CHECK(again->fingerprint == recorded->run.fingerprint);
  CHECK_THAT(find_recorded(folder.path(), "", 8).error(), Catch::Contains("--level"));
  CHECK_THAT(find_recorded(folder.path(), "150ms", 8).error(), Catch::Contains("levels are: 75ms..150ms"));
}

TEST_CASE("a folder belongs to one batch at a time, and what is no file of results is left as it is", "[slow]") {
  const test::TemporaryFolder folder;
  const Experiment experiment = elections({1, 2});
  const auto first = Store::open(folder.path(), experiment);
  CHECK_THAT(Store::open(folder.path(), experiment).error(), Catch::Contains("another batch is writing"));
  const test::TemporaryFolder other;
  std::ofstream(other.path() / kResultsFile) << "notes";
  CHECK_FALSE(Store::open(other.path(), experiment).has_value());
  CHECK(bytes_of(other.path()) == "notes");
}
