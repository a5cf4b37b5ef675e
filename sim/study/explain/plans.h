// A plan is a list of changes that may become a remedy. Plans keeps those that were run, and ranks them.
#pragma once

#include <algorithm>
#include <deque>

#include "study/explain/candidates.h"
#include "study/explain/family.h"

namespace orrery::explain {

inline constexpr std::size_t kChangesMax = 3, kRemediesShown = 3;
// The search decides after each wave of runs what to try next. The size is fixed, so the jobs do not affect the result.
inline constexpr std::size_t kWave = 4;

using Changes = std::vector<Candidate>;
Overrides overrides_of(const Changes& changes);
// It would make the words of an earlier change untrue. A move may complete another, but a setting does not retune it.
bool is_in_conflict(const Changes& earlier, const Candidate& one);
std::string detail_of(const Changes& changes);

struct Confirmation {
  int helped = 0, seeds = 0;   // of the further seeds that have the harm
  std::string objection = {};  // empty if the plan is confirmed
};

struct Plan {
  Changes changes;
  Effect effect;
  Decision decision;  // from the unchanged run
  std::string fingerprint;
  Rerun shown_by = {};  // the run without load, if the plan leaves work unfinished
  // The finding that it is meant for, and that finding's cost.
  std::size_t lead = 0;
  Cost cost = Cost::damaged;
  std::vector<Meeting> meetings = {};             // with the relatives of the fault, so far
  std::optional<Confirmation> confirmation = {};  // once it has met them all
  std::optional<Loss> loss = {};                  // its run was stopped, so `effect` is that of the unchanged run

  Holding holding() const { return meetings.empty() ? Holding::cures : standing_of(meetings, cost).holding; }
  // It suits only the user's fault.
  bool is_fragile() const { return holding() >= Holding::narrows; }
  bool has_capacity() const;
  bool is_variant() const;
  bool is_diagnosed() const;
  bool has_guess() const;
  // By a guess, or in a way that no declaration puts into words for the price.
  bool weakens_safeguard() const;
  bool is_confirmed() const { return confirmation && confirmation->objection.empty(); }
  bool is_refuted() const { return confirmation && !confirmation->objection.empty(); }
};

class Plans {
 public:
  Plans(const std::vector<Inquiry>& inquiries, Reruns& reruns);

  // Runs the new ones. It leaves some runs for the confirmation.
  void run(const std::vector<Changes>& wave);
  std::size_t spare_runs() const { return reruns_.runs_left() - std::min(reruns_.runs_left(), reserve_); }
  // For the run of these changes; empty if it must not be stopped.
  FailureLimit limit_for(const Changes& changes) const;
  // The failures of such a run, as a share of those that the unchanged run had by then.
  double share_at(const Loss& loss) const;
  // nullptr if they have not run, or are not valid.
  const Plan* find(const Changes& changes) const;
  const std::deque<Plan>& all() const { return all_; }

  const Effect& original() const { return original_; }
  const Trial& untreated() const { return untreated_; }
  double share_left(const Plan& plan, std::size_t finding) const;
  // A milder effect of the cause of another finding.
  bool is_by_product(std::size_t finding) const;
  // It improves the outcome, and not only a by-product of the harm.
  bool helps(const Plan& plan) const;
  // Those that help, the best first.
  std::vector<const Plan*> ranked() const;
  // The best few that differ from each other.
  std::vector<const Plan*> chosen(bool only_confirmed) const;
  // Lets the plan meet the relative that is the most likely to change its rank.
  void probe(const Plan& plan);
  // Lets it meet the whole family, and repeats it without faults.
  void confirm(const Plan& plan);

 private:
  Effect effect_in(const RunOutcome& outcome, const RunResult& result) const;
  std::optional<Race> make_race() const;
  void add_lost(const Changes& changes, const Loss& loss);
  Plan& edit(const Plan& plan);
  const Plan* best_of(std::vector<const Plan*> plans) const;
  bool has_needless_change(const Plan& plan) const;
  std::string harm_without_faults(const Overrides& overrides);

  const std::vector<Inquiry>& inquiries_;
  Reruns& reruns_;
  const std::size_t reserve_;
  Family family_;
  Trial untreated_{.is_prolonged = false};
  Effect original_;
  std::optional<Race> race_;
  std::deque<Plan> all_;
};

// In setting_search.cpp. Adds a plan for each candidate that it runs alone. A last bisection can exceed `runs`.
// Returns the number of candidates for which the runs were not enough.
std::size_t search_settings(const Inquiry& inquiry, std::vector<Candidate> candidates, std::size_t runs, Plans& plans,
                            Reruns& reruns);
// Adds a cause to the first finding for the setting whose change reduces it, if further seeds confirm that.
void name_spreading_setting(Inquiry& inquiry, Plans& plans, const Reruns& reruns);

// In remedy_text.cpp. Fills in the report's findings, remedies and rejected changes from what is known so far.
void report_plans(const Plans& plans, const std::vector<Inquiry>& inquiries, const Reruns& reruns, Report& report);

}  // namespace orrery::explain
