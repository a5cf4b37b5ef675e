#include "scenario/expectations/read_expectations.h"

#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "base/core/statistic.h"
#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "engine/faults/fault_times.h"
#include "parts/deployment/deployment_events.h"
#include "parts/kit/metric.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/fault_delays.h"
#include "parts/metrics/link_metrics.h"
#include "patterns/registry.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/expectations/measured_operation.h"
#include "scenario/expectations/multiple.h"
#include "scenario/expectations/warm_up.h"
#include "scenario/language/everyday_names.h"
#include "scenario/language/stored_settings.h"

namespace orrery {
namespace {

constexpr std::string_view kBounds[] = {"at_least", "at_most", "is"};

// Reads one bound in its unit, for the sake of its errors; the order of two bounds is that of the figures.
using ReadBound = std::function<tl::expected<double, ValueError>(std::string_view)>;

double as_figure(Duration duration) { return static_cast<double>(duration.nanoseconds()); }

tl::expected<double, ValueError> read_amount(std::string_view text) {
  return read_number(text).and_then([&](double amount) -> tl::expected<double, ValueError> {
    if (amount < 0) return tl::unexpected(unexpected("a non-negative number", text));
    return amount;
  });
}

ReadBound bound_of(MetricUnit unit) {
  switch (unit) {
    case MetricUnit::count:
    case MetricUnit::ratio: return read_amount;
    case MetricUnit::duration: return [](std::string_view text) { return read_duration(text).map(as_figure); };
    case MetricUnit::memory:
      return [](std::string_view text) { return read_memory(text).map([](Bytes size) { return double(size); }); };
    case MetricUnit::bytes:
      return [](std::string_view text) { return read_size(text).map([](Bytes size) { return double(size); }); };
    case MetricUnit::percent: return read_percent;
    case MetricUnit::rate: return read_rate;
  }
  return read_number;
}

tl::expected<double, ValueError> read_count(std::string_view text) {
  return read_integer(text).map([](std::int64_t count) { return double(count); });
}

// As LinkLoads::name, without the links of a platform file. A limit between two groups has a link for each pair of
// nodes, so only the nodes that occur in `wanted` are paired.
std::vector<std::string> link_names(const Scenario& scenario, std::string_view wanted) {
  std::vector<std::string> names;
  const auto add = [&](const std::string& from, const std::string& to, bool both_ways = true) {
    names.push_back(from + " -> " + to);
    if (both_ways) names.push_back(to + " -> " + from);
  };
  const auto nodes_in = [&](const Selector& side) {
    std::vector<std::string> nodes;
    for (const Selector* term : side.terms())
      for (const Scenario::Placement& one : scenario.placements)
        if (wanted.find(one.node) != wanted.npos && term->can_mean(one.node, one.group)) nodes.push_back(one.node);
    return nodes;
  };
  const auto add_limit = [&](const LinkSelector& link) {
    LinkCondition limit;
    limit.bandwidth = 1;
    if (link.has_whole_zone()) {
      names.push_back(link.directed(limit, false).shared_link);
      if (link.both_ways) names.push_back(link.directed(limit, true).shared_link);
      return;
    }
    for (const std::string& from : nodes_in(link.from))
      for (const std::string& to : nodes_in(link.to))
        if (from != to) add(from, to, link.both_ways);
  };
  for (const StandingCondition& standing : scenario.conditions)
    if (standing.condition.bandwidth) add_limit(standing.link);
  for (const Fault& fault : scenario.faults)
    if (fault.verb->name == Name("bandwidth")) add_limit(std::get<LinkSelector>(fault.target));
  for (const ZoneLinkSpec& link : scenario.platform.links) add(link.from, link.to);
  for (const HostSpec& host : scenario.platform.hosts) add(host.name, host.zone);
  return names;
}

class ExpectationReader {
 public:
  // `item` is a map. With `is_in_words`, the user has not written its keys, so messages do not name them.
  ExpectationReader(LoadContext& load, const YamlNode& item, const ExpectedOf& expected_of, bool is_in_words,
                    std::string what = "this expectation")
      : load_(load),
        item_(item),
        is_in_words_(is_in_words),
        expected_of_(expected_of),
        references_(expected_of.references),
        fields_(load, item, language::expectation, std::move(what), item.place) {
    out_.text = flow_text(item);
    out_.line = item.place.line;
  }

  std::optional<Expectation> read() {
    const std::size_t errors_before = load_.reporter.error_count();
    out_.variant = fields_.value<std::string>("variant").value_or("");
    out_.hint = fields_.value<std::string>("hint").value_or("");
    if (!fields_.exactly_one_of({"invariants", "metric", "event", "state"})) return std::nullopt;
    if (fields_.has("invariants")) read_invariants();
    if (fields_.has("metric")) read_metric();
    if (fields_.has("event")) read_event();
    if (fields_.has("state")) read_state();
    if (out_.kind != ExpectationKind::metric) refuse("anything but a latency", {"for"});
    out_.goal = fields_.value<bool>("goal");
    if (!out_.than.empty()) refuse("a comparison of variants", {"goal"});
    if (out_.kind == ExpectationKind::invariants) refuse("'invariants'", {"goal"});
    if (has_times_) warn_if_late();
    if (load_.reporter.error_count() != errors_before) return std::nullopt;
    return std::move(out_);
  }

  std::optional<Expectation> read_figure() {
    const std::size_t errors_before = load_.reporter.error_count();
    out_.variant = fields_.value<std::string>("variant").value_or("");
    read_measured();
    if (has_times_) warn_if_late();
    if (load_.reporter.error_count() != errors_before) return std::nullopt;
    return std::move(out_);
  }

 private:
  void read_subject(ExpectationKind kind, std::string_view key) {
    out_.kind = kind;
    out_.subject = fields_.value<std::string>(key).value_or("");
  }

  void read_invariants() {
    read_subject(ExpectationKind::invariants, "invariants");
    refuse("'invariants'", {"during", "after", "within", "stat", "at_least", "at_most"});
    if (out_.subject == "all")
      refuse("'invariants: all'", {"of"});
    else
      read_of(SelectorUse::nodes);
    read_bounds([](std::string_view value) -> tl::expected<double, ValueError> {
      if (value == kViolated) return 0.0;
      return tl::unexpected(unexpected(in_quotes(kViolated), value));
    });
    if (out_.is && out_.subject == "all")
      load_.reporter.error(fields_.place_of("is"), "'is: violated' requires the name of one invariant, not 'all'");
    if (out_.subject == "all" || expected_of_.checkers == nullptr) return;
    std::vector<std::string_view> known(expected_of_.checkers->begin(), expected_of_.checkers->end());
    known.push_back("all");
    if (std::find(known.begin(), known.end(), out_.subject) == known.end())
      load_.reporter.error(
          subject_place("invariants"),
          fmt::format("this system has no invariant {}; expected {}", in_quotes(out_.subject), one_of(known)),
          did_you_mean(out_.subject, known));
    else if (out_.of && expected_of_.sound != nullptr)
      check_scope(system_of(expected_of_.sound->groups.front().values));
  }
  void check_scope(const SystemGraph& system) {
    std::vector<std::string_view> checked;
    for (const GroupSpec& group : system.groups())
      if (std::ranges::count(invariant_names(system, &group), out_.subject) > 0) checked.push_back(group.name);
    const auto is_checked = [&](const Selector* term) {
      Selector whole;
      whole.group = term->group;
      whole.more = term->more;
      return term->text() == whole.text() && std::ranges::count(checked, term->group) > 0;
    };
    if (std::ranges::all_of(out_.of->terms(), is_checked)) return;
    load_.reporter.error(
        subject_place("of"),
        fmt::format("the invariant {} cannot be limited to {}", out_.subject, in_quotes(out_.of->text())),
        checked.empty() ? "it applies only to the whole run"
                        : fmt::format("name whole groups at which it is checked: {}", one_of(checked)));
  }

  void read_metric() {
    refuse("'metric'", {"after", "within"});
    const Metric* metric = read_measured();
    if (metric == nullptr) return;
    out_.is_for_successes = fields_.value<std::string>("for").has_value();
    if (!metric->omits_failures) refuse(fmt::format("'{}', which leaves out no failed request", metric->name), {"for"});
    out_.than = read_than();
    read_bounds(out_.than.empty() ? bound_of(metric->unit) : ReadBound(read_factor));
    require_bound(fmt::format("the metric '{}'", metric->name));
  }
  // What is measured, of whom and when; nullptr where there is no such metric.
  const Metric* read_measured() {
    read_subject(ExpectationKind::metric, "metric");
    const Metric* metric = find_metric(out_.subject);
    const bool is_of_links = metric != nullptr && &family_of(*metric) == &link_metrics;
    if (is_of_links)
      read_link();
    else if (metric == nullptr || !read_operation(*metric))
      read_of(SelectorUse::nodes);
    read_during();
    const bool is_delay =
        metric != nullptr ? &family_of(*metric) == &event_delay_metrics : out_.subject.starts_with(kDelayPrefix);
    if (is_delay && !check_delayed_event()) return nullptr;
    if (metric == nullptr) {
      std::vector<std::string_view> known;
      for (const Metric* declared : metrics()) known.push_back(declared->name);
      load_.reporter.error(
          subject_place("metric"),
          fmt::format("unknown metric {}; metrics are: {}", in_quotes(out_.subject), one_of(known, 20)),
          metric_hint(out_.subject));
      return nullptr;
    }
    out_.statistic = fields_.value<std::string>("stat").value_or("");
    check_statistic(load_.reporter, item_, *metric, is_in_words_);
    if (!is_of_links) check_source(*metric);
    check_window(*metric);
    if (!out_.during) out_.warm_up = warm_up_of(*metric, expected_of_.warm_up);
    return metric;
  }
  // Of time_to_EVENT: one of the nodes can record the event.
  bool check_delayed_event() {
    std::vector<const NodeKind*> meant = kinds_meant();
    if (meant.empty())
      for (const KnownGroup& group : references_.groups()) meant.push_back(group.kind);
    if (std::ranges::count(meant, nullptr) > 0) return true;
    std::vector<std::string_view> known;
    for (const NodeKind* kind : meant)
      for (const DomainEvent& event : kind->events) known.push_back(event.text());
    for (const DomainEvent& event : life_cycle::kEvents) known.push_back(event.text());
    for (const DomainEvent& event : deployment::kEvents) known.push_back(event.text());
    const std::string event = out_.subject.substr(kDelayPrefix.size());
    if (std::ranges::count(known, event) > 0) return true;
    for (const Metric* declared : metrics())
      if (declared->name.starts_with(kDelayPrefix) && &family_of(*declared) != &event_delay_metrics)
        known.push_back(declared->name.substr(kDelayPrefix.size()));
    load_.reporter.error(subject_place("metric"),
                         fmt::format("unknown metric {}: these nodes have no event {}; expected {} followed by {}",
                                     in_quotes(out_.subject), in_quotes(event), kDelayPrefix, one_of(known, 20)),
                         did_you_mean(event, known));
    return false;
  }
  // A metric that no node meant can have would stay without a figure in every run.
  void check_source(const Metric& metric) {
    std::vector<const NodeKind*> meant = kinds_meant();
    if (!out_.of && !of_is_wrong_)
      for (const KnownGroup& group : references_.groups()) meant.push_back(group.kind);
    const auto may_feed = [&](const NodeKind* kind) { return kind == nullptr || family_of(metric).concerns(*kind); };
    if (meant.empty() || std::any_of(meant.begin(), meant.end(), may_feed)) return;
    std::vector<std::string_view> feeding;
    for (const NodeKind& kind : node_kinds())
      if (family_of(metric).concerns(kind)) feeding.push_back(kind.name);
    refuse_unless_stored(load_, subject_place("metric"),
                         fmt::format("the metric '{}' needs nodes with {}: {} has none", metric.name,
                                     family_of(metric).of, out_.of ? in_quotes(out_.of->text()) : "this system"),
                         feeding.empty() ? "no node kind provides this metric"
                                         : fmt::format("node kinds that provide this metric: {}", one_of(feeding)));
  }

  void read_event() {
    read_subject(ExpectationKind::event, "event");
    refuse("'event'", {"stat"});
    read_of(SelectorUse::expectation);
    read_when();
    read_bounds(read_count);
    std::vector<std::string_view> known;
    for (const NodeKind* kind : kinds_meant())
      for (const DomainEvent& event : kind->events) known.push_back(event.text());
    for (const DomainEvent& event : life_cycle::kEvents)
      if (event.text() == out_.subject) return;  // any node records these
    for (const DomainEvent& event : deployment::kEvents)
      if (event.text() == out_.subject) return;
    check_subject("event", known);
  }

  void read_state() {
    read_subject(ExpectationKind::state, "state");
    refuse("'state'", {"stat", "after", "within"});
    read_of(SelectorUse::expectation);
    read_during();
    std::vector<std::string_view> known;
    for (const NodeKind* kind : kinds_meant())
      for (const Field& field : kind->fields) known.push_back(field.name.text());
    check_subject("field", known);
    if (kinds_meant().size() > 1)
      load_.reporter.error(fields_.node("of")->place, "a state expectation must select nodes of a single kind");
    for (const NodeKind* kind : kinds_meant())
      for (const Field& field : kind->fields)
        if (field.name.text() == out_.subject) {
          read_state_bounds(field);
          return;
        }
    read_bounds(nullptr);
    require_bound(fmt::format("the state '{}'", out_.subject));
  }

  // A name is compared, never ordered.
  void read_state_bounds(const Field& field) {
    const bool is_ordered =
        field.type == ValueType::integer || field.type == ValueType::duration || field.type == ValueType::instant;
    if (!is_ordered)
      refuse(fmt::format("the field '{}', which has no order", field.name.text()), {"at_least", "at_most"});
    read_bounds([&](std::string_view text) { return read_state_value(field, text); });
    require_bound(fmt::format("the state '{}'", out_.subject));
  }
  tl::expected<double, ValueError> read_state_value(const Field& field, std::string_view text) {
    switch (field.type) {
      case ValueType::integer: return read_count(text);
      case ValueType::duration:
      case ValueType::instant: return read_duration(text).map(as_figure);
      case ValueType::boolean: return read_boolean(text).map([](bool) { return 0.0; });
      case ValueType::node: return read_node(text);
      case ValueType::name: break;
    }
    const std::vector<std::string_view> words = words_of(field);
    if (words.empty() || std::find(words.begin(), words.end(), text) != words.end()) return 0.0;
    return tl::unexpected(
        ValueError{fmt::format("expected one of the {} {}, found {}{}", field.name == kRoleField ? "roles" : "words",
                               one_of(words), in_quotes(text), suggestion(text, words))});
  }
  // As far as the sizes of groups are known.
  bool is_instance(const Selector& one) const {
    const KnownGroup* group = references_.group_of(one);
    if (group == nullptr) return false;
    Selector whole;
    whole.group = group->name;
    const std::vector<std::string> known = references_.instances_of(whole);
    return known.empty() || std::find(known.begin(), known.end(), one.instance) != known.end();
  }
  tl::expected<double, ValueError> read_node(std::string_view text) {
    if (text == "none") return 0.0;
    const auto selector = read_selector(text);
    const bool is_one = selector && !selector->instance.empty() && selector->more.empty();
    if (is_one && is_instance(*selector)) return 0.0;
    return tl::unexpected(unexpected("an instance such as server-1, or none", text));
  }

  void read_of(SelectorUse use) {
    if (const YamlNode* of = fields_.node("of")) {
      out_.of = references_.selector(*of, use);
      of_is_wrong_ = !out_.of;
    } else if (use == SelectorUse::expectation) {
      load_.reporter.error(fields_.place(), "this expectation lacks the key 'of': the nodes to check");
      of_is_wrong_ = true;
    }
  }
  // False unless `of` has the form OPERATION of CLIENTS.
  bool read_operation(const Metric& metric) {
    constexpr std::string_view kOf = " of ";
    const YamlNode* of = fields_.node("of");
    const std::size_t split = of != nullptr && of->is_text() ? of->text.rfind(kOf) : std::string::npos;
    if (split == std::string::npos) return false;
    YamlNode clients = *of;
    clients.text.erase(0, split + kOf.size());
    out_.of = references_.selector(clients, SelectorUse::nodes);
    of_is_wrong_ = !out_.of;
    if (kinds_meant().empty()) return true;
    if (!kinds_meant().front()->has_operations) return false;
    out_.of->role = without_double_quotes(of->text.substr(0, split));
    if (expected_of_.sound == nullptr) return true;
    const SystemGraph& system = system_of(expected_of_.sound->groups.front().values);
    for (const Selector* term : out_.of->terms()) {
      const std::string error = operation_error(metric, *system.find(references_.group_of(*term)->name), out_.of->role);
      if (!error.empty()) load_.reporter.error(of->place, error);
    }
    return true;
  }
  void read_link() {
    const YamlNode* of = fields_.node("of");
    const auto name = of != nullptr ? read_scalar(load_, *of, "a link such as office -> cloud", "of") : std::nullopt;
    if (!name || expected_of_.sound == nullptr) return;
    out_.of.emplace().instance = *name;
    const std::vector<std::string> known = link_names(*expected_of_.sound, *name);
    if (expected_of_.sound->platform.file.empty())
      check_link(load_.reporter, of->place, *name, known);
    else if (std::ranges::count(known, *name) == 0)
      out_.unchecked_link = of->place;
  }
  void read_during() {
    const YamlNode* during = fields_.node("during");
    if (during == nullptr) return;
    out_.during = references_.window(*during);
    if (!out_.during) return;
    check_instant_of(out_.during->begin, during->place);
    check_instant_of(out_.during->end, during->place);
  }
  void check_instant_of(const InstantExpression& instant, Place place) {
    if (expected_of_.faults == nullptr) return;
    const auto wrong = check_instant(instant, *expected_of_.faults);
    if (!wrong) return;
    load_.reporter.error(place, *wrong);
    has_times_ = false;
  }
  void read_when() {
    read_during();
    if (fields_.has("during")) {
      refuse("'during'", {"after", "within"});
      return;
    }
    for (const auto& [one, other] : {std::pair{"after", "within"}, std::pair{"within", "after"}})
      if (fields_.has(one) && !fields_.has(other))
        load_.reporter.error(fields_.place_of(one), fmt::format("'{}' requires '{}'", one, other));
    if (const YamlNode* after = fields_.node("after")) {
      out_.after = references_.instant(*after);
      if (out_.after) check_instant_of(*out_.after, after->place);
    }
    out_.within = fields_.value<Duration>("within");
  }

  void check_window(const Metric& metric) {
    if (!metric.is_final || !out_.during) return;
    load_.reporter.error(fields_.place_of("during"),
                         fmt::format("'during' cannot be used with '{}', which describes the end of the run", metric.name),
                         "remove 'during'");
  }
  // What is allowed but hardly meant.
  void warn_if_late() {
    const InstantExpression* begin = out_.during ? &out_.during->begin : out_.after ? &*out_.after : nullptr;
    if (begin == nullptr || !can_be_told(*begin)) return;
    const std::vector<Fault> faults = expected_of_.faults != nullptr ? *expected_of_.faults : std::vector<Fault>();
    const Instant run_end = Instant::at(expected_of_.run_for);
    const std::string run_for = duration_text(expected_of_.run_for);
    if (earliest(*begin, faults) >= run_end) {
      load_.reporter.warning(fields_.place(),
                             fmt::format("{} refers to a time after the end of the run ({})", fields_.what(), run_for));
      return;
    }
    const InstantExpression& last = out_.during ? out_.during->end : *begin;
    if (!can_be_told(last)) return;
    const Duration within = out_.during ? Duration() : out_.within.value_or(Duration());
    const Instant end = latest(last, faults);
    if (end > run_end || within > run_end - end)
      load_.reporter.warning(fields_.place(),
                             fmt::format("{} may stay undecided: its window extends past the end of the run ({})",
                                         fields_.what(), run_for));
  }
  // Where a fault is wrong, only what counts from the start of the run.
  bool can_be_told(const InstantExpression& instant) const {
    return expected_of_.faults != nullptr || instant.fault.empty();
  }

  // The other variant, where the bounds are multiples of its figure. Both variants read such an expectation; what is
  // wrong with its bounds is said in its own.
  std::string read_than() {
    std::string than;
    const YamlNode* no_multiple = nullptr;
    for (const std::string_view key : {"at_least", "at_most"}) {
      const YamlNode* node = fields_.node(key);
      if (node == nullptr) continue;
      const auto multiple = node->is_text() ? read_multiple(node->text) : std::nullopt;
      if (!multiple) {
        no_multiple = node;
        continue;
      }
      const auto& known = expected_of_.variants;
      const bool is_known = std::find(known.begin(), known.end(), multiple->variant) != known.end();
      std::string objection = objection_to_multiple(multiple->variant, out_.variant, known);
      if (objection.empty() && !than.empty() && than != multiple->variant)
        objection = "both bounds must refer to the same variant";
      if (!objection.empty() && !is_other_side())
        load_.reporter.error(node->place, fmt::format("{}: {}", key, objection),
                             is_known ? std::string() : did_you_mean(multiple->variant, {known.begin(), known.end()}));
      than = multiple->variant;
    }
    if (!than.empty() && no_multiple != nullptr && !is_other_side())
      load_.reporter.error(
          no_multiple->place,
          fmt::format("the other bound is a multiple of variant {}, so this bound must be one too", in_quotes(than)));
    if (!than.empty()) refuse("a multiple of another variant's value", {"is"});
    return than;
  }
  bool is_other_side() const { return !out_.variant.empty() && out_.variant != expected_of_.variant; }
  static tl::expected<double, ValueError> read_factor(std::string_view text) {
    const auto multiple = read_multiple(text);
    return read_number(multiple ? multiple->factor : text);
  }

  // nullptr: in a unit that is not known.
  void read_bounds(const ReadBound& read) {
    std::optional<double> least, most;
    for (const std::string_view key : kBounds) {
      const YamlNode* node = fields_.node(key);
      if (node == nullptr && key == "is" && fields_.place_of("is") != fields_.place()) read_none(read);
      if (node == nullptr) continue;
      const auto text = read_scalar(load_, *node, "a value");
      if (!text) continue;
      const auto multiple = out_.than.empty() ? std::nullopt : read_multiple(*text);
      (key == "at_least"  ? out_.at_least
       : key == "at_most" ? out_.at_most
                          : out_.is) = multiple ? std::string(multiple->factor) : *text;
      // A figure beside a multiple has its error already.
      if (!read || (!out_.than.empty() && !multiple)) continue;
      const auto figure = read(*text);
      if (!figure && !is_other_side())
        load_.reporter.error(
            node->place,
            fmt::format(
                "{}{}", is_in_words_ ? "" : fmt::format("{}: ", key),
                out_.than.empty() && read_multiple(*text)
                    ? "a multiple of another variant's value is allowed only in 'at_least' and 'at_most' of a metric"
                    : figure.error().text));
      if (figure && key == "at_least") least = *figure;
      if (figure && key == "at_most") most = *figure;
    }
    if (least && most && *least > *most)
      load_.reporter.error(fields_.place_of("at_most"),
                           fmt::format("{} ({}) is greater than {} ({})", is_in_words_ ? "the lower bound" : "at_least",
                                       *out_.at_least, is_in_words_ ? "the upper bound" : "at_most", *out_.at_most));
    if (out_.is && (out_.at_least || out_.at_most))
      load_.reporter.error(fields_.place_of("is"), "'is' cannot be combined with at_least or at_most");
  }
  // `is: none`: of a field that names a node, or has that word, a value; of what is counted or measured 0.
  void read_none(const ReadBound& read) {
    for (const char* text : {"none", "0", "0s", "0B", "0%", "0/s"}) {
      if (read && !read(text)) continue;
      out_.is = text;
      return;
    }
    load_.reporter.error(fields_.place_of("is"), "is: " + read("none").error().text);
  }
  void require_bound(const std::string& what) {
    if (fields_.has_unknown_keys()) return;
    if (!out_.at_least && !out_.at_most && !out_.is)
      load_.reporter.error(fields_.place(),
                           fmt::format("this expectation of {} lacks a bound: at_least, at_most or is", what));
  }

  void refuse(std::string_view beside, const std::vector<std::string_view>& keys) {
    for (const std::string_view key : keys) {
      if (!fields_.has(key)) continue;
      const bool is_window = beside == "'metric'" && (key == "after" || key == "within");
      load_.reporter.error(fields_.place_of(key), fmt::format("'{}' cannot be used with {}", key, beside),
                           is_window ? "a metric is measured over a window, such as during: 30s..35s" : "");
    }
  }

  void check_subject(std::string_view what, const std::vector<std::string_view>& known) {
    if (kinds_meant().empty() || std::find(known.begin(), known.end(), out_.subject) != known.end()) return;
    load_.reporter.error(subject_place(what == "field" ? "state" : "event"),
                         fmt::format("nodes of kind '{}' have no {} {}; expected {}", kinds_meant().front()->name, what,
                                     in_quotes(out_.subject), one_of(known, 20)),
                         did_you_mean(out_.subject, known));
  }
  Place subject_place(std::string_view key) const { return fields_.node(key)->place; }

  // The kinds whose nodes `of` can mean; none where that is not known.
  std::vector<const NodeKind*> kinds_meant() const {
    if (of_is_wrong_ || !out_.of) return {};
    std::vector<const NodeKind*> kinds;
    for (const Selector* term : out_.of->terms()) {
      const KnownGroup* group = references_.group_of(*term);
      if (group == nullptr || group->kind == nullptr) return {};
      if (std::find(kinds.begin(), kinds.end(), group->kind) == kinds.end()) kinds.push_back(group->kind);
    }
    return kinds;
  }
  LoadContext& load_;
  const YamlNode& item_;
  const bool is_in_words_;
  const ExpectedOf& expected_of_;
  const References& references_;
  const Fields fields_;
  bool of_is_wrong_ = false;
  bool has_times_ = true;
  Expectation out_;
};

}  // namespace

void check_link(Reporter& reporter, Place place, const std::string& name, const std::vector<std::string>& links) {
  if (std::ranges::count(links, name) > 0) return;
  const std::vector<std::string_view> known(links.begin(), links.end());
  reporter.error(place, fmt::format("there is no link {}; links are: {}", in_quotes(name), one_of(known)),
                 did_you_mean(name, known));
}

bool check_variant(LoadContext& load, const YamlNode& variant, const ExpectedOf& expected_of) {
  const std::vector<std::string_view> known(expected_of.variants.begin(), expected_of.variants.end());
  if (std::find(known.begin(), known.end(), variant.text) != known.end()) return true;
  load.reporter.error(
      variant.place,
      known.empty() ? fmt::format("there is no variant {}: this scenario has none", in_quotes(variant.text))
                    : fmt::format("there is no variant {}; variants are: {}", in_quotes(variant.text), one_of(known)),
      did_you_mean(variant.text, known));
  return false;
}

void check_statistic(Reporter& reporter, const YamlNode& map, const Metric& metric, bool is_in_words) {
  const YamlEntry* statistic = map.find("stat");
  const bool has_statistic = statistic != nullptr && !statistic->value.is_none();
  const std::string rest = fmt::format("{}{}{}", metric.name, map.find("of") ? " of " : "", text_at(map, "of"));
  if (metric.form == MetricForm::histogram && !has_statistic)
    reporter.error(map.find("metric")->key_place,
                   fmt::format("the metric '{}' has many samples: {} {}", metric.name,
                               is_in_words ? "begin with" : "set 'stat' to", kStatisticChoices),
                   is_in_words ? fmt::format("did you mean {}?", in_quotes("p99 " + rest)) : "");
  if (metric.form == MetricForm::figure && has_statistic)
    reporter.error(statistic->key_place, fmt::format("the metric '{}' is a single value: remove {}", metric.name,
                                                     in_quotes(is_in_words ? statistic->value.text : "stat")));
}

std::optional<Expectation> read_figure(LoadContext& load, const YamlNode& item, const ExpectedOf& expected_of,
                                       std::string what) {
  return ExpectationReader(load, item, expected_of, true, std::move(what)).read_figure();
}

std::vector<Expectation> read_expectations(LoadContext& load, const Fields& scenario, const ExpectedOf& expected_of) {
  std::vector<Expectation> out;
  for (const YamlNode* written : scenario.items("expect")) {
    const std::optional<YamlNode> item = read_expectation_map(load.reporter, *written);
    if (!item) continue;
    const YamlEntry* only = item->find("variant");
    const std::vector<std::string_view> others = compared_with(*item);
    const bool is_other = std::find(others.begin(), others.end(), expected_of.variant) != others.end();
    if (only != nullptr && only->value.is_text() && only->value.text != expected_of.variant && !is_other) {
      check_variant(load, only->value, expected_of);
      continue;
    }
    std::optional<Expectation> expectation = ExpectationReader(load, *item, expected_of, written->is_text()).read();
    if (!expectation) continue;
    expectation->text = flow_text(*written);
    out.push_back(std::move(*expectation));
  }
  return out;
}

tl::expected<double, ValueError> read_metric_bound(MetricUnit unit, std::string_view text) {
  return bound_of(unit)(text);
}

}  // namespace orrery
