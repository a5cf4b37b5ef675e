// The phases, restarts and revisions of supervised instances, and how many of a group are ready.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/deployment/deployment_events.h"
#include "view/cards/generic_content.h"
#include "view/cards/phrases.h"
#include "view/deployments.h"

namespace orrery::scene {

namespace {

using run_file::InstancePhase;
using run_file::InstanceState;

// The most notable first.
constexpr InstancePhase kUnreadyPhases[] = {InstancePhase::backing_off, InstancePhase::not_ready,
                                            InstancePhase::starting, InstancePhase::pending,
                                            InstancePhase::terminating};

// Follows "is".
std::string_view phase_predicate(InstancePhase phase) {
  return phase == InstancePhase::backing_off ? "in a crash loop" : run_file::phase_text(phase);
}

InstancePhase shown_phase(const InstanceState& state) {
  return state.is_booting ? InstancePhase::starting : state.phase;
}

// A former state that stands out, such as "leader", moves to a line of its own.
void replace_state(Card& card, Text state) {
  if (is_emphasised(card.state.ink)) card.parts.insert(card.parts.begin(), {.label = card.state});
  card.state = std::move(state);
}

class DeploymentCards {
 public:
  DeploymentCards(const CardInput& input, const CardGroup& group, Content& content)
      : input_(input),
        group_(group),
        content_(content),
        wanted_(wanted_instances(input.file, group.pod_leader, input.frame.event)),
        rollout_(latest(deployment::kRolloutBegan)),
        start_(input.file.last_until(Instant::start())) {}

  void add() {
    for (const NodeId node : group_.nodes) show_instance(node, content_.nodes[index(node)]);
    if (group_.nodes.size() > 1) show_group(content_.groups[group_.name]);
    say_phases();
    say_vain_calls();
    say_rollout();
  }

 private:
  Record latest(Name event, NodeId node) const {
    return run_file::latest_event(input_.file, event, node, input_.frame.event);
  }
  Record latest(Name event) const { return latest(event, group_.nodes[0]); }
  const InstanceState& instance(NodeId node) const { return input_.instances.at(node); }
  // One that counts as ready while it starts is in both phases.
  std::vector<NodeId> nodes_in(InstancePhase phase) const {
    std::vector<NodeId> nodes = group_.nodes;
    std::erase_if(nodes, [&](NodeId node) {
      return (phase == InstancePhase::ready ? instance(node).phase : shown_phase(instance(node))) != phase;
    });
    return nodes;
  }
  // " (out of memory)", if all these instances were last restarted for one reason.
  std::string reason_of(std::span<const NodeId> nodes) const {
    const auto reason = [&](NodeId node) { return restart_reason(input_.file, instance(node), input_.frame.event); };
    const std::string_view first = reason(nodes[0]);
    if (first.empty() || std::ranges::count(nodes, first, reason) < std::ssize(nodes)) return {};
    return fmt::format(" ({})", first);
  }

  Part countdown(const InstanceState& state) const {
    const double left = std::max(0.0, (state.restart_due() - input_.frame.time).seconds());
    return {Part::Type::gauge,
            {fmt::format("restart {} in {:.0f} s", state.restarts + 1, std::ceil(left)), Ink::refusing},
            left / std::max(1e-9, (state.restart_due() - state.began.time).seconds())};
  }

  void show_instance(NodeId node, Card& card) const {
    const InstanceState& state = instance(node);
    Text phase{std::string(run_file::phase_text(shown_phase(state))), phase_ink(shown_phase(state))};
    if (!input_.state(node).up) card.state = {};
    if (state.phase == InstancePhase::vacant) {
      phase.fact = Fact::vacant;
      card = {phase};
      return show_routing(node, state, card);
    }
    if (state.phase == InstancePhase::terminating) phase.fact = Fact::leaving;
    if (state.phase == InstancePhase::pending) card.parts.clear();
    if (state.phase != InstancePhase::ready || card.state.text.empty()) replace_state(card, phase);
    if (rollout_.id != RecordId{}) card.tag = {fmt::format("rev {}", state.revision), revision_colour(state.revision)};
    show_restarts(node, state, card);
    show_routing(node, state, card);
  }

  void show_restarts(NodeId node, const InstanceState& state, Card& card) const {
    if (input_.state(node).up && latest(deployment::kLivenessFailed, node).id > latest(deployment::kStarting, node).id)
      card.parts.insert(card.parts.begin(), {.label = {"liveness probe failed", Ink::refusing}});
    if (state.phase == InstancePhase::backing_off) {
      card.parts.insert(card.parts.begin(), countdown(state));
      if (const std::string_view reason = restart_reason(input_.file, state, input_.frame.event); !reason.empty())
        card.parts.insert(card.parts.begin() + 1, {.label = {std::string(reason)}});
    } else if (state.restarts > 0) {
      const bool is_starting = shown_phase(state) == InstancePhase::starting;
      card.parts.insert(
          is_starting ? card.parts.begin()
                      : std::ranges::find(card.parts, Ink::quiet, [](const Part& part) { return part.label.ink; }),
          {.label = {phrase::count(state.restarts, "restart") + (is_starting ? reason_of({&node, 1}) : "")}});
    }
  }

  bool is_listed(NodeId node) const {
    const RecordId unlisted = latest(deployment::kUnlisted, node).id;
    const bool is_initial = instance(node).created == RecordId{} && !run_file::is_vacant(input_.file, node, start_);
    return latest(deployment::kListed, node).id > unlisted || (is_initial && unlisted == RecordId{});
  }

  // Callers send requests to it, although its process does not run.
  bool is_called_in_vain(NodeId node) const {
    const LinkActivity& calls = input_.activity.nodes[index(node)].incoming;
    return !input_.state(node).up && calls.sent > 0 && calls.latest > input_.state(node).since && is_listed(node);
  }

  // Where the readiness, or what callers know of it, differs from the truth.
  void show_routing(NodeId node, const InstanceState& state, Card& card) const {
    const bool is_ready = state.phase == InstancePhase::ready,
               is_server = group_.kind != nullptr && group_.kind->server;
    const Ink ink = is_called_in_vain(node) ? Ink::refusing : Ink::quiet;
    if (is_ready && !input_.state(node).up)
      card.parts.insert(card.parts.begin(), {.label = {"counts as ready", ink}});
    else if (is_server && is_ready != is_listed(node) && state.phase != InstancePhase::backing_off)
      card.parts.insert(card.parts.begin(), {.label = {is_ready ? "not an endpoint yet" : "still an endpoint", ink}});
  }

  Part revisions() const {
    std::map<std::int64_t, std::int64_t> counts;
    for (const NodeId node : input_.members(group_)) ++counts[instance(node).revision];
    Part bar{Part::Type::bar};
    for (const auto& [revision, count] : counts) {
      bar.label.text += fmt::format("{}{} at rev {}", bar.items.empty() ? "" : ", ", count, revision);
      bar.items.push_back({.colour = revision_colour(revision), .share = static_cast<double>(count)});
    }
    return bar;
  }

  void show_group(Card& card) const {
    const std::int64_t ready = std::ssize(nodes_in(InstancePhase::ready));
    const Text state{ready > wanted_ ? fmt::format("{} ready, {} wanted", ready, wanted_)
                                     : fmt::format("{} of {} ready", ready, wanted_),
                     ready >= wanted_ ? Ink::quiet
                     : ready > 0      ? Ink::undecided
                                      : Ink::refusing};
    replace_state(card, state);
    content_.headings[group_.name] = state;
    std::vector<Part> parts;
    for (const InstancePhase phase : kUnreadyPhases)
      if (const std::size_t count = nodes_in(phase).size(); count > 0)
        parts.push_back({.label = {fmt::format("{} {}", count, phase_predicate(phase)), phase_ink(phase)}});
    const auto is_stopped = [&](NodeId node) { return !input_.state(node).up; };
    if (const auto count = std::ranges::count_if(nodes_in(InstancePhase::ready), is_stopped); count > 0)
      parts.push_back({.label = {fmt::format("{} ready but not running", count)}});
    if (rollout_.id != RecordId{}) parts.push_back(revisions());
    card.parts.insert(card.parts.begin(), parts.begin(), parts.end());
    std::int64_t restarts = 0;
    for (const NodeId node : input_.members(group_)) restarts += instance(node).restarts;
    if (restarts > 0) card.parts.push_back({.label = {phrase::count(restarts, "restart")}});
  }

  void say(Condition::Rank rank, std::string text, Fact fact = Fact::other) const {
    content_.conditions.insert(content_.conditions.begin(), {rank, std::move(text), group_.name, false, fact});
  }

  void say_phases() const {
    const bool is_sidecar = group_.pod_leader != group_.nodes[0];
    const std::int64_t ready = std::ssize(nodes_in(InstancePhase::ready));
    const bool is_scaled = latest(deployment::kScaledUp).id != latest(deployment::kScaledDown).id;
    if (is_scaled && ready == wanted_)
      say(Condition::Rank::routine,
          fmt::format("{} has been scaled to {}", group_.name, phrase::count(ready, "instance")));
    for (const InstancePhase phase : kUnreadyPhases) {
      std::vector<NodeId> nodes = nodes_in(phase);
      const auto is_new = [&](NodeId node) { return instance(node).restarts == 0; };
      const bool restarts = phase == InstancePhase::starting && !std::ranges::all_of(nodes, is_new);
      if (restarts) std::erase_if(nodes, is_new);
      // The sentence of a fault says that they are down.
      if (phase == InstancePhase::not_ready) std::erase_if(nodes, [&](NodeId node) { return !input_.runs(node); });
      const bool has_ended = restarts || phase == InstancePhase::backing_off;
      if (nodes.empty() || (is_sidecar && !has_ended)) continue;
      return say(has_ended ? Condition::Rank::fault : Condition::Rank::transition,
                 fmt::format("{} {} {}{}", phrase::nodes(input_.file, nodes), nodes.size() == 1 ? "is" : "are",
                             restarts ? "restarting" : phase_predicate(phase), has_ended ? reason_of(nodes) : ""),
                 has_ended ? Fact::fault : Fact::other);
    }
  }

  void say_vain_calls() const {
    std::vector<NodeId> nodes = group_.nodes;
    std::erase_if(nodes, [&](NodeId node) { return !is_called_in_vain(node); });
    if (nodes.empty()) return;
    const bool do_start = std::ranges::all_of(nodes, [&](NodeId node) { return instance(node).is_booting; });
    say(Condition::Rank::transition,
        fmt::format("Callers send to {}, which {} {}", phrase::nodes(input_.file, nodes),
                    nodes.size() == 1 ? "is" : "are", do_start ? "still starting" : "not running"));
  }

  void say_rollout() const {
    if (rollout_.id <= latest(deployment::kRolloutCompleted).id) return;
    const RecordId stalled = latest(deployment::kRolloutStalled).id;
    const bool has_stalled = stalled > rollout_.id && std::ranges::none_of(group_.nodes, [&](NodeId node) {
                               return instance(node).created > stalled;
                             });
    say(Condition::Rank::fault,
        has_stalled
            ? fmt::format("The rollout of {} has stalled", group_.name)
            : fmt::format("{} rolls out revision {}", group_.name, deployment::kRolloutBegan.of(rollout_).revision),
        Fact::fault);
  }

  const CardInput& input_;
  const CardGroup& group_;
  Content& content_;
  const std::int64_t wanted_;
  const Record rollout_;  // the latest that has begun
  const RecordId start_;  // the last event of the first instant
};

}  // namespace

void add_instances(const CardInput& input, Content& content) {
  // The first events of a run give each node its phase.
  for (const CardGroup& group : input.groups)
    if (std::ranges::all_of(group.nodes, [&](NodeId node) { return input.instances.contains(node); }))
      DeploymentCards(input, group, content).add();
}

}  // namespace orrery::scene
