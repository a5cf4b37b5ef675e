#include "study/builder/tiles.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "study/builder/pattern_blocks.h"
#include "study/moves/catalogue.h"

namespace orrery::builder {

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

TileShelf shelfOfPatterns(std::string_view title, const std::vector<Block>& blocks) {
  TileShelf shelf{std::string(title)};
  for (const Block& block : blocks)
    shelf.tiles.push_back({fmt::format("pattern/{}", block.source), std::string(purposeOf(block.source)), block});
  return shelf;
}

TileShelf patternShelf() {
  TileShelf shelf = shelfOfPatterns("Patterns", mainPatternBlocks());
  shelf.furtherTitle = "All patterns";
  for (const auto& [problem, blocks] : patternsByProblem()) shelf.further.push_back(shelfOfPatterns(problem, blocks));
  return shelf;
}

TileShelf faultShelf() {
  TileShelf shelf{"Faults"};
  for (const auto& [verb, name, purpose] : kFaultTiles)
    shelf.tiles.push_back(
        {fmt::format("fault/{}", verb),
         std::string(purpose),
         {Block::Type::fault, std::string(name), std::string(verb), std::string(find_fault_verb(verb)->help)}});
  return shelf;
}

Tile tileOfKind(const NodeKind& kind) {
  std::string gist(kind.help);
  for (const std::string_view end : {", ", ". ", ": ", "; ", " that ", " set up "})
    gist.resize(std::min(gist.size(), gist.find(end)));
  std::erase(gist, '`');
  return {fmt::format("kind/{}", kind.name), gist, blockOf(kind)};
}

TileShelf groupShelf() {
  TileShelf shelf{"Groups", {}, "All kinds", {{"Clients, services and stores"}}};
  for (const Block& block : mainGroupBlocks())
    shelf.tiles.push_back(
        {fmt::format("group/{}", block.groupName()), std::string(purposeIn(kGroupPurposes, block.source)), block});
  for (const Pattern* pattern : patterns()) {
    if (pattern->kinds.empty()) continue;
    const Block starter = starterOf(*pattern);
    TileShelf& kinds =
        starter.label.empty() ? shelf.further.front() : shelf.further.emplace_back(TileShelf{starter.label});
    if (!starter.source.empty())
      kinds.tiles.push_back({fmt::format("starter/{}", pattern->name),
                             "An example that runs",
                             {Block::Type::starter, "A working system", starter.source, starter.help}});
    std::ranges::transform(pattern->kinds, std::back_inserter(kinds.tiles), tileOfKind);
  }
  return shelf;
}

}  // namespace

const std::vector<TileShelf>& tileShelves() {
  static const std::vector<TileShelf> kShelves{groupShelf(), patternShelf(), faultShelf()};
  return kShelves;
}

}  // namespace orrery::builder
