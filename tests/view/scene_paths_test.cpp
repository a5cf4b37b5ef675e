// Where the scene's walls and lines run. The checks read the drawn shapes, not the layout.
#include <random>

#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/scene/card_drawing.h"
#include "view/scene/enclosure.h"
#include "view/scene_checks.h"

namespace orrery::scene::path_tests {
namespace {

using Catch::Contains;

struct ShownRun {
  test::TemporaryFolder folder;
  run_file::RunFile file;
  Scene scene{file};
  run_file::FrameReader frames{file};

  explicit ShownRun(const Scenario& scenario) : file(record(scenario)) {}
  explicit ShownRun(const std::string& text) : ShownRun(test::load("orrery: 1\ntitle: Paths\n" + text)) {}
  run_file::RunFile record(const Scenario& scenario) const {
    test::run_traced(scenario, 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
  Content at(std::int64_t ms) { return scene.reader().at(frames.at(Instant::at(Duration::milliseconds(ms)))); }
  NodeId node(const std::string& name) const { return file.find_node(name).value_or(kNoNode); }
  std::string said(std::int64_t ms) {
    std::string all;
    for (const Condition& condition : at(ms).conditions) all.append(condition.text).append(". ");
    return all;
  }
};

std::string cluster(int servers, const std::string& rest = {}) {
  return fmt::format(R"(run_for: 1s
system:
  server: {{ kind: raft, count: {} }}
  client: {{ kind: kv-client, count: 3, arrivals: constant rate=10/s, calls: {{ server: {{ timeout: 1s }} }} }}
{})",
                     servers, rest);
}

constexpr const char* kPipeline = R"(run_for: 8s
system:
  source: { kind: publisher, publishes_to: kafka/clicks, arrivals: constant rate=20/s, acks: leader }
  kafka: { kind: broker, count: 3, topics: [clicks, sessions], partitions: 6, replication_factor: 3, initial_delay: 100ms,
           calls: { kraft: { timeout: 500ms, balance: leader } } }
  kraft: { kind: controller, count: 3 }
  mapper: { kind: consumer, count: 3, subscribes_to: kafka/clicks, publishes_to: kafka/sessions, start_from: earliest }
  loader: { kind: consumer, count: 2, subscribes_to: kafka/sessions, start_from: earliest }
faults: [{ at: 7s, crash: kafka-2 }]
)";

// By the parity of a ray's crossings.
bool surrounds(const Polyline& wall, Vec2 at) {
  bool is_inside = false;
  for (std::size_t i = 1; i < wall.size(); ++i) {
    const Vec2 a = wall[i - 1], b = wall[i];
    if ((a.y > at.y) != (b.y > at.y) && at.x < a.x + (at.y - a.y) / (b.y - a.y) * (b.x - a.x)) is_inside = !is_inside;
  }
  return is_inside;
}

bool crosses(const Polyline& wall, const Rect& area) {
  for (std::size_t i = 1; i < wall.size(); ++i)
    if (const Vec2 along = wall[i] - wall[i - 1];
        united({wall[i - 1].x, wall[i - 1].y}, {wall[i].x, wall[i].y}).overlaps(area))
      for (int step = 0; step < norm(along); ++step)
        if (area.grown(-1).contains(wall[i - 1] + along * (step / norm(along)))) return true;
  return false;
}

void check_side(const Polyline& wall, const Rect& area, bool is_inside) {
  CHECK_FALSE(crosses(wall, area));
  CHECK(surrounds(wall, area.centre()) == is_inside);
}

Polyline only_wall_in(const picture::Diagram& diagram) {
  const auto is_wall = [](const Shape& shape) {
    return shape.is_dashed && shape.stroke.ink == Ink::refusing && shape.stroke_width >= 3 &&
           shape.subject == Subject{};
  };
  REQUIRE(std::ranges::count_if(diagram.shapes, is_wall) == 1);
  Polyline wall;
  for (const picture::Point point : std::ranges::find_if(diagram.shapes, is_wall)->points)
    wall.push_back({point.x, point.y});
  REQUIRE(wall.front() == wall.back());
  return wall;
}

// `from` is the smaller side.
Wall random_wall(std::size_t nodes, std::mt19937& random) {
  Wall wall;
  while (wall.from.empty() || wall.from.size() > wall.to.size()) {
    wall = {};
    for (std::uint32_t i = 0; i < nodes; ++i) (random() % 5 < 2 ? wall.from : wall.to).push_back(NodeId{i});
  }
  return wall;
}

// `peers` is the group whose sides have labels, if any.
void check_random_partitions(ShownRun& run, View view, const std::string& peers) {
  const auto& nodes = run.file.info().nodes;
  for (const RunInfo::NodeInfo& node : nodes) view.is_open[node.group] = true;
  std::mt19937 random(1);
  Content content = run.at(900);
  for (int trial = 0; trial < 25; ++trial) {
    INFO(nodes.size() << " nodes, width " << view.width << ", trial " << trial);
    content.walls = {random_wall(nodes.size(), random)};
    const picture::Diagram diagram = run.scene.draw(content, {}, view);
    const Polyline wall = only_wall_in(diagram);
    CHECK(test::unreadable_in(diagram, {}) == test::Findings{});
    int inside = 0, outside = 0;
    for (std::uint32_t i = 0; i < nodes.size(); ++i) {
      const auto card = std::ranges::find(diagram.shapes, Subject{.node = NodeId{i}}, &Shape::subject);
      REQUIRE(card != diagram.shapes.end());
      const bool is_inside = std::ranges::count(content.walls[0].from, NodeId{i}) > 0;
      check_side(wall, test::cell_area(*card), is_inside);
      if (nodes[i].group == peers) ++(is_inside ? inside : outside);
    }
    if (inside == 0 || outside == 0) continue;
    for (const int side : {inside, outside}) {
      const int all = inside + outside;
      const std::string text = fmt::format("{}: {} of {}", 2 * side > all ? "Majority" : "Minority", side, all);
      const auto label = std::ranges::find(diagram.shapes, text, &Shape::text);
      REQUIRE(label != diagram.shapes.end());
      check_side(wall, test::text_area(*label, {}), side == inside);
    }
  }
}

TEST_CASE("paths: one line encloses any subset of a tight grid", "[slow]") {
  std::mt19937 random(1);
  for (int trial = 0; trial < 300; ++trial) {
    INFO("trial " << trial);
    Enclosure enclosure{{0, 0, 330, 250}};
    const Vec2 pitch{58 + 0.7 * (trial % 7), 38 + 1.3 * (trial % 5)};
    for (int row = 0; row < 5; ++row)
      for (int column = 0; column < 5; ++column)
        (static_cast<int>(random() % 5) <= trial % 4 ? enclosure.inside : enclosure.outside)
            .push_back({8 + column * pitch.x, 8 + row * pitch.y, 50, 30});
    const std::vector<Polyline> lines = outlines_of(enclosure);
    REQUIRE(lines.size() == (enclosure.inside.empty() ? 0U : 1U));
    for (const Polyline& line : lines) {
      for (const Rect& area : enclosure.inside) check_side(line, area, true);
      for (const Rect& area : enclosure.outside) check_side(line, area, false);
    }
  }
}

TEST_CASE("paths: any partition is one wall that crosses no card, with each label on its own side", "[slow]") {
  for (const int servers : {3, 5, 7}) {
    ShownRun run(cluster(servers));
    for (const View& view : {View{1366, 480}, View{1024, 320}, View{366, 0}})
      check_random_partitions(run, view, "server");
  }
  ShownRun pipeline(kPipeline);
  check_random_partitions(pipeline, {1366, 480}, "");
}

TEST_CASE("paths: the wall does not separate a client from the only group that it calls") {
  ShownRun run(R"(run_for: 1s
system:
  user: { kind: client, calls: { api: { timeout: 1s } } }
  other: { kind: client, calls: { store: { timeout: 1s } } }
  api: { kind: service, calls: { store: { timeout: 1s } } }
  store: { kind: service, count: 4 }
faults: [{ at: 500ms, partition: api and store-1 <-> store-2 and store-3 and store-4 }]
)");
  const Polyline wall = only_wall_in(run.scene.draw(run.at(900), {}, {}));
  check_side(wall, run.scene.areas({}).at("user"), true);
  check_side(wall, run.scene.areas({}).at("other"), false);
}

TEST_CASE("paths: a partition is told in plain words") {
  const auto said = [](const std::string& sides, const std::string& other_fault = {}) {
    return ShownRun(cluster(5, fmt::format("faults: [{{ at: 500ms, partition: {} }}, {}]", sides, other_fault)))
        .said(900);
  };
  const std::string sides = "server-2 and server-4 and server-5 <-> client and server-1 and server-3";
  CHECK_THAT(said(sides), Contains("The clients reach only 2 of 5 servers"));
  CHECK_THAT(said(sides, "{ at: 600ms, crash: server-1 }"), Contains("reach only 1 of 5 servers"));
  CHECK_THAT(said(sides, "{ at: 600ms, isolate: server-1 }"), Contains("cuts 3 of 5 servers off from all other nodes"));
  CHECK_THAT(said("server-1 <-> others of server"), Contains("cuts server-1 off from the other 4 servers"));
  CHECK_THAT(said("client-1 <-> server"), Contains("cuts client-1 off from the servers"));
}

TEST_CASE("paths: a pipeline has arrows both ways, shows each topic, and no healthy line at its dead broker") {
  ShownRun run(kPipeline);
  const View view{1366, 480};
  const picture::Diagram diagram = run.scene.draw(run.at(7200), {}, view);
  const NodeId kafka = run.node("kafka-1"), mapper = run.node("mapper-1");
  const Rect dead = run.scene.place_of(run.node("kafka-2"), view).value_or(Rect{});
  std::set<std::pair<NodeId, NodeId>> arrows;
  for (const Shape& line : diagram.shapes) {
    if (line.subject.type != "link" || !line.has_arrow || line.is_dashed) continue;
    arrows.emplace(line.subject.node, line.subject.peer);
    if (is_emphasised(line.stroke.ink)) continue;
    for (const picture::Point end : {line.points.front(), line.points.back()})
      CHECK_FALSE(dead.grown(12).contains({end.x, end.y}));
  }
  CHECK(arrows.contains({kafka, mapper}));
  CHECK(arrows.contains({mapper, kafka}));
  for (const char* topic : {"clicks", "sessions"}) CHECK(std::ranges::count(diagram.shapes, topic, &Shape::text) >= 2);
}

TEST_CASE("paths: a heading is drawn only together with its content") {
  const Content content{
      .nodes = {{.parts = {{.label = {"topic"}, .is_heading = true}, {.type = Part::Type::log, .items = {{"7"}}}}}}};
  std::set<std::pair<std::ptrdiff_t, std::ptrdiff_t>> seen;
  for (int height = 36; height < 100; ++height) {
    Sheet sheet({});
    draw_place(sheet, {"broker", {NodeId{0}}, {0, 0, 200, 1.0 * height}}, {"broker", {NodeId{0}}}, content);
    const std::vector<Shape> shapes = sheet.finish(1).shapes;
    seen.emplace(std::ranges::count(shapes, "topic", &Shape::text), std::ranges::count(shapes, "7", &Shape::text));
  }
  CHECK(seen == decltype(seen){{0, 0}, {1, 1}});
}

TEST_CASE("paths: a withdrawn label leaves the labels of other lines") {
  Sheet sheet({0, 0, 400, 200});
  sheet.label({{200, 50}, {400, 50}}, {"heartbeats"});
  sheet.label({{0, 150}, {400, 150}}, {"entries"});
  sheet.drop_labels({{0, 50}, {400, 50}});
  const std::vector<Shape> shapes = sheet.finish(1).shapes;
  CHECK(std::ranges::count(shapes, "heartbeats", &Shape::text) == 0);
  CHECK(std::ranges::count(shapes, "entries", &Shape::text) == 1);
}

TEST_CASE("paths: the shop's numbered request does not pass the monolith after the cutover (long)") {
  ShownRun run(test::scenario_of("composed/shop"));
  for (std::int64_t ms = 12'100; ms < 15'000; ms += 200)
    CHECK_THAT(run.said(ms), Contains("All users have moved") && !Contains("by way of monolith"));
  CHECK_THAT(run.said(13'500), Contains("by way of orders"));
}

TEST_CASE("paths: a client that misses its own write is told apart from another stale reader") {
  CHECK_THAT(ShownRun(test::scenario_of("cqrs/first-own-write")).said(4000), Contains("user missed its own write"));
  CHECK_THAT(ShownRun(test::scenario_of("cqrs/first-stale-read")).said(6500), Contains("reader got a stale answer"));
}

}  // namespace
}  // namespace orrery::scene::path_tests
