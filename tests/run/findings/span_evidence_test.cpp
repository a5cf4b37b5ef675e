#include "run/findings/span_evidence.h"

#include <catch2/catch.hpp>

#include "parts/calls/spans.h"
#include "parts/protocol/service_events.h"
#include "run/findings/encounters.h"
#include "support/span_log.h"
#include "two_tiers.h"

namespace orrery::findings {
namespace {

using End = Span::End;

// A request of user that has reached api.
struct LoggedRequest : TwoTiers, SpanLog {
  // The outer attempt times out, and the request fails.
  Evidence give_up(std::int64_t time) {
    at(time).end(outer.first, End::timeout);
    end_request(time, RecordKind::failed);
    return cause_of_failure(finished(root), history);
  }
  // api responds, and the request ends.
  const SpanNode& respond(std::int64_t time, End end) {
    at(time).end(outer.second, end);
    log.end(outer.first, end);
    end_request(time, end == End::ok ? RecordKind::ok : RecordKind::failed);
    return finished(root);
  }

  CallHistory history{system, {}, faults, instances};
  TraceContext root = request(0, kUser);
  std::pair<TraceContext, TraceContext> outer = call(0, root, kUser, kApi);
};

TEST_CASE_METHOD(LoggedRequest, "evidence: an error that spreads to the client is that of the innermost call") {
  const TraceContext inner = call(1, outer.second, kApi, kDb).first;
  at(101).end(inner, End::timeout);
  const Evidence found = cause_of_failure(respond(102, End::failed), history);
  CHECK(found.clue == clue_named(kCallTimedOut));
  CHECK(found.peer == kDb);
  CHECK(found.detail == Duration::milliseconds(100).nanoseconds());
}

TEST_CASE_METHOD(LoggedRequest, "evidence: a timeout lies where the request waited longest, not where it was last") {
  const int forwarded = GENERATE(10, 990);
  call(forwarded, outer.second, kApi, kDb);
  const Evidence found = give_up(1000);
  CHECK(found.peer == (forwarded == 10 ? kDb : kApi));
  // The timer of api has not expired.
  CHECK((found.detail == 0) == (forwarded == 10));
}

TEST_CASE_METHOD(LoggedRequest, "evidence: a queued retry names the queue's true peak, not the attempt before it") {
  const Clue* queue = clue_named(service::kQueueLength.name);
  history.on_queue(kApi, queue, 400, ms(500));
  at(1000).end(outer.first, End::timeout);
  const TraceContext retry =
      log.begin({.node = kUser, .peer = kApi, .attempt = 2, .call = CallLog::id_of(outer.first)}, root);
  log.begin({Span::Role::serving, kApi, kUser}, retry);
  call(1100, outer.second, kApi, kDb);
  outer.first = retry;
  const Evidence found = give_up(2000);
  history.on_queue(kApi, queue, 500, ms(2500));
  CHECK(found.peer == kApi);
  CHECK(found.queue.peak() == 500);
}

TEST_CASE_METHOD(LoggedRequest, "evidence: a call that is optional or was retried with success fails no request") {
  const TraceContext failed = call(1, outer.second, kApi, kIdle).first;
  const TraceContext optional = call(1, outer.second, kApi, kDb, Span::Need::optional).first;
  at(2).end(failed, End::timeout);
  log.end(log.begin({.node = kApi, .peer = kIdle, .attempt = 2, .call = CallLog::id_of(failed)}, outer.second),
          End::ok);
  at(3).end(optional, End::reset);
  SECTION("The server's own failure has no deeper cause") {
    const Evidence found = cause_of_failure(respond(4, End::failed), history);
    CHECK(found.clue == clue_named(kCallRefused));
    CHECK(found.peer == kApi);
  }
  SECTION("The optional call is why the response is degraded") {
    CHECK(cause_of_fallback(respond(4, End::ok), history).peer == kDb);
  }
}

TEST_CASE_METHOD(LoggedRequest,
                 "evidence: a request waits for a caller that stopped before it could pass on the answer") {
  const bool is_paused = GENERATE(false, true);
  const Strike* pause = is_paused ? stop("pause", kApi, 2, 2000) : nullptr;
  const TraceContext served = call(1, outer.second, kApi, kDb).second;
  at(3).end(served, End::ok);
  const Evidence found = give_up(1000);
  CHECK(found.node == (is_paused ? kUser : kApi));
  CHECK(conclusive(found, faults).strike == pause);
}

TEST_CASE_METHOD(LoggedRequest,
                 "evidence: after its server has crashed, a request no longer waits for that server's call") {
  call(1, outer.second, kApi, kDb);
  const Strike* strike = stop("crash", kApi, 50, 3000);
  crash(50, kApi);
  CHECK(conclusive(give_up(1000), faults).strike == strike);
}

TEST_CASE_METHOD(LoggedRequest, "evidence: a response that is held up on its way back is the outer call's wait") {
  const auto inner = call(1, outer.second, kApi, kDb);
  for (const TraceContext span : {inner.second, inner.first, outer.second}) at(10).end(span, End::ok);
  const Evidence found = give_up(1000);
  CHECK(found.peer == kApi);
  CHECK(found.from == ms(10));
}

TEST_CASE_METHOD(LoggedRequest, "evidence: a rejection keeps the failure that had opened the breaker by then") {
  const auto fail = [&](NodeId peer, int time) {
    history.on_failure({.node = kApi, .peer = kDb}, {clue_named(kCallReset), kApi, peer, ms(time), ms(time)});
  };
  fail(kDb, 0);
  at(1).end(at(1).begin({.node = kApi, .peer = kDb}, outer.second), End::blocked, calls::kBreakerRefused);
  history.on_blocked(*at(2).ended().back());
  fail(kIdle, 2);
  const Evidence found = cause_of_failure(respond(3, End::failed), history);
  REQUIRE(found.is_rejection());
  CHECK(found.trigger->peer == kDb);
}

}  // namespace
}  // namespace orrery::findings
