// What the pages of a course share.
#pragma once

#include <string>
#include <string_view>

#include "base/text/slug.h"
#include "scenario/reference/entry.h"
#include "teaching/lesson/catalog.h"

namespace orrery::page {

// Puts a title, which is plain text, and markup into the HTML of player/lesson.
std::string filled_page(std::string_view html, std::string_view title, std::string_view markup);

// The glossary's definitions of a term in a lesson, and the id of a term in the course's glossary.
reference::Entries definitions_of(std::string_view term, const lesson::Entry& lesson);
inline std::string anchor_of(const reference::Entry& term) { return slug_of(term.name); }

}  // namespace orrery::page
