// Results are reopened and saved from the database alone, as the window does it.
#include "study/experiment/storage/stored_results.h"

#include <catch2/catch.hpp>

#include "base/output/digest.h"
#include "study/experiment/analysis/summary.h"
#include "study/experiment/batch.h"
#include "study/experiment/planning/plan.h"
#include "study/experiment/report/report.h"
#include "study/experiment/storage/experiment_json.h"
#include "support/temporary_folder.h"

using namespace orrery;
using namespace orrery::experiment;

TEST_CASE("results that are reopened without their scenario give the same report") {
  const test::TemporaryFolder folder, saved;
  folder.write("delays.csv", "2ms\n30ms\n");
  Question question;
  question.scenario = folder.write("queue.yaml", R"(orrery: 1
title: A queue
run_for: 2s
system:
  user: { kind: client, arrivals: poisson rate=20/s, calls: { server: { timeout: 2s } } }
  server: { kind: service, service_time: empirical file=delays.csv }
)");
  question.vary = {{{"system.server.workers"}, {{"1"}, {"4"}}}, {{"system.user.count"}, {{"1"}, {"2"}}}};
  question.measures = {"mean latency of user as delay"};
  question.seeds = Seeds({{1, 2}, {7, 7}});
  question.every = "1s";
  question.published = {{"", "", "mean", "at most 1s", "", "", "here"}};
  auto experiment = plan(question);
  INFO((experiment ? "" : experiment.error()));
  REQUIRE(experiment.has_value());
  experiment->baseline = 2;
  const std::string command = "orrery batch queue.yaml";
  {
    auto store = Store::open(folder.path(), *experiment, {"./queue.yaml", command});
    REQUIRE(store.has_value());
    REQUIRE(run_batch(*experiment, *store, {2, {}, [](const Progress&, const Trial*) { return true; }}).has_value());
    REQUIRE(write_report(saved.path(), *experiment, summarise(*experiment, *store), *store, command).has_value());
  }
  const auto page = output::file_content(saved.file(kReportFile));
  const auto rows = output::file_content(saved.file("runs.csv"));
  for (const std::string& file : {question.scenario, folder.file("delays.csv"), saved.file(kReportFile)})
    REQUIRE(std::filesystem::remove(file));
  const auto before = output::file_digest(folder.path() / kResultsFile);

  const auto reopened = open_results(folder.path());
  REQUIRE(reopened.has_value());
  CHECK(experiment_json(reopened->experiment) == experiment_json(*experiment));
  REQUIRE(save_results(folder.path(), saved.path()).has_value());
  CHECK(output::file_content(saved.file(kReportFile)) == page);
  CHECK(output::file_content(saved.file("runs.csv")) == rows);
  CHECK(find_recorded(saved.path(), experiment->levels[3].name, 7).value().inputs.size() == 1);
  CHECK_THAT(save_results(folder.path(), saved.path()).error(), Catch::Contains("already holds results"));
  CHECK(output::file_digest(folder.path() / kResultsFile) == before);
}
