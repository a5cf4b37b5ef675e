// Supervised instances, from the scenario to the scene, the story and the request chart.
#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "scenario/load.h"
#include "support/traced_run.h"
#include "view/claim/framing.h"
#include "view/requests/request_viewer.h"
#include "view/ribbon.h"
#include "view/scene_checks.h"

namespace orrery::scene::instance_tests {
namespace {

using Catch::Contains;

// The instance web-N is the node N.
struct SupervisedRun {
  explicit SupervisedRun(const std::string& web, const std::string& rest = {})
      : result(test::run_traced(test::load(fmt::format(R"(orrery: 1
title: Instances
run_for: 12s
system:
  user: {{ kind: client, arrivals: constant rate=2/s, calls: {{ web: {{ timeout: 1s }} }} }}
  web: {{ kind: service, service_time: 30ms, {} }}
{}
)",
                                                       web, rest)),
                                1, folder.file("run.orrery"))) {}

  // The headline and every drawn text, one to a line.
  std::string shown(double seconds, const View& view = {}) {
    const Instant time = Instant::at(Duration::from_seconds(seconds));
    const Content content = scene.reader().at(frames.at(time));
    const picture::Diagram diagram = scene.draw(content, time, view);
    CHECK(test::unreadable_in(diagram, time) == test::Findings());
    CHECK(test::untrue_in(content, file, frames.at(time)) == test::Findings());
    std::string all = headline_of(scene.reader(), content);
    for (const picture::Shape& shape : diagram.shapes)
      if (!shape.text.empty()) all.append("\n").append(shape.text);
    return all;
  }

  std::string story() const {
    std::string all;
    for (const run_file::Note& note : file.notes(RecordId{1}, file.last()))
      all += fmt::format("{} {}\n", note.who, note.text);
    return all;
  }

  test::TemporaryFolder folder;
  RunResult result;
  run_file::RunFile file = test::open_run(folder.file("run.orrery"));
  run_file::FrameReader frames{file};
  Scene scene{file};
};

TEST_CASE("instances: unused spare nodes are in neither the scene nor the story") {
  SupervisedRun run("count: 2, deployment: { start_time: 1s }");
  REQUIRE(run.file.info().nodes.size() > 3);
  CHECK_THAT(run.shown(5), Contains("2 of 2 ready") && !Contains("web-3") && !Contains("no instance"));
  CHECK_FALSE(run.scene.place_of(NodeId{3}, {}).has_value());
  CHECK_THAT(run.story(), !Contains("web-3") && !Contains("web-4") && !Contains("ready"));
}

TEST_CASE("instances: one that is scaled away has not crashed") {
  SupervisedRun run(
      "count: 2, deployment: { pre_stop: 2s, autoscale: { min: 1, max: 2, workers: 70%, period: 1s, "
      "scale_down: { stabilization: 2s } } }");
  CHECK_THAT(run.shown(11), Contains("1 of 1 ready") && Contains("no instance") && !Contains("is down"));
  CHECK_THAT(run.story(), Contains("web is scaled down from 2 to 1 instance"));
  const view::Outages outages(run.file);
  for (const NodeId node : {NodeId{1}, NodeId{2}})
    CHECK(std::ranges::count(outages.of(node), view::Outage::Kind::down, &view::Outage::kind) == 0);
}

TEST_CASE("instances: a crash loop shows its reason and the time to the restart") {
  SupervisedRun run(
      "deployment: { sync_period: 0s, resources: { limits: { memory: 64Mi } }, "
      "memory: { base: 60Mi, per_request: 8Mi } }");
  CHECK_THAT(run.shown(8), Contains("web-1 is in a crash loop (out of memory)") && Contains("restart 2 in "));
  CHECK_THAT(run.story(), Contains("64 MiB") && Contains("waits 10 s"));
}

TEST_CASE("instances: a rollout with sidecars is readable at each size") {
  for (const int count : {2, 10, 40}) {
    INFO(count << " instances");
    SupervisedRun run(fmt::format("count: {}, deployment: {{ provision_time: 1s, start_time: 1s, pre_stop: 1s, "
                                  "readiness_probe: {{ period: 1s }} }}",
                                  count),
                      "  agent: { kind: service, beside: web }\nfaults: [{ at: 1s, rolling-update: web }]");
    CHECK_THAT(run.shown(0.5), !Contains("rev 1"));
    for (const View& view : {View{1366, 480}, View{366, 0}})
      CHECK_THAT(run.shown(1.5, view), Contains("web rolls out revision 2") && Contains("rev 1") && Contains("rev 2") &&
                                           Contains("being created") && Contains(fmt::format(" of {} ready", count)));
    CHECK_THAT(run.shown(4.5), !Contains("down"));
  }
}

TEST_CASE("instances: one that has exited stays visible while callers send to it") {
  SupervisedRun run("deployment: { endpoint_delay: 4s }", "faults: [{ at: 1s, rolling-update: web }]");
  CHECK_THAT(run.shown(4), Contains("still an endpoint") && Contains("not an endpoint yet") &&
                               Contains("Callers send to web-1, which is not running"));
  CHECK_THAT(run.shown(9), !Contains("endpoint"));
  CHECK_THAT(run.story(), Contains("web-1 has drained and exits, but is still an endpoint"));
}

TEST_CASE("instances: faults on a group count the present instances, and probes are not in flight") {
  SupervisedRun run("count: 3, deployment: { readiness_probe: { period: 1s } }",
                    "faults: [{ during: 1s..2s, delay: user <-> web, by: 50ms }, { at: 3s, slow: web, factor: 2 }, "
                    "{ at: 4s, rolling-update: web }]");
  CHECK_THAT(run.shown(1.8), Contains("between user and 3 web instances"));
  CHECK_THAT(run.shown(11.3), Contains("3 web instances are 2 times slower"));
  CHECK(run.frames.at(Instant::at(Duration::milliseconds(300))).messages.empty());
}

// A period grants 10 ms, so 30 ms of work stand still for 90 ms at least once.
TEST_CASE("instances: the card and the request chart show a CPU quota") {
  SupervisedRun run("deployment: { resources: { limits: { cpu: 100m } } }");
  CHECK_THAT(run.shown(8), Contains("\nthrottled\n") && Contains("CPU 60m of 100m"));
  requests::RequestViewer viewer(run.file);
  viewer.open(run.file.operations(RecordId{1}, run.file.last()).at(4).invoked);
  CHECK_THAT(requests::chart_text(viewer.chart()),
             Contains("waits for the CPU quota, 90 ms") && Contains("works, 10 ms"));
}

}  // namespace
}  // namespace orrery::scene::instance_tests
