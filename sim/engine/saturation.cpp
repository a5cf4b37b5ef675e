#include "engine/saturation.h"

#include <utility>

namespace orrery {

bool SaturationWatch::look(const Links& links, const std::deque<SendQueue>& queues, const Report& report) {
  // An estimate, because a queue can be very long.
  const auto waiting = [](const SendQueue& queue) {
    return queue.entries.empty() ? 0 : queue.entries.front().bytes * static_cast<double>(queue.entries.size());
  };
  std::map<LinkIndex, const SendQueue*> longest;
  for (const SendQueue& queue : queues) {
    if (queue.method == SendQueue::Method::idle || !queue.bottleneck) continue;
    const SendQueue*& known = longest[*queue.bottleneck];
    if (known == nullptr || waiting(queue) > waiting(*known)) known = &queue;
  }
  for (auto& [link, watched] : watched_) {
    const Duration busy = links.totals(link).busy;
    const double utilisation =
        std::min(1.0, (busy - std::exchange(watched.busy, busy)).seconds() / kInterval.seconds());
    if (watched.reported != nullptr && utilisation < kRecovered) {
      report(link, *std::exchange(watched.reported, nullptr), utilisation);
    } else if (watched.reported == nullptr && utilisation >= kSaturated && longest.contains(link)) {
      watched.reported = longest[link];
      report(link, *watched.reported, utilisation);
    }
  }
  std::erase_if(watched_, [](const auto& entry) { return entry.second.reported == nullptr; });
  for (const auto& [link, queue] : longest) watched_.try_emplace(link, Watched{links.totals(link).busy});
  return !watched_.empty();
}

}  // namespace orrery
