// The keys of a lesson file, declared once for validation and the JSON Schema.
#pragma once

#include "scenario/key_table.h"

namespace orrery::lesson {

using key_table::child;
using key_table::items_at;
using key_table::text_at;

void check_format(const YamlNode& root, Reporter& reporter);
key_table::Format file_format();

}  // namespace orrery::lesson
