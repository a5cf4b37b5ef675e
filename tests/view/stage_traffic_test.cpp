#include <algorithm>

#include <catch2/catch.hpp>

#include "support/traced_run.h"
#include "view/request_trace.h"

namespace orrery::view {
namespace {

class TrafficRun {
 public:
  // Ends the run early, whatever its faults and expectations say.
  TrafficRun(const std::string& name, Duration length) : file_(record(name, length)) {}

  const run_file::RunFile& file() const { return file_; }
  NodeId node(const std::string& name) const { return file_.find_node(name).value_or(kNoNode); }
  const std::string& groupOf(NodeId id) const { return file_.info().nodes[index(id)].group; }
  // "browser>proxy proxy>front ": the groups that the hops of a kind connect.
  std::string path(const RequestTrace& trace, Hop::Kind kind) const {
    std::string text;
    for (const Hop& hop : trace.hops)
      if (hop.kind == kind) text.append(groupOf(hop.from)).append(">").append(groupOf(hop.to)).append(" ");
    return text;
  }

 private:
  run_file::RunFile record(const std::string& name, Duration length) const {
    Scenario scenario = test::scenario_of(name);
    scenario.run_for = std::min(length, scenario.run_for);
    scenario.expectations.clear();
    test::run_traced(scenario, 1, folder_.file("run.orrery"));
    return test::open_run(folder_.file("run.orrery"));
  }

  test::TemporaryFolder folder_;
  run_file::RunFile file_;
};

TEST_CASE("every order of the shop is followed to its shard, and on through relay and broker to the read model") {
  const TrafficRun run("composed/shop", Duration::seconds(4));
  const RecordId from = run.file().last_until(Instant::at(Duration::milliseconds(3'200)));
  std::size_t orders = 0;
  for (const run_file::Operation& one : run.file().operations(from, run.file().last())) {
    if (one.began.seconds() > 3.7) break;
    const RequestTrace trace = traceRequest(run.file(), one.invoked);
    INFO(trace.title);
    if (one.client == run.node("viewer-1")) {
      CHECK(run.path(trace, Hop::Kind::request) == "viewer>proxy proxy>front front>page ");
      CHECK(run.path(trace, Hop::Kind::response) == "page>front front>proxy proxy>viewer ");
      CHECK(trace.hops.size() == 6);
      continue;
    }
    ++orders;
    CHECK_THAT(run.path(trace, Hop::Kind::request),
               Catch::Matchers::StartsWith("browser>proxy proxy>front front>facade ") && Catch::Contains(">fraud ") &&
                   Catch::Contains("router>shard"));
    CHECK_THAT(run.path(trace, Hop::Kind::response),
               Catch::Matchers::EndsWith("facade>front front>proxy proxy>browser "));
    CHECK_THAT(run.path(trace, Hop::Kind::event),
               Catch::Matchers::StartsWith("shard>relay relay>news ") && Catch::Matchers::EndsWith("news>page "));
    CHECK_THAT(trace.hops.back().text, Catch::Contains("applies version 1 of entity " + std::to_string(one.key)));
    CHECK(requestOf(run.file(), trace.hops[3].ends) == one.invoked);
    CHECK(trace.hopsBegun(trace.hops[3].ends, trace.hops[3].arrives) == 4);
  }
  CHECK(orders > 10);
}

TEST_CASE("a published message is followed to every consumer group") {
  const TrafficRun run("publish-subscribe/first-fan-out", Duration::seconds(3));
  const RecordId invoked = requestNear(run.file(), RecordId{1}, std::nullopt).value_or(RecordId{});
  const RequestTrace trace = traceRequest(run.file(), invoked);
  CHECK(std::ranges::count(trace.hops, Hop::Kind::event, &Hop::kind) >= 2);
}

TEST_CASE("a command is followed to a read model that reads the store directly, and a query is not") {
  const TrafficRun run("cqrs/first-stale-read", Duration::seconds(100));
  const auto eventsOf = [&](const char* client) {
    const auto invoked = requestNear(run.file(), RecordId{1}, run.node(client));
    return run.path(traceRequest(run.file(), invoked.value_or(RecordId{})), Hop::Kind::event);
  };
  CHECK(eventsOf("writer-1") == "write-model>read-model ");
  CHECK(eventsOf("reader-1").empty());
}

}  // namespace
}  // namespace orrery::view
