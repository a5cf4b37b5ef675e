#include "run/findings/clauses.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "parts/kit/captions.h"
#include "parts/kit/phrase_text.h"
#include "patterns/presets.h"
#include "run/findings/text.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

struct Wording {
  const Incident& incident;
  const Scenario& scenario;
  const SystemGraph& system;
  const RunInfo& info;

  std::string name_of(NodeId node, bool means_group = false) const {
    const GroupSpec* group = system.group_of(node);
    if (group == nullptr) return {};
    return means_group || group->nodes.size() == 1 ? group->name : info.nodes[index(node)].name;
  }

  // A pod is named after its application.
  std::vector<NodeId> without_sidecars(std::span<const NodeId> nodes) const {
    GroupSet groups;
    for (const NodeId node : nodes) groups.insert(system.group_of(node));
    std::vector<NodeId> kept(nodes.begin(), nodes.end());
    for (const Group& member : scenario.groups)
      if (const GroupSpec* application = system.find(member.beside);
          application != nullptr && application->values.has("deployment") && groups.contains(application))
        std::erase_if(kept, [&](NodeId node) { return system.group_of(node)->name == member.name; });
    return kept;
  }

  std::string victims_text(std::span<const NodeId> victims) const {
    const std::vector<NodeId> nodes = without_sidecars(victims);
    const GroupSpec* group = system.group_of(nodes.front());
    if (group != system.group_of(nodes.back())) return fmt::format("{} nodes", nodes.size());
    if (nodes.size() == 1 || nodes.size() == group->nodes.size() || nodes.size() == group->count())
      return name_of(nodes[0], nodes.size() > 1);
    return fmt::format("{} {} nodes", nodes.size(), group->name);
  }

  // The change of a single setting; nullptr for any other fault.
  const ConfigurationChange* change_of(const Strike& strike) const {
    const auto given = std::ranges::find(scenario.faults, strike.id, &Fault::id);
    return given != scenario.faults.end() && given->set.size() == 1 ? given->set.data() : nullptr;
  }

  // "the crash of db-1"
  std::string label_of(const Strike& strike) const {
    if (const ConfigurationChange* change = strike.has_version ? nullptr : change_of(strike))
      return fmt::format("the change of {} to {}", change->path, change->text);
    if (strike.verb->told.empty() || strike.verb->target == FaultTarget::link) return "the " + noun_of(*strike.verb);
    return fmt::format("the {} {}", strike.verb->told.text(), victims_text(strike.victims.nodes));
  }

  std::string occasion_text() const {
    std::vector<std::string> labels;
    for (const Strike* strike : incident.strikes)
      if (const std::string label = label_of(*strike); std::ranges::count(labels, label) == 0) labels.push_back(label);
    return labels.size() > kFaultsNamed ? "several faults" : fmt::to_string(fmt::join(labels, " and "));
  }

  // "db-1 crashed at 2 s"
  std::string cause_text() const {
    if (incident.finding.faults.size() != 1) return {};
    const Strike& first = *incident.strikes[0];
    const bool has_same_victims = std::ranges::all_of(
        incident.strikes, [&](const Strike* one) { return one->victims.nodes == first.victims.nodes; });
    const std::string whom =
        has_same_victims ? victims_text(first.victims.nodes) : name_of(first.victims.nodes[0], true) + " nodes";
    std::string text = fmt::format(fmt::runtime(first.verb->told.past), whom);
    if (const std::size_t verb = text.find(" nodes was "); verb != std::string::npos)
      text.replace(verb, 10, " nodes were");
    if (text.empty()) text = fmt::format("the operator ran {}", first.verb->name.text());
    if (const ConfigurationChange* change = first.has_version ? nullptr : change_of(first))
      text = fmt::format("{} set {} to {}", whom, change->path, change->text);
    if (incident.strikes.size() > 1) return text + " repeatedly";
    return first.begin > Instant::start() ? text + " at " + when_text(first.begin) : text;
  }

  // A clause must not quote the initial value of a setting that a fault changes.
  bool is_changed(std::string_view key) const {
    return std::ranges::any_of(scenario.faults, [&](const Fault& fault) {
      return fault.is_enabled &&
             std::ranges::any_of(fault.set, [&](const auto& change) { return change.path.ends_with(key); });
    });
  }

  // {=key} is a setting of either group, and {>key} one of the target; {>key=1} is left out for other values.
  std::string setting_text(std::string_view gap, const Sighting& seen) const {
    const std::size_t equals = gap.find('=', 1);
    const std::string_view key = gap.substr(0, equals).substr(1);
    const GroupSpec* owner = system.group_of(seen.node);
    if (gap[0] == '>' || !owner->values.has(key)) owner = system.group_of(seen.peer);
    if (owner == nullptr || !owner->values.has(key)) return {};
    if (equals != std::string_view::npos && owner->values.text(key) != gap.substr(equals + 1)) return {};
    const auto overrides_it = [](const steps::Handler& handler) { return handler.error_rate.has_value(); };
    if (key == "error_rate" && (owner->values.number(key) == 0 || std::ranges::any_of(owner->handlers, overrides_it)))
      return {};
    return setting_of(*owner, key);
  }

  std::string setting_of(const GroupSpec& owner, std::string_view key) const {
    if (is_changed(key)) return {};
    return fmt::format("{} {}", written_name(*owner.kind, owner.values, key, scenario.source), owner.values.text(key));
  }

  // The timeout whose expiry caused the event.
  std::string timeout_text(const Sighting& seen) const {
    const GroupSpec* owner = system.group_of(seen.expired.owner);
    if (owner == nullptr) return {};
    const std::string_view key = info.names->text(seen.expired.setting);
    return owner->values.has(key) ? setting_of(*owner, key) : "";
  }

  // The consistency level of the calls, which decides how many replicas they wait for.
  std::string level_text(const Sighting& seen) const {
    for (const Link& link : system.group_of(seen.node)->links)
      for (const char* key : {"write_consistency", "consistency"})
        if (link.to == system.group_of(seen.peer) && link.call != nullptr && link.call->policies.word(key) != "none" &&
            !is_changed("consistency"))
          return fmt::format("{} {}", key, link.call->policies.word(key));
    return {};
  }

  // The nodes of the target that the incident's fault has stopped.
  std::string stopped_text(const Sighting& seen) const {
    for (const Strike* strike : incident.strikes)
      if (strike->verb->impact == FaultImpact::stops && strike->groups.contains(system.group_of(seen.peer)))
        return victims_text(strike->victims.nodes);
    return {};
  }

  std::string version_text() const {
    const ConfigurationChange* change = incident.strikes.size() == 1 ? change_of(*incident.strikes[0]) : nullptr;
    return change != nullptr ? fmt::format("{} {}", change->path, change->text) : "";
  }

  std::string gap_text(std::string_view gap, const Sighting& seen) const {
    if (gap.find_first_of("=>") == 0) return setting_text(gap, seen);
    if (gap == "timeout") return timeout_text(seen);
    if (gap == "link") return std::string(info.names->text(static_cast<NameId>(seen.amount)));
    if (gap == "one")
      return (seen.has_several_nodes ? "one node of " : "") + name_of(seen.node, seen.has_several_nodes);
    if (gap == "version") return version_text();
    const auto amount = static_cast<double>(seen.amount);
    if (gap == "crowd") return seen.amount >= kLongQueue ? short_figure(MetricUnit::count, amount) : "";
    if (gap == "level") return level_text(seen);
    if (gap == "stopped") return stopped_text(seen);
    const std::map<std::string_view, std::string> gaps{
        {"node", name_of(seen.node)},
        {"nodes", name_of(seen.node, seen.has_several_nodes)},
        {"group", name_of(seen.node, true)},
        {"peer", name_of(seen.peer)},
        {"peers", name_of(seen.peer, seen.has_several_peers)},
        {"target", name_of(seen.peer, true)},
        {"a", short_figure(MetricUnit::count, amount)},
        {"b", std::to_string(seen.detail)},
        {"expired", seen.expired.setting != kNoName ? "1" : "0"},
        {"several", seen.has_several_peers ? "1" : "0"},
        {"duration", amount > 0 ? short_figure(MetricUnit::duration, amount) : ""},
        {"time", when_text(seen.time)}};
    return gaps.at(gap);
  }

  Reason reason_of(const Sighting& seen, std::int64_t count) const {
    const std::string text = fill_phrase(seen.clue->told, [&](std::string_view gap) -> std::optional<std::string> {
      if (std::string filled = gap_text(gap, seen); !filled.empty()) return filled;
      return std::nullopt;
    });
    return {std::string(seen.clue->event.text()), name_of(seen.node, true), name_of(seen.peer, true), count, text};
  }
};

// A diagnosis comes first, and replaces the reasons which only say that calls to its group failed or waited.
void add_diagnoses(std::vector<Reason>& mechanism, const Wording& wording) {
  std::vector<Reason> diagnoses;
  for (const Sighting& one : wording.incident.diagnoses) {
    const Reason& diagnosis = diagnoses.emplace_back(wording.reason_of(one, one.count));
    for (const Name symptom : {kCalledDown, kHeldForDown, kCallReset, kCallRefused, kWaited})
      std::erase_if(mechanism, [&](const Reason& reason) {
        return reason.clue == symptom.text() && reason.target == diagnosis.group;
      });
  }
  mechanism.insert(mechanism.begin(), diagnoses.begin(), diagnoses.end());
}

}  // namespace

RunFinding worded(const Incident& incident, const Scenario& scenario, const SystemGraph& system, const RunInfo& info) {
  const Wording wording{incident, scenario, system, info};
  RunFinding finding = incident.finding;
  finding.occasion = wording.occasion_text();
  finding.cause = wording.cause_text();
  for (Episode& episode : finding.episodes) {
    episode.faults = finding.faults;
    episode.occasion = finding.occasion;
  }
  for (const Sighting& one : incident.reasons) finding.mechanism.push_back(wording.reason_of(one, one.count));
  for (const Sighting& one : incident.circumstances) finding.mechanism.push_back(wording.reason_of(one, 0));
  // A second wait says less than how the first one came about.
  if (incident.reasons.size() == 2 && incident.reasons[1].clue->stage != Clue::refusal &&
      !reacts_to_failures(*incident.reasons[0].clue) && !incident.circumstances.empty() && incident.diagnoses.empty())
    std::rotate(finding.mechanism.begin() + 1, finding.mechanism.begin() + 2, finding.mechanism.end());
  add_diagnoses(finding.mechanism, wording);
  finding.why = why_text(finding);
  return finding;
}

}  // namespace orrery::findings
