// The answers to each question of the lessons.
#include <algorithm>

#include "base/input/input_report.h"
#include "teaching/class_report/html.h"
#include "teaching/class_report/sections.h"

namespace orrery::class_report {

namespace {

constexpr std::size_t kHardestQuestionsMax = 5;

std::string hardest_questions(const AnswerTally& answers) {
  BarChart chart{"The questions with the most wrong answers",
                 {{"wrong", kBadColor}, {"right", kGoodColor}, {"skipped", kNeutralColor}}};
  for (const LessonTally& lesson : answers.lessons)
    for (const QuestionTally& one : lesson.questions)
      if (one.wrong > 0)
        chart.bars.push_back(
            {fmt::format("{} · {}", lesson.title, one.question.text), {one.wrong, one.right, one.skipped}});
  std::ranges::stable_sort(chart.bars, std::greater(), [](const Bar& bar) { return bar.counts.front(); });
  chart.bars.resize(std::min(chart.bars.size(), kHardestQuestionsMax));
  return chart.bars.empty() ? "" : text_element("h3", chart.title) + svg_of(chart);
}

std::string question_markup(const QuestionTally& tally, std::size_t number) {
  const Question& question = tally.question;
  const std::size_t answered = tally.right + tally.wrong;
  if (answered + tally.skipped == 0) return {};
  BarChart chart{question.text, {{"", kGoodColor}, {"", kBadColor}}, answered};
  std::size_t most_wrong = 0;
  std::string feedback;
  for (std::size_t i = 0; i < question.choices.size(); ++i) {
    const lesson::Choice& choice = question.choices[i];
    const std::size_t right = choice.is_right ? tally.chosen[i] : 0, wrong = tally.chosen[i] - right;
    chart.bars.push_back({(choice.is_right ? "✓ " : "") + choice.text, {right, wrong}});
    if (wrong <= most_wrong) continue;
    most_wrong = wrong;
    feedback = choice.feedback.empty() ? "" : remark(fmt::format("On “{}”: {}", choice.text, choice.feedback));
  }
  const std::string counts = fmt::format("{} of {} answered correctly.{}{}", tally.right, answered,
                                         tally.skipped > 0 ? fmt::format(" {} skipped it.", tally.skipped) : "",
                                         question.is_multiple ? " Several choices can be right." : "");
  return element(
      "div",
      text_element("h4", fmt::format("{}. {}", number, question.text)) + remark(counts) + svg_of(chart) + feedback,
      "question");
}

}  // namespace

std::string lessons_section(const AnswerTally& answers) {
  if (answers.students == 0) return {};
  std::string content = remark(
      fmt::format("From the saved work of {}. Right choices have a ✓.", counted_noun(answers.students, "student")));
  if (answers.unmatched > 0)
    content += remark(fmt::format(
        "Not counted: {} to questions that the course does not have. Name the students' site with --course.",
        counted_noun(answers.unmatched, "answer")));
  content += hardest_questions(answers);
  for (const LessonTally& lesson : answers.lessons) {
    content += text_element("h3", fmt::format("{} ({})", lesson.title, counted_noun(lesson.students, "student")));
    for (std::size_t i = 0; i < lesson.questions.size(); ++i) content += question_markup(lesson.questions[i], i + 1);
  }
  return section("lessons", "Lessons", content);
}

}  // namespace orrery::class_report
