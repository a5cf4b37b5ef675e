#include "run/background_errors.h"

#include <catch2/catch.hpp>

#include "parts/calls/spans.h"
#include "parts/protocol/service_events.h"
#include "support/span_log.h"

namespace orrery {
namespace {

// A client calls a proxy, which calls a server of that kind. The server fails for that reason.
bool is_background_error(const char* kind, Name reason, Span::End inner_end = Span::End::failed) {
  constexpr NodeId kClient{0}, kProxy{1}, kServer{2};
  RunInfo info;
  info.nodes = {{"user-1", "user", "client", ""}, {"lb-1", "lb", "ambassador", ""}, {"web-1", "web", kind, ""}};
  SpanLog run;
  const auto outer = run.call(0, run.request(0, kClient), kClient, kProxy);
  const auto inner = run.call(1, outer.second, kProxy, kServer);
  run.at(2).end(inner.second, Span::End::failed, reason);
  run.at(3).end(inner.first, inner_end);
  // The proxy responds much later, so no Record of the error is recent.
  run.at(60'000).end(outer.second, Span::End::failed);
  run.log.end(outer.first, Span::End::failed);
  const Record end{.time = {}, .id = RecordId{1'000'000}, .cause = {}, .kind = RecordKind::failed, .a = 1};
  run.log.end_request(end);
  run.log.finish({});

  BackgroundErrors errors;
  REQUIRE(errors.hold(end));
  std::span<const SpanNode* const> ended = run.log.ended();
  errors.read(ended, Instant::max(), info);
  return errors.release().at(0).name == service::kErrorAnswered.id();
}

TEST_CASE("a background error is one that an error rate drew, and that reached the client") {
  CHECK(is_background_error("service", service::kErrorAnswered));
  CHECK_FALSE(is_background_error("service", service::kErrorAnswered, Span::End::timeout));
  CHECK_FALSE(is_background_error("service", spans::kOutage));
  CHECK_FALSE(is_background_error("service", service::kQueueFull));
  CHECK_FALSE(is_background_error("topic", service::kErrorAnswered));
}

TEST_CASE("only a failure holds the Records of its instant back") {
  BackgroundErrors errors;
  const auto hold = [&](RecordKind kind) { return errors.hold({.time = {}, .id = {}, .cause = {}, .kind = kind}); };
  CHECK_FALSE(hold(RecordKind::ok));
  CHECK(hold(RecordKind::info));
  CHECK(hold(RecordKind::invoked));
  CHECK(errors.release().size() == 2);
  CHECK_FALSE(hold(RecordKind::invoked));
}

}  // namespace
}  // namespace orrery
