// The watches and waiting campaigns of the clients that are connected to one etcd server.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "patterns/leader_election/coordination/backend.h"
#include "patterns/leader_election/coordination/etcd_keys.h"
#include "patterns/leader_election/coordination/watch_index.h"

namespace orrery::etcd {

class Watchers {
 public:
  using ClientId = coordination::ClientId;
  using Notifications = std::vector<coordination::Output::Notification>;

  // Adds the events that the watch has already missed. Its first revision is not compacted.
  void watch(ClientId client, Watch watch, const KeySpace& keys, Notifications& out);
  void unwatch(ClientId client, WatchId id);
  // True if no key is older than the campaign's. Otherwise the campaign waits, and watches only its predecessor.
  bool await(ClientId client, const AwaitElection& campaign, const KeySpace& keys);
  void abandon(ClientId client, Revision create_revision);
  void disconnect(ClientId client);

  // After each new revision.
  void on_revision(const KeySpace& keys, Notifications& out);

 private:
  using Handle = std::pair<ClientId, std::int64_t>;  // with a watch's id or a campaign's create revision

  std::map<Handle, Watch> watches_;
  coordination::WatchIndex<std::string, Handle> on_keys_;
  coordination::WatchIndex<std::pair<std::string, std::string>, Handle> on_ranges_;
  std::map<Handle, AwaitElection> campaigns_;
  coordination::WatchIndex<std::string, Handle> on_predecessors_;
};

}  // namespace orrery::etcd
