// Writes an autograder for Gradescope: its two scripts, the stages and the portable archive.
#pragma once

#include <filesystem>
#include <string>

#include <tl/expected.hpp>

#include "base/output/output_file.h"
#include "teaching/exercise/exercise.h"

namespace orrery::exercise {

// Without `portable_archive`, it packs the one that is running, or takes the one that `./orrery package` wrote. The
// private seeds are a checked range or empty. The error is one line.
tl::expected<void, std::string> write_autograder(const Exercise& exercise,
                                                 const std::filesystem::path& portable_archive,
                                                 const std::string& private_seeds, output::OutputFile& out);

}  // namespace orrery::exercise
