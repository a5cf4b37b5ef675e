#include "builder/blocks.h"

#include <algorithm>

#include <fmt/format.h>

#include "builder/references.h"
#include "editing/knob_values.h"
#include "patterns/registry.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "text/replace.h"

namespace orrery::gui {

namespace {

constexpr std::pair<std::string_view, std::string_view>
    kGroupBlocks[] = {{"Client", "client"},     {"Service", "service"},    {"Proxy", "ambassador"},
                      {"Database", "database"}, {"Cache", "shared-cache"}, {"Broker", "broker"},
                      {"Consumer", "consumer"}},
    kFaultBlocks[] = {{"Crash", "crash"}, {"Errors", "outage"}, {"Slow", "slow"}, {"Isolate", "isolate"}};

// How a pattern is applied to a call. The first recipe that suits the called group is taken.
struct Recipe {
  enum class Target : std::uint8_t { any, holdsData, callsNobody };
  std::string_view pattern;
  Target target;
  // Entries of `system`; the first takes the call. TARGET is the called group, COPY its settings, CALL the policies of
  // a new call to it, and <name> a free name.
  std::string_view groups;
  std::string_view mix = "{ get: 50%, put: 50% }";  // for the clients whose operations no longer fit
};

constexpr Recipe kRecipes[] = {{"ambassador", Recipe::Target::any, R"(
<ambassador>: { kind: ambassador, calls: { TARGET: CALL } }
<ambassador>.calls.TARGET.timeout: 150ms
<ambassador>.calls.TARGET.retry: { max_attempts: 2, backoff: 10ms..20ms })"},
                               {"leader-election", Recipe::Target::callsNobody, "TARGET: { kind: raft, count: 3 }"},
                               {"cqrs", Recipe::Target::holdsData, R"(
<router>: { kind: query-router, primary: TARGET, calls: { TARGET: CALL, <read-model>: { timeout: 250ms } } }
<read-model>: { kind: read-model, follows: TARGET })"},
                               {"cqrs", Recipe::Target::callsNobody, R"(
<router>: { kind: query-router, primary: TARGET, calls: { TARGET: CALL, <read-model>: { timeout: 250ms } } }
<read-model>: { kind: read-model, follows: TARGET }
TARGET.count: 1
TARGET.data: key-value)"},
                               {"event-sourcing", Recipe::Target::callsNobody, R"(
<handler>: { kind: command-handler, store: TARGET }
TARGET: { kind: event-store })",
                                "{ get: 50%, deposit: 50% }"},
                               {"publish-subscribe", Recipe::Target::any, R"(
<topic>: { kind: topic }
<subscriber>: { kind: subscriber, subscribes_to: <topic>, workers: 16, calls: { TARGET: CALL } })",
                                "{ put: 100% }"},
                               {"sharding", Recipe::Target::callsNobody, R"(
<router>: { kind: shard-router, directory: <directory>, calls: { TARGET: { timeout: 250ms } } }
<directory>: { kind: shard-directory, shards: TARGET }
TARGET: { kind: shard, count: 3, directory: <directory> })"},
                               {"strangler-fig", Recipe::Target::holdsData, R"(
<facade>: { kind: facade, captures: <capture>, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<capture>: { kind: change-capture, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<migration>: { kind: migration, facades: <facade>, plan: '50%, primary', guards: { requests: 1 } }
<new-TARGET>: COPY)"},
                               {"strangler-fig", Recipe::Target::any, R"(
<facade>: { kind: facade, calls: { TARGET: CALL, <new-TARGET>: CALL } }
<migration>: { kind: migration, facades: <facade>, plan: '10%, 50%, retired', guards: { requests: 1 } }
<new-TARGET>: COPY)"}};

EditedText withRecipe(const SystemBuilder& system, const Recipe& recipe, const GroupLink& call) {
  std::string yaml = replaced_all(recipe.groups, "TARGET", call.to);
  for (std::size_t at = yaml.find('<'); at != std::string::npos; at = yaml.find('<')) {
    const std::size_t length = yaml.find('>', at) - at;
    yaml.replace(at, length + 1, system.freeName(yaml.substr(at + 1, length - 1)));
  }
  yaml = replaced_all(yaml, "CALL", system.startingPolicies({}, call.to));
  yaml = replaced_all(yaml, "COPY", flow_yaml(*yaml_at(system.root(), {"system", call.to})));
  const std::vector<YamlEntry> entries = parse_map(yaml).value_or(empty_map()).entries;
  if (entries.empty()) return tl::unexpected(std::string("fix the errors in the text first"));
  EditedText text = system.text();
  for (const YamlEntry& entry : entries)
    if (text) text = with_yaml_value(*text, keysOfPath("system." + entry.key), flow_yaml(entry.value));
  // A group that is replaced takes its knobs with it.
  const std::vector<const YamlNode*> knobs = items_at(system.root(), "knobs");
  for (std::size_t i = knobs.size(); entries.back().key == call.to && i-- > 0;)
    if (text && text_at(*knobs[i], "path").starts_with("system." + call.to + "."))
      text = withoutItem(*text, {"knobs", std::to_string(i)});
  if (text) text = system.with(*text).withCallRedirected(call, entries.front().key);
  for (const std::string& group : system.groups()) {
    if (!text || system.newError(*text).empty()) break;
    const EditedText mixed = withSetting(*text, system.variant(), "system." + group + ".mix", std::string(recipe.mix));
    if (mixed && system.with(*mixed).errors().size() < system.with(*text).errors().size()) text = mixed;
  }
  return text;
}

EditedText withPatternOnCall(const SystemBuilder& system, std::string_view pattern, const GroupLink& call) {
  if (pattern == "circuit-breaker") {
    if (givenValue(system.root(), call.path() + ".breaker").value_or("none") != "none")
      return tl::unexpected(std::string("the call has a breaker already. Click its line for the settings"));
    return system.withSetting({ScenarioPart::Type::link, {}, call}, {"breaker", std::string(kSectionOn)});
  }
  const GroupSpec target = system.specOf(call.to);
  for (const Recipe& recipe : kRecipes) {
    const bool suits = recipe.target == Recipe::Target::holdsData
                           ? target.kind->store && !operations_of(*target.kind, target.values).empty()
                           : recipe.target == Recipe::Target::any || linksOf(system.root(), call.to).empty();
    if (recipe.pattern == pattern && suits) return withRecipe(system, recipe, call);
  }
  return tl::unexpected(std::string("it changes how data is stored. Drop it on the last call of the chain"));
}

// The call itself. For a group: its first call, or else the first call to it.
std::optional<GroupLink> callAt(const SystemBuilder& system, const ScenarioPart& place) {
  std::optional<GroupLink> incoming;
  for (const auto& [type, name, link] : partsOf(system.root())) {
    if (!link.setting.empty() || system.kindOf(link.to) == nullptr) continue;
    if (link == place.link || link.from == place.name) return link;
    if (link.to == place.name && !incoming) incoming = link;
  }
  return incoming;
}

EditedText withPattern(const SystemBuilder& system, const Block& block, const ScenarioPart& droppedOn) {
  if (droppedOn.type == ScenarioPart::Type::scenario) {
    const auto starter = read_scenario_text(block.source);
    return starter ? system.withSystemOf(starter->text) : tl::unexpected(starter.error().front().text);
  }
  const std::optional<GroupLink> call = callAt(system, droppedOn);
  if (!call) return tl::unexpected(std::string("There is no call here. Drop a pattern on a call, or on free space."));
  EditedText text = withPatternOnCall(system, block.source.substr(0, block.source.find('/')), *call);
  const std::string error = text ? system.newError(*text) : text.error();
  if (error.empty()) return text;
  return tl::unexpected(fmt::format("{} does not fit where {}: {}.", block.label, call->text(), error));
}

}  // namespace

std::string Block::groupName() const { return ascii::lower(label); }

Block blockOf(const NodeKind& kind) {
  return {Block::Type::group, std::string(kind.name), std::string(kind.name), std::string(kind.help)};
}

std::vector<Block> paletteBlocks() {
  std::vector<Block> blocks;
  for (const auto& [label, kind] : kGroupBlocks) blocks.emplace_back(blockOf(*find_node_kind(kind))).label = label;
  for (const Pattern* pattern : patterns())
    if (const Explanation& told = pattern->explanation; !told.first.empty())
      blocks.push_back({Block::Type::pattern, std::string(told.title.substr(0, told.title.find(':'))),
                        std::string(told.first), std::string(told.does)});
  for (const auto& [label, verb] : kFaultBlocks)
    blocks.push_back(
        {Block::Type::fault, std::string(label), std::string(verb), std::string(find_fault_verb(verb)->help)});
  return blocks;
}

EditedText withDuplicate(const SystemBuilder& system, const std::string& group) {
  const YamlNode* original = yaml_at(system.root(), {"system", group});
  if (original == nullptr) return tl::unexpected(fmt::format("There is no group {}.", group));
  return with_yaml_value(system.text(), {"system", system.freeName(group)}, flow_yaml(*original));
}

EditedText withBlock(const SystemBuilder& system, const Block& block, const ScenarioPart& droppedOn) {
  if (block.type == Block::Type::pattern) return withPattern(system, block, droppedOn);
  const std::string name = system.freeName(block.groupName());
  EditedText added = system.withGroup(name, *find_node_kind(block.source));
  if (!added) return added;
  const SystemBuilder larger = system.with(*added);
  if (droppedOn.type == ScenarioPart::Type::link && droppedOn.link.setting.empty() && larger.kindOf(name)->server) {
    const EditedText linked = larger.withLink({name, {}, droppedOn.link.to});
    return linked ? larger.with(*linked).withCallRedirected(droppedOn.link, name) : added;
  }
  if (droppedOn.type != ScenarioPart::Type::group) return added;
  std::vector<GroupLink> links = larger.possibleLinks(droppedOn.name, name);
  if (links.empty()) links = larger.possibleLinks(name, droppedOn.name);
  return links.empty() ? added : larger.withLink(links.front());
}

}  // namespace orrery::gui
