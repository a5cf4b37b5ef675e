#include "run/ledger/book.h"

#include <fmt/format.h>

#include "parts/kit/story_clock.h"

namespace orrery::ledger {

DataAnomaly* count_anomaly(std::vector<DataAnomaly>& anomalies, Anomaly anomaly, Instant time,
                           const std::string& involves) {
  auto known = std::ranges::lower_bound(anomalies, anomaly, std::greater(), &DataAnomaly::anomaly);
  while (known != anomalies.end() && known->anomaly == anomaly && known->involves != involves) ++known;
  if (known == anomalies.end() || known->anomaly != anomaly) known = anomalies.insert(known, {{}, anomaly});
  if (++known->count > 1 && known->time <= time) return nullptr;
  *known = {{.place = {}, .count = known->count, .time = time, .involves = involves}, anomaly};
  return &*known;
}

Book::Book(const SystemGraph& system) : topology(system) {
  for (const GroupSpec& group : system.groups()) {
    const bool is_consumer = topology.of(group.nodes.front()).source != nullptr;
    accounts.push_back({group.name, is_program(*group.kind)               ? "program"
                                    : is_consumer                         ? "consumer"
                                    : Topology::store_of(group) == &group ? "store"
                                                                          : "service"});
    nodes.resize(nodes.size() + group.nodes.size());
  }
  first_kept.resize(accounts.size());
}

bool Book::is_written(const Entry& entry, const GroupSpec& server) const {
  return std::ranges::any_of(entry.applications, [&](const Application& application) {
    return find_reach(server, *topology[application.account].group) != nullptr;
  });
}

Entry& Book::add_entry(NodeId client, const Write& write) {
  const std::uint32_t slot = entries.acquire();
  slots.set(static_cast<std::uint64_t>(write.operation), slot);
  Entry& entry = entries[slot];
  entry.write = write;
  entry.cause = {};
  entry.client = client;
  entry.state = Entry::State::open;
  entry.moved = write.invoked;
  entry.dual_writer = kNoNode;
  entry.has_written_in_step = false;
  entry.unsettled = entry.holds = 0;
  entry.applications.clear();
  entry.obligations.clear();
  entry.events.clear();
  entry.unwritten.clear();
  return entry;
}

bool Book::is_news(std::uint32_t account, std::uint32_t history, const StoredEvent& event) {
  const std::uint64_t row = std::uint64_t{account} << 32 | history;
  if (const std::uint32_t* depth = depths.find(row); depth != nullptr && *depth >= depth_of(event.lineage))
    return false;
  depths.set(row, depth_of(event.lineage));
  return true;
}

Entry* Book::reopen(const StoredEvent& copy, Application application, Instant now, RecordId record) {
  const NodeId client = copy.origin.client;
  if (!topology.has(client) || !nodes[index(client)].has_written) return nullptr;
  Entry& entry = add_entry(client, {copy.origin.operation, copy.what.id(), kNoNode, copy.key, now, now, record});
  entry.state = Entry::State::acknowledged;
  application.is_counted = true;
  entry.applications.push_back(std::move(application));
  return &entry;
}

bool Book::holds(const Application& application) const {
  if (application.timestamp != 0) return application.is_confirmed;
  return !application.place || keys.all[application.history].holding_at(*application.place) != Holding::lost;
}

void Book::count_unacknowledged(const Entry& entry) {
  for (auto one = entry.applications.begin(); one != entry.applications.end(); ++one) {
    if (std::ranges::find(entry.applications, one->account, &Application::account) != one) continue;
    if (one->place || one->is_confirmed)
      ++accounts[one->account].unacknowledged;
    else if (one->timestamp != 0)
      ++accounts[one->account].unconfirmed;
  }
}

DataAnomaly* Book::add_damage(std::uint32_t account, Anomaly anomaly, const std::string& involves, const Write& write,
                              const Record& act) {
  DataAnomaly* first = count_anomaly(accounts[account].anomalies, anomaly, act.time, involves);
  if (first == nullptr) return nullptr;
  first->place = accounts[account].group;
  first->operation = write.operation;
  first->key = write.key;
  first->record = act.id;
  first->is_dated = true;
  return first;
}

DataAnomaly* Book::add_anomaly(std::uint32_t account, Anomaly anomaly, const Write& write, const Record& act,
                               const RunInfo& info) {
  DataAnomaly* first = add_damage(account, anomaly, {}, write, act);
  if (first == nullptr) return nullptr;
  first->is_chosen = true;
  const std::string_view happened = anomaly == Anomaly::ignored     ? "failed and ignored by"
                                    : anomaly == Anomaly::set_aside ? "set aside by"
                                    : anomaly == Anomaly::repeated  ? "applied again by"
                                    : anomaly == Anomaly::refused   ? "refused in a call of"
                                                                    : "undone by another saga in";
  first->text = fmt::format("operation {} on key {}, {} {} at {}", write.operation, write.key, happened,
                            info.nodes[index(act.node)].name, kTurnClock.text(act.time));
  return first;
}

}  // namespace orrery::ledger
