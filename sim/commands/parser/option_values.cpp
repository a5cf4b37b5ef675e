#include "commands/parser/option_values.h"

#include <algorithm>
#include <charconv>
#include <limits>

#include <fmt/format.h>

#include "commands/parser/usage_error.h"
#include "core/value_text.h"
#include "experiment/seeds.h"
#include "scenario/diagnostics.h"

namespace orrery::cli {

namespace {

// The library that parses would take -1, and what is too large, for the greatest seed. Empty where it is one.
std::string read_seed(const std::string& text, std::uint64_t& seed) {
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), seed);
  // A row of pandas turns the seed 3 into 3.0.
  if (const std::string_view rest(end); failure == std::errc() && (rest.empty() || rest == ".0")) return "";
  return fmt::format("--seed needs a whole number from 0 to {}, found {}", std::numeric_limits<std::uint64_t>::max(),
                     in_quotes(text));
}

// Empty where the text is one of the words; otherwise an error that begins with `needs`.
std::string check_word(std::string_view needs, const std::string& text, const std::vector<std::string_view>& words) {
  if (std::find(words.begin(), words.end(), text) != words.end()) return {};
  return fmt::format("{} {}, found {}{}", needs, one_of(words), in_quotes(text), suggestion(text, words));
}

std::string check_range(const std::string& seeds) {
  if (experiment::read_seeds(seeds)) return "";
  return fmt::format("--seeds needs {}, found {}", experiment::kSeedsForm, in_quotes(seeds));
}

std::string read_jobs(const std::string& text, unsigned& jobs, std::string_view option = "--jobs") {
  if (text.empty()) return "";
  constexpr unsigned kMost = 1024;
  const char* end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, jobs);
  const bool is_number = read.ec == std::errc() && read.ptr == end && jobs >= 1 && jobs <= kMost;
  return is_number ? "" : fmt::format("{} needs a whole number from 1 to {}, found {}", option, kMost, in_quotes(text));
}

std::string read_cpus_per_task(const std::string& text, const std::string& launcher, unsigned& cpus) {
  if (!text.empty() && launcher.empty()) return "--cpus-per-task requires --launcher; on this machine, use --jobs";
  return read_jobs(text, cpus, "--cpus-per-task");
}

std::string check_seeds(const CLI::App& command, Asked& asked) {
  if (asked.run.seeds.empty()) return read_jobs(asked.jobs_text, asked.run.jobs);
  if (std::string wrong = check_range(asked.run.seeds); !wrong.empty()) return wrong;
  if (command.count("--seed") > 0) return "--seed and --seeds contradict each other";
  if (command.count("--verbose") > 0) return "--seeds and --verbose contradict each other: a sweep prints results only";
  if (!asked.run.trace.empty()) return "--seeds and --trace contradict each other: a run file holds one run";
  return read_jobs(asked.jobs_text, asked.run.jobs);
}

std::string check_several_scenarios(const CLI::App& command, const RunOptions& run) {
  if (run.more_scenarios.empty()) return "";
  for (const char* option : {"--trace", "--verbose", "--narration", "--metrics", "--as"})
    if (command.count(option) > 0)
      return fmt::format("{} needs a single scenario, but {} is a second one", option,
                         in_quotes(run.more_scenarios.front()));
  if (run.scenario == "-" || std::ranges::count(run.more_scenarios, "-") > 0)
    return "- (standard input) cannot be combined with other scenarios";
  return "";
}

std::string read_limit(const std::string& text, std::size_t& limit) {
  if (text.empty()) return "";
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), limit);
  if (failure == std::errc() && end == text.data() + text.size() && limit > 0) return "";
  return fmt::format("--limit needs a whole number from 1, found {}", in_quotes(text));
}

std::string check_grade(Asked& asked) {
  const std::string& seeds = asked.exercise.private_seeds;
  if (!seeds.empty() && !experiment::read_seeds(seeds))
    return fmt::format("--private-seeds needs {}, found {}", experiment::kSeedsForm, in_quotes(seeds));
  return read_jobs(asked.jobs_text, asked.exercise.jobs);
}

std::string check_batch(Asked& asked) {
  const BatchOptions& batch = asked.batch;
  if (std::string wrong = batch.seeds.empty() ? "" : check_range(batch.seeds); !wrong.empty()) return wrong;
  if (!batch.part.empty() && !experiment::read_part(batch.part))
    return fmt::format("--part needs K/N, such as 2/8, found {}", in_quotes(batch.part));
  if (!batch.part.empty() && !batch.merge.empty())
    return "--part contradicts --merge: either run a part or merge parts";
  if (!batch.part.empty() && (batch.requires_target || !batch.junit.empty()))
    return "a part is not judged: give --require-target and --junit with --merge";
  if (!batch.launcher.empty()) {
    if (std::string wrong = check_word("--launcher needs", batch.launcher, {"slurm"}); !wrong.empty()) return wrong;
    if (!batch.part.empty()) return "--part and --launcher contradict each other: a part runs locally";
    if (batch.json) return "--json and --launcher contradict each other: a launcher does not report single runs";
  }
  const std::string wrong = read_cpus_per_task(asked.cpus_per_task_text, batch.launcher, asked.batch.cpus_per_task);
  return wrong.empty() ? read_jobs(asked.jobs_text, asked.batch.jobs) : wrong;
}

std::string read_count(std::string_view option, const std::string& text, std::uint64_t least,
                       std::optional<std::uint64_t>& count) {
  if (text.empty()) return "";
  constexpr std::uint64_t kMost = 1'000'000'000;
  std::uint64_t& value = count.emplace();
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (failure == std::errc() && end == text.data() + text.size() && value >= least && value <= kMost) return "";
  return fmt::format("{} needs a whole number from {} to {}, found {}", option, least, kMost, in_quotes(text));
}

std::string check_apply(const CLI::App& command, ExplainOptions& options) {
  if (command.count("--apply") == 0)
    return command.count("--output") == 0 ? "" : "-o needs --apply N, the number of the remedy to write";
  constexpr std::uint64_t kRemediesMax = 3;
  if (!read_count("--apply", options.apply_text, 1, options.apply).empty() || !options.apply || options.apply > kRemediesMax)
    return fmt::format("--apply takes the number of a remedy, from 1 to {}, found {}", kRemediesMax, in_quotes(options.apply_text));
  if (options.causes_only) return "--apply contradicts --causes-only, which seeks no remedies";
  if (options.output.empty() || options.output == "-") return "--apply needs -o FILE, the file for the repaired scenario";
  return "";
}

std::string check_fuzz_parts(const FuzzOptions& fuzz) {
  if (!fuzz.part.empty() && !experiment::read_part(fuzz.part))
    return fmt::format("--part needs K/N, such as 2/8, found {}", in_quotes(fuzz.part));
  const int ways = (fuzz.part.empty() ? 0 : 1) + (fuzz.merge.empty() ? 0 : 1) + (fuzz.launcher.empty() ? 0 : 1);
  if (ways > 1) return "--part, --merge and --launcher contradict each other: give one of them";
  if (ways > 0 && fuzz.first) return "--first needs a search in one piece, without --part, --merge or --launcher";
  if (!fuzz.part.empty() && (fuzz.json || !fuzz.junit.empty() || fuzz.shrink_runs))
    return "a part neither reports nor shrinks: give --json, --junit and --shrink-runs with --merge";
  if (fuzz.launcher.empty()) return "";
  if (fuzz.scenario == "-") return "--launcher needs a scenario file that its tasks can read, not standard input";
  return check_word("--launcher needs", fuzz.launcher, {"slurm"});
}

// Rewrites --seeds as --seed and --runs.
std::string read_fuzz_seeds(const CLI::App& command, Asked& asked) {
  if (asked.run.seeds.empty()) return "";
  for (const char* other : {"--seed", "--runs", "--for"})
    if (command.count(other) > 0) return fmt::format("--seeds and {} contradict each other", other);
  const auto seeds = experiment::read_seeds(asked.run.seeds);
  if (!seeds || (*seeds)[seeds->count() - 1] - (*seeds)[0] != seeds->count() - 1)
    return fmt::format("--seeds needs one range of at most a million seeds, such as 1..300, found {}",
                       in_quotes(asked.run.seeds));
  asked.seed_text = std::to_string((*seeds)[0]);
  asked.fuzz.runs_text = std::to_string(seeds->count());
  return "";
}

std::string check_fuzz(const CLI::App& command, Asked& asked) {
  FuzzOptions& fuzz = asked.fuzz;
  fuzz.uses_scenario_seed = command.count("--seed") == 0;
  if (std::string wrong = read_fuzz_seeds(command, asked); !wrong.empty()) return wrong;
  if (!fuzz.as.empty() && fuzz.scenario != "-")
    return fmt::format("--as requires - (standard input) as the scenario, found {}", in_quotes(fuzz.scenario));
  if (!fuzz.time_text.empty()) {
    if (!fuzz.runs_text.empty()) return "--runs and --for contradict each other";
    fuzz.time = read_duration(fuzz.time_text).value_or(Duration());
    if (fuzz.time <= Duration())
      return fmt::format("--for needs a duration such as 30s or 10min, found {}", in_quotes(fuzz.time_text));
  }
  for (const std::string& wrong :
       {read_count("--runs", fuzz.runs_text, 1, fuzz.runs),
        read_count("--shrink-runs", fuzz.shrink_runs_text, 0, fuzz.shrink_runs), read_seed(asked.seed_text, fuzz.seed),
        read_jobs(asked.jobs_text, fuzz.jobs), check_fuzz_parts(fuzz),
        read_cpus_per_task(asked.cpus_per_task_text, fuzz.launcher, fuzz.cpus_per_task)})
    if (!wrong.empty()) return wrong;
  return "";
}

}  // namespace

std::string check_values(CommandGrammar& grammar) {
  Asked& asked = grammar.asked();
  const CLI::App* command = grammar.command();
  if (command == nullptr) return {};
  if (std::string empty = find_empty_value(*command); !empty.empty()) return empty;
  if (command->get_name() == "completion") return check_word("expected", asked.word, {"bash", "zsh", "fish"});
  if (command->get_name() == "schema" && !asked.word.empty())
    return check_word("expected", asked.word, {"scenario", "experiment", "lesson", "exercise", "challenge", "course"});
  if (command->get_name() == "describe" && !asked.drawn_seed_text.empty())
    return read_seed(asked.drawn_seed_text, asked.drawn_seed.emplace());
  if (std::string wrong = check_word("--color needs", asked.color_text, {"auto", "always", "never"}); !wrong.empty())
    return wrong;
  if ((command->get_name() == "validate" || command->get_name() == "export") && !asked.run.seeds.empty())
    return check_range(asked.run.seeds);
  if (command->get_name() == "grade" || command->get_name() == "exercise") return check_grade(asked);
  if (command->get_name() == "log") return read_limit(asked.limit_text, asked.log.limit);
  if (command->get_name() == "batch") return check_batch(asked);
  if (command->get_name() == "fuzz" || command->get_name() == "shrink") return check_fuzz(*command, asked);
  if (command->get_name() == "rerun") return read_seed(asked.seed_text, asked.rerun.run.seed);
  const bool explains = command->get_name() == "explain";
  const bool searches = explains || command->get_name() == "weak-points";
  if (command->get_name() != "run" && !searches) return {};
  if (std::string wrong = check_several_scenarios(*command, asked.run); !wrong.empty()) return wrong;
  if (asked.run.narration && (asked.run.quiet || asked.run.json || !asked.run.seeds.empty()))
    return "--narration contradicts --quiet, --json and --seeds, which print no narration";
  if (asked.run.quiet && asked.run.verbose) return "--quiet and --verbose contradict each other";
  if (!asked.run.as.empty() && asked.run.scenario != "-")
    return fmt::format("--as requires - (standard input) as the scenario, found {}", in_quotes(asked.run.scenario));
  if (asked.run.json && asked.run.verbose)
    return "--json and --verbose contradict each other: the JSON result has no event log";
  for (const std::string& wrong : {searches ? read_jobs(asked.jobs_text, asked.run.jobs) : check_seeds(*command, asked),
                                   read_count("--runs", asked.explain.runs_text, 1, asked.explain.runs), explains ? check_apply(*command, asked.explain) : ""})
    if (!wrong.empty()) return wrong;
  asked.run.uses_scenario_seed = command->count("--seed") == 0;
  return read_seed(asked.seed_text, asked.run.seed);
}

}  // namespace orrery::cli
