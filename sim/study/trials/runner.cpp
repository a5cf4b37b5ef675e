#include "study/trials/runner.h"

#include <algorithm>
#include <filesystem>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "base/output/digest.h"
#include "base/text/json.h"
#include "parts/kit/node_kind.h"
#include "study/trials/options.h"

namespace orrery::trials {

namespace {

// A program has state outside the run, so its process cannot be copied and its answer cannot be kept.
bool has_programs(const Scenario& scenario) {
  return std::ranges::any_of(scenario.groups, [](const Group& group) { return is_program(*group.kind); });
}

bool have_same_start(const Task& one, const Task& other) {
  return one.shares_start && other.shares_start && one.seed == other.seed && one.question.name == other.question.name;
}

std::string key_of_text(const ScenarioText& text) {
  std::error_code error;
  return fmt::format("{}\n{}\n{}", output::digest_of(text.text), text.name,
                     std::filesystem::absolute(text.directory, error).string());
}

}  // namespace

Runner::Runner(const ScenarioText& text, RunnerOptions options)
    : parsed_(text), options_(options), text_key_(key_of_text(text)) {}

std::string Runner::key_of(const Task& task) const {
  return fmt::format("{}\n{}\n{}\n{}\n{}", text_key_, task.load.variant, option_of(task.load.overrides), task.seed,
                     task.question.name);
}

// A scenario is large, so only the process that runs it loads it.
tl::expected<Scenario, std::string> Runner::scenario_of(const Task& task) const {
  auto scenario = parsed_.load(task.load);
  if (!scenario) return tl::unexpected(scenario.error().str());
  if (std::string why = task.question.objection != nullptr ? task.question.objection(*scenario) : ""; !why.empty())
    return tl::unexpected(std::move(why));
  return *std::move(scenario);
}

// With a shared start, it returns once in a copy of the process for each task.
Question::Answer Runner::answer(std::span<const Task* const> tasks, std::size_t own, bool& is_repeatable) const {
  const Task& task = *tasks[own];
  auto scenario = scenario_of(task);
  if (!scenario) return tl::unexpected(scenario.error());
  is_repeatable = !has_programs(*scenario);
  RunRequest request;
  request.seed = task.seed;
  request.tells_story = false;
  if (task.shares_start && is_repeatable)
    request.before_last_fault = [&] {
      const std::size_t number =
          share_start(own, [&](std::size_t next) { return have_same_start(task, *tasks[next]); });
      if (number == own) return std::string();
      const auto other = scenario_of(*tasks[number]);
      if (other) scenario->faults.back() = other->faults.back();
      return other ? std::string() : other.error();
    };
  return task.question.answer(*scenario, request);
}

Question::Answer Runner::answer_with_inputs(std::span<const Task* const> tasks, std::size_t own) const {
  Question::Answer found;
  bool is_repeatable = false;
  const auto work = [&] { found = answer(tasks, own, is_repeatable); };
  nlohmann::ordered_json both;
  if (options_.store != nullptr)
    both["inputs"] = options_.store->inputs_of(work);
  else
    work();
  if (!found) return found;
  if (!is_repeatable) both["inputs"] = nullptr;
  both["answer"] = *std::move(found);
  return both;
}

void Runner::run(std::span<const Task> tasks, const TellResult<nlohmann::ordered_json>& tell) const {
  std::vector<std::optional<std::string>> stored;
  std::vector<const Task*> fresh;
  for (const Task& task : tasks)
    if (!stored.emplace_back(options_.store != nullptr ? options_.store->find(key_of(task)) : std::nullopt))
      fresh.push_back(&task);

  std::size_t next = 0;  // the first task that has not been told
  const auto tell_stored = [&] {
    for (; next < tasks.size(); ++next) {
      const std::optional<std::string>& text = stored[next];
      if (!text) break;
      if (is_cancelled() || !tell(next, parse_json(*text))) return false;
    }
    return true;
  };
  const auto tell_fresh = [&](std::size_t number, tl::expected<nlohmann::ordered_json, RunError> both) {
    if (both && !(*both)["inputs"].is_null())
      options_.store->keep(key_of(*fresh[number]), (*both)["inputs"], (*both)["answer"]);
    return tell(next++, both.map([](nlohmann::ordered_json& json) { return std::move(json["answer"]); })) &&
           tell_stored();
  };
  if (!tell_stored() || fresh.empty()) return;
  const bool may_share = std::ranges::any_of(fresh, &Task::shares_start);
  launch_all_json(fresh.size(),
                  [&](std::size_t number) { return [&, number] { return answer_with_inputs(fresh, number); }; },
                  tell_fresh,
                  {.jobs = options_.jobs,
                   .is_cancelled = options_.is_cancelled,
                   .processes = may_share ? Processes::forked : Processes::one_each});
}

std::optional<tl::expected<nlohmann::ordered_json, RunError>> Runner::run(const Task& task) const {
  std::optional<tl::expected<nlohmann::ordered_json, RunError>> found;
  run({&task, 1}, [&](std::size_t, tl::expected<nlohmann::ordered_json, RunError> told) {
    found = std::move(told);
    return true;
  });
  return found;
}

}  // namespace orrery::trials
