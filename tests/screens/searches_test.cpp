// The tabs Weak points, Random faults and Batch, with real searches.
#include "screens/front_end.h"

namespace orrery::screens {
namespace {

const std::string kTwoInstances = R"(orrery: 1
title: Two instances
run_for: 1s
system:
  user: { kind: client, arrivals: poisson rate=20/s, calls: { api: { timeout: 100ms } } }
  api: { kind: service, count: 2, service_time: 1ms }  # mine
)";

TEST_CASE("a weak point opens its run as a copy, and the matrix stays") {
  FrontEnd one(kTwoInstances);
  one.open(Analysis::Tab::weak_points);
  one.finish_jobs();
  CHECK(one.part("cell/0").text.starts_with("! "));
  CHECK(one.part("cell/0").is_strong);
  CHECK(one.part("cell/0").shade == Shade::bad);
  one.act("surprise/0");
  const auto copy = one.take<OpenCopy>();
  CHECK(copy.plays_from.has_value());
  CHECK_THAT(copy.source.text, Catch::Contains("crash: api-1") && Catch::Contains("# mine"));

  one.show_copy(copy);
  CHECK(one.part("cell/0").is_current);
  CHECK(one.analysis.view().foot.at(0).text == one.part("cell/0").tip);
  // The remedies are those of the copy. The matrix is still there afterwards.
  one.click("Remedies");
  CHECK(one.jobs.at(0).source.text == copy.source.text);
  one.click("Weak points");
  CHECK(one.jobs.size() == 1);
  CHECK(one.part("cell/0").is_current);
  one.analysis.close();
  CHECK_FALSE(one.analysis.is_running());
}

TEST_CASE("a weak point that needs another value of an assumed limit opens its run with that value") {
  FrontEnd one(R"(orrery: 1
title: A guessed timeout
run_for: 1s
call_defaults: { timeout: none }  # assumed
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { api: {} } }
  api: { kind: service, workers: unlimited, service_time: 8ms }
)");
  one.open(Analysis::Tab::weak_points);
  one.finish_jobs();
  CHECK_THAT(one.words(),
             Catch::Contains("depends on 1 assumed limit: call_defaults.timeout") && !Catch::Contains("did more harm"));
  CHECK(one.part("limit/0").text == "api slow, if call_defaults.timeout is 50ms");
  one.act("limit/0");
  const auto copy = one.take<OpenCopy>();
  CHECK_THAT(copy.source.text, Catch::Contains("timeout: 50ms") && Catch::Contains("slow: api"));
  one.show_copy(copy);
  CHECK_THAT(one.analysis.view().foot.at(0).text, Catch::Matchers::StartsWith("If call_defaults.timeout is 50ms"));
}

TEST_CASE("a search for a failure checks the user's expectations, unless it is told not to", "[slow]") {
  FrontEnd one(kTwoInstances + "expect: [{ metric: success_rate, at_least: 99% }]\n");
  one.open(Analysis::Tab::random_faults);
  CHECK(one.jobs.at(0).checks_expectations);
  CHECK_FALSE(one.part("more").is_enabled());
  one.click("Ignore the expectations");
  one.jobs.pop_front();
  one.finish_jobs();
  CHECK_THAT(one.words(), Catch::Contains("No invariant was checked in 20 runs") &&
                              Catch::Contains("It does not check the scenario's expectations."));
  one.click("Keep searching");
  CHECK(one.jobs.at(0).first_seed == 201);
  one.finish_jobs();
  CHECK_THAT(one.words(), Catch::Contains("in 40 runs"));

  one.click("Include the expectations");
  CHECK(one.jobs.at(0).first_seed == 1);
  one.finish_jobs();
  CHECK_THAT(one.words(), Catch::Contains("fault, the expectation"));
  one.click("Watch the failure");
  const auto copy = one.take<OpenCopy>();
  CHECK(verdict_of(result_of(copy.source)) == Verdict::failed);
  one.show_copy(copy);
  CHECK_FALSE(one.part("watch").is_enabled());
}

TEST_CASE("the expectations of a shipped scenario are not checked under random faults") {
  const ScenarioText shipped = read_scenario_text("leader-election/leader-crash").value();
  FrontEnd one("");
  one.show({shipped.name, shipped.text});
  one.open(Analysis::Tab::random_faults);
  CHECK_FALSE(one.jobs.at(0).checks_expectations);
  CHECK(one.part("expectations").is_enabled());
}

TEST_CASE("each seed of a batch has the verdict of the run that it opens", "[slow]") {
  FrontEnd one(kTwoInstances + "expect: [{ metric: throughput, at_least: 20/s }]\n");
  one.open(Analysis::Tab::batch);
  CHECK(one.jobs.empty());
  one.click("Vary settings…");
  one.take<OpenBatch>();
  one.click("Run 100 seeds");
  one.finish_jobs();
  int held = 0;
  for (int seed = 1; seed <= 100; ++seed) {
    const Part cell = one.part("seed/" + std::to_string(seed));
    held += cell.shade == Shade::good ? 1 : 0;
    if (seed % 10 != 0) continue;
    one.act(cell.id);
    const RunResult result = result_of(one.take<OpenCopy>().source);
    CHECK(result.seed == static_cast<std::uint64_t>(seed));
    CHECK((verdict_of(result) == Verdict::held) == (cell.shade == Shade::good));
  }
  CHECK((held > 20 && held < 80));
  CHECK_THAT(one.words(),
             Catch::Contains("Held at " + std::to_string(held) + " of 100 seeds") && Catch::Contains("Median"));
}

TEST_CASE("a red run of a batch has no tick, whether it fails or its harm is accepted", "[slow]") {
  const auto batch_of = [](const std::string& accept) {
    FrontEnd one(R"(orrery: 1
title: Lost majority
run_for: 1s
system:
  server: { kind: raft, count: 3 }
faults:
  - { at: 500ms, crash: server-1 }
  - { at: 500ms, crash: server-2 }
)" + accept);
    one.open(Analysis::Tab::batch);
    one.click("Run 100 seeds");
    one.finish_jobs();
    std::set<std::pair<std::string, Shade>> marks;
    for (int seed = 1; seed <= 100; ++seed) {
      const Part cell = one.part("seed/" + std::to_string(seed));
      marks.emplace(cell.text, cell.shade);
    }
    REQUIRE(marks.size() == 1);
    return std::pair(*marks.begin(), one.words());
  };
  const auto [failed, failed_words] = batch_of("");
  CHECK((failed.first == "×" && failed.second == Shade::severe));
  CHECK_THAT(failed_words,
             Catch::Contains("Held at 0 of 100 seeds") && Catch::Contains("accept: [leader outages at server]"));
  const auto [accepted, accepted_words] = batch_of("accept: [leader outages]\n");
  CHECK((accepted.first == "!" && accepted.second == Shade::bad));
  CHECK_THAT(accepted_words, Catch::Contains("Held at 100 of 100 seeds, with accepted leader outages at server"));
}

TEST_CASE("the page says why it cannot vary settings") {
  FrontEnd one(kTwoInstances, Analysis::Use::page);
  one.open(Analysis::Tab::batch);
  one.act("vary");
  CHECK(one.others.empty());
  CHECK_THAT(one.words(), Catch::Contains(one.part("vary").disabled_reason));
  CHECK(to_json(one.part("vary"))["isEnabled"] == false);
}

}  // namespace
}  // namespace orrery::screens
