#include "teaching/lesson/choices.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"

namespace orrery::lesson {

namespace {

struct Candidate {
  Choice choice;
  std::optional<double> number = {};
  bool is_otherwise = false;
};

std::vector<Candidate> read_candidates(const RunView& run, const YamlNode& written) {
  std::vector<Candidate> candidates;
  for (const YamlNode* group : items_at(written, "nodes"))
    for (const NodeId id : run.nodes(*group))
      candidates.push_back({{std::string(run.recorded(group->place).file.node_name(id)), false, {}}});
  for (const YamlNode& item : written.items) {
    const Value value = run.value(item.is_text() ? item : *child(item, "text"));
    const bool is_otherwise = text_at(item, "when") == "otherwise";
    const bool holds = child(item, "when") != nullptr && !is_otherwise && run.all_hold(item, "when");
    candidates.push_back({{value.text, holds, run.text(item, "feedback")}, value.number, is_otherwise});
  }
  return candidates;
}

void mark_answer(std::vector<Candidate>& candidates, const RunView& run, const YamlNode& written, bool is_multiple) {
  const Value answer = run.value(written);
  for (const std::string& right : is_multiple && !answer.items.empty() ? answer.items : std::vector{answer.text}) {
    const auto found = std::ranges::find(candidates, right, [](const Candidate& one) { return one.choice.text; });
    if (found == candidates.end())
      throw Mistake{written.place, fmt::format("the answer is {}, which is not among the choices", in_quotes(right))};
    found->choice.is_right = true;
  }
}

}  // namespace

std::vector<Choice> choices_of(const RunView& run, const YamlNode& ask, bool is_multiple) {
  const YamlNode& written = *child(ask, "choices");
  std::vector<Candidate> candidates = read_candidates(run, written);
  if (const YamlNode* answer = child(ask, "answer")) mark_answer(candidates, run, *answer, is_multiple);
  if (std::ranges::none_of(candidates, [](const Candidate& one) { return one.choice.is_right; }))
    for (Candidate& one : candidates) one.choice.is_right = one.is_otherwise;
  // The position of a number must not give the answer away.
  if (std::ranges::all_of(candidates, [](const Candidate& one) { return one.number.has_value(); }))
    std::ranges::stable_sort(candidates, {}, &Candidate::number);

  std::vector<Choice> merged;
  for (const Candidate& one : candidates) {
    const auto equal = std::ranges::find(merged, one.choice.text, &Choice::text);
    if (equal == merged.end())
      merged.push_back(one.choice);
    else if (one.choice.is_right && !equal->is_right)
      *equal = one.choice;
  }
  std::vector<std::string> right;
  for (Choice& choice : merged) {
    if (!choice.is_right) continue;
    right.push_back(in_quotes(choice.text));
    choice.feedback.clear();  // it is written for the seeds at which the choice is wrong
  }
  if (right.empty())
    throw Mistake{written.place, "no choice is right in this run", "give an `answer`, or a `when` that holds"};
  if (right.size() > 1 && !is_multiple)
    throw Mistake{written.place, fmt::format("several choices are right in this run: {}", fmt::join(right, ", ")),
                  "change their conditions, or add `multiple: true`"};
  if (merged.size() < 2) throw Mistake{written.place, "a question needs at least two different choices"};
  return merged;
}

}  // namespace orrery::lesson
