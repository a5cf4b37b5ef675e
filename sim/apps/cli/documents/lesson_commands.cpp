#include "apps/cli/documents/lesson_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apps/cli/describe/catalog.h"
#include "base/core/value_text.h"
#include "teaching/lesson/prepare.h"

namespace orrery::cli {

namespace {

std::string scene_text(const lesson::Lesson& prepared, const lesson::Scene& scene) {
  const std::string& title = prepared.runs.at(scene.run).title;
  std::string text = fmt::format("[{} at {}", title.empty() ? fmt::format("run {}", scene.run + 1) : title,
                                 to_text(Duration::nanoseconds(scene.time_ns)));
  for (const lesson::Figure& figure : scene.figures) text += fmt::format("; {}: {}", figure.label, figure.value);
  return fmt::format("{}] {}", text, scene.summary);
}

void print_task(const lesson::Lesson& prepared, const lesson::Task& task) {
  for (const lesson::Attempt& attempt : task.attempts) {
    std::vector<std::string> chosen;
    chosen.reserve(task.controls.size());
    for (std::size_t i = 0; i < task.controls.size(); ++i)
      chosen.push_back(fmt::format("{}: {}", task.controls[i].label, task.controls[i].options[attempt.options[i]]));
    lesson::Scene figures = attempt.scene;
    figures.summary.clear();
    print_paragraph(fmt::format("({}) {} {}", attempt.meets_goal ? "x" : " ", fmt::join(chosen, ", "),
                                scene_text(prepared, figures)),
                    "      ");
  }
}

void print_step(const lesson::Lesson& prepared, const lesson::Step& step) {
  const auto paragraph = [](std::string_view label, const std::string& text) {
    if (!text.empty()) print_paragraph(fmt::format("{}{}", label, text), "    ");
  };
  if (step.type != lesson::StepType::attempt)
    for (const lesson::Scene& scene : step.scenes) paragraph("", scene_text(prepared, scene));
  paragraph("", step.say);
  for (const std::string& point : step.points) paragraph("- ", point);
  for (const auto& row : step.table) paragraph("", fmt::format("{}", fmt::join(row, " | ")));
  for (const lesson::Reading& reading : step.readings) {
    paragraph("- ", reading.about.empty() ? reading.title : fmt::format("{}: {}", reading.title, reading.about));
    // An address must stay on one line.
    print(fmt::format("      {}\n", reading.url));
  }
  paragraph("Question: ", step.question.text);
  for (const lesson::Choice& choice : step.question.choices)
    print_paragraph(fmt::format("({}) {}{}{}", choice.is_right ? "x" : " ", choice.text,
                                choice.feedback.empty() ? "" : ": ", choice.feedback),
                    "      ");
  for (const lesson::Scene& scene : step.question.reveal) paragraph("", scene_text(prepared, scene));
  print_task(prepared, step.task);
  paragraph("Hint: ", step.task.hint);
  paragraph("Explanation: ", step.explanation);
  paragraph("Notes: ", step.notes);
}

}  // namespace

tl::expected<std::vector<lesson::Entry>, std::string> lessons_named(const std::string& what, std::string_view command) {
  std::vector<lesson::Entry> entries = lesson::find_lessons(what);
  if (!entries.empty()) return entries;
  const std::vector<lesson::Entry> shipped = lesson::shipped_lessons();
  std::vector<std::string_view> names;
  names.reserve(shipped.size());
  for (const lesson::Entry& entry : shipped) names.push_back(entry.name);
  return tl::unexpected(fmt::format("orrery {}: no such file or lesson: {}{}; `orrery list lessons` lists them\n",
                                    command, in_quotes(what), suggestion(what, names)));
}

tl::expected<PreparedLesson, std::string> prepare_lesson(const lesson::Entry& entry, std::uint64_t seed) {
  PreparedLesson prepared;
  const auto path = prepared.scratch.file(lesson::kPreparedFile);
  if (!path) return tl::unexpected(fmt::format("orrery: {}\n", path.error()));
  prepared.folder = path->parent_path().string();
  auto result = lesson::prepare(entry, seed, prepared.folder, prepared.warnings);
  if (!result) return tl::unexpected(result.error().str());
  prepared.lesson = *std::move(result);
  return prepared;
}

ExitCode describe_lesson(const std::string& what, std::uint64_t seed) {
  if (lesson::is_course(what))
    return refuse("describe",
                  fmt::format("{} is a folder: name one lesson, or use `orrery list lessons`", in_quotes(what)));
  const auto prepared = lessons_named(what, "describe").and_then([&](const auto& entries) {
    return prepare_lesson(entries.front(), seed);
  });
  if (!prepared) return refuse_text(prepared.error());
  const lesson::Lesson& script = prepared->lesson;
  print(fmt::format("{}: a lesson, seed {}\n", script.name, seed));
  for (std::size_t i = 0; i < script.steps.size(); ++i) {
    print(fmt::format("\n{:2}. {}\n", i + 1, script.steps[i].title));
    print_step(script, script.steps[i]);
  }
  return ExitCode::held;
}

void validate_lessons(const std::string& what, const std::string& seeds, const ReportValidation& report) {
  const auto entries = lessons_named(what, "validate");
  if (!entries) return report({what, ExitCode::bad_input, entries.error()});
  const experiment::Seeds range = experiment::read_seeds(seeds).value_or(experiment::Seeds());
  for (const lesson::Entry& entry : *entries) {
    Validation found{entry.name, ExitCode::held, {}, "steps"};
    for (std::uint64_t i = 0; i < range.count() && found.code == ExitCode::held; ++i) {
      const auto prepared = prepare_lesson(entry, range[i]);
      if (prepared) {
        found.count = prepared->lesson.steps.size();
        found.messages = prepared->warnings.str();
        continue;
      }
      found = {entry.name, ExitCode::bad_input, prepared.error()};
      if (!seeds.empty()) found.messages += fmt::format("orrery validate: {} fails at seed {}\n", entry.name, range[i]);
    }
    report(found);
  }
}

}  // namespace orrery::cli
