#include "parts/data/change_log.h"

#include <algorithm>
#include <utility>

#include "base/core/log_holds.h"
#include "parts/data/journal.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/store_events.h"

namespace orrery {

namespace {
constexpr Name kFeedHole{"feed-hole"};

bool is_change(const StoredEvent& event) { return event.what != kFeedBarrier && event.what != kFeedHole; }
}  // namespace

std::vector<NodeId> followers_of(const SystemGraph& system, const GroupSpec* store) {
  if (store == nullptr) return {};
  const auto captures = [&](const GroupSpec& group) {
    return routing_of(group) == Routing::own_rule && !group.kind->server &&
           std::ranges::count(stores_behind(group), store) > 0;
  };
  const SystemGraph::Groups consumers = system.linked_to(*store, LinkType::reads);
  std::vector<NodeId> followers;
  for (const GroupSpec& group : system.groups())
    if (std::ranges::count(consumers, &group) > 0 || captures(group))
      followers.insert(followers.end(), group.nodes.begin(), group.nodes.end());
  return followers;
}

void hold_feed(Context& ctx, NodeId store, std::span<const std::int64_t> positions) {
  if (LogHolds* holds = log_holds(ctx))
    for (std::size_t partition = 0; partition < positions.size(); ++partition)
      holds->hold({store, partition}, ctx.self(), {positions[partition]}, LogHolds::kDiskLoss | LogHolds::kCommand);
}

std::int64_t feed_held_from(Context& ctx, std::size_t partition, std::span<const NodeId> followers) {
  const LogHolds* holds = log_holds(ctx);
  if (holds == nullptr) return 0;
  std::int64_t lowest = holds->lowest({ctx.peers().front(), partition}, followers);
  holds->for_each_undelivered([&](NodeId to, const Envelope& envelope) {
    if (const auto* fetch = envelope.as<Fetch>(); fetch != nullptr && to == ctx.self())
      lowest = std::min(lowest, fetch->from);
  });
  return lowest;
}

const StoredEvent& ChangeLog::at(std::int64_t position) const {
  const auto place = static_cast<std::size_t>(position);
  return (place / kSegmentSize < full_.size() ? *full_[place / kSegmentSize] : tail_)[place % kSegmentSize];
}

void ChangeLog::append(const StoredEvent& event) {
  tail_.push_back(event);
  if (tail_.size() == kSegmentSize)
    full_.push_back(std::make_shared<const std::vector<StoredEvent>>(std::exchange(tail_, {})));
}

void ChangeLog::append_barrier(Barrier barrier) {
  if (barrier.empty()) return;
  if (!barriers_.empty()) {
    const Barrier& previous = *at(barriers_.back()).body.as<Barrier>();
    barrier.resize(std::max(barrier.size(), previous.size()));
    for (std::size_t i = 0; i < previous.size(); ++i) barrier[i] = std::max(barrier[i], previous[i]);
  }
  barriers_.push_back(size());
  append({.what = kFeedBarrier, .body = StoredValue::of(std::move(barrier))});
}

void ChangeLog::skip_to(std::int64_t position) {
  while (size() < position) append({.what = kFeedHole});
}

void ChangeLog::read(std::int64_t from, std::int64_t count, Feed::Page& page) const {
  const auto add = [&](std::int64_t position) {
    if (at(position).what == kFeedHole) return;
    page.events.push_back(at(position));
    page.places.push_back({position, {}});
  };
  if (const auto later = std::ranges::lower_bound(barriers_, from); later != barriers_.begin()) add(*(later - 1));
  for (std::int64_t position = from; position < std::min(from + count, size()); ++position) add(position);
}

void ChangeFeed::commit_to(Context& ctx, std::int64_t end) {
  for (std::int64_t position = feed_.end(); position < end; ++position)
    if (const StoredEvent& event = log_.at(position); is_change(event))
      ctx.record(store::kCommitted, {.client = event.origin.client,
                                     .operation = event.origin.operation,
                                     .key = event.key,
                                     .version = event.version});
  feed_.grow_to(ctx, end);
}

void ChangeFeed::audit(Audit& audit) const {
  if (!audit.wants_events()) return;
  for (std::int64_t position = 0; position < log_.size(); ++position)
    if (is_change(log_.at(position))) audit.offers(Audit::kOwnPartition, position, log_.at(position));
}

}  // namespace orrery
