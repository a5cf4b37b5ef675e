#include "view/requests/cpu_waits.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/resource_events.h"
#include "view/cards/phrases.h"

namespace orrery::requests {
namespace {

// The timer that has ended the work; nothing if the node's processors are unlimited, or if it was paused meanwhile.
std::optional<Record> work_timer(const run_file::RunFile& file, NodeId node, const Bar& work) {
  if (file.latest_of(RecordKind::state, resources::kCpuCapacity.id(), node, file.last(), 1).empty()) return {};
  for (auto event = file.event(file.last_until(work.to)); event && event->record.time == work.to;
       event = file.event(RecordId{number(event->record.id) - 1})) {
    const Record& fired = event->record;
    if (fired.kind != RecordKind::timer_fired || fired.node != node || fired.as<records::TimerFired>().set != work.from)
      continue;
    const auto resumed = file.latest_of(RecordKind::resumed, kNoName, node, fired.id, 1);
    return resumed.empty() || resumed[0].record.id < fired.cause ? std::optional(fired) : std::nullopt;
  }
  return {};
}

// How much later a timer fired than it was first due.
Duration lateness_of(const run_file::RunFile& file, const Record& fired) {
  for (const TimerChange& change : file.timer_changes(fired.cause, next(fired.cause)))
    if (change.number == fired.as<records::TimerFired>().number) return fired.time - change.due.value_or(fired.time);
  return {};
}

Bar piece_of(const Bar& work, Instant from, Instant to, std::string_view text, picture::Ink ink) {
  return {from, to, fmt::format("{}, {}", text, scene::phrase::duration(to - from)), ink, work.event};
}

}  // namespace

std::vector<Bar> with_cpu_waits(const run_file::RunFile& file, NodeId node, Bar work) {
  constexpr std::size_t kPeriodsMax = 12;  // more could not be read
  const Duration negligible = (work.to - work.from) / std::int64_t{50};
  const std::optional<Record> fired = work_timer(file, node, work);
  if (!fired) return {work};
  Duration lost = lateness_of(file, *fired);
  if (lost <= negligible) return {work};
  auto stops = file.latest_of(RecordKind::event, resources::kThrottled.id(), node, fired->id, kPeriodsMax);
  if (stops.size() == kPeriodsMax && stops.back().record.time > work.from)
    return {piece_of(work, work.from, work.to, "works while throttled", picture::Ink::slow)};

  // Work needs its processor first, so a stop that exceeds the lost time came too late to delay it.
  std::ranges::reverse(stops);
  std::vector<Bar> bars;
  Instant reached = work.from;
  for (const auto& [stop, details] : stops) {
    const Instant from = std::max(stop.time, reached);
    const Instant to = stop.time + std::clamp(resources::kThrottled.of(stop).pause, Duration(), work.to - stop.time);
    if (to <= from) continue;
    if (to - from > lost + negligible) break;
    bars.push_back(piece_of(work, reached, from, "works", work.ink));
    bars.push_back(piece_of(work, from, to, "waits for the CPU quota", picture::Ink::slow));
    lost = lost - (to - from);
    reached = to;
  }
  bars.push_back(piece_of(work, reached, work.to, "works", work.ink));
  if (lost <= negligible) return bars;
  for (Bar& bar : bars) {
    if (bar.ink != work.ink) continue;
    bar = piece_of(work, bar.from, bar.to, "works on a shared CPU", work.ink);
    bar.details = fmt::format("Other requests delay this work by {} in total", scene::phrase::duration(lost));
  }
  return bars;
}

}  // namespace orrery::requests
