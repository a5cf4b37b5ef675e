#include "findings/attribution.h"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "core/check.h"
#include "findings/bursts.h"
#include "findings/pressure.h"
#include "findings/thresholds.h"
#include "services/calls/connect_timer.h"
#include "services/protocol/service_events.h"

namespace orrery::findings {

namespace {

// The share of the call's wait that a slowdown can account for. One of unknown strength is taken to account for half.
double share_of_wait(const Strike& strike, const Evidence& call) {
  if (strike.verb->impact != FaultImpact::slows || call.is_refusal() || call.clue->event == kCallRefused) return 0;
  const bool is_on_link = strike.verb->target == FaultTarget::link;
  const bool is_met = is_on_link && call.peer != kNoNode
                          ? strike.holds(call.node, call.peer, call.from, call.to)
                          : strike.overlaps(call.from, call.to) && strike.hits(is_on_link ? call.node : call.peer);
  if (!is_met) return 0;
  const double wait = (call.to - call.from).seconds();
  if (strike.delay) return *strike.delay >= wait ? 1 : *strike.delay / wait;
  return strike.factor ? share_of_factor(*strike.factor) : 0.5;
}

bool slows(const Strike& strike, const Evidence& call) { return share_of_wait(strike, call) >= kReasonShare; }

bool stops_only_clients(const Strike& strike) {
  return strike.verb->impact == FaultImpact::stops && std::ranges::all_of(strike.groups, [](const GroupSpec* group) {
           return group->kind->has_operations && !group->kind->consumer;
         });
}

NodeId site_of(const Evidence& evidence) { return evidence.is_refusal() ? evidence.node : evidence.peer; }

// The latest fault that ended the node's process; nullptr if there is none.
const Strike* last_stop(const FaultLog& faults, NodeId node, Instant before) {
  const Strike* last = nullptr;
  for (const Strike& strike : faults.strikes()) {
    if (strike.begin > before || !strike.hits(node)) continue;
    const Instant during = strike.begin + Duration::nanoseconds(1);
    if (const Absence* absence = faults.absence(node, during, during); absence != nullptr && !absence->is_pause)
      last = absence->strike;
  }
  return last;
}

// A node that is already absent has no new absence when a wider fault takes its replicas too. That fault then leaves a
// call nowhere to go, so it is the cause.
const Strike* widest_stop(const FaultLog& faults, const Absence& absence, Instant from, Instant to) {
  const Strike* widest = absence.strike;
  if (widest == nullptr) return nullptr;
  for (const Strike& strike : faults.strikes())
    if (strike.begin >= absence.begin && strike.overlaps(from, to) && strike.covers(*widest) && !widest->covers(strike))
      widest = &strike;
  return widest;
}

}  // namespace

const Attribution::Surroundings& Attribution::around(const GroupSpec& group) const {
  const auto [known, is_new] = surroundings_.try_emplace(&group);
  if (is_new) known->second = {dependencies_of(group), sources_of(group, system_), component_of(group, system_)};
  return known->second;
}

Attribution::Nearness Attribution::nearness(const Strike& strike, const Onset& onset) const {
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
  if (verb.target == FaultTarget::link)
    is_near =
        std::ranges::any_of(strike.victims.from, is_on_path) && std::ranges::any_of(strike.victims.to, is_on_path);
  if (!is_near) return Nearness::connected;
  switch (verb.impact) {
    case FaultImpact::indirect: return is_admin_command(verb) ? Nearness::on_path : Nearness::unlikely;
    case FaultImpact::stops: return stops_only_clients(strike) ? Nearness::unlikely : Nearness::on_path;
    case FaultImpact::fails: return onset.is_wait ? Nearness::unlikely : Nearness::on_path;
    case FaultImpact::slows:
      return onset.caller != nullptr && !felt_.contains(&strike) ? Nearness::mild : Nearness::on_path;
    default: return Nearness::on_path;
  }
}

const Strike* Attribution::suspect(const Onset& onset) const {
  const Strike* best = nullptr;
  std::tuple<bool, Nearness, Duration> least;
  for (const Strike& strike : faults_.strikes()) {
    // A stopped client only takes load away. It can cause a backlog once it is back.
    const bool acts_on_return = onset.is_backlog && stops_only_clients(strike);
    if ((acts_on_return ? strike.end : strike.begin) > onset.latest) continue;
    const bool is_past = strike.is_long_over(onset.time);
    if (is_past && !onset.may_be_late && !strike.has_version) continue;
    const Nearness near = nearness(strike, onset);
    const Duration delay = onset.time - (strike.end <= onset.time ? strike.end : strike.begin);
    // Requests that a fault has held back can overload any group, so the latest past fault is the nearest.
    const std::tuple distance(is_past, is_past && onset.caller != nullptr ? Nearness::connected : near,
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

Onset Attribution::onset_of(const Evidence& evidence) const {
  const GroupSpec *caller = system_.group_of(evidence.node), *called = system_.group_of(evidence.peer);
  const bool is_call = called != nullptr && around(*caller).dependencies.contains(called);
  Onset onset{is_call ? called : caller, caller, evidence.from, evidence.to, !evidence.is_refusal()};
  if (const Queue& queue = evidence.queue; queue.clue != nullptr) {
    // A fault did not cause a queue that had done most of its growing before it.
    onset.time = queue.since;
    onset.latest = queue.since + (evidence.to - queue.since) / 2;
    onset.is_wait = true;
  }
  return onset;
}

// A node that was down, cut off or in an outage harms whatever request meets it.
Blame Attribution::conclusive(const Evidence& evidence) const {
  Blame found{.reason = {evidence.clue, evidence.node, evidence.peer, evidence.to, evidence.detail, evidence.detail}};
  const auto met = [&](const Strike* strike, Name clue) {
    found.reason.clue = clue_named(clue);
    return Blame{strike, strike != nullptr, false, found.reason};
  };
  // A connection stays stale for any time after the reboot.
  if (evidence.clue->event == calls::kStaleReuse && evidence.detail == 1)
    if (const Strike* crash = last_stop(faults_, evidence.peer, evidence.from))
      return {crash, true, false, found.reason};
  const bool is_call = !evidence.is_refusal() && evidence.peer != kNoNode;
  // A fault near the end of a wait did not cause that wait, but it can reset a connection.
  const Instant decided =
      evidence.clue->event == kCallReset ? evidence.to : evidence.from + (evidence.to - evidence.from) / 2;
  if (const Absence* absence = is_call ? faults_.absence(evidence.peer, evidence.from, decided) : nullptr)
    return met(widest_stop(faults_, *absence, evidence.from, decided), absence->is_pause ? kCalledPaused : kCalledDown);
  const Strike* cut = nullptr;
  for (const Strike& strike : faults_.strikes()) {
    if (strike.verb->impact == FaultImpact::cuts && is_call &&
        strike.holds(evidence.node, evidence.peer, evidence.from, decided) &&
        (cut == nullptr || (cut->end <= evidence.from && cut->end < strike.end)))
      cut = &strike;
    if (strike.verb->impact == FaultImpact::fails && evidence.clue->event == service::kErrorAnswered &&
        strike.overlaps(evidence.from, decided) && strike.hits(evidence.node))
      return met(&strike, evidence.clue->event);
  }
  if (cut != nullptr) return met(cut, kCalledCutOff);
  // A caller that stops while it waits loses the answer.
  if (const Absence* own = faults_.absence(evidence.node, evidence.from, decided)) found.strike = own->strike;
  if (const Blame held = evidence.trigger ? conclusive(*evidence.trigger) : Blame(); held.is_met) {
    found.strike = held.strike;
    found.is_met = true;
  }
  if (is_call && evidence.queue.clue != nullptr)
    found.reason = {evidence.queue.clue, evidence.peer,         kNoNode,
                    evidence.from,       evidence.queue.length, evidence.clue->event == kCallTimedOut ? 1 : 0};
  return found;
}

void Attribution::note_waits(std::span<const Case> cases) {
  std::map<const Strike*, std::int64_t> waits;
  const auto note = [&](const Evidence& call) {
    if (const Blame blame = conclusive(call); blame.is_met) {
      if (!call.is_refusal() && call.clue->event != kCallReset) felt_.insert(blame.strike);
      return;
    }
    // A healthy system has a few slow calls, but no timeouts.
    for (const Strike& strike : faults_.strikes())
      if (slows(strike, call) && (call.clue->event == kCallTimedOut || ++waits[&strike] >= kFewCases))
        felt_.insert(&strike);
  };
  for (const Case& one : cases) {
    for (const Evidence* call = &one.evidence; call != nullptr; call = call->trigger.get()) note(*call);
    if (one.slow_work) note(*one.slow_work);
  }
}

// Whether the fault holds the workers of the call's node, or adds to its queue.
bool Attribution::feeds(const Strike& strike, const Evidence& evidence, const Onset& onset) const {
  const NodeId node = site_of(evidence);
  if (strike.groups.contains(system_.group_of(node)) && !strike.hits(node)) return false;
  if (nearness(strike, onset) != Nearness::on_path) return false;
  switch (strike.verb->impact) {
    case FaultImpact::loads: return evidence.queue.clue != nullptr;
    case FaultImpact::cuts: return true;  // it also holds back answers, of which a request has no evidence
    default: return felt_.contains(&strike);
  }
}

// The main fault behind a wait; nullptr if none is known to feed it.
const Strike* Attribution::feeder_of(const Evidence& evidence, const Onset& onset) const {
  const Instant time = evidence.from + (evidence.to - evidence.from) / 2;
  std::vector<const Strike*> feeders;
  for (const Strike& strike : faults_.strikes())
    if (strike.begin <= time && !strike.is_long_over(onset.time) && feeds(strike, evidence, onset))
      feeders.push_back(&strike);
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
void Attribution::follow_call(Site& site, const Evidence& evidence, const Onset& onset) const {
  if (evidence.clue->event == kCallTimedOut && evidence.clue != site.chronic)
    if (const Strike* feeder = feeder_of(evidence, onset)) site.strike = feeder;
  const bool has_ended = site.strike->end < onset.time;
  if (!has_ended && site.strike->verb->impact != FaultImpact::slows) return;
  for (const Strike& other : faults_.strikes())
    if (slows(other, evidence) && share_of_wait(other, evidence) > share_of_wait(*site.strike, evidence))
      site.strike = &other;
  if (!has_ended || slows(*site.strike, evidence)) return;
  // The site is back at its earlier harm, or it had recovered before the next fault.
  if (evidence.clue == site.chronic)
    site.strike = nullptr;
  else if (const Strike* next = suspect(onset);
           next != nullptr && next->begin > site.harmed && !next->is_long_over(onset.time))
    site.strike = next;
}

// A new queue after the end of the site's fault can be due to a later one.
void Attribution::follow_queue(Site& site, const Queue& queue, const Onset& onset) const {
  if (std::exchange(site.queued_since, queue.since) == queue.since) return;
  const Strike* next = site.strike != nullptr && site.strike->end < queue.since ? suspect(onset) : nullptr;
  if (next != nullptr && next->begin > site.strike->begin) site.strike = next;
}

// Harm at a site stays with its fault, even after that has ended, until another fault takes over.
void Attribution::follow_burst(std::span<const Case> burst, std::span<Blame> blames, Harm harm) const {
  const bool may_be_late = harm == Harm::failed_requests && count_of(burst) >= kFewCases;
  std::map<NodeId, Site> sites;
  for (std::size_t i = 0; i < burst.size(); ++i) {
    const Evidence evidence = root_of(burst[i].evidence);
    Blame& blame = blames[i];
    blame.is_in_burst = true;
    // An error is answered at once, so it leaves nothing behind at its site.
    if (blame.is_met && blame.strike->verb->impact == FaultImpact::fails) continue;
    Site& site = sites[site_of(evidence)];
    Onset onset = onset_of(evidence);
    onset.may_be_late = may_be_late;
    const bool is_queued = evidence.queue.clue != nullptr;
    if (is_queued) follow_queue(site, evidence.queue, onset);
    // A call to a node that is down or cut off does not wait for that node's queue.
    const bool has_waited = is_queued && (evidence.is_refusal() || blame.reason.clue->stage == Clue::queue);
    if (const Strike* feeder = has_waited ? feeder_of(evidence, onset) : nullptr) {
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
  std::vector<Blame> blames;
  for (const Case& one : cases) blames.push_back(conclusive(root_of(one.evidence)));
  for (const std::span<const Case> burst : bursts) {
    const auto first = static_cast<std::size_t>(burst.data() - cases.data());
    ORRERY_CHECK(first + burst.size() <= cases.size(), "a burst to be a part of the cases");
    follow_burst(burst, std::span(blames).subspan(first, burst.size()), harm);
  }
  for (std::size_t i = 0; i < cases.size(); ++i) {
    Blame& one = blames[i];
    one.reason.count = cases[i].count;
    if (one.strike == nullptr || !slows(*one.strike, root_of(cases[i].evidence))) continue;
    one.is_met = true;
    if (one.reason.clue->stage != Clue::queue)
      one.reason.clue = clue_named(one.strike->verb->target == FaultTarget::link ? kSlowLink : kSlowWork);
  }
  return blames;
}

}  // namespace orrery::findings
