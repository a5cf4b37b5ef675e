#include "study/builder/blocks.h"

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "patterns/registry.h"

namespace orrery::builder {

namespace {

constexpr std::pair<std::string_view, std::string_view> kGroupBlocks[] = {
    {"Client", "client"},      {"Service", "service"}, {"Proxy", "ambassador"}, {"Database", "database"},
    {"Cache", "shared-cache"}, {"Broker", "broker"},   {"Consumer", "consumer"}};

}  // namespace

std::string Block::groupName() const { return ascii::lower(label); }

Block blockOf(const NodeKind& kind) {
  return {Block::Type::group, std::string(kind.name), std::string(kind.name), std::string(kind.help)};
}

std::vector<Block> mainGroupBlocks() {
  std::vector<Block> blocks;
  for (const auto& [label, kind] : kGroupBlocks) blocks.emplace_back(blockOf(*find_node_kind(kind))).label = label;
  return blocks;
}

EditedText withDuplicate(const SystemBuilder& system, const std::string& group) {
  const YamlNode* original = yaml_at(system.root(), {"system", group});
  if (original == nullptr) return tl::unexpected(fmt::format("There is no group {}.", group));
  return system.withEntries({{system.freeName(group), {}, *original}});
}

EditedText withBlock(const SystemBuilder& system, const Block& block, const ScenarioPart& droppedOn) {
  if (block.type == Block::Type::starter) {
    const auto starter = read_scenario_text(block.source);
    return starter ? system.withSystemOf(starter->text) : tl::unexpected(starter.error().front().text);
  }
  ORRERY_CHECK(block.type == Block::Type::group, "a block that adds groups");
  const std::string name = system.freeName(block.groupName());
  EditedText added = system.withGroup(name, *find_node_kind(block.source));
  if (!added) return added;
  const SystemBuilder larger = system.with(*added);
  if (droppedOn.type == ScenarioPart::Type::link && droppedOn.link.setting.empty() && larger.kindOf(name)->server) {
    const EditedText linked = larger.withLink({name, {}, droppedOn.link.to});
    return linked ? larger.with(*linked).withCallRedirected(droppedOn.link, name) : added;
  }
  return added;
}

}  // namespace orrery::builder
