// A copy of a run file that ends at a given moment. A view of it cannot reveal anything later, not even through the
// scale of an axis or the colour of an unfinished request. Without Qt.
#pragma once

#include <string>

#include "core/ids.h"
#include "core/time.h"

namespace orrery::gui {

// The source must be complete. The copy reads like a recording that was cut off. Throws SqliteError.
void writeRunPrefix(const std::string& source, const std::string& target, RecordId last, Instant end);

}  // namespace orrery::gui
