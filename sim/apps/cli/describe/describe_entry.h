// The page that `orrery describe` prints for one entry of the catalog.
#pragma once

#include "scenario/reference/entry.h"

namespace orrery::cli {

void describe_entry(const reference::Entry& entry);

}  // namespace orrery::cli
