#include "teaching/challenge/sample.h"

#include <algorithm>

#include "teaching/challenge/offers.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// Parts can go on the lines that other parts add, so the designs never end.
constexpr std::size_t kSampleMax = 100;

}  // namespace

Sample sample_of(const Challenge& challenge) {
  Sample sample{{challenge.start_tree}};
  for (std::size_t i = 0; i < std::min(sample.trees.size(), kSampleMax); ++i) {
    const System system = system_from(sample.trees[i]);
    for (const Part& part : challenge.parts)
      for (Choice& offer : offers_of(challenge, system, part)) {
        const auto first = std::ranges::find_if(
            sample.uses, [&](const Sample::Use& use) { return use.part == &part && use.choice.spot == offer.spot; });
        const bool is_new = first == sample.uses.end();
        if (!is_new && first->before != i) continue;
        auto tree = overridden(system.tree, offer.overrides);
        if (!tree || !load_tree(*tree)) continue;
        if (is_new) sample.trees.push_back(*tree);
        sample.uses.push_back({&part, std::move(offer), i, *std::move(tree)});
      }
  }
  return sample;
}

}  // namespace orrery::challenge
