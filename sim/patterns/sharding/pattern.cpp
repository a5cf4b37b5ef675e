// Sharding: the data of a store is divided among many, and moves between them while it is used.
#include "kit/pattern.h"

#include "kit/client_records.h"
#include "kit/store_operations.h"
#include "patterns/sharding/directory.h"
#include "patterns/sharding/redis/redis_messages.h"
#include "patterns/sharding/replica_shard.h"
#include "patterns/sharding/router.h"
#include "patterns/sharding/shard.h"
#include "patterns/sharding/shard_balancer.h"
#include "patterns/sharding/shard_orders.h"
#include "patterns/sharding/sharding_checkers.h"
#include "patterns/sharding/sharding_events.h"
#include "patterns/sharding/sharding_metrics.h"
#include "services/data/key_value.h"

namespace orrery {
namespace {

using namespace sharding;

// Numbers that a store hands out in turn would begin anew on each shard.
std::vector<Name> answers_of_shards(const ParameterValues&) {
  std::vector<Name> names = KeyValueStore::operations();
  std::erase(names, KeyValueStore::kCreate);
  names.insert(names.end(), {store_operations::kGetMany, store_operations::kCount});
  return names;
}

const std::vector<NodeKind>& kinds() {
  static const std::vector<NodeKind> kinds{
      {.name = "shard",
       .pattern = "sharding",
       .help = "keeps the keys of some ranges, and hands ranges over to others while they are in use",
       .parameters = &Shard::parameters,
       .fields = Shard::fields,
       .events = Shard::events,
       .messages =
           message_types<CopyBatch, BatchTaken, AskMap, CommitMove, SizesTold, AskSplit, ShardOrder, ServiceAnswer,
                         ClusterBeat, ClusterFail, AskPromotion, PromotionVote, SetSlot, SlotWasSet, MigrateKeys,
                         KeysMigrated, ReplicaStream, AskSync, FullSync, ClusterUpdate, OrphanedRanges>(),
       .make = Shard::make,
       .make_checkers = shard_checkers,
       .contradiction = Shard::contradiction,
       .serves = true,
       .answers = answers_of_shards,
       .orders = Shard::orders},
      {.name = "replica-shard",
       .pattern = "sharding",
       .help = "one of the nodes that keep a shard together, by a log that they agree on (Raft)",
       .parameters = &ReplicaShard::parameters(),
       .fields = ReplicaShard::fields(),
       .events = ReplicaShard::events(),
       .messages = message_types<raft::RequestVote, raft::RequestVoteReply, raft::PreVote, raft::PreVoteReply,
                                 raft::AppendEntries, raft::AppendEntriesReply, raft::InstallSnapshot,
                                 raft::InstallSnapshotReply, raft::TimeoutNow, ServiceAnswer, ServiceCall, CopyBatch,
                                 BatchTaken, ShardLeader, AskMap, CommitMove, ShardOrder>(),
       .make = ReplicaShard::make,
       .make_checkers = replica_shard_checkers,
       .contradiction = Raft::contradiction,
       .serves = true,
       .answers = answers_of_shards,
       .orders = ReplicaShard::orders()},
      {.name = "shard-router",
       .pattern = "sharding",
       .help = "passes each call on to the shard that has the key, by a map that may be out of date",
       .parameters = &ShardRouter::parameters,
       .fields = ShardRouter::fields,
       .events = ShardRouter::events,
       .messages = message_types<ServiceCall, ServiceAnswer, AskMap>(),
       .make = ShardRouter::make,
       .contradiction = ShardRouter::contradiction,
       .serves = true,
       .calls = true,
       .orders = ShardRouter::orders},
      {.name = "shard-directory",
       .pattern = "sharding",
       .help = "says which shard has which part of the keys, and has parts moved where shards come and go",
       .parameters = &ShardDirectory::parameters,
       .fields = ShardDirectory::fields,
       .events = ShardDirectory::events,
       .messages = message_types<MapTold, RangeTold, BalanceTold, OrdersKept, OrphanedRanges>(),
       .make = ShardDirectory::make,
       .make_checkers = directory_checkers,
       .contradiction = ShardDirectory::contradiction},
      {.name = "shard-balancer",
       .pattern = "sharding",
       .help = "has ranges moved from full shards to empty ones, by what it sees of them now and then",
       .parameters = &ShardBalancer::parameters,
       .messages = message_types<AskBalance, AskMove>(),
       .make = ShardBalancer::make}};
  return kinds;
}

constexpr FaultVerb kOrders[] = {
    FaultVerb{.name = kAddShard,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "the directory gives the shards their part of the data, which moves there",
              .strike = strike_add_shard,
              .may_draw = runs,
              .objection = objection_to_shard_order,
              .order = kAddShard,
              .example = "shard-4"},
    FaultVerb{.name = kRemoveShard,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "the directory has the shards emptied, and then lets them go",
              .strike = strike_remove_shard,
              .may_draw = runs,
              .objection = objection_to_shard_order,
              .order = kRemoveShard,
              .example = "shard-4"},
    FaultVerb{.name = kGiveUpShard,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &kNoOptions,
              .help = "the shards will not come back: others take their part over, without the data",
              .strike = strike_give_up_shard,
              .may_draw = is_any,
              .objection = objection_to_shard_order,
              .order = kGiveUpShard,
              .example = "shard-4"},
    FaultVerb{.name = kMoveRange,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &range_options,
              .help = "the directory has the range with the key moved to the shard",
              .strike = strike_move_range,
              .may_draw = runs,
              .objection = objection_to_shard_order,
              .order = kMoveRange,
              .example = "shard-4"},
    FaultVerb{.name = kSplitRange,
              .target = FaultTarget::nodes,
              .lasting = false,
              .options = &range_options,
              .help = "the directory splits the range with the key before it, whichever shard has it",
              .strike = strike_split_range,
              .may_draw = runs,
              .objection = objection_to_shard_order,
              .order = kSplitRange,
              .example = "shard-4"}};

}  // namespace

const Pattern& sharding_pattern() {
  static const Pattern pattern{
      .name = "sharding",
      .explanation =
          {.title = "Sharding",
           .everyday = "A library outgrows its house, so the books are spread over several. A catalogue says which "
                       "shelves stand where. When a house is added some shelves are carried over, one by one, while "
                       "people go on borrowing.",
           .does =
               "The keys are cut into pieces, and each piece lies on one shard. Routers send every request to the "
               "shard that has its key. Where a shard comes or goes pieces are copied to their new owner while they "
               "are read and written, and change hands in a short pause.",
           .good_for = "more data, or more load, than one machine can take.",
           .costs = "Moving data takes bandwidth and time from users' requests. What lies together can be asked for "
                    "together; all else has to ask several shards. One hot key cannot be divided.",
           .systems = "MongoDB, Redis Cluster, Cassandra, DynamoDB, HBase, Vitess, and memcached by its clients.",
           .first = "sharding/add-a-shard"},
      .terms =
          {{"epoch",
            "the version of a map of owners. Every change has a higher epoch, so that old news never replaces newer"},
           {"slot",
            "one of the 16,384 parts into which Redis Cluster hashes its keys; a slot has one master, and moves as a "
            "whole"},
           {"resharding",
            "moving data among shards while it is in use, because shards come, go or are unequally full"}},
      .kinds = kinds(),
      .metrics = {&sharding_metrics, &router_metrics, &move_metrics},
      .orders = kOrders};
  return pattern;
}

}  // namespace orrery
