// Appends a step to the text of a lesson file, and keeps the rest of the text as it is. Without Qt.
#pragma once

#include <string>
#include <vector>

#include "run/run_file/run_file.h"
#include "scenario/document/yaml_edit.h"

namespace orrery::gui {

// A moment of a run as a lesson's step. Empty members are left out.
struct MomentStep {
  std::string title = {}, say = {}, notes = {};  // plain text
  std::string scenario = {};                     // as the lesson names it
  std::string stop = {};                         // flow YAML
  std::string diagram = {}, panel = {};          // no diagram: the stage
  std::string node = {}, label = {};             // highlighted
  std::string event = {};                        // highlighted; flow YAML
};

// The run is written in place, with the variant, seed, settings and added faults of `head`. A blank text becomes a new
// lesson with this title.
EditedText withLessonStep(const std::string& text, const std::string& title, const run_file::Head& head,
                          const MomentStep& step);

}  // namespace orrery::gui
