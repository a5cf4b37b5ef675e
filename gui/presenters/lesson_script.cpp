#include "presenters/lesson_script.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace orrery::gui {

LessonScript::LessonScript(const lesson::Lesson& lesson) : lesson_(lesson), progress_(lesson.steps.size()) {}

std::span<const lesson::Scene> LessonScript::scenesOf(std::size_t index, const Progress& progress) const {
  const lesson::Step& one = lesson_.steps[index];
  if (one.type == lesson::StepType::attempt) return {&one.task.attempts[progress.attempt].scene, 1};
  return progress.isAnswered && !one.question.reveal.empty() ? one.question.reveal : one.scenes;
}

std::span<const lesson::Scene> LessonScript::scenes() const { return scenesOf(index_, progress_[index_]); }

std::vector<std::span<const lesson::Scene>> LessonScript::neighbours() const {
  std::vector<std::span<const lesson::Scene>> all{scenesOf(index_, {.isAnswered = true, .attempt = solutionIndex()})};
  if (!isLast()) all.push_back(scenesOf(index_ + 1, {}));
  all.push_back(scenesOf(index_, {}));
  if (index_ > 0) all.push_back(scenesOf(index_ - 1, progress_[index_ - 1]));
  return all;
}

bool LessonScript::isOpen() const {
  if (step().type == lesson::StepType::attempt) return !attempt().meets_goal;
  return step().type == lesson::StepType::ask && !progress_[index_].isAnswered;
}

bool LessonScript::isChoiceRight() const {
  const std::vector<lesson::Choice>& choices = step().question.choices;
  for (std::size_t i = 0; i < choices.size(); ++i)
    if (choices[i].is_right != chosen().contains(i)) return false;
  return true;
}

std::size_t LessonScript::solutionIndex() const {
  const std::vector<lesson::Attempt>& attempts = step().task.attempts;
  std::size_t best = 0, fewest = std::numeric_limits<std::size_t>::max();
  for (std::size_t i = 0; i < attempts.size(); ++i) {
    std::size_t changes = 0;
    for (std::size_t control = 0; control < attempts[i].options.size(); ++control)
      changes += attempts[i].options[control] != attempt().options[control] ? 1 : 0;
    if (!attempts[i].meets_goal || changes >= fewest) continue;
    best = i;
    fewest = changes;
  }
  return best;
}

void LessonScript::solve() {
  progress_[index_].attempt = solutionIndex();
  progress_[index_].isAnswered = step().type == lesson::StepType::ask;
}

void LessonScript::show(bool plays) {
  isPlaying_ = plays && std::ranges::any_of(scenes(), [](const auto& scene) { return scene.from_ns < scene.time_ns; });
  emit scenesChanged();
  emit changed();
}

void LessonScript::next() {
  if (isPlaying_) return arrive();
  if (isOpen())
    solve();
  else if (isLast())
    return;
  else
    progress_[++index_] = {};
  show(true);
}

void LessonScript::back() {
  if (progress_[index_].isAnswered || progress_[index_].attempt != 0) {
    progress_[index_] = {};
  } else if (index_ > 0) {
    --index_;
    if (isOpen()) solve();
  }
  show(false);
}

void LessonScript::goTo(std::size_t index, bool isSolved) {
  index_ = std::min(index, lesson_.steps.size() - 1);
  progress_[index_] = {};
  if (isSolved) solve();
  show(false);
}

void LessonScript::replay() { show(true); }

void LessonScript::arrive() {
  if (std::exchange(isPlaying_, false)) emit changed();
}

void LessonScript::choose(std::size_t choice) {
  if (isPlaying_ || !isOpen() || choice >= step().question.choices.size()) return;
  std::set<std::size_t>& choices = progress_[index_].chosen;
  if (!choices.insert(choice).second) choices.erase(choice);
  if (step().question.is_multiple) return emit changed();
  next();
}

void LessonScript::setOption(std::size_t control, std::size_t option) {
  if (control >= step().task.controls.size()) return;
  std::vector<std::size_t> options = attempt().options;
  options[control] = option;
  const std::vector<lesson::Attempt>& attempts = step().task.attempts;
  const auto found = std::ranges::find(attempts, options, &lesson::Attempt::options);
  if (found == attempts.end()) return;
  progress_[index_].attempt = static_cast<std::size_t>(found - attempts.begin());
  show(true);
}

void LessonScript::showHint() {
  if (step().task.hint.empty()) return;
  progress_[index_].isHintShown = true;
  emit changed();
}

}  // namespace orrery::gui
