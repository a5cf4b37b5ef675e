// The results of the shipped experiments, which both start screens show without running anything. They are in the
// library's results.json, which tests/published generates from the committed reports.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "view/picture.h"

namespace orrery::scene {

struct RecordedBatch {
  struct Figure {
    double value = 0;  // in the measure's base unit; not negative
    std::string text = {};
  };
  struct Level {
    std::string name;
    Figure simulated;
    std::optional<Figure> published = {};
  };

  std::string name;     // "experiments/jitter"
  std::string measure;  // what the levels' figures are
  std::string outcome;  // "Published values met: 7 of 9"
  std::vector<Level> levels = {};
  // A row for each published value: level, statistic, published, simulated, tolerance and result.
  std::vector<std::vector<std::string>> table = {};
};

// Those with the most levels come first. Empty if the text is malformed.
std::vector<RecordedBatch> parse_recorded_batches(std::string_view json);
const std::vector<RecordedBatch>& recorded_batches();

// A bar for each level, and a diamond at its published value. It has the size of a thumbnail.
picture::Diagram batch_picture(const RecordedBatch& batch);

}  // namespace orrery::scene
