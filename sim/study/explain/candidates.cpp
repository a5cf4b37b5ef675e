#include "study/explain/candidates.h"

#include <algorithm>

#include <fmt/format.h>

#include "study/moves/catalogue.h"

namespace orrery::explain {

namespace {

struct Suggestion {
  Candidate candidate;
  Evidence::Nearness nearness;
  std::size_t behind;  // the groups behind its place, so that the innermost place comes first
  int turn = 0;
};

// Such a change could help only by a side effect.
bool tunes_absent_rollout(const Candidate& one, const Scenario& scenario) {
  const std::string section = fmt::format("system.{}.deployment.rolling_update", one.group);
  const bool tunes_rollout =
      (one.move != nullptr && one.move->id == "careful-rollout") || one.overrides.front().first.starts_with(section);
  return tunes_rollout && std::ranges::none_of(scenario.faults, [&](const Fault& fault) {
           if (!fault.is_enabled || !fault.verb->needs_supervisor) return false;
           const auto rolled = std::ranges::find(scenario.groups, std::get<Selector>(fault.target).group, &Group::name);
           return rolled == scenario.groups.end() || rolled->name == one.group || rolled->beside == one.group;
         });
}

std::vector<Candidate> all_candidates(const Scenario& scenario, const moves::Figures& figures) {
  std::vector<Candidate> all;
  for (const moves::Offer& offer : moves::offers_for(scenario, figures))
    all.push_back({offer, std::string(offer.move->name), offer.group, offer.target, offer.move, offer.move->type});
  for (Candidate& setting : setting_candidates(scenario)) {
    const auto same = std::ranges::find(all, setting.overrides, &Candidate::overrides);
    // A move has the better name, and the setting knows further harms.
    if (same != all.end())
      std::tie(same->bears_on, same->replaces) = std::tie(setting.bears_on, setting.replaces);
    else if (!setting.is_defect)
      all.push_back(std::move(setting));
  }
  std::erase_if(all, [&](const Candidate& one) { return tunes_absent_rollout(one, scenario); });
  return all;
}

std::optional<Suggestion> suggested(const Candidate& one, const Evidence& evidence, const SystemGraph& system) {
  const bool is_sought = (one.bears_on & evidence.sought()) != 0;
  const GroupSpec *group = system.find(one.group), *target = system.find(one.target);
  if (group == nullptr) return is_sought ? std::optional(Suggestion{one, Evidence::Nearness::origin, 0}) : std::nullopt;
  const GroupSpec& end = target != nullptr ? *target : *group;
  const auto is_shown = [&](moves::Sign sign) { return evidence.shows(sign, end); };
  const bool has_sign = one.move != nullptr && std::ranges::any_of(one.move->signs, is_shown);
  if (!evidence.concerns(*group) || !(is_sought || has_sign)) return std::nullopt;
  const Evidence::Nearness nearness = evidence.nearness(*group, target);
  const auto is_diagnosed = [&](moves::Sign sign) { return evidence.diagnoses(sign, end); };
  Suggestion found{one, has_sign ? std::min(nearness, Evidence::Nearness::on_the_way) : nearness, end.reach.size()};
  found.candidate.is_diagnosed = has_sign && std::ranges::any_of(one.move->signs, is_diagnosed);
  return found;
}

// All callers of a group usually need the same change. And layers of one policy, such as retries, stand in for each
// other, so they must be removed together.
std::vector<Suggestion> joint_changes(const std::vector<Suggestion>& singles, const SystemGraph& system) {
  std::map<std::pair<std::string, std::string>, std::vector<const Suggestion*>> alike;
  for (const Suggestion& single : singles) {
    const Candidate& one = single.candidate;
    const auto adds_group = [&](const auto& change) {
      return std::ranges::count(change.first, '.') == 1 &&
             system.find(change.first.substr(change.first.find('.') + 1)) == nullptr;
    };
    if (one.target.empty() || std::ranges::any_of(one.overrides, adds_group)) continue;
    auto& places = alike[{one.name, one.overrides.front().second == "none" ? "" : one.target}];
    const auto is_here = [&](const Suggestion* other) {
      return other->candidate.group == one.group && other->candidate.target == one.target;
    };
    if (std::ranges::none_of(places, is_here)) places.push_back(&single);
  }
  std::map<const Suggestion*, std::vector<const Suggestion*>> in_order;
  for (const auto& [key, places] : alike)
    if (places.size() > 1) in_order[places.front()] = places;
  std::vector<Suggestion> joint;
  for (const auto& [first, places] : in_order) {
    Candidate& all = joint.emplace_back(*first).candidate;
    for (const Suggestion* place : places) all.overrides = followed_by(all.overrides, place->candidate.overrides);
    const Candidate& second = places[1]->candidate;
    all.detail += places.size() == 2 ? fmt::format(", and likewise on {} → {}", second.group, second.target)
                                     : fmt::format(", and likewise on {} more calls", places.size() - 1);
  }
  return joint;
}

}  // namespace

std::vector<Candidate> candidates_for(const RunFinding& finding, const Scenario& scenario, const RunResult& result,
                                      const moves::Figures& figures) {
  const SystemGraph& system = system_of(scenario.groups.front().values);
  const Evidence evidence(finding, scenario, result);
  const auto place_of = [](const Suggestion& one) { return std::pair(one.nearness, one.behind); };
  std::vector<Suggestion> singles;
  for (const Candidate& candidate : all_candidates(scenario, figures))
    if (auto one = suggested(candidate, evidence, system)) singles.push_back(*std::move(one));
  std::ranges::stable_sort(singles, {}, place_of);
  std::vector<Suggestion> all = joint_changes(singles, system);
  all.insert(all.end(), singles.begin(), singles.end());
  std::ranges::stable_sort(all, {}, place_of);

  std::map<std::string, int> repeats;
  for (Suggestion& one : all) {
    const int distance = std::max(static_cast<int>(one.nearness), static_cast<int>(Evidence::Nearness::suspect));
    one.turn = distance + repeats[one.candidate.name]++;
  }
  std::ranges::stable_sort(all, {}, [&](const Suggestion& one) {
    const bool is_made_for_it =
        (one.candidate.bears_on & harms::of(finding.kind)) != 0 || one.candidate.move != nullptr;
    // Capacity that needs a new deployment rests on an assumed start time, so it comes last.
    const bool is_assumed =
        one.candidate.is_capacity() && one.candidate.overrides.front().first.ends_with(".deployment");
    return std::tuple(is_assumed, !one.candidate.is_blamed_by(finding), !one.candidate.is_diagnosed, one.turn,
                      !is_made_for_it, !one.candidate.is_chosen, one.candidate.move == nullptr);
  });
  std::vector<Candidate> candidates;
  candidates.reserve(all.size());
  for (Suggestion& one : all) candidates.push_back(std::move(one.candidate));
  return candidates;
}

}  // namespace orrery::explain
