// A lesson as one offline page, and the index and glossary of a course of such pages.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/lesson/catalog.h"
#include "teaching/lesson/lesson.h"

namespace orrery {

inline constexpr std::size_t kLessonPageBytes = 3'000'000;
inline constexpr const char* kCourseIndex = "index.html";
inline constexpr const char* kCourseGlossary = "glossary.html";

struct CoursePage {
  lesson::Entry entry;
  std::string file = {};  // its name in the course's folder, which needs no escaping; empty for a single page
  std::vector<std::string> terms = {};
};

// Gives each lesson a file name of its own.
std::vector<CoursePage> course_pages(std::span<const lesson::Entry> lessons);

// `folder` holds the lesson's run files. `next` is the following lesson of a folder, or null. Detail is reduced until
// the page is under kLessonPageBytes, which fails only if the pictures at the stops alone are larger. The error is one
// line. May throw SqliteError. `site` makes the lesson live; it is a Site of player/lesson/types.js.
tl::expected<std::string, std::string> lesson_page(const lesson::Lesson& lesson, const std::string& folder,
                                                   const CoursePage& place, const CoursePage* next,
                                                   const nlohmann::json* site = nullptr);

std::string course_index(std::span<const CoursePage> pages);
std::string course_glossary(std::span<const CoursePage> pages);

}  // namespace orrery
