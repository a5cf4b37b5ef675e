#include "run/run_file/system_state.h"

#include <algorithm>

#include "parts/deployment/phase.h"

namespace orrery::run_file {

const ShownField* NodeState::field(NameId name) const {
  const auto found =
      std::find_if(fields.begin(), fields.end(), [&](const ShownField& one) { return one.name == name; });
  return found == fields.end() ? nullptr : &*found;
}

void SystemState::apply(const Record& record) {
  if (record.kind == RecordKind::timer_fired) timers.erase(record.as<records::TimerFired>().number);
  if (record.node == kNoNode || is_traffic(record.kind)) return;
  NodeState& node = nodes[index(record.node)];
  switch (record.kind) {
    case RecordKind::started:
    case RecordKind::restarted:
      node.up = true;
      node.since = record.time;
      break;
    case RecordKind::crashed:
      node = {false, false, record.time, {}};
      timers.erase_of(record.node);
      break;
    case RecordKind::event:
      if (!deployment::changes_vacancy(record.name)) break;
      node.vacant = record.name == deployment::kVacant.id();
      node.since = node.vacant ? Instant() : record.time;  // a keyframe has no row for a vacant node
      break;
    case RecordKind::paused: node.paused = true; break;
    case RecordKind::resumed: node.paused = false; break;
    case RecordKind::state: {
      const auto state = record.as<records::State>();
      const ShownField shown{record.name, state.value, state.type, record.id, record.time};
      const auto known = std::find_if(node.fields.begin(), node.fields.end(),
                                      [&](const ShownField& one) { return one.name == record.name; });
      if (known == node.fields.end())
        node.fields.push_back(shown);
      else
        *known = shown;
      break;
    }
    default: break;
  }
}

void SystemState::apply(const TimerChange& change, Instant when) {
  if (change.replaces) timers.erase(*change.replaces);
  if (!change.due) {
    timers.erase(change.number);
    return;
  }
  // A change of the node's drift moves a timer that was set before.
  timers.set(change.number, {change.node, change.name, when, *change.due});
}

}  // namespace orrery::run_file
