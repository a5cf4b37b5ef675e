// What call policies, ambassadors, circuit breakers and migrations add to the scene.
#pragma once

#include <algorithm>

#include "base/core/life_cycle.h"
#include "view/cards/activity.h"
#include "view/cards/content_reader.h"
#include "view/cards/phrases.h"

namespace orrery::scene {

std::unique_ptr<Contributor> breaker_cards(const RunInput& input);
std::unique_ptr<Contributor> migration_cards(const RunInput& input);
std::unique_ptr<Contributor> ambassador_cards(const RunInput& input);
std::unique_ptr<Contributor> policy_cards(const RunInput& input);
// These two are nullptr where they have nothing to add.
std::unique_ptr<Contributor> setting_cards(const RunInput& input);
std::unique_ptr<Contributor> request_path(const RunInput& input);

namespace call_cards {

// The arguments of a client's or publisher's arrival process if it has this form, or else nullptr.
inline const ParameterValues* arrivals_of(const GroupSpec& group, std::string_view form) {
  const std::string_view kind = group.kind->name;
  const bool has_form = (kind == "client" || kind == "publisher") && group.values.form("arrivals").name == form;
  return has_form ? &*group.values.form("arrivals").arguments : nullptr;
}

// In a larger system, routine details would crowd out what matters.
inline bool is_small(const SystemGraph& system) { return system.groups().size() <= 8; }

inline bool runs(const run_file::Frame& frame, NodeId node) {
  return frame.state.nodes[index(node)].up && !frame.state.nodes[index(node)].paused;
}

inline bool any_runs(const run_file::Frame& frame, std::span<const NodeId> nodes) {
  return std::ranges::any_of(nodes, [&](NodeId node) { return runs(frame, node); });
}

// Calls visit(card, nodes) for the card of each running node, and for the group's own.
template <class Visit>
void for_each_card(const GroupSpec& group, const run_file::Frame& frame, Content& content, const Visit& visit) {
  for (const NodeId& node : group.nodes)
    if (runs(frame, node)) visit(content.nodes[index(node)], std::span(&node, 1));
  if (group.nodes.size() > 1 && any_runs(frame, group.nodes)) visit(content.groups[group.name], std::span(group.nodes));
}

inline void put_first(Card& card, Part part) { card.parts.insert(card.parts.begin(), std::move(part)); }

inline void put_after_warnings(Card& card, Part part) {
  const auto is_routine = [](const Part& one) { return one.label.ink == Ink::quiet && one.items.empty(); };
  card.parts.insert(std::ranges::find_if(card.parts, is_routine), std::move(part));
}

// A crash cannot explain what was already wrong at this event. `now` if none of the group has crashed yet, or if a
// fault elsewhere could be the cause as well.
inline RecordId first_crash(const RunInput& input, const GroupSpec& group, RecordId now) {
  constexpr std::size_t kSearched = 100;
  for (const view::FaultSpan& fault : input.marks.faults())
    if (fault.began <= now && std::ranges::find_first_of(fault.hit, group.nodes) == fault.hit.end()) return now;
  for (const run_file::Event& crash : input.file.events_of(RecordKind::crashed, kNoName, RecordId{1}, kSearched))
    if (std::ranges::binary_search(group.nodes, crash.record.node) &&
        crash.record.as<records::Crashed>().end != life_cycle::End::stop)
      return std::min(crash.record.id, now);
  return now;
}

// The latest `configure` that has reached the group, after which its policies may differ from the scenario's.
inline const view::FaultSpan* reconfiguration_of(const RunInput& input, const GroupSpec& group, RecordId now) {
  const std::vector<view::FaultSpan>& faults = input.marks.faults();
  const auto found = std::find_if(faults.rbegin(), faults.rend(), [&](const view::FaultSpan& fault) {
    return fault.verb == name_id("configure") && fault.began <= now &&
           std::ranges::find_first_of(fault.hit, group.nodes) != fault.hit.end();
  });
  return found == faults.rend() ? nullptr : &*found;
}

}  // namespace call_cards
}  // namespace orrery::scene
