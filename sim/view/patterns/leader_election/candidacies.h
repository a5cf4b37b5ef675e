// Elections without a replicated log, as a run file records them: by lease (etcd, ZooKeeper, Kubernetes), Bully and
// ring. Tells who believes that it leads, whose lease runs until when, and who waits in the queue.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "parts/election/leader_history.h"
#include "view/record_feed.h"
#include "view/ribbon.h"

namespace orrery::view {

struct LeaseRenewal {
  Instant time, expires;
  RecordId event{};
};

struct CandidateLease {
  std::vector<LeaseRenewal> renewals;  // in order
  Instant ended = Instant::max();      // by the coordinator
  bool hasExpired = false;             // it ended that way, and was not released
  Instant queued = Instant::max();     // when its owner joined the queue with it
  std::int64_t position = 0;           // in the queue, where the lowest leads

  // The latest renewal; nullptr before the first one and after the end.
  const LeaseRenewal* renewalAt(Instant time) const;
};

// The nodes that compete with one another.
struct Contest {
  struct Overlap {
    Instant from, to;  // Instant::max(): it lasts to the end
  };
  std::string name;
  std::vector<NodeId> nodes;
  std::vector<Overlap> splitBrains;  // in order: when two or more nodes believe that they lead
};

// Refers to the file, the roles and the outages, which must outlive it and be updated before it.
class Candidacies {
 public:
  Candidacies(const run_file::RunFile& file, const Ribbons& roles, const Outages& outages);
  void update();

  const std::vector<Contest>& contests() const { return contests_; }
  // As the coordinator recorded them; without a queue (Kubernetes), as the holder did. A restarted node has a new lease
  // while its old one still runs.
  std::vector<const CandidateLease*> leasesOf(NodeId node) const;
  // Of the node's newest lease; nullptr if it has none at that time.
  const LeaseRenewal* renewalAt(NodeId node, Instant time) const;
  // A paused node keeps its belief.
  std::vector<NodeId> leadersAt(const Contest& contest, Instant time) const;
  // The holder first. A crashed node stays in the queue until its lease ends.
  std::vector<NodeId> queueAt(const Contest& contest, Instant time) const;
  // Of Bully and ring nodes: whom each takes for the leader.
  const Ribbons& knownLeaders() const { return knownLeaders_; }

  // "leader, token 7"; "down".
  std::string roleText(NodeId node, Instant time) const;
  // "2.10 s left"; empty if the node has never had a lease.
  std::string leaseText(NodeId node, Instant time) const;
  std::string leadersText(const Contest& contest, Instant time) const;
  // Empty if the election has no queue.
  std::string queueText(const Contest& contest, Instant time) const;

 private:
  void followLease(const Record& record);
  void followRole(const Record& record);
  void findContests();
  bool isPaused(NodeId node, Instant time) const;

  const run_file::RunFile& file_;
  const Ribbons& roles_;
  const Outages& outages_;
  Ribbons tokens_, knownLeaders_;
  picture::RecordFeed feed_;
  std::map<std::string, LeaderHistory> leaders_;                      // by group
  std::map<std::string, std::vector<Contest::Overlap>> splitBrains_;  // by group
  std::vector<std::map<std::int64_t, CandidateLease>> granted_;       // by owner, then by lease id
  std::vector<CandidateLease> ownLeases_;                             // by node
  std::vector<Contest> contests_;
};

}  // namespace orrery::view
