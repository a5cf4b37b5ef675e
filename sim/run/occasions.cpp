#include "run/occasions.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "patterns/registry.h"
#include "run/fault_names.h"

namespace orrery {

namespace {

void add_dependencies(const GroupSpec& group, std::set<const GroupSpec*>& groups) {
  if (!groups.insert(&group).second) return;
  for (const Link& link : group.links) add_dependencies(*link.to, groups);
}

// Adds the strikes that `is_wanted` accepts to the episode's faults, and returns them in words.
std::string name_faults(Episode& episode, std::span<const Occasions::Strike* const> strikes, const auto& is_wanted) {
  std::vector<std::string> labels;
  for (const Occasions::Strike* strike : strikes) {
    if (!is_wanted(*strike)) continue;
    if (std::ranges::count(episode.faults, strike->id) == 0) episode.faults.push_back(strike->id);
    if (std::ranges::count(labels, strike->label) == 0) labels.push_back(strike->label);
  }
  return labels.size() > 2 ? "several faults" : fmt::to_string(fmt::join(labels, " and "));
}

}  // namespace

std::set<const GroupSpec*> path_of(const RunFinding& finding, const SystemGraph& system) {
  std::set<const GroupSpec*> path;
  const GroupSpec* subject = system.find(finding.subject);
  if (subject == nullptr) return path;
  add_dependencies(*subject, path);
  for (const GroupSpec* group : finding.total == 0 ? std::set(path) : std::set<const GroupSpec*>())
    for (const GroupSpec* publisher : system.publishers_to(*group))
      if (!publisher->kind->has_operations) add_dependencies(*publisher, path);
  for (const GroupSpec& caller : system.groups())
    if (finding.kind == Harm::repeated_data && caller.kind->consumer && find_reach(caller, *subject) != nullptr)
      add_dependencies(caller, path);
  return path;
}

void Occasions::follow(const Record& record) {
  const FaultVerb* verb = find_fault_verb(info_.names->text(static_cast<NameId>(record.a)));
  if (verb == nullptr || record.peer == kNoNode) return;
  if (record.kind == RecordKind::fault_began)
    return strikes_.push_back({record, verb->lasting || verb->takes != nullptr ? Instant::max() : record.time,
                               std::string(info_.names->text(record.name)), label_of(record), groups_hit(record)});
  const auto ended = std::find_if(strikes_.rbegin(), strikes_.rend(), [&](const Strike& one) {
    return one.began.name == record.name && one.end == Instant::max();
  });
  if (ended != strikes_.rend()) ended->end = record.time;
}

std::string Occasions::label_of(const Record& began) const {
  const FaultVerb& verb = *find_fault_verb(info_.names->text(static_cast<NameId>(began.a)));
  constexpr std::size_t kTargetMax = 46;  // characters
  const auto fault = std::ranges::find(info_.faults, info_.names->text(began.name), &RunInfo::FaultInfo::id);
  if (const auto given = std::ranges::find(faults_, info_.names->text(began.name), &Fault::id);
      given != faults_.end() && given->set.size() == 1)
    return fmt::format("the change of {} to {}", given->set[0].path, given->set[0].text);
  std::string written = fault != info_.faults.end() ? fault->link + fault->target : "";
  if (written.size() > kTargetMax) written.clear();
  if (written.starts_with(fmt::format("{} ", began.b)) && verb.target != FaultTarget::link) written += " nodes";
  if (verb.told.empty() || (verb.target == FaultTarget::link && written.empty())) return "the " + noun_of(verb);
  const GroupSpec& group = *system_.group_of(began.peer);
  std::string whom = group.nodes.size() == 1 ? group.name : info_.nodes[index(began.peer)].name;
  if (began.b > 1 || verb.target == FaultTarget::link)
    whom = written.empty() ? fmt::format("{} nodes", began.b) : written;
  return fmt::format("the {} {}", verb.told.text(), whom);
}

std::set<const GroupSpec*> Occasions::groups_hit(const Record& began) const {
  std::set<const GroupSpec*> groups{system_.group_of(began.peer)};
  const auto add = [&](const Selector& nodes) {
    for (const Selector* term : nodes.terms())
      groups.insert(system_.find(term->instance.empty() ? term->group : group_of_instance(term->instance)));
  };
  if (began.b <= 1) return groups;
  const auto given = std::ranges::find(faults_, info_.names->text(began.name), &Fault::id);
  if (given == faults_.end()) {  // of the nemesis
    for (const GroupSpec& group : system_.groups()) groups.insert(&group);
  } else if (const auto* link = std::get_if<LinkSelector>(&given->target)) {
    add(link->from);
    add(link->to);
  } else {
    add(std::get<Selector>(given->target));
  }
  groups.erase(nullptr);
  return groups;
}

// Any harm depends on its path, and on the clients and controllers that use it. Data also depends on its writers.
std::vector<const Occasions::Strike*> Occasions::strikes_near(const RunFinding& finding) const {
  const std::set<const GroupSpec*> path = path_of(finding, system_);
  std::set<const GroupSpec*> groups = path;
  for (const GroupSpec& group : system_.groups()) {
    std::set<const GroupSpec*> used;
    for (const Link& link : group.links)
      if (!group.kind->consumer || link.carries_requests() || link.publishes()) add_dependencies(*link.to, used);
    if (std::ranges::none_of(used, [&](const GroupSpec* one) { return path.contains(one); })) continue;
    if (is_of_data(finding.kind) || finding.kind == Harm::stale_reads) {
      add_dependencies(group, used);
      groups.merge(used);
    } else if (finding.total == 0 || !group.kind->server) {
      groups.insert(&group);
    }
  }
  std::vector<const Strike*> near;
  for (const Strike& strike : strikes_)
    if (path.empty() || std::ranges::any_of(strike.groups, [&](const GroupSpec* hit) { return groups.contains(hit); }))
      near.push_back(&strike);
  return near;
}

void Occasions::add_to(RunFinding& finding, Instant run_end) const {
  constexpr std::int64_t kWaveMin = 10;
  const std::vector<const Strike*> near = strikes_near(finding);
  const Duration wait = finding.kind == Harm::failed_requests ? finding.longest : Duration();
  const Duration moment = kEpisodeGap + wait + finding.resolution;
  for (Episode& episode : finding.episodes) {
    const auto try_those = [&](const auto& is_wanted) {
      if (!episode.faults.empty()) return;
      episode.occasion = name_faults(episode, near, [&](const Strike& one) {
        return one.began.time + finding.resolution / 2 <= episode.begin && is_wanted(one);
      });
    };
    // A sudden wave points to a fault that has just begun or ended.
    const auto is_sudden = [&](const Strike& one) {
      return one.began.time <= episode.begin &&
             episode.begin - (one.end <= episode.begin ? one.end : one.began.time) <= moment;
    };
    // An earlier fault in the same group has used up its redundancy, and a surge uses up the spare capacity anywhere.
    const auto is_surge = [](const Strike& one) { return static_cast<NameId>(one.began.a) == name_id("overload"); };
    const auto still_harms = [&](const Strike& one) {
      return &episode != finding.episodes.data() && one.end > episode.begin &&
             std::ranges::count((&episode - 1)->faults, one.id) > 0;
    };
    if (episode.amount >= kWaveMin)
      try_those([&](const Strike& one) {
        return is_sudden(one) ||
               (still_harms(one) &&
                std::ranges::any_of(near, [&](const Strike* other) { return is_sudden(*other); })) ||
               (one.end > episode.begin && std::ranges::any_of(near, [&](const Strike* other) {
                  return (other->groups == one.groups || is_surge(one) || is_surge(*other)) && is_sudden(*other);
                }));
      });
    // A relapse without a new fault continues the episode before it.
    if (const Episode* before = &episode == finding.episodes.data() ? nullptr : &episode - 1;
        before != nullptr && episode.begin - before->last < kAftermath)
      try_those([&](const Strike& one) {
        return std::ranges::count(before->faults, one.id) > 0 ||
               (one.began.time > before->begin && episode.begin - one.end <= moment);
      });
    // Data and consumers can show the harm of a fault long after it.
    for (const Duration delay :
         {kAftermath + moment, finding.total > 0 ? kAftermath + finding.longest : Duration::max()})
      try_those([&](const Strike& one) { return episode.begin - one.end <= delay; });
    // Polling must not date the harm before its fault.
    const auto first = std::ranges::find_first_of(near, episode.faults, {}, &Strike::id);
    if (first != near.end())
      episode.begin = std::clamp((*first)->began.time + finding.resolution, episode.begin, episode.last);
  }
  Episode whole{run_end, run_end};
  finding.occasion = finding.episodes.empty() ? name_faults(whole, near, [](const Strike&) { return true; })
                                              : finding.largest_episode()->occasion;
}

void Occasions::add_later(RunFinding& finding) const {
  const std::vector<const Strike*> near = strikes_near(finding);
  for (Episode& episode : finding.episodes) {
    const auto lasts = [&](const Strike* one) {
      // A backlog takes time to drain, but a fault adds no more lag than its own length.
      const Instant last = finding.kind == Harm::backlog ? one->began.time + episode.longest : episode.last;
      return std::ranges::count(episode.faults, one->id) > 0 && last - one->end < kEpisodeGap * 2;
    };
    if (episode.faults.size() != 1 || std::ranges::any_of(near, lasts)) continue;
    const std::string later = name_faults(episode, near, [&](const Strike& one) {
      return one.id != episode.faults.front() && one.began.time > episode.begin &&
             one.began.time + kEpisodeGap < episode.last && one.end > one.began.time;
    });
    if (!later.empty()) episode.occasion += " and then " + later;
  }
}

std::map<const GroupSpec*, Instant> Occasions::bystanders(const Episode& episode) const {
  std::set<const GroupSpec*> own;
  std::map<const GroupSpec*, Instant> others;
  for (const Strike& strike : strikes_)
    for (const GroupSpec* group : strike.groups) {
      others.try_emplace(group, strike.began.time);
      if (std::ranges::count(episode.faults, strike.id) > 0) own.insert(group);
    }
  for (const GroupSpec* group : own) others.erase(group);
  return others;
}

}  // namespace orrery
