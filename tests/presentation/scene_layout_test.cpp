#include <random>

#include <catch2/catch.hpp>

#include "presentation/scene/plan.h"
#include "presentation/scene_checks.h"
#include "support/traced_run.h"

namespace orrery::scene {
namespace {

// With cycles, hidden groups, long names and groups of a thousand.
Survey random_survey(std::mt19937& random) {
  constexpr std::size_t kCounts[] = {1, 1, 1, 1, 2, 3, 5, 7, 12, 40, 1000};
  constexpr std::string_view kWishes[] = {"", "", "ring", "row", "grid", "layers", "map"};
  Survey survey;
  survey.wish = kWishes[random() % std::size(kWishes)];
  Content sample;
  for (const std::size_t groups = 1 + random() % 9; survey.groups.size() < groups;) {
    SceneGroup group{.name = std::string(1 + random() % 20, static_cast<char>('a' + survey.groups.size())),
                     .is_hidden = random() % 10 == 0,
                     .are_peers = random() % 3 == 0,
                     .interest = static_cast<int>(random() % 4)};
    for (const std::size_t count = kCounts[random() % std::size(kCounts)]; group.nodes.size() < count;) {
      group.nodes.push_back(NodeId{static_cast<std::uint32_t>(sample.nodes.size())});
      group.names.push_back(fmt::format("{}-{}", group.name, group.nodes.size()));
      group.zones.push_back(fmt::format("zone{}", random() % 2));
      sample.nodes.push_back(
          {{"follower"}, std::vector<Part>(random() % 4, Part{Part::Type::gauge, {"3 of 8 workers"}})});
    }
    survey.groups.push_back(group);
    if (const GroupLink link{random() % groups, random() % groups, random() % 4 > 0}; link.from != link.to)
      survey.links.push_back(link);
  }
  survey.samples.push_back(sample);
  return survey;
}

struct DrawnRun {
  test::TemporaryFolder folder;
  run_file::RunFile file;
  Scene drawn{file};
  run_file::FrameReader frames{file};

  explicit DrawnRun(const std::string& name) : file(record(name)) {}
  run_file::RunFile record(const std::string& name) const {
    test::run_traced(test::scenario_of(name), 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
  const run_file::Frame& frame(std::int64_t milliseconds) {
    return frames.at(Instant::at(Duration::milliseconds(milliseconds)));
  }
  picture::Diagram at(std::int64_t milliseconds, const View& view = {}) {
    const run_file::Frame& now = frame(milliseconds);
    return drawn.draw(drawn.reader().at(now), now.time, view);
  }
};

bool shows_text(const picture::Diagram& diagram, const std::string& text) {
  return std::ranges::count(diagram.shapes, text, &picture::Shape::text) > 0;
}

TEST_CASE("every node of a random system has a place of its own inside the scene") {
  std::mt19937 random(7);
  for (int round = 0; round < 60; ++round) {
    INFO("round " << round);
    const Survey survey = random_survey(random);
    const View view{static_cast<double>(340 + random() % 1600),
                    round % 5 == 0 ? 0 : static_cast<double>(200 + random() % 700)};
    const Plan plan = plan_of(survey, view);
    CHECK(plan.scale >= 1);
    std::vector<Rect> cards;
    for (const Block& block : plan.blocks)
      for (const Place& place : block.places) {
        CHECK(test::encloses(plan.bounds, place.area));
        CHECK(test::encloses(place.area, plan.spot_of(place.nodes.back())));
        CHECK(std::ranges::none_of(cards, [&](const Rect& other) { return other.overlaps(place.area); }));
        cards.push_back(place.area);
      }
    for (const SceneGroup& group : survey.groups)
      CHECK((plan.place_of(group.nodes.back()) == nullptr) == group.is_hidden);
  }
}

TEST_CASE("a line goes around the card between its ends, and is the same in both directions") {
  const Rect left{0, 200, 150, 80}, between{250, 170, 200, 140}, right{550, 200, 150, 80};
  const Router router({0, 0, 700, 480}, {left, between, right});
  const Polyline way = router.way(left, right);
  for (int step = 0; step <= 100; ++step) CHECK_FALSE(between.contains(pose_at(way, step / 100.0).at));
  CHECK(router.way(right, left) == Polyline(way.rbegin(), way.rend()));
}

TEST_CASE("a partition is a wall between its sides while it lasts, and groups fold on request") {
  DrawnRun run("leader-election/minority-partition");
  const gui::FaultSpan fault = run.drawn.reader().marks().faults().at(0);
  const std::int64_t began = fault.from.nanoseconds() / 1'000'000;
  CHECK_FALSE(shows_text(run.at(began - 1), "Minority: 2 of 5"));
  CHECK(shows_text(run.at(began + 1), "Minority: 2 of 5"));
  CHECK(shows_text(run.at(began + 1), "Majority: 3 of 5"));

  CHECK(shows_text(run.at(1000), "client ×3"));
  const picture::Diagram toggled = run.at(1000, {.is_open = {{"client", true}, {"server", false}}});
  CHECK(shows_text(toggled, "client-3"));
  CHECK(shows_text(toggled, "server ×5"));
  for (const char* name : {"server-1", "server-5"})
    CHECK(std::ranges::any_of(toggled.shapes, [&](const picture::Shape& dot) { return dot.tip.starts_with(name); }));
}

TEST_CASE("the checks of the scene catch planted faults") {
  DrawnRun run("leader-election/leader-crash");
  const picture::Diagram good = run.at(1000);
  REQUIRE(test::unreadable_in(good, {}).empty());
  const auto name = std::ranges::find(good.shapes, "server-1", &picture::Shape::text) - good.shapes.begin();
  picture::Diagram small = good, doubled = good, cut = good;
  small.shapes.at(name).text_size = 11;
  doubled.shapes.push_back(good.shapes.at(name));
  cut.shapes.at(name).points[0].x -= 30;
  for (const picture::Diagram* bad : {&small, &doubled, &cut}) CHECK_FALSE(test::unreadable_in(*bad, {}).empty());

  const Content before = run.drawn.reader().at(run.frame(1990));
  const std::string leader(run.file.node_name(run.drawn.reader().marks().faults().at(0).hit.at(0)));
  CHECK_THAT(test::untrue_in(before, run.file, run.frame(2100)),
             Catch::Matchers::VectorContains(leader + " sends, but does not run"));
  CHECK_FALSE(test::stale_in(leader + " is down.", run.file, run.frame(9000)).empty());
}

TEST_CASE("text loses whole clauses, and a name its middle") {
  using picture::text_width;
  CHECK(picture::clauses_within("leader, term 2", text_width("leader, term")) == "leader");
  CHECK(picture::clauses_within("3 lost (v1, v2, v3)", text_width("3 lost (v1, v2")) == "3 lost");
  CHECK(picture::clauses_within("3 entries are not committed", 60).empty());
  CHECK(picture::elided("ääääääää-12", text_width("ää…-12")) == "ää…-12");
}

}  // namespace
}  // namespace orrery::scene
