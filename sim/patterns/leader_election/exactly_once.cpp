#include "patterns/leader_election/exactly_once.h"

#include <algorithm>
#include <utility>

#include "kit/client_records.h"
#include "patterns/leader_election/log_events.h"

namespace orrery {

ExactlyOnce::ExactlyOnce(std::vector<NodeId> servers, std::vector<NodeId> clients, const SystemGraph* system)
    : servers_(std::move(servers)), clients_(std::move(clients)), open_(clients_.size()) {
  if (system != nullptr) executed_.set_system(*system);
}

std::string ExactlyOnce::claim() const {
  return "A Raft cluster never executes a client request twice, and acknowledges a request only after executing it "
         "(Raft paper, section 8)";
}

void ExactlyOnce::on_start(const RunInfo& info) {
  servers_.on_start(info);
  clients_.on_start(info);
}

void ExactlyOnce::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    // Whatever one handler does has one cause: the next cause says that it is over.
    if (pending_ && record.cause != pending_->applied.cause) judge();
    switch (record.kind) {
      case RecordKind::event:
        if (servers_.position(record.node)) take_server(record);
        break;
      case RecordKind::invoked:
      case RecordKind::ok:
      case RecordKind::failed:
      case RecordKind::info:
      case RecordKind::crashed:
        if (const auto client = clients_.position(record.node)) take_client(record, *client);
        break;
      default: break;
    }
  }
}

void ExactlyOnce::on_finish(Instant) { judge(); }

void ExactlyOnce::take_server(const Record& record) {
  if (record.name == replicated_log::kEntryApplied.id()) {
    judge();
    if (record.peer != kNoNode) pending_ = Pending{record, {record.peer, record.b}};
  } else if (record.name == replicated_log::kDuplicateSkipped.id()) {
    if (pending_ && pending_->applied.a != record.a) judge();
    if (!pending_) pending_ = Pending{record, {record.peer, record.b}};
    pending_->applied = record;
    pending_->is_skipped = true;
    judge();
  } else if (pending_ && record.name == replicated_log::kEntryKeyed.id()) {
    pending_->request = {kNoNode, record.b};
  } else if (pending_ && record.name == replicated_log::kEntryRefused.id()) {
    pending_->is_refused = true;
  }
}

void ExactlyOnce::judge() {
  if (!pending_) return;
  const auto [applied, request, is_skipped, is_refused] = *std::exchange(pending_, std::nullopt);
  exercise();
  if (is_refused) return;
  const Request operation{applied.peer, applied.b};
  std::int64_t& latest = latest_[applied.peer];
  latest = std::max(latest, applied.b);
  if (is_skipped) {
    const auto effect = effects_.find(request);
    if (effect != effects_.end() && effect->second < applied.a) return;
    // A later request has told the session that the client gave this one up. An acknowledgement is judged by itself.
    if (effect == effects_.end() && applied.b < latest) return;
    return violate(applied, servers_.name(applied.node) + " skips " + text(operation) + " at entry " +
                                std::to_string(applied.a) + " as a duplicate, although no earlier entry executed it");
  }
  const auto [known, is_new] = effects_.try_emplace(request, applied.a);
  // A read may come under several keys, such as a shadow request and then the user's own.
  if (request == operation && only_keyed_.erase(operation) > 0 && !is_update(operation)) known->second = applied.a;
  std::int64_t effect = known->second;
  if (request != operation) {
    const auto [earliest, is_first] = effects_.try_emplace(operation, applied.a);
    if (is_first) only_keyed_.insert(operation);
    const std::int64_t first = earliest->second;
    if (is_new && is_update(operation) &&
        executed_.is_duplicate(applied.node, {applied.peer, applied.b}, request.number))
      effect = first;
  }
  if (effect == applied.a) return;
  violate(applied, servers_.name(applied.node) + " executes " + text(operation) + " at entry " +
                       std::to_string(applied.a) + ", although entry " + std::to_string(effect) +
                       " already executed it");
}

// Remembered from its first execution, because a duplicate may come after the operation has ended.
bool ExactlyOnce::is_update(const Request& operation) {
  const auto number = static_cast<std::uint64_t>(operation.number);
  if (const auto client = clients_.position(operation.client)) {
    const auto open = open_[*client].find(operation.number);
    if (open != open_[*client].end() && open->second) updates_.set(number, true);
  }
  return updates_.contains(number);
}

void ExactlyOnce::take_client(const Record& record, std::size_t client) {
  std::map<std::int64_t, bool>& open = open_[client];
  if (record.kind == RecordKind::crashed) {
    open.clear();
    return;
  }
  if (record.kind == RecordKind::invoked) {
    open.emplace(record.a, record.name != client_history::kGet.id());
    return;
  }
  const auto ended = open.extract(record.a);
  if (record.kind != RecordKind::ok || ended.empty() || !ended.mapped()) return;
  judge();
  exercise();
  const Request request{record.node, record.a};
  if (effects_.contains(request)) return;
  violate(record, text(request) + " is acknowledged, although no server has executed it");
}

std::string ExactlyOnce::text(const Request& request) const {
  return "request " + std::to_string(request.number) + " of " + clients_.name(request.client);
}

}  // namespace orrery
