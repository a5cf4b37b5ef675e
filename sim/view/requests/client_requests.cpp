#include "view/requests/client_requests.h"

#include <algorithm>

#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/kit/system_graph.h"
#include "view/record_feed.h"

namespace orrery::requests {

const SystemGraph* system_in(const std::optional<Scenario>& scenario) {
  return scenario && !scenario->groups.empty() ? &system_of(scenario->groups.front().values) : nullptr;
}

ClientRequests::ClientRequests(const run_file::RunFile& file, const SystemGraph* system) {
  if (system != nullptr) stores_ = histories_of_nodes(*system);
  std::map<std::uint32_t, ReadAges> ages;
  std::map<std::uint64_t, std::size_t> open;
  picture::RecordFeed feed(file, {}, {RecordKind::invoked, RecordKind::ok, RecordKind::failed, RecordKind::info});
  feed.read_all([&](const run_file::Event& event) {
    const Record& record = event.record;
    if (index(record.node) >= file.info().nodes.size()) return;
    if (record.kind == RecordKind::invoked) {
      open[operation_key(record)] = all_.size();
      all_.push_back({record});
    } else if (const auto ended = open.extract(operation_key(record))) {
      all_[ended.mapped()].ended = record;
    }
    if (const auto age = ages[store_of(record.node)].follow(record); age && age->versions > 0) stale_[record.id] = *age;
  });
  for (const run_file::StoredViolation& violation : file.violations())
    if (violation.invariant == "linearizability") impossible_.push_back(violation.event);
}

const Access* ClientRequests::find(RecordId event) const {
  const auto found =
      std::ranges::find_if(all_, [&](const Access& one) { return one.invoked.id == event || one.ended.id == event; });
  return found == all_.end() ? nullptr : &*found;
}

std::vector<Access> ClientRequests::history_of(const Access& request) const {
  std::vector<Access> history;
  for (const Access& one : all_) {
    const NameId name = one.invoked.name;
    const bool has_key = one.is_read() ? name == client_history::kGet.id() : name != client_history::kCreate.id();
    if (one.invoked.id == request.invoked.id ||
        (has_key && one.key() == request.key() && store_of(one.invoked.node) == store_of(request.invoked.node)))
      history.push_back(one);
  }
  return history;
}

const ReadAge* ClientRequests::staleness_of(const Access& request) const {
  const auto found = stale_.find(request.ended.id);
  return found == stale_.end() ? nullptr : &found->second;
}

bool ClientRequests::is_impossible(const Access& request) const {
  return std::ranges::count(impossible_, request.ended.id) > 0;
}

}  // namespace orrery::requests
