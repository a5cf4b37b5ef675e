// The options that several commands have. Each is spelled, checked and completed in the same way everywhere.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "apps/cli/dispatch/command.h"

namespace orrery::cli {

// A whole number from `least` to `most`.
StoreValue store_count(std::function<void(std::uint64_t)> take, std::uint64_t least,
                       std::uint64_t most = 1'000'000'000);
// Joins the words with spaces.
StoreValue store_phrase(std::string& phrase);

Option& add_scenario(Command& command, std::string& scenario, std::string& as);
void add_variant(Command& command, std::string& variant, std::string help);
Option& add_set(Command& command, Words& assignments, std::string help = {});
Option& add_programs(Command& command);
void add_color(Command& command, ColorChoice& color);
void add_jobs(Command& command, unsigned& jobs, std::string help = {});
void add_trace(Command& command, std::string& file, bool& is_packed);
void add_junit(Command& command, std::string& file, std::string help);
// --launcher, --cpus-per-task, --part and --merge. It adds --jobs too, which a launcher also uses.
struct ClusterOptions {
  unsigned &jobs, &cpus_per_task;
  std::string &launcher, &part;
  Words& merge;
};
void add_cluster(Command& command, const ClusterOptions& options, std::string launcher_help, std::string merge_help);

// Every command that takes a seed takes both --seed and --seeds.
using TakeSeed = std::function<void(std::uint64_t seed)>;
inline constexpr const char* kSeedHelp =
    "Random seed; the same seed gives the same run (default: the scenario's, or 1)";
inline const Hint kRunsHint{"--runs", "for 20 runs, write --seeds 1..20"};
// For a command that makes use of only one seed.
void add_one_seed(Command& command, const TakeSeed& take, std::string help);
// --seed alone. The command must also have --seeds.
Option& add_seed(Command& command, const TakeSeed& take, std::string help);
// An option that stores a range which experiment::read_seeds() accepts.
Option& add_seeds(Command& command, std::string name, std::string& seeds, std::string help);
// For a command in which --seed N means --seeds N. Returns the option --seeds.
Option& add_any_seeds(Command& command, std::string& seeds, std::string help);

// The Option::note of a range. A user who writes 20 may want twenty seeds.
std::string single_seed_note(const std::string& text);

// Empty unless --as is given with another scenario than standard input.
std::string check_as(const std::string& scenario, const std::string& as);

}  // namespace orrery::cli
