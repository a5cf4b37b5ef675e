// What the checkers of breakers make of attempts and endpoints, by Records made by hand.
#include <catch2/catch.hpp>

#include "parts/calls/ambassador_events.h"
#include "parts/calls/breaker/breaker_events.h"
#include "parts/calls/call_events.h"
#include "parts/kit/record_stream.h"
#include "patterns/circuit_breaker/breaker_checkers.h"

namespace orrery::test {

using namespace calls;

namespace {

// Node 1 calls the others, which are all of one group.
BreakerBlocks blocks(CheckedBreaker::Per per) {
  CheckedBreaker breaker;
  breaker.target = "server";
  breaker.per = per;
  return BreakerBlocks(std::make_shared<BreakerChecker::Shared>(BreakerChecker::Shared{{first_nodes(1), {breaker}}}));
}

constexpr RecordStream::Figures kAttempt{7, 1, 0};

}  // namespace

TEST_CASE("of attempts of one number each that has waited may be sent after the breaker opened, and no other") {
  BreakerBlocks checker = blocks(CheckedBreaker::Per::target);
  RecordStream stream(checker, 3);
  stream.event(1, kQueued, kAttempt).event(1, kQueued, kAttempt).event(1, kQueued, kAttempt);
  stream.event(1, kAttempted, kAttempt, 2);
  stream.event(1, kBulkheadRefused, kAttempt);
  stream.event(1, kBreakerOpened, {}, 2);
  stream.event(1, kAttempted, kAttempt, 3);
  CHECK(checker.violations().empty());
  stream.event(1, kAttempted, kAttempt, 2);
  CHECK(checker.violations().size() == 1);
}

TEST_CASE("an endpoint that comes back has a new breaker, which is closed") {
  BreakerBlocks checker = blocks(CheckedBreaker::Per::endpoint);
  RecordStream stream(checker, 3);
  stream.event(1, kBreakerOpened, {}, 2);
  stream.event(1, kAttempted, kAttempt, 3);
  CHECK(checker.violations().empty());
  stream.event(1, ambassador::kEndpointRemoved, {}, 2).event(1, ambassador::kEndpointAdded, {}, 2);
  stream.event(1, kAttempted, kAttempt, 2);
  CHECK(checker.violations().empty());
  stream.event(1, kBreakerOpened, {}, 2).event(1, kAttempted, kAttempt, 2);
  CHECK(checker.violations().size() == 1);
}

TEST_CASE("a breaker of all endpoints is still open when one of them comes back") {
  BreakerBlocks checker = blocks(CheckedBreaker::Per::target);
  RecordStream stream(checker, 3);
  stream.event(1, kBreakerOpened, {}, 1);
  stream.event(1, ambassador::kEndpointRemoved, {}, 1).event(1, ambassador::kEndpointAdded, {}, 1);
  stream.event(1, kAttempted, kAttempt, 2);
  CHECK(checker.violations().size() == 1);
}

}  // namespace orrery::test
