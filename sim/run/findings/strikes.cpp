#include "run/findings/strikes.h"

#include <algorithm>

#include "base/core/check.h"

namespace orrery::findings {

bool Strike::is_rolling() const { return verb->needs_supervisor || verb->name == kRollingRestartVerb; }

bool Strike::hits(NodeId node) const { return std::ranges::binary_search(victims.nodes, node); }

bool Strike::hits_any(const GroupSet& others) const {
  return std::ranges::any_of(groups, [&](const GroupSpec* group) { return others.contains(group); });
}

bool Strike::hits_all(const Strike& other) const { return std::ranges::includes(victims.nodes, other.victims.nodes); }

bool Strike::separates(NodeId one, NodeId other) const {
  if (verb->target == FaultTarget::nodes) return hits(one) != hits(other);
  const auto crosses = [&](NodeId from, NodeId to) {
    return std::ranges::binary_search(victims.from, from) && std::ranges::binary_search(victims.to, to);
  };
  return crosses(one, other) || crosses(other, one);
}

bool Strike::holds(NodeId one, NodeId other, Instant from, Instant to) const {
  if (overlaps(from, to)) return separates(one, other);
  const auto last = released.find(std::minmax(one, other));
  return last != released.end() && begin <= to && from < last->second;
}

void FaultLog::begin(Strike strike) {
  ORRERY_CHECK(!strike.victims.nodes.empty(), "a strike to hit a node");
  ORRERY_CHECK(std::ranges::is_sorted(strike.victims.nodes), "the victims of a strike to be sorted");
  Strike& added = strikes_.emplace_back(std::move(strike));
  if (!added.verb->lasting && !is_admin_command(*added.verb)) added.end = added.begin;
  if (added.verb->name != kStartVerb) return;
  // A late start is recorded when it is over.
  added.begin = Instant::start();
  for (const NodeId node : added.victims.nodes) absences_[node] = {{added.begin, added.end, false, &added}};
}

void FaultLog::end(std::string_view id, Instant time) {
  const auto open =
      std::ranges::find_if(strikes_, [&](const Strike& one) { return one.end == Instant::max() && one.id == id; });
  if (open == strikes_.end()) return;
  open->end = time;
  for (const NodeId node : open->victims.nodes) {
    const Absence* own = absence(node, time, time);
    if (own == nullptr || own->strike != &*open) continue;
    const auto other = std::ranges::find_if(strikes_, [&](const Strike& one) {
      return one.verb->impact == FaultImpact::stops && !one.is_rolling() && one.overlaps(time, time) && one.hits(node);
    });
    if (other == strikes_.end()) continue;
    const Absence rest{time, Instant::max(), own->is_pause, &*other};
    resume(node, time);
    absences_[node].push_back(rest);
  }
}

void FaultLog::stop(NodeId node, Instant time, bool is_pause) {
  resume(node, time);
  const auto cause = std::find_if(strikes_.rbegin(), strikes_.rend(), [&](const Strike& one) {
    return one.verb->impact == FaultImpact::stops && time <= one.end && one.hits(node);
  });
  absences_[node].push_back({time, Instant::max(), is_pause, cause != strikes_.rend() ? &*cause : nullptr});
}

bool FaultLog::resume(NodeId node, Instant time) {
  const auto known = absences_.find(node);
  if (known == absences_.end() || known->second.back().end != Instant::max()) return false;
  Absence& last = known->second.back();
  last.end = time;
  // Another fault can restart the node, and so end a crash that has no end of its own.
  if (last.strike != nullptr && last.strike->victims.nodes.size() == 1) last.strike->end = time;
  return true;
}

void FaultLog::release(NodeId sender, NodeId receiver, Instant sent, Instant delivered) {
  for (Strike& strike : strikes_)
    if (sent < strike.end && strike.end < delivered && strike.separates(sender, receiver) &&
        absence(receiver, strike.end, delivered) == nullptr)
      strike.released[std::minmax(sender, receiver)] = delivered;
}

void FaultLog::time_call(NodeId caller, NodeId called, Instant from, Instant to) {
  ORRERY_CHECK(from <= to, "a call to begin before it ends");
  for (Strike& strike : strikes_) {
    if (!strike.overlaps(from, from) || !strike.acts_on_call(caller, called)) continue;
    ++strike.calls;
    strike.waited += to - from;
  }
}

void FaultLog::mark_idle(std::string_view id) {
  for (Strike& strike : strikes_) strike.is_idle = strike.is_idle || strike.id == id;
}

const Absence* FaultLog::absence(NodeId node, Instant from, Instant to) const {
  const auto known = absences_.find(node);
  if (known == absences_.end()) return nullptr;
  const auto first = std::ranges::upper_bound(known->second, from, {}, &Absence::end);
  return first != known->second.end() && first->begin <= to ? &*first : nullptr;
}

Instant FaultLog::first_strike(const GroupSet& groups) const {
  Instant first = Instant::max();
  for (const Strike& strike : strikes_)
    if (!strike.is_idle && strike.hits_any(groups)) first = std::min(first, strike.begin);
  return first;
}

}  // namespace orrery::findings
