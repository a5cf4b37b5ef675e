#include "patterns/leader_election/coordination/etcd_watchers.h"

#include <limits>

namespace orrery::etcd {

namespace {

void add_if_wanted(const Watch& watch, const Event& event, std::vector<Event>& events) {
  if (event.current.mod_revision < watch.from || !(event.is_delete ? watch.wants_deletes : watch.wants_puts)) return;
  events.push_back({event.is_delete, event.current, watch.wants_previous ? event.previous : std::nullopt});
}

}  // namespace

void Watchers::watch(ClientId client, Watch watch, const KeySpace& keys, Notifications& out) {
  unwatch(client, watch.id);
  if (watch.from == 0) watch.from = keys.revision() + 1;
  WatchEvents missed{watch.id};
  for (auto event = keys.history_from(watch.from); event != keys.history().end(); ++event)
    if (watch.range.contains(event->current.key)) add_if_wanted(watch, *event, missed.events);
  if (!missed.events.empty()) out.emplace_back(client, std::move(missed));
  const Handle handle{client, watch.id};
  if (watch.range.end.empty())
    on_keys_.add(watch.range.key, handle);
  else
    on_ranges_.add({watch.range.key, watch.range.end}, handle);
  watches_.emplace(handle, std::move(watch));
}

void Watchers::unwatch(ClientId client, WatchId id) {
  watches_.erase({client, id});
  on_keys_.remove({client, id});
  on_ranges_.remove({client, id});
}

bool Watchers::await(ClientId client, const AwaitElection& campaign, const KeySpace& keys) {
  abandon(client, campaign.create_revision);
  const KeyValue* predecessor = keys.last_created_before(campaign.election, campaign.create_revision);
  if (predecessor == nullptr) return true;
  campaigns_.emplace(Handle{client, campaign.create_revision}, campaign);
  on_predecessors_.add(predecessor->key, {client, campaign.create_revision});
  return false;
}

void Watchers::abandon(ClientId client, Revision create_revision) {
  campaigns_.erase({client, create_revision});
  on_predecessors_.remove({client, create_revision});
}

void Watchers::disconnect(ClientId client) {
  const Handle first{client, std::numeric_limits<std::int64_t>::min()};
  for (auto at = watches_.lower_bound(first); at != watches_.end() && at->first.first == client;)
    unwatch(client, (at++)->first.second);
  for (auto at = campaigns_.lower_bound(first); at != campaigns_.end() && at->first.first == client;)
    abandon(client, (at++)->first.second);
}

void Watchers::on_revision(const KeySpace& keys, Notifications& out) {
  if (watches_.empty() && campaigns_.empty()) return;
  std::map<Handle, std::vector<Event>> batches;
  for (auto event = keys.history_from(keys.revision()); event != keys.history().end(); ++event) {
    const std::string& key = event->current.key;
    const auto deliver = [&](const std::set<Handle>& handles) {
      for (const Handle& handle : handles) add_if_wanted(watches_.at(handle), *event, batches[handle]);
    };
    if (const auto exact = on_keys_.by_subject().find(key); exact != on_keys_.by_subject().end())
      deliver(exact->second);
    for (const auto& [range, handles] : on_ranges_.by_subject())
      if (KeyRange{range.first, range.second}.contains(key)) deliver(handles);
    if (!event->is_delete) continue;
    for (const Handle& handle : on_predecessors_.take(key)) {
      const AwaitElection campaign = campaigns_.at(handle);
      if (await(handle.first, campaign, keys))
        out.emplace_back(handle.first, Elected{campaign.election, campaign.lease, campaign.create_revision});
    }
  }
  for (auto& [handle, events] : batches)
    if (!events.empty()) out.emplace_back(handle.first, WatchEvents{handle.second, std::move(events)});
}

}  // namespace orrery::etcd
