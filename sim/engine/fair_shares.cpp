#include "engine/fair_shares.h"

#include <algorithm>
#include <cmath>
#include <queue>
#include <utility>

#include "base/core/check.h"

namespace orrery {

void FairShares::advance(double now) {
  if (now == now_) return;
  for (auto& [constraints, one] : classes_) one.sent += one.rate * (now - now_);
  now_ = now;
}

void FairShares::add(double now, FlowId id, const std::vector<Hop>& route, double rate_max, double amount) {
  constexpr std::size_t kFewFlows = 8;
  ORRERY_CHECK(!contains(id), "a flow to be added once");
  advance(now);
  Flow& flow = flows_[id];
  flow.rate_max = rate_max;
  std::set<FlowId> affected;
  for (const Hop& hop : route) {
    if (hop.link >= links_.size()) links_.resize(hop.link + 1);
    Link& link = links_[hop.link];
    if (!link.is_contended) affected.insert(link.flows.begin(), link.flows.end());
    link.bandwidth = hop.bandwidth;
    link.flows.insert(id);
    link.is_contended = link.is_contended || link.flows.size() > kFewFlows;
    flow.links.push_back(hop.link);
  }
  classify(id, amount);
  reclassify(affected);
}

double FairShares::remove(double now, FlowId id) {
  advance(now);
  const double left = declassify(id);
  std::set<FlowId> affected;
  for (const std::uint32_t index : flows_.at(id).links) {
    Link& link = links_[index];
    link.flows.erase(id);
    link.is_contended = link.is_contended && link.flows.size() > 1;
    if (!link.is_contended) affected.insert(link.flows.begin(), link.flows.end());
  }
  flows_.erase(id);
  unreported_.erase(id);
  reclassify(affected);
  return left;
}

void FairShares::classify(FlowId id, double left) {
  Flow& flow = flows_.at(id);
  Constraints constraints{{}, flow.rate_max, false};
  for (const std::uint32_t index : flow.links) {
    const Link& link = links_[index];
    if (link.is_contended) {
      constraints.contended_links.push_back(index);
    } else if (link.equal_share() < constraints.cap) {
      constraints.cap = link.equal_share();
      constraints.is_cap_shared = link.flows.size() > 1;
    }
  }
  flow.its_class = classes_.try_emplace(std::move(constraints)).first;
  flow.end = flow.its_class->second.sent + left;
  flow.its_class->second.members.emplace(flow.end, id);
  unreported_.insert(id);
}

double FairShares::declassify(FlowId id) {
  const Flow& flow = flows_.at(id);
  Class& one = flow.its_class->second;
  const double left = std::max(0.0, flow.end - one.sent);
  one.members.erase({flow.end, id});
  if (one.members.empty()) classes_.erase(flow.its_class);
  return left;
}

void FairShares::reclassify(const std::set<FlowId>& ids) {
  for (const FlowId id : ids) classify(id, declassify(id));
}

// Progressive filling: all rates rise together, and a class stops at its cap or when one of its links is full.
void FairShares::fill() {
  struct Limit {                      // a contended link, or the cap of one class
    double bandwidth = 0, flows = 0;  // what is left for the flows that still rise
    std::vector<Classes::value_type*> classes;
  };
  std::vector<Limit> limits;
  std::map<std::uint32_t, std::size_t> limit_of;
  for (auto& entry : classes_) {
    entry.second.is_rising = true;
    limits.push_back({entry.first.cap, 1, {&entry}});
    for (const std::uint32_t link : entry.first.contended_links) {
      const auto [known, is_new] = limit_of.try_emplace(link, limits.size());
      if (is_new) limits.push_back({links_[link].bandwidth, static_cast<double>(links_[link].flows.size()), {}});
      limits[known->second].classes.push_back(&entry);
    }
  }
  // The level at which a limit is reached only rises, so an outdated entry is corrected when it comes first.
  using Level = std::pair<double, std::size_t>;
  std::priority_queue<Level, std::vector<Level>, std::greater<>> levels;
  for (std::size_t i = 0; i < limits.size(); ++i) levels.emplace(limits[i].bandwidth / limits[i].flows, i);
  while (!levels.empty()) {
    const auto [level, index] = levels.top();
    levels.pop();
    const Limit& limit = limits[index];
    if (limit.flows == 0) continue;
    if (limit.bandwidth / limit.flows > level) {
      levels.emplace(limit.bandwidth / limit.flows, index);
      continue;
    }
    for (auto* const entry : limit.classes) {
      if (!std::exchange(entry->second.is_rising, false)) continue;
      entry->second.rate = level;
      const auto members = static_cast<double>(entry->second.members.size());
      for (const std::uint32_t link : entry->first.contended_links) {
        Limit& crossed = limits[limit_of[link]];
        crossed.bandwidth -= level * members;
        crossed.flows -= members;
      }
    }
  }
}

bool FairShares::lift_shared_caps() {
  std::set<FlowId> affected;
  for (const auto& [constraints, one] : classes_) {
    if (!constraints.is_cap_shared || one.rate < constraints.cap) continue;
    for (const auto& [end, id] : one.members)
      for (const std::uint32_t index : flows_.at(id).links) {
        Link& link = links_[index];
        if (link.is_contended || link.equal_share() != constraints.cap) continue;
        link.is_contended = true;
        affected.insert(link.flows.begin(), link.flows.end());
      }
  }
  reclassify(affected);
  return !affected.empty();
}

std::optional<FairShares::End> FairShares::solve(double now, const RateListener& listener) {
  advance(now);
  fill();
  while (lift_shared_caps()) fill();
  std::optional<End> next;
  for (auto& [constraints, one] : classes_) {
    if (std::abs(one.rate - one.reported_rate) > kRateTolerance * one.rate) {
      one.reported_rate = one.rate;
      for (const auto& [end, id] : one.members) listener(id, one.rate);
    }
    const auto& [end, id] = *one.members.begin();
    const double time = now + std::max(0.0, end - one.sent) / one.rate;
    if (!next || time < next->time) next = End{time, id};
  }
  for (const FlowId id : std::exchange(unreported_, {})) listener(id, flows_.at(id).its_class->second.reported_rate);
  return next;
}

}  // namespace orrery
