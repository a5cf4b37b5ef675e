// What a group of Raft servers promises about its leader.
#pragma once

#include "parts/kit/node_kind.h"
#include "parts/raft/log_events.h"

namespace orrery {

// The first timeout detects the failure, and the second one allows for a split vote.
inline std::optional<LeaderRole> raft_leadership(const GroupSpec& group) {
  const ParameterValues& values = group.values;
  const Duration round = values.duration_range("election_timeout").high +
                         (values.has("ranked_election") ? values.duration("ranked_election") : Duration());
  const Duration activation = Duration::from_seconds(values.distribution("activation_time").mean());
  const Duration silence = std::max(values.duration("member_timeout"), values.duration("sync_source.fetch_timeout"));
  const bool is_one_set = replica_set_nodes(group) == group.nodes.size();
  return LeaderRole{.election = 2 * round + activation + silence,
                    .role = is_one_set ? "leader" : "leader in a replica set",
                    .members_told = is_one_set ? replicated_log::kConfigurationAdopted.name : Name()};
}

}  // namespace orrery
