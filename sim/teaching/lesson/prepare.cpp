#include "teaching/lesson/prepare.h"

#include <algorithm>
#include <filesystem>
#include <initializer_list>
#include <map>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"
#include "scenario/document/check_form.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/migration/migration.h"
#include "scenario/reference/check_terms.h"
#include "teaching/catalog.h"
#include "teaching/lesson/choices.h"
#include "teaching/lesson/format.h"
#include "teaching/lesson/plan.h"
#include "teaching/lesson/readings.h"
#include "teaching/lesson/scenes.h"

namespace orrery::lesson {

namespace {

void check_combination(const YamlNode& step, Reporter& reporter) {
  const auto excludes = [&](std::string_view key, std::initializer_list<std::string_view> others) {
    if (child(step, key) == nullptr) return;
    for (const std::string_view other : others)
      if (const YamlEntry* entry = step.find(other))
        reporter.error(entry->key_place, fmt::format("a step with `{}` cannot have `{}`", key, other));
  };
  for (const char* card : {"points", "table"})
    excludes(card, {"from", "stop", "view", "highlight", "figures", "compare", "ask", "try"});
  excludes("try", {"ask", "compare"});
  excludes("compare", {"run"});
  if (step.entries.empty()) reporter.error(step.place, "this step is empty");
}

std::vector<std::string> texts_at(const YamlNode& map, std::string_view key) {
  std::vector<std::string> found;
  for (const YamlNode* item : items_at(map, key)) found.emplace_back(stripped(item->text));
  return found;
}

class StepReader {
 public:
  StepReader(const Material& material, Reporter& reporter, std::string title)
      : material_(material), reporter_(reporter), title_(std::move(title)) {}

  Step read(const YamlNode& node, const StepPlan& plan) {
    Step step;
    step.line = node.place.line;
    const RunView run(material_, plan.runs.empty() ? RunView::kNoRun : plan.runs.front());
    reported([&] { read_picture(step, node, plan); });
    reported([&] { read_words(step, node, run); });
    for (const YamlNode* claim : items_at(node, "check"))
      reported([&] {
        const RunView::Outcome outcome = run.condition(*claim);
        if (!outcome.holds) throw Mistake{claim->place, fmt::format("this does not hold: {}", outcome.text)};
      });
    if (const YamlNode* ask = child(node, "ask")) reported([&] { read_question(step, *ask, run); });
    return step;
  }

 private:
  template <class Work>
  void reported(const Work& work) {
    try {
      work();
    } catch (const Mistake& mistake) {
      reporter_.error(mistake.place, mistake.text, mistake.note);
    }
  }

  const Scene* previous(std::size_t run) const {
    const auto found = last_scenes_.find(run);
    return found == last_scenes_.end() ? nullptr : &found->second;
  }

  void read_words(Step& step, const YamlNode& node, const RunView& run) {
    if (child(node, "title") != nullptr) title_ = run.text(node, "title");
    step.title = title_;
    step.say = run.text(node, "say");
    step.notes = run.text(node, "notes");
    for (const YamlNode* point : items_at(node, "points")) step.points.push_back(run.value(*point).text);
    for (const YamlNode* row : items_at(node, "table")) {
      step.table.emplace_back();
      for (const YamlNode& cell : row->items) step.table.back().push_back(run.value(cell).text);
    }
  }

  void read_picture(Step& step, const YamlNode& node, const StepPlan& plan) {
    if (child(node, "points") != nullptr || child(node, "table") != nullptr) return;
    if (const YamlNode* task = child(node, "try")) return read_task(step, node, *task, plan);
    for (const char* key : {"from", "stop", "view", "highlight", "figures"})
      if (const YamlEntry* entry = node.find(key); entry != nullptr && plan.runs.empty())
        throw Mistake{entry->key_place, fmt::format("`{}` needs a run", key), "add `run:` here or to an earlier step"};
    if (!plan.runs.empty()) step.type = plan.runs.size() == 1 ? StepType::show : StepType::compare;
    for (const std::size_t run : plan.runs) step.scenes.push_back(scene_of({material_, run}, node, previous(run)));
    for (const Scene& scene : step.scenes) last_scenes_[scene.run] = scene;
  }

  void read_question(Step& step, const YamlNode& ask, const RunView& run) {
    step.type = StepType::ask;
    Question& question = step.question;
    question.text = run.text(ask, "question");
    question.context = child(ask, "context") == nullptr ? step.say : run.text(ask, "context");
    question.is_multiple = read_boolean(text_at(ask, "multiple")).value_or(false);
    question.choices = choices_of(run, ask, question.is_multiple);
    step.explanation = run.text(ask, "explanation");
    for (const char* key : {"reveal", "highlight", "figures"})
      if (const YamlEntry* entry = ask.find(key)) run.recorded(entry->key_place);
    for (const Scene& scene : step.scenes)
      question.reveal.push_back(revealed_scene({material_, scene.run}, ask, scene));
    for (const Scene& scene : question.reveal) last_scenes_[scene.run] = scene;
  }

  void read_task(Step& step, const YamlNode& node, const YamlNode& task, const StepPlan& plan) const {
    step.type = StepType::attempt;
    step.task = plan.task;
    std::vector<Attempt>& attempts = step.task.attempts;
    for (std::size_t i = 0; i < attempts.size(); ++i) {
      const RunView run(material_, plan.runs[i]);
      attempts[i].scene = scene_of(run, node, nullptr, true);
      attempts[i].meets_goal = run.all_hold(task, "goal");
    }
    const YamlNode& goal = *child(task, "goal");
    if (attempts.front().meets_goal) throw Mistake{goal.place, "the goal is met before anything is changed"};
    const auto solution = std::ranges::find(attempts, true, &Attempt::meets_goal);
    const RunView first(material_, plan.runs.front());
    if (solution == attempts.end()) {
      for (const YamlNode* condition : items_at(task, "goal")) first.condition(*condition);  // names what is missing
      throw Mistake{goal.place, "no combination of the knobs and commands meets the goal"};
    }
    step.scenes = {attempts.front().scene};
    step.task.hint = first.text(task, "hint");
    step.explanation = RunView(material_, solution->scene.run).text(task, "explanation");
  }

  const Material& material_;
  Reporter& reporter_;
  std::string title_;
  std::map<std::size_t, Scene> last_scenes_;  // by run
};

void check_head(const YamlNode& root, const Entry& entry, const std::string& source, Reporter& reporter) {
  for (const Diagnostic& unknown : reference::check_terms(entry.path, source))
    reporter.error({0, unknown.line, unknown.column}, unknown.text, unknown.note);
  if (const YamlNode* pattern = child(root, "pattern"); pattern != nullptr && find_pattern(pattern->text) == nullptr)
    reporter.error(pattern->place, fmt::format("unknown pattern {}", in_quotes(pattern->text)),
                   "`orrery list patterns` lists them");
  if (const YamlNode* exercise = child(root, "exercise")) {
    const std::filesystem::path shipped = teaching::shipped_folder(teaching::ItemType::exercise);
    const auto is_in = [&](const std::filesystem::path& folder) {
      std::error_code error;
      return std::filesystem::exists(folder / exercise->text / teaching::kExerciseFile, error);
    };
    if (!is_in(shipped) && !is_in(std::filesystem::path(entry.path).parent_path()))
      reporter.error(exercise->place, fmt::format("unknown exercise {}", in_quotes(exercise->text)),
                     "name one that `orrery exercise` lists, or an exercise's folder beside the lesson");
  }
  for (const YamlNode* step : items_at(root, "steps")) check_combination(*step, reporter);
}

Step card(std::string title, std::string say, std::vector<std::string> points) {
  Step step;
  step.title = std::move(title);
  step.say = std::move(say);
  step.points = std::move(points);
  return step;
}

Step exercise_card(const std::string& name) {
  return card("Exercise", "Implement the pattern yourself in Python, and test it under faults.",
              {fmt::format("Get the task and a skeleton: orrery exercise {0} my-{0}", name),
               fmt::format("Check your solution: orrery grade {0} my-{0}/solution.py", name),
               "Without an installation: open the exercise on your course's site"});
}

Step readings_card(std::vector<Reading> readings) {
  Step step = card("Further reading", "Read more about the subject of this lesson.", {});
  step.readings = std::move(readings);
  return step;
}

}  // namespace

tl::expected<Lesson, Diagnostics> prepare(const Entry& entry, std::uint64_t seed, const std::string& folder,
                                          Diagnostics& warnings) {
  Reporter reporter;
  const auto failure = [&] { return tl::unexpected(reporter.errors()); };
  const auto source = read_text_file(entry.path);
  reporter.add_source(entry.path, source.value_or(""));
  if (!source) {
    reporter.error({0, source.error().line, source.error().column}, source.error().text);
    return failure();
  }
  auto root = parse_yaml(*source, reporter);
  if (!root) return failure();
  const std::string directory = std::filesystem::absolute(entry.path).parent_path().string();
  migration::migrate(*root, directory);
  check_form(*root, *file_format().front(), reporter);
  if (reporter.has_errors()) return failure();
  check_head(*root, entry, *source, reporter);
  std::vector<Reading> readings = readings_of(*root, reporter);
  const LessonPlan plan = plan_lesson(*root, seed, reporter);
  if (reporter.has_errors()) return failure();

  const YamlNode* moments = child(*root, "moments");
  const Material material{moments == nullptr ? &empty_map() : moments, plan.names,
                          record_runs(plan.runs, directory, folder, reporter)};
  if (reporter.has_errors()) return failure();

  Lesson lesson{
      entry.name, entry.title, entry.summary, entry.minutes, seed, texts_at(*root, "goals"), texts_at(*root, "terms"),
      {},         {}};
  for (std::size_t i = 0; i < plan.runs.size(); ++i) lesson.runs.push_back({plan.runs[i].title, run_file_name(i)});
  lesson.steps.push_back(card(lesson.title, lesson.summary, lesson.goals));
  StepReader reader(material, reporter, lesson.title);
  const std::vector<const YamlNode*> steps = items_at(*root, "steps");
  for (std::size_t i = 0; i < steps.size(); ++i) lesson.steps.push_back(reader.read(*steps[i], plan.steps[i]));
  if (!entry.exercise.empty()) lesson.steps.push_back(exercise_card(entry.exercise));
  if (!readings.empty()) lesson.steps.push_back(readings_card(std::move(readings)));
  if (reporter.has_errors()) return failure();
  warnings = reporter.warnings();
  return lesson;
}

}  // namespace orrery::lesson
