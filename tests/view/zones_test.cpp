// Faults on whole zones and saturated links, from the scenario to the scene.
#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/scene_checks.h"

namespace orrery::scene::zone_tests {
namespace {

using Catch::Contains;

// Each of the two remote clients sends 0.8 Mbit/s.
constexpr const char* kSystem = R"(orrery: 1
title: Zones
run_for: 8s
system:
  remote: { kind: client, count: 2, on: us-west, arrivals: constant rate=20/s, request_size: 5kB,
            calls: { api: { timeout: 5s } } }
  local: { kind: client, on: us-east, arrivals: constant rate=20/s, calls: { api: { timeout: 5s } } }
  api: { kind: service, on: us-east }
)";

class ZoneRun {
 public:
  explicit ZoneRun(const std::string& fault, const std::string& condition = {})
      : file_(record(
            fmt::format("{}faults: [{}]\nnetwork: {{ preset: wan, conditions: [{}] }}\n", kSystem, fault, condition))),
        frames_(file_),
        scene_(file_) {}

  // The headline and every drawn text, one to a line.
  std::string shown(std::int64_t second) {
    const Instant time = Instant::at(Duration::seconds(second));
    const Content content = scene_.reader().at(frames_.at(time));
    const picture::Diagram diagram = scene_.draw(content, time, {});
    CHECK(test::unreadable_in(diagram, time) == test::Findings());
    std::string all = headline_of(scene_.reader(), content);
    for (const picture::Shape& shape : diagram.shapes)
      if (!shape.text.empty()) all.append("\n").append(shape.text);
    return all;
  }

  std::string story() const {
    std::string all;
    for (const run_file::Note& note : file_.notes(RecordId{1}, file_.last())) all.append(note.text).append("\n");
    return all;
  }

 private:
  run_file::RunFile record(const std::string& text) const {
    const std::string path = folder_.path() / "run.orrery";
    test::run_traced(test::load(text), 1, path);
    return test::open_run(path);
  }

  test::TemporaryFolder folder_;
  run_file::RunFile file_;
  run_file::FrameReader frames_;
  Scene scene_;
};

TEST_CASE("zones: cards name their zone, and the headline one that is down") {
  ZoneRun run("{ during: 1s..3s, crash: zone us-east }");
  CHECK_THAT(run.shown(2),
             Contains("Zone us-east is down") && Contains("api · us-east") && Contains("remote ×2 · us-west"));
  CHECK_THAT(run.shown(4), !Contains("is down"));
  CHECK_THAT(run.story(), Contains("crash of zone us-east: "));
}

TEST_CASE("zones: a fault hits the groups that support it") {
  CHECK_THAT(ZoneRun("{ at: 1s, outage: zone us-east }").story(), Contains("outage of zone us-east: api-1\n"));
}

TEST_CASE("zones: an isolated zone is cut off as a whole") {
  CHECK_THAT(ZoneRun("{ at: 1s, isolate: zone us-east }").shown(2),
             Contains("cuts zone us-east off from the other zones"));
}

TEST_CASE("zones: all senders share a limit on the uplink, and the scene shows it while it is saturated") {
  ZoneRun run("{ during: 2s..5s, bandwidth: zone us-east, limit: 1Mbit/s }");
  CHECK_THAT(run.shown(4), Contains("is only 1 Mbit/s") && Contains("\nlink saturated") && Contains("\nsaturated"));
  for (const std::int64_t second : {1, 7}) CHECK_THAT(run.shown(second), !Contains("saturated"));
  CHECK_THAT(run.story(), Contains("saturated link outside us-east -> zone us-east"));
}

TEST_CASE("zones: a standing limit is shared only if it names a whole zone") {
  CHECK_THAT(ZoneRun("", "{ link: zone us-west, bandwidth: 1Mbit/s }").shown(3),
             Contains("The link zone us-west -> outside us-west is saturated"));
  CHECK_THAT(ZoneRun("", "{ link: remote in us-west -> api, bandwidth: 1Mbit/s }").story(), !Contains("saturated"));
}

}  // namespace
}  // namespace orrery::scene::zone_tests
