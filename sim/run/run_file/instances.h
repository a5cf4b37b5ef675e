// The instances of supervised groups at one event of a run. The cost of a query does not grow with the run, and each
// may throw SqliteError.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "parts/deployment/phase.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

using InstancePhase = deployment::Phase;

struct InstanceState {
  InstancePhase phase = InstancePhase::vacant;
  Record began = {};   // the event that began the phase
  RecordId created{};  // 0 if the instance has existed from the start
  std::int64_t revision = 1, restarts = 0;
  bool is_booting = false;  // its process does not accept connections yet; without a readiness probe, it can be `ready`

  // The end of the phase `backing_off`.
  Instant restart_due() const;
};

// "starting", "crash loop"
std::string_view phase_text(InstancePhase phase);

// The node's latest domain event of this name. Its id is 0 if there is none.
Record latest_event(const RunFile& file, Name name, NodeId node, RecordId until);

bool is_supervised(const RunFile& file, NodeId node);
bool is_vacant(const RunFile& file, NodeId node, RecordId until);
// The node has been vacant throughout the recording.
bool is_unused(const RunFile& file, NodeId node);
// The number of a group's nodes up to the last one that has had an instance.
std::size_t used_count(const RunFile& file, const std::vector<NodeId>& nodes);
// Those that are not vacant.
std::vector<NodeId> occupied(const RunFile& file, std::vector<NodeId> nodes, RecordId until);
// Nothing if the node has no supervisor.
std::optional<InstanceState> instance_at(const RunFile& file, NodeId node, RecordId until);
// Why the node's process does not run: "down", unless its phase explains it.
std::string_view absence_text(const RunFile& file, NodeId node, RecordId until);

}  // namespace orrery::run_file
