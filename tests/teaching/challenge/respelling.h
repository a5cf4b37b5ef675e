// Writes a design in another way, at random. It shares no code with the normal form: the loader decides whether a
// rewritten tree still has the same settings.
#pragma once

#include <string>

#include "base/core/random.h"
#include "base/core/time.h"
#include "scenario/document/yaml_tree.h"

namespace orrery::challenge {

// Changes units, spaces, defaults, short and long forms, aliases, anchors, the order of keys, quotes and the style.
std::string respelt(const YamlNode& design, RandomStream& random);

// Of the start of a run. Empty if the text is no valid scenario.
std::string fingerprint_of(const std::string& text, Duration length = Duration::seconds(3));

}  // namespace orrery::challenge
