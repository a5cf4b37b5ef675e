#include "patterns/cqrs/end_to_end.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/data/commit_history.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"

namespace orrery {

namespace {

// A replica records a commit shortly after it has responded, at the latest.
constexpr Duration kCommitGrace = Duration::seconds(1);

std::vector<NodeId> nodes_in(const SystemGraph::Groups& groups) {
  std::vector<NodeId> nodes;
  for (const GroupSpec* group : groups) nodes.insert(nodes.end(), group->nodes.begin(), group->nodes.end());
  return nodes;
}

std::uint64_t change_of(const cqrs::Projected& projected) {
  return CommitHistory::key_of(kNoNode, projected.key, projected.version);
}

}  // namespace

std::unique_ptr<Checker> EndToEnd::make(const CheckedGroup& group) {
  const ParameterValues& values = *group.values;
  if (!values.boolean("projection.idempotent") || values.word("projection.commit") == "before-view") return nullptr;
  const EventPath path(values, group.nodes.size());
  // Outside a scenario, only the name and the claim are wanted.
  if (values.system() == nullptr) return std::make_unique<EndToEnd>(group, path, std::vector<NodeId>());
  const auto is_relay = [](const GroupSpec* carrier) {
    return effect_of(*carrier->kind) == ConsumerRole::Effect::relay;
  };
  if (path.stores.size() != 1 || path.has_publishers || has_outbox_table(*path.stores.front()) ||
      has_independent_instances(*path.stores.front()) || !std::ranges::all_of(path.carriers, is_relay))
    return nullptr;
  SystemGraph::Groups clients;
  for (const GroupSpec& client : path.system->groups()) {
    if (!client.kind->has_operations || routing_of(client) == Routing::own_rule) continue;
    const Reach* store = find_reach(client, *path.stores.front());
    if (store != nullptr && store->is_written_on_success && store->writes_max == 1) clients.push_back(&client);
  }
  return clients.empty() ? nullptr : std::make_unique<EndToEnd>(group, path, nodes_in(clients));
}

EndToEnd::EndToEnd(const CheckedGroup& group, const EventPath& path, std::vector<NodeId> clients)
    : client_nodes_(std::move(clients)),
      clients_(client_nodes_),
      stores_(path.store_nodes()),
      relays_(nodes_in(path.carriers)),
      views_(group.nodes),
      arrivals_(group),
      shown_(group.nodes.size()) {}

std::vector<NodeId> EndToEnd::also_observes() const {
  std::vector<NodeId> nodes = arrivals_.also_observes();
  nodes.insert(nodes.end(), client_nodes_.begin(), client_nodes_.end());
  return nodes;
}

void EndToEnd::on_start(const RunInfo& info) { views_.on_start(info); }

void EndToEnd::on_batch(const RecordBatch& batch) {
  arrivals_.on_batch(batch);
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::event) {
      follow_event(record);
    } else if (record.kind == RecordKind::fault_began || record.kind == RecordKind::crashed) {
      has_fault_struck_ = true;
    } else if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk) {
      if (const auto view = views_.position(record.node)) shown_[*view] = {};
    } else if (clients_.position(record.node)) {
      follow_client(record);
    }
  }
}

void EndToEnd::follow_client(const Record& record) {
  const auto operation = static_cast<std::uint64_t>(record.as<records::OfOperation>().operation);
  if (record.kind == RecordKind::ok && writes_.take(operation)) confirmed_.push_back(record);
  if (record.kind != RecordKind::invoked) return;
  for (const Name other : {client_history::kGet, store_operations::kGetMany, store_operations::kCount})
    if (record.name == other.id()) return;
  // A `create` also changes the store's counter.
  if (record.name != client_history::kCreate.id()) writes_.set(operation, true);
}

void EndToEnd::follow_event(const Record& record) {
  const auto twice = [&](std::string_view verb, std::int64_t entity, std::int64_t version) {
    violate(record, fmt::format("{} {} version {} of entity {} a second time", views_.name(record.node), verb, version,
                                entity));
  };
  if (stores_.position(record.node)) {
    const auto write = reported_write(record);
    if (!write || write->entity < 0 || !clients_.position(write->origin.client)) return;
    const auto operation = static_cast<std::uint64_t>(write->origin.operation);
    const std::uint64_t change = CommitHistory::key_of(kNoNode, write->entity, write->version);
    if (const std::uint64_t* earlier = stored_.find(operation); earlier != nullptr && *earlier != change)
      violate(record, fmt::format("{} stores operation {} of {} a second time", views_.name(record.node), operation,
                                  views_.name(write->origin.client)));
    stored_.set(operation, change);
  } else if (const auto done = consuming::kMessageDone.in(record); done && relays_.position(record.node)) {
    const std::uint64_t by_relay = CommitHistory::key_of(record.node, done->key, done->number);
    if (published_.contains(by_relay) && !has_fault_struck_) twice("publishes", done->key, done->number);
    published_.set(by_relay, true);
    ever_published_.set(CommitHistory::key_of(kNoNode, done->key, done->number), true);
  } else if (const auto view = views_.position(record.node)) {
    if (record.name == cqrs::kRebuildEnded.id()) shown_[*view] = {};
    const bool is_new = record.name == cqrs::kProjected.id();
    if (!is_new && record.name != cqrs::kRecovered.id() && record.name != cqrs::kProjectedAnew.id()) return;
    const auto projected = record.as<cqrs::Projected>();
    if (is_new && shown_[*view].contains(change_of(projected))) twice("shows", projected.key, projected.version);
    if (is_new) shown_[*view].set(change_of(projected), true);
    ever_shown_.set(change_of(projected), true);
  }
}

void EndToEnd::judge(const Record& confirmed, Instant end, bool are_changes_lost) {
  const OperationNumber operation = confirmed.as<records::Completed>().operation;
  const std::uint64_t* change = stored_.find(static_cast<std::uint64_t>(operation));
  if (change != nullptr && ever_shown_.contains(*change)) return exercise();
  if (end - confirmed.time < kCommitGrace || (change != nullptr && !are_changes_lost)) return;
  exercise();
  const bool is_published = change != nullptr && (relays_.size() == 0 || ever_published_.contains(*change));
  const std::string_view missing = change == nullptr ? "stored" : is_published ? "shown" : "published";
  violate(confirmed, fmt::format("operation {} of {} was confirmed but never {}", operation,
                                 views_.name(confirmed.node), missing));
}

void EndToEnd::on_finish(Instant end) {
  arrivals_.on_finish(end);
  end_ = end;
}

void EndToEnd::read(const DataReport& report) {
  arrivals_.read(report);
  // A change that was corrupted on its way counts as processed in the ledger, but is not shown.
  const std::int64_t unshown = std::ranges::count_if(confirmed_, [&](const Record& confirmed) {
    const OperationNumber operation = confirmed.as<records::Completed>().operation;
    const std::uint64_t* change = stored_.find(static_cast<std::uint64_t>(operation));
    return change != nullptr && !ever_shown_.contains(*change);
  });
  const auto account = std::ranges::find(report.accounts, arrivals_.group(), &DataAccount::group);
  const bool is_unexplained = account != report.accounts.end() && unshown > account->acknowledged - account->kept;
  for (const Record& confirmed : confirmed_) judge(confirmed, end_, is_unexplained || !arrivals_.violations().empty());
}

}  // namespace orrery
