#include "run/findings/attribution.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/core/check.h"
#include "parts/calls/spans.h"
#include "parts/kit/node_kind.h"
#include "run/findings/bursts.h"
#include "run/findings/pressure.h"
#include "run/findings/rejections.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

bool stops_only_clients(const Strike& strike) {
  return strike.verb->impact == FaultImpact::stops && std::ranges::all_of(strike.groups, [](const GroupSpec* group) {
           return group->kind->has_operations && !group->kind->consumer;
         });
}

NodeId site_of(const Evidence& evidence) { return evidence.is_refusal() ? evidence.node : evidence.peer; }

// A request that needs a quorum fails at any node once too few are left. The fault that took the quorum is
// then its cause, whichever node it called. nullptr if the request needed no quorum, or if there still was one.
const Strike* loss_of_quorum(const Evidence& own, const Evidence& call, const SystemGraph& system,
                             const FaultLog& faults) {
  const GroupSpec* group = system.group_of(call.peer);
  if (group == nullptr ||
      (own.clue->event != spans::kNoQuorum && replication_of(*group->kind) != StoreRole::Replication::consensus))
    return nullptr;
  const std::size_t size = replica_set_nodes(*group), position = index(call.peer) - index(group->nodes[0]);
  std::vector<const Absence*> absences;
  for (const NodeId node : std::span(group->nodes).subspan(position / size * size).first(size))
    if (const Absence* absence = faults.absence(node, call.from, call.from)) absences.push_back(absence);
  const std::int64_t spare = static_cast<std::int64_t>(std::min(size, group->count())) - instances_needed(*group);
  if (spare <= 0 || std::ssize(absences) <= spare) return nullptr;
  std::ranges::stable_sort(absences, {}, &Absence::begin);
  return absences.begin()[spare]->strike;
}

}  // namespace

const Attribution::Surroundings& Attribution::around(const GroupSpec& group) const {
  const auto [known, is_new] = surroundings_.try_emplace(&group);
  if (is_new) known->second = {dependencies_of(group), sources_of(group, system_), component_of(group, system_)};
  return known->second;
}

Attribution::Nearness Attribution::nearness(const Strike& strike, const Onset& onset) const {
  if (strike.is_idle && !onset.may_be_idle) return Nearness::apart;
  if (onset.place == nullptr) return stops_only_clients(strike) ? Nearness::unlikely : Nearness::on_path;
  const Surroundings& near = around(*onset.place);
  if (!strike.hits_any(near.component)) return Nearness::apart;
  if (strike.factor && share_of_factor(*strike.factor) < kReasonShare) return Nearness::faint;
  const GroupSet& path = onset.caller != nullptr ? near.dependencies : near.sources;
  const auto is_on_path = [&](NodeId node) {
    const GroupSpec* group = system_.group_of(node);
    return group == onset.caller || path.contains(group);
  };
  const auto uses_path = [&](const GroupSpec* client) {
    return std::ranges::any_of(around(*client).dependencies, [&](const GroupSpec* one) { return path.contains(one); });
  };
  const FaultVerb& verb = *strike.verb;
  // A controller or a caller acts on the path from outside.
  bool is_near = strike.hits_any(path);
  if (verb.impact == FaultImpact::loads || is_admin_command(verb))
    is_near = std::ranges::any_of(strike.groups, uses_path);
  // Once its fault ends, a link delivers all that it has held back. One side on the path is then enough.
  const bool has_released = onset.is_wait && strike.end <= onset.time;
  if (verb.target == FaultTarget::link && !has_released)
    is_near =
        std::ranges::any_of(strike.victims.from, is_on_path) && std::ranges::any_of(strike.victims.to, is_on_path);
  if (!is_near) return Nearness::connected;
  switch (verb.impact) {
    case FaultImpact::indirect: return is_admin_command(verb) ? Nearness::on_path : Nearness::unlikely;
    case FaultImpact::stops: return stops_only_clients(strike) ? Nearness::unlikely : Nearness::on_path;
    case FaultImpact::fails: return onset.is_wait ? Nearness::unlikely : Nearness::on_path;
    case FaultImpact::slows:
      return onset.caller != nullptr && !feeds_queues(strike, onset.usual) ? Nearness::mild : Nearness::on_path;
    default: return Nearness::on_path;
  }
}

// The preferences, in order:
// - The fault is active or recent.
// - It is on the path of the harm, and can do that kind of harm.
// - It does more than slow down a node or a link. This does not apply to harmed requests.
// - Its beginning or end is nearest to the beginning of the harm.
const Strike* Attribution::suspect(const Onset& onset) const {
  const Strike* best = nullptr;
  std::tuple<bool, Nearness, bool, Duration> least;
  for (const Strike& strike : faults_.strikes()) {
    // A stopped client only takes load away. It can cause a backlog once it is back.
    const bool acts_on_return = onset.is_backlog && stops_only_clients(strike);
    if ((acts_on_return ? strike.end : strike.begin) > onset.latest) continue;
    const bool is_past = strike.is_long_over(onset.time);
    if (is_past && !onset.may_be_late && !strike.has_version) continue;
    const Nearness near = nearness(strike, onset);
    const Duration delay = onset.time - (strike.end <= onset.time ? strike.end : strike.begin);
    // No call shows how strong a slowdown is here, so a fault that stops or cuts is the likelier cause.
    const bool is_weak = onset.caller == nullptr && strike.verb->impact == FaultImpact::slows;
    // Requests that a fault has held back can overload any group, so the latest past fault is the nearest.
    const std::tuple distance(is_past, is_past && onset.caller != nullptr ? Nearness::connected : near, is_weak,
                              std::max(delay, -delay));
    if (near == Nearness::apart || (best != nullptr && least <= distance)) continue;
    best = &strike;
    least = distance;
  }
  return best;
}

std::vector<const Strike*> Attribution::suspects(const GroupSpec* place) const {
  std::map<Nearness, std::vector<const Strike*>> found;
  for (const Strike& strike : faults_.strikes())
    if (!stops_only_clients(strike)) found[nearness(strike, {place})].push_back(&strike);
  return found[found.contains(Nearness::on_path) ? Nearness::on_path : Nearness::unlikely];
}

Onset Attribution::onset_of(const Evidence& evidence, Duration usual) const {
  const GroupSpec *caller = system_.group_of(evidence.node), *called = system_.group_of(evidence.peer);
  const bool is_call = called != nullptr && around(*caller).dependencies.contains(called);
  Onset onset{is_call ? called : caller, caller, evidence.from, evidence.to, !evidence.is_refusal()};
  onset.usual = usual;
  if (const Queue& queue = evidence.queue; queue.is_long()) {
    // A fault did not cause a queue that had done most of its growing before it.
    onset.time = queue.since;
    onset.latest = queue.since + (evidence.to - queue.since) / 2;
    onset.is_wait = true;
  }
  return onset;
}

// The main fault that holds the workers of the site at `time`, or adds to its queue; nullptr if none is known to do so.
const Strike* Attribution::feeder_of(const Evidence& evidence, const Onset& onset, Instant time) const {
  const NodeId node = site_of(evidence);
  std::vector<Pressure> feeders;
  for (const Strike& strike : faults_.strikes()) {
    if (strike.begin > time || strike.is_long_over(onset.time)) continue;
    if (strike.groups.contains(system_.group_of(node)) && !strike.hits(node)) continue;
    if (strike.verb->impact == FaultImpact::loads && evidence.queue.length == 0) continue;
    if (feeds_queues(strike, onset.usual) && nearness(strike, onset) == Nearness::on_path)
      feeders.push_back(pressure_on_workers(strike, onset.usual));
  }
  return heaviest_of(feeders, onset.time, time);
}

// `previous` is the fault of the case before. Without a recent suspect, its harm has spread to this site.
void Attribution::follow_unexplained(Site& site, const Case& one, const Onset& onset, const Strike* previous) const {
  if (site.unexplained < kFewCases)
    site.strike = suspect(onset);
  else
    site.chronic = root_of(one.evidence).clue;
  if (site.strike != nullptr && previous != nullptr && site.strike->is_long_over(onset.time)) site.strike = previous;
  site.unexplained += one.count;
}

// For a call that neither queued nor has conclusive evidence, at a site that has a fault.
void Attribution::follow_call(Site& site, const Evidence& call, const Onset& onset) const {
  const auto share = [&](const Strike& strike) { return share_of_wait(strike, call); };
  const Strike& slowest = *std::ranges::max_element(faults_.strikes(), {}, share);
  const bool has_waited = call.clue->event == kCallTimedOut || call.clue->event == kWaited;
  const Strike* feeder = has_waited ? feeder_of(call, onset, middle_of(call)) : nullptr;
  const bool has_ended = site.strike->end < onset.time;
  if (slows(slowest, call) && (has_ended || site.strike->verb->impact == FaultImpact::slows))
    site.strike = &slowest;
  else if (feeder != nullptr && call.clue != site.chronic)
    site.strike = feeder;
  else if (has_ended && call.clue == site.chronic)
    site.strike = nullptr;  // the site is back at its earlier harm
  else if (const Strike* next = has_ended ? suspect(onset) : nullptr;
           next != nullptr && next->begin > site.harmed && !next->is_long_over(onset.time))
    site.strike = next;  // the site had recovered before that fault
}

// A new queue after the end of the site's fault can be due to a later one.
void Attribution::follow_queue(Site& site, const Queue& queue, const Onset& onset) const {
  if (std::exchange(site.queued_since, queue.since) == queue.since) return;
  const Strike* next = site.strike != nullptr && site.strike->end < queue.since ? suspect(onset) : nullptr;
  if (next != nullptr && next->begin > site.strike->begin) site.strike = next;
}

// Harm at a site stays with its fault, even after that has ended, until another fault takes over.
void Attribution::follow_burst(std::span<const Case> burst, std::span<const Evidence> encounters,
                               std::span<Blame> blames, Harm harm) const {
  const bool may_be_late = harm == Harm::failed_requests && count_of(burst) >= kFewCases;
  std::map<NodeId, Site> sites;
  for (std::size_t i = 0; i < burst.size(); ++i) {
    const Evidence& evidence = encounters[i];
    Blame& blame = blames[i];
    blame.is_in_burst = true;
    // An error is answered at once, so it leaves nothing behind at its site.
    if (blame.is_met && blame.strike->verb->impact == FaultImpact::fails) continue;
    Site& site = sites[site_of(evidence)];
    Onset onset = onset_of(evidence, burst[i].usual);
    onset.may_be_late = may_be_late;
    const bool is_queued = evidence.queue.is_long();
    if (is_queued) follow_queue(site, evidence.queue, onset);
    // A call to a node that is down or cut off does not wait for that node's queue.
    const bool has_waited = is_queued && (evidence.is_refusal() || blame.reason.clue->stage == Clue::queue);
    // A rejection has its own time, which is later than that of the failure behind it.
    const Instant time = middle_of(burst[i].evidence);
    if (const Strike* feeder = has_waited ? feeder_of(evidence, onset, time) : nullptr) {
      site.strike = feeder;
      blame.is_met &= blame.strike == feeder;
    } else if (blame.strike != nullptr) {
      site.strike = blame.strike;
    } else {
      if (site.strike == nullptr) follow_unexplained(site, burst[i], onset, i > 0 ? blames[i - 1].strike : nullptr);
      if (site.strike != nullptr && !is_queued) follow_call(site, evidence, onset);
    }
    site.harmed = std::max(site.harmed, evidence.from);
    blame.strike = site.strike;
  }
}

std::vector<Blame> Attribution::blame(std::span<const Case> cases, std::span<const std::span<const Case>> bursts,
                                      Harm harm) const {
  std::vector<Evidence> encounters;
  std::vector<Blame> blames;
  encounters.reserve(cases.size());
  blames.reserve(cases.size());
  for (const Case& one : cases) {
    encounters.push_back(root_of(one.evidence));
    Blame& blame = blames.emplace_back(conclusive(encounters.back(), faults_));
    if (!blame.is_met || blame.strike->verb->impact != FaultImpact::stops) continue;
    if (const Strike* last = loss_of_quorum(one.evidence, encounters.back(), system_, faults_)) blame.strike = last;
  }
  const auto part_of = [&](auto& all, std::span<const Case> burst) {
    const auto first = static_cast<std::size_t>(burst.data() - cases.data());
    ORRERY_CHECK(first + burst.size() <= cases.size(), "a burst to be a part of the cases");
    return std::span(all).subspan(first, burst.size());
  };
  for (const std::span<const Case> burst : bursts)
    follow_burst(burst, part_of(encounters, burst), part_of(blames, burst), harm);
  for (std::size_t i = 0; i < cases.size(); ++i) {
    explain_wait(blames[i], encounters[i]);
    blames[i].reason.count = cases[i].count;
  }
  for (const std::span<const Case> burst : bursts) assign_rejections(burst, part_of(blames, burst), system_);
  return blames;
}

}  // namespace orrery::findings
