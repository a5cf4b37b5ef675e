#include "parts/sharding/cassandra/hinted_handoff.h"

#include <algorithm>
#include <utility>

#include "parts/data/journal.h"

namespace orrery::cassandra {

namespace {
constexpr Name kHintLog{"cassandra-hints"}, kHintsDoneCell{"cassandra-hints-done"};
}  // namespace

HintedHandoff::HintedHandoff(const ParameterValues& values, const Gossiper& gossiper, Replica& replica)
    : is_enabled_(values.boolean("hinted_handoff_enabled")),
      window_(values.duration("max_hint_window")),
      grace_(grace_of(values)),
      gossiper_(gossiper),
      storage_(replica) {}

void HintedHandoff::start(Context& ctx) {
  const Storage& storage = ctx.storage();
  last_batch_ = ctx.clock().nanoseconds();  // above every number from before a crash
  if (const auto* done = storage.read<std::map<NodeId, std::size_t>>(kHintsDoneCell)) done_before_ = *done;
  for (std::size_t at = storage.first(kHintLog); at < storage.length(kHintLog); ++at)
    if (const NodeId replica = storage.entry<Hint>(kHintLog, at).replica; at >= done_before_[replica])
      backlogs_[replica].hints.push_back(at);
}

bool HintedHandoff::store(Context& ctx, NodeId replica, const QuorumWrite& write) {
  if (!is_enabled_) return false;
  if (gossiper_.downtime(ctx, replica) > window_) {
    if (past_window_.insert(replica).second) ctx.record(quorum::kHintWindowExceeded, {.endpoint = replica});
    return false;
  }
  past_window_.erase(replica);
  backlogs_[replica].hints.push_back(ctx.storage().length(kHintLog));
  ctx.storage().append(kHintLog, Hint{replica, write, ctx.wall_clock()}, quorum::kRowSize);
  storage_.wrote(ctx);
  ctx.record(quorum::kHintStored, {.replica = replica, .key = write.key});
  return true;
}

void HintedHandoff::dispatch(Context& ctx) {
  for (auto next = backlogs_.begin(); next != backlogs_.end();) {
    auto& [replica, backlog] = *next++;
    if (gossiper_.status(replica) == RingStatus::outside)
      remove(ctx, replica, backlog.hints.size());
    else if (gossiper_.is_up(replica))
      send_batch(ctx, replica, backlog);
  }
}

// Repeats a batch that is still unacknowledged. A hint expires with the grace period: a tombstone that hides its write
// may have been purged.
void HintedHandoff::send_batch(Context& ctx, NodeId replica, Backlog& backlog) {
  if (backlog.in_flight == 0) {
    const auto fit = static_cast<std::size_t>(std::max<Bytes>(1, quorum::kStreamBatch / storage_.size_of(1)));
    backlog.in_flight = std::min(fit, backlog.hints.size());
    backlog.batch = ++last_batch_;
  }
  HintBatch batch{backlog.batch};
  for (std::size_t i = 0; i < backlog.in_flight; ++i)
    if (const Hint& hint = ctx.storage().entry<Hint>(kHintLog, backlog.hints[i]);
        ctx.wall_clock() - hint.stored < grace_)
      batch.rows.push_back(hint.write);
  batch.size += storage_.size_of(batch.rows.size());
  ctx.send(replica, std::move(batch));
}

void HintedHandoff::on_applied(Context& ctx, NodeId from, const HintsApplied& applied) {
  const auto found = backlogs_.find(from);
  if (found == backlogs_.end() || found->second.batch != applied.number) return;
  Backlog& backlog = found->second;
  backlog.delivered += applied.rows;
  const bool is_last = backlog.in_flight == backlog.hints.size();
  if (is_last && backlog.delivered > 0)
    ctx.record(quorum::kHintsDelivered, {.replica = from, .hints = backlog.delivered});
  remove(ctx, from, std::exchange(backlog.in_flight, 0));
  if (!is_last) send_batch(ctx, from, backlog);
}

// Removes the oldest hints, and the backlog with the last of them.
void HintedHandoff::remove(Context& ctx, NodeId replica, std::size_t count) {
  std::deque<std::size_t>& hints = backlogs_.at(replica).hints;
  done_before_[replica] = hints[count - 1] + 1;
  hints.erase(hints.begin(), hints.begin() + static_cast<std::ptrdiff_t>(count));
  if (hints.empty()) backlogs_.erase(replica);
  std::size_t oldest = ctx.storage().length(kHintLog);
  for (const auto& [node, backlog] : backlogs_) oldest = std::min(oldest, backlog.hints.front());
  ctx.storage().write(kHintsDoneCell, done_before_, quorum::kRowSize);
  ctx.storage().discard(kHintLog, oldest);
  storage_.wrote(ctx);
}

void HintedHandoff::audit(Context& ctx, Audit& audit) const {
  for (const auto& [replica, backlog] : backlogs_)
    for (const std::size_t at : backlog.hints) {
      const QuorumWrite& write = ctx.storage().entry<Hint>(kHintLog, at).write;
      audit.holds_timestamp(write.key, write.version, std::nullopt);
    }
}

}  // namespace orrery::cassandra
