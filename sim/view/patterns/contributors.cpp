// The table of what the patterns add to the scene.
#include "view/cards/content_reader.h"
#include "view/claim/headline.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/event_cards.h"
#include "view/patterns/replicas/replica_cards.h"

namespace orrery::scene {

std::vector<std::unique_ptr<Contributor>> pattern_contributors([[maybe_unused]] const RunInput& input) {
  std::vector<std::unique_ptr<Contributor>> all;
  // Calls.
  all.push_back(breaker_cards(input));
  all.push_back(migration_cards(input));
  all.push_back(ambassador_cards(input));
  all.push_back(policy_cards(input));

  // Leaders, replicas and shards. Each group reads the run for itself, and among very many its cards have no room.
  constexpr std::size_t kModelledGroupsMax = 32;
  for (const auto make : {replicas::raft_cards, replicas::database_cards, replicas::shard_cards,
                          replicas::candidate_cards, replicas::config_cards, replicas::quorum_cards})
    for (const GroupSpec& group : input.system.groups())
      if (input.system.groups().size() <= kModelledGroupsMax) all.push_back(make(input, group));

  // Events.
  all.push_back(events::make_contributor(input));

  all.push_back(setting_cards(input));
  all.push_back(request_path(input));
  std::erase(all, nullptr);
  all.push_back(finding_cards(input));
  all.push_back(narration_contributor(input));
  return all;
}

}  // namespace orrery::scene
