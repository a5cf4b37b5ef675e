// The replicated state of ZooKeeper: the tree of znodes and the sessions that own the ephemeral ones. It knows no time
// and no watch, and is copied into snapshots.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/core/ids.h"
#include "parts/coordination/zookeeper_api.h"

namespace orrery::zookeeper {

class ZnodeTree {
 public:
  struct Znode {
    std::string data = {};
    Stat stat = {};
    std::int64_t children_created = 0;  // the next sequence number
    std::set<std::string> children = {};
    // The children as responses share them; null after a change.
    mutable std::shared_ptr<const std::vector<std::string>> listing = {};
  };
  struct Session {
    Duration timeout = {};
    NodeId owner = kNoNode;
    std::set<std::string> ephemerals = {};
  };
  using Changes = std::vector<WatchEvent>;

  Zxid zxid() const { return zxid_; }
  std::size_t size() const { return znodes_.size(); }
  const std::map<SessionId, Session>& sessions() const { return sessions_; }
  const Znode* find(const std::string& path) const;  // nullptr if it is missing
  static std::shared_ptr<const std::vector<std::string>> children_of(const Znode& znode);

  // Each of these takes one zxid, also if it fails. `id` 0 takes an unused one; other sessions must exist.
  SessionId open_session(SessionId id, Duration timeout, NodeId owner);
  void close_session(SessionId id, Changes& changes);
  Response create(SessionId session, const Create& request, Changes& changes);
  Response erase(const Delete& request, Changes& changes);
  Response set(const SetData& request, Changes& changes);

 private:
  void remove(const std::string& path, Changes& changes);
  void on_children_changed(Znode& parent) const;

  Zxid zxid_ = 0;
  std::map<std::string, Znode> znodes_{{"/", {}}};
  std::map<SessionId, Session> sessions_;
  SessionId last_session_ = 0;
};

}  // namespace orrery::zookeeper
