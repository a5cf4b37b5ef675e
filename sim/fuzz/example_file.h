// Writes a shrunk scenario into a folder.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "fuzz/shrink.h"

namespace orrery::fuzz {

// "write-and-publish-told-once-view-is-fold.yaml"
std::string example_name(const ScenarioText& original, std::string_view variant, const Failure& failure);

// Creates the folder and replaces the file. Tables that the scenario reads are copied to `data` beside it; a platform
// file is named by its relative path. The error is one line.
tl::expected<void, std::string> write_example(const Shrunk& example, const std::filesystem::path& file);

// The file is either complete or unchanged. The error is one line.
tl::expected<void, std::string> write_whole_file(const std::filesystem::path& file, std::string_view content);

}  // namespace orrery::fuzz
