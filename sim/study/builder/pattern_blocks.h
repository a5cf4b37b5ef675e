// The palette's patterns: the moves of the catalogue and the redesigns, and the places where each fits.
#pragma once

#include <functional>
#include <optional>

#include "parts/kit/pattern.h"
#include "study/builder/blocks.h"

namespace orrery::builder {

// Those that have a tile.
std::vector<Block> mainPatternBlocks();
// All of them. One that solves several problems is listed under each.
std::vector<std::pair<std::string_view, std::vector<Block>>> patternsByProblem();

// The working system that shows a pattern.
Block starterOf(const Pattern& pattern);
std::optional<Block> starterOf(const Block& pattern);

struct PatternChoice {
  std::string group;  // where it goes; of a call, the caller
  std::string text;   // "a circuit breaker on web → stock"
  std::string note;   // sentences for when it has been applied
  std::function<EditedText(const SystemBuilder&)> apply;
  std::string target = {};             // of a call
  std::optional<Instant> begins = {};  // of a fault
  std::string whyAlone = {};           // sentences, if this is only a substitute
  std::string node = {};               // of a fault that strikes one instance
};
// At least one, or else sentences that say why there is none.
using PatternChoices = tl::expected<std::vector<PatternChoice>, std::string>;

PatternChoices choicesFor(const SystemBuilder& system, const Block& pattern);

}  // namespace orrery::builder
