// A sharded store at any event: its chunks, members, latest rebalance and a sample request. Ownership comes from
// KeySpace, which the panel reads too.
#pragma once

#include <optional>
#include <unordered_map>

#include "parts/kit/system_graph.h"
#include "parts/sharding/keyspace.h"
#include "view/patterns/replicas/record_index.h"
#include "view/patterns/sharding/key_space.h"
#include "view/picture.h"

namespace orrery::picture {

// Up to this many chunks are drawn one by one, with their numbers.
inline constexpr std::size_t kNumberedChunks = 24;

struct Chunk {
  ShardMap::Range range;
  NodeId owner = kNoNode;
  NodeId former = kNoNode;  // its owner at the start of the latest rebalance
  Instant placed = {};      // when its owner got it
  NodeId target = kNoNode;  // while it migrates
  RecordId ordered = {};
  Instant departs = {};
  Instant arrives = Instant::max();  // max: the migration does not complete, or has not been read to its end
};

// The index of the chunk that contains a position of the map.
std::size_t chunk_index(const std::vector<Chunk>& chunks, std::int64_t position);

// Refers to the file and the groups, which must outlive it.
class ShardModel {
 public:
  struct Membership {
    std::string_view word = {};  // "spare", "draining"; empty for an ordinary member
    bool is_member = false, is_changing = false;
  };
  struct Rebalance {
    RecordId began{};
    NodeId shard = kNoNode;
    std::string_view cause = {};  // "was added": what happened to the shard
    std::int64_t planned = 0, moved = 0;
    bool is_running = false;
  };
  struct Key {
    std::int64_t key = 0, position = 0;
  };
  struct Request {
    NameId operation = kNoName;
    Key key = {};
    Record sent = {};             // its first attempt; with a salted hash, its write
    std::set<NodeId> asked = {};  // by first attempts: several for a scatter-gather query
  };
  // Of one shard: chunks, or positions in a token ring, whose ranges differ too much in length to be counted.
  struct Holding {
    std::int64_t now = 0, before = 0;
  };

  // The shards whose keys the group places: a directory's, or a quorum store itself. nullptr for other groups.
  static const GroupSpec* store_of(const GroupSpec& group);
  ShardModel(const run_file::RunFile& file, const GroupSpec& placing, const GroupSpec& storing, Duration run_for);

  static std::vector<Name> events();
  // Takes these events and invocations, in order. True if chunks, members, hot keys or the sample request change.
  bool follow(const Record& record);

  // In the order of their positions.
  std::vector<Chunk> chunks(RecordId now) const;
  std::vector<Holding> holdings(const std::vector<Chunk>& all) const;
  Membership membership(std::size_t shard, RecordId now) const { return members_[shard].at(now); }
  Rebalance rebalance(RecordId now) const { return rebalance_.at(now); }
  Request request(RecordId now) const { return request_.at(now); }
  // By shard: its share of the last 200 requests. All are 0 if these took more than two seconds.
  std::vector<double> request_shares(RecordId now, Instant time) const;
  // nullptr if the shard has none.
  const view::HotSpot* hot_key(std::size_t shard, RecordId now) const;
  const view::KeySpace& space() const { return space_; }
  // All events that it was given, except those of requests.
  const RecordIndex& records() const { return records_; }

  std::optional<std::int64_t> position_of(std::int64_t key) const;
  std::size_t shard_count() const { return store.nodes.size() / replicas; }
  // Of any node of the shard; the last shard for a node of another group.
  std::size_t number_of(NodeId node) const {
    return std::min<std::size_t>((index(node) - index(store.nodes.front())) / replicas, shard_count() - 1);
  }
  NodeId node_of(std::size_t shard) const { return store.nodes[shard * replicas]; }
  std::span<const NodeId> nodes_of(std::size_t shard) const {
    return std::span(store.nodes).subspan(shard * replicas, replicas);
  }
  Colour colour_of(NodeId node) const {
    return node == kNoNode ? Colour{Ink::hairline} : Colour{Ink::owner, static_cast<std::int64_t>(number_of(node))};
  }
  // "17%" of all positions.
  std::string percent(std::int64_t positions) const;
  std::string tip_of(const Chunk& chunk) const;
  Subject subject_of(const Chunk& chunk) const;

  const GroupSpec& placer;
  const GroupSpec& store;
  const bool is_quorum;
  const std::string_view placement;
  const bool is_salted;
  const std::size_t replicas;  // nodes of one shard
  const sharding::Keyspace keyspace;
  const std::string_view unit;  // "chunk", "slot", "range"
  const std::int64_t end;       // positions are from 0 on

 private:
  bool follow_placer(const Record& record);
  bool follow_request(const Record& record);
  void change_members(const Record& record, NodeId shard, Membership changed, std::string_view cause);
  void cut(std::int64_t position, RecordId since);

  const run_file::RunFile& file_;
  Duration sample_period_;  // between two requests that are shown
  view::KeySpace space_;
  std::map<std::int64_t, RecordId> cuts_;                // the first position of each chunk, and since when it is one
  std::vector<diagrams::Timeline<Membership>> members_;  // by shard
  diagrams::Timeline<Rebalance> rebalance_;
  diagrams::Timeline<Request> request_;
  Record sampled_ = {};  // Request::sent of the latest one
  diagrams::Timeline<std::pair<Instant, NodeId>> first_attempts_;
  RecordIndex records_;
  std::unordered_map<std::int64_t, std::pair<NameId, std::int64_t>> invoked_;  // name and key, by operation
  std::map<std::int64_t, std::int64_t> key_in_chunk_;  // by position, so that a command can name a hashed chunk
};

}  // namespace orrery::picture
