// What the Records of earlier releases say about calls, for older_spans.cpp. Those files are fixed, and so are these
// names.
#pragma once

#include <algorithm>
#include <charconv>
#include <span>
#include <utility>

#include "parts/calls/spans.h"
#include "parts/clients/client_events.h"
#include "parts/protocol/service_events.h"
#include "run/run_file/json_text.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file::older {

inline constexpr Name kAnnouncements[] = {calls::kAttempted, client::kRetried, calls::kHedged, calls::kRedirected};
inline constexpr Name kOwnRefusals[] = {calls::kBreakerRefused,  calls::kThrottleRefused, calls::kRateLimitRefused,
                                        calls::kBulkheadRefused, calls::kLimitRefused,    calls::kNoHost,
                                        calls::kNoEndpoint};
inline constexpr Name kServerRefusals[] = {service::kQueueFull, service::kCodelDropped, service::kRequestExpired,
                                           service::kErrorAnswered};
inline constexpr Name kProcessingBegins[] = {"message_begun", "event_calls_begun"};
inline constexpr Name kProcessingEnds[] = {"message_done", "result_published", "work_failed", service::kEffectApplied};
inline constexpr std::pair<Name, Name> kWaitTimers[] = {
    {calls::kPause, spans::kBackoff}, {calls::kStepDelayed, spans::kDelay}, {calls::kStepWorked, spans::kWork}};

inline bool is_among(const Record& record, std::span<const Name> names) {
  return std::ranges::count(names, record.name, &Name::id) > 0;
}

inline std::int64_t number_in(const Event& message, std::string_view key) {
  const std::string_view text = scalar_in(message.details, key);
  std::int64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value);
  return value;
}

inline Span::End status_in(const Event& answer) {
  const auto found = std::ranges::find(span_end_texts(), scalar_in(answer.details, "status"));
  return found == span_end_texts().end() ? Span::End::failed : static_cast<Span::End>(found - span_end_texts().begin());
}

// Of a message: when it was sent. Of a timer: when it was set.
inline Instant start_of(const Record& record) {
  return std::clamp(record.as<records::Traffic>().began, Instant(), record.time);
}

}  // namespace orrery::run_file::older
