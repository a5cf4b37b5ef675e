// A plan is a list of changes that may become a remedy. Plans keeps those that were run, and ranks them.
#pragma once

#include <deque>

#include "analysis/explain/candidates.h"
#include "analysis/explain/inquiry.h"

namespace orrery::explain {

inline constexpr std::size_t kChangesMax = 3, kRemediesShown = 3;

using Changes = std::vector<Candidate>;
Overrides overrides_of(const Changes& changes);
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
  std::optional<Confirmation> confirmation = {};

  bool has_capacity() const;
  bool is_refuted() const { return confirmation && !confirmation->objection.empty(); }
};

class Plans {
 public:
  Plans(const std::vector<Inquiry>& inquiries, Reruns& reruns);

  // Runs the new ones. It leaves some runs for the confirmation.
  void run(const std::vector<Changes>& wave);
  // nullptr if they have not run, or are not valid.
  const Plan* find(const Changes& changes) const;
  const std::deque<Plan>& all() const { return all_; }

  const Effect& original() const { return original_; }
  double share_left(const Plan& plan, std::size_t finding) const;
  // A milder effect of the cause of another finding.
  bool is_by_product(std::size_t finding) const;
  // It improves the outcome, and not only a by-product of the harm.
  bool helps(const Plan& plan) const;
  // Those that help, the best first.
  std::vector<const Plan*> ranked() const;
  // The best few that differ from each other.
  std::vector<const Plan*> chosen(bool only_confirmed) const;
  // Repeats the plan at further seeds and without faults.
  void confirm(const Plan& plan);

 private:
  std::optional<Effect> effect_of(const Trial& trial) const;
  const Plan* best_of(const std::vector<const Plan*>& plans) const;
  bool has_needless_change(const Plan& plan) const;
  std::string harm_without_faults(const Overrides& overrides);
  Confirmation at_further_seeds(const Plan& plan);

  const std::vector<Inquiry>& inquiries_;
  Reruns& reruns_;
  const std::size_t reserve_;
  const Effect original_;
  std::deque<Plan> all_;
};

// In remedy_text.cpp. Fills in the report's findings, remedies and rejected changes from what is known so far.
void report_plans(const Plans& plans, const std::vector<Inquiry>& inquiries, const Reruns& reruns, Report& report);

}  // namespace orrery::explain
