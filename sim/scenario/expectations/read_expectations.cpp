#include "scenario/expectations/read_expectations.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "base/core/statistic.h"
#include "base/core/value_text.h"
#include "base/text/quoted.h"
#include "parts/deployment/deployment_events.h"
#include "parts/kit/metric.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/fault_delays.h"
#include "parts/metrics/link_metrics.h"
#include "patterns/registry.h"
#include "scenario/checks/invariant_names.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/expectations/bound_reader.h"
#include "scenario/expectations/condition_words.h"
#include "scenario/expectations/measured_link.h"
#include "scenario/expectations/measured_operation.h"
#include "scenario/expectations/multiple.h"
#include "scenario/expectations/warm_up.h"
#include "scenario/expectations/window_reader.h"
#include "scenario/language/everyday_names.h"
#include "scenario/language/stored_settings.h"

namespace orrery {
namespace {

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
    if (out_.kind != ExpectationKind::metric) draft_.refuse("anything but a latency", {"for"});
    out_.goal = fields_.value<bool>("goal");
    if (!out_.than.empty()) draft_.refuse("a comparison of variants", {"goal"});
    if (out_.kind == ExpectationKind::invariants) draft_.refuse("'invariants'", {"goal"});
    window_.warn_if_late();
    if (load_.reporter.error_count() != errors_before) return std::nullopt;
    return std::move(out_);
  }

  std::optional<Expectation> read_figure() {
    const std::size_t errors_before = load_.reporter.error_count();
    out_.variant = fields_.value<std::string>("variant").value_or("");
    read_measured();
    window_.warn_if_late();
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
    draft_.refuse("'invariants'", {"during", "after", "within", "stat", "at_least", "at_most"});
    if (out_.subject == "all")
      draft_.refuse("'invariants: all'", {"of"});
    else
      read_of(SelectorUse::nodes);
    bounds_.read_bounds([](std::string_view value) -> tl::expected<double, ValueError> {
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
      if (const auto error = scope_error(system_of(expected_of_.sound->groups.front().values), out_.subject, *out_.of))
        load_.reporter.error(subject_place("of"), error->text, error->hint);
  }

  void read_metric() {
    draft_.refuse("'metric'", {"after", "within"});
    const Metric* metric = read_measured();
    if (metric == nullptr) return;
    out_.is_for_successes = fields_.value<std::string>("for").has_value();
    if (!metric->omits_failures) draft_.refuse(fmt::format("'{}', which leaves out no failed request", metric->name), {"for"});
    bounds_.read_metric_bounds(metric->unit);
    bounds_.require_bound(fmt::format("the metric '{}'", metric->name));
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
    window_.read_during();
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
    window_.check_window(*metric);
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
    draft_.refuse("'event'", {"stat"});
    read_of(SelectorUse::expectation);
    window_.read_when();
    bounds_.read_bounds(read_count);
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
    draft_.refuse("'state'", {"stat", "after", "within"});
    read_of(SelectorUse::expectation);
    window_.read_during();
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
    bounds_.read_bounds(nullptr);
    bounds_.require_bound(fmt::format("the state '{}'", out_.subject));
  }

  // A name is compared, never ordered.
  void read_state_bounds(const Field& field) {
    const bool is_ordered =
        field.type == ValueType::integer || field.type == ValueType::duration || field.type == ValueType::instant;
    if (!is_ordered)
      draft_.refuse(fmt::format("the field '{}', which has no order", field.name.text()), {"at_least", "at_most"});
    bounds_.read_bounds([&](std::string_view text) { return read_state_value(field, text); });
    bounds_.require_bound(fmt::format("the state '{}'", out_.subject));
  }
  tl::expected<double, ValueError> read_state_value(const Field& field, std::string_view text) {
    switch (field.type) {
      case ValueType::integer: return read_count(text);
      case ValueType::duration:
      case ValueType::instant: return bound_of(MetricUnit::duration)(text);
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
  Expectation out_;
  const ExpectationDraft draft_{load_, expected_of_, fields_, is_in_words_, out_};
  WindowReader window_{draft_};
  BoundReader bounds_{draft_};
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
