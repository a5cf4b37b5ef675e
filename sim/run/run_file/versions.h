// Compares a run with one that another version of Orrery recorded.
#pragma once

#include <string>
#include <string_view>

#include "run/run.h"
#include "run/run_file/run_file.h"

namespace orrery::run_file {

// These releases stored no version in their files, so the format identifies them.
inline constexpr std::string_view kFirstRelease = "0.1.0 (b23dc4a)";   // run file 1
inline constexpr std::string_view kSecondRelease = "0.1.0 (f0f4e28)";  // run file 2, results database 1

// A fingerprint covers the names of events and faults, so the same run has another one since format 2 renamed them.
// The fingerprint of the file's events under the current names. For a file of another version, this reads them all.
std::string current_fingerprint(const RunFile& file);
// The fingerprint of a run under the names of format 1; empty if the run fails. It makes the run in a child process.
std::string former_fingerprint(const Scenario& scenario, const RunRequest& request);

// Reports that this program does not reproduce a stored run, and names both versions.
std::string not_reproduced_text(std::string_view recorded_by, std::string_view fingerprint);

}  // namespace orrery::run_file
