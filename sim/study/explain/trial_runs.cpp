#include "study/explain/trial_runs.h"

#include <algorithm>
#include <vector>

namespace orrery::explain {

namespace {

// A trial that is under way.
struct Course {
  Trial* trial;
  Overrides setup;  // the design and the relative
  trials::Timing timing;
  const RunResult* loaded = nullptr;

  Rerun step(const Reruns& reruns) const {
    Overrides overrides = setup;
    std::ranges::copy(trials::length_overrides(reruns.scenario(), timing), std::back_inserter(overrides));
    return {std::move(overrides), trial->relative.seed_offset,
            timing.length() == reruns.scenario().run_for ? trial->limit : FailureLimit()};
  }
};

// A move can copy a group with its faults, so the relative is that of the changed scenario.
std::optional<Course> course_of(Trial& trial, const Reruns& reruns) {
  trials::Setup setup;
  if (trial.design.empty() || trial.relative == trials::Relative()) {
    setup = trials::setup_of(trial.relative, reruns.scenario(), reruns.scenario(), reruns.seed());
  } else if (const auto changed = reruns.load({trial.design})) {
    setup = trials::setup_of(trial.relative, *changed, reruns.scenario(), reruns.seed());
  } else {
    return std::nullopt;
  }
  setup.overrides.insert(setup.overrides.begin(), trial.design.begin(), trial.design.end());
  Course course{&trial, std::move(setup.overrides), trial.timing.value_or(setup.timing)};
  if (trial.timing || !trial.recovery) return course;
  course.timing = trials::until_recovery(setup.timing, *trial.recovery);
  // The times in a scenario can rule out a shorter run.
  if (!reruns.objection(course.step(reruns)).empty()) course.timing = setup.timing;
  return course;
}

void run_steps(const std::vector<Course*>& courses, Reruns& reruns, std::size_t reserve) {
  std::vector<Rerun> batch;
  batch.reserve(courses.size());
  for (const Course* course : courses) batch.push_back(course->step(reruns));
  reruns.run(batch, reserve);
}

// False if the load ends here.
bool go_on(Course& course, const Reruns& reruns) {
  Trial& trial = *course.trial;
  trial.loaded = trial.last = course.step(reruns);
  trial.timing = course.timing;
  course.loaded = reruns.result(trial.loaded);
  if (course.loaded == nullptr) return false;
  trial.outlook = trials::outlook_of(course.loaded->findings);
  trial.outlook.has_open_requests = trials::has_uncounted_requests(*course.loaded, reruns.outcome(trial.loaded));
  const auto next = trials::prolonged(reruns.scenario(), course.timing, trial.outlook, course.loaded->records);
  if (!next || !trial.is_prolonged) return false;
  course.timing = *next;
  return true;
}

void finish(const Course& course, const Reruns& reruns) {
  Trial& trial = *course.trial;
  trial.last = course.step(reruns);
  const RunResult* last = reruns.result(trial.last);
  if (course.loaded == nullptr || last == nullptr) return;
  RunResult& result = trial.result.emplace(*course.loaded);
  if (trial.is_drained()) {
    result.findings = trials::with_drain(std::move(result.findings), last->findings);
    for (std::size_t i = 0; i < reruns.gauge_count(); ++i)
      if (result.told[i].statistic == "max")
        result.told[i].figure = std::max(result.told[i].figure, last->told[i].figure);
  }
  trial.outcome = reruns.outcome(trial.loaded, result);
}

}  // namespace

std::optional<Overrides> first_step_of(Trial trial, const Reruns& reruns) {
  const std::optional<Course> course = course_of(trial, reruns);
  return course ? std::optional(course->step(reruns).overrides) : std::nullopt;
}

void carry_out(std::span<Trial> all, Reruns& reruns, std::size_t reserve) {
  std::vector<Course> courses;
  for (Trial& trial : all) {
    trial.result.reset();
    if (auto course = course_of(trial, reruns)) courses.push_back(*std::move(course));
  }
  std::vector<Course*> open;
  open.reserve(courses.size());
  for (Course& course : courses) open.push_back(&course);
  while (!open.empty()) {
    run_steps(open, reruns, reserve);
    std::erase_if(open, [&](Course* course) { return !go_on(*course, reruns); });
  }
  for (Course& course : courses)
    if (const auto idle = trials::drained(reruns.scenario(), course.timing, course.trial->outlook);
        idle && course.loaded != nullptr) {
      course.timing = *idle;
      open.push_back(&course);
    }
  run_steps(open, reruns, reserve);
  for (const Course& course : courses) finish(course, reruns);
}

}  // namespace orrery::explain
