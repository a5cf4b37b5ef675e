// What a run's page always shows: the scene with its headline, and the claim as the timeline.
#pragma once

#include <span>
#include <vector>

#include "view/claim/claim.h"
#include "view/page/pace.h"
#include "view/scene/scene.h"

namespace orrery::page {

// For each run its own claim, then those of the page's other runs of its scenario. None if it cannot be read.
std::vector<std::vector<scene::Claim>> claims_of(std::span<const Source> all);

// The members `scene` and `timeline` of the type Run in player/types.js.
Json run_scene_json(const Source& source, const Pace& pace, ShapeTable& shapes);
Json timeline_json(const Source& source, std::span<const scene::Claim> claims, ShapeTable& shapes);
// The timeline at these times and widths, both ascending.
Json timeline_json(const Source& source, std::span<const scene::Claim> claims, const std::vector<Instant>& times,
                   const std::vector<double>& widths, ShapeTable& shapes);
// A shape around the card or dot of each node; -1 for a hidden node.
Json node_outlines(scene::Scene& scene, const scene::View& view, ShapeTable& shapes);

}  // namespace orrery::page
