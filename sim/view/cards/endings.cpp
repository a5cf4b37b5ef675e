#include "view/cards/endings.h"

#include <algorithm>
#include <numeric>

#include "base/core/check.h"
#include "parts/calls/call_events.h"
#include "parts/calls/policies/failure.h"

namespace orrery::scene {

namespace {

Ending ending_of_refusal(NameId reason) {
  if (reason == calls::kBreakerRefused.id()) return Ending::breaker;
  if (reason == calls::kNoHost.id() || reason == calls::kNoEndpoint.id()) return Ending::disconnected;
  return reason == name_id(name_of(Failure::deadline)) ? Ending::timeout : Ending::limited;
}

}  // namespace

Endings& Endings::operator+=(const Endings& other) {
  for (std::size_t i = 0; i < kEndingCount; ++i) counts[i] += other.counts[i];
  return *this;
}

std::int64_t Endings::total() const { return std::accumulate(counts.begin(), counts.end(), std::int64_t{0}); }

double Endings::share(std::int64_t count) const {
  return static_cast<double>(count) / static_cast<double>(std::max<std::int64_t>(1, total()));
}

Endings Endings::without_declines() const {
  Endings rest = *this;
  if (failed() > of(Ending::conflict)) return rest;
  rest.add(Ending::conflict, -of(Ending::conflict));
  rest.add(Ending::ok, of(Ending::conflict));
  return rest;
}

Ending Endings::main_failure() const {
  const auto most = std::max_element(counts.begin() + static_cast<std::ptrdiff_t>(Ending::timeout), counts.end());
  return 10 * *most >= 9 * failed() ? static_cast<Ending>(most - counts.begin()) : Ending::error;
}

Ending ending_of(const Span& span) {
  ORRERY_CHECK(has_outcome(span), "a span with an outcome");
  static const NameId kConnectTimeout = name_id(name_of(Failure::connect_timeout));
  switch (span.end) {
    case Span::End::ok:
    case Span::End::redirected: return Ending::ok;
    case Span::End::conflict: return Ending::conflict;
    case Span::End::rejected: return Ending::rejected;
    case Span::End::expired:
    case Span::End::timeout: return span.reason == kConnectTimeout ? Ending::disconnected : Ending::timeout;
    case Span::End::reset: return Ending::disconnected;
    case Span::End::blocked: return ending_of_refusal(span.reason);
    default: return Ending::error;
  }
}

RequestDecoder::RequestDecoder(const run_file::RunFile& file, RecordId after, RecordId last)
    : after_(after), last_(last) {
  constexpr std::size_t kPage = 256;
  for (RecordId read = after; read < last;) {
    const auto page = file.events_of(RecordKind::event, calls::kPartAnswered.id(), next(read), kPage);
    for (const run_file::Event& event : page)
      degraded_.emplace(event.record.node, calls::kPartAnswered.of(event.record).operation);
    read = page.size() == kPage ? page.back().record.id : last;
  }
}

std::optional<EndedRequest> RequestDecoder::follow(const Span& span) {
  if (span.role != Span::Role::request) {
    const auto parent = static_cast<std::uint64_t>(span.parent);
    if (parent == 0 || span.ended_by > last_) return std::nullopt;
    // A caller abandons a wait only if its time is over.
    if (span.role == Span::Role::wait && span.end == Span::End::cancelled) failures_.set(parent, Ending::timeout);
    if (span.role != Span::Role::processing && has_outcome(span) && ending_of(span) != Ending::ok)
      failures_.set(parent, ending_of(span));
    return std::nullopt;
  }
  const std::optional<Ending> failure = failures_.take(static_cast<std::uint64_t>(span.id));
  if (!has_outcome(span) || span.ended_by <= after_ || span.ended_by > last_) return std::nullopt;
  const Ending success = degraded_.contains({span.node, span.request}) ? Ending::fallback : Ending::ok;
  return EndedRequest{span.ended_by, span.is_error() ? failure.value_or(Ending::error) : success,
                      span.ended - span.began};
}

}  // namespace orrery::scene
