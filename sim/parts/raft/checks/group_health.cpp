#include "parts/raft/checks/group_health.h"

#include <algorithm>
#include <bit>

#include "engine/faults/fault.h"
#include "parts/election/election_events.h"
#include "parts/raft/log_events.h"

namespace orrery {

namespace {

// As many members as an adopted configuration can name (Configuration::positions_in).
constexpr std::size_t kPositions = 63;
constexpr std::uint64_t kEveryPosition = (std::uint64_t{1} << kPositions) - 1;

bool may_come_between(NameId verb) {
  const FaultVerb* known = find_general_verb(verb);
  return known != nullptr && known->disturbs;
}

bool is_majority(std::uint64_t servers, std::uint64_t members) {
  return 2 * std::popcount(servers & members) > std::popcount(members);
}

}  // namespace

GroupHealth::GroupHealth(std::size_t servers) : servers_(servers) {
  if (are_members_told())
    for (Server& server : servers_) server.members = where([](const Server&) { return true; });
  terms_[0].servers = servers;
}

GroupHealth::Effect GroupHealth::take(const Record& record, const CheckedNodes& nodes, const RecordBatch& batch) {
  switch (record.kind) {
    case RecordKind::fault_began:
    case RecordKind::fault_ended: return take_fault(record, batch);
    case RecordKind::event:
      if (record.name != replicated_log::kConfigurationAdopted.id()) return Effect::none;
      break;
    case RecordKind::state:
    case RecordKind::started:
    case RecordKind::restarted:
    case RecordKind::crashed:
    case RecordKind::paused:
    case RecordKind::resumed:
    case RecordKind::ordered: break;
    default: return Effect::none;
  }
  const auto position = nodes.position(record.node);
  if (!position) return Effect::none;
  Server& server = servers_[*position];
  count(server, -std::size_t{1});
  const Effect effect = change(record, server);
  count(server, 1);
  if (effect == Effect::disturbs) find_connected_majority();
  return effect;
}

void GroupHealth::count(const Server& server, std::size_t by) {
  if (server.is_able()) able_ += by;
  const auto term = terms_.try_emplace(server.term).first;
  term->second.servers += by;
  if (server.is_able() && server.is_leader) term->second.leaders += by;
  if (term->second.servers == 0) terms_.erase(term);
}

GroupHealth::Effect GroupHealth::change(const Record& record, Server& server) {
  switch (record.kind) {
    case RecordKind::state: return take_field(record, server);
    case RecordKind::started:
    case RecordKind::restarted: server.is_up = true; break;
    // A process that ends is no longer paused.
    case RecordKind::crashed: server = {.members = server.members}; break;
    case RecordKind::paused: server.is_paused = true; break;
    case RecordKind::resumed: server.is_paused = false; break;
    case RecordKind::event: take_members(record, server); break;
    default: break;
  }
  return Effect::disturbs;
}

void GroupHealth::take_members(const Record& record, Server& server) {
  const auto adopted = replicated_log::kConfigurationAdopted.of(record);
  const auto members = static_cast<std::uint64_t>(adopted.members);
  const bool is_first = adopted.index == 0;
  if (are_members_told())
    server.members = members;
  else if (!is_first || members != kEveryPosition)
    are_members_known_ = false;
}

GroupHealth::Effect GroupHealth::take_fault(const Record& record, const RecordBatch& batch) {
  if (!may_come_between(record.as<records::Fault>().verb)) return Effect::none;
  if (active_faults_.empty() && record.time >= calm_from_) disturbed_since_ = record.time;
  int& active = active_faults_[record.name];
  active += record.kind == RecordKind::fault_began ? 1 : -1;
  if (active <= 0) active_faults_.erase(record.name);
  if (record.kind == RecordKind::fault_ended) calm_from_ = record.time + (record.time - disturbed_since_);
  cuts_.follow(record, batch);
  find_connected_majority();
  return Effect::disturbs;
}

GroupHealth::Effect GroupHealth::take_field(const Record& record, Server& server) {
  if (record.name == election::kRole.id()) {
    server.is_leader = record.as<records::State>().value == election::kLeader.value();
    return Effect::changes;
  }
  if (record.name == election::kTerm.id()) {
    server.term = record.as<records::State>().value;
    return Effect::changes;
  }
  return Effect::none;
}

bool GroupHealth::are_members_told() const { return servers_.size() <= kPositions; }

template <class Holds>
std::uint64_t GroupHealth::where(Holds holds) const {
  std::uint64_t servers = 0;
  for (std::size_t i = 0; i < servers_.size(); ++i)
    if (holds(servers_[i])) servers |= std::uint64_t{1} << i;
  return servers;
}

// During a membership change the servers disagree about what a majority is, and there is none.
void GroupHealth::find_connected_majority() {
  connected_ = 0;
  std::size_t faults = 0;
  for (const auto& [name, active] : active_faults_) faults += static_cast<std::size_t>(active);
  const auto first = std::ranges::find_if(servers_, &Server::is_able);
  if (faults == 0 || faults != cuts_.size() || first == servers_.end()) return;
  const std::uint64_t members = first->members;
  if (std::ranges::any_of(servers_, [&](const Server& server) { return server.is_up && server.members != members; }))
    return;
  const std::uint64_t able = where([](const Server& server) { return server.is_able(); });
  connected_ = cuts_.in_connected_set(able & members, std::popcount(members) / 2 + 1);
}

bool GroupHealth::has_leader() const {
  if (!are_members_told())
    return std::any_of(terms_.begin(), terms_.end(), [&](const auto& term) {
      return term.second.leaders > 0 && 2 * term.second.servers > servers_.size();
    });
  return std::any_of(servers_.begin(), servers_.end(), [&](const Server& leader) {
    return leader.is_leader && leader.is_able() &&
           is_majority(where([&](const Server& server) { return server.term == leader.term; }), leader.members);
  });
}

bool GroupHealth::is_able() const {
  if (!active_faults_.empty()) return connected_ != 0;
  if (!are_members_known_) return false;
  if (!are_members_told()) return 2 * able_ > servers_.size();
  const std::uint64_t able = where([](const Server& server) { return server.is_able(); });
  return able != 0 && std::all_of(servers_.begin(), servers_.end(), [&](const Server& server) {
           return !server.is_up || is_majority(able, server.members);
         });
}

}  // namespace orrery
