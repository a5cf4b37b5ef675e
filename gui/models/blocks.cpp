#include "models/blocks.h"

#include <algorithm>

#include "models/qt_text.h"
#include "patterns/registry.h"

namespace orrery::gui {

namespace {

constexpr std::pair<std::string_view, std::string_view>
    kGroupBlocks[] = {{"Client", "client"},     {"Service", "service"},    {"Proxy", "ambassador"},
                      {"Database", "database"}, {"Cache", "shared-cache"}, {"Broker", "broker"},
                      {"Consumer", "consumer"}},
    kFaultBlocks[] = {{"Crash", "crash"}, {"Errors", "outage"}, {"Slow", "slow"}, {"Isolate", "isolate"}};

}  // namespace

std::string Block::groupName() const { return qt(label).toLower().toStdString(); }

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

EditedText withBlock(const SystemBuilder& system, const Block& block, const ScenarioPart& droppedOn) {
  if (block.type == Block::Type::pattern) {
    const auto starter = read_scenario_text(block.source);
    return starter ? system.withSystemOf(starter->text) : tl::unexpected(starter.error().front().text);
  }
  const std::string name = system.freeName(block.groupName());
  EditedText added = system.withGroup(name, *find_node_kind(block.source));
  if (!added) return added;
  const SystemBuilder larger = system.with(*added);
  if (droppedOn.type == ScenarioPart::Type::link && droppedOn.link.setting.empty())
    return larger.withGroupInCall(droppedOn.link, name).value_or(*added);
  if (droppedOn.type != ScenarioPart::Type::group) return added;
  std::vector<GroupLink> links = larger.possibleLinks(droppedOn.name, name);
  if (links.empty()) links = larger.possibleLinks(name, droppedOn.name);
  return links.empty() ? added : larger.withLink(links.front());
}

}  // namespace orrery::gui
