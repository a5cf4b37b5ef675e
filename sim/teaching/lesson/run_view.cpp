#include "teaching/lesson/run_view.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"
#include "run/run_file/event_text.h"
#include "run/state_text.h"
#include "run/text_table.h"
#include "scenario/document/yaml_nodes.h"
#include "teaching/lesson/setting_value.h"

namespace orrery::lesson {

namespace {

using Properties = std::vector<std::pair<std::string, Value>>;

void add_operation(Properties& known, const RecordedRun& run, const Record& record) {
  const run_file::Operation& operation = run.operations[run.operation_of.at(record.id)];
  const bool is_ok = operation.outcome == "ok";
  known.emplace_back("operation", Value{std::string(run.file.name(operation.name))});
  known.emplace_back("number", count_value(operation.number));
  known.emplace_back("key", count_value(operation.key));
  known.emplace_back("value", count_value(record.kind == RecordKind::invoked ? record.as<records::Invoked>().value
                                                                             : record.as<records::Completed>().value));
  known.emplace_back("outcome", Value{is_ok || operation.outcome == "failed" ? operation.outcome : "unknown"});
  if (operation.took) known.emplace_back("latency", duration_value(*operation.took));
  if (operation.ended && is_ok)
    known.emplace_back(
        "version", count_value(run.events.at(number(*operation.ended) - 1).record.as<records::Completed>().version));
}

Properties properties_of(const RecordedRun& run, const run_file::Event& event) {
  const Record& record = event.record;
  const auto [peer, a, b, c] = record.words();
  Properties known{{"a", count_value(a)}, {"b", count_value(b)}, {"c", count_value(c)}};
  const NodeId node = record.node == kNoNode ? record.peer : record.node;  // a fault's is the first that it hit
  if (node != kNoNode) known.emplace_back("node", Value{std::string(run.file.node_name(node))});
  if (record.peer != kNoNode) known.emplace_back("peer", Value{std::string(run.file.node_name(record.peer))});
  if (record.kind == RecordKind::state) known.emplace_back("value", literal_value(state_text(run.file.info(), record)));
  if (record.kind == RecordKind::event)
    for (const FieldValue& field : field_values(fields_of(record), record.words()))
      known.emplace_back(field.name, field.type == FieldType::integer || field.type == FieldType::place
                                         ? count_value(field.value)
                                         : literal_value(field_text(run.file.info(), field)));
  if (run.operation_of.contains(record.id)) add_operation(known, run, record);
  const Description description = event.description();
  for (const auto& [name, said] : description.items()) known.emplace_back(name, literal_value(said));
  return known;
}

}  // namespace

RecordedRun& RunView::recorded(Place place) const {
  if (run_ == kNoRun) throw Mistake{place, "this step has no run", "add `run:` here or to an earlier step"};
  return *material_.runs.at(run_);
}

std::vector<NodeId> RunView::nodes(const YamlNode& node) const {
  const Value named = value(node);
  const std::vector<std::string> names = named.items.empty() ? std::vector{named.text} : named.items;
  const auto& all = recorded(node.place).file.info().nodes;
  std::vector<NodeId> found;
  std::vector<std::string_view> known;
  for (std::uint32_t i = 0; i < all.size(); ++i) {
    known.insert(known.end(), {all[i].group, all[i].name});
    if (std::ranges::count(names, all[i].name) + std::ranges::count(names, all[i].group) > 0)
      found.push_back(NodeId{i});
  }
  if (found.empty())
    throw Mistake{node.place, fmt::format("this run has no node or group {}", in_quotes(named.text)),
                  did_you_mean(named.text, known)};
  return found;
}

Value RunView::property(const Moment& moment, std::string_view name, Place place) const {
  const RecordedRun& run = recorded(place);
  if (name == "time") return duration_value(moment.time - Instant::start());
  if (moment.event == nullptr) throw Mistake{place, "start and end have only the property 'time'"};
  if (name == "text") return {run_file::EventTeller(run.file).tell(*moment.event).text};
  const Properties known = properties_of(run, *moment.event);
  std::vector<std::string_view> names{"time", "text"};
  for (const auto& [key, found] : known) {
    if (key == name) return found;
    names.push_back(key);
  }
  const bool is_absence = name == "node" || name == "peer" || name == "version" || name == "latency";
  throw Mistake{place, fmt::format("this event has no property {}", in_quotes(name)),
                fmt::format("it has {}", one_of(names, names.size())), is_absence};
}

Value RunView::gap_value(const Gap& gap, Place place) const {
  const YamlNode subject = text_node(gap.subject, place);
  switch (gap.kind) {
    case Gap::Kind::property: return property(moment(subject), gap.detail, place);
    case Gap::Kind::count: return count_value(std::ssize(matches(subject)));
    case Gap::Kind::interval: {
      const Instant begin = moment(subject).time;
      return duration_value(moment(text_node(gap.detail, place)).time - begin);
    }
    case Gap::Kind::all: {
      std::vector<Value> found;
      for (const Moment& match : matches(subject)) found.push_back(property(match, gap.detail, place));
      return list_value(std::move(found));
    }
    case Gap::Kind::setting: return setting_value(recorded(place).file.head(), gap.subject, place);
    case Gap::Kind::literal: return literal_value(gap.subject);
    case Gap::Kind::metric: break;
  }
  const auto& metrics = recorded(place).metrics;
  const auto measured = metrics.find(gap.subject);
  if (measured == metrics.end()) throw Mistake{place, "a metric can be used only in a step"};
  const auto& figure = measured->second.figure;
  if (!figure) throw Mistake{place, fmt::format("nothing was measured for {{{}}}", gap.subject), {}, true};
  return metric_value(unit_of(measured->second), *figure);
}

Value RunView::value(std::string_view text, Place place) const {
  const GappedText parsed = parse_gaps(text, place);
  std::string filled = parsed.texts.front();
  for (std::size_t i = 0; i < parsed.gaps.size(); ++i) {
    Value found;
    for (const Gap& gap : parsed.gaps[i]) {
      const auto named = material_.names.find(gap.run);
      if (!gap.run.empty() && named == material_.names.end())
        throw Mistake{place, fmt::format("unknown run {}", in_quotes(gap.run))};
      const Value term = RunView(material_, gap.run.empty() ? run_ : named->second).gap_value(gap, place);
      found = gap.op.empty() ? term : calculate(found, gap.op, term, place);
    }
    if (parsed.texts == std::vector<std::string>(2)) return found;
    filled += found.text;
    filled += parsed.texts[i + 1];
  }
  return literal_value(filled);
}

std::string RunView::text(const YamlNode& map, std::string_view key) const {
  const YamlNode* node = child(map, key);
  return node == nullptr ? std::string() : value(*node).text;
}

RunView::Outcome RunView::condition(const YamlNode& node) const {
  const std::string_view written = node.text;
  int open = 0;
  for (std::size_t at = 0; at < written.size(); ++at) {
    open += static_cast<int>(written[at] == '{') - static_cast<int>(written[at] == '}');
    const std::string_view op = leading_operator(written.substr(at));
    if (open > 0 || op.empty()) continue;
    const Value left = value(written.substr(0, at), node.place);
    const Value right = value(written.substr(at + op.size()), node.place);
    if (left.text.empty() || right.text.empty()) break;
    return {compare_values(left, op, right, node.place), fmt::format("{} {} {}", left.text, op, right.text)};
  }
  throw Mistake{node.place, fmt::format("expected a condition, found {}", in_quotes(written)),
                "compare two values with ==, !=, <, <=, > or >="};
}

bool RunView::all_hold(const YamlNode& map, std::string_view key) const {
  bool holds = true;
  // Every condition is evaluated, so that a mistake in a later one is found.
  for (const YamlNode* node : items_at(map, key)) {
    try {
      holds = condition(*node).holds && holds;
    } catch (const Mistake& mistake) {
      if (!mistake.is_absence) throw;
      holds = false;
    }
  }
  return holds;
}

}  // namespace orrery::lesson
