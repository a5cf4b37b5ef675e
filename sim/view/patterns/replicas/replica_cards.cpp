#include "view/patterns/replicas/replica_cards.h"

#include <algorithm>
#include <tuple>

#include <fmt/format.h>

namespace orrery::scene::replicas {

namespace {

std::vector<RecordKind> with_life_cycle(std::vector<RecordKind> kinds) {
  kinds.push_back(RecordKind::crashed);
  kinds.push_back(RecordKind::restarted);
  return kinds;
}

}  // namespace

std::string bytes_text(std::int64_t bytes) {
  const double kibibytes = static_cast<double>(bytes) / 1024;
  if (kibibytes < 1) return counted(bytes, "byte");
  return kibibytes < 1024 ? fmt::format("{:.0f} KiB", kibibytes) : fmt::format("{:.0f} MiB", kibibytes / 1024);
}

std::int64_t GroupScene::field(NodeId node, const Field& shown, std::int64_t otherwise) const {
  const run_file::ShownField* found = state(node).field(shown.id());
  return found == nullptr ? otherwise : found->value;
}

NodeId GroupScene::node_field(NodeId node, const Field& shown) const {
  const auto value = static_cast<NodeId>(field(node, shown, index(kNoNode)));
  return index(value) < content.nodes.size() ? value : kNoNode;
}

std::vector<NodeId> GroupScene::with_role(NodeSpan nodes, const Word& role) const {
  std::vector<NodeId> found;
  for (const NodeId node : nodes)
    if (field(node, {kRoleField}) == role.value()) found.push_back(node);
  return found;
}

std::vector<NodeId> GroupScene::reached_by(NodeId node, NodeSpan nodes) const {
  std::vector<bool> is_cut(content.nodes.size());
  for (const Wall& wall : content.walls)
    for (const auto& [near, far] : {std::pair{&wall.from, &wall.to}, std::pair{&wall.to, &wall.from}})
      if (std::ranges::count(*near, node) > 0)
        for (const NodeId other : *far) is_cut[index(other)] = other != node;
  std::vector<NodeId> reached(nodes.begin(), nodes.end());
  std::erase_if(reached, [&](NodeId other) { return !is_running(other) || is_cut[index(other)]; });
  return reached;
}

std::map<NodeId, run_file::PendingTimer> GroupScene::timers(Name timer) const {
  std::map<NodeId, run_file::PendingTimer> found;
  for (const auto& [serial, pending] : frame.state.timers)
    if (pending.name == timer.id() && is_running(pending.node)) found[pending.node] = pending;
  return found;
}

Part GroupScene::countdown(Text label, Instant from, Instant due) const {
  const double left = ratio((due - frame.time).nanoseconds(), (due - from).nanoseconds());
  return {Part::Type::gauge, std::move(label), std::clamp(left, 0.0, 1.0)};
}

void GroupScene::set_state(NodeId node, Text text) const {
  if (is_running(node) && card(node).state.ink != Ink::refusing) card(node).state = std::move(text);
}

void GroupScene::set_summary(const GroupSpec& folded, Card summary) const {
  if (folded.nodes.size() > 1) content.groups[folded.name] = std::move(summary);
}

void GroupScene::show_quorums(NodeSpan nodes, const std::function<Quorum(NodeId)>& quorum_of) const {
  const auto runs = [&](NodeId node) { return is_running(node); };
  if (content.walls.empty() && std::ranges::all_of(group.nodes, runs)) return;
  const auto warn = [](Card& card, const std::string& text) {
    if (std::ranges::none_of(card.parts, [&](const Part& part) { return part.label.text == text; }))
      card.parts.insert(card.parts.begin(), {.label = {text, Ink::refusing}});
  };
  NodeId closest = kNoNode;  // to its quorum
  Quorum best;
  const auto need = [](const Quorum& quorum) {
    return fmt::format("needs {} of {}{}", quorum.needed, counted(quorum.replicas, "replica"), quorum.purpose);
  };
  for (const NodeId node : nodes) {
    if (!runs(node)) continue;
    const Quorum quorum = quorum_of(node);
    if (quorum.missing() > 0) warn(card(node), fmt::format("{}, reaches {}", need(quorum), quorum.reached));
    if (closest == kNoNode || quorum.missing() < best.missing()) std::tie(closest, best) = std::pair(node, quorum);
  }
  if (best.missing() == 0) return;
  warn(content.groups[group.name], fmt::format("{}, reaches {}", need(best), best.reached));
  say(Rank::transition, fmt::format("{} {}, but reaches {}", name(closest), need(best), best.reached));
}

GroupCards::GroupCards(const RunInput& input, const GroupSpec& group, const std::vector<Name>& events,
                       std::vector<RecordKind> kinds)
    : file_(input.file), group_(group), feed_(input.file, events, with_life_cycle(std::move(kinds)), {kRoleField}) {}

void GroupCards::refresh() {
  feed_.read_all([this](const run_file::Event& event) { follow(event.record); });
}

}  // namespace orrery::scene::replicas
