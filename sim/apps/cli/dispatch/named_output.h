// The file that an option such as -o names. Errors are one line. protect_files() has already compared it with the
// inputs.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include <tl/expected.hpp>

#include "base/output/output_file.h"

namespace orrery::cli {

inline constexpr std::string_view kStandardOutput = "-";

// Absolute and without symbolic links, to compare paths that may not exist yet.
std::filesystem::path resolved_path(const std::filesystem::path& path);
bool is_folder(const std::filesystem::path& path);

// Standard output if `path` is empty or `-`.
tl::expected<output::OutputFile, std::string> open_output(std::string_view option, const std::string& path);
tl::expected<void, std::string> write_output(std::string_view option, const std::string& path, std::string_view text);
// Whether it could be opened. The check leaves nothing behind.
tl::expected<void, std::string> check_output(std::string_view option, const std::string& path);

// For a scenario that -o names. An earlier one may have been edited since, so unlike other outputs it is never
// replaced.
tl::expected<void, std::string> check_new_output(const std::string& path);
tl::expected<void, std::string> write_new_output(const std::string& path, std::string_view text);

}  // namespace orrery::cli
