// The numbers by which readers of an event store's feed know the positions of its log.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

namespace orrery::event_sourcing {

class EventNumbers {
 public:
  explicit EventNumbers(std::int64_t step) : step_(step) {}

  std::int64_t number_of(std::int64_t position) const {
    const Run& run = run_with(&Run::position, position);
    return run.number + (position - run.position) * step_;
  }
  // Nothing for a number that is not used.
  std::optional<std::int64_t> position_of(std::int64_t number) const {
    const Run& run = run_with(&Run::number, number);
    const std::int64_t position = run.position + (number - run.number) / step_;
    return number_of(position) == number ? std::optional(position) : std::nullopt;
  }
  // The end of the feed that has the events before `position`.
  std::int64_t feed_end(std::int64_t position) const { return position == 0 ? 0 : number_of(position - 1) + 1; }

  // The log has been recovered up to `end`, and no later event may have a number below `unused`. Returns whether the
  // numbering has changed.
  bool resume(std::int64_t end, std::int64_t unused) {
    if (unused <= feed_end(end)) return false;
    std::erase_if(runs_, [&](const Run& run) { return run.position > end; });
    runs_.push_back({end, std::max(unused, number_of(end))});
    return true;
  }

 private:
  // Evenly numbered events, from this one on.
  struct Run {
    std::int64_t position = 0, number = 0;
  };
  const Run& run_with(std::int64_t Run::* field, std::int64_t value) const {
    return *(std::ranges::upper_bound(runs_, value, {}, field) - 1);
  }

  std::int64_t step_;
  std::vector<Run> runs_{Run{0, 0}};
};

}  // namespace orrery::event_sourcing
