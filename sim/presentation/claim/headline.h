// The conditions that come from a run's violations and narration. framing.h declares the headline itself.
#pragma once

#include <memory>

#include "presentation/cards/content_reader.h"

namespace orrery::scene {

// It must follow the patterns' contributors, because it adds only what they leave unsaid.
std::unique_ptr<Contributor> narration_contributor(const RunInput& input);

}  // namespace orrery::scene
