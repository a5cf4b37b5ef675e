// The table of what the patterns add to the scene.
#include "presentation/cards/content_reader.h"
#include "presentation/patterns/event_cards.h"

namespace orrery::scene {

std::vector<std::unique_ptr<Contributor>> pattern_contributors([[maybe_unused]] const RunInput& input) {
  std::vector<std::unique_ptr<Contributor>> all;
  // Calls.

  // Leaders, replicas and shards.

  // Events.
  all.push_back(events::make_contributor(input));

  std::erase(all, nullptr);
  return all;
}

}  // namespace orrery::scene
