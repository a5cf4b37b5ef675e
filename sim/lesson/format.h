// The keys of a lesson file, declared once for validation and the JSON Schema.
#pragma once

#include "scenario/key_table.h"

namespace orrery::lesson {

void check_format(const YamlNode& root, Reporter& reporter);
key_table::Format file_format();

}  // namespace orrery::lesson
