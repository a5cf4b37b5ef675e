// The edit that goes with a change of a shipped scenario. Its demonstrations, its `accept` and the words of its
// `result` describe only the original, so the window and the page take them out of the text. `orrery run` then judges
// that text as they do.
#pragma once

#include <string>

#include "scenario/loader.h"

namespace orrery::view {

// The text to run and to save in place of `source.text`, given that it runs with the overrides of `options`. A comment
// at its end lists what was taken out, and a text with that comment is not edited again. The edit is undone if nothing
// else differs from the original. What the user has written stays, and so does a text that is invalid or not shipped.
std::string withOriginalSetAside(const ScenarioText& source, const LoadOptions& options = {});

// That edit of the shipped scenario itself, for a new system that starts from it.
std::string withOriginalTakenOut(const ScenarioText& original);

// The text with that comment and nothing taken out, for a change that is about the expectations of the original.
std::string withOriginalKept(const std::string& text);

// Whether the comment of the text lists anything.
bool hasOriginalSetAside(const std::string& text);

}  // namespace orrery::view
