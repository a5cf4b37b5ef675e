#include "run/run_file/pending_timers.h"

#include <algorithm>

namespace orrery::run_file {

std::vector<PendingTimers::Entry>::iterator PendingTimers::lower_bound(std::uint64_t number) {
  if (entries_.empty() || entries_.back().first < number) return entries_.end();
  // The numbers since the last compaction have no gaps.
  if (const std::uint64_t age = entries_.back().first - number; age < entries_.size())
    if (const auto guess = entries_.end() - 1 - static_cast<std::ptrdiff_t>(age); guess->first == number) return guess;
  return std::ranges::lower_bound(entries_, number, {}, &Entry::first);
}

void PendingTimers::set(std::uint64_t number, const PendingTimer& timer) {
  auto entry = lower_bound(number);
  if (entry == entries_.end() || entry->first != number) entry = entries_.insert(entry, {number, {}});
  if (!is_pending(*entry)) {
    entry->second = timer;
    ++size_;
  }
  entry->second.due = timer.due;
}

void PendingTimers::erase(std::uint64_t number) {
  constexpr std::size_t kSlack = 512;
  const auto entry = lower_bound(number);
  if (entry == entries_.end() || entry->first != number || !is_pending(*entry)) return;
  entry->second.node = kNoNode;
  if (entries_.size() > 2 * --size_ + kSlack) erase_of(kNoNode);
}

void PendingTimers::erase_of(NodeId node) {
  std::erase_if(entries_, [&](const Entry& entry) { return !is_pending(entry) || entry.second.node == node; });
  size_ = entries_.size();
}

}  // namespace orrery::run_file
