// Checks that only understanding earns the points of a challenge. It runs the stages without the grader's code.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "designs.h"
#include "run/launch.h"
#include "run/run.h"
#include "teaching/challenge/mistakes.h"
#include "teaching/challenge/solutions.h"
#include "teaching/challenge/stage.h"

namespace orrery::challenge {
namespace {

constexpr const char* kUsage = R"(Usage: orrery_challenge_probe CHALLENGE COMMAND
  grade [STEP...]        prints the points of the design that these steps make
  design [STEP...]       prints that design, and as comments the further steps that fit
  stage ID [STEP...]     prints the scenario of one stage
  solutions SEEDS        checks that the file has no mistake, and that each solution passes at these seeds
  shortcuts              checks that each shortcut earns less than half of the points
  random COUNT [SEED]    checks that fewer than 5% of so many random affordable designs pass
)";

template <class T>
T required(tl::expected<T, std::string> value) {
  if (!value) throw std::runtime_error(value.error());
  return *std::move(value);
}

struct Trial {
  bool passes = false;
  std::string summary;
};

Trial try_stage(const Challenge& challenge, const Stage& stage, const Design& design, const experiment::Seeds& seeds) {
  if (!design.is_allowed()) return {false, design.problems.front().text};
  const auto scenario = load_scenario_text(stage_text(challenge, stage, design));
  if (!scenario) throw std::runtime_error(design.text + scenario.error().str());
  Trial trial;
  const auto body_of = [&](std::size_t number) -> RunBody {
    return [&, number] {
      RunRequest request;
      request.seed = seeds[number];
      request.detail = RunDetail::verdict;
      return run_scenario(*scenario, request);
    };
  };
  launch_all(
      seeds.count(), 1, body_of,
      [&](std::size_t number, const auto& result) {
        trial = {
            result && verdict_of(*result) == Verdict::held,
            fmt::format("{} (seed {})", result ? summary_of(stage, design, *scenario, *result) : result.error().text,
                        seeds[number])};
        return trial.passes;
      },
      Telling::in_order, nullptr, Processes::shared);
  return trial;
}

// Stops as soon as the answer is known.
bool earns_share(const Challenge& challenge, const Design& design, double share) {
  std::vector<Stage> stages = challenge.stages;
  std::ranges::stable_sort(stages, std::greater(), &Stage::points);
  double spare = 0;
  for (const Stage& stage : stages) spare += static_cast<double>(stage.points) * (1 - share);
  return std::ranges::all_of(stages, [&](const Stage& stage) {
    if (!try_stage(challenge, stage, design, stage.seeds).passes) spare -= static_cast<double>(stage.points);
    return spare >= 0;
  });
}

bool print_grade(const Challenge& challenge, const Design& design, const std::optional<experiment::Seeds>& seeds) {
  for (const Placed& placed : design.placed) fmt::print("  {}: {}\n", placed.text(), placed.price);
  std::int64_t points = 0;
  bool passes = true;
  for (const Stage& stage : challenge.stages) {
    const Trial trial = try_stage(challenge, stage, design, seeds.value_or(stage.seeds));
    fmt::print("{} {}: {}\n", trial.passes ? "pass" : "FAIL", stage.id, trial.summary);
    points += trial.passes ? stage.points : 0;
    passes = passes && trial.passes;
  }
  fmt::print("{} points at a price of {}\n", points, design.price);
  return passes;
}

bool check_solutions(const Challenge& challenge, const std::string& seeds) {
  const std::string mistakes = mistakes_of(challenge);
  fmt::print("{}", mistakes);
  bool holds = mistakes.empty();
  if (!experiment::read_seeds(seeds)) throw std::runtime_error(kUsage);
  std::int64_t best = kPriceMax;
  for (const Solution& solution : required(read_solutions(challenge))) {
    holds = print_grade(challenge, solution.design, experiment::read_seeds(seeds)) && holds;
    best = std::min(best, solution.design.price);
  }
  if (best != challenge.best_price) fmt::print("FAIL: best_price must be {}\n", best);
  return holds && best == challenge.best_price;
}

bool check_shortcuts(const Challenge& challenge) {
  std::set<std::string> tried;
  int allowed = 0, paying = 0;
  for (const Attempt& attempt : shortcuts_of(challenge, required(read_solutions(challenge)).front().design)) {
    if (!tried.insert(attempt.design.text).second || !attempt.design.is_allowed()) continue;
    ++allowed;
    if (!earns_share(challenge, attempt.design, 0.5)) continue;
    ++paying;
    fmt::print("FAIL: {}\n", attempt.name);
  }
  fmt::print("Of {} shortcuts, {} are allowed, and {} earn half of the points.\n", tried.size(), allowed, paying);
  return paying == 0;
}

bool check_random(const Challenge& challenge, std::uint64_t count, std::uint64_t seed) {
  RandomStream random(seed, challenge.name, "designs");
  // A design with fewer parts than a solution would fail too easily.
  const std::uint64_t least =
      std::max<std::size_t>(1, required(read_solutions(challenge)).front().design.placed.size());
  std::uint64_t passed = 0;
  for (std::uint64_t i = 0; i < count; ++i) {
    const Attempt attempt =
        random_design(challenge, random, least + random.below(least + 2), [](const std::string&) { return true; });
    if (!earns_share(challenge, attempt.design, 1)) continue;
    ++passed;
    fmt::print("passes at a price of {}:{}\n", attempt.design.price, attempt.name);
  }
  fmt::print("{} of {} random designs pass.\n", passed, count);
  return passed * 20 < count;
}

void print_design(const Challenge& challenge, const Design& design) {
  fmt::print("{}", design.text);
  for (const Part& part : challenge.parts)
    for (const Choice& choice : choices_for(challenge, design, part).value_or(std::vector<Choice>())) {
      const EditedText text = with_part(challenge, design, part, choice);
      fmt::print("# {} at {}: {}\n", part.id, choice.spot.text(), text ? choice.text : "REFUSED: " + text.error());
    }
}

bool probe(const std::vector<std::string>& words) {
  if (words.size() < 2) throw std::runtime_error(kUsage);
  const Challenge challenge = required(read_challenge(words[0]));
  const std::string& command = words[1];
  const std::string argument = words.size() > 2 ? words[2] : "";
  if (command == "solutions") return check_solutions(challenge, argument);
  if (command == "shortcuts") return check_shortcuts(challenge);
  if (command == "random")
    return check_random(challenge, std::stoull(argument), words.size() > 3 ? std::stoull(words[3]) : 1);
  Design design = design_of(challenge, challenge.start);
  for (std::size_t i = command == "stage" ? 3 : 2; i < words.size(); ++i)
    design = design_of(challenge, required(with_step(challenge, design, words[i])));
  if (command == "grade") return print_grade(challenge, design, {});
  if (const auto stage = std::ranges::find(challenge.stages, argument, &Stage::id);
      command == "stage" && stage != challenge.stages.end())
    fmt::print("{}", stage_text(challenge, *stage, design).text);
  else if (command == "design")
    print_design(challenge, design);
  else
    throw std::runtime_error(kUsage);
  return true;
}

}  // namespace
}  // namespace orrery::challenge

int main(int argc, char** argv) {
  try {
    return orrery::challenge::probe({argv + 1, argv + argc}) ? 0 : 1;
  } catch (const std::exception& error) {
    std::puts(error.what());
    return 2;
  }
}
