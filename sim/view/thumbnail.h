// A run in a small picture: the system at its decisive moment, above the figure and the curve of its claim.
#pragma once

#include <functional>
#include <string>

#include "view/picture.h"

namespace orrery::scene {

// Any thread can call it, and `goes_on` can end it. The picture has no shapes if it was ended or the file is
// unreadable.
picture::Diagram thumbnail_of(const std::string& path, const std::function<bool()>& goes_on);

}  // namespace orrery::scene
