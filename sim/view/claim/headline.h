// The conditions that come from a run's findings and narration. framing.h declares the headline itself.
#pragma once

#include <memory>

#include "view/cards/content_reader.h"

namespace orrery::scene {

// These must follow the patterns' contributors, because they add only what those leave unsaid.
std::unique_ptr<Contributor> finding_cards(const RunInput& input);
std::unique_ptr<Contributor> narration_contributor(const RunInput& input);

}  // namespace orrery::scene
