// Asks the nodes what they hold and what they can still deliver.
#pragma once

#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "engine/world.h"
#include "run/ledger/book.h"

namespace orrery::ledger {

// What the audit has found about the unsettled entries. What the stores hold is marked in the keys' histories.
struct Findings {
  enum class Prospect : std::uint8_t {
    gone,    // the source does not have the event
    passed,  // it has, but the reader will not come back to it
    taken,   // another relay has marked it as sent
    coming,
    parked,
  };
  struct Offer {
    std::uint32_t source = 0;  // its account
    std::int32_t partition = 0;
    std::int64_t position = 0, key = 0;
    IdempotencyKey effect = 0;
    NodeId deposed = kNoNode;  // a replaced primary that still serves the event, until it rolls it back
  };
  struct OfOperation {
    bool is_carried = false;
    std::vector<Offer> offers;
    std::map<NodeId, Prospect> by_reader;  // whatever their positions
  };
  struct Sent {
    std::int64_t to = 0;
    std::set<std::int64_t> further;
  };
  struct Position {
    std::int64_t position = 0;
    KeyShare keys;
  };
  // The most advanced row of a key among the replicas that count.
  struct Held {
    NodeId replica_set = kNoNode;
    std::int64_t order = 0;  // the depth of its lineage, or its timestamp
    Lineage lineage = 0;
    Audit::Value value = {};
    bool is_ambiguous = false;  // independent instances have a row each
  };
  struct Served {
    std::int64_t key = 0;
    std::uint32_t account = 0;
  };
  struct Repair {
    std::uint32_t account = 0;
    std::int64_t end = 0;
    bool only_absent = false;
  };

  Prospect prospect(const Topology& topology, OperationNumber operation, NodeId reader) const;
  bool is_carried(OperationNumber operation) const;

  std::map<OperationNumber, OfOperation> operations;
  std::map<std::pair<NodeId, std::int32_t>, std::vector<Position>> positions;  // by reader and partition
  std::set<std::pair<NodeId, std::int64_t>> holes;                             // reader and position
  std::map<std::tuple<std::uint32_t, std::int32_t, NodeId>, Sent> sent;        // by source, partition and `deposed`
  std::set<NodeId> pollers;                                                    // readers of an outbox
  std::set<std::uint32_t> silent;                                              // accounts whose kind has no answer
  std::map<std::uint32_t, Served> unserved;  // by history: who serves a key that another store holds
  std::set<std::uint32_t> to_be_copied;      // histories

  // For the comparison of copies.
  std::vector<FlatTable<Held>> rows;                                              // by account and key
  std::multimap<std::uint32_t, std::function<Audit::Value(std::int64_t)>> views;  // of each instance, by account
  std::set<std::pair<std::int64_t, std::uint32_t>> unsettled;  // keys that can still change from an account on
  std::vector<Repair> repairs;
};

// After the run.
Findings audit_all(Book& book, World& world);
// During the run, while none of the store's nodes is down.
void audit_leaderless(Book& book, World& world, const GroupSpec& store);

}  // namespace orrery::ledger
