#include "parts/sharding/cassandra/coordinator.h"

#include <algorithm>

#include "parts/calls/reasons.h"
#include "parts/data/journal.h"

namespace orrery::cassandra {

namespace {
constexpr Name kSpeculation{"speculative-read"};
}  // namespace

Coordinator::Coordinator(const ParameterValues& values, const Replica& replica, const Gossiper& gossiper,
                         HintedHandoff& hints, DelayedSender& sender)
    : timeout_(values.duration("timeout")),
      read_timeout_(values.has("read_timeout") ? values.duration("read_timeout") : timeout_),
      speculation_(Speculation::read(values.word("speculative_retry")).value_or(Speculation())),
      repairs_reads_(values.word("read_repair") == "blocking"),
      has_hybrid_timestamps_(values.word("timestamps") == "hybrid"),
      write_time_(values.distribution("time.write")),
      read_time_(values.distribution("time.read")),
      replica_(replica),
      gossiper_(gossiper),
      replication_(gossiper.replication()),
      hints_(hints),
      sender_(sender) {}

void Coordinator::start(const Context& ctx, bool is_restart) {
  last_number_ = ctx.clock().nanoseconds();  // above those from before a crash
  is_settling_ = is_restart;
  speculation_.start(ctx.clock(), read_timeout_, is_restart);
}

void Coordinator::retry_held(Context& ctx) {
  for (const auto& [caller, call] : std::exchange(held_, {})) on_call(ctx, caller, call);
}

void Coordinator::on_gossip_round(Context& ctx) {
  is_settling_ = false;
  retry_held(ctx);
}

bool Coordinator::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, from, call); })) return true;
  return match(
      envelope, [&](const QuorumRow& row) { on_row(ctx, from, row); },
      [&](const QuorumWritten& written) { on_written(ctx, from, written); });
}

void Coordinator::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  if (!RowTable::supports(call.operation)) {
    spans::blame(ctx, call.from, spans::kUnsupported);
    return server_.respond(ctx, from, {call.from, AnswerStatus::failed});
  }
  const bool is_write = call.operation.what != client_history::kGet;
  const std::uint64_t hash = TokenRing::hash_of(call.operation.key);
  Demand demand = replication_.demand(call.consistency, is_write, replication_.datacenter_of(ctx.self()));
  std::vector<NodeId> replicas = gossiper_.replicas(hash);
  // Waiting for one more replica for each pending one meets the level before and after the ring changes.
  for (const NodeId pending : is_write ? gossiper_.pending_replicas(hash) : std::vector<NodeId>()) {
    replicas.push_back(pending);
    for (Need& need : demand) need.count += replication_.counts(need, pending) ? 1 : 0;
  }
  std::vector<NodeId> usable = replicas;
  std::erase_if(usable, [&](NodeId node) {
    return !gossiper_.is_up(node) ||
           std::ranges::none_of(demand, [&](const Need& need) { return replication_.counts(need, node); });
  });
  if (!replication_.is_met(demand, usable)) {
    if (is_settling_) {
      held_.emplace_back(from, call);
      return;
    }
    ctx.record(quorum::kUnavailable,
               {.client = call.origin.client, .operation = call.origin.operation, .consistency = call.consistency});
    spans::blame(ctx, call.origin, quorum::kUnavailable);
    return server_.respond(ctx, from, {call.from, AnswerStatus::rejected});
  }

  const std::int64_t number = ++last_number_;
  Request& request = requests_[number] = {from, call, is_write, std::move(demand)};
  request.timer = ctx.set_timer(quorum::kLate, is_write ? timeout_ : read_timeout_);
  timeouts_[table_key(request.timer)] = number;
  if (is_write) return write(ctx, number, request, replicas);
  read(ctx, number, request, std::move(usable));
}

template <class M>
void Coordinator::ask(Context& ctx, const Request& request, NodeId replica, const Distribution& time,
                      const M& message) {
  spans::ask(ctx, request.call.origin, replica, M::name);
  sender_.send(ctx, replica, time, message);
}

void Coordinator::read(Context& ctx, std::int64_t number, Request& request, std::vector<NodeId> replicas) {
  request.began = ctx.clock();
  if (!speculation_.asks_all()) {
    const auto distance = [&](NodeId node) {
      return std::pair(ctx.zone(node) != ctx.zone(ctx.self()), node != ctx.self());
    };
    std::ranges::stable_sort(replicas, {}, distance);
    for (std::size_t n = replicas.size(); n-- > 0;) {
      std::vector<NodeId> fewer = replicas;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(n));
      if (fewer.empty() || !replication_.is_met(request.demand, fewer)) continue;
      request.spare = replicas[n];
      replicas = std::move(fewer);
    }
  }
  for (const NodeId node : replicas)
    ask(ctx, request, node, read_time_, QuorumRead{number, request.call.operation.key});
  // Cassandra 4.1.7, AbstractReadExecutor.getReadExecutor.
  if (request.call.consistency == Consistency::each_quorum) return;
  const Duration delay = speculation_.delay(ctx.clock());
  if (request.spare == kNoNode || delay >= read_timeout_) return;
  request.spare_timer = ctx.set_timer(kSpeculation, delay);
  timeouts_[table_key(request.spare_timer)] = number;
}

void Coordinator::write(Context& ctx, std::int64_t number, Request& request, const std::vector<NodeId>& replicas) {
  const Operation& operation = request.call.operation;
  const bool is_deletion = operation.what == store_operations::kDelete;
  if (has_hybrid_timestamps_) last_timestamp_ = std::max(last_timestamp_, replica_.latest_version());
  last_timestamp_ = std::max(last_timestamp_ + 1, ctx.wall_clock().nanoseconds());
  request.row = {is_deletion ? 0 : operation.value, last_timestamp_, is_deletion};
  journal(ctx).stamped(ctx.self(), request.call.origin, operation, last_timestamp_, false);
  const QuorumWrite message = request.row.as_write(operation.key, number);
  for (const NodeId node : replicas) {
    if (gossiper_.is_up(node)) {
      request.awaited.push_back(node);
      ask(ctx, request, node, write_time_, message);
    } else if (hints_.store(ctx, node, message)) {
      request.is_hinted = true;
    }
  }
  advance(ctx, number);
}

void Coordinator::on_row(Context& ctx, NodeId from, const QuorumRow& row) {
  const auto found = requests_.find(row.number);
  if (found == requests_.end()) return;
  Request& request = found->second;
  spans::end_asking(ctx, request.call.origin, from, Span::End::ok);
  request.rows.emplace_back(from, Row{row.value, row.version, row.is_deletion});
  if (!request.is_repairing) {
    request.holders.push_back(from);
    if (request.rows.back().second.supersedes(request.row)) request.row = request.rows.back().second;
    if (!repairs_reads_ || !replication_.is_met(request.demand, request.holders)) return advance(ctx, row.number);
    request.is_repairing = true;
    request.holders.clear();
  }
  const std::int64_t key = request.call.operation.key;
  for (const auto& [node, stored] : std::exchange(request.rows, {})) {
    if (request.row.supersedes(stored)) {
      ctx.record(quorum::kReadRepaired, {.replica = node, .key = key});
      ask(ctx, request, node, write_time_, request.row.as_write(key, row.number));
    } else {
      request.holders.push_back(node);
    }
  }
  advance(ctx, row.number);
}

void Coordinator::on_written(Context& ctx, NodeId from, const QuorumWritten& written) {
  const auto found = requests_.find(written.number);
  if (found == requests_.end()) return;
  Request& request = found->second;
  spans::end_asking(ctx, request.call.origin, from, Span::End::ok);
  std::erase(request.awaited, from);
  request.holders.push_back(from);
  const bool is_shadowed = written.version > std::max(last_timestamp_, ctx.wall_clock().nanoseconds());
  if (request.is_write && is_shadowed && !std::exchange(request.is_shadowed, true))
    ctx.record(quorum::kWriteShadowed, {.replica = from, .key = request.call.operation.key});
  advance(ctx, written.number);
}

// Responds once the level is reached, and drops a request that has nothing left to wait for.
void Coordinator::advance(Context& ctx, std::int64_t number) {
  Request& request = requests_.at(number);
  const bool is_stored = request.is_hinted || !request.holders.empty();
  const bool is_reached = is_stored && replication_.is_met(request.demand, request.holders);
  if (is_reached || (request.is_write && request.awaited.empty())) respond(ctx, request, is_reached);
  if (!request.has_response || !request.awaited.empty()) return;
  for (const TimerId timer : {request.timer, request.spare_timer})
    if (timeouts_.erase(table_key(timer)) > 0) ctx.cancel_timer(timer);
  if (!request.is_write) speculation_.on_read(ctx.clock(), ctx.clock() - request.began);
  requests_.erase(number);
}

bool Coordinator::on_timer(Context& ctx, TimerId timer) {
  const auto timeout = timeouts_.extract(table_key(timer));
  if (!timeout) return false;
  Request& request = requests_.at(timeout.mapped());
  if (timer == request.spare_timer) {
    ask(ctx, request, request.spare, read_time_, QuorumRead{timeout.mapped(), request.call.operation.key});
    return true;
  }
  for (const NodeId node : std::exchange(request.awaited, {}))
    if (hints_.store(ctx, node, request.row.as_write(request.call.operation.key))) request.is_hinted = true;
  if (!request.is_write) respond(ctx, request, false);
  advance(ctx, timeout.mapped());
  return true;
}

// A write that times out becomes a hint.
void Coordinator::audit(Audit& audit) const {
  if (!audit.is_running() || !hints_.is_enabled()) return;
  for (const auto& [number, request] : requests_)
    if (request.is_write) audit.holds_timestamp(request.call.operation.key, request.row.version, std::nullopt);
}

void Coordinator::respond(Context& ctx, Request& request, bool is_ok) {
  if (std::exchange(request.has_response, true)) return;
  const ServiceCall& call = request.call;
  spans::end_quorum(ctx, call.origin, is_ok);
  if (is_ok)
    ctx.record(quorum::kLevelReached, {.client = call.origin.client,
                                       .operation = call.origin.operation,
                                       .consistency = call.consistency,
                                       .datacenter = replication_.datacenter_of(ctx.self())});
  if (is_ok && request.is_write)
    journal(ctx).stamped(ctx.self(), call.origin, call.operation, request.row.version, true);
  const Result result =
      is_ok ? Result(AnswerStatus::ok, request.row.value, request.row.version) : Result(AnswerStatus::failed);
  server_.respond(ctx, request.caller, {.to = call.from, .result = result, .has_effect = request.is_write});
}

}  // namespace orrery::cassandra
