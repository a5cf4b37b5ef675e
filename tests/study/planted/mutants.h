// Faulty nodes that only the search is expected to expose. The others are shared with tests/patterns.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "parts/calls/call_events.h"
#include "parts/raft/raft.h"
#include "patterns/sharding/directory.h"
#include "patterns/sharding/router.h"
#include "patterns/sharding/shard.h"
#include "patterns/strangler_fig/facade.h"
#include "study/planted/wrapped_node.h"

namespace orrery::planted {

// Keeps its term and its log across a restart, but not its vote.
class ForgetsOnlyItsVote final : public Raft {
 public:
  using Raft::Raft;
  void on_restart(Context& ctx) override {
    raft::PersistentState stored;
    stored.recall(ctx.storage());
    stored.vote_for(kNoNode);
    stored.save(ctx);
    Raft::on_restart(ctx);
  }
};

// Counts the replies that grant a vote instead of the voters.
class CountsAVoteTwice final : public Raft {
 public:
  using Raft::Raft;

 protected:
  bool counts(const raft::RequestVoteReply& reply) const override {
    if (!Raft::counts(reply)) return false;
    ++replies_[term()];
    return true;
  }
  bool is_majority(std::size_t count, std::size_t servers) const override {
    return Raft::is_majority(role() == Role::candidate ? 1 + replies_[term()] : count, servers);
  }

 private:
  mutable std::map<raft::Term, std::size_t> replies_;
};

// Any node: continues as soon as it has requested a sync.
class DoesNotAwaitSync final : public WrappedNode {
 public:
  using WrappedNode::WrappedNode;
  void on_synced(Context&, SyncId) override {}

 private:
  SyncId sync() override { return requested_.emplace_back(WrappedNode::sync()); }
  void after_handler(Context& ctx) override {
    if (requested_.empty()) return;
    const SyncId oldest = requested_.front();
    requested_.pop_front();
    WrappedNode::on_synced(ctx, oldest);
  }

  std::deque<SyncId> requested_;
};

// Stores a retransmitted batch of a migration as if it were the next one.
class IgnoresBatchNumbers final : public Shard {
 public:
  using Shard::Shard;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* batch = envelope.as<CopyBatch>();
    const auto* taken = ctx.storage().read<CopiesTaken>("copies_taken");
    if (batch == nullptr || taken == nullptr || taken->judge(envelope.from(), *batch) != CopiesTaken::Verdict::known)
      return Shard::on_message(ctx, envelope);
    CopyBatch renumbered = *batch;
    renumbered.number = taken->answer(envelope.from(), *batch).next;
    Shard::on_message(ctx, Envelope(envelope.from(), message_type<CopyBatch>, &renumbered));
  }
};

// Treats a redirect that names no owner as a redirect to its sender, and does not count it against the limit.
class FollowsEmptyRedirects final : public WrappedNode {
 public:
  explicit FollowsEmptyRedirects(const ParameterValues& values) : WrappedNode(ShardRouter::make(values)) {}
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* answer = envelope.as<ServiceAnswer>();
    const auto sent = answer == nullptr ? sent_.end() : sent_.find(answer->to.slot);
    if (sent == sent_.end() || sent->second.from.number != answer->to.number ||
        answer->result.status != AnswerStatus::redirected || answer->result.redirect.node != kNoNode)
      return WrappedNode::on_message(ctx, envelope);
    const ServiceCall& call = sent->second;
    ctx.record(calls::kRedirected, envelope.from(), call.origin.operation, call.attempt, index(call.origin.client));
    ctx.send(envelope.from(), call);
  }

 private:
  void send_payload(NodeId to, Payload payload, Bytes size, Transport transport) override {
    if (const auto* call = Envelope(to, payload.type(), payload.data()).as<ServiceCall>())
      sent_.insert_or_assign(call->from.slot, *call);
    WrappedNode::send_payload(to, std::move(payload), size, transport);
  }

  std::map<std::uint32_t, ServiceCall> sent_;  // the latest try, by the slot of its call
};

// After a restart it takes the list of shards from its settings instead of its disk, and so drains those added since.
// The real directory drains a shard only on command, so the wrapper issues one and hides its announcement.
class ForgetsAddedShards final : public WrappedNode {
 public:
  explicit ForgetsAddedShards(const ParameterValues& values)
      : WrappedNode(ShardDirectory::make(values)), values_(values) {}
  void on_restart(Context& ctx) override {
    WrappedNode::on_restart(ctx);
    if (!values_.has("members")) return;
    const auto shards = ctx.group(values_.word("shards"));
    is_silent_ = true;
    for (std::int64_t n = values_.integer("members"); n < std::ssize(shards); ++n) {
      const sharding::ShardOrder order{.what = sharding::kRemoveShard,
                                       .shard = shards[static_cast<std::size_t>(n)],
                                       .number = ctx.clock().nanoseconds() + n};
      WrappedNode::on_message(ctx, Envelope(ctx.self(), message_type<sharding::ShardOrder>, &order));
    }
    is_silent_ = false;
  }

 private:
  void record(Name event, NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c) override {
    if (!is_silent_ || event.id() == sharding::kMoveOrdered.id()) WrappedNode::record(event, peer, a, b, c);
  }

  const ParameterValues values_;
  bool is_silent_ = false;
};

// Applies `load_max` at its first start, but not after a restart.
class ForgetsLoadBound final : public WrappedNode {
 public:
  explicit ForgetsLoadBound(const ParameterValues& values)
      : WrappedNode(ShardDirectory::make(values)), values_(values) {}
  void on_restart(Context& ctx) override {
    ORRERY_CHECK(values_.set("load_max", "100").has_value(), "a valid load bound");
    replace(ShardDirectory::make(values_));
    WrappedNode::on_restart(ctx);
  }

 private:
  ParameterValues values_;
};

// After a restart it sends everything to the legacy system until the controller tells it otherwise.
class ForgetsItsRoutes final : public strangler::Facade {
 public:
  using Facade::Facade;
  void on_restart(Context& ctx) override {
    ctx.storage().write("routes", std::vector<strangler::Route>(), 24);
    Facade::on_restart(ctx);
  }
};

}  // namespace orrery::planted
