// The steps that explain a finding. Each adds lines, and groups for the next step to look at first.
#pragma once

#include <set>

#include "explain/reruns.h"

namespace orrery::explain {

struct Inquiry : Explained {
  unsigned sought = 0;                    // the harms whose settings are tried
  std::set<const GroupSpec*> path = {};   // the groups whose settings can bear on it
  std::set<const GroupSpec*> focus = {};  // those that are hit by its cause, saturated or blamed
  Overrides control = {};                 // what removes its cause; empty if nothing does
  bool is_secondary = false;  // an expectation or a milder effect of an earlier cause; it gets a shorter search
};

void find_causes(Inquiry& inquiry, Reruns& reruns);
// What was measured during the harm, and differs from the control run.
void find_symptoms(Inquiry& inquiry, Reruns& reruns);
// For all findings at once, so that they share the remaining runs.
void find_remedies(std::vector<Inquiry>& inquiries, Reruns& reruns);

// Whether `from` is `to`, or leads to it by any links.
bool depends_on(const GroupSpec& from, const GroupSpec* to);

}  // namespace orrery::explain
