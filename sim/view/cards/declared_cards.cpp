// The state and the parts that a node's kind declares, and their summary for a group.
#include <algorithm>

#include <fmt/format.h>

#include "parts/calls/breaker/breaker_events.h"
#include "parts/protocol/service_events.h"
#include "run/run_file/looks.h"
#include "run/state_text.h"
#include "view/cards/generic_content.h"
#include "view/cards/phrases.h"
#include "view/theme.h"

namespace orrery::scene {

namespace {

using TimersByNode = std::map<std::pair<NodeId, NameId>, const run_file::PendingTimer*>;

// Of the fields with words, the one whose standing is the most notable.
Text state_word(const CardInput& input, const NodeKind& kind, NodeId node) {
  Text state;
  Standing standing = Standing::serving;
  for (const Field& field : kind.fields) {
    const run_file::ShownField* shown = field.words.empty() ? nullptr : input.state(node).field(field.id());
    const Word* word = shown == nullptr ? nullptr : find_word(field, shown->value);
    if (word == nullptr || (!state.text.empty() && word->standing <= standing)) continue;
    if (field.weight == Weight::detail && word->standing == Standing::serving) continue;
    standing = word->standing;
    state = {run_file::caption_of(input.file.info(), field, shown->value), picture::ink_of(standing),
             field.name == calls::kBreaker.name ? Fact::breaker : Fact::other};
    if (field.text() == "membership" && state.text == "outside") state.text = "not in group";
  }
  return state;
}

bool is_percentage(const Field& field) { return field.caption.find("{}%") != std::string_view::npos; }

// The sum of each load over the nodes. add_server_load shows workers and their queue.
void add_loads(const CardInput& input, const NodeKind& kind, std::span<const NodeId> nodes, Card& card) {
  for (const Field& field : kind.fields) {
    if (field.shown != Shown::as_load || field.name == service::kQueueLength.name ||
        field.name == service::kBusyWorkers.name || (is_percentage(field) && nodes.size() > 1))
      continue;
    std::optional<std::int64_t> sum;
    for (const NodeId node : nodes)
      if (const run_file::ShownField* shown = input.state(node).field(field.id())) sum = sum.value_or(0) + shown->value;
    constexpr std::int64_t kRoutineInFlight = 20;
    if (!sum || (is_proxy(kind) && *sum < kRoutineInFlight)) continue;
    card.parts.push_back({is_percentage(field) ? Part::Type::gauge : Part::Type::queue,
                          {run_file::caption_of(input.file.info(), field, *sum)},
                          static_cast<double>(*sum) / (is_percentage(field) ? 100 : 1)});
  }
}

std::optional<Part> declared_part(const CardInput& input, const CardPart& declared, NodeId node,
                                  const CardTallies& tallies, const TimersByNode& timers) {
  const auto label = [&](const auto& value) {
    return Text{fmt::format(fmt::runtime(declared.label), value), picture::ink_of(declared.tone)};
  };
  if (declared.type == CardPart::Type::tally) {
    const auto found = tallies.find({node, declared.source.id()});
    if (found == tallies.end() || found->second.front() > input.frame.event) return {};
    return Part{.label = label(std::ranges::upper_bound(found->second, input.frame.event) - found->second.begin())};
  }
  if (declared.type == CardPart::Type::countdown) {
    const auto found = timers.find({node, declared.source.id()});
    if (found == timers.end() || found->second->due <= found->second->set_at) return {};
    const Duration left = std::max(found->second->due - input.frame.time, Duration());
    return Part{Part::Type::gauge, label(phrase::duration(left)),
                left.seconds() / (found->second->due - found->second->set_at).seconds()};
  }
  const run_file::ShownField* shown = input.state(node).field(declared.source.id());
  if (shown == nullptr) return {};
  Part part{.label = label(state_text(input.file.info(), shown->value, shown->type))};
  if (declared.type == CardPart::Type::figure) return part;
  constexpr std::int64_t kEntriesShown = 9;
  const run_file::ShownField* committed = declared.second ? input.state(node).field(declared.second->id()) : shown;
  part.type = Part::Type::log;
  for (std::int64_t back = std::min(shown->value, kEntriesShown); back > 0; --back) {
    const std::int64_t entry = shown->value - back + 1;
    const bool is_committed = committed != nullptr && entry <= committed->value;
    part.items.push_back(
        {.text = std::to_string(entry), .style = is_committed ? Item::Style::solid : Item::Style::pending});
  }
  return part;
}

// A user's program shows fields that no kind declares.
void add_undeclared_fields(const CardInput& input, const NodeKind* kind, NodeId node, Card& card) {
  constexpr std::size_t kPartsMax = 4;
  const std::span<const Field> declared = kind == nullptr ? std::span<const Field>() : kind->fields;
  for (const run_file::ShownField& shown : input.state(node).fields) {
    const auto field = std::ranges::find(declared, shown.name, &Field::id);
    const bool is_in_state =
        field != declared.end() && (field->words.empty() || find_word(*field, shown.value) != nullptr);
    if (is_in_state || card.parts.size() >= kPartsMax) continue;
    card.parts.push_back({.label = {fmt::format("{}: {}", input.file.name(shown.name),
                                                state_text(input.file.info(), shown.value, shown.type))}});
  }
}

// The most notable state of its nodes; inks are in the order of the standings.
Text group_state(const CardInput& input, const CardGroup& group, const Content& content) {
  std::map<std::pair<Ink, std::string_view>, std::vector<NodeId>> holders;
  for (const NodeId node : group.nodes)
    if (const Text& state = content.nodes[index(node)].state; !state.text.empty())
      holders[{state.ink, state.text}].push_back(node);
  if (holders.empty()) return {};
  const auto& [state, nodes] = *holders.rbegin();
  const Text& first = content.nodes[index(nodes[0])].state;
  const std::size_t size = input.members(group).size();
  if (nodes.size() == size) return first;
  if (state.first == Ink::in_charge && nodes.size() == 1) return {phrase::node(input.file, nodes[0]) + " leads"};
  return {fmt::format("{} of {} {}", nodes.size(), size, state.second),
          state.first == Ink::in_charge ? Ink::quiet : state.first,
          first.fact == Fact::breaker ? Fact::breaker_count : Fact::other};
}

}  // namespace

void add_declared_cards(const CardInput& input, const CardTallies& tallies, Content& content) {
  TimersByNode timers;
  for (const CardGroup& group : input.groups) {
    if (group.kind == nullptr) {
      for (const NodeId node : group.nodes) add_undeclared_fields(input, nullptr, node, content.nodes[index(node)]);
      continue;
    }
    const NodeKind& kind = *group.kind;
    if (timers.empty() && std::ranges::count(kind.card, CardPart::Type::countdown, &CardPart::type) > 0)
      for (const auto& [number, timer] : input.frame.state.timers) timers.try_emplace({timer.node, timer.name}, &timer);
    for (const NodeId node : group.nodes) content.nodes[index(node)].state = state_word(input, kind, node);
    if (group.nodes.size() > 1) {
      content.groups[group.name].state = group_state(input, group, content);
      add_loads(input, kind, group.nodes, content.groups[group.name]);
    }
    const auto epoch = std::ranges::find(kind.fields, Shown::as_epoch, &Field::shown);
    const std::string epoch_name = epoch == kind.fields.end() ? "" : phrase::spaced(epoch->text());
    for (const NodeId& node : group.nodes) {
      Card& card = content.nodes[index(node)];
      if (group.nodes.size() == 1 && card.state.ink == Ink::in_charge) card.state.ink = Ink::quiet;
      if (const auto* shown = epoch_name.empty() ? nullptr : input.state(node).field(epoch->id()))
        card.state.text += fmt::format("{}{} {}", card.state.text.empty() ? "" : ", ", epoch_name, shown->value);
      for (const CardPart& declared : kind.card)
        if (auto part = declared_part(input, declared, node, tallies, timers)) card.parts.push_back(*std::move(part));
      add_loads(input, kind, {&node, 1}, card);
      if (is_program(kind)) add_undeclared_fields(input, &kind, node, card);
    }
  }
}

}  // namespace orrery::scene
