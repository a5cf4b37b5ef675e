#include "patterns/strangler_fig/feed_end_probe.h"

#include <algorithm>

#include "parts/kit/node_kind.h"
#include "parts/sharding/sharding_messages.h"

namespace orrery::strangler {

namespace {
constexpr Name kFeedEndLate{"feed-end-late"};
}  // namespace

FeedEndProbe::FeedEndProbe(const GroupSpec& store)
    : store_(store),
      replicas_(replication_of(*store.kind) == StoreRole::Replication::sets
                    ? static_cast<std::size_t>(store.values.integer("replication_factor"))
                    : store.nodes.size()) {}

// The other half of the query's time is for the messages to the controller and the directory.
void FeedEndProbe::ask(Context& ctx, const BacklogQuery& query) {
  rounds_.emplace(--latest_, Round{{query}, ctx.set_timer(kFeedEndLate, query.patience / 2)});
  for (const NodeId node : store_.nodes)
    ctx.send(node, Fetch{.from = kFeedEnd, .max = 1, .wait = {}, .reader = latest_});
}

std::size_t FeedEndProbe::partition_of(NodeId node) const {
  return (index(node) - index(store_.nodes.front())) / replicas_;
}

void FeedEndProbe::on_map(const ShardMap& map) {
  for (Answer& answer : std::exchange(incomplete_, {})) {
    const auto has_answered = [&](const ShardMap::Entry& entry) {
      return entry.owner == kNoNode || answer.ends.contains(partition_of(entry.owner));
    };
    if (std::all_of(map.entries().begin(), map.entries().end(), has_answered)) answers_.push_back(std::move(answer));
  }
}

bool FeedEndProbe::on_message(Context& ctx, const Envelope& envelope) {
  if (const auto* told = envelope.as<sharding::MapTold>()) {
    on_map(*told->map);
    return true;
  }
  const auto* fetched = envelope.as<Fetched>();
  if (fetched == nullptr || fetched->reader >= 0) return false;
  const auto round = rounds_.find(fetched->reader);
  // A follower may be behind. Services and plain shards name no leader.
  const bool is_current = fetched->leader == kNoNode ? replicas_ == 1 : fetched->leader == envelope.from();
  if (round == rounds_.end() || !is_current) return true;
  Answer& answer = round->second.answer;
  std::int64_t& end = answer.ends[partition_of(envelope.from())];
  end = std::max(end, fetched->end);
  if (answer.ends.size() * replicas_ < store_.nodes.size()) return true;
  ctx.cancel_timer(round->second.timeout);
  answers_.push_back(std::move(answer));
  rounds_.erase(round);
  return true;
}

bool FeedEndProbe::on_timer(Context& ctx, TimerId timer) {
  const auto round = std::ranges::find_if(rounds_, [&](const auto& one) { return one.second.timeout == timer; });
  if (round == rounds_.end()) return false;
  if (!round->second.answer.ends.empty()) {
    incomplete_.push_back(std::move(round->second.answer));
    ctx.send(system_of(store_.values).linked(store_.values, "directory")->nodes.front(), sharding::AskMap{});
  }
  rounds_.erase(round);
  return true;
}

}  // namespace orrery::strangler
