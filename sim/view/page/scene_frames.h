// Samples the scene for a page: at what matters first, then as densely as the budget allows.
#pragma once

#include <functional>
#include <vector>

#include "view/page/pictures.h"
#include "view/scene/scene.h"
#include "view/timeline_axis.h"

namespace orrery::page {

inline const scene::View kPhoneView{360, 0};

struct SceneSampling {
  Instant begin, end;
  std::vector<scene::View> views = {};          // by ascending width
  std::vector<view::TimeSpan> slow = {};        // played in slow motion; the most important first
  std::function<double(Instant)> watched = {};  // milliseconds of playback up to an instant
  std::size_t bytes = 0;                        // roughly what the samples may add to the page
  bool has_words = false;                       // adds `headlines` and `summaries`
};

// The type SceneFrames of player/types.js.
Json scene_frames_json(scene::Scene& scene, const SceneSampling& sampling, const FrameAt& frame_at, ShapeTable& shapes);

}  // namespace orrery::page
