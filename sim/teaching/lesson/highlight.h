// Marks the shapes of a diagram that a step highlights.
#pragma once

#include <vector>

#include "teaching/lesson/lesson.h"
#include "view/picture.h"

namespace orrery::lesson {

// Outlines to draw on top of the diagram.
std::vector<picture::Shape> outlines(const picture::Diagram& diagram, const Highlight& highlight, const RunInfo& info);

}  // namespace orrery::lesson
