// Whether a group of servers that decides by majorities is able to: who is up, who leads whom, what comes between.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/core/record.h"
#include "parts/kit/checked_nodes.h"
#include "parts/raft/checks/network_cuts.h"

namespace orrery {

// Members are, to each server, those of the configuration that it has adopted last, also across its crashes; until it
// adopts one, the whole group. So are majorities: what is said of a majority must hold in the configuration of every
// server that is up, so that a change of members cannot be blamed on either side of it.
//
// Faults count as coming between servers while they are active, those of unknown verbs as well. Crash, restart, pause
// and an operator's orders show in the nodes' own Records, skew does not touch timers, and overload is the clients'.
// If all active faults are cuts (network_cuts.h), a majority whose servers all reach each other is still able.
class GroupHealth {
 public:
  explicit GroupHealth(std::size_t servers);

  enum class Effect : std::uint8_t {
    none,
    changes,   // a role or a term: has_leader() may differ
    disturbs,  // the group may need time to find itself again
  };
  void on_start(const RunInfo& info, const std::vector<NodeId>& servers) { cuts_.on_start(info, servers); }
  // `batch` holds the Record, and describes it if it is a fault.
  Effect take(const Record& record, const CheckedNodes& nodes, const RecordBatch& batch = {});

  // A server that is up and not paused leads a term that a majority of its members is in: a deposed leader that has not
  // heard of it yet is none.
  bool has_leader() const;
  // A majority is up and not paused, and no fault is active that may come between its servers. False, so that nothing
  // is judged, once a group of more than 63 servers has others than all of them for members.
  bool is_able() const;
  bool runs(std::size_t server) const { return servers_[server].is_able(); }
  // During cuts: it belongs to a connected majority.
  bool is_in_majority(std::size_t server) const { return server < 64 && (connected_ >> server & 1) != 0; }
  bool is_network_calm() const { return active_faults_.empty(); }
  // From when on streams are not held up any more by such a fault that is over. They retransmit ever more rarely, each
  // pause as long as all before it, and so may stay silent for as long again as the fault lasted.
  Instant calm_from() const { return calm_from_; }

 private:
  struct Server {
    bool is_up = false;
    bool is_paused = false;
    bool is_leader = false;
    std::int64_t term = 0;
    std::uint64_t members = 0;  // a bit a server; in a group of more than 63 it is of no use

    bool is_able() const { return is_up && !is_paused; }
  };
  // What is counted of a term, over the whole group.
  struct TermCount {
    std::size_t servers = 0, leaders = 0;  // leaders: those that are able
  };
  Effect change(const Record& record, Server& server);
  void take_members(const Record& record, Server& server);
  Effect take_fault(const Record& record, const RecordBatch& batch);
  void find_connected_majority();
  Effect take_field(const Record& record, Server& server);
  void count(const Server& server, std::size_t by);
  bool are_members_told() const;
  // A bit a server, of a group whose members are told.
  template <class Holds>
  std::uint64_t where(Holds holds) const;

  std::vector<Server> servers_;
  // Kept up to date: a large group has as many events at once as servers, and each would walk through all of them.
  std::size_t able_ = 0;
  std::map<std::int64_t, TermCount> terms_;
  bool are_members_known_ = true;
  std::map<NameId, int> active_faults_;  // by the fault's name; those that may come between nodes
  Instant disturbed_since_;              // without a calm moment in between
  Instant calm_from_;
  NetworkCuts cuts_;
  std::uint64_t connected_ = 0;  // the servers that are in a connected majority; 0 unless all active faults are cuts
};

}  // namespace orrery
