// Chooses the clues that account for an incident, beside what its requests met. A circumstance must lie on the
// incident's path and in its period, and must have been rare before.
// The clauses follow the stages of an incident: its origin (cache misses, a lost majority), a refusal or failure (an
// open breaker, an expired lease), a reaction (a rebalance, hedging, retries) and the recovery (an election, a
// restart).
#include <algorithm>

#include "parts/clients/client_events.h"
#include "parts/database/database_events.h"
#include "parts/protocol/bulk_rows.h"
#include "parts/protocol/service_events.h"
#include "parts/server/shared_cache.h"
#include "run/findings/incident.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

std::int64_t events_in(std::span<const Sighting> sightings) {
  std::int64_t count = 0;
  for (const Sighting& one : sightings) count += one.count;
  return count;
}

class CircumstanceSearch {
 public:
  CircumstanceSearch(Incident& incident, const RunFacts& run)
      : incident_(incident),
        finding_(incident.finding),
        run_(run),
        strike_(incident.strikes.empty() ? nullptr : incident.strikes[0]) {
    set_period();
    set_area();
  }

  void add_all() {
    if (is_absorbed(finding_)) return add_protections();
    add_starved_callbacks();
    add_impact();
    if (overloaded_ != nullptr) add_loads();
    add_queued_checks();
    if (!add_backfill_lag()) add_first_of(Clue::origin);
    add_backfill_load();
    add_first([&](const ClueLog::Track& track) {
      return track.clue->event == kResent && !finding_.is_ongoing && !is_of_data(finding_.kind) && is_in_area(track);
    });
    // Requests have their own refusals and failures as reasons.
    if (incident_.reasons.empty() && !add_first_of(Clue::refusal)) add_first_of(Clue::failure);
    if (is_vague() && incident_.diagnoses.empty() && add_first_of(Clue::failure)) incident_.reasons.clear();
    if (overloaded_ == nullptr || finding_.kind == Harm::failed_requests) add_first_of(Clue::reaction);
    if (strike_ != nullptr && !finding_.is_ongoing) add_recovery();
  }

 private:
  bool is_vague() const { return incident_.reasons.size() == 1 && incident_.reasons[0].clue->event == kWaited; }

  void set_period() {
    if (strike_ != nullptr) begin_ = strike_->begin;
    end_ = strike_ != nullptr && is_absorbed(finding_) ? std::min(run_.end, strike_->end) : run_.end;
    if (finding_.episodes.empty()) return;
    const Episode& last = finding_.episodes.back();
    // Of some damage, only the first case has a date.
    if (last.amount > 0 || finding_.resolution > Duration()) end_ = std::max(begin_, last.last);
  }

  void set_area() {
    const SystemGraph& system = run_.system;
    for (const Sighting& reason : incident_.reasons) {
      const GroupSpec *group = system.group_of(reason.node), *target = system.group_of(reason.peer);
      const GroupSpec* site = target != nullptr && dependencies_of(*group).contains(target) ? target : group;
      area_.merge(dependencies_of(*site));
      area_.insert(group);
      if (site_ == nullptr) site_ = site;
      const Name event = reason.clue->event;
      if (overloaded_ == nullptr &&
          (reason.clue->stage == Clue::queue || event == service::kQueueFull || event == service::kCodelDropped))
        overloaded_ = group;
    }
    if (site_ != nullptr) return;
    site_ = incident_.place;
    if (site_ != nullptr) area_ = sources_of(*site_, system);
    // Callers damage data, and callers absorb faults.
    if (!is_of_data(finding_.kind) && !is_absorbed(finding_)) return;
    for (const GroupSpec& caller : system.groups()) {
      GroupSet used = dependencies_of(caller);
      if (site_ == nullptr && strike_->hits_any(used)) area_.insert(&caller);
      if (used.contains(site_)) area_.merge(used);
    }
  }

  bool is_in_area(const ClueLog::Track& track) const {
    const bool has_target = track.target == nullptr || area_.contains(track.target);
    // A controller acts on the path from outside.
    const bool is_control =
        track.clue->stage == Clue::recovery && track.target != nullptr && !track.group->kind->server;
    return has_target && (area_.contains(track.group) || is_control);
  }

  // The sum of the sightings in the period, unless they are about as frequent before it.
  std::optional<Sighting> unusual(const ClueLog::Track& track) const {
    const std::span<const Sighting> inside = track.during(begin_, end_);
    if (inside.empty()) return std::nullopt;
    // The first half of the time before may include the start-up.
    const Duration half = begin_.since_start() / 2;
    const std::int64_t before = events_in(track.during(Instant::at(half), begin_ - Duration::nanoseconds(1)));
    const double expected = static_cast<double>(before) * (end_ - begin_).seconds();
    if (before >= kFewCases && static_cast<double>(events_in(inside)) * half.seconds() < kBurstFactor * expected)
      return std::nullopt;
    Sighting sum = inside.front();
    for (const Sighting& one : inside.subspan(1)) sum.add(one);
    return sum;
  }

  // Adds the most telling clue among the tracks that are wanted, and of that clue the most frequent track.
  bool add_first(const auto& is_wanted) {
    std::optional<Sighting> best;
    for (const ClueLog::Track& track : run_.clues.tracks())
      if (const auto sum = is_wanted(track) ? unusual(track) : std::nullopt)
        if (!best || std::pair(sum->clue, -sum->count) < std::pair(best->clue, -best->count)) best = sum;
    if (best) incident_.circumstances.push_back(*best);
    return best.has_value();
  }

  // A clue of single requests must be frequent enough to account for them.
  bool is_frequent(const ClueLog::Track& track) const {
    return !finding_.counts_requests() ||
           static_cast<double>(events_in(track.during(begin_, end_))) >= kReasonShare * finding_.amount;
  }

  // Calls that failed only after data was damaged did not damage it.
  bool can_precede(const ClueLog::Track& track) const {
    return !is_of_data(finding_.kind) || finding_.episodes.empty() ||
           !track.during(begin_, finding_.episodes[0].begin).empty();
  }

  bool add_first_of(Clue::Stage stage) {
    return add_first([&](const ClueLog::Track& track) {
      return track.clue->stage == stage && (track.clue->explains & harms::of(finding_.kind)) != 0 &&
             is_in_area(track) && (stage == Clue::origin || (is_frequent(track) && can_precede(track)));
    });
  }

  // A backfill explains stale reads if it accounts for at least half of the standbys' highest lag.
  bool add_backfill_lag() {
    if (finding_.kind != Harm::stale_reads) return false;
    std::optional<Sighting> of_backfill;
    std::int64_t highest = 0;
    for (const ClueLog::Track& track : run_.clues.tracks()) {
      if (!is_in_area(track)) continue;
      if (track.clue->event == database::kBackfillLagMeasured) of_backfill = unusual(track);
      if (track.clue->event != database::kLagMeasured) continue;
      for (const Sighting& one : track.during(begin_, end_)) highest = std::max(highest, one.amount);
    }
    if (!of_backfill || 2 * of_backfill->amount < highest) return false;
    std::erase_if(incident_.circumstances, [&](const Sighting& one) {
      return one.clue->event == kLagged && run_.system.group_of(one.node) == run_.system.group_of(of_backfill->node);
    });
    incident_.circumstances.push_back(*of_backfill);
    return true;
  }

  // Without a fault, a backfill on the path is a suspect if it ran during the harm.
  void add_backfill_load() {
    const Episode* main = finding_.largest_episode();
    if (strike_ != nullptr || main == nullptr || !finding_.counts_requests()) return;
    add_first([&](const ClueLog::Track& track) {
      return track.clue->event == kBatchBackfilled && area_.contains(track.target) &&
             !track.during(main->begin, main->last).empty();
    });
  }

  void add_protections() {
    add_first(
        [&](const ClueLog::Track& track) { return track.clue->event == calls::kThreadBlocked && is_in_area(track); });
    if (!incident_.reasons.empty()) return;  // they say why the fallback was needed
    add_first_of(Clue::refusal);
    add_first_of(Clue::reaction);
    if (strike_ != nullptr) add_first_of(Clue::origin);
    add_first([&](const ClueLog::Track& track) {
      return track.clue->stage == Clue::recovery && track.clue->event != kNodeBack && is_in_area(track) &&
             (strike_ != nullptr || track.group == incident_.place);
    });
  }

  // How the fault reached the site of the harm, if it struck elsewhere.
  void add_impact() {
    if (strike_ == nullptr || site_ == nullptr || (harms::of(finding_.kind) & harms::kStalls) == 0) return;
    // A proxy without servers waits for nothing.
    if (!incident_.reasons.empty() && incident_.reasons[0].clue->event == kRemovedByChecks) return;
    const FaultImpact impact = strike_->verb->impact;
    if (impact == FaultImpact::loads && finding_.kind == Harm::backlog && site_->kind->consumer)
      return incident_.circumstances.push_back({clue_named(kOutrun), site_->nodes[0]});
    if (impact != FaultImpact::slows && impact != FaultImpact::stops && impact != FaultImpact::cuts) return;
    const GroupSpec* site = overloaded_ != nullptr ? overloaded_ : site_;
    const GroupSet behind = finding_.counts_requests() ? dependencies_of(*site) : area_;
    const std::vector<NodeId>& victims = strike_->victims.nodes;
    const auto victim = std::find_if(victims.rbegin(), victims.rend(), [&](NodeId node) {
      return run_.system.group_of(node) != site && behind.contains(run_.system.group_of(node));
    });
    if (victim == victims.rend() || strike_->groups.size() > 2 ||
        (strike_->groups.contains(site) && strike_->verb->target == FaultTarget::nodes))
      return;
    incident_.circumstances.push_back({.clue = clue_named(overloaded_ != nullptr ? kWorkersHeld : kHeldUp),
                                       .node = site->nodes[0],
                                       .peer = *victim,
                                       .has_several_peers = victims.size() > 1});
  }

  void add_starved_callbacks() {
    if (site_ == nullptr || !finding_.counts_requests()) return;
    const GroupSpec& site = overloaded_ != nullptr ? *overloaded_ : *site_;
    add_first([&](const ClueLog::Track& track) {
      return track.clue->event == kCallbackStarved && share_cycle(*track.target, site);
    });
  }

  // Each server that they remove leaves more load to the others. It comes first, so that the text names the setting.
  void add_queued_checks() {
    if (incident_.place == nullptr || (harms::of(finding_.kind) & harms::kStalls) == 0) return;
    std::vector<Sighting>& all = incident_.circumstances;
    if (add_first([&](const ClueLog::Track& track) {
          return track.clue->event == kCheckQueued && area_.contains(track.target) &&
                 dependencies_of(*incident_.place).contains(track.group);
        }))
      std::rotate(all.begin(), all.end() - 1, all.end());
  }

  // What fed the queue.
  void add_loads() {
    const auto feeds = [&](const GroupSpec* group) {
      return group != nullptr && find_reach(*group, *overloaded_) != nullptr;
    };
    // An emptied cache stays cold while little reaches it, so its misses need not become more frequent.
    for (const ClueLog::Track& track : run_.clues.tracks())
      if (track.clue->event == kEntryMissing && strike_ != nullptr && strike_->groups.contains(track.group) &&
          strike_->verb->impact == FaultImpact::stops && !track.during(begin_, end_).empty()) {
        incident_.circumstances = {track.sightings.back()};
      }
    if (add_first([&](const ClueLog::Track& track) {
          return track.clue->event == client::kRetried && feeds(track.target) && is_frequent(track);
        }))
      incident_.circumstances.back().clue = clue_named(kRetryLoad);
    if (finding_.is_ongoing && strike_ != nullptr && !strike_->has_version &&
        incident_.strikes.back()->end < run_.end - finding_.longest)
      incident_.circumstances.push_back({clue_named(kOutlasted), overloaded_->nodes[0]});
  }

  // The event that ended the harm. A lag begins to fall at its peak, and a request can wait on after that event.
  void add_recovery() {
    if (finding_.episodes.empty() && !is_of_data(finding_.kind)) end_ = std::min(run_.end, strike_->end);
    const Episode* main = finding_.largest_episode();
    if (finding_.kind == Harm::backlog && main != nullptr && incident_.written)
      end_ = std::min(end_, *incident_.written + main->longest);
    const Duration margin = Duration::from_seconds(kRecoveryShare * (end_ - begin_).seconds()) + finding_.resolution;
    const Instant from = is_of_data(finding_.kind) ? begin_ : end_ - margin;
    const Sighting* last = recovery_in(from, end_ + margin);
    const Sighting* first = finding_.counts_requests() ? recovery_in(begin_, end_) : nullptr;
    if (last == nullptr && first == nullptr) return;
    // Requests can go on waiting for a stopped node although another one has replaced it.
    const bool is_late = first != nullptr && last != nullptr && last->clue->event == kNodeBack &&
                         first->clue != last->clue && !incident_.reasons.empty() &&
                         incident_.reasons[0].peer == last->node;
    if (is_late) incident_.circumstances.push_back(*first);
    incident_.circumstances.push_back(last != nullptr ? *last : *first);
    if (is_late) incident_.circumstances.back().clue = clue_named(kBackLate);
  }

  // The most telling one; nullptr if there is none.
  const Sighting* recovery_in(Instant from, Instant to) const {
    const Sighting* best = nullptr;
    for (const ClueLog::Track& track : run_.clues.tracks()) {
      if (track.clue->stage != Clue::recovery || (track.clue->explains & harms::of(finding_.kind)) == 0 ||
          !is_in_area(track))
        continue;
      for (const Sighting& one : track.during(std::max(begin_, from), to))
        if ((one.clue->event != kNodeBack || (strike_->verb->impact == FaultImpact::stops &&
                                              !strike_->verb->needs_supervisor && strike_->hits(one.node))) &&
            (best == nullptr || one.clue < best->clue))
          best = &one;
    }
    return best;
  }

  Incident& incident_;
  const RunFinding& finding_;
  const RunFacts& run_;
  const Strike* strike_;  // the first
  Instant begin_, end_;
  GroupSet area_;
  const GroupSpec* site_ = nullptr;        // where the harm arose
  const GroupSpec* overloaded_ = nullptr;  // whose queue the requests met
};

// A queue can have been longest at a time of the incident at which none of its requests was in it.
void raise_to_peak(Sighting& queue, const RunFinding& finding, const RunFacts& run) {
  for (const ClueLog::Track& track : run.clues.tracks()) {
    if (track.clue != queue.clue || track.group != run.system.group_of(queue.node)) continue;
    for (const Episode& episode : finding.episodes)
      for (const Sighting& one : track.during(episode.begin, episode.last)) {
        if (one.amount <= queue.amount) continue;
        queue.amount = one.amount;
        queue.has_several_nodes |= one.has_several_nodes || one.node != queue.node;
      }
  }
}

}  // namespace

void add_circumstances(Incident& incident, std::span<const Incident> all, const RunFacts& run) {
  const RunFinding& finding = incident.finding;
  if (finding.evidence == kMetNothing) return;
  for (Sighting& reason : incident.reasons)
    if (reason.clue->stage == Clue::queue) raise_to_peak(reason, finding, run);
  // It has observed its own reason.
  if (!incident.circumstances.empty()) return;
  // Clues from separate faults would read as one story.
  if (finding.faults.size() > kFaultsNamed || finding.is_declined || finding.basis == RunFinding::Basis::background)
    return;
  // The ledger's example names the step that went wrong. Calls that failed meanwhile need not have been that step.
  if (finding.kind == Harm::wrong_data && finding.source == RunFinding::Source::ledger) return;
  // The lag of a view on the path explains stale reads.
  for (const Incident& lag : finding.kind == Harm::stale_reads ? all : all.first(0))
    if (lag.finding.kind == Harm::backlog && lag.finding.resolution > Duration() &&
        lag.finding.faults == finding.faults && dependencies_of(*incident.place).contains(lag.place))
      incident.circumstances.push_back({.clue = clue_named(kLagged),
                                        .node = lag.place->nodes[0],
                                        .amount = static_cast<std::int64_t>(lag.finding.amount)});
  if (is_notable(finding) || is_absorbed(finding)) CircumstanceSearch(incident, run).add_all();
}

}  // namespace orrery::findings
