#include "apps/cli/dispatch/shared_options.h"

#include <charconv>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "apps/cli/dispatch/candidates.h"
#include "base/core/value_text.h"
#include "study/experiment/seeds.h"

namespace orrery::cli {

namespace {

constexpr std::uint64_t kLargestNumber = std::numeric_limits<std::uint64_t>::max();

std::optional<std::uint64_t> read_whole_number(std::string_view text) {
  std::uint64_t number = 0;
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), number);
  return failure == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

// `advice` follows the error if the value names several seeds. It has a place for that value.
StoreValue store_seed(const TakeSeed& take, std::string_view advice) {
  return [take, advice](const std::string& text) {
    // A row of pandas turns the seed 3 into 3.0.
    const auto seed = read_whole_number(std::string_view(text).substr(0, text.size() - (text.ends_with(".0") ? 2 : 0)));
    if (seed) {
      take(*seed);
      return std::string();
    }
    if (const auto seeds = experiment::read_seeds(text); seeds && seeds->count() > 1)
      return fmt::format("one seed, found {}; {}", in_quotes(text),
                         fmt::format(fmt::runtime(advice), experiment::seeds_text(*seeds)));
    return fmt::format("a whole number from 0 to {}, found {}", kLargestNumber, in_quotes(text));
  };
}

StoreValue store_processes(unsigned& count) {
  constexpr unsigned kMost = 1024;
  return store_count([&count](std::uint64_t number) { count = static_cast<unsigned>(number); }, 1, kMost);
}

}  // namespace

StoreValue store_count(std::function<void(std::uint64_t)> take, std::uint64_t least, std::uint64_t most) {
  return [take = std::move(take), least, most](const std::string& text) {
    if (const auto number = read_whole_number(text); number && *number >= least && *number <= most) {
      take(*number);
      return std::string();
    }
    return fmt::format("a whole number from {}{}, found {}", least,
                       most == kLargestNumber ? "" : fmt::format(" to {}", most), in_quotes(text));
  };
}

std::string single_seed_note(const std::string& text) {
  const std::uint64_t seed = read_whole_number(text).value_or(0);
  return seed > 1 ? fmt::format("{0} is a single seed; for {0} seeds, write 1..{0}", seed) : "";
}

StoreValue store_phrase(std::string& phrase) {
  return [&phrase](const std::string& word) {
    phrase += phrase.empty() ? word : " " + word;
    return std::string();
  };
}

Option& add_scenario(Command& command, std::string& scenario, std::string& as) {
  Option& argument = command.argument(
      "scenario", scenario, "A scenario id (pattern/name, see `orrery list`), a file, or - for standard input");
  command.option("--as", "FILE", as, "File name to assume for standard input; relative paths are resolved from it");
  return argument.required().reads({FileKind::scenario});
}

std::string check_as(const std::string& scenario, const std::string& as) {
  if (as.empty() || scenario == "-") return {};
  return fmt::format("--as requires - (standard input) as the scenario, found {}", in_quotes(scenario));
}

void add_variant(Command& command, std::string& variant, std::string help) {
  command.option("--variant", "ID", variant, std::move(help)).completes(variant_candidates);
}

Option& add_set(Command& command, Words& assignments, std::string help) {
  if (help.empty())
    help =
        "Change a value of the scenario, such as system.server.count=7, or add a group, a call or a fault, such as "
        "'faults.more={ at: 2.5s, crash: server-1 }'; may be repeated";
  return command.option("--set", "PATH=VALUE", assignments, std::move(help)).completes(setting_candidates);
}

Option& add_programs(Command& command) {
  Option& option = command.option("--program,--node", "GROUP=FILE", StoreValue(),
                                  "Run your program, a Python file or an executable, as the nodes of a group of kind "
                                  "program, such as server=mine.py; may be repeated");
  option.binds_programs = true;
  return option.repeated(Arity::list).reads({FileKind::program});
}

void add_color(Command& command, ColorChoice& color) {
  const Words words{"auto", "always", "never"};  // in the order of ColorChoice
  command.choice(
      "--color", "WHEN", [&color](std::size_t position) { color = static_cast<ColorChoice>(position); }, words,
      "Colour: auto (on a terminal), always or never");
}

void add_jobs(Command& command, unsigned& jobs, std::string help) {
  command.option("--jobs", "N", store_processes(jobs),
                 help.empty() ? "Number of parallel runs (default: one per processor)" : std::move(help));
}

void add_trace(Command& command, std::string& file, bool& is_packed) {
  command
      .option("--trace", "FILE", file,
              "Record every event in this run file, for the window, `log`, `why`, `state` and `diff`")
      .writes(Writes::run_file);
  command.flag("--packed", is_packed, "Write that file faster and smaller; SQL cannot read its events")
      .needs("--trace");
}

void add_junit(Command& command, std::string& file, std::string help) {
  command.option("--junit", "FILE", file, std::move(help)).writes(Writes::report);
}

void add_cluster(Command& command, const ClusterOptions& options, std::string launcher_help, std::string merge_help) {
  add_jobs(command, options.jobs,
           "Number of parallel runs (default: one per processor); with --launcher, number of array tasks (default 16)");
  command.choice("--launcher", "NAME", options.launcher, {"slurm"}, std::move(launcher_help));
  command
      .option("--cpus-per-task", "N", store_processes(options.cpus_per_task),
              "With --launcher: processors to request for each array task, which makes one run at a time on each")
      .needs("--launcher");
  const auto store_part = [&part = options.part](const std::string& text) {
    part = text;
    return experiment::read_part(text) ? "" : fmt::format("K/N, such as 2/8, found {}", in_quotes(text));
  };
  command.option("--part", "K/N", store_part, "Run only part K of N, such as 2/8, into the folder given by --out")
      .excludes("--merge", "either run a part or merge parts")
      .excludes("--launcher", "a part runs locally");
  command.option("--merge", "DIR", options.merge, std::move(merge_help)).reads();
}

Option& add_seed(Command& command, const TakeSeed& take, std::string help) {
  return command.option("--seed", "N", store_seed(take, "for several, write --seeds {}"), std::move(help))
      .excludes("--seeds");
}

void add_one_seed(Command& command, const TakeSeed& take, std::string help) {
  const StoreValue store = store_seed(take, "`orrery run SCENARIO --seeds {}` shows which of them fail");
  command.option("--seed", "N", store, std::move(help)).excludes("--seeds");
  command.option("--seeds", "N", store, "The same as --seed").note = [name = command.name](const std::string& text) {
    return single_seed_note(text).empty() ? "" : fmt::format("{} is a single seed; {} takes no more", text, name);
  };
}

Option& add_seeds(Command& command, std::string name, std::string& seeds, std::string help) {
  const auto store = [&seeds](const std::string& text) {
    seeds = text;
    return experiment::read_seeds(text) ? "" : fmt::format("{}, found {}", experiment::kSeedsForm, in_quotes(text));
  };
  Option& option = command.option(std::move(name), "A..B", store, std::move(help));
  option.note = single_seed_note;
  return option;
}

Option& add_any_seeds(Command& command, std::string& seeds, std::string help) {
  Option& several = add_seeds(command, "--seeds", seeds, std::move(help));
  command.option("--seed", "N", several.store, "Use only this seed").excludes("--seeds");
  return several;
}

}  // namespace orrery::cli
