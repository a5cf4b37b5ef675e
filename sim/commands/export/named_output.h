// The file that an option such as -o names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "output/output_file.h"

namespace orrery::cli {

// Standard output if `path` is empty. Refuses a file that the command reads, under whatever name. The error is one
// line.
tl::expected<output::OutputFile, std::string> open_output(std::string_view option, const std::string& path,
                                                          const std::vector<std::string>& inputs);

// For a scenario that -o names. An earlier one may have been edited since, so unlike other outputs it is never
// replaced. The check leaves nothing behind.
tl::expected<void, std::string> check_new_output(const std::string& path, const std::vector<std::string>& inputs);
tl::expected<void, std::string> write_new_output(const std::string& path, const std::vector<std::string>& inputs,
                                                 std::string_view text);

}  // namespace orrery::cli
