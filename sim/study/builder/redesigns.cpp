#include "study/builder/redesigns.h"

#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/editing/knob_values.h"

namespace orrery::builder {

std::span<const Redesign> redesigns() {
  static constexpr Redesign kAll[] = {{.id = "event-sourcing",
                                       .name = "Event sourcing",
                                       .result = "an event store behind a command handler",
                                       .replacesTarget = true,
                                       .groups = R"(
<handler>: { kind: command-handler, store: TARGET }
TARGET: { kind: event-store })",
                                       .mix = "{ get: 50%, deposit: 50% }"},
                                      {.id = "raft",
                                       .name = "Raft cluster",
                                       .result = "three Raft servers",
                                       .replacesTarget = true,
                                       .groups = "TARGET: { kind: raft, count: 3 }"},
                                      {.id = "publish-subscribe",
                                       .name = "Publish-subscribe",
                                       .result = "a topic for all requests",
                                       .groups = R"(
<topic>: { kind: topic }
<subscriber>: { kind: subscriber, subscribes_to: <topic>, workers: 16, calls: { TARGET: CALL } })",
                                       .mix = "{ put: 100% }"},
                                      {.id = "strangler-fig",
                                       .name = "Strangler fig",
                                       .result = "a facade that migrates to a copy",
                                       .groups = R"(
<facade>: { kind: facade, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<migration>: { kind: migration, facades: <facade>, plan: '10%, 50%, retired', guards: { requests: 1 } }
<new-TARGET>: COPY)",
                                       .groupsWithData = R"(
<facade>: { kind: facade, captures: <capture>, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<capture>: { kind: change-capture, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<migration>: { kind: migration, facades: <facade>, plan: '50%, primary', guards: { requests: 1 } }
<new-TARGET>: COPY)"}};
  return kAll;
}

EditedText withRedesign(const SystemBuilder& system, const Redesign& redesign, const GroupLink& call) {
  const GroupSpec target = system.specOf(call.to);
  const bool holdsData = target.kind->store && !operations_of(*target.kind, target.values).empty();
  std::string yaml = replaced_all(
      holdsData && !redesign.groupsWithData.empty() ? redesign.groupsWithData : redesign.groups, "TARGET", call.to);
  for (std::size_t at = yaml.find('<'); at != std::string::npos; at = yaml.find('<')) {
    const std::size_t length = yaml.find('>', at) - at;
    yaml.replace(at, length + 1, system.freeName(yaml.substr(at + 1, length - 1)));
  }
  yaml = replaced_all(yaml, "CALL", system.startingPolicies({}, call.to));
  yaml = replaced_all(yaml, "COPY", flow_yaml(*yaml_at(system.root(), {"system", call.to})));
  const std::vector<YamlEntry> entries = parse_map(yaml).value_or(empty_map()).entries;
  if (entries.empty()) return tl::unexpected(std::string("fix the errors in the text first"));
  YamlNode file = system.file();
  for (const YamlEntry& entry : entries) node_made_at(file, YamlPath{"system", entry.key}) = entry.value;
  // A group that is replaced takes its knobs with it.
  const std::vector<const YamlNode*> knobs = items_at(system.root(), "knobs");
  for (std::size_t i = knobs.size(); entries.back().key == call.to && i-- > 0;)
    if (text_at(*knobs[i], "path").starts_with("system." + call.to + "."))
      erase_item(file, {"knobs", std::to_string(i)});
  EditedText text = system.written(file);
  if (text) text = system.with(*text).withCallRedirected(call, entries.front().key);
  for (const std::string& group : system.groups()) {
    if (!text || system.newError(*text).empty()) break;
    const EditedText mixed =
        editing::withSetting(*text, system.variant(), "system." + group + ".mix", std::string(redesign.mix));
    if (mixed && system.with(*mixed).errors().size() < system.with(*text).errors().size()) text = mixed;
  }
  if (const std::string error = text ? system.newError(*text) : ""; !error.empty()) return tl::unexpected(error);
  return text;
}

}  // namespace orrery::builder
