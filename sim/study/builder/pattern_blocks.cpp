#include "study/builder/pattern_blocks.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "study/builder/redesigns.h"
#include "study/moves/catalogue.h"

namespace orrery::builder {

namespace {

using moves::Sign;

struct PatternTile {
  std::string_view id;
  std::string_view starter = {};   // the name of a Pattern
  std::string_view redesign = {};  // is suggested where the move does not fit
};

// Those that can start a system come first.
constexpr PatternTile kPatternTiles[] = {{"circuit-breaker", "circuit-breaker"},
                                         {"ambassador", "ambassador"},
                                         {"read-model", "cqrs"},
                                         {"shards", "sharding"},
                                         {"topic", "publish-subscribe", "publish-subscribe"},
                                         {"leader-election", "leader-election", "raft"},
                                         {"event-sourcing", "event-sourcing"},
                                         {"strangler-fig", "strangler-fig"},
                                         {"timeout"},
                                         {"retry-elsewhere"},
                                         {"queue-limit"}};

constexpr std::pair<Sign, std::string_view> kProblems[] = {
    {Sign::failing, "A dependency is slow or fails"}, {Sign::instance_lost, "An instance is slow or down"},
    {Sign::overloaded, "A group is overloaded"},      {Sign::behind, "A consumer falls behind"},
    {Sign::lost_writes, "Writes are lost"},           {Sign::repeated_work, "Work is done twice"},
    {Sign::moving, "A migration does harm"},          {Sign::restarted, "Instances keep restarting"},
    {Sign::at_limit, "CPU or memory runs out"},       {Sign::misscaled, "Autoscaling goes wrong"},
    {Sign::replaced, "A rollout does harm"},          {Sign::deadlocked, "Callbacks cause a deadlock"}};

PatternTile tileOf(const Block& pattern) {
  const auto* tile = std::ranges::find(kPatternTiles, pattern.source, &PatternTile::id);
  return tile != std::end(kPatternTiles) ? *tile : PatternTile();
}

const Redesign& redesignOf(std::string_view id) {
  const auto found = std::ranges::find(redesigns(), id, &Redesign::id);
  ORRERY_CHECK(found != redesigns().end(), "a pattern to be a move or a redesign");
  return *found;
}

std::string needsOf(std::string_view id) {
  const moves::Move* move = moves::find_move(id);
  std::string needs(move != nullptr                 ? move->needs
                    : redesignOf(id).replacesTarget ? "the last call of a chain"
                                                    : "a call");
  std::erase(needs, '`');
  return needs;
}

Block patternBlock(std::string_view id) {
  const moves::Move* move = moves::find_move(id);
  return {Block::Type::pattern, std::string(move != nullptr ? move->name : redesignOf(id).name), std::string(id),
          move != nullptr ? fmt::format("It needs {}.\nDrawback: {}.", needsOf(id), move->drawback)
                          : fmt::format("It needs {}, and adds {}.", needsOf(id), redesignOf(id).result)};
}

std::vector<GroupLink> callsOf(const SystemBuilder& system) {
  std::vector<GroupLink> calls;
  for (const auto& [type, name, link] : partsOf(system.root()))
    if (link.setting.empty() && system.kindOf(link.to) != nullptr) calls.push_back(link);
  return calls;
}

PatternChoices choicesOfMove(const SystemBuilder& system, const moves::Move& move) {
  const auto scenario = load_scenario_text(system.source(), {system.variant(), {}});
  if (!scenario)
    return tl::unexpected(std::string("Complete the system first. This pattern changes a system that can run."));
  const SystemGraph& graph = system_of(scenario->groups.front().values);
  const YamlNode root = moves::tree_of(*scenario);
  const moves::Figures unmeasured;
  std::vector<PatternChoice> choices;
  const auto offer = [&](const GroupSpec& group, const Link* call) {
    for (const moves::Change& change : moves::changes_at(move, {root, group, call, unmeasured}))
      choices.push_back({group.name, change.detail,
                         fmt::format("Added {}. Drawback: {}.", change.detail, move.drawback),
                         [overrides = change.overrides](const SystemBuilder& to) {
                           return editing::with_overrides(to.source(), {to.variant(), overrides});
                         },
                         call != nullptr ? call->to->name : ""});
  };
  if (move.place == moves::Move::Place::group) {
    for (const std::string& name : system.groups())
      if (const GroupSpec* group = graph.find(name)) offer(*group, nullptr);
  } else {
    for (const GroupLink& call : callsOf(system))
      for (const Link& link : graph.find(call.from)->links)
        if (link.call != nullptr && link.to->name == call.to) offer(*link.from, &link);
  }
  return choices;
}

PatternChoices choicesOfRedesign(const SystemBuilder& system, const Redesign& redesign) {
  std::vector<PatternChoice> choices;
  for (const GroupLink& call : callsOf(system)) {
    if (redesign.replacesTarget && !linksOf(system.root(), call.to).empty()) continue;
    const std::string text = fmt::format("{} on {} → {}", redesign.result, call.from, call.to);
    choices.push_back({call.from, text, fmt::format("Added {}.", text),
                       [&redesign, call](const SystemBuilder& to) { return withRedesign(to, redesign, call); },
                       call.to});
  }
  return choices;
}

}  // namespace

std::vector<Block> mainPatternBlocks() {
  std::vector<Block> blocks;
  for (const PatternTile& tile : kPatternTiles) {
    Block& block = blocks.emplace_back(patternBlock(tile.id));
    // A tile has room only for the first half of a long name.
    block.label.resize(std::min({block.label.size(), block.label.find(" with "), block.label.find(" and ")}));
    if (const std::optional<Block> starter = starterOf(block))
      block.help = fmt::format("{}\n{}", starter->help, block.help);
  }
  return blocks;
}

std::vector<std::pair<std::string_view, std::vector<Block>>> patternsByProblem() {
  std::vector<std::pair<std::string_view, std::vector<Block>>> lists;
  for (const auto& [sign, problem] : kProblems) {
    lists.push_back({problem, {}});
    for (const moves::Move& move : moves::catalogue())
      if (std::ranges::count(move.signs, sign) > 0) lists.back().second.push_back(patternBlock(move.id));
  }
  lists.push_back({"It needs another design", {}});
  for (const Redesign& redesign : redesigns()) lists.back().second.push_back(patternBlock(redesign.id));
  return lists;
}

Block starterOf(const Pattern& pattern) {
  const Explanation& told = pattern.explanation;
  return {Block::Type::starter, std::string(told.title.substr(0, told.title.find(':'))), std::string(told.first),
          std::string(told.does)};
}

std::optional<Block> starterOf(const Block& pattern) {
  for (const Pattern* known : patterns())
    if (known->name == tileOf(pattern).starter && !known->explanation.first.empty()) return starterOf(*known);
  return std::nullopt;
}

PatternChoices choicesFor(const SystemBuilder& system, const Block& pattern) {
  const moves::Move* move = moves::find_move(pattern.source);
  PatternChoices choices =
      move != nullptr ? choicesOfMove(system, *move) : choicesOfRedesign(system, redesignOf(pattern.source));
  if (!choices || !choices->empty()) return choices;
  const std::string_view other = tileOf(pattern).redesign;
  return tl::unexpected(
      fmt::format("“{}” does not fit this system. It needs {}.{}", pattern.label, needsOf(pattern.source),
                  other.empty() ? "" : fmt::format(" See also “{}” under “All patterns”.", redesignOf(other).name)));
}

}  // namespace orrery::builder
