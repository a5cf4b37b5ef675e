#include "findings/evidence.h"

#include <algorithm>
#include <vector>

#include "core/check.h"

namespace orrery::findings {

namespace {

Evidence evidence_of(const Step& step, Instant to) {
  return {step.clue != nullptr ? step.clue : clue_named(kWaited),
          step.node,
          step.peer,
          step.time,
          to,
          step.detail,
          step.queue,
          step.trigger,
          step.rejecting};
}

// The nodes through which the request reached the last step, the nearest first.
std::vector<NodeId> callers_of(std::span<const Step> steps) {
  std::vector<NodeId> callers;
  NodeId called = steps.back().node;
  for (auto step = steps.rbegin() + 1; step != steps.rend(); ++step)
    if (step->type == Step::Type::attempt && step->peer == called) callers.push_back(called = step->node);
  return callers;
}

// The last attempt of the call whose failure is the last step, and all that was done for that attempt.
std::vector<Step> steps_of_call(std::span<const Step> steps) {
  const Step& failure = steps.back();
  const auto attempt = std::find_if(steps.rbegin(), steps.rend(), [&](const Step& one) {
    return one.type == Step::Type::attempt && one.node == failure.node &&
           (one.peer == failure.peer || one.peer == kNoNode);
  });
  if (attempt == steps.rend()) return {};
  std::vector<Step> inner{*attempt};
  inner[0].peer = failure.peer;
  // A callback reaches the caller too, but the failure is no cause of itself.
  for (const Step& step : std::span(attempt.base(), steps.end() - 1)) {
    const auto reaches_it = [&](const Step& one) { return one.type == Step::Type::attempt && one.peer == step.node; };
    if (std::ranges::any_of(inner, reaches_it)) inner.push_back(step);
  }
  return inner;
}

// Why the call failed whose failure is the last step.
Evidence cause_of_failure(std::span<const Step> steps) {
  const Step& failure = steps.back();
  if (steps.size() > 1)
    if (const Step& before = steps[steps.size() - 2];
        before.type == Step::Type::refusal && before.node == failure.node && before.time == failure.time)
      return evidence_of(before, before.time);
  const std::vector<Step> inner = steps_of_call(steps);
  if (inner.empty()) return evidence_of(failure, failure.time);
  // A failure spreads to the callers, and so does a wait.
  if (failure.clue->event == kCallRefused)
    if (const std::optional<Evidence> deeper = last_failure(inner)) return *deeper;
  Evidence found =
      failure.clue->event == kCallTimedOut ? longest_wait(inner, failure.time) : evidence_of(inner[0], failure.time);
  if (!found.is_refusal()) {
    found.clue = failure.clue;
    found.detail = found.node == failure.node ? failure.detail : 0;
  }
  return found;
}

// Whether the attempt began together with another one, and its caller has done nothing since.
bool is_in_latest_fork(std::span<const Step> steps, const Step& attempt) {
  bool has_sibling = false;
  for (const Step& one : steps.subspan(1)) {
    if (one.node != attempt.node || &one == &attempt) continue;
    if (one.time > attempt.time) return false;
    has_sibling |= one.time == attempt.time && one.type == Step::Type::attempt;
  }
  return has_sibling;
}

// An earlier attempt that met an obstacle, and that its caller has neither retried nor given up; or else nullptr.
const Step* stuck_branch(std::span<const Step> steps) {
  const auto has_obstacle = [](const Step& one) { return one.obstacle != Step::Obstacle::none; };
  if (steps.back().type != Step::Type::attempt || has_obstacle(steps.back()) || steps.back().queue.is_long())
    return nullptr;
  const auto stuck = std::find_if(steps.rbegin(), steps.rend(), has_obstacle);
  if (stuck == steps.rend()) return nullptr;
  if (stuck->obstacle == Step::Obstacle::slowness && !is_in_latest_fork(steps, *stuck)) return nullptr;
  const auto ends_it = [&](const Step& one) {
    return one.node == stuck->peer || (one.node == stuck->node && (one.is_retry || one.type != Step::Type::attempt));
  };
  return std::any_of(steps.rbegin(), stuck, ends_it) ? nullptr : &*stuck;
}

}  // namespace

Evidence longest_wait(std::span<const Step> steps, Instant end) {
  ORRERY_CHECK(!steps.empty() && steps[0].type == Step::Type::attempt, "a request to begin with an attempt");
  std::size_t longest = 0;
  const auto end_of = [&](std::size_t i) { return i + 1 < steps.size() ? steps[i + 1].time : end; };
  for (std::size_t i = 1; i < steps.size(); ++i)
    if (steps[i].type != Step::Type::fallback && end_of(i) - steps[i].time > end_of(longest) - steps[longest].time)
      longest = i;
  // While a retry queues, servers still work on the attempt before it. The time after that work is spent in the queue.
  const bool goes_on = longest + 1 < steps.size() && steps[longest + 1].node == steps[longest].node;
  for (std::size_t i = longest; i-- > 0 && !goes_on && !steps[longest].queue.is_long();)
    if (steps[i].is_retry && steps[i].queue.is_long() && steps[i].node != steps[longest].node)
      return evidence_of(steps[i], end_of(longest));
  // A pause before a retry is due to the failure before it.
  if (steps[longest].type == Step::Type::failure) return cause_of_failure(steps.first(longest + 1));
  // The last step before a wait can belong to a parallel call that has long been answered.
  if (const Step* stuck = stuck_branch(steps.first(longest + 1))) return evidence_of(*stuck, end_of(longest));
  Evidence found = evidence_of(steps[longest], end_of(longest));
  // Of parallel calls, the one that fails at the end of the wait was awaited.
  if (longest + 1 < steps.size() && !found.is_refusal())
    if (const Step& next = steps[longest + 1]; next.type == Step::Type::failure && next.node == found.node)
      return cause_of_failure(steps.first(longest + 2));
  found.callers = callers_of(steps.first(longest + 1));
  return found;
}

std::optional<Evidence> last_failure(std::span<const Step> steps, bool is_covered) {
  for (std::size_t i = steps.size(); i-- > 0;) {
    const bool has_fallback = i + 1 < steps.size() && steps[i + 1].type == Step::Type::fallback;
    if (steps[i].type == Step::Type::failure && has_fallback == is_covered) return cause_of_failure(steps.first(i + 1));
    // Any later step shows that the request went on after a refusal.
    if (steps[i].type == Step::Type::refusal && i + 1 == steps.size() && !is_covered)
      return evidence_of(steps[i], steps[i].time);
  }
  return std::nullopt;
}

}  // namespace orrery::findings
