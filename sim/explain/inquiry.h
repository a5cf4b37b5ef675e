// The steps that explain a finding. Each adds lines, and groups for the next step to look at first.
#pragma once

#include <set>

#include "explain/reruns.h"

namespace orrery::explain {

struct Inquiry : Explained {
  unsigned sought = 0;                    // the harms whose settings are tried
  std::set<const GroupSpec*> path = {};   // the groups whose settings can bear on it
  std::set<const GroupSpec*> focus = {};  // those that are hit by its cause, saturated or blamed
  bool is_secondary = false;  // an expectation or a milder effect of an earlier cause; it gets a shorter search
  // A harm that is a finding only above a threshold is compared by this figure of RunResult::told.
  std::optional<std::size_t> gauge = {};
  std::vector<RunFinding> parts = {};  // all findings of the same harm
  double amount = finding.amount;      // as amount_in gives it for the unchanged run
};

// Of the harm, in the finding's period. Without a result, or if the run cannot decide the check, it is unchanged.
double amount_in(const Inquiry& inquiry, const RunResult* result);
bool is_measured(const Inquiry& inquiry, const RunResult& result);
// A line that ends with the harm's figure in a rerun, which must have a result.
Line rerun_line(Line::Type type, const std::string& text, const Inquiry& inquiry, const Overrides& overrides,
                const Reruns& reruns);

void find_causes(Inquiry& inquiry, Reruns& reruns);
// For all findings at once, so that they share the remaining runs.
void find_remedies(std::vector<Inquiry>& inquiries, Reruns& reruns);

// The setting that the run blames, and what it does.
std::string suspect_text(const RunFinding& finding);
// Whether `from` is `to`, or leads to it by any links.
bool depends_on(const GroupSpec& from, const GroupSpec* to);

}  // namespace orrery::explain
