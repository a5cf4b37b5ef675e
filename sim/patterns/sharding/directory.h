// The directory of a sharded store: who has which range of the keys, from which epoch on. It places the pieces of the
// key space on the shards that there are, and where shards come or go it has pieces moved until all lie as they should.
// Or, with `range_max`, it splits ranges where they grow and has them moved where one shard has much more than another.
// After MongoDB's config servers.
//
//   a range:  owned --ordered: `next` is written--> moving --CommitMove of this epoch--> owned by the other
//
// Every change is on the disk before anybody hears of it. What a shard is about does not outlive its crash: an owner
// that asks anew gets a new epoch for what it was moving, so that nothing it said before is believed any more.
//
// The disk stands for a replica set of config servers. Without it the directory places the data as at the start, and
// the checkers tell what that breaks.
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "base/core/node.h"
#include "parts/data/feed.h"
#include "parts/data/synced_disk.h"
#include "parts/kit/system_graph.h"
#include "parts/sharding/sharding_events.h"
#include "parts/sharding/sharding_messages.h"
#include "patterns/sharding/chunk_sizes.h"
#include "patterns/sharding/placement.h"
#include "patterns/sharding/shard_zones.h"

namespace orrery {

// Whether the group is of kind shard or replica-shard. On any other group a directory only places keys.
bool stores_shards(const GroupSpec* group);
// For a group that stores shards: the reason why it does not fit its directory or its consumers, or an empty text.
std::string misfit_of_shards(const GroupSpec& group);

class ShardDirectory final : public Node {
 public:
  static const Parameters parameters;
  static const std::vector<Field> fields;
  static const std::vector<DomainEvent> events;
  static std::unique_ptr<Node> make(const ParameterValues& values);
  static std::string contradiction(const ParameterValues& values);
  static std::string misfit(const GroupSpec& group);

  explicit ShardDirectory(const ParameterValues& values);

  void on_start(Context& ctx) override;
  void on_restart(Context& ctx) override;
  void on_message(Context& ctx, const Envelope& envelope) override;
  void on_timer(Context& ctx, TimerId timer) override;
  void on_synced(Context& ctx, SyncId sync) override;
  bool audit(Context& ctx, Audit& audit) override;

 private:
  using Entry = ShardMap::Entry;
  // What is on the disk.
  struct Kept {
    ShardMap map;
    std::vector<std::int32_t> members;  // the numbers of the shards that are to have data, rising
    std::vector<std::int32_t> leaving;
    std::shared_ptr<const std::vector<std::int32_t>> wanted;  // the shard that each piece is to have
    std::int64_t moved = 0;                                   // pieces, since shards came or went last
    bool is_moving = false;
    std::uint32_t salt = 0;     // of the hash functions; 0 with `hash: fixed`
    std::int64_t replicas = 1;  // as the shards say
    bool splits = true;         // false of hash slots, which move key by key: such a move cannot be cancelled either
    std::map<NodeId, std::int64_t> orders;  // the number of the latest that each node has passed on
  };
  struct Telling {
    SyncedDisk::Write write;
    Entry entry;
    NodeId formerly;  // the owner before
  };

  void place_first(Context& ctx, const sharding::AskMap& asked);
  void find_shards(Context& ctx);
  void begin(Context& ctx);
  void place();
  void plan(Context& ctx);
  void balance(Context& ctx);
  std::shared_ptr<sharding::Balance> weigh() const;
  void on_sizes(Context& ctx, const sharding::SizesTold& told);
  void add_growth(const sharding::SizesTold& told);
  bool split_and_move(Context& ctx, const Entry& entry, NodeId to);
  bool is_immovable(const Entry& entry) const;
  void move_by_size(Context& ctx, const sharding::ShardOrder& order);
  void on_split(Context& ctx, const sharding::AskSplit& asked);
  void split(Context& ctx, const Entry& entry, std::int64_t at);
  void on_move_asked(Context& ctx, NodeId from, const sharding::AskMove& asked);
  bool may_move(const Entry& entry, std::int32_t to) const;
  void order_move(Context& ctx, const Entry& entry, NodeId to);
  void change(ShardMap::Range range, NodeId owner, NodeId next);
  void on_passed_on(Context& ctx, NodeId from, const sharding::ShardOrder& order);
  void on_shard_order(Context& ctx, const sharding::ShardOrder& order);
  void on_move_order(Context& ctx, const sharding::ShardOrder& order);
  void on_split_order(Context& ctx, const sharding::ShardOrder& order);
  static void refuse(Context& ctx, const sharding::ShardOrder& order, sharding::Refused why);
  void on_commit(Context& ctx, NodeId from, const sharding::CommitMove& move);
  void on_abort(Context& ctx, const sharding::AbortMove& move);
  void plan_after_pause(Context& ctx);
  void on_asked(Context& ctx, NodeId from, const sharding::AskMap& asked);
  void tell_map(Context& ctx);
  void tell_range(Context& ctx, const Entry& entry, NodeId shard) const;
  void give_up(Context& ctx, NodeId shard);
  void set_abandoned(Context& ctx, std::int32_t shard, bool is_abandoned);
  void cancel_needless(Context& ctx);
  void tell_what_moves(Context& ctx);
  void let_go(Context& ctx);
  std::int64_t moves_at_once() const;
  std::int64_t moves_under_way() const { return static_cast<std::int64_t>(moving_.size()); }
  void keep();
  void end_handler(Context& ctx);
  void list_moves();
  bool is_member(std::int32_t shard) const;
  // Ranges that outgrew their size are parts of a piece.
  bool begins_piece(const Entry& entry) const {
    return keyspace_.piece(keyspace_.piece_of(entry.range.from)).from == entry.range.from;
  }
  NodeId wanted(std::int64_t piece) const { return node_of((*kept_.wanted)[static_cast<std::size_t>(piece)]); }
  NodeId node_of(std::int32_t shard) const { return shards_[static_cast<std::size_t>(shard)]; }
  std::int32_t shard_of(NodeId node) const {
    return static_cast<std::int32_t>((index(node) - index(shards_.front())) / keyspace_.replicas);
  }

  const std::string group_;
  const bool is_stateless_;  // the group has no data to move
  const bool is_followed_;   // consumers read the group's change feed
  const sharding::Placement placement_;
  const bool is_hash_seeded_;
  const sharding::ShardZones zones_;
  const std::int64_t initial_members_;  // 0: all
  const std::int64_t moves_max_;        // 0: half of the shards
  const Duration pause_;
  const bool balances_;  // or others do
  sharding::Keyspace keyspace_;
  std::vector<NodeId> shards_;  // of each the first node

  Kept kept_;
  bool has_changed_ = false;  // in the handler at hand
  // What follows from the map, so that a move costs the same however many pieces there are.
  std::map<std::int64_t, std::int64_t> changed_;  // first positions of entries, by the epoch of their latest change
  std::map<std::int64_t, Entry> moving_;          // entries with a `next`, by their first positions
  std::map<std::int32_t, std::vector<std::int64_t>> to_move_;  // pieces that are not under way yet, by who has them
  bool is_list_old_ = true;                                    // that of the pieces to move

  std::int64_t told_epoch_ = 0;                     // of what `told_` was made of
  std::map<std::int64_t, sharding::MapTold> told_;  // by the epoch that was asked by
  sharding::ChunkSizes sizes_{keyspace_, kept_.map};
  std::set<std::int64_t> jumbo_;         // positions; found again after a restart
  std::set<std::int64_t> unsplittable_;  // positions; to report each once
  SyncedDisk disk_;
  std::deque<Telling> telling_;                   // what is not on the disk yet
  std::map<NodeId, std::int64_t> asking_;         // for what is newer than this, once all of it is on the disk
  std::map<NodeId, SyncedDisk::Write> ordering_;  // nodes that are told when their orders are on the disk
  TimerId pause_timer_;
  static constexpr Name kPauseOver{"pause_between_moves"}, kGrowthLog{"chunk-growth"};

  // Tells the readers of the shards' change feed which shards were abandoned (parts/events/feed_source.h).
  static constexpr Name kAbandonedCell{"abandoned-shards"};
  static constexpr Bytes kAbandonedSize = 24;
  std::vector<StoredEvent> abandoned_;
  Feed feed_{[this](Context&, std::int64_t from, std::int64_t count, Feed::Page& page) {
    page.events.assign(abandoned_.begin() + from, abandoned_.begin() + from + count);
  }};
};

}  // namespace orrery
