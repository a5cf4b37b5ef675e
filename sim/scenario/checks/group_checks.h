// The invariants of one group in its system: those that are checked, and why the others are not.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "parts/kit/delivery_invariants.h"
#include "parts/kit/node_kind.h"
#include "scenario/checks/ways.h"

namespace orrery {

// An invariant that the group would have on a direct request path.
struct OmittedInvariant {
  std::string name, claim;
  std::string reason;
  bool is_promised = false;  // true: it applies, but cannot be checked
};

struct GroupChecks {
  CheckedGroup group;
  std::vector<Observer> observers;  // select the operations of group.origins that the checkers see
  std::vector<std::unique_ptr<Checker>> checkers;
  std::vector<OmittedInvariant> omitted;
};

// The ledger checks no-lost-writes and no-duplicate-writes for these.
inline bool has_account(const NodeKind& kind) { return kind.store || kind.consumer; }
inline constexpr std::string_view kAllOrUndone = "all-or-undone";
inline constexpr std::string_view kAllOrUndoneClaim =
    "A saga ends with all of its steps in effect, or with none (Garcia-Molina & Salem 1987)";
// Damage fails a run anyway. A scenario or target names this to forbid also what is otherwise accepted.
inline constexpr std::string_view kNoDamage = "no-damage";
inline constexpr std::string_view kNoDamageClaim =
    "No write or effect is lost, repeated, half done, wrong or stale, and no other invariant is violated, whatever the "
    "scenario accepts";
inline constexpr std::string_view kCopiesAgree = "copies-agree";
inline constexpr std::string_view kCopiesAgreeClaim =
    "Once the writes of a key have settled, each store or view that derives from other data has the value that its "
    "source implies";

GroupChecks checks_of(const SystemGraph& system, const GroupSpec& group);

}  // namespace orrery
