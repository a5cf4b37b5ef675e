#include "run/expectations.h"

#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/kit/story_clock.h"
#include "parts/metrics/link_metrics.h"
#include "parts/metrics/operation_metrics.h"
#include "patterns/registry.h"
#include "run/bounds.h"
#include "run/expectation_text.h"
#include "run/invariant_scope.h"
#include "run/watch_event.h"
#include "run/watch_state.h"

namespace orrery {

struct Expectations::Item {
  const Expectation* expectation = nullptr;
  Window window;
  std::unique_ptr<Watch> watch;      // of an event or a state
  std::optional<std::size_t> query;  // of a metric: its position in queries_
};

namespace {

RunInfo planned(const Scenario& scenario) {
  RunInfo info;
  for (const Scenario::Placement& placement : scenario.placements)
    info.nodes.push_back({placement.node, placement.group, "", placement.host});
  info.end = Instant::at(scenario.run_for);
  return info;
}

ValueType type_of_field(const Scenario& scenario, const Selector& of, const std::string& field) {
  std::string group = of.group;
  for (const Scenario::Placement& placement : scenario.placements)
    if (placement.node == of.instance) group = placement.group;
  for (const Group& candidate : scenario.groups) {
    if (candidate.name != group) continue;
    for (const Field& known : candidate.kind->fields)
      if (known.name.text() == field) return known.type;
  }
  check_failed("a field that was validated with its scenario", __FILE__, __LINE__);
}

Verdict judge_figure(const Expectation& expectation, MetricUnit unit, const FigureRange& figure) {
  const auto bound = [&](const std::optional<std::string>& text) {
    return text ? std::optional(exactly(read_bound(unit, *text))) : std::nullopt;
  };
  const Verdict within = judge_bounds(figure, bound(expectation.at_least), bound(expectation.at_most));
  const Verdict equal = judge_bounds(figure, bound(expectation.is), bound(expectation.is));
  return within == Verdict::held || equal == Verdict::failed ? equal : within;
}

// Of an invariant that the scenario is to show broken.
Finding find_violation(const InvariantFinding& invariant) {
  if (invariant.breach_count == 0)
    return {invariant.exercised == 0 ? Verdict::undecided : Verdict::failed,
            fmt::format("not violated in {}", checks_text(invariant))};
  const InvariantFinding::Breach& first = invariant.breaches.front();
  return {Verdict::held,
          fmt::format("{} in {}, {}at {}, {}",
                      invariant.breach_count == 1 ? "once" : fmt::format("{} times", invariant.breach_count),
                      checks_text(invariant), invariant.breach_count == 1 ? "" : "first ", kTurnClock.text(first.time),
                      breach_sentence(first))};
}

bool is_about(const Expectation& expectation, const InvariantFinding& invariant) {
  if (expectation.subject != "all") return invariant.name == scoped_name(expectation);
  return !invariant.breach_is_expected && !invariant.name.contains(" of ");
}

Finding find_invariants(const Expectation& expectation, const std::vector<InvariantFinding>& invariants) {
  const bool all = expectation.subject == "all";
  using State = InvariantFinding::State;
  std::map<State, std::vector<std::string_view>> names;
  bool is_any_exercised = false;
  for (const InvariantFinding& invariant : invariants) {
    if (!is_about(expectation, invariant)) {
      is_any_exercised = is_any_exercised || (all && invariant.exercised > 0);
      continue;
    }
    if (expectation.is) return find_violation(invariant);
    if (!all && invariant.state() == State::not_promised && invariant.exercised == 0)
      return {Verdict::undecided, "not promised: " + invariant.unpromised};
    names[invariant.state()].push_back(invariant.name);
    is_any_exercised = is_any_exercised || invariant.exercised > 0;
  }
  if (names.contains(State::violated))
    return {Verdict::failed, fmt::format("violated: {}", fmt::join(names[State::violated], ", "))};
  if (names.contains(State::not_checked))
    return {Verdict::undecided, fmt::format("not checked: {}", fmt::join(names[State::not_checked], ", "))};
  if (all && names.empty()) return {is_any_exercised ? Verdict::held : Verdict::unchecked, "this run has no invariants"};
  if (!is_any_exercised && (!all || names.contains(State::not_exercised)))
    return {Verdict::undecided, all ? "none was exercised in this run" : "not exercised in this run"};
  std::string text = fmt::format("{} held", names[State::held].size());
  if (names.contains(State::not_exercised))
    text += fmt::format(", {} not exercised", names[State::not_exercised].size());
  if (names.contains(State::not_promised))
    text += fmt::format("; not promised: {}", fmt::join(names[State::not_promised], ", "));
  return {Verdict::held, text};
}

// The number of violations.
JudgedValue violation_numbers(const Expectation& expectation, const std::vector<InvariantFinding>& invariants,
                              Verdict verdict) {
  JudgedValue numbers = expectation.is ? JudgedValue{.at_least = 1} : JudgedValue{.at_most = 0};
  std::uint64_t violations = 0;
  for (const InvariantFinding& invariant : invariants)
    if (is_about(expectation, invariant)) violations += invariant.breach_count;
  if (verdict != Verdict::undecided) numbers.value = static_cast<double>(violations);
  return numbers;
}

}  // namespace

std::string breach_sentence(const InvariantFinding::Breach& breach) {
  const bool is_named = breach.node.empty() || breach.text.starts_with(breach.node + " ");
  return is_named ? breach.text : breach.node + ": " + breach.text;
}

std::string checks_text(const InvariantFinding& invariant) {
  return fmt::format("{} check{}", invariant.exercised, invariant.exercised == 1 ? "" : "s");
}

Window window_of(const Expectation& expectation, const InstantOf& instant_of) {
  if (expectation.after) {
    const Instant begin = instant_of(*expectation.after);
    return {begin, begin + *expectation.within + Duration::nanoseconds(1), true};
  }
  if (expectation.during)
    return {.begin = instant_of(expectation.during->begin), .end = instant_of(expectation.during->end)};
  return {Instant::at(expectation.warm_up)};
}

MetricQuery query_of(const Scenario& scenario, const Expectation& expectation, const Window& window) {
  MetricQuery query{
      find_metric(expectation.subject), expectation.statistic, {}, window, scenario.groups.front().values.system()};
  ORRERY_CHECK(query.metric != nullptr, "a metric that was validated with its scenario");
  if (expectation.of && &family_of(*query.metric) == &link_metrics) query.link = expectation.of->instance;
  if (expectation.of && !expectation.of->role.empty()) query.operation = name_id(expectation.of->role);
  const std::vector<const Selector*> terms = expectation.of ? expectation.of->terms() : std::vector<const Selector*>();
  for (std::uint32_t i = 0; i < scenario.placements.size(); ++i) {
    const Scenario::Placement& placement = scenario.placements[i];
    const auto means = [&](const Selector* term) { return term->can_mean(placement.node, placement.group); };
    if (!expectation.of || std::any_of(terms.begin(), terms.end(), means)) query.nodes.push_back(NodeId{i});
  }
  // Services and consumers record some of their calls as operations too, but those are not users' requests.
  const auto is_inner = [&](NodeId node) { return !query.system->group_of(node)->kind->has_operations; };
  if (!expectation.of && query.system != nullptr && &family_of(*query.metric) == &operation_metrics &&
      !std::ranges::all_of(query.nodes, is_inner))
    std::erase_if(query.nodes, is_inner);
  return query;
}

Expectations::Expectations(const Scenario& scenario, const InstantOf& instant_of)
    : scenario_(scenario), info_(planned(scenario)), view_(std::make_unique<StateView>(info_)) {
  for (const Expectation& expectation : scenario.expectations) {
    const bool is_compared = !expectation.than.empty();
    if (!is_compared && !expectation.variant.empty() && expectation.variant != scenario.variant) continue;
    Item item;
    item.expectation = &expectation;
    item.window = window_of(expectation, instant_of);
    switch (expectation.kind) {
      case ExpectationKind::invariants: break;
      case ExpectationKind::metric: add_metric(item); break;
      case ExpectationKind::event: add_event(item); break;
      case ExpectationKind::state: add_state(item); break;
    }
    items_.push_back(std::move(item));
  }
}

Expectations::~Expectations() = default;

void Expectations::add_metric(Item& item) {
  item.query = queries_.size();
  queries_.push_back(query_of(scenario_, *item.expectation, item.window));
  queries_.back().is_bounded = true;
}

void Expectations::add_event(Item& item) {
  const Expectation& expectation = *item.expectation;
  ORRERY_CHECK(expectation.of.has_value(), "an expectation on an event to say whose");
  item.watch = std::make_unique<EventWatch>(name_id(expectation.subject), *expectation.of, item.window,
                                            count_bounds(expectation));
}

void Expectations::add_state(Item& item) {
  const Expectation& expectation = *item.expectation;
  ORRERY_CHECK(expectation.of.has_value(), "an expectation on a state to say whose");
  const ValueType type = type_of_field(scenario_, *expectation.of, expectation.subject);
  fields_.push_back(name_id(expectation.subject));
  item.watch = std::make_unique<StateWatch>(Name(std::string_view(expectation.subject)), *expectation.of, item.window,
                                            state_bounds(expectation, type, scenario_), type);
}

void Expectations::on_batch(const RecordBatch& batch) {
  if (std::ranges::none_of(items_, [](const Item& item) { return item.watch != nullptr; })) return;
  for (const Record& record : batch.records) {
    if (record.kind == RecordKind::state && std::ranges::count(fields_, record.name) == 0) continue;
    if (view_->changes(record)) {
      for (const Item& item : items_)
        if (item.watch) item.watch->on_interval(*view_, record.time);
      view_->apply(record);
    }
    if (record.kind == RecordKind::event) {
      for (const Item& item : items_)
        if (item.watch) item.watch->on_event(record, *view_);
    }
  }
}

void Expectations::on_finish(Instant end) {
  end_ = end;
  for (const Item& item : items_)
    if (item.watch) item.watch->on_interval(*view_, end);
}

std::optional<FigureRange> Expectations::range_of(const Item& item, const Metrics& metrics,
                                                  std::size_t first_query) const {
  const std::size_t query = first_query + *item.query;
  return item.expectation->is_for_successes ? metrics.range(query) : metrics.range_with_failures(query);
}

Finding Expectations::judge_metric(const Item& item, const Metrics& metrics, std::size_t first_query) const {
  const Expectation& expectation = *item.expectation;
  const MetricUnit unit = queries_[*item.query].metric->unit;
  JudgedValue numbers = bound_numbers(unit, expectation);
  if (!is_covered(item.window, info_, end_))
    return {Verdict::undecided, not_covered_text(item.window, info_, end_), numbers};
  const auto figure = metrics.figure(first_query + *item.query);
  Finding found{Verdict::undecided, "nothing was measured"};
  if (figure) found = {judge_figure(expectation, unit, exactly(*figure)), figure_text(unit, figure)};
  numbers.value = figure;
  numbers.left_out = metrics.left_out(first_query + *item.query);
  if (numbers.left_out > 0) found.figure += " " + left_out_text(numbers.left_out);
  if (const auto range = range_of(item, metrics, first_query)) {
    const Verdict verdict = judge_figure(expectation, unit, *range);
    if (verdict != found.verdict && (figure || verdict == Verdict::failed)) {
      found = {verdict, found.figure + ", but " + range_text(unit, *range)};
      numbers.range = range;
    }
  }
  found.numbers = numbers;
  found.figure += fmt::format(" ({})", bounds_text(expectation));
  return found;
}

std::vector<ExpectationFinding> Expectations::findings(const Metrics& metrics, std::size_t first_query,
                                                       const std::vector<InvariantFinding>& invariants) const {
  std::vector<ExpectationFinding> findings;
  for (const Item& item : items_) {
    const Expectation& expectation = *item.expectation;
    if (!expectation.than.empty()) continue;
    ExpectationFinding found{claim_text(expectation), expectation.line, {}};
    if (item.watch) {
      found.finding = item.watch->find(info_, end_);
      if (const std::string bounds = bounds_text(expectation); !bounds.empty())
        found.finding.figure += fmt::format(" ({})", bounds);
    } else if (item.query) {
      found.finding = judge_metric(item, metrics, first_query);
    } else {
      found.finding = find_invariants(expectation, invariants);
      found.finding.numbers = violation_numbers(expectation, invariants, found.finding.verdict);
    }
    found.finding = with_hint(std::move(found.finding), expectation);
    findings.push_back(std::move(found));
  }
  return findings;
}

std::vector<MetricBound> Expectations::bounds(const Metrics& metrics, std::size_t first_query) const {
  std::vector<MetricBound> bounds;
  for (const Item& item : items_)
    if (item.query)
      bounds.push_back({&queries_[*item.query], metrics.figure(first_query + *item.query),
                        !item.expectation->than.empty() ||
                            judge_metric(item, metrics, first_query).verdict == Verdict::held});
  return bounds;
}

std::vector<ComparedFigure> Expectations::compared(const Metrics& metrics, std::size_t first_query) const {
  std::vector<ComparedFigure> figures;
  for (const Item& item : items_) {
    if (item.expectation->than.empty()) continue;
    ComparedFigure& compared = figures.emplace_back(ComparedFigure{item.expectation->line, {}, {}});
    if (!is_covered(item.window, info_, end_)) {
      compared.text = not_covered_text(item.window, info_, end_);
      continue;
    }
    compared.figure = metrics.figure(first_query + *item.query);
    compared.range = range_of(item, metrics, first_query);
    compared.text = compared.figure ? figure_text(queries_[*item.query].metric->unit, compared.figure)
                                    : std::string("nothing was measured");
  }
  return figures;
}

}  // namespace orrery
