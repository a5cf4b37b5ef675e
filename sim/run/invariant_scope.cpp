#include "run/invariant_scope.h"

#include <algorithm>

namespace orrery {

std::string scoped_name(const Expectation& expectation) {
  return expectation.of ? expectation.subject + " of " + expectation.of->text() : expectation.subject;
}

bool is_in_scope(const Expectation& expectation, const GroupSpec& group) {
  return !expectation.of || std::ranges::count(expectation.of->terms(), group.name, &Selector::group) > 0;
}

bool is_on_invariants(const Expectation& expectation, const Scenario& scenario) {
  return expectation.kind == ExpectationKind::invariants &&
         (expectation.variant.empty() || expectation.variant == scenario.variant);
}

bool expects_invariant(const Scenario& scenario, std::string_view invariant, bool is_violated) {
  return std::ranges::any_of(scenario.expectations, [&](const Expectation& one) {
    return is_on_invariants(one, scenario) && one.subject == invariant && !one.of &&
           (!is_violated || one.is == kViolated);
  });
}

bool expects_violation_at(const Scenario& scenario, std::string_view invariant, const GroupSpec& group) {
  return std::ranges::any_of(scenario.expectations, [&](const Expectation& one) {
    return is_on_invariants(one, scenario) && one.subject == invariant && one.is == kViolated &&
           is_in_scope(one, group);
  });
}

}  // namespace orrery
