#include "apps/cli/script/script_commands.h"

#include "apps/cli/dispatch/other_programs.h"
#include "base/input/installation.h"

namespace orrery::cli {

namespace {

struct ScriptCommand {
  const char* name;
  const char* about;
  const char* arguments;
};

constexpr ScriptCommand kScriptCommands[] = {
    {"site", "Build Orrery for the browser, as static files",
     "They are written to build/site. Arguments: DIR (a folder that receives a copy), --serve (preview the site on "
     "this machine)."},
    {"install", "Build and install the command, the window, the scenarios and the manual",
     "Arguments: --prefix DIR (default ~/.local), --no-gui (the command line only, without Qt), --pgo (profile-guided "
     "optimisation: a longer build and faster runs), --site (also build for the browser, which course sites need)."},
    {"package", "Build the Debian packages and the portable archive",
     "They are written to build/packages. Arguments: --pgo and --site, as for install."},
    {"test", "Build and run the tests, or those of one folder",
     "Arguments: FOLDER (below tests, such as patterns/sharding), --all, and options for ctest, such as -R raft. "
     "Without any, it omits the slow and long tests."},
    {"lint", "Lint and type-check the source files",
     "Arguments: FILE... (default: those that changed since the last release), or --all (all that are not exempt)."},
    {"sweep", "Run random configurations, or shipped scenarios, at many seeds",
     "Arguments: SEEDS (default 1..1000), --jobs N (default: one per processor), --show SEED (only print the scenario "
     "that the seed generates), --out DIR (for the scenario file of each finding; default sweep-findings). With "
     "`ledger`, it checks the count of lost writes against a final read. With pattern "
     "names, or all, it runs their scenarios at SEEDS (default 1..200); --no-aims then fails only for a wrong result, "
     "and not for a missed bound. With `planted`, it measures how quickly `fuzz` finds planted bugs, and takes BUG..., "
     "--seconds N, --runs N, --seed N, --no-shrink, --show and --no-aims."},
    {"published", "Repeat published experiments and compare the results",
     "Arguments: --only PART, --trials N (elections per experiment), --seed N (first seed), --set PATH=VALUE (a custom "
     "election experiment; repeatable). Once the program is built, --help lists the parts and paths."},
    {"measured", "Compare predictions with measurements of real systems",
     "Arguments: CASE... (default: all), --write (update the stored results)."},
    {"differential", "Compare with real products at random settings", "Arguments: STEP. Its --help lists the steps."},
    {"bench", "Run the benchmarks",
     "Arguments are passed to Google Benchmark, such as --benchmark_filter=phold. With `growth`, it prints how the "
     "cost "
     "of each kind grows with its size. With `links`, it compares the network model with ns-3."},
    {"pictures", "Retake the pictures of the manual", "Arguments: FILE... (default: all files in docs/pictures)."},
    {"setup", "Install the build dependencies and build the command", "It takes no arguments."},
};

constexpr std::string_view kNeedsSources = "this command needs the source tree: run it there with ./orrery";

}  // namespace

std::vector<Command> script_commands() {
  std::vector<Command> commands;
  for (const ScriptCommand& one : kScriptCommands) {
    const auto body = [name = std::string_view(one.name)] {
      return name == "bench" ? continue_in(build_directory() / "tests/bench/orrery_bench")
                             : refuse(name, kNeedsSources);
    };
    commands.push_back({.name = one.name,
                        .group = kBuilding,
                        .about = one.about,
                        .footer = one.arguments,
                        .why_unavailable = is_installed() ? kNeedsSources : "",
                        .passes_arguments_on = true,
                        .body = body});
  }
  return commands;
}

}  // namespace orrery::cli
