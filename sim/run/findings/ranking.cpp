// Decides which incidents are minor, and in which order a reader gets them.
#include <algorithm>
#include <tuple>

#include "parts/kit/captions.h"
#include "run/findings/incident.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

// A mild harm must go on for at least half as long as its faults. A slow request began one wait before it showed.
bool is_sustained(const Incident& mild, Instant end) {
  double harmed = 0, struck = 0;
  for (const Episode& episode : mild.finding.episodes) {
    harmed += (episode.last - episode.begin).seconds();
    if (mild.finding.counts_requests()) harmed += episode.longest.seconds();
  }
  for (const Strike* strike : mild.strikes) struck += (std::min(end, strike->end) - strike->begin).seconds();
  return harmed >= struck / 2;
}

// A lag has a date, so it says more than a count of what waits. A consumer is also owed what waits at an earlier one.
bool repeats_backlog(const Incident& incident, const Incident& other) {
  const RunFinding &own = incident.finding, &told = other.finding;
  const auto waits = [](const RunFinding& one) {
    return one.kind == Harm::backlog && one.evidence != "data_set_aside";
  };
  if (!own.episodes.empty() || !waits(own) || !waits(told) || (own.is_ongoing && !told.is_ongoing)) return false;
  return own.subject == told.subject ||
         (incident.place != nullptr && own.source == RunFinding::Source::ledger &&
          sources_of(*incident.place, system_of(incident.place->values)).contains(other.place));
}

bool is_small(const Incident& incident, Instant end) {
  const RunFinding& finding = incident.finding;
  if (finding.basis == RunFinding::Basis::start_up)
    return finding.kind != Harm::failed_requests || !finding.counts_requests() ||
           finding.amount < kStartUpShare * static_cast<double>(finding.total);
  switch (finding.kind) {
    case Harm::mechanism: return true;
    case Harm::stale_reads: return finding.amount < kNoticeableShare;
    case Harm::overdue_requests: return finding.amount < kFewCases && !incident.is_stall;
    case Harm::high_latency: return finding.amount < kFewCases || !is_sustained(incident, end);
    case Harm::backlog:
      return finding.resolution > Duration() && !incident.is_stall && !finding.is_ongoing &&
             !is_sustained(incident, end);
    default: return false;
  }
}

// Whether `other` already tells what `incident` would.
bool repeats(const Incident& incident, const Incident& other) {
  const RunFinding &own = incident.finding, &told = other.finding;
  // A crash loop outlasts its fault, so its later waits may name none.
  const bool has_same_diagnosis = own.faults.empty() && !incident.diagnoses.empty() && !other.diagnoses.empty() &&
                                  incident.diagnoses[0].clue == other.diagnoses[0].clue;
  const bool is_same_incident =
      own.subject == told.subject && (own.faults == told.faults || has_same_diagnosis ||
                                      std::ranges::find_first_of(own.faults, told.faults) != own.faults.end());
  switch (own.kind) {
    case Harm::violation:
      return (is_of_data(told.kind) && own.record == told.record) ||
             ((told.kind == Harm::lost_data || told.kind == Harm::wrong_data) && !own.faults.empty() &&
              own.faults == told.faults);
    case Harm::overdue_requests:
      return is_same_incident && told.kind == Harm::failed_requests && told.basis != RunFinding::Basis::background &&
             own.amount - static_cast<double>(incident.failed) <= told.amount;
    case Harm::high_latency: return is_same_incident && is_of_requests(told.kind);
    case Harm::backlog: return repeats_backlog(incident, other);
    case Harm::unavailable:
      if (!own.is_ongoing) return told.kind == Harm::failed_requests && own.faults == told.faults;
      return told.is_ongoing && (own.subject == told.subject || (!own.faults.empty() && own.faults == told.faults));
    default: return false;
  }
}

bool harms_during(const Incident& incident, const Strike& strike) {
  const RunFinding& finding = incident.finding;
  if (finding.basis == RunFinding::Basis::background || finding.is_declined) return false;
  // Whether the clients noticed that a group is gone is news of its own.
  if (finding.kind == Harm::unavailable && !finding.is_minor) return false;
  if (!is_notable(finding) && !is_absorbed(finding) && finding.kind != Harm::failed_requests) return false;
  const auto overlaps = [&](const Episode& one) { return strike.overlaps(one.begin, one.last); };
  // Of damage to data, only the first case has a date.
  return std::ranges::count(finding.faults, strike.id) > 0 || std::ranges::any_of(finding.episodes, overlaps) ||
         finding.kind < Harm::failed_requests;
}

}  // namespace

void rank(std::vector<Incident>& incidents, Instant end) {
  for (Incident& one : incidents) one.finding.is_minor = one.is_by_product || is_small(one, end);
  // Of two that repeat each other, the earlier one stays.
  for (std::size_t i = incidents.size(); i-- > 0;) {
    Incident& one = incidents[i];
    const auto teller = std::ranges::find_if(incidents, [&](const Incident& other) {
      return &other != &one && !other.finding.is_minor && repeats(one, other);
    });
    if (teller == incidents.end()) continue;
    one.finding.is_minor = true;
    // A metric has the plainer words, but only the invariant knows the first case.
    if (RunFinding& told = teller->finding; one.finding.kind == Harm::violation && told.example.empty())
      std::tie(told.record, told.example, told.is_expected) =
          std::tie(one.finding.record, one.finding.example, one.finding.is_expected);
  }
  std::ranges::stable_sort(incidents, {}, [](const Incident& one) {
    const RunFinding& finding = one.finding;
    // What the faults did comes before what happens anyway.
    const bool is_routine = finding.is_declined || finding.basis == RunFinding::Basis::start_up ||
                            finding.basis == RunFinding::Basis::background;
    const bool is_comparable = is_of_requests(finding.kind) || finding.kind == Harm::stale_reads;
    return std::tuple(finding.is_minor, is_routine ? std::max(finding.kind, Harm::high_latency) : finding.kind,
                      is_routine, is_comparable ? -finding.amount : 0);
  });
}

std::optional<Incident> survived_faults(std::span<const Incident> incidents, const RunFacts& run) {
  GroupSet used;
  for (const GroupSpec& group : run.system.groups())
    if (group.kind->has_operations && !used.contains(&group)) used.merge(component_of(group, run.system));
  std::set<std::string> harmful;
  for (const Strike& strike : run.faults.strikes())
    if (std::ranges::any_of(incidents, [&](const Incident& one) { return harms_during(one, strike); }))
      harmful.insert(strike.id);
  Incident survival{{.kind = Harm::mechanism, .source = RunFinding::Source::survival, .is_minor = true}};
  for (const Strike& strike : run.faults.strikes())
    if (strike.verb->lasting && !strike.is_idle && strike.hits_any(used) && !harmful.contains(strike.id))
      survival.attribute_to(&strike);
  return survival.strikes.empty() ? std::nullopt : std::optional(survival);
}

}  // namespace orrery::findings
