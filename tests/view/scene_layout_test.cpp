#include <random>

#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "support/traced_run.h"
#include "view/scene/layout.h"
#include "view/scene/sheet.h"
#include "view/scene_checks.h"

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
    if (group.nodes.size() == 1) group.home = group.zones[0];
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

  explicit DrawnRun(const Scenario& scenario) : file(record(scenario)) {}
  explicit DrawnRun(const std::string& name) : DrawnRun(test::scenario_of(name)) {}
  run_file::RunFile record(const Scenario& scenario) const {
    test::run_traced(scenario, 1, folder.file("run.orrery"));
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

TEST_CASE("two compared runs of the same groups have each group in the same place") {
  std::mt19937 random(11);
  const View view{590, 400};
  for (int round = 0; round < 12; ++round) {
    INFO("round " << round);
    const Survey left = random_survey(random);
    Survey right = left;
    for (SceneGroup& group : right.groups) group.interest = static_cast<int>(random() % 4);
    for (Card& card : right.samples.front().nodes) card.parts.resize(random() % 4, {Part::Type::gauge, {"2 waiting"}});
    if (!right.links.empty()) right.links.pop_back();
    const auto layouts = paired_layouts(left, right, {view.width, view.height});
    const Layout of_left = adapted(layouts[0], left), of_right = adapted(layouts[1], right);
    CHECK(std::ranges::equal(plan_of(left, view, &of_left).blocks, plan_of(right, view, &of_right).blocks, {},
                             &Block::area, &Block::area));
  }
}

TEST_CASE("every node of a random system has a place of its own inside the scene", "[slow]") {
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

TEST_CASE("the cards of a random system keep their sides at every size, and instances stand in order", "[slow]") {
  std::mt19937 random(8);
  for (int round = 0; round < 30; ++round) {
    INFO("round " << round);
    Survey survey = random_survey(random);
    for (SceneGroup& group : survey.groups) std::ranges::fill(group.zones, "");
    const Layout layout = adapted({}, survey);
    const Plan first = plan_of(survey, {layout.size.x, layout.size.y}, &layout);
    for (const View& view : {View{1366, 441}, View{900, 460}, View{1000, 220}, View{2400, 1100}}) {
      const Plan plan = plan_of(survey, view, &layout);
      for (std::size_t a = 0; a < plan.blocks.size(); ++a) {
        const std::vector<Place>& places = plan.blocks[a].places;
        CHECK(places.size() == first.blocks[a].places.size());
        CHECK(std::ranges::is_sorted(places, {}, &Place::nodes));
        if (survey.wish != "map")
          CHECK(std::ranges::is_sorted(places, {}, [](const Place& one) { return std::pair(one.area.y, one.area.x); }));
        for (std::size_t b = 0; b < plan.blocks.size(); ++b) {
          if (places.empty() || plan.blocks[b].places.empty()) continue;
          const Rect &one = first.blocks[a].area, &other = first.blocks[b].area;
          if (one.right() < other.x)
            CHECK(plan.blocks[a].area.right() <= plan.blocks[b].area.x + 1);
          else if (one.x < other.right() && one.bottom() < other.y)
            CHECK(plan.blocks[a].area.bottom() <= plan.blocks[b].area.y + 1);
        }
      }
    }
  }
}

TEST_CASE("groups stay apart and inside the scene wherever they are dropped") {
  std::mt19937 random(9);
  const auto share = [&] { return static_cast<double>(random() % 5) / 4; };
  for (int round = 0; round < 30; ++round) {
    const Survey survey = random_survey(random);
    const Layout layout = adapted({}, survey);
    View view{1100, round % 5 == 0 ? 0.0 : 400};
    for (const SceneGroup& group : survey.groups) {
      if (random() % 4 > 0) view.places[group.name] = {share(), share()};
      if (random() % 4 == 0) view.is_open[group.name] = random() % 2 == 0;
    }
    const Plan plan = plan_of(survey, view, &layout);
    for (const Block& block : plan.blocks) {
      CHECK(test::encloses(plan.bounds, block.area));
      CHECK(std::ranges::count_if(plan.blocks,
                                  [&](const Block& other) { return other.area.overlaps(block.area.grown(-1)); }) <= 1);
    }
  }
}

std::string two_regions(const std::string& more) {
  return R"(orrery: 1
title: Two regions
run_for: 4s
network: { preset: wan }
system:
  us-users: { kind: client, on: us-east, arrivals: constant rate=10/s, mix: { get: 100% },
              calls: { us-api: { timeout: 1s } } }
  eu-users: { kind: client, on: eu-west, arrivals: constant rate=10/s, mix: { get: 100% },
              calls: { eu-api: { timeout: 1s } } }
  eu-api: { kind: service, on: eu-west, calls: { store: { timeout: 500ms } } }
  us-api: { kind: service, on: us-east, calls: { store: { timeout: 500ms } } }
  store: { kind: raft, count: 3 }
)" + more;
}

TEST_CASE("a fault moves no card, and a cut is drawn on its link") {
  DrawnRun calm(test::load(two_regions("")));
  calm.drawn.keep(std::make_shared<Layout>());
  const auto before = calm.drawn.areas({});
  for (const std::string fault : {"crash: eu-api", "partition: store-1 <-> store-2", "isolate: store-1"}) {
    INFO(fault);
    DrawnRun run(test::load(two_regions("faults: [{ at: 2s, " + fault + " }]")));
    run.drawn.keep(calm.drawn.kept());
    CHECK(run.drawn.areas({}) == before);
    const picture::Diagram diagram = run.at(3900);
    const auto is_cut = [](const picture::Shape& one) {
      return one.subject.name == "store-1 <-> store-2" && one.is_dashed && one.stroke.ink == Ink::refusing;
    };
    CHECK(std::ranges::any_of(diagram.shapes, is_cut) == fault.starts_with("partition"));
    const auto is_wall = [](const picture::Shape& one) {
      return one.is_dashed && one.stroke_width >= 3 && one.points.front() == one.points.back();
    };
    CHECK(std::ranges::any_of(diagram.shapes, is_wall) == fault.starts_with("isolate"));
  }
}

TEST_CASE("the groups of a region share one ground, and a phone shows the faulty group first") {
  DrawnRun run(test::load(two_regions("faults: [{ at: 2s, crash: store-3 }]")));
  for (const char* region : {"us-east", "eu-west"})
    CHECK(std::ranges::count(run.at(1000).shapes, region, &picture::Shape::text) == 1);
  CHECK(run.drawn.areas({360, 0}).at("store").bottom() <= kFirstScreen + 6);
}

TEST_CASE("saved places are validated, and honoured at every size") {
  DrawnRun run(test::load(two_regions("show: { places: { us-users: 85% 30%, store: 20% 50% } }")));
  for (const View& view : {View{1366, 480}, View{1920, 800}}) {
    const Vec2 centre = run.drawn.areas(view).at("us-users").centre();
    CHECK(norm(centre - Vec2{0.85 * view.width, 0.3 * view.height}) < 2);
  }
  const auto error_of = [&](const std::string& places) {
    const auto loaded =
        load_scenario(run.folder.write("bad.yaml", two_regions("show: { places: " + places + " }")), {});
    return loaded ? "" : loaded.error().str();
  };
  CHECK(error_of("{ stor: 1% 1% }").find("there is no group 'stor'") != std::string::npos);
  for (const std::string bad : {"1%", "1 2", "101% 5%", "1% 2% 3%", "[1%, 2%]"})
    CHECK(error_of("{ store: " + bad + " }").find("expected two percentages") != std::string::npos);
}

TEST_CASE("a card's top stays, and its height follows its content") {
  DrawnRun run("circuit-breaker/first-trip");
  const auto card_with = [&](std::size_t lines) {
    Content content = run.drawn.reader().at(run.frame(500));
    content.nodes[0].parts.assign(lines, {.label = {"text"}});
    const picture::Diagram diagram = run.drawn.draw(content, {}, {1366, 900});
    CHECK(std::ranges::count(diagram.shapes, "text", &picture::Shape::text) == std::ssize(content.nodes[0].parts));
    return test::cell_area(*std::ranges::find(diagram.shapes, Subject{.node = NodeId{0}}, &picture::Shape::subject));
  };
  CHECK(card_with(1).y == card_with(8).y);
  CHECK(card_with(1).height < card_with(3).height);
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
  const view::FaultSpan fault = run.drawn.reader().marks().faults().at(0);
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

TEST_CASE("a label stays off a group's frame, unless it has no other place") {
  const auto right_end = [](const Polyline& way) {
    Sheet sheet({0, 0, 600, 200});
    sheet.add_frame({300, 0, 300, 200});
    sheet.label(way, {"breaker closed"});
    return sheet.finish(1).shapes.at(0).points.at(1).x;
  };
  CHECK(right_end({{180, 100}, {380, 100}}) <= 300);
  CHECK(right_end({{290, 100}, {310, 100}}) > 300);
}

}  // namespace
}  // namespace orrery::scene
