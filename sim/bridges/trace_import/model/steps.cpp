#include "bridges/trace_import/model/steps.h"

#include <algorithm>
#include <cmath>

namespace orrery::trace_import::model {

namespace {

using StepKind = DraftStep::Kind;

// The mean distance between the recorded counts and a uniform range, as a share of the median count.
constexpr double kCountDistanceMax = 0.1;
// Fewer counts cannot show that they are not uniform.
constexpr std::size_t kCountsMin = 10;
// The loader's limit for one request.
constexpr double kHandlerCallsMax = 100'000;

struct CountRange {
  std::int64_t low = 0, high = 0, weight = 0;
};

// The widest range within the sorted counts that has their mean, or a narrower one if that is nearer to them.
CountRange uniform_range(const Times& counts, double& distance) {
  const auto twice_mean = static_cast<std::int64_t>(std::llround(2 * mean(counts)));
  CountRange best;
  for (std::int64_t low = std::max(counts.front(), twice_mean - counts.back()); low * 2 <= twice_mean; ++low) {
    const CountRange range{low, twice_mean - low, std::ssize(counts)};
    double sum = 0;
    for (std::int64_t i = 0; i < range.weight; ++i)
      sum += std::abs(low + (range.high - low + 1) * (2 * i + 1) / (2 * range.weight) - counts[i]);
    if (best.weight > 0 && sum >= distance) break;
    best = range;
    distance = sum;
  }
  return best;
}

// `times` is uniform, so other distributions need several ranges.
void add_count_ranges(const Times& counts, double allowed, int halvings, std::vector<CountRange>& ranges) {
  double distance = 0;
  const CountRange range = uniform_range(counts, distance);
  if (halvings == 0 || distance <= allowed || counts.size() < kCountsMin) return ranges.push_back(range);
  const auto above = std::ranges::upper_bound(counts, static_cast<std::int64_t>(mean(counts)));
  add_count_ranges(Times(counts.begin(), above), allowed, halvings - 1, ranges);
  add_count_ranges(Times(above, counts.end()), allowed, halvings - 1, ranges);
}

bool is_made_once(const DraftStep& step) { return step.times_max == 1 && step.chance == 1; }

DraftStep wrapped(DraftStep step) {
  DraftStep sequence;
  sequence.steps.push_back(std::move(step));
  return sequence;
}

void append_step(std::vector<DraftStep>& steps, DraftStep step) {
  if (step.kind != StepKind::sequence || !is_made_once(step)) return steps.push_back(std::move(step));
  for (DraftStep& part : step.steps) steps.push_back(std::move(part));
}

DraftStep repeated(DraftStep body, const Shape& shape) {
  const Times counts = sorted(shape.counts);
  std::vector<CountRange> ranges;
  add_count_ranges(counts, kCountDistanceMax * quantile(counts, 500) * counts.size(),
                   body.kind == StepKind::call ? 2 : 1, ranges);
  const std::int64_t at_once = body.is_awaited ? shape.at_once : INT64_MAX;
  if (!is_made_once(body) || body.kind == StepKind::parallel) body = wrapped(std::move(body));
  DraftStep choice{.kind = StepKind::one_of};
  for (const CountRange& range : ranges) {
    DraftStep& step = choice.steps.emplace_back(body);
    step.times_min = range.low;
    step.times_max = range.high;
    if (std::min(at_once, range.high) > 1) step.at_once = std::min(at_once, range.high);
    if (ranges.size() == 1) return std::move(step);
    step.weight = range.weight;
  }
  return choice;
}

DraftStep step_of(const Shape& shape, const CallStep& call_step);

DraftStep sequence_step(const Shape& shape, const CallStep& call_step) {
  DraftStep step;
  for (const Shape& part : shape.parts) append_step(step.steps, step_of(part, call_step));
  return step;
}

DraftStep parallel_step(const Shape& shape, const CallStep& call_step) {
  DraftStep step{.kind = StepKind::parallel, .at_once = shape.at_once < std::ssize(shape.parts) ? shape.at_once : 0};
  for (const Shape& part : shape.parts) {
    DraftStep inner = step_of(part, call_step);
    // Directly within `parallel`, all repetitions are parallel and count towards its limit.
    if (inner.times_max > 1 && inner.at_once == inner.times_max && step.at_once == 0)
      inner.at_once = 0;
    else if (inner.times_max > 1)
      inner = wrapped(std::move(inner));
    step.steps.push_back(std::move(inner));
  }
  return step;
}

DraftStep choice_step(const Shape& shape, const CallStep& call_step) {
  std::vector<std::int64_t> keys;
  keys.reserve(shape.parts.size());
  for (const Shape& part : shape.parts) keys.push_back(-std::ssize(part.durations));
  DraftStep step{.kind = StepKind::one_of};
  for (const std::size_t position : ascending_order(keys)) {
    DraftStep inner = step_of(shape.parts[position], call_step);
    inner.weight = -keys[position];
    std::int64_t inner_weights = 0;
    for (const DraftStep& part : inner.steps) inner_weights += part.weight;
    if (is_made_once(inner) && inner_weights == inner.weight)
      step.steps.insert(step.steps.end(), inner.steps.begin(), inner.steps.end());
    else
      step.steps.push_back(std::move(inner));
  }
  return step;
}

DraftStep step_of(const Shape& shape, const CallStep& call_step) {
  DraftStep step;
  switch (shape.kind) {
    case Shape::Kind::call: step = call_step(shape.uses); break;
    case Shape::Kind::one_of: step = choice_step(shape, call_step); break;
    case Shape::Kind::repeat: step = repeated(step_of(shape.parts.front(), call_step), shape); break;
    case Shape::Kind::sequence:
    case Shape::Kind::parallel:
      step = shape.at_once > 1 ? parallel_step(shape, call_step) : sequence_step(shape, call_step);
  }
  step.chance = shape.chance;
  return step;
}

double most_calls(const std::vector<DraftStep>& steps) {
  double calls = 0;
  for (const DraftStep& step : steps)
    calls += step.times_max * (step.kind == StepKind::call ? 1 : most_calls(step.steps));
  return calls;
}

bool halve_repetitions(std::vector<DraftStep>& steps) {
  bool has_changed = false;
  for (DraftStep& step : steps) {
    has_changed = halve_repetitions(step.steps) || has_changed;
    if (step.times_max <= 2) continue;
    step.times_min = (step.times_min + 1) / 2;
    step.times_max = (step.times_max + 1) / 2;
    has_changed = true;
  }
  return has_changed;
}

}  // namespace

std::vector<DraftStep> steps_of(const Shape& shape, const CallStep& call_step) {
  std::vector<DraftStep> steps;
  append_step(steps, step_of(shape, call_step));
  return steps;
}

bool limit_calls(std::vector<DraftStep>& steps) {
  bool has_changed = false;
  while (most_calls(steps) > kHandlerCallsMax && halve_repetitions(steps)) has_changed = true;
  return has_changed;
}

}  // namespace orrery::trace_import::model
