#include "bridges/trace_import/model/shape.h"

#include <algorithm>
#include <optional>

#include "bridges/trace_import/model/pieces.h"
#include "bridges/trace_import/model/relations.h"

namespace orrery::trace_import::model {

namespace {

// A rarer call that only failing requests make is part of their error handling, and no step that the others missed.
constexpr double kErrorPathShareMax = 0.05;
// Deeper steps are hard to read, and would approach the nesting limit of a scenario file.
constexpr int kNestingMax = 6;
// The cost of their relations is quadratic.
constexpr std::size_t kRelatedLabelsMax = 300;
// Calls without an order may take this many times as long as they did, before more of them run at once.
constexpr double kUnorderedStretchMax = 1.05;

// The time that `at_once` workers need for jobs that they take in order.
std::int64_t makespan(const Times& jobs, std::int64_t at_once) {
  if (jobs.empty()) return 0;
  if (at_once >= std::ssize(jobs)) return std::ranges::max(jobs);
  Times ends(at_once);
  for (const std::int64_t job : jobs) *std::ranges::min_element(ends) += job;
  return std::ranges::max(ends);
}

// For a shape that runs all of its parts.
void set_durations(Shape& shape) {
  shape.durations.clear();
  for (std::size_t i = 0; i < shape.parts.front().durations.size(); ++i) {
    Times jobs;
    for (const Shape& part : shape.parts) jobs.push_back(part.durations[i]);
    shape.durations.push_back(makespan(jobs, shape.at_once));
  }
}

// The concurrency of the pieces of each case. It is a limit only if it has often made a piece wait.
std::int64_t concurrency_of(const std::vector<Cases>& pieces_by_case) {
  Times peaks, counts;
  for (const Cases& pieces : pieces_by_case) {
    std::vector<Interval> extents;
    for (const Case& piece : pieces)
      if (!piece.uses.empty()) extents.push_back(extent_of(piece));
    if (extents.size() < 2) continue;
    peaks.push_back(peak_of(extents));
    counts.push_back(std::ssize(extents));
  }
  if (median(peaks) <= 1) return 1;
  const std::int64_t limit = quantile(sorted(peaks), 950);
  std::int64_t larger = 0, limited = 0;
  for (std::size_t i = 0; i < peaks.size(); ++i) {
    larger += counts[i] > limit ? 1 : 0;
    limited += counts[i] > limit && peaks[i] <= limit ? 1 : 0;
  }
  return limited * 2 > larger ? limit : INT64_MAX;
}

std::vector<Cases> split_each(const Cases& cases, Cases (*split)(const Case&)) {
  std::vector<Cases> pieces;
  for (const Case& one : cases) pieces.push_back(split(one));
  return pieces;
}

std::vector<Cases> split_each(const Cases& cases, const Labels& labels, const Cut& cut) {
  std::vector<Cases> pieces(cases.size(), Cases(cut.parts));
  for (std::size_t i = 0; i < cases.size(); ++i)
    for (const Use* use : cases[i].uses) pieces[i][cut.part_of[position_of(labels, *use)]].uses.push_back(use);
  return pieces;
}

// Long loops fail more often than short ones, so the failed ones must count too. As in the Kaplan-Meier estimate, each
// takes the length of a loop that got at least as far. Both lists are sorted.
Times intended_counts(Times complete, const Times& cut_short) {
  RandomStream random(1, 0);
  Times counts;
  for (auto reached = cut_short.rbegin(); reached != cut_short.rend(); ++reached) {
    for (; !complete.empty() && complete.back() >= *reached; complete.pop_back()) counts.push_back(complete.back());
    counts.push_back(counts.empty() ? *reached : counts[random.below(counts.size())]);
  }
  counts.insert(counts.end(), complete.begin(), complete.end());
  return counts;
}

class ShapeFinder {
 public:
  explicit ShapeFinder(int splits) : splits_(splits) {}

  Shape find(Cases cases, int depth) {
    std::vector<std::size_t> positions;
    Cases made;
    double skipped = 0;
    for (std::size_t i = 0; i < cases.size(); ++i) {
      if (cases[i].uses.empty()) {
        skipped += cases[i].is_cut_short ? 0 : 1;
        continue;
      }
      positions.push_back(i);
      made.push_back(std::move(cases[i]));
    }
    if (made.size() < kErrorPathShareMax * cases.size() && std::ranges::all_of(made, &Case::is_cut_short))
      skipped = cases.size() - made.size();
    Shape shape = made.empty() ? Shape() : divide(made, depth);
    if (!made.empty()) shape.chance = made.size() / (made.size() + skipped);
    Times durations(cases.size());
    for (std::size_t i = 0; i < positions.size(); ++i) durations[positions[i]] = shape.durations[i];
    shape.durations = std::move(durations);
    return shape;
  }

 private:
  Shape divide(const Cases& cases, int depth) {
    const Labels labels = labels_of(cases);
    const bool are_single = std::ranges::all_of(cases, [](const Case& one) { return one.uses.size() == 1; });
    if (are_single && labels.size() == 1) return call(cases);
    if (!are_single && (labels.size() == 1 || depth >= kNestingMax)) return unordered(cases, labels, depth);
    const Cut cut = exclusive_cut(cases, labels);
    if (cut.parts == 1 && labels.size() > kRelatedLabelsMax) return unordered(cases, labels, depth);
    if (cut.parts == 1) return divide_related(cases, labels, depth);
    std::vector<std::size_t> choices;
    for (const Case& one : cases) choices.push_back(cut.part_of[position_of(labels, *one.uses.front())]);
    return one_of(cases, choices, depth);
  }

  // Tries the divisions from the most exact to the least.
  Shape divide_related(const Cases& cases, const Labels& labels, int depth) {
    if (const auto landmark = landmark_of(cases, labels); landmark && take_split()) {
      std::vector<Cases> pieces;
      for (const Case& one : cases) pieces.push_back(pieces_around(one, *landmark));
      return all_of(Shape::Kind::sequence, cases, std::move(pieces), depth);
    }
    const Relations relations(cases, labels);
    const auto by = [&](Shape::Kind kind, const Cut& cut) {
      return all_of(kind, cases, split_each(cases, labels, cut), depth);
    };
    if (const Cut cut = relations.sequence_cut(true); cut.parts > 1) return by(Shape::Kind::sequence, cut);
    const bool is_concurrent = are_concurrent(cases);
    if (is_concurrent) {
      if (const Cut cut = relations.parallel_cut(); cut.parts > 1) return by(Shape::Kind::parallel, cut);
    }
    if (is_loop(cases)) return divide_loop(cases, labels, depth);
    if (const auto deciding = relations.deciding_label(); deciding && take_split())
      return with_and_without(cases, labels[*deciding], depth);
    if (const Cut cut = relations.sequence_cut(false); cut.parts > 1) return by(Shape::Kind::sequence, cut);
    if (!is_concurrent) return divide_in_time(cases, labels, depth);
    if (const Cut cut = relations.chain_cut(); cut.parts > 1) return by(Shape::Kind::parallel, cut);
    return unordered(cases, labels, depth);
  }

  Shape divide_loop(const Cases& cases, const Labels& labels, int depth) {
    std::vector<Cases> pieces = loops_and_rests_of(cases);
    if (pieces.empty()) return repeat(cases, split_each(cases, rounds_of), depth);
    if (!take_split()) return unordered(cases, labels, depth);
    return all_of(Shape::Kind::sequence, cases, std::move(pieces), depth);
  }

  Shape divide_in_time(const Cases& cases, const Labels& labels, int depth) {
    if (auto pieces = split_each(cases, head_and_rest_of); have_common_head(pieces) && take_split())
      return all_of(Shape::Kind::sequence, cases, std::move(pieces), depth);
    return unordered(cases, labels, depth);
  }

  // Each label gets its own step, which keeps its number of calls. As few run at once as the recorded time allows.
  Shape unordered(const Cases& cases, const Labels& labels, int depth) {
    if (labels.size() == 1 || labels.size() > kRelatedLabelsMax)
      return repeat(cases, split_each(cases, single_calls_of), depth);
    Shape shape = all_of(Shape::Kind::parallel, cases, split_each(cases, labels, separate_parts(labels.size())), depth);
    double recorded = 0;
    for (const Case& one : cases)
      for (const Case& stage : stages_of(one))
        recorded += stage.uses.size() == 1 ? stage.uses.front()->duration : extent_of(stage).length();
    for (shape.at_once = 1;; shape.at_once += 1 + shape.at_once / 4) {
      set_durations(shape);
      if (shape.at_once >= std::ssize(labels) ||
          mean(shape.durations) * cases.size() <= kUnorderedStretchMax * recorded)
        return shape;
    }
  }

  bool take_split() { return splits_-- > 0; }

  static Shape call(const Cases& cases) {
    Shape shape{.kind = Shape::Kind::call};
    for (const Case& one : cases) {
      shape.uses.push_back(one.uses.front());
      shape.durations.push_back(one.uses.front()->duration);
    }
    return shape;
  }

  Shape with_and_without(const Cases& cases, std::int64_t label, int depth) {
    std::vector<std::size_t> choices;
    for (const Case& one : cases) choices.push_back(std::ranges::count(one.uses, label, &Use::label) > 0 ? 0 : 1);
    return one_of(cases, choices, depth);
  }

  Shape one_of(const Cases& cases, const std::vector<std::size_t>& choices, int depth) {
    std::vector<Cases> alternatives(std::ranges::max(choices) + 1);
    for (std::size_t i = 0; i < cases.size(); ++i) alternatives[choices[i]].push_back(cases[i]);
    Shape shape{.kind = Shape::Kind::one_of};
    for (Cases& alternative : alternatives) shape.parts.push_back(find(std::move(alternative), depth + 1));
    std::vector<std::size_t> taken(alternatives.size());
    for (const std::size_t choice : choices) shape.durations.push_back(shape.parts[choice].durations[taken[choice]++]);
    return shape;
  }

  // Each case has a piece for each part.
  Shape all_of(Shape::Kind kind, const Cases& cases, std::vector<Cases> pieces, int depth) {
    const bool is_sequence = kind == Shape::Kind::sequence;
    Shape shape{.kind = kind, .at_once = is_sequence ? 1 : concurrency_of(pieces)};
    std::vector<Cases> parts(pieces.front().size());
    for (std::size_t i = 0; i < cases.size(); ++i) {
      bool is_last = true;
      for (std::size_t part = parts.size(); part-- > 0;) {
        parts[part].push_back({std::move(pieces[i][part].uses), cases[i].is_cut_short && is_last});
        if (is_sequence && !parts[part].back().uses.empty()) is_last = false;
      }
    }
    for (Cases& part : parts) {
      // A sequence within a sequence adds no nesting, unless it has a chance.
      const bool is_nested = !is_sequence || std::ranges::any_of(part, [](const Case& one) {
        return one.uses.empty() && !one.is_cut_short;
      });
      shape.parts.push_back(find(std::move(part), depth + (is_nested ? 1 : 0)));
    }
    set_durations(shape);
    return shape;
  }

  Shape repeat(const Cases& cases, std::vector<Cases> rounds, int depth) {
    Shape shape{.kind = Shape::Kind::repeat, .at_once = concurrency_of(rounds)};
    Times complete, cut_short;
    Cases all;
    for (std::size_t i = 0; i < cases.size(); ++i) {
      const bool could_go_on = cases[i].is_cut_short && std::ssize(rounds[i]) >= shape.at_once;
      (could_go_on ? cut_short : complete).push_back(std::ssize(rounds[i]));
      rounds[i].back().is_cut_short = cases[i].is_cut_short;
      for (Case& round : rounds[i]) all.push_back(std::move(round));
    }
    shape.counts = intended_counts(sorted(std::move(complete)), sorted(std::move(cut_short)));
    shape.parts.push_back(find(std::move(all), depth + 2));
    auto next = shape.parts.front().durations.begin();
    for (const Cases& own : rounds) {
      shape.durations.push_back(makespan(Times(next, next + std::ssize(own)), shape.at_once));
      next += std::ssize(own);
    }
    return shape;
  }

  int splits_;
};

const Shape& draw_alternative(const Shape& shape, RandomStream& random) {
  std::uint64_t cases = 0;
  for (const Shape& part : shape.parts) cases += part.durations.size();
  std::uint64_t drawn = random.below(cases);
  auto part = shape.parts.begin();
  for (; drawn >= part->durations.size(); ++part) drawn -= part->durations.size();
  return *part;
}

}  // namespace

Shape find_shape(Cases cases, int splits) { return ShapeFinder(splits).find(std::move(cases), 0); }

std::int64_t draw_duration(const Shape& shape, RandomStream& random) {
  if (shape.chance < 1 && !random.chance(shape.chance)) return 0;
  if (shape.kind == Shape::Kind::call) {
    const Use& served = *shape.uses[random.below(shape.uses.size())];
    return served.duration - served.transit + shape.uses[random.below(shape.uses.size())]->transit;
  }
  if (shape.kind == Shape::Kind::one_of) return draw_duration(draw_alternative(shape, random), random);
  const std::int64_t rounds = shape.counts.empty() ? 1 : shape.counts[random.below(shape.counts.size())];
  Times jobs;
  for (std::int64_t round = 0; round < rounds; ++round)
    for (const Shape& part : shape.parts) jobs.push_back(draw_duration(part, random));
  return makespan(jobs, shape.at_once);
}

}  // namespace orrery::trace_import::model
