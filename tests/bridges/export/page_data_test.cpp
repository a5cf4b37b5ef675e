// The data in exported pages, and the options of `orrery export --to html`.
#include <algorithm>
#include <set>

#include "scenario/reference/starters.h"
#include "support/command.h"
#include "support/suite.h"
#include "support/temporary_folder.h"
#include "view/page/sampling.h"
#include "view/page/tables.h"

namespace orrery::page {
namespace {

Json data_of(const test::Outcome& exported) {
  INFO(exported.err);
  REQUIRE(exported.exit_code == 0);
  const std::string marker = "id=\"data\">";
  const std::size_t begin = exported.out.find(marker) + marker.size();
  return Json::parse(exported.out.substr(begin, exported.out.find("</script>", begin) - begin));
}

std::vector<std::string> members_of_runs(const test::Outcome& exported, const std::string& member) {
  const Json data = data_of(exported);
  std::vector<std::string> values;
  for (const Json& run : data.at("runs")) values.push_back(run.at(member));
  return values;
}

Instant at_ms(std::int64_t ms) { return Instant::at(Duration::milliseconds(ms)); }

TEST_CASE("the page of a starter with all its variants is under 1 MB and stores each shape once (sampled)") {
  for (const std::string_view name : test::sample(reference::starters(), 100)) {
    if (name.find("/first-") == std::string_view::npos) continue;
    INFO(name);
    const test::Outcome exported = test::run_command(ORRERY_PROGRAM, {"export", std::string(name), "--to", "html"});
    CHECK(exported.out.size() < 1'000'000);
    const Json data = data_of(exported);
    const Json& shapes = data.at("shapes");
    CHECK(std::set<Json>(shapes.begin(), shapes.end()).size() == shapes.size());
  }
}

TEST_CASE("a page holds the variants of a scenario or of a run, or several run files (long)") {
  using Texts = std::vector<std::string>;
  const test::TemporaryFolder folder;
  const std::string scenario = "sharding/first-rebalance", one = folder.file("one"), two = folder.file("two");
  const auto orrery = [](const Texts& arguments) { return test::run_command(ORRERY_PROGRAM, arguments); };
  orrery({"run", scenario, "--variant", "modulo", "--seed", "2", "--until", "1s", "--trace", one});
  orrery({"run", scenario, "--variant", "modulo", "--seed", "3", "--until", "1s", "--trace", two});

  const test::Outcome both = orrery({"export", scenario, "--to", "html"});
  CHECK(members_of_runs(both, "variant") == Texts{"ring", "modulo"});
  const Texts results = members_of_runs(both, "result");
  CHECK(results.front() == results.back());  // the sentence that compares them
  CHECK(members_of_runs(orrery({"export", scenario, "--to", "html", "--variant", "ring"}), "variant") == Texts{"ring"});

  const test::Outcome added = orrery({"export", one, "--to", "html", "--all-variants"});
  CHECK(members_of_runs(added, "variant") == Texts{"modulo", "ring"});
  CHECK(members_of_runs(added, "seed") == Texts{"2", "2"});
  CHECK(data_of(added).at("runs").at(1).at("end") == 1'000'000'000);

  CHECK(members_of_runs(orrery({"export", one, two, "--to", "html"}), "label") == Texts{"seed 2", "seed 3"});
  CHECK(members_of_runs(orrery({"export", one, one, "--to", "html"}), "label") == Texts{"Run 1", "Run 2"});

  for (const auto& [arguments, error] : std::vector<std::pair<Texts, std::string>>{
           {{"export", one, two, "--to", "csv"}, "need --to html"},
           {{"export", one, two, "--to", "html", "-o", two}, "is an input file"},
           {{"export", one, folder.file("none"), "--to", "html"}, "none"},
           {{"export", scenario, "--to", "html", "--variant", "rung"}, "rung"}}) {
    const test::Outcome refused = orrery(arguments);
    CHECK(refused.exit_code == 2);
    CHECK_THAT(refused.err, Catch::Contains(error));
  }
}

TEST_CASE("a picture is sampled at every change while the budget lasts") {
  std::vector<Instant> taken;
  take_samples({at_ms(10), at_ms(50), {at_ms(30), at_ms(5), at_ms(20), at_ms(20), at_ms(60)}, {at_ms(40)}, 10, 1'000},
               [&](Instant time) {
                 taken.push_back(time);
                 return 1;
               });
  CHECK(taken == std::vector{at_ms(10), at_ms(20), at_ms(30), at_ms(40), at_ms(50)});
}

TEST_CASE("a busy picture is thinned, but keeps its narrated moments and its state at rest") {
  Sampling sampling{at_ms(0), at_ms(100'000), {}, {at_ms(12'345)}, 2'000, 10'000};
  for (std::int64_t ms = 1; ms <= 40'001; ++ms) sampling.changes.push_back(at_ms(ms));
  std::vector<Instant> taken;
  take_samples(sampling, [&](Instant time) {
    taken.push_back(time);
    return 100;
  });
  CHECK(taken.size() > 90);
  CHECK(taken.size() < 110);
  CHECK(std::ranges::is_sorted(taken));
  CHECK(std::ranges::count(taken, at_ms(12'345)) == 1);
  CHECK(std::ranges::count(taken, at_ms(40'001)) == 1);
  CHECK(std::ranges::count_if(taken, [](Instant time) { return time > at_ms(30'000); }) > 10);
}

TEST_CASE("a list is stored as edits of the previous one") {
  CHECK(delta_json({1, 2, 3, 4, 5}, {1, 2, 9, 4, 5, 3}) == Json::parse("[[0,2],9,[3,2],3]"));
  CHECK(delta_json({}, {7, 7}) == Json::parse("[7,7]"));
}

}  // namespace
}  // namespace orrery::page
