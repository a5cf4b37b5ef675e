#include "parts/metrics/request_events.h"

#include <algorithm>
#include <utility>

#include "base/core/statistic.h"

namespace orrery {

Instant date_of_ending(const Window& window, const Record& event, Duration length) {
  // The numbers in a damaged run file can be anything.
  const Duration taken = std::max(Duration(), std::min(length, event.time.since_start()));
  return window.date_of_request(event.time - taken, event.time);
}

std::optional<FigureRange> range_of_unfinished(const Histogram& samples, std::string_view statistic,
                                               std::span<const std::int64_t> ages, std::int64_t failed) {
  const double of_ended = statistic_with_endless(samples, statistic, failed);
  Histogram with_ages = samples;
  // A young item can still take as long as the others, so it is no sign of spread.
  const bool is_spread = statistic_named(statistic).kind == Statistic::Kind::stddev;
  for (const std::int64_t age : ages)
    with_ages.add(is_spread ? std::max(age, static_cast<std::int64_t>(samples.mean())) : age);
  const double least = statistic_with_endless(std::move(with_ages), statistic, failed);
  if (least > of_ended) return FigureRange{least, least, std::ssize(ages), failed};
  return failed > 0 ? std::optional(FigureRange{of_ended, of_ended, 0, failed}) : std::nullopt;
}

void RequestEventMeasure::on_record(const Record& record) {
  const bool has_limits = window().begin > Instant::start() || window().end < Instant::max();
  if (window().is_sliding || !has_limits) return EventMeasure::on_record(record);
  Record dated = record;
  dated.time = date_of(record);
  EventMeasure::on_record(dated);
}

Instant RequestEventMeasure::date_of(const Record& event) {
  if (const std::optional<Duration> length = length_of(event)) return date_of_ending(window(), event, *length);
  const bool begins = is_beginning(event);
  if (!begins && !is_ending(event)) return event.time;

  constexpr std::uint64_t kBits = 64;
  const auto operation = static_cast<std::uint64_t>(event.as<records::OfOperation>().operation);
  const std::uint64_t bit = std::uint64_t{1} << (operation % kBits);
  const std::uint64_t key = operation_key(event.node, operation / kBits);
  if (!beginnings_.contains(key)) {
    if (!begins || event.time >= window().end) return event.time;
    beginnings_.set(key, {});
  }
  auto& [inside, outside] = *beginnings_.find(key);
  if (begins) {
    inside &= ~bit;
    outside &= ~bit;
    (window().contains(event.time) ? inside : outside) |= bit;
  }
  if ((inside & bit) != 0) return window().begin;
  return (outside & bit) != 0 ? window().end : event.time;
}

}  // namespace orrery
