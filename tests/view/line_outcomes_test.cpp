// The lines of the stage show the outcomes of their calls. The counts that they are compared with come from the
// events, the timers and the table of operations, and not from the call log.
#include <algorithm>
#include <chrono>
#include <map>
#include <random>
#include <set>
#include <thread>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/calls/call_events.h"
#include "parts/protocol/service_call.h"
#include "scenario/load.h"
#include "support/suite.h"
#include "support/traced_run.h"
#include "view/cards/activity.h"
#include "view/patterns/ambassador/proxy_requests.h"
#include "view/scene_checks.h"

namespace orrery::scene::outcome_tests {
namespace {

using Catch::Contains;
using picture::Shape;

Instant at_ms(std::int64_t milliseconds) { return Instant::at(Duration::milliseconds(milliseconds)); }
Scenario scenario_from(const std::string& text) { return test::load("orrery: 1\ntitle: Lines\n" + text); }

struct StagedRun {
  test::TemporaryFolder folder;
  run_file::RunFile file;
  Scene scene{file};
  run_file::FrameReader frames{file};
  const View view{1366, 480};
  picture::Diagram drawn = {};

  explicit StagedRun(const std::string& text) : file(record(scenario_from(text))) {}
  run_file::RunFile record(const Scenario& scenario) const {
    test::run_traced(scenario, 1, folder.file("run.orrery"));
    return test::open_run(folder.file("run.orrery"));
  }
  NodeId node(const std::string& name) const { return file.find_node(name).value_or(kNoNode); }
  Content content(std::int64_t ms) { return scene.reader().at(frames.at(at_ms(ms))); }
  void draw(std::int64_t ms) {
    drawn = scene.draw(content(ms), at_ms(ms), view);
    CHECK(test::unreadable_in(drawn, at_ms(ms)) == test::Findings{});
  }

  // The arrow from a group that ends at a node's card, or beside it.
  const Shape& arrow(const std::string& from, const std::string& to) {
    const Rect place = scene.place_of(node(to), view).value_or(Rect{});
    const Rect card{place.x - 24, place.y - 2, place.width + 48, place.height + 4};
    const auto found = std::ranges::find_if(drawn.shapes, [&](const Shape& line) {
      return line.subject.type == "link" && line.has_arrow && line.subject.node == node(from + "-1") &&
             card.contains({line.points.back().x, line.points.back().y});
    });
    REQUIRE(found != drawn.shapes.end());
    return *found;
  }
  std::vector<Shape> arrows(const std::string& from) const {
    std::vector<Shape> all = drawn.shapes;
    std::erase_if(all, [&](const Shape& line) {
      return line.subject.type != "link" || !line.has_arrow || line.subject.node != node(from + "-1");
    });
    return all;
  }
};

std::string random_chain(std::mt19937& random) {
  const auto pick = [&](std::initializer_list<const char*> choices) {
    return choices.begin()[random() % choices.size()];
  };
  const auto call = [&](const char* target) {
    return fmt::format("calls: {{ {}: {{ timeout: {}, {} }} }}", target, pick({"40ms", "300ms", "900ms", "none"}),
                       pick({"", "retry: { max_attempts: 3 }", "retry: {}, breaker: {}"}));
  };
  std::string text = "run_for: 4s\nsystem:\n";
  text += fmt::format("  user: {{ kind: client, count: 2, arrivals: poisson rate={}/s, ", pick({"1", "30", "80"}));
  text += call("api") + " }\n";
  text += fmt::format("  api: {{ kind: service, count: {}, workers: 40, ", pick({"1", "3"}));
  text +=
      call("db") + " }\n  db: { kind: service, count: 2, workers: 4, service_time: exponential mean=8ms }\nfaults:\n";
  for (const char* start : {"700ms", "2100ms"})
    text += fmt::format("  - {{ at: {}, {}, for: 1200ms }}\n", start,
                        pick({"crash: db-1", "kill: db-2", "pause: db", "slow: db-1, factor: 30", "outage: db-2",
                              "partition: api <-> db", "crash: api-1"}));
  return text;
}

struct EventCounts {
  std::map<NodePair, std::int64_t> sent, retries, arrived;
  std::map<NodeId, std::int64_t> timeouts;

  EventCounts(const run_file::RunFile& file, const Activity& window) {
    const auto count = static_cast<std::size_t>(window.last) - static_cast<std::size_t>(window.after);
    for (const run_file::Event& event : file.events(next(window.after), count)) {
      const Record& record = event.record;
      if (record.kind == RecordKind::event && record.name == calls::kAttempted.id()) {
        ++sent[{record.node, record.peer}];
        if (record.b > 1) ++retries[{record.node, record.peer}];
      }
      if (record.kind == RecordKind::delivered && record.name == ServiceCall::name.id())
        ++arrived[{record.peer, record.node}];
      if (record.kind == RecordKind::timer_fired && record.name == calls::kTimeout.id()) ++timeouts[record.node];
    }
  }
};

void check_links(StagedRun& run, const Activity& window) {
  EventCounts counted(run.file, window);
  std::map<NodeId, std::int64_t> timeouts, hung, hung_timers;
  for (const auto& [ends, count] : counted.sent) CHECK(window.links.contains(ends));
  for (const auto& [ends, link] : window.links) {
    INFO(run.file.node_name(ends.first) << " to " << run.file.node_name(ends.second));
    CHECK(link.sent == counted.sent[ends]);
    CHECK(link.retries == counted.retries[ends]);
    CHECK(link.arrived == counted.arrived[ends]);
    CHECK(link.blocked <= std::min(link.aged, link.hung));
    timeouts[ends.first] += link.endings.of(Ending::timeout);
    if (link.hung > 0) hung[ends.first] += link.hung;
  }
  // Timeouts from before a restart are left out.
  if (std::ranges::max(window.starts) == Instant::start())
    for (const auto& [node, count] : counted.timeouts) CHECK(timeouts[node] == count);
  for (const auto& [number, timer] : run.frames.at(window.until).state.timers)
    if (timer.name == calls::kTimeout.id() && window.until - timer.set_at >= kHungAfter) ++hung_timers[timer.node];
  CHECK(hung == hung_timers);
}

void check_requests(const StagedRun& run, const Activity& window) {
  std::vector<NodeActivity> counted(window.nodes.size());
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, window.last)) {
    NodeActivity& client = counted[index(one.client)];
    if (one.invoked > window.after) ++client.requests;
    if (!one.ended || *one.ended > window.last)
      client.unanswered += window.until - one.began >= Duration::milliseconds(150) ? 1 : 0;
    else if (*one.ended > window.after)
      client.endings.add(one.outcome == "ok" ? Ending::ok : Ending::error);
  }
  for (std::size_t i = 0; i < counted.size(); ++i) {
    CHECK(window.nodes[i].requests == counted[i].requests);
    CHECK(window.nodes[i].unanswered == counted[i].unanswered);
    CHECK(window.nodes[i].endings.total() == counted[i].endings.total());
    CHECK(window.nodes[i].endings.failed() == counted[i].endings.failed());
  }
}

TEST_CASE("lines: on random systems, each figure agrees with the events (sampled)", "[slow]") {
  std::int64_t hung = 0, failed = 0;
  for (std::uint64_t seed = 1; seed <= std::max<std::uint64_t>(5, test::last_seed(40)); ++seed) {
    std::mt19937 random(seed);
    const std::string text = random_chain(random);
    StagedRun run(text);
    ActivityReader reader(run.file, run.scene.reader().marks(), nullptr);
    for (int moment = 0; moment < 8; ++moment) {
      const Instant time = at_ms(static_cast<std::int64_t>(random() % 4000));
      INFO(text << "at " << to_text(time));
      const Activity& window = reader.at(run.frames.at(time));
      check_links(run, window);
      check_requests(run, window);
      for (const auto& [ends, link] : window.links) {
        hung += link.hung;
        failed += link.endings.failed();
      }
    }
  }
  CHECK(hung > 0);
  CHECK(failed > 0);
}

std::string kafka(int brokers, int partitions, const std::string& crashed) {
  return fmt::format(R"(run_for: 9s
system:
  shop: {{ kind: publisher, count: 2, publishes_to: kafka, arrivals: poisson rate=30/s, acks: all }}
  kafka: {{ kind: broker, count: {}, partitions: {}, replication_factor: 3, min_in_sync: 2,
           calls: {{ kraft: {{ timeout: 500ms, balance: leader }} }} }}
  kraft: {{ kind: controller, count: 3 }}
  billing: {{ kind: consumer, count: 2, subscribes_to: kafka, start_from: earliest }}
faults: [{{ at: 6s, crash: {} }}]
)",
                     brokers, partitions, crashed);
}

TEST_CASE("lines: blocked messages are not drawn as idle, and lead to the dead broker", "[slow]") {
  StagedRun run(kafka(3, 3, "kafka-2"));
  run.draw(8900);
  CHECK(run.arrow("shop", "kafka-2").stroke.ink == Ink::refusing);
  for (const Shape& line : run.arrows("shop")) {
    CHECK(is_emphasised(line.stroke.ink));
    CHECK_FALSE(line.is_dashed);
    CHECK_THAT(line.tip, Contains("/s, all blocked"));
  }
}

TEST_CASE("lines: the blocked share is that of the messages that are still open", "[slow]") {
  StagedRun run(kafka(6, 12, "kafka-3"));
  std::int64_t aged = 0, open = 0;
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last())) {
    if (one.began <= at_ms(7500) || one.began > at_ms(8250)) continue;
    ++aged;
    if (!one.took || one.began + *one.took > at_ms(8500)) ++open;
  }
  REQUIRE((4 * open > aged && 4 * open < 3 * aged));
  std::int64_t shown_aged = 0, shown_blocked = 0;
  for (const Traffic& one : run.content(8500).traffic) {
    if (one.from > run.node("shop-2")) continue;
    shown_aged += one.aged;
    shown_blocked += one.blocked;
  }
  // A message lingers for some milliseconds before its attempt, so it can cross either end of the period.
  CHECK(std::abs(shown_blocked - open) <= 2);
  CHECK(std::abs(shown_aged - aged) <= 2);
  run.draw(8500);
  CHECK_THAT(run.arrow("shop", "kafka-3").tip, Contains("all blocked"));
  REQUIRE(run.arrows("shop").size() == 2);
  CHECK(std::ranges::any_of(run.arrows("shop"), [](const Shape& line) {
    return line.stroke.ink == Ink::slow && line.tip.ends_with("% blocked");
  }));
}

TEST_CASE("lines: failing calls lead to the node that fails them") {
  const std::string fault = GENERATE("crash", "pause", "outage");
  StagedRun run(fmt::format(R"(run_for: 3s
system:
  buyer: {{ kind: client, arrivals: constant rate=100/s, calls: {{ api: {{ timeout: 200ms, retry: {{ max_attempts: 3 }} }} }} }}
  monitor: {{ kind: client, arrivals: constant rate=4/s, calls: {{ api: {{ timeout: 500ms }} }} }}
  api: {{ kind: service, count: 2, workers: 32, service_time: 2ms }}
faults: [{{ at: 500ms, {}: api-1 }}]
)",
                            fault));
  run.draw(2900);
  for (const char* client : {"buyer", "monitor"}) {
    INFO(fault << ", " << client);
    CHECK(run.arrow(client, "api-1").stroke.ink == Ink::refusing);
    CHECK(run.arrow(client, "api-2").stroke.ink == Ink::serving);
  }
}

TEST_CASE("lines: calls that a former primary rejects are red, also in a run that is shorter than the window") {
  StagedRun run(R"(run_for: 800ms
system:
  client: { kind: client, calls: { service: { timeout: 500ms } }, mix: { get: 50%, put: 50% } }
  service: { kind: service, workers: 16, calls: { database: { timeout: 250ms, balance: leader } } }
  database: { kind: database, count: 3, failover: { after: 500ms } }
faults: [{ at: 100ms, partition: database-1 <-> others of database }]
)");
  run.draw(740);
  CHECK(run.arrow("service", "database-1").stroke.ink == Ink::refusing);
  std::int64_t failed = 0, shown = 0;
  for (const run_file::Operation& one : run.file.operations(RecordId{1}, run.file.last()))
    if (one.outcome != "ok" && one.took && one.began + *one.took < at_ms(690)) ++failed;
  for (const Traffic& one : run.content(740).traffic)
    if (one.from == run.node("service-1")) shown += one.failed;
  CHECK(failed > 10);
  CHECK(shown >= failed);
}

TEST_CASE("lines: a caller that only waits, or finds no endpoint, is not drawn as idle") {
  StagedRun waiting(R"(run_for: 6s
system:
  user: { kind: client, arrivals: closed outstanding=3 think=100ms, calls: { api: { timeout: none } } }
  api: { kind: service }
faults: [{ at: 500ms, pause: api }]
)");
  waiting.draw(5900);
  CHECK(waiting.arrow("user", "api-1").stroke.ink == Ink::slow);
  CHECK(waiting.arrow("user", "api-1").tip == "3 calls wait");

  StagedRun refused(R"(run_for: 4s
system:
  user: { kind: client, arrivals: constant rate=20/s, calls: { proxy: { timeout: 1s } } }
  proxy: { kind: ambassador, calls: { api: { timeout: 50ms, max_fails: 1, fail_timeout: 10s, panic_threshold: 0% } } }
  api: { kind: service, count: 2 }
faults: [{ at: 500ms, crash: api }]
)");
  refused.draw(3900);
  REQUIRE(refused.arrows("proxy").size() == 1);
  CHECK(refused.arrows("proxy")[0].stroke.ink == Ink::refusing);
  CHECK(refused.arrows("proxy")[0].tip == "20/s, all fail");
}

TEST_CASE("lines: only the calls that wait for a paused node are marked, however rare they are") {
  StagedRun run(R"(run_for: 3s
system:
  reader: { kind: client, arrivals: constant rate=200/s, operation: browse, calls: { gate: { timeout: none } } }
  buyer: { kind: client, arrivals: constant rate=2/s, operation: buy, calls: { gate: { timeout: none } } }
  gate: { kind: service, workers: 1000, calls: { pages: { timeout: none }, till: { timeout: none } },
          handles: { browse: { steps: [pages] }, buy: { steps: [till] } } }
  pages: { kind: service, workers: 1000, service_time: 600ms }
  till: { kind: service }
faults: [{ at: 500ms, pause: till }]
)");
  std::set<std::string> marked;
  for (const Traffic& one : run.content(2900).traffic)
    if (one.harm == Ink::slow)
      marked.insert(fmt::format("{}>{}", run.file.node_name(one.from), run.file.node_name(one.to)));
  CHECK(marked == std::set<std::string>{"buyer-1>gate-1", "gate-1>till-1"});
}

TEST_CASE("lines: a chain ends at a call that its parent does not need") {
  using enum CallChainFinder::State;
  const Span::Need need = GENERATE(Span::Need::required, Span::Need::optional, Span::Need::background);
  const NodeId a{0}, b{1}, c{2};
  const auto chains_of = [&](CallChainFinder::State state) {
    CallChainFinder finder;
    finder.add({.role = Span::Role::attempt, .node = b, .peer = c, .need = need, .id = SpanId{3}, .parent = SpanId{2}},
               state);
    finder.add({.role = Span::Role::serving, .node = b, .peer = a, .id = SpanId{2}, .parent = SpanId{1}}, state);
    finder.add({.role = Span::Role::attempt, .node = a, .peer = b, .id = SpanId{1}}, state);
    return finder.chains();
  };
  const CallChain through{{a, b}, {b, c}};
  CHECK(chains_of(hung).hung.contains(through) == (need != Span::Need::background));
  CHECK(chains_of(failed).failed.contains(through) == (need == Span::Need::required));
  CHECK(chains_of(failed).hung.empty());
  CHECK(chains_of(open).hung.empty());
}

// What a reader of a growing file keeps between its refreshes.
struct GrowingReader {
  run_file::RunFile file;
  view::Marks marks{file};
  ActivityReader activity{file, marks, nullptr};
  view::ProxyRequests requests{file};

  std::string read() {
    file.refresh();
    marks.readOn();
    while (requests.readOn(7)) {
    }
    std::string text;
    for (const view::ProxyRequest& request : requests.all())
      text += fmt::format("{} {}, ", request.attempts.size(), request.outcome.text());
    if (file.reached() < at_ms(1000)) return text;
    run_file::FrameReader frames(file);
    for (const auto& [ends, link] : activity.at(frames.at(at_ms(1000))).links)
      text += fmt::format("{} sent, {} hung, ", link.sent, link.hung);
    return text + std::to_string(activity.last_requests(NodeId{0}, frames.at(file.reached()), 10'000).size());
  }
};

class GrowthWatcher final : public Sink {
 public:
  explicit GrowthWatcher(std::string path) : path_(std::move(path)) {}
  void on_batch(const RecordBatch&) override {
    std::this_thread::sleep_for(std::chrono::milliseconds(60));  // the writer commits by the clock
    auto file = run_file::RunFile::open(path_);
    if (!reader && file && file->last() != RecordId{}) reader.reset(new GrowingReader{*std::move(file)});
    if (reader) reader->read();
  }

  std::unique_ptr<GrowingReader> reader;

 private:
  std::string path_;
};

TEST_CASE("lines: a reader that has followed a recording shows the calls that ended last", "[slow]") {
  const Scenario scenario = scenario_from(R"(run_for: 5s
system:
  user: { kind: client, arrivals: constant rate=200/s, calls: { proxy: { timeout: none } } }
  proxy: { kind: ambassador, calls: { api: { timeout: 3s, retry: {} } } }
  api: { kind: service, count: 2 }
faults: [{ at: 500ms, pause: api-1 }]
)");
  const test::TemporaryFolder folder;
  const std::string path = folder.file("run.orrery");
  const auto result = launch([&]() -> tl::expected<RunResult, std::string> {
    const auto writer = run_file::Writer::create(path, scenario, 1).value();
    GrowthWatcher watcher(path);
    RunRequest request;
    request.sinks = {writer.get(), &watcher};
    auto made = run_scenario(scenario, request);
    if (!made || !writer->conclude(*made) || !watcher.reader)
      return tl::unexpected<std::string>("the recording was not followed");
    const std::string followed = watcher.reader->read(), whole = GrowingReader{test::open_run(path)}.read();
    if (followed != whole) return tl::unexpected(fmt::format("{}\ninstead of\n{}", followed, whole));
    return made;
  });
  CHECK((result ? "" : result.error().text) == "");
}

TEST_CASE("lines: each request of a proxy has its own attempts, also if its caller has sent it again") {
  StagedRun run(R"(run_for: 2s
system:
  user: { kind: client, arrivals: poisson rate=100/s, calls: { proxy: { timeout: 30ms, retry: { max_attempts: 3, backoff: 1ms..2ms } } } }
  proxy: { kind: ambassador, on_client_timeout: continue, calls: { api: { timeout: 40ms, retry: { max_attempts: 3 } } },
           limits: { retries: 100 } }
  api: { kind: service, count: 2, workers: 100, service_time: exponential mean=40ms }
faults: [{ at: 1s, kill: api-1, for: 200ms }]
)");
  view::ProxyRequests model(run.file);
  while (model.readOn(3)) {
  }
  std::size_t retried = 0;
  for (const view::ProxyRequest& request : model.all()) {
    if (request.outcome.end == view::AttemptEnd::open) continue;
    const Record end = run.file.event(request.outcome.event).value_or(run_file::Event{}).record;
    CHECK(std::ssize(request.attempts) == end.b);
    CHECK(request.from + Duration::nanoseconds(end.c) == end.time);
    for (const view::ProxyAttempt& attempt : request.attempts) {
      CHECK(attempt.number == &attempt - request.attempts.data() + 1);
      CHECK(run.file.event(attempt.event).value_or(run_file::Event{}).record.peer == attempt.host);
      CHECK((attempt.outcome.end == view::AttemptEnd::timedOut) ==
            (attempt.outcome.time - attempt.from == Duration::milliseconds(40)));
    }
    retried += request.attempts.size() > 1 ? 1 : 0;
  }
  CHECK(retried > 20);
}

}  // namespace
}  // namespace orrery::scene::outcome_tests
