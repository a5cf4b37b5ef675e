// Names the version of Orrery that recorded a run.
#pragma once

#include <string>
#include <string_view>

namespace orrery::run_file {

// These releases stored no version in their files, so the format identifies them.
inline constexpr std::string_view kFirstRelease = "0.1.0 (b23dc4a)";   // run file 1
inline constexpr std::string_view kSecondRelease = "0.1.0 (f0f4e28)";  // run file 2, results database 1

// Reports that this program does not reproduce a stored run, and names both versions.
std::string not_reproduced_text(std::string_view recorded_by, std::string_view fingerprint);

}  // namespace orrery::run_file
