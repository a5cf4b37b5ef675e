#include "base/core/call_log.h"

#include <random>

#include <catch2/catch.hpp>

#include "base/core/critical_path.h"
#include "base/core/recoverable_checks.h"
#include "support/span_log.h"

namespace orrery {
namespace {

constexpr NodeId kClient{0}, kFront{1}, kBack{2};

Instant at_ms(std::int64_t count) { return Instant::at(Duration::milliseconds(count)); }

TEST_CASE("call log: a span is handed out only after the instant of its end") {
  SpanLog run;
  const auto [attempt, serving] = run.call(0, run.request(0, kClient), kClient, kFront);
  run.at(5).end(serving, Span::End::ok);
  CHECK(run.log.ended().empty());
  REQUIRE(run.at(6).ended().size() == 1);
  const SpanNode& ended = *run.log.ended()[0];
  CHECK(ended.parent == CallLog::id_of(attempt));
  CHECK(ended.request == 1);
  CHECK(ended.ended == at_ms(5));
}

TEST_CASE("call log: a tree is kept until a server has finished the work that its client gave up") {
  SpanLog run;
  const auto [attempt, serving] = run.call(0, run.request(0, kClient), kClient, kFront);
  run.at(10).end(attempt, Span::End::timeout);
  run.end_request(10, RecordKind::failed);
  run.log.release(run.at(11).ended().size());
  const TraceContext inner = run.call(20, serving, kFront, kBack).first;
  CHECK(run.finished(inner).above->above->end == Span::End::timeout);
}

TEST_CASE("call log: a late arrival keeps its parent and request, although their slots are in use again") {
  SpanLog run;
  const TraceContext attempt = run.log.begin({.node = kClient, .peer = kFront}, run.request(0, kClient));
  run.at(10).end(attempt, Span::End::timeout);
  run.end_request(10, RecordKind::failed);
  run.log.release(run.at(11).ended().size());
  run.call(20, run.request(20, kClient, 2), kClient, kBack);
  const SpanNode& late = run.finished(run.log.begin({Span::Role::serving, kFront, kClient}, attempt));
  CHECK(late.parent == CallLog::id_of(attempt));
  CHECK(late.request == 1);
  CHECK(late.above == nullptr);
}

TEST_CASE("call log: a crash ends the spans of its node alone") {
  SpanLog run;
  const auto [attempt, serving] = run.call(0, run.request(0, kClient), kClient, kFront);
  run.crash(5, kFront);
  run.at(9);
  CHECK(run.finished(serving).end == Span::End::crashed);
  CHECK(run.finished(serving).ended == at_ms(5));
  CHECK(run.finished(attempt).end == Span::End::unfinished);
}

TEST_CASE("call log: an attempt ends at most once") {
  SpanLog run;
  const TraceContext attempt = run.log.begin({.node = kClient, .peer = kFront}, {});
  run.log.end(attempt, Span::End::ok);
  const RecoverableChecks recoverable;
  CHECK_THROWS_AS(run.log.end(attempt, Span::End::timeout), FailedCheck);
}

TEST_CASE("critical path: it takes the parallel call that ended last, and no background call") {
  SpanLog run;
  const TraceContext request = run.request(0, kClient);
  const auto quick = run.call(1, request, kClient, kFront), slow = run.call(1, request, kClient, kBack);
  run.call(2, request, kClient, kFront, Span::Need::background);
  run.at(3).end(quick.second, Span::End::ok);
  run.log.end(quick.first, Span::End::ok);
  run.at(4).start_work(slow.second);
  run.at(8).end(slow.second, Span::End::ok);
  run.log.end(slow.first, Span::End::ok);
  run.end_request(9, RecordKind::ok);
  const std::vector<PathStretch> path = critical_path(run.finished(request));
  REQUIRE(path.size() == 4);
  CHECK(path[1].span->node == kBack);
  CHECK(path[1].from == at_ms(4));
  CHECK(path[2].precedes_work());
  CHECK(path[2].from == at_ms(1));
}

// A span has a stretch only while none of its children is open.
TEST_CASE("critical path: in random trees, its stretches tile the request and lie within their spans") {
  const unsigned seed = GENERATE(range(1U, 200U));
  std::mt19937 random(seed);
  SpanLog run;
  const TraceContext request = run.request(0, kClient);
  std::vector<TraceContext> open{request};
  for (std::int64_t time = 0; time < 60; time += static_cast<std::int64_t>(random() % 3)) {
    const std::size_t place = random() % open.size();
    if (place > 0 && random() % 2 == 0) {
      run.at(time).end(open[place], Span::End::ok);
      open.erase(open.begin() + static_cast<std::ptrdiff_t>(place));
    } else {
      open.push_back(run.at(time).begin({.node = kFront, .peer = kBack}, open[place]));
    }
  }
  run.end_request(60, RecordKind::ok);
  Instant reached = at_ms(60);
  for (const PathStretch& stretch : critical_path(run.finished(request))) {
    CHECK(stretch.to == std::exchange(reached, stretch.from));
    CHECK(stretch.span->began <= stretch.from);
    CHECK(stretch.from < stretch.to);
    CHECK(stretch.to <= stretch.span->ended);
    for (const SpanNode* child = stretch.span->last_child; child != nullptr; child = child->previous)
      CHECK((child->ended <= stretch.from || child->began >= stretch.to || child->began == child->ended));
  }
  CHECK(reached == at_ms(0));
}

}  // namespace
}  // namespace orrery
