// The questions of a lesson in Moodle's GIFT format.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "teaching/lesson/lesson.h"

namespace orrery {

struct Gift {
  std::string text;
  std::size_t questions = 0;
  std::vector<std::string> left_out;  // "LINE: why"
};

// `instances` is one lesson at one or more seeds. The lesson is a category. With several seeds, each question is a
// category within it that holds its distinct instances, from which a quiz can draw one at random.
Gift lesson_gift(std::span<const lesson::Lesson> instances, const std::string& category);

}  // namespace orrery
