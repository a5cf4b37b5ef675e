// Divides the rejections of a breaker between the faults that keep it open.
#pragma once

#include <span>

#include "run/findings/encounters.h"
#include "run/findings/requests.h"

namespace orrery::findings {

// Each rejection arrives with the blame of the failure before it. Which call failed last is chance, so it leaves with
// the blame of the heaviest fault among all that failed calls of the same breaker in this burst.
void assign_rejections(std::span<const Case> burst, std::span<Blame> blames, const SystemGraph& system);

}  // namespace orrery::findings
