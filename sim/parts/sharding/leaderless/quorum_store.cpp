#include "parts/sharding/leaderless/quorum_store.h"

#include <algorithm>

#include "parts/calls/policies/balancer.h"
#include "parts/calls/reasons.h"
#include "parts/data/journal.h"
#include "parts/kit/client_records.h"
#include "parts/kit/store_operations.h"
#include "parts/protocol/service_events.h"
#include "parts/protocol/timer_key.h"

namespace orrery {

using namespace quorum;

QuorumStore::QuorumStore(const ParameterValues& values)
    : copies_(values.integer("replication_factor")),
      reads_(values.integer("reads")),
      writes_(values.integer("writes")),
      initial_members_(values.has("members") ? values.integer("members") : 0),
      timeout_(values.duration("timeout")),
      write_time_(values.distribution("time.write")),
      written_time_(values.distribution("time.written")),
      read_time_(values.distribution("time.read")),
      row_time_(values.distribution("time.row")),
      value_size_(values.size("value_size")),
      repair_every_(values.has("repair") ? values.duration("repair") : Duration()),
      rows_(values.has("grace") ? values.duration("grace") : Duration()) {}

void QuorumStore::on_start(Context& ctx) {
  recall(ctx);
  if (ctx.position() > 0) return;
  for (const ShardMap::Entry& arc : now_.arcs()) ctx.record(sharding::kPlaced, arc.owner, arc.range.from, arc.range.to);
}

void QuorumStore::on_restart(Context& ctx) {
  recall(ctx);
  // Its disk may be a new one. A node that has a newer ring answers with it.
  for (const NodeId node : ctx.peers())
    if (ring_.epoch == 0 && node != ctx.self()) ctx.send(node, RingTold{ring_});
}

void QuorumStore::recall(Context& ctx) {
  last_number_ = ctx.clock().nanoseconds();  // no answer from before a crash is taken for one of now
  first_number_ = last_number_ + 1;
  replay_rows(ctx.storage(), ctx.storage().length(kRows), [&](const QuorumWrite& write) {
    last_version_ = std::max(last_version_, write.version);
    rows_.restore(write);
  });
  recall_ring(ctx);
  plan_repair(ctx);
}

void QuorumStore::on_message(Context& ctx, const Envelope& envelope) {
  const NodeId from = envelope.from();
  if (server_.on_message(ctx, envelope, [&](const ServiceCall& call) { on_call(ctx, from, call); })) return;
  match(
      envelope,
      [&](const QuorumWrite& write) {
        keep(ctx, write);
        say_when_durable(ctx, {from, QuorumWritten{write.slot, write.number}});
      },
      [&](const QuorumRead& read) {
        rows_.purge(ctx.wall_clock());
        const Row known = rows_.at(read.key);
        send_after(ctx, from, row_time_, QuorumRow{read.slot, read.number, known.value, known.version});
      },
      [&](const QuorumWritten& written) { on_answer(ctx, from, written.slot, written.number, {}); },
      [&](const QuorumRow& row) { on_answer(ctx, from, row.slot, row.number, {row.value, row.version}); },
      [&](const RingTold& told) { on_told(ctx, from, told.ring); },
      [&](const RingHeard& heard) { on_heard(ctx, from, heard); },
      [&](const AskRows& asked) { copy_rows(ctx, from, asked.epoch); },
      [&](const QuorumRows& rows) {
        take_rows(ctx, from, *rows.rows);
        if (rows.epoch > 0) say_when_durable(ctx, {from, RowsTaken{rows.epoch, rows.rows->back().key}});
      },
      [&](const RowsTaken& taken) { on_rows_taken(ctx, from, taken); },
      [&](const AskChange& asked) { on_asked(ctx, from, asked); },
      [&](const ChangeTaken& taken) {
        if (orders_.contains(from) && orders_.at(from) == taken.joins) {
          orders_.erase(from);
          keep_orders(ctx);
        }
      });
}

void QuorumStore::on_synced(Context& ctx, SyncId sync) {
  disk_.on_synced(sync);
  std::erase_if(unsaid_, [&](const auto& one) {
    if (!disk_.is_durable(one.first)) return false;
    std::visit([&](const auto& message) { send_after(ctx, one.second.to, written_time_, message); },
               one.second.message);
    return true;
  });
  disk_.begin_sync(ctx);
}

void QuorumStore::say_when_durable(Context& ctx, Later later) {
  unsaid_.push_back({disk_.latest(), std::move(later)});
  disk_.begin_sync(ctx);
  on_synced(ctx, SyncId{});
}

void QuorumStore::keep(Context& ctx, const QuorumWrite& write) {
  if (!take(write)) return;
  persist_row(ctx.storage(), write);
  disk_.wrote();
}

// False where there is a later version already.
bool QuorumStore::take(const QuorumWrite& write) {
  last_version_ = std::max(last_version_, write.version);
  return rows_.apply(write);
}

void QuorumStore::on_call(Context& ctx, NodeId from, const ServiceCall& call) {
  const Name what = call.operation.what;
  const bool is_write = what != client_history::kGet;
  if (!RowTable::supports(call.operation)) {
    spans::blame(ctx, call.from, spans::kUnsupported);
    return server_.respond(ctx, from, {.to = call.from, .result = AnswerStatus::failed});
  }
  const std::uint32_t slot = requests_.acquire();
  Request& request = requests_[slot];
  request = Request();
  request.from = from;
  request.to = call.from;
  request.origin = call.origin;
  request.operation = call.operation;
  request.number = ++last_number_;
  ++open_;
  request.timer = ctx.set_timer(kLate, std::min(timeout_, call.deadline));
  timeouts_.set(table_key(request.timer), slot);
  const std::int64_t key = call.operation.key;
  request.owners = (ring_.reads_next ? next_ : now_).owners(key, copies_);
  if (!is_write) {
    for (const NodeId owner : request.owners) {
      spans::ask(ctx, call.origin, owner, QuorumRead::name);
      send_after(ctx, owner, read_time_, QuorumRead{slot, request.number, key});
    }
    return;
  }
  if (!ring_.next.empty() && writes_to_both()) request.next = (ring_.reads_next ? now_ : next_).owners(key, copies_);
  // Two writes of one node never have the same version.
  last_version_ = std::max(last_version_ + 1, ctx.wall_clock().nanoseconds());
  const bool is_deletion = what == store_operations::kDelete;
  request.latest = {is_deletion ? 0 : call.operation.value, last_version_, is_deletion};
  journal(ctx).stamped(ctx.self(), call.origin, call.operation, last_version_, false);
  const QuorumWrite write{slot, request.number, key, request.latest.value, last_version_, is_deletion};
  std::vector<NodeId> all = request.owners;
  for (const NodeId owner : request.next)
    if (std::find(all.begin(), all.end(), owner) == all.end()) all.push_back(owner);
  for (const NodeId owner : all) {
    spans::ask(ctx, call.origin, owner, QuorumWrite::name);
    send_after(ctx, owner, write_time_, write);
  }
}

void QuorumStore::on_answer(Context& ctx, NodeId from, std::uint32_t slot, std::int64_t number, const Row& row) {
  // The slot of a request from before a crash need not exist.
  if (number < first_number_) return;
  Request& request = requests_[slot];
  if (request.number != number) return;
  spans::end_asking(ctx, request.origin, from, Span::End::ok);
  if (row.version > request.latest.version) request.latest = row;
  const auto has = [&](const std::vector<NodeId>& owners) {
    return std::find(owners.begin(), owners.end(), from) != owners.end();
  };
  request.answers += has(request.owners) ? 1 : 0;
  request.answers_of_next += has(request.next) ? 1 : 0;
  const std::int64_t count = needed(request.operation.what != client_history::kGet);
  if (request.answers < count || (!request.next.empty() && request.answers_of_next < count)) return;
  end(ctx, slot, {AnswerStatus::ok, request.latest.value, request.latest.version});
}

void QuorumStore::end(Context& ctx, std::uint32_t slot, const Result& result) {
  Request& request = requests_[slot];
  const bool is_write = request.operation.what != client_history::kGet;
  if (timeouts_.take(table_key(request.timer))) ctx.cancel_timer(request.timer);
  if (is_write && result.status == AnswerStatus::ok)
    journal(ctx).stamped(ctx.self(), request.origin, request.operation, result.version, true);
  spans::end_quorum(ctx, request.origin, result.status == AnswerStatus::ok);
  server_.respond(ctx, request.from, {.to = request.to, .result = result, .has_effect = is_write});
  --open_;
  if (std::exchange(request.number, 0) <= last_older_ && --older_open_ == 0) say_heard(ctx);
  requests_.release(slot);
}

template <class M>
void QuorumStore::send_after(Context& ctx, NodeId to, const Distribution& time, M message) {
  const Duration after = time.sample_duration(ctx.random(kDelayDraws));
  if (after == Duration()) return ctx.send(to, std::move(message));
  delays_.set(table_key(ctx.set_timer(kOnItsWay, after)), later_.add({to, std::move(message)}));
}

void QuorumStore::on_timer(Context& ctx, TimerId timer) {
  if (const auto slot = timeouts_.take(table_key(timer))) return end(ctx, *slot, AnswerStatus::failed);
  if (timer == order_timer_) return pass_orders_on(ctx);
  if (timer == ring_timer_) return ask_again(ctx);
  if (timer == repair_timer_) return repair(ctx);
  const auto place = delays_.take(table_key(timer));
  if (!place) return;
  const Later later = later_.take(*place);
  std::visit([&](const auto& message) { ctx.send(later.to, message); }, later.message);
}

bool QuorumStore::audit(Context&, Audit& audit) {
  rows_.audit(audit);
  later_.for_each_acquired([&](const Later& later) {
    if (const auto* write = std::get_if<QuorumWrite>(&later.message))
      audit.holds_timestamp(write->key, write->version, std::nullopt);
  });
  return true;
}

}  // namespace orrery
