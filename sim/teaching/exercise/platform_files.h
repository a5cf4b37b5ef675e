// Writes the grades and the feedback of one assignment as the files that Moodle and Canvas import.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "teaching/exercise/grade_folder.h"
#include "teaching/exercise/worksheet.h"

namespace orrery::exercise {

// Returns their names. A worksheet also serves later gradings. The error and the notes are one line.
tl::expected<std::vector<std::string>, std::string> write_platform_files(const GradeFolder& folder,
                                                                         const std::string& title,
                                                                         std::optional<Worksheet> worksheet,
                                                                         std::vector<std::string>& notes);

}  // namespace orrery::exercise
