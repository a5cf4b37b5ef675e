// Finds the events of a run that a moment describes.
#include <algorithm>
#include <functional>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "teaching/lesson/run_view.h"

namespace orrery::lesson {

namespace {

constexpr std::string_view kMatchKeys[] = {"event", "fault",   "message",  "lost", "timer",
                                           "state", "request", "response", "at"};
constexpr RecordKind kNodeEvents[] = {RecordKind::crashed, RecordKind::restarted, RecordKind::paused,
                                      RecordKind::resumed};

// Works out what a name stands for once for each run, and stops a moment that is defined by itself.
template <class Result, class Find>
Result remembered(NamedResults<Result>& known, std::size_t run, const YamlNode& name, int& depth, const Find& find) {
  constexpr int kLongestChain = 500;  // each link takes a few kilobytes of stack
  const auto [entry, is_new] = known.try_emplace({run, name.text});
  if (const std::optional<Result>& result = entry->second) return *result;
  if (!is_new) throw Mistake{name.place, fmt::format("the moment {} refers to itself", in_quotes(name.text))};
  try {
    if (++depth > kLongestChain)
      throw Mistake{name.place, fmt::format("more than {} moments depend on one another in a chain", kLongestChain)};
    const Result& result = entry->second.emplace(find());
    --depth;
    return result;
  } catch (const Mistake&) {
    --depth;
    known.erase(entry);
    throw;
  }
}

std::string_view fault_id(std::string_view written) {
  return written.ends_with(".end") ? written.substr(0, written.size() - 4) : written;
}

// The names that a key of a moment can have in this run, whether or not they occur.
std::vector<std::string_view> possible_names(const RunInfo& info, std::string_view key) {
  std::vector<std::string_view> names;
  if (key == "fault")
    for (const auto& fault : info.faults) names.push_back(fault.id);
  if (key == "event")
    for (const RecordKind kind : kNodeEvents) names.push_back(record_kind_text(kind));
  for (const auto& node : info.nodes) {
    const NodeKind* kind = find_node_kind(node.kind);
    if (kind == nullptr) continue;
    if (key == "event")
      for (const DomainEvent& event : kind->events) names.push_back(event.text());
    if (key == "state")
      for (const Field& field : kind->fields) names.push_back(field.text());
    if (key == "message" || key == "lost")
      for (const MessageType* message : kind->messages) names.push_back(message->name.text());
  }
  return names;
}

std::function<bool(const Record&)> record_test(const RecordedRun& run, std::string_view key, const std::string& name) {
  const auto of_kind = [](RecordKind kind, std::string_view wanted) {
    return [kind, id = name_id(wanted), is_any = wanted == "any"](const Record& record) {
      return record.kind == kind && (is_any || record.name == id);
    };
  };
  if (key == "fault")
    return of_kind(name.ends_with(".end") ? RecordKind::fault_ended : RecordKind::fault_began, fault_id(name));
  if (key == "message") return of_kind(RecordKind::delivered, name);
  if (key == "lost") return of_kind(RecordKind::dropped, name);
  if (key == "timer") return of_kind(RecordKind::timer_fired, name);
  if (key == "state") return of_kind(RecordKind::state, name);
  if (key == "request") return of_kind(RecordKind::invoked, name);
  if (key == "response")
    return [&run, name](const Record& record) {
      const auto found = run.operation_of.find(record.id);
      return record.kind != RecordKind::invoked && found != run.operation_of.end() &&
             (name == "any" || run.operations[found->second].name == name_id(name));
    };
  for (const RecordKind kind : kNodeEvents)
    if (record_kind_text(kind) == name) return of_kind(kind, "any");
  return of_kind(RecordKind::event, name);
}

// A name that nothing in the run could have is a mistake, even where no match would be an answer.
void check_name(const RunInfo& info, const YamlEntry& match) {
  const std::string_view name = match.key == "fault" ? fault_id(match.value.text) : match.value.text;
  const std::vector<std::string_view> names = possible_names(info, match.key);
  if (name == "any" || std::ranges::count(names, name) > 0) return;
  if (match.key == "timer" || match.key == "request" || match.key == "response") return;
  if (match.key == "event" && find_event(name_id(name)) != nullptr) return;
  // Another attempt of a `try` may have the fault.
  throw Mistake{
      match.value.place,
      fmt::format("this run has no {} named {}", match.key == "lost" ? "message" : match.key, in_quotes(name)),
      did_you_mean(name, names), match.key == "fault"};
}

bool is_earlier(const Moment& a, const Moment& b) {
  if (a.time != b.time || a.event == nullptr || b.event == nullptr) return a.time < b.time;
  return a.event->record.id < b.event->record.id;
}

}  // namespace

YamlNode RunView::long_form(const YamlNode& node) const {
  if (!node.is_text()) return node;
  if (const YamlNode* named = child(*material_.moments, node.text)) return *named;
  const RunInfo& info = recorded(node.place).file.info();
  std::vector<std::string_view> known{"start", "end"};
  for (const YamlEntry& entry : material_.moments->entries) known.push_back(entry.key);
  for (const char* key : {"fault", "event"}) {
    const std::vector<std::string_view> names = possible_names(info, key);
    known.insert(known.end(), names.begin(), names.end());
    const bool is_event = key == std::string_view("event") && find_event(name_id(node.text)) != nullptr;
    if (!is_event && std::ranges::count(names, fault_id(node.text)) == 0) continue;
    YamlNode map = empty_map();
    map.place = node.place;
    map.entries.push_back({key, node.place, node});
    return map;
  }
  throw Mistake{node.place, fmt::format("{} is no moment, fault or event of this run", in_quotes(node.text)),
                did_you_mean(node.text, known)};
}

std::vector<Moment> RunView::candidates(const YamlNode& node) const {
  const RecordedRun& run = recorded(node.place);
  const auto is_match_key = [](const YamlEntry& entry) { return std::ranges::count(kMatchKeys, entry.key) > 0; };
  if (std::ranges::count_if(node.entries, is_match_key) != 1)
    throw Mistake{node.place, fmt::format("a moment needs exactly one of {}",
                                          one_of({std::begin(kMatchKeys), std::end(kMatchKeys)}))};
  const YamlEntry& match = *std::ranges::find_if(node.entries, is_match_key);
  if (match.key == "at") return {moment(match.value)};
  const auto is_wanted = record_test(run, match.key, match.value.text);
  std::vector<Moment> found;
  for (const run_file::Event& event : run.events)
    if (is_wanted(event.record)) found.push_back({event.record.time, &event});
  if (found.empty()) check_name(run.file.info(), match);
  return found;
}

std::vector<Moment> RunView::matches(const YamlNode& node) const {
  if (node.is_text())
    return remembered(material_.known_matches, run_, node, material_.depth, [&] { return matches(long_form(node)); });
  std::vector<Moment> found = candidates(node);
  if (const YamlNode* of = child(node, "of")) {
    const std::vector<NodeId> wanted = nodes(*of);
    std::erase_if(found, [&](const Moment& match) {
      if (match.event == nullptr) return true;
      const Record& record = match.event->record;
      const NodeId subject = record.node == kNoNode ? record.as<records::Fault>().first_hit : record.node;
      return std::ranges::count(wanted, subject) == 0;
    });
  }
  if (const YamlNode* after = child(node, "after")) {
    const Moment limit = moment(*after);
    std::erase_if(found, [&](const Moment& match) { return !is_earlier(limit, match); });
  }
  if (const YamlNode* before = child(node, "before")) {
    const Moment limit = moment(*before);
    std::erase_if(found, [&](const Moment& match) { return !is_earlier(match, limit); });
  }
  const YamlNode* where = child(node, "where");
  for (const YamlEntry& entry : (where == nullptr ? empty_map() : *where).entries) {
    const std::string_view written = entry.value.text, op = leading_operator(written);
    const Value wanted = value(written.substr(op.size()), entry.value.place);
    std::erase_if(found, [&](const Moment& match) {
      try {
        const Value actual = property(match, entry.key, entry.key_place);
        return !compare_values(actual, op.empty() ? "==" : op, wanted, entry.value.place);
      } catch (const Mistake& mistake) {
        if (!mistake.is_absence) throw;
        return true;
      }
    });
  }
  return found;
}

Moment RunView::moment(const YamlNode& node) const {
  const run_file::RunFile& file = recorded(node.place).file;
  if (node.is_text()) {
    if (node.text == "start") return {Instant::start()};
    if (node.text == "end") return {file.reached()};
    try {
      return remembered(material_.known_moments, run_, node, material_.depth, [&] { return moment(long_form(node)); });
    } catch (Mistake& mistake) {
      // The definition serves many runs, so the error belongs to the use.
      if (mistake.is_absence) mistake.place = node.place;
      throw;
    }
  }
  const std::vector<Moment> found = matches(node);
  const YamlNode* nth = child(node, "nth");
  std::int64_t position = 1;
  if (nth != nullptr) {
    const std::string written = value(*nth).text;
    position = written == "last" ? std::max<std::int64_t>(1, std::ssize(found)) : read_integer(written).value_or(0);
    if (position < 1)
      throw Mistake{nth->place, fmt::format("nth: expected a number from 1, or last, found {}", in_quotes(written))};
  }
  if (position > std::ssize(found)) {
    const run_file::Head& head = file.head();
    throw Mistake{node.place,
                  fmt::format("{} never occurs in {}{}{} at seed {}", flow_text(node), head.scenario,
                              head.variant.empty() ? "" : ", variant ", head.variant, head.seed),
                  found.empty() ? "" : fmt::format("there are only {} matches", found.size()), true};
  }
  Moment chosen = found[static_cast<std::size_t>(position - 1)];
  const auto shift = [&](const char* key) {
    return std::min(read_duration(text_at(node, key)).value_or(Duration{}), file.reached() - Instant::start());
  };
  chosen.time = std::clamp(chosen.time + shift("plus") - shift("minus"), Instant::start(), file.reached());
  return chosen;
}

}  // namespace orrery::lesson
