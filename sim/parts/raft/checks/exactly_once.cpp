#include "parts/raft/checks/exactly_once.h"

#include <algorithm>
#include <utility>

#include "parts/kit/client_records.h"
#include "parts/raft/log_events.h"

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
  if (const auto applied = replicated_log::kEntryApplied.in(record)) {
    judge();
    if (applied->client != kNoNode) pending_ = Pending{record, {applied->client, applied->request}};
  } else if (const auto skipped = replicated_log::kDuplicateSkipped.in(record)) {
    if (pending_ && pending_->applied.as<replicated_log::RequestEntry>().index != skipped->index) judge();
    if (!pending_) pending_ = Pending{record, {skipped->client, skipped->request}};
    pending_->applied = record;
    pending_->is_skipped = true;
    judge();
  } else if (pending_ && record.name == replicated_log::kEntryKeyed.id()) {
    pending_->request = {kNoNode, replicated_log::kEntryKeyed.of(record).idempotency_key};
  } else if (pending_ && record.name == replicated_log::kEntryRefused.id()) {
    pending_->is_refused = true;
  }
}

void ExactlyOnce::judge() {
  if (!pending_) return;
  const auto [applied, request, is_skipped, is_refused] = *std::exchange(pending_, std::nullopt);
  exercise();
  if (is_refused) return;
  const auto entry = applied.as<replicated_log::RequestEntry>();
  const Request operation{entry.client, entry.request};
  std::int64_t& latest = latest_[entry.client];
  latest = std::max(latest, entry.request);
  const auto known = effects_.find(request.key());
  if (is_skipped) {
    if (known && known->front() < entry.index) return;
    // A later request has told the session that the client gave this one up. An acknowledgement is judged by itself.
    if (!known && entry.request < latest) return;
    return violate(applied, servers_.name(applied.node) + " skips " + text(operation) + " at entry " +
                                std::to_string(entry.index) +
                                " as a duplicate, although no earlier entry executed it");
  }
  std::int64_t effect = known ? known->front() : entry.index;
  // A read may come under several keys, such as a shadow request and then the user's own.
  const bool was_only_keyed = known && known->back() == 1;
  if (was_only_keyed && !is_update(operation)) effect = entry.index;
  if (!known || was_only_keyed) effects_.set(request.key(), {effect, 0});
  if (request != operation) {
    const auto earliest = effects_.find(operation.key());
    if (!earliest) effects_.set(operation.key(), {entry.index, 1});
    const std::int64_t first = earliest ? earliest->front() : entry.index;
    if (!known && is_update(operation) &&
        executed_.is_duplicate(applied.node, {entry.client, entry.request}, request.number))
      effect = first;
  }
  if (effect == entry.index) return;
  violate(applied, servers_.name(applied.node) + " executes " + text(operation) + " at entry " +
                       std::to_string(entry.index) + ", although entry " + std::to_string(effect) +
                       " already executed it");
}

// Remembered from its first execution, because a duplicate may come after the operation has ended.
bool ExactlyOnce::is_update(const Request& operation) {
  if (const auto client = clients_.position(operation.client)) {
    const auto open = open_[*client].find(operation.number);
    if (open != open_[*client].end() && open->second) updates_.set({operation.number});
  }
  return updates_.find({operation.number}).has_value();
}

void ExactlyOnce::take_client(const Record& record, std::size_t client) {
  std::map<std::int64_t, bool>& open = open_[client];
  if (record.kind == RecordKind::crashed) {
    open.clear();
    return;
  }
  const std::int64_t operation = record.as<records::OfOperation>().operation;
  if (record.kind == RecordKind::invoked) {
    open.emplace(operation, record.name != client_history::kGet.id());
    return;
  }
  const auto ended = open.extract(operation);
  if (record.kind != RecordKind::ok || ended.empty() || !ended.mapped()) return;
  judge();
  exercise();
  const Request request{record.node, operation};
  if (effects_.find(request.key())) return;
  violate(record, text(request) + " is acknowledged, although no server has executed it");
}

std::string ExactlyOnce::text(const Request& request) const {
  return "request " + std::to_string(request.number) + " of " + clients_.name(request.client);
}

}  // namespace orrery
