#include <catch2/catch.hpp>

#include "teaching/class_report/answer_tally.h"
#include "teaching/class_report/causes.h"
#include "teaching/class_report/suspects.h"

namespace orrery::class_report {

namespace {

using Texts = std::vector<std::string>;

// The designs of a class, and their results in one stage.
class OneStageClass {
 public:
  // A part is "NAME" or "NAME@SPOT".
  void add(int count, bool passes, const Texts& parts, const std::map<std::string, std::string>& values = {}) {
    exercise::RecordedDesign design{.values = values};
    for (const std::string& part : parts) {
      const std::size_t at = part.find('@');
      design.parts.push_back(part.substr(0, at));
      design.placements.push_back({design.parts.back(), at == std::string::npos ? "" : part.substr(at + 1)});
    }
    for (; count > 0; --count) {
      (passes ? outcome_.passing : outcome_.failing).insert(designs_.size());
      designs_.emplace(designs_.size(), design);
    }
  }

  Texts suspects() const {
    Texts texts;
    for (const Suspect& suspect : suspects_among(traits_of(designs_), {&outcome_, 1}))
      texts.push_back(suspect.trait.text);
    return texts;
  }

 private:
  std::map<std::size_t, exercise::RecordedDesign> designs_;
  Outcome outcome_;
};

lesson::Step question_step(std::string text, std::vector<lesson::Choice> choices) {
  lesson::Step step;
  step.type = lesson::StepType::ask;
  step.question.text = std::move(text);
  step.question.choices = std::move(choices);
  return step;
}

}  // namespace

TEST_CASE("a number that matters only with one choice is a suspect among the designs with that choice") {
  OneStageClass designs;
  designs.add(5, true, {}, {{"placement", "ranges"}, {"block", "1"}});
  designs.add(6, true, {}, {{"placement", "slots"}, {"block", "10"}});
  designs.add(3, false, {}, {{"placement", "slots"}, {"block", "1"}});
  designs.add(1, false, {}, {{"placement", "slots"}, {"block", "2"}});
  CHECK(designs.suspects() == Texts{"Has placement: slots, with block: 1 to 2 (the others with slots have 10)"});
}

TEST_CASE("each substitute for a missing part is a suspect of its own") {
  OneStageClass designs;
  designs.add(6, true, {"Breaker@app → ratings"}, {{"app.workers", "20"}});
  designs.add(5, false, {"Retry"}, {{"app.workers", "20"}});
  designs.add(4, false, {"Breaker@app → menus"}, {{"app.workers", "20"}});
  designs.add(2, false, {}, {{"app.workers", "40"}});
  designs.add(2, false, {}, {{"app.workers", "60"}});
  CHECK(designs.suspects() == Texts{"Lacks Breaker on app → ratings", "Uses Retry", "Uses Breaker on app → menus",
                                    "Has app.workers: 40 to 60 (the others have 20)"});
}

TEST_CASE("a part with an alternative is missing only if both are") {
  OneStageClass designs;
  designs.add(4, true, {"Breaker"});
  designs.add(4, true, {"Bulkhead"});
  designs.add(3, false, {});
  CHECK(designs.suspects() == Texts{"Uses neither Breaker nor Bulkhead"});
}

TEST_CASE("a part can be right with another and wrong without it") {
  OneStageClass designs;
  designs.add(4, true, {"Retry", "Keys"});
  designs.add(4, true, {});
  designs.add(3, false, {"Retry"});
  CHECK(designs.suspects() == Texts{"Uses Retry without Keys"});
}

TEST_CASE("values are compared as quantities") {
  OneStageClass designs;
  for (const char* value : {"0.5s", "600ms", "2s"}) designs.add(2, true, {"Timeout"}, {{"timeout", value}});
  for (const char* value : {"900us", "0.04s", "30ms"}) designs.add(1, false, {"Timeout"}, {{"timeout", value}});
  CHECK(designs.suspects() == Texts{"Has timeout: 900 us to 0.04 s (the others have 0.5 s to 2 s)"});
}

TEST_CASE("nothing is a suspect without a contrast or for one design") {
  OneStageClass all_fail, unrelated, alone;
  all_fail.add(5, false, {"Retry"});
  all_fail.add(5, false, {});
  CHECK(all_fail.suspects().empty());
  for (const bool passes : {true, false})
    for (const Texts& parts : {Texts{"Retry"}, Texts{}}) unrelated.add(3, passes, parts);
  CHECK(unrelated.suspects().empty());
  alone.add(5, true, {});
  alone.add(1, false, {"Retry"});
  CHECK(alone.suspects().empty());
}

TEST_CASE("a program's cause has no file, time, name or figure") {
  const auto cause = [](const char* reason) { return cause_in_reason(reason, false).text; };
  CHECK(cause("KeyError: 'k3' (my (1).py, line 12) (proxy-1 at 1.5 s, request get)\nTraceback") == "KeyError: '…'");
  CHECK(cause("the group has used up its 5000 steps (max_steps) (proxy at 0 s, start)") ==
        "the group has used up its N steps (max_steps)");
  CHECK(cause("linearizability is violated at 2 s: client-1: read 3") == "Invariant violated: linearizability");
  CHECK(cause("success_rate of client: 50% (at least 99%)\nHint: Retry.") ==
        "Expectation missed: success_rate of client");
  CHECK(cause_in_reason("Orders: 80%; the goal is at least 95%", true).text == "Goal missed: Orders");
}

TEST_CASE("the key of a question is the one that JavaScript computes") {
  lesson::Lesson lesson;
  // The two last choices have different orders in UTF-8 and in UTF-16.
  const auto step =
      question_step("Größe \"😀\"\n→?", {{"no", false, ""}, {"a", true, ""}, {"ｚ", true, ""}, {"😀", true, ""}});
  lesson.steps = {step, step};
  const LessonQuestions found = questions_of("a.html", lesson);
  CHECK(found.questions.at(0).key == "35-1y4dxdy-0");
  CHECK(found.questions.at(1).key == "35-1y4dxdy-1");
}

TEST_CASE("an answer is right only with exactly the right choices") {
  const std::vector<LessonQuestions> lessons{
      {"a.html", "A", {{"q", "Which?", true, {{"x", true, ""}, {"y", true, ""}, {"z", false, ""}}}}, {"task"}}};
  std::vector<exercise::Answers> students{
      {{"a.html/q", std::nullopt}, {"a.html/task", Texts{"2s"}}, {"b.html/q", Texts{"x"}}}};
  for (const Texts& chosen : {Texts{"y", "x"}, Texts{"x"}, Texts{"x", "y", "z"}, Texts{}, Texts{"x", "unknown"}})
    students.push_back({{"a.html/q", chosen}});
  const AnswerTally tally = tally_answers(lessons, students);
  const QuestionTally& question = tally.lessons.at(0).questions.at(0);
  CHECK(question.chosen == std::vector<std::size_t>{3, 2, 1});
  CHECK(question.right == 1);
  CHECK(question.wrong == 3);
  CHECK(question.skipped == 1);
  CHECK(tally.unmatched == 2);
}

}  // namespace orrery::class_report
