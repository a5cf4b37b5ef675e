#include "teaching/lesson/plan.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "teaching/lesson/gaps.h"
#include "teaching/lesson/value.h"

namespace orrery::lesson {

namespace {

constexpr std::size_t kAttemptsMax = 32;

using Override = std::pair<std::string, std::string>;

Override fault_override(YamlNode fault, std::size_t position) {
  const std::string id = text_at(fault, "id");
  erase(fault, "id");
  return {"faults." + (id.empty() ? fmt::format("lesson-{}", position) : id), override_text(fault)};
}

class Planner {
 public:
  Planner(std::uint64_t seed, Reporter& reporter) : seed_(seed), reporter_(reporter) {}

  LessonPlan plan(const YamlNode& root) {
    const std::size_t errors = reporter_.error_count();
    if (const YamlNode* runs = child(root, "runs"))
      for (const YamlEntry& entry : runs->entries) guarded([&] { plan_.names[entry.key] = run_of(entry.value); });
    if (reporter_.error_count() > errors) return {};
    for (const YamlNode* step : items_at(root, "steps")) {
      plan_.steps.emplace_back();
      guarded([&] { plan_step(*step, plan_.steps.back()); });
    }
    return std::move(plan_);
  }

 private:
  template <class Work>
  void guarded(const Work& work) {
    try {
      work();
    } catch (const Mistake& mistake) {
      reporter_.error(mistake.place, mistake.text, mistake.note);
    }
  }

  std::size_t named_run(const std::string& name, Place place) const {
    if (const auto found = plan_.names.find(name); found != plan_.names.end()) return found->second;
    std::vector<std::string_view> known;
    known.reserve(plan_.names.size());
    for (const auto& [other, position] : plan_.names) known.push_back(other);
    const std::string meant = did_you_mean(name, known);
    throw Mistake{place, fmt::format("unknown run {}", in_quotes(name)),
                  meant.empty() ? "define it under `runs`, or write { scenario: NAME }" : meant};
  }

  std::size_t add(RunPlan run) {
    const auto identity = [](const RunPlan& one) {
      return std::tie(one.title, one.scenario, one.seed, one.options.variant, one.options.overrides);
    };
    for (std::size_t i = 0; i < plan_.runs.size(); ++i)
      if (identity(plan_.runs[i]) == identity(run)) return i;
    plan_.runs.push_back(std::move(run));
    return plan_.runs.size() - 1;
  }

  std::size_t run_of(const YamlNode& node) {
    if (node.is_text()) return named_run(node.text, node.place);
    RunPlan run{text_at(node, "title"), text_at(node, "scenario"), {}, seed_, node.place};
    if (const auto fixed = read_integer(text_at(node, "seed"))) run.seed = static_cast<std::uint64_t>(*fixed);
    run.options.variant = text_at(node, "variant");
    auto& overrides = run.options.overrides;
    if (const YamlNode* set = child(node, "set"))
      for (const YamlEntry& entry : set->entries) overrides.emplace_back(entry.key, override_text(entry.value));
    for (const YamlNode* fault : items_at(node, "faults")) {
      if (!fault->is_map()) throw Mistake{fault->place, "expected a fault such as { at: 2s, crash: server-1 }"};
      overrides.push_back(fault_override(*fault, overrides.size() + 1));
    }
    return add(std::move(run));
  }

  void plan_attempts(const YamlNode& task, StepPlan& step) {
    if (step.runs.empty()) throw Mistake{task.place, "try needs a run"};
    std::vector<std::vector<Override>> effects;  // by control and option; an empty path changes nothing
    for (const YamlNode* knob : items_at(task, "knobs")) {
      Control& control = step.task.controls.emplace_back(Control{text_at(*knob, "label"), {}, false});
      effects.emplace_back();
      for (const YamlNode* option : items_at(*knob, "values")) {
        control.options.push_back(flow_text(*option));
        effects.back().emplace_back(text_at(*knob, "path"), override_text(*option));
      }
      if (control.options.size() < 2) throw Mistake{knob->place, "a knob needs at least two values"};
    }
    const RunPlan base = plan_.runs[step.runs.front()];
    for (const YamlNode* command : items_at(task, "commands")) {
      step.task.controls.push_back({text_at(*command, "label"), {"no", "yes"}, true});
      const std::size_t position = base.options.overrides.size() + effects.size() + 1;
      effects.push_back({{}, fault_override(*child(*command, "fault"), position)});
    }
    if (effects.empty()) throw Mistake{task.place, "try needs knobs or commands"};
    std::size_t combinations = 1;
    for (const auto& options : effects) combinations = std::min(combinations * options.size(), kAttemptsMax + 1);
    if (combinations > kAttemptsMax)
      throw Mistake{task.place, fmt::format("the knobs and commands have more than {} combinations", kAttemptsMax)};

    step.runs.clear();
    for (std::size_t combination = 0; combination < combinations; ++combination) {
      RunPlan run = base;
      run.metrics.clear();
      run.place = task.place;
      Attempt& attempt = step.task.attempts.emplace_back();
      std::size_t rest = combination;
      for (const auto& options : effects) {
        attempt.options.push_back(rest % options.size());
        rest /= options.size();
        if (const Override& effect = options[attempt.options.back()]; !effect.first.empty())
          run.options.overrides.push_back(effect);
      }
      step.runs.push_back(add(std::move(run)));
    }
  }

  void collect_metrics(const YamlNode& node, const std::vector<std::size_t>& runs) {
    for (const YamlNode& item : node.items) collect_metrics(item, runs);
    for (const YamlEntry& entry : node.entries)
      if (entry.key != "run" && entry.key != "compare" && entry.key != "knobs" && entry.key != "commands")
        collect_metrics(entry.value, runs);
    const GappedText parsed = parse_gaps(node.text, node.place);
    for (const std::vector<Gap>& terms : parsed.gaps)
      for (const Gap& gap : terms) {
        const std::vector<std::size_t> owners = gap.run.empty() ? runs : std::vector{named_run(gap.run, node.place)};
        if (gap.kind == Gap::Kind::metric)
          for (const std::size_t run : owners) plan_.runs[run].metrics.emplace(gap.subject, node.place);
      }
  }

  void plan_step(const YamlNode& node, StepPlan& step) {
    if (const YamlNode* run = child(node, "run")) current_ = {run_of(*run)};
    step.runs = current_;
    if (const YamlNode* compare = child(node, "compare")) {
      if (compare->items.size() != 2) throw Mistake{compare->place, "compare needs two runs"};
      step.runs = {run_of(compare->items[0]), run_of(compare->items[1])};
      current_ = {step.runs.back()};
    } else if (const YamlNode* task = child(node, "try")) {
      plan_attempts(*task, step);
    }
    collect_metrics(node, step.runs);
  }

  std::uint64_t seed_;
  Reporter& reporter_;
  LessonPlan plan_;
  std::vector<std::size_t> current_;  // at most one
};

}  // namespace

LessonPlan plan_lesson(const YamlNode& root, std::uint64_t seed, Reporter& reporter) {
  return Planner(seed, reporter).plan(root);
}

}  // namespace orrery::lesson
