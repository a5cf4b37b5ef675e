#include "bridges/trace_import/model/pieces.h"

#include <algorithm>

namespace orrery::trace_import::model {

namespace {

// The share of the cases that must agree on a pattern.
constexpr double kAgreementMin = 0.8;
// A case without the landmark cannot be split at it, so nearly all must have it.
constexpr double kLandmarkShareMin = 0.95;
// A sample of this size shows such a share well enough.
constexpr std::size_t kLandmarkCasesMax = 500;

void append(Case& to, const Case& from) { to.uses.insert(to.uses.end(), from.uses.begin(), from.uses.end()); }

// Whether most of the lists are equal. Boyer and Moore's vote finds the candidate.
bool mostly_agree(const std::vector<Labels>& lists) {
  Labels candidate;
  std::int64_t lead = 0;
  for (const Labels& list : lists) {
    if (lead == 0) candidate = list;
    lead += list == candidate ? 1 : -1;
  }
  return std::ranges::count(lists, candidate) >= kAgreementMin * lists.size();
}

// Counts the calls of each label that come between two calls of one callee.
void count_enclosed(const Case& one, const Labels& labels, std::vector<std::int64_t>& enclosed) {
  const Cases stages = stages_of(one);
  std::vector<std::size_t> last_stage(labels.size());
  for (std::size_t i = 0; i < stages.size(); ++i)
    for (const Use* use : stages[i].uses) last_stage[position_of(labels, *use)] = i;
  std::size_t reach = 0;
  for (std::size_t i = 0; i < stages.size(); ++i) {
    const bool is_enclosed = reach > i;
    for (const Use* use : stages[i].uses) {
      enclosed[position_of(labels, *use)] += is_enclosed ? 1 : 0;
      reach = std::max(reach, last_stage[position_of(labels, *use)]);
    }
  }
}

}  // namespace

Cases single_calls_of(const Case& one) {
  Cases calls;
  for (const Use* use : one.uses) calls.push_back({{use}});
  return calls;
}

Cases rounds_of(const Case& one) {
  Cases rounds;
  bool has_left = true;
  for (const Case& stage : stages_of(one)) {
    const Labels labels = labels_of(stage);
    const bool has_first = std::ranges::binary_search(labels, one.uses.front()->label());
    if (has_first && has_left) rounds.emplace_back();
    has_left = !has_first || labels.size() > 1;
    append(rounds.back(), stage);
  }
  return rounds;
}

Cases head_and_rest_of(const Case& one) {
  Cases pieces(2);
  const Cases stages = stages_of(one);
  const Labels head = labels_of(stages.front());
  for (const Case& stage : stages) append(pieces[pieces[1].uses.empty() && labels_of(stage) == head ? 0 : 1], stage);
  return pieces;
}

Cases pieces_around(const Case& one, std::int64_t label) {
  Cases pieces(3);
  for (const Case& stage : stages_of(one)) {
    const bool has_label = std::ranges::count(stage.uses, label, &Use::label) > 0;
    append(pieces[!pieces[1].uses.empty() ? 2 : has_label ? 1 : 0], stage);
  }
  return pieces;
}

bool is_loop(const Cases& cases) {
  std::vector<Labels> lists;
  bool has_repeated = false;
  for (const Case& one : cases) {
    Cases rounds = rounds_of(one);
    has_repeated = has_repeated || rounds.size() > 1;
    if (one.is_cut_short) rounds.pop_back();
    for (const Case& round : rounds) lists.push_back(labels_of(round));
  }
  return has_repeated && mostly_agree(lists);
}

std::vector<Cases> loops_and_rests_of(const Cases& cases) {
  Case repeated;
  for (const Case& one : cases) {
    const Cases rounds = rounds_of(one);
    for (std::size_t i = 0; i + 1 < rounds.size(); ++i) append(repeated, rounds[i]);
  }
  const Labels body = labels_of(repeated);
  std::vector<Cases> pieces(cases.size(), Cases(2));
  std::size_t without_rest = 0;
  for (std::size_t i = 0; i < cases.size(); ++i) {
    bool is_in_loop = true;
    for (const Case& stage : stages_of(cases[i])) {
      is_in_loop = is_in_loop && std::ranges::includes(body, labels_of(stage));
      append(pieces[i][is_in_loop ? 0 : 1], stage);
    }
    without_rest += is_in_loop ? 1 : 0;
  }
  if (without_rest >= kAgreementMin * cases.size()) pieces.clear();
  return pieces;
}

bool have_common_head(const std::vector<Cases>& pieces_by_case) {
  std::vector<Labels> heads;
  bool has_rest = false;
  for (const Cases& pieces : pieces_by_case) {
    heads.push_back(labels_of(pieces[0]));
    has_rest = has_rest || !pieces[1].uses.empty();
  }
  return has_rest && mostly_agree(heads);
}

std::optional<std::int64_t> landmark_of(const Cases& cases, const Labels& labels) {
  std::vector<std::int64_t> once(labels.size()), enclosed(labels.size());
  std::int64_t tried = 0;
  for (std::size_t i = 0; i < cases.size(); i += 1 + cases.size() / kLandmarkCasesMax, ++tried) {
    std::vector<std::int64_t> calls(labels.size());
    for (const Use* use : cases[i].uses) ++calls[position_of(labels, *use)];
    for (std::size_t label = 0; label < labels.size(); ++label)
      once[label] += calls[label] == 1 || (calls[label] == 0 && cases[i].is_cut_short) ? 1 : 0;
    count_enclosed(cases[i], labels, enclosed);
  }
  for (std::size_t label = 0; label < labels.size(); ++label)
    if (once[label] >= kLandmarkShareMin * tried && enclosed[label] > (1 - kLandmarkShareMin) * tried)
      return labels[label];
  return std::nullopt;
}

bool are_concurrent(const Cases& cases) {
  std::int64_t lead = 0;
  for (const Case& one : cases)
    if (one.uses.size() > 1) lead += stages_of(one).size() == 1 ? 1 : -1;
  return lead >= 0;
}

}  // namespace orrery::trace_import::model
