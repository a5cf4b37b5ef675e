#include "builder/tiles.h"

#include <algorithm>

#include <fmt/format.h>

#include "analysis/moves/catalogue.h"
#include "builder/pattern_blocks.h"
#include "patterns/registry.h"

namespace orrery::gui {

namespace {

using Purpose = std::pair<std::string_view, std::string_view>;

constexpr Purpose kRedesignPurposes[] = {{"event-sourcing", "Store every change"},
                                         {"raft", "Agree by majority"},
                                         {"publish-subscribe", "Send through a topic"},
                                         {"strangler-fig", "Migrate step by step"}};

constexpr Purpose kGroupPurposes[] = {{"client", "Sends requests"},
                                      {"service", "Answers requests"},
                                      {"ambassador", "Forwards requests"},
                                      {"database", "Stores data"},
                                      {"shared-cache", "Answers repeated reads"},
                                      {"broker", "Queues messages"},
                                      {"consumer", "Processes messages"}};

constexpr struct {
  std::string_view verb, name, purpose;
} kFaultTiles[] = {{"crash", "Crash", "Stops, then restarts"},           {"outage", "Errors", "Fails every request"},
                   {"slow", "Slow", "Takes ten times as long"},          {"pause", "Pause", "Hangs, then continues"},
                   {"isolate", "Isolate", "Loses its network"},          {"partition", "Cut", "Blocks a connection"},
                   {"loss", "Packet loss", "Drops half of the packets"}, {"delay", "Delay", "Adds 100 ms"}};

std::string_view purposeIn(std::span<const Purpose> purposes, std::string_view id) {
  const auto found = std::ranges::find(purposes, id, &Purpose::first);
  return found == purposes.end() ? "" : found->second;
}

std::string_view purposeOf(std::string_view pattern) {
  const moves::Move* move = moves::find_move(pattern);
  return move != nullptr ? move->purpose : purposeIn(kRedesignPurposes, pattern);
}

TileShelf patternShelf(std::string heading, std::string_view title, const std::vector<Block>& blocks) {
  TileShelf shelf{std::move(heading), std::string(title)};
  for (const Block& block : blocks)
    shelf.tiles.push_back({fmt::format("pattern/{}", block.source), std::string(purposeOf(block.source)), block});
  return shelf;
}

std::vector<TileShelf> mainShelves() {
  TileShelf groups{{}, "Groups"}, faults{{}, "Faults"};
  for (const Block& block : paletteBlocks())
    if (block.type == Block::Type::group)
      groups.tiles.push_back(
          {fmt::format("group/{}", block.groupName()), std::string(purposeIn(kGroupPurposes, block.source)), block});
  for (const auto& [verb, name, purpose] : kFaultTiles)
    faults.tiles.push_back(
        {fmt::format("fault/{}", verb),
         std::string(purpose),
         {Block::Type::fault, std::string(name), std::string(verb), std::string(find_fault_verb(verb)->help)}});
  return {groups, patternShelf({}, "Patterns", mainPatternBlocks()), faults};
}

Tile tileOfKind(const NodeKind& kind) {
  std::string gist(kind.help);
  for (const std::string_view end : {", ", ". ", ": ", "; ", " that ", " set up "})
    gist.resize(std::min(gist.size(), gist.find(end)));
  std::erase(gist, '`');
  return {fmt::format("kind/{}", kind.name), gist, blockOf(kind)};
}

std::vector<TileShelf> allShelves() {
  constexpr const char* kKinds = "All kinds of groups";
  std::vector<TileShelf> shelves = mainShelves();
  for (const auto& [problem, blocks] : patternsByProblem())
    shelves.push_back(patternShelf("All patterns", problem, blocks));
  const std::size_t shared = shelves.size();
  shelves.push_back({kKinds, "Clients, services and stores"});
  for (const Pattern* pattern : patterns()) {
    if (pattern->kinds.empty()) continue;
    const std::string title = starterOf(*pattern).label;
    TileShelf& shelf = title.empty() ? shelves[shared] : shelves.emplace_back(TileShelf{kKinds, title});
    std::ranges::transform(pattern->kinds, std::back_inserter(shelf.tiles), tileOfKind);
  }
  return shelves;
}

}  // namespace

const std::vector<TileShelf>& tileShelves() {
  static const std::vector<TileShelf> kShelves = allShelves();
  return kShelves;
}

const Tile* findTile(std::string_view id) {
  for (const TileShelf& shelf : tileShelves())
    if (const auto found = std::ranges::find(shelf.tiles, id, &Tile::id); found != shelf.tiles.end()) return &*found;
  return nullptr;
}

}  // namespace orrery::gui
