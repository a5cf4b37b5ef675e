// Once there are many flows, FairShares takes all of them over from SimGrid, until the last one has ended.
#include <algorithm>
#include <utility>

#include "engine/send_queues.h"

namespace orrery {

bool SendQueues::is_crowded(const SendQueue& newcomer) const {
  if (!crowd_.empty()) return true;
  if (activities_.size() < kCrowd || newcomer.entries.front().bytes <= kInitialWindowBytes) return false;
  const auto is_live = [](const auto& activity) { return activity.second != nullptr; };
  return std::cmp_greater_equal(std::ranges::count_if(activities_, is_live), kCrowd);
}

void SendQueues::take_over_flows() {
  for (const auto& activity : activities_) {
    SendQueue* const queue = activity.second;
    if (queue == nullptr) continue;
    set_rate(*queue, queue->rate);
    cancel_activity(*queue);
    join_crowd(*queue);
  }
}

void SendQueues::join_crowd(SendQueue& queue) {
  std::vector<FairShares::Hop> hops;
  for (const LinkIndex link : queue.links)
    if (links_[link].is_shared) hops.push_back({link, 1 / links_[link].byte_time});
  crowd_.add(links_.now(), queue.index, hops, 1 / queue.byte_time, queue.entries.front().left);
  queue.is_in_crowd = true;
  wake_crowd_at(links_.now());
}

double SendQueues::leave_crowd(SendQueue& queue) {
  queue.is_in_crowd = false;
  wake_crowd_at(links_.now());
  return std::max(0.0, queue.entries.front().left - crowd_.remove(links_.now(), queue.index));
}

void SendQueues::on_crowd_event() {
  const std::optional<FairShares::End> next = crowd_.solve(links_.now(), [&](FairShares::FlowId flow, double rate) {
    set_rate(queues_[flow], rate);
    find_bottleneck(queues_[flow]);
  });
  if (!next) return;
  if (next->time >= links_.now() + 1) return wake_crowd_at(next->time);
  end_flow(queues_[next->flow], true);
}

}  // namespace orrery
