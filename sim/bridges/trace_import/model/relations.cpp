#include "bridges/trace_import/model/relations.h"

#include <algorithm>
#include <numeric>

namespace orrery::trace_import::model {

namespace {

// Calls in sequence never overlap, whereas short parallel ones often fail to. So a small share shows concurrency.
constexpr double kOverlapShareMin = 0.2;
// An overlap in a smaller share of all cases does not determine their steps.
constexpr double kRareShare = 0.02;
// Independent calls exceed this chi-square in one of 2,000 recordings.
constexpr double kChiSquareMin = 12;
// A weaker dependence is not worth separate alternatives. This is the square of the correlation.
constexpr double kDependenceMin = 0.1;
// Above this number of pairs, only a sample of the cases is compared.
constexpr std::uint64_t kPairsMax = 2'000'000;

void join(Cut& cut, std::size_t a, std::size_t b) {
  const std::size_t kept = std::min(cut.part_of[a], cut.part_of[b]), gone = std::max(cut.part_of[a], cut.part_of[b]);
  if (kept == gone) return;
  for (std::size_t& part : cut.part_of) part = part == gone ? kept : part - (part > gone ? 1 : 0);
  --cut.parts;
}

}  // namespace

Cut separate_parts(std::size_t labels) {
  Cut cut{std::vector<std::size_t>(labels), labels};
  std::iota(cut.part_of.begin(), cut.part_of.end(), 0);
  return cut;
}

Cut exclusive_cut(const Cases& cases, const Labels& labels) {
  Cut cut = separate_parts(labels.size());
  for (const Case& one : cases) {
    if (cut.parts == 1) break;
    for (const Use* use : one.uses) join(cut, position_of(labels, *one.uses.front()), position_of(labels, *use));
  }
  return cut;
}

Relations::Relations(const Cases& cases, const Labels& labels) : size_(labels.size()), pairs_(size_ * size_) {
  std::uint64_t pairs = 0;
  for (const Case& one : cases) {
    const std::uint64_t present = std::min(one.uses.size(), size_);
    pairs += present * present;
  }
  for (std::size_t i = 0; i < cases.size(); i += 1 + pairs / kPairsMax) add(cases[i], labels);
}

void Relations::add(const Case& one, const Labels& labels) {
  std::vector<std::size_t> present;
  std::vector<Interval> extents;
  for (const Use* use : one.uses) {
    const std::size_t label = position_of(labels, *use);
    const std::size_t known = std::ranges::find(present, label) - present.begin();
    if (known == present.size()) {
      present.push_back(label);
      extents.push_back(use->time);
    }
    extents[known].end = std::max(extents[known].end, use->time.end);
  }
  const int complete = one.is_cut_short ? 0 : 1;
  ++cases_;
  complete_ += complete;
  for (std::size_t a = 0; a < present.size(); ++a)
    for (std::size_t b = 0; b < present.size(); ++b) {
      Pair& both = pairs_[present[a] * size_ + present[b]];
      ++both.together;
      both.complete += complete;
      if (a >= b || extents[a].end > extents[b].start) continue;
      ++both.before;
      both.gaps += extents[b].start - extents[a].end;
    }
}

bool Relations::overlap(std::size_t a, std::size_t b) const {
  return pair(a, b).together - pair(a, b).before - pair(b, a).before > kOverlapShareMin * pair(a, b).together;
}

bool Relations::are_dependent(std::size_t a, std::size_t b) const {
  const double first = pair(a, a).complete, second = pair(b, b).complete;
  const double variances = first * (complete_ - first) * second * (complete_ - second);
  if (a == b || variances == 0) return false;
  const double covariance = complete_ * pair(a, b).complete - first * second;
  const double dependence = covariance * covariance / variances;
  return dependence >= 1 || (dependence >= kDependenceMin && complete_ * dependence >= kChiSquareMin);
}

// Repeatedly takes the label that the fewest remaining ones precede.
std::vector<std::size_t> Relations::usual_order() const {
  std::vector<std::size_t> order, earlier(size_);
  for (std::size_t a = 0; a < size_; ++a)
    for (std::size_t b = 0; b < size_; ++b) earlier[b] += precedes(a, b) ? 1 : 0;
  while (order.size() < size_) {
    const std::size_t next = std::ranges::min_element(earlier) - earlier.begin();
    order.push_back(next);
    earlier[next] = SIZE_MAX;
    for (std::size_t b = 0; b < size_; ++b) earlier[b] -= precedes(next, b) ? 1 : 0;
  }
  return order;
}

Cut Relations::sequence_cut(bool keeps_dependent) const {
  const std::vector<std::size_t> order = usual_order();
  Cut cut{std::vector<std::size_t>(size_), 0};
  std::size_t part_end = 0;
  for (std::size_t i = 0; i < size_; ++i) {
    if (i >= part_end) ++cut.parts;
    cut.part_of[order[i]] = cut.parts - 1;
    for (std::size_t j = std::max(i + 1, part_end); j < size_; ++j) {
      const double together = pair(order[i], order[j]).together;
      const bool are_alternatives = j == i + 1 && together == 0;
      if ((together >= kRareShare * cases_ && overlap(order[i], order[j])) ||
          (keeps_dependent && (are_alternatives || are_dependent(order[i], order[j]))))
        part_end = j + 1;
    }
  }
  return cut;
}

Cut Relations::parallel_cut() const {
  Cut cut = separate_parts(size_);
  for (std::size_t a = 0; a < size_; ++a)
    for (std::size_t b = 0; b < a; ++b)
      if (!overlap(a, b) || are_dependent(a, b)) join(cut, a, b);
  return cut;
}

Cut Relations::chain_cut() const {
  Cut cut = separate_parts(size_);
  for (std::size_t b = 0; b < size_; ++b) {
    const auto gap = [&](std::size_t a) { return pair(a, b).gaps / pair(a, b).before; };
    std::size_t closest = b;
    for (std::size_t a = 0; a < size_; ++a)
      if (precedes(a, b) && !overlap(a, b) && (closest == b || gap(a) < gap(closest))) closest = a;
    join(cut, closest, b);
  }
  return cut;
}

std::optional<std::size_t> Relations::deciding_label() const {
  std::optional<std::size_t> best;
  double highest = 0;
  for (std::size_t a = 0; a < size_; ++a) {
    const double minority = std::min(pair(a, a).complete, complete_ - pair(a, a).complete);
    double score = 0;
    for (std::size_t b = 0; b < size_; ++b) score += are_dependent(a, b) ? minority : 0;
    if (minority < kRareShare * complete_ || score <= highest) continue;
    highest = score;
    best = a;
  }
  return best;
}

}  // namespace orrery::trace_import::model
