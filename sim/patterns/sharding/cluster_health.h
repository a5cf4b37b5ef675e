// What one node of a Redis Cluster thinks of the others: it suspects whoever has not answered its ping for the node
// timeout, nor said anything else meanwhile, and takes a node for failed where most masters suspect it. After the Redis
// Cluster specification, "Failure detection".
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "base/core/time.h"

namespace orrery::sharding {

class ClusterHealth {
 public:
  ClusterHealth(std::int32_t self, Duration node_timeout) : self_(self), node_timeout_(node_timeout) {}

  void ping(std::int32_t node, Instant now) { asked_.try_emplace(node, now); }
  // A master that others took for failed has a while in which a replica may take its place, though it is back; any
  // other node is well as soon as it speaks.
  void hear(std::int32_t node, Instant now, bool is_answer, bool has_slots) {
    heard_[node] = now;
    if (is_answer) asked_.erase(node);
    if (is_answer) pongs_[node] = now;
    suspected_by_.erase(node);
    if (const auto failed = failed_.find(node);
        failed != failed_.end() && (!has_slots || now - failed->second > node_timeout_ * 2))
      failed_.erase(failed);
  }
  bool awaits_pong(std::int32_t node) const { return asked_.contains(node); }
  Instant latest_pong(std::int32_t node) const { return pongs_.contains(node) ? pongs_.at(node) : Instant::start(); }
  // A pong that another node has received saves a ping, unless anything speaks against its sender.
  void hear_of_pong(std::int32_t node, Instant time) {
    const auto reports = suspected_by_.find(node);
    if (!awaits_pong(node) && (reports == suspected_by_.end() || reports->second.empty()))
      pongs_[node] = std::max(latest_pong(node), time);
  }
  // A master tells whom it suspects.
  void hear_suspects(std::int32_t master, std::span<const std::int32_t> suspects, Instant now) {
    for (auto& [node, masters] : suspected_by_) masters.erase(master);
    for (const std::int32_t node : suspects) suspected_by_[node][master] = now;
  }
  bool is_suspected(std::int32_t node, Instant now) const {
    const auto asked = asked_.find(node), heard = heard_.find(node);
    if (asked == asked_.end()) return false;
    const Instant since = heard == heard_.end() ? asked->second : std::max(asked->second, heard->second);
    return now - since > node_timeout_;
  }
  // Whether most of the masters agree, this one among them where it is one; what they said counts for two timeouts.
  bool agree(std::int32_t node, std::span<const std::int32_t> masters, Instant now) const {
    if (!is_suspected(node, now)) return false;
    std::size_t votes = 0;
    const auto said = suspected_by_.find(node);
    for (const std::int32_t master : masters) {
      if (master == self_) ++votes;
      if (master == self_ || said == suspected_by_.end()) continue;
      const auto when = said->second.find(master);
      if (when != said->second.end() && now - when->second <= node_timeout_ * 2) ++votes;
    }
    return votes > masters.size() / 2;
  }
  // False where it was known.
  bool fail(std::int32_t node, Instant now) { return node != self_ && failed_.try_emplace(node, now).second; }
  bool has_failed(std::int32_t node) const { return failed_.contains(node); }

 private:
  std::int32_t self_;
  Duration node_timeout_;
  std::map<std::int32_t, Instant> asked_;  // by the first ping that has no answer yet
  std::map<std::int32_t, Instant> heard_, pongs_;
  std::map<std::int32_t, std::map<std::int32_t, Instant>> suspected_by_;
  std::map<std::int32_t, Instant> failed_;  // since when
};

}  // namespace orrery::sharding
