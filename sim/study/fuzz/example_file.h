// Writes a shrunk scenario into a folder.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/output/output_folder.h"
#include "study/fuzz/shrink.h"

namespace orrery::fuzz {

// "write-and-publish-told-once-view-matches-source.yaml"
std::string example_name(const ScenarioText& original, std::string_view variant, const Failure& failure);

// Adds the example to the folder under this name, or under a numbered one if a file of the user's has it. Returns its
// path. Tables that the scenario reads are copied to `data` beside it; a platform file is named by its relative path.
// `options` are added to the command in its first line. The error is one line.
tl::expected<std::filesystem::path, std::string> add_example(output::OutputFolder& folder, const std::string& name,
                                                             const Shrunk& example, std::string_view options);

}  // namespace orrery::fuzz
