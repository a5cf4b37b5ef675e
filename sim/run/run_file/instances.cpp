#include "run/run_file/instances.h"

#include <algorithm>

#include "parts/deployment/deployment_events.h"

namespace orrery::run_file {

namespace {

bool has_process_changed(const RunFile& file, const Record& after, RecordId until) {
  for (const RecordKind kind : {RecordKind::started, RecordKind::restarted, RecordKind::crashed})
    for (const Event& change : file.latest_of(kind, kNoName, after.node, until, 1))
      if (change.record.id > after.id) return true;
  return false;
}

}  // namespace

Instant InstanceState::restart_due() const {
  constexpr std::int64_t kDelayMax = 1'000'000'000'000;  // a damaged file can hold any number
  return began.time +
         Duration::milliseconds(std::clamp<std::int64_t>(deployment::kBackingOff.of(began).delay_ms, 0, kDelayMax));
}

std::string_view phase_text(InstancePhase phase) {
  constexpr std::string_view kTexts[] = {"no instance", "being created", "starting",     "ready",
                                         "not ready",   "crash loop",    "being removed"};
  static_assert(std::size(kTexts) == std::size(deployment::kPhaseEvents));
  return kTexts[static_cast<std::size_t>(phase)];
}

Record latest_event(const RunFile& file, Name name, NodeId node, RecordId until) {
  const std::vector<Event> found = file.latest_of(RecordKind::event, name.id(), node, until, 1);
  return found.empty() ? Record{} : found.front().record;
}

bool is_supervised(const RunFile& file, NodeId node) { return instance_at(file, node, file.last()).has_value(); }

bool is_vacant(const RunFile& file, NodeId node, RecordId until) {
  const RecordId vacated = latest_event(file, deployment::kVacant, node, until).id;
  return vacated != RecordId{} && vacated > latest_event(file, deployment::kPending, node, until).id;
}

bool is_unused(const RunFile& file, NodeId node) {
  return is_vacant(file, node, file.last()) &&
         latest_event(file, deployment::kTerminating, node, file.last()).id == RecordId{};
}

std::size_t used_count(const RunFile& file, const std::vector<NodeId>& nodes) {
  std::size_t count = nodes.size();
  while (count > 1 && is_unused(file, nodes[count - 1])) --count;
  return count;
}

std::vector<NodeId> occupied(const RunFile& file, std::vector<NodeId> nodes, RecordId until) {
  std::erase_if(nodes, [&](NodeId node) { return is_vacant(file, node, until); });
  return nodes;
}

std::optional<InstanceState> instance_at(const RunFile& file, NodeId node, RecordId until) {
  InstanceState state;
  for (const Name& event : deployment::kPhaseEvents) {
    const auto phase = static_cast<InstancePhase>(&event - deployment::kPhaseEvents);
    const Record latest = latest_event(file, event, node, until);
    // An event before the creation belongs to an earlier instance at this node.
    if (latest.id <= state.created) continue;
    if (phase == InstancePhase::pending) {
      state.created = latest.id;
      state.revision = deployment::kPending.of(latest).revision;
    }
    if (phase == InstancePhase::starting) {
      state.restarts = deployment::kStarting.of(latest).restarts;
      state.is_booting = !has_process_changed(file, latest, until);
    }
    if (latest.id < state.began.id) continue;
    state.phase = phase;
    state.began = latest;
  }
  if (state.began.id == RecordId{}) return std::nullopt;
  state.is_booting &= state.phase == InstancePhase::starting || state.phase == InstancePhase::ready ||
                      state.phase == InstancePhase::not_ready;
  return state;
}

std::string_view absence_text(const RunFile& file, NodeId node, RecordId until) {
  const std::optional<InstanceState> state = instance_at(file, node, until);
  if (state && state->is_booting) return phase_text(InstancePhase::starting);
  if (!state || state->phase == InstancePhase::ready || state->phase == InstancePhase::not_ready) return "down";
  return phase_text(state->phase);
}

}  // namespace orrery::run_file
