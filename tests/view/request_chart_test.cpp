#include <algorithm>
#include <deque>
#include <random>
#include <set>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/core/critical_path.h"
#include "base/core/value_text.h"
#include "support/traced_run.h"
#include "view/requests/history_chart.h"
#include "view/requests/request_viewer.h"
#include "view/text_metrics.h"

namespace orrery::requests {
namespace {

using Catch::Contains;
using run_file::Event;
using namespace literals;

struct ChartedRun {
  explicit ChartedRun(const Scenario& scenario) : result(test::run_traced(scenario, 1, folder.file("run.orrery"))) {}

  std::string text() const { return chart_text(viewer.chart()); }
  const RunFinding& open_finding(Harm kind) {
    const auto found = std::ranges::find(result.findings, kind, &RunFinding::kind);
    REQUIRE(found != result.findings.end());
    CHECK(has_requests(file, *found));
    viewer.open(*found);
    REQUIRE(viewer.request() != nullptr);
    return *found;
  }

  test::TemporaryFolder folder;
  RunResult result;
  run_file::RunFile file = test::open_run(folder.file("run.orrery"));
  RequestViewer viewer{file};
};

Scenario charted_system(const std::string& system) {
  auto scenario =
      load_scenario_text(scenario_text_as("orrery: 1\ntitle: Test\nrun_for: 2s\nsystem:" + system, "test.yaml"));
  if (!scenario) FAIL(scenario.error().str());
  return *std::move(scenario);
}

void check_chart_layout(const Chart& chart, const ChartRoom& room) {
  const picture::Diagram drawn = draw_chart(chart, room);
  std::map<std::pair<double, double>, double> texts;  // the right end, by line and left end
  for (const picture::Shape& shape : drawn.shapes)
    if (const picture::Point at = shape.points[0]; !shape.text.empty())
      texts[{at.y, at.x}] = at.x + picture::text_width(shape.text, {shape.text_size});
  std::pair<double, double> previous;
  for (const auto& [start, right] : texts) {
    CHECK(std::exchange(previous, {start.first, right}) <= start);
    CHECK(right <= room.width + 0.01);
  }
}

// The second method: a queue in front of workers with a constant service time. Gives the start of each arrival's work.
std::map<RecordId, Instant> simulated_starts(const std::vector<Record>& arrivals, std::size_t workers, Duration work,
                                             bool is_lifo) {
  std::map<RecordId, Instant> starts;
  std::vector<Instant> free(workers);
  std::deque<Record> queue;
  Instant now;
  for (auto next = arrivals.begin(); starts.size() < arrivals.size();) {
    Instant& worker = *std::ranges::min_element(free);
    if (queue.empty()) queue.push_back(*next++);
    now = std::max({now, worker, queue.front().time});
    while (next != arrivals.end() && next->time < now) queue.push_back(*next++);
    starts[(is_lifo ? queue.back() : queue.front()).id] = now;
    is_lifo ? queue.pop_back() : queue.pop_front();
    worker = now + work;
  }
  return starts;
}

TEST_CASE("a chart shows delays and background calls, also without timeouts") {
  ChartedRun run(charted_system(R"(
  user: { kind: client, arrivals: constant rate=2/s, calls: { app: { timeout: none } } }
  app:
    kind: service
    calls: { audit: { timeout: none }, db: { timeout: none } }
    handles:
      other: { steps: [{ delay: 20ms }, { call: audit, wait: false }, { delay: 30ms }, { call: db, delay: 40ms }] }
  audit: { kind: service }
  db: { kind: service, error_rate: 100% }
)"));
  run.open_finding(Harm::failed_requests);
  for (const char* text : {"delay, 20 ms", "delay, 30 ms", "not awaited", "not yet received, 40", "waits for db"})
    CHECK_THAT(run.text(), Contains(text));
  CHECK_THAT(run.text(), !Contains("waits for audit"));
}

TEST_CASE("the waits and outcomes of attempts agree with a separate simulation of the queue", "[slow]") {
  std::mt19937 draw(1);
  std::map<Span::End, int> outcomes;
  for (int round = 0; round < 8; ++round) {
    const std::size_t workers = 1 + draw() % 3;
    const Duration work = Duration::microseconds(static_cast<std::int64_t>((8'000 + draw() % 9'000) * workers));
    const Duration timeout = work * 3 / 2 + 7_us;
    const bool is_lifo = round % 2 == 1;
    const ChartedRun run(
        charted_system(fmt::format(R"(
  web: {{ kind: client, arrivals: poisson rate=50/s, calls: {{ api: {{ timeout: 150ms, retry: {{ max_attempts: 2 }} }} }} }}
  api:
    kind: service
    workers: 6
    service_time: exponential mean=4ms
    calling: fan-out
    calls: {{ log: {{ timeout: 1s }}, db: {{ timeout: {}, retry: {{ max_attempts: 2 }} }} }}
  log: {{ kind: service, service_time: exponential mean=1ms }}
  db: {{ kind: service, workers: {}, service_time: {}, queue: {{ discipline: {} }} }})",
                                   duration_text(timeout), workers, duration_text(work), is_lifo ? "lifo" : "fifo")));
    const NodeId db = run.file.find_node("db-1").value_or(kNoNode);
    std::vector<Record> arrivals, invocations;
    for (const Event& event : run.file.events(RecordId{1}, number(run.file.last()))) {
      if (event.record.kind == RecordKind::delivered && event.record.node == db) arrivals.push_back(event.record);
      if (event.record.kind == RecordKind::invoked) invocations.push_back(event.record);
    }
    const auto starts = simulated_starts(arrivals, workers, work, is_lifo);
    std::size_t found = 0;
    for (const Record& invoked : invocations) {
      const RequestTree tree(run.file, invoked);
      for (const SpanNode& serving : tree.spans()) {
        if (serving.node != db) continue;
        const SpanNode& attempt = *serving.above;
        ++found;
        ++outcomes[attempt.end];
        if (attempt.attempt == 1) CHECK(attempt.above->worked == attempt.began);
        const Instant start = starts.at(serving.began_by);
        if (start + work + 1_ms > run.file.reached()) continue;
        CHECK(serving.started == start);
        CHECK(serving.ended == start + work);
        CHECK((attempt.end == Span::End::timeout) == (attempt.ended == attempt.began + timeout));
      }
    }
    CHECK(found == arrivals.size());
  }
  CHECK(outcomes[Span::End::ok] > 100);
  CHECK(outcomes[Span::End::timeout] > 100);
}

TEST_CASE("a request shows its time in the queue of a proxy") {
  ChartedRun run(charted_system(R"(
  web: { kind: client, arrivals: poisson rate=30/s, calls: { proxy: { timeout: 2s } } }
  proxy: { kind: ambassador, like: haproxy, maxconn: 1, timeout queue: 300ms, calls: { api: {} } }
  api: { kind: service, service_time: 200ms })"));
  run.open_finding(Harm::failed_requests);
  CHECK_THAT(run.text(), Contains("waits for a host with room, 300 ms"));
}

TEST_CASE("a finding opens at a request that waits and times out, and steps through exactly its failures") {
  ChartedRun run(charted_system(R"(
  web: { kind: client, arrivals: poisson rate=30/s, calls: { api: { timeout: 150ms } } }
  api: { kind: service, workers: 4, calls: { maps: { timeout: 1s } } }
  maps: { kind: service, workers: 50, service_time: 200ms })"));
  const RunFinding& finding = run.open_finding(Harm::failed_requests);
  CHECK_THAT(run.text(), Contains("timed out after 150 ms") && Contains("api: waits for a worker") &&
                             Contains("waits for maps") && Contains("maps: works, 200 ms"));
  CHECK(run.viewer.trace().hops.at(0).hasFailed);
  const picture::Diagram low = draw_chart(run.viewer.chart(), {.height = 100});
  CHECK(low.height <= 100);
  CHECK(std::ranges::count(low.shapes, "1 hidden row", &picture::Shape::text) == 1);
  while (run.viewer.can_step(-1)) run.viewer.step(-1);
  double count = 1;
  for (; run.viewer.can_step(1); ++count) {
    run.viewer.step(1);
    for (const double width : {340, 1300}) check_chart_layout(run.viewer.chart(), {.width = width});
  }
  CHECK(count == finding.amount);
}

TEST_CASE("the chart of a request shows what its policies and faults did") {
  const auto first_request = [](std::string_view policies, std::string_view faults = "") {
    ChartedRun run(charted_system(fmt::format(R"(
  web: {{ kind: client, arrivals: closed think=1s, calls: {{ api: {{ {} }} }} }}
  api: {{ kind: service, count: 2, service_time: 100ms, effects: true }}
faults: [{}])",
                                              policies, faults)));
    run.viewer.open(view::requestNear(run.file, RecordId{1}, std::nullopt));
    return run.text();
  };
  CHECK_THAT(first_request("timeout: 40ms, retry: { max_attempts: 2 }"),
             Contains("effect again") && Contains("backoff") && Contains("attempt 2, 40 ms") &&
                 Contains("api-1: works, 100 ms; takes effect") && Contains("api-2: works, 100 ms; takes effect"));
  CHECK_THAT(first_request("timeout: 1s, hedge: { delay: 30ms }"), Contains("abandoned") && Contains("hedge, 70 ms"));
  CHECK_THAT(first_request("timeout: 200ms", "{ at: 1050ms, crash: api }"), Contains("works, 50 ms; crashes"));
  CHECK_THAT(first_request("timeout: 200ms", "{ at: 500ms, isolate: web }"), Contains("call not received in time"));
}

TEST_CASE("the calls that copy data do not count for a client's request with the same number") {
  ChartedRun run(charted_system(R"(
  web: { kind: client, mix: { get: 100% }, arrivals: poisson rate=50/s, calls: { front: { timeout: 1s } } }
  front: { kind: facade, captures: capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  capture: { kind: change-capture, calls: { old: { timeout: 1s }, new: { timeout: 1s } } }
  move: { kind: migration, facades: front, plan: '50%, primary', guards: { requests: 1 } }
  old: { kind: service, data: key-value }
  new: { kind: service, data: key-value })"));
  const NodeId capture = run.file.find_node("capture-1").value_or(kNoNode);
  CHECK_FALSE(run.file.latest_of(RecordKind::event, name_id("attempted"), capture, run.file.last(), 1).empty());
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last())) {
    run.viewer.open(one.invoked);
    CHECK_THAT(run.text(), !Contains("capture"));
  }
}

constexpr const char* kQuorumStore = R"(
  user:
    kind: client
    arrivals: poisson rate=30/s
    mix: { get: 100% }
    calls: { store: { timeout: 500ms, balance: random } }
  store: { kind: quorum-store, count: 3, reads: 2, writes: 2, timeout: 200ms }
faults: [{ at: 500ms, crash: store-1 }, { at: 1s, crash: store-2 }])";

constexpr const char* kOrderPipeline = R"(
  buyer: { kind: client, arrivals: poisson rate=20/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, workers: 8, service_time: 5ms, publishes_to: queue }
  queue: { kind: broker, initial_delay: 0ms }
  worker: { kind: consumer, subscribes_to: queue, start_from: earliest, service_time: 10ms, calls: { db: { timeout: 200ms } } }
  db: { kind: service, service_time: 4ms }
faults: [{ at: 400ms, crash: db, for: 900ms }])";

constexpr const char* kKafkaTopic = R"(
  shop: { kind: publisher, publishes_to: kafka, arrivals: poisson rate=30/s, acks: all }
  kafka: { kind: broker, initial_delay: 0ms }
  billing: { kind: consumer, subscribes_to: kafka, start_from: earliest, service_time: 4ms }
faults: [{ at: 500ms, crash: kafka, for: 1s }])";

TEST_CASE("a request without a quorum has a row for each replica, and its client gets an error") {
  ChartedRun run(charted_system(kQuorumStore));
  run.viewer.open(
      view::requestNear(run.file, run.file.last_until(Instant::at(1500_ms)), run.file.find_node("store-3")));
  CHECK_THAT(run.text(), Contains("store-3 → store-1: timed out, 200 ms (store-1 is down)") &&
                             Contains("store-3 → store-2: timed out") && Contains("store-3 → store-3: ") &&
                             Contains("no quorum: 1 of 3 replicas answered"));
  CHECK(run.viewer.chart().mark_text == "the client gets an error");
  run.viewer.open(view::requestNear(run.file, run.file.last_until(Instant::at(1500_ms)), std::nullopt));
  while (run.text().find("user → store: timed out") == std::string::npos &&
         run.text().find("user → store: connection failed") == std::string::npos && run.viewer.can_step(-1))
    run.viewer.step(-1);
  CHECK(run.viewer.chart().mark_text == "the client gives up");
}

TEST_CASE("the chart of an order shows its wait in the queue, and the calls of its consumer") {
  ChartedRun run(charted_system(kOrderPipeline));
  run.viewer.open(view::requestNear(run.file, run.file.last_until(Instant::at(900_ms)), std::nullopt));
  CHECK_THAT(run.text(),
             Contains("worker: the event waits in queue") && Contains("other events") && Contains("worker → db: "));
  // The consumer's own operations have charts too.
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last())) {
    if (run.file.node_name(one.client) != "worker-1") continue;
    run.viewer.open(one.invoked);
    CHECK_THAT(run.text(), Contains("worker → db: ") && !Contains("buyer"));
  }
}

TEST_CASE("the chart of a message names the dead broker for which it has waited") {
  ChartedRun run(charted_system(kKafkaTopic));
  run.viewer.open(view::requestNear(run.file, run.file.last_until(Instant::at(700_ms)), std::nullopt));
  CHECK_THAT(run.text(), Contains("shop → kafka: ") && Contains("(kafka is down)"));
}

TEST_CASE("the path of a request follows a loop of events once, and its chart shows every round") {
  ChartedRun run(charted_system(R"(
  user: { kind: client, arrivals: constant rate=1/s, mix: { put: 100% }, calls: { api: { timeout: 1s } } }
  api: { kind: service, service_time: 1ms, publishes_to: queue }
  queue: { kind: broker, initial_delay: 0ms }
  worker: { kind: consumer, subscribes_to: queue, start_from: earliest, calls: { api: { timeout: 1s } } })"));
  run.viewer.open(view::requestNear(run.file, RecordId{1}, std::nullopt));
  CHECK(run.viewer.trace().hops.size() == 9);
  CHECK(std::ranges::max(run.viewer.chart().rows, {}, [](const Row& row) { return row.bars.size(); }).bars.size() > 50);
}

// The second method: the longest period in which no span of the request begins, ends, starts work or ends it.
std::pair<Instant, Instant> longest_silence(const std::vector<Span>& spans) {
  std::set<Instant> moments;
  for (const Span& span : spans) moments.insert({span.began, span.started, span.worked, span.ended});
  moments.erase(Instant::max());
  std::pair longest(*moments.begin(), *moments.begin());
  for (auto one = moments.begin(), later = std::next(one); later != moments.end(); one = later++)
    if (*later - *one > longest.second - longest.first) longest = {*one, *later};
  return longest;
}

// Some bar that explains the period is drawn with a text, even in a low chart.
void check_step_is_drawn(const Chart& chart, Instant from, Instant to, bool is_in_low_chart) {
  const Instant middle = from + (to - from) / 2;
  const picture::Diagram drawn = draw_chart(chart, is_in_low_chart ? ChartRoom{1300, 400} : ChartRoom{1300});
  bool is_drawn = from == to;
  for (const Row& row : chart.rows)
    for (const Bar& bar : row.bars)
      if (bar.from <= middle && middle <= bar.to && bar.text.find(" after ") == std::string::npos &&
          (bar.needs_text || !is_in_low_chart))
        is_drawn |= std::ranges::any_of(
            drawn.shapes, [&](const picture::Shape& shape) { return shape.tip.starts_with(bar.text + ";"); });
  CHECK(is_drawn);
}

TEST_CASE("the longest step of a random request is drawn", "[slow]") {
  std::vector<Scenario> scenarios{charted_system(kQuorumStore), charted_system(kOrderPipeline),
                                  charted_system(kKafkaTopic)};
  for (const char* name :
       {"ambassador/retry-storm", "circuit-breaker/cascade", "composed/shop", "cqrs/first-stale-read",
        "event-sourcing/first-replay", "sharding/first-rebalance", "strangler-fig/first-migration",
        "sharding/redis-cluster", "leader-election/leader-crash", "ambassador/hedging-helps"}) {
    scenarios.push_back(test::scenario_of(name));
    scenarios.back().run_for = std::min(scenarios.back().run_for, 12_s);
    scenarios.back().expectations.clear();
  }
  std::mt19937 draw(1);
  for (const Scenario& scenario : scenarios) {
    ChartedRun run(scenario);
    const auto operations = run.file.operations(RecordId{1}, run.file.last());
    REQUIRE_FALSE(operations.empty());
    for (int round = 0; round < 30; ++round) {
      const run_file::Operation& one = operations[draw() % operations.size()];
      run.viewer.open(one.invoked);
      INFO(scenario.title << "\n" << run.text());
      const RequestTree tree(run.file, run.viewer.request()->invoked);
      const auto [from, to] = longest_silence({tree.spans().begin(), tree.spans().end()});
      check_step_is_drawn(run.viewer.chart(), from, to, false);
      const std::vector<PathStretch> path = critical_path(tree.root());
      if (path.empty()) continue;
      const PathStretch awaited = std::ranges::max(path, {}, &PathStretch::length);
      check_step_is_drawn(run.viewer.chart(), awaited.from, awaited.to, true);
    }
  }
}

TEST_CASE("a stale read opens as the smallest history, and a lesson sees no later response") {
  ChartedRun run(test::scenario_of("lessons/systems/replicas", {{"system.replica.projection.service_time", "1s"}}));
  run.open_finding(Harm::stale_reads);
  while (run.viewer.can_step(1)) run.viewer.step(1);
  CHECK_THAT(run.text(),
             Contains("not linearizable") && Catch::Matchers::EndsWith("\nalice: put v1; put v2.\nbob: get v1."));
  run_file::FrameReader frames(run.file);
  const auto diagrams = lesson_diagrams_of(run.file);
  CHECK_THAT(diagrams.back().source->at(frames.after(run.viewer.request()->invoked.id)).summary,
             Contains("get ?") && !Contains("linearizable"));
  CHECK(diagrams.back().source->at(frames.after(run.viewer.moment())).summary == run.text());

  const Record invoked = run.viewer.request()->invoked;
  const RequestName name =
      request_named_in(fmt::format("1 (at most 0).\nFor example, bob-1's get of key {} (invoked at {}) took 2 s)",
                                   invoked.b, to_text(invoked.time)))
          .value_or(RequestName());
  run.viewer.open(read_request_name(name.argument()).value_or(RequestName()));
  REQUIRE(run.viewer.shows_history());
  CHECK(run.viewer.request()->invoked.id == invoked.id);
  run.viewer.toggle_history();
  CHECK_THAT(run.text(), Contains("router → replica: get key") && Contains("(v1)"));
  run.viewer.open(RequestName{"bob-1", 99, invoked.time});
  CHECK(run.viewer.request() == nullptr);
  for (const char* wrong : {"", "a", "a:1", "a@1s", ":1@1s", "a:x@1s", "a:1@1", " (invoked at 1 s)"}) {
    CHECK_FALSE(read_request_name(wrong));
    CHECK_FALSE(request_named_in(wrong));
  }
}

}  // namespace
}  // namespace orrery::requests
