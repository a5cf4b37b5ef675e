// Which rows are copies of each other, from the flows that wrote them. Two stores share a flow if it has made the same
// changes to a key in both. A row can be compared with another if each flow since its last overwrite was shared, or
// would have been without an obstacle. No kind needs a rule of its own.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include <boost/container/small_vector.hpp>

#include "run/ledger/flows.h"

namespace orrery::ledger {

using AccountSet = boost::container::small_vector<std::uint32_t, 4>;  // rising

// How a flow that has written a row relates to other stores.
struct Sharing {
  AccountSet shared = {}, partly_shared = {}, intended = {};
  std::vector<Obstacle> obstacles = {};
  std::int64_t sort = 0;       // flows of one sort have the same client, operation and writer
  std::int64_t of_writer = 0;  // the sort of all flows with this writer
  bool has_failed = false, is_partial = false, is_transition = false;
  friend std::strong_ordering operator<=>(const Sharing&, const Sharing&) = default;
};

// A key in one store or view.
struct Row {
  // The place of an event in the order of its source. A message that no store has ordered spans its operation.
  struct Rank {
    NodeId source = kNoNode;  // a replica set, or kNoNode for messages
    Sequence from = 0, to = Flow::kNever;
  };

  Change last;
  Sequence overwritten = 0;
  // Since then.
  boost::container::small_vector<const Sharing*, 1> sharings;
  Sequence single_write = 0;  // the latest change that was no part of a facade's dual write
  bool has_gap = false, has_repetition = false;

  // Of a row that a consumer overwrites: the event of the last change, and the latest event that has made any.
  Rank rank, newest;
  std::int64_t newest_value = 0;
  std::uint32_t newest_source = 0;  // the account of its store or client
  std::int64_t unreplayed = 0;      // the value without the changes of partial flows
};

class Copies {
 public:
  explicit Copies(const Topology& topology) : topology_(topology) {}

  // `is_effective`: false if a view has passed over it.
  void add(Flow& flow, Change change, bool is_effective);
  // Once for each flow, when nothing more is expected of it.
  void conclude(const Flow& flow);

  const Histories<Row>& rows() const { return rows_; }
  // The stores that share flows with this one, and most often get them before it.
  AccountSet sources_of(std::uint32_t account) const;
  bool leads(std::uint32_t first, std::uint32_t second) const;
  // Whether the flow would have been shared with the store if nothing had gone wrong.
  bool is_meant_for(const Sharing& sharing, std::uint32_t account) const;

 private:
  using Changes = std::span<const Change* const>;  // of one flow to one row

  bool is_same(const Flow& flow, const Change& first, const Change& second) const;
  void conclude(const Flow& flow, Changes own, std::span<const Changes> of_key);
  void rank(const Flow& flow, const Change& change, Row& row) const;

  const Topology& topology_;
  Histories<Row> rows_;
  std::set<Sharing> sharings_;
  std::map<std::int64_t, AccountSet> always_shared_;                        // by sort, of the flows without an obstacle
  std::map<std::pair<std::uint32_t, std::uint32_t>, std::int64_t> behind_;  // how often the first store was the later
};

}  // namespace orrery::ledger
