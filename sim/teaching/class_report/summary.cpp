#include "teaching/class_report/summary.h"

#include <algorithm>
#include <map>
#include <utility>

#include "base/core/value_text.h"

namespace orrery::class_report {

namespace {

using exercise::cell_in;

std::optional<std::int64_t> number_in_cell(const exercise::GradeRow& row, const std::string& column) {
  const auto number = read_integer(cell_in(row, column));
  return number ? std::optional(*number) : std::nullopt;
}

// The points of a stage that is worth none do not tell its result.
Result stage_result(const Student& student, const exercise::Stage& stage) {
  const auto points = number_in_cell(student.row, "stage_" + stage.id);
  if (!points || !student.points) return Result::ungraded;
  if (!student.record.problems.empty()) return Result::not_allowed;
  if (stage.points > 0) return *points > 0 ? Result::passed : Result::failed;
  const auto recorded = student.record.stages.find(stage.id);
  if (recorded != student.record.stages.end()) return recorded->second.reason.empty() ? Result::passed : Result::failed;
  return cell_in(student.row, "status") == "passed" ? Result::passed : Result::ungraded;
}

Student student_of(const exercise::Exercise& exercise, const exercise::RecordedRow& recorded) {
  Student student{recorded.row, recorded.record, number_in_cell(recorded.row, "points"),
                  number_in_cell(recorded.row, "price")};
  if (student.points) student.result = cell_in(student.row, "status") == "passed" ? Result::passed : Result::failed;
  if (student.points && !student.record.problems.empty()) student.result = Result::not_allowed;
  for (const exercise::Stage& stage : exercise.stages) {
    student.stages.push_back(stage_result(student, stage));
    // Without a record, the table still has the reason for the first failure.
    if (student.stages.back() == Result::failed && student.record.stages.empty())
      student.record.stages[stage.id].reason = cell_in(student.row, "first_failure");
  }
  for (const exercise::Stage& stage : exercise.stages) student.record.stages.try_emplace(stage.id);
  return student;
}

class Summarizer {
 public:
  Summarizer(const exercise::Exercise& exercise, Form form, const HasPage& has_page)
      : exercise_(exercise), form_(form), has_page_(has_page) {}

  Summary run(const std::vector<exercise::RecordedRow>& rows) && {
    summary_.stages.resize(exercise_.stages.size());
    for (const exercise::RecordedRow& row : rows) add_student(student_of(exercise_, row));
    for (auto& [key, group] : groups_) add_group(std::move(group));
    std::ranges::stable_sort(summary_.groups, std::greater(), [](const Group& one) { return one.members.size(); });
    const std::vector<Trait> traits = traits_of(designs_);
    for (const Suspect& suspect : suspects_among(traits, summary_.stages)) {
      const std::size_t stage = suspect.outcomes.front();
      summary_.misconceptions.push_back(
          {suspect, example_run(in_both(suspect.trait.holders, summary_.stages[stage].failing), stage)});
    }
    for (Group& group : summary_.groups) add_traits(group, traits);
    return std::move(summary_);
  }

 private:
  const exercise::RecordedStage& recorded(std::size_t student, std::size_t stage) const {
    return summary_.students[student].record.stages.at(exercise_.stages[stage].id);
  }

  void add_student(Student added) {
    if (auto& design = added.record.design; design && design->has_unchecked_values && form_ == Form::anonymous)
      design->values.clear();
    if (added.points) ++summary_.graded;
    const std::size_t position = summary_.students.size();
    const Student& student = summary_.students.emplace_back(std::move(added));
    if (student.record.design && student.points) designs_[position] = *student.record.design;
    if (student.result == Result::not_allowed)
      for (const challenge::Problem& problem : student.record.problems)
        add_failure(position, {std::nullopt, cause_of_problem(problem, exercise_.challenge.get()), problem.text});
    const bool is_design = exercise_.challenge != nullptr;
    bool is_first = true;
    for (std::size_t stage = 0; stage < student.stages.size(); ++stage) {
      if (student.stages[stage] == Result::passed) summary_.stages[stage].passing.insert(position);
      if (student.stages[stage] != Result::failed) continue;
      summary_.stages[stage].failing.insert(position);
      const exercise::RecordedStage& failed = recorded(position, stage);
      const Cause cause = failed.cause.empty() ? cause_in_reason(failed.reason, is_design) : Cause{failed.cause};
      if (std::exchange(is_first, false) || is_design) add_failure(position, {stage, cause, failed.reason});
    }
  }

  void add_failure(std::size_t student, Failure failure) {
    if (form_ == Form::anonymous && !failure.cause.general_text.empty()) {
      failure.cause.text = failure.cause.general_text;
      failure.sample.clear();
    }
    groups_.try_emplace({failure.stage, failure.cause.text}, Group{{}, {failure}})
        .first->second.members.insert(student);
  }

  void add_group(Group group) {
    Failure& failure = group.failures.front();
    if (failure.stage) {
      for (const std::size_t one : group.members)
        if (const auto goal = missed_goal(recorded(one, *failure.stage).reason);
            goal && !recorded(one, *failure.stage).cause.empty())
          ++failure.goals[*goal];
      failure.run = example_run(group.members, *failure.stage);
      if (failure.run) failure.sample = recorded(failure.run->student, *failure.stage).reason;
    }
    const auto same = std::ranges::find(summary_.groups, group.members, &Group::members);
    if (same == summary_.groups.end())
      summary_.groups.push_back(std::move(group));
    else
      same->failures.push_back(std::move(failure));
  }

  // A public seed can be shown to the class. The submission with the most points has the fewest other mistakes.
  std::optional<ExampleRun> example_run(const Members& members, std::size_t stage) const {
    std::vector<std::size_t> candidates(members.begin(), members.end());
    std::ranges::stable_sort(candidates, {}, [&](std::size_t one) {
      return std::pair(recorded(one, stage).is_private, -summary_.students[one].points.value_or(0));
    });
    for (const std::size_t one : candidates)
      if (const exercise::RecordedStage& failed = recorded(one, stage); !failed.run.empty() && has_page_(failed.run))
        return ExampleRun{one, failed.run, failed.is_private};
    return std::nullopt;
  }

  // The designs that pass the group's first stage, or else all the others. Parts do not explain a forbidden change.
  Members compared_with(const Group& group) const {
    const Failure& first = group.failures.front();
    if (!first.stage && first.cause.text != kAboveBudget) return {};
    Members others, passing;
    for (const auto& [position, design] : designs_) {
      if (group.members.contains(position) || summary_.students[position].result == Result::not_allowed) continue;
      others.insert(position);
      if (first.stage && summary_.stages[*first.stage].passing.contains(position)) passing.insert(position);
    }
    return passing.empty() ? others : passing;
  }

  void add_traits(Group& group, const std::vector<Trait>& traits) const {
    group.compared = compared_with(group);
    Outcome outcome{group.members, group.compared};
    const auto add = [&](const Trait& trait) {
      if (in_both(trait.holders, group.members).size() > 1 &&
          std::ranges::count(group.traits, trait.text, &Trait::text) == 0)
        group.traits.push_back(trait);
    };
    // A small group fits many traits by chance, so those that hold for the whole class come first.
    std::vector<Trait> established;
    established.reserve(summary_.misconceptions.size());
    for (const Misconception& found : summary_.misconceptions) established.push_back(found.suspect.trait);
    for (const std::vector<Trait>* candidates : {&std::as_const(established), &traits})
      for (const Suspect& suspect : suspects_among(*candidates, {&outcome, 1})) {
        add(suspect.trait);
        std::ranges::for_each(suspect.companions, add);
        outcome.failing = only_in(outcome.failing, suspect.trait.holders);
      }
  }

  const exercise::Exercise& exercise_;
  Form form_;
  const HasPage& has_page_;
  Summary summary_;
  std::map<std::pair<std::optional<std::size_t>, std::string>, Group> groups_;  // by stage and cause
  std::map<std::size_t, exercise::RecordedDesign> designs_;
};

}  // namespace

Summary summarize(const exercise::Exercise& exercise, const std::vector<exercise::RecordedRow>& rows, Form form,
                  const HasPage& has_page) {
  return Summarizer(exercise, form, has_page).run(rows);
}

}  // namespace orrery::class_report
