#include "study/explain/holding.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/kit/captions.h"
#include "study/explain/candidates.h"

namespace orrery::explain {

namespace {

// A cure leaves at most this share of the harm, such as the requests that a crash catches in progress.
constexpr double kCuredShare = 0.01;

bool is_relative(const Meeting& meeting) { return meeting.kind != Meeting::Kind::slowdown; }

// A harm that never ends grows with the trial, so a cure is measured by the first step.
bool is_cured(const Meeting& meeting, const Meeting& scripted, Cost cost) {
  const double allowed = cost == Cost::damaged ? 0 : kCuredShare * std::max(meeting.harm_first, scripted.harm_first);
  return meeting.harm_after <= allowed;
}

// Less than half of the gain in the scripted fault remains. A remedy that only softened that fault has not promised
// more.
bool has_lost_gain(const Meeting& meeting, const Meeting& scripted) {
  const bool is_halved = 1 - meeting.left() < (1 - scripted.left()) / 2 && meeting.left() > scripted.left();
  return is_halved && (scripted.left() <= kNearlyGone || meeting.left() > kReduced);
}

std::string_view harder_text(Meeting::Kind kind) {
  return kind == Meeting::Kind::loaded     ? "a higher load"
         : kind == Meeting::Kind::stronger ? "a stronger fault"
                                           : "a longer fault";
}

std::string harm_in(const Meeting& meeting, Cost cost) {
  const RunOutcome& outcome = meeting.after.outcome;
  if (outcome[cost] == 0) return "the harm is back";
  const bool has_unanswered = cost == Cost::failed && outcome.unanswered > 0;
  return fmt::format("{}{}{}", cost_text(outcome, cost), has_unanswered ? " or stayed unanswered" : "",
                     meeting.recovers ? "" : ", and the system never recovered");
}

std::string reduction_text(std::span<const Meeting> meetings, const Meeting& worst, Cost cost) {
  const auto cases = std::ranges::count_if(meetings, [&](const Meeting& one) { return has_harm(one, meetings, cost); });
  if (worst.left() > kReduced)
    return fmt::format("It reduces the harm, but hardly {}: {}.", worst.text, harm_in(worst, cost));
  if (worst.left() <= kCuredShare && &worst == meetings.data())
    return "It reduces the harm. None or little was left, but so few requests were harmed that this shows no cure.";
  return fmt::format(
      "It reduces the harm{}, and leaves at most {} of it{}.", cases > 1 ? fmt::format(" in all {} cases", cases) : "",
      short_figure(MetricUnit::percent, std::max(worst.left(), kCuredShare)),
      worst.recovers || !worst.is_harder() ? ""
                                           : fmt::format(". {}, the system never recovers", capitalised(worst.text)));
}

}  // namespace

bool has_harm(const Meeting& meeting, std::span<const Meeting> all, Cost cost) {
  const double least = cost == Cost::damaged ? 0 : kNearlyGone * all.front().harm_first;
  return is_relative(meeting) && meeting.harm_before > least;
}

Standing standing_of(std::span<const Meeting> meetings, Cost cost) {
  ORRERY_CHECK(!meetings.empty() && meetings.front().kind == Meeting::Kind::scripted, "the scripted fault first");
  const Meeting& scripted = meetings.front();
  const auto is_fragile = [&](const Meeting& one) {
    return has_harm(one, meetings, cost) && has_lost_gain(one, scripted);
  };
  const auto holding_in = [&](const Meeting& one) {
    if (one.is_harder() && is_worse_up_to(one.decision, cost)) return Holding::worsens;
    if (one.kind == Meeting::Kind::longer && is_fragile(one)) return Holding::outlasts;
    if (!is_relative(one) || is_cured(one, scripted, cost)) return Holding::cures;
    if (cost == Cost::damaged && scripted.harm_after == 0)
      return one.is_harder() ? Holding::outlasts : Holding::narrows;
    // Another instance can have another role, and so another weakness.
    return one.seed != scripted.seed && is_fragile(one) ? Holding::narrows : Holding::reduces;
  };
  const auto worst = std::ranges::max_element(meetings, {}, [&](const Meeting& one) {
    return std::pair(holding_in(one), has_harm(one, meetings, cost) ? one.left() : 0);
  });
  // Among fewer requests than this, the share that a cure may leave is less than one.
  double requests = 0;
  for (const Meeting& one : meetings) requests += is_relative(one) ? one.before.outcome[cost] : 0;
  if (counts_requests(cost) && requests > 0 && kCuredShare * requests < 1 && holding_in(*worst) == Holding::cures)
    return {Holding::reduces, 0};
  return {holding_in(*worst), static_cast<std::size_t>(worst - meetings.begin())};
}

std::string holding_text(std::span<const Meeting> meetings, Cost cost) {
  const auto [holding, position] = standing_of(meetings, cost);
  const Meeting& witness = meetings[position];
  switch (holding) {
    case Holding::cures: break;
    case Holding::reduces: return reduction_text(meetings, witness, cost);
    case Holding::narrows:
      return fmt::format("It only narrows the window: {}, {}.", witness.text, harm_in(witness, cost));
    case Holding::outlasts:
      return fmt::format("It only outlasts this fault: {}, {}.", witness.text, harm_in(witness, cost));
    case Holding::worsens: {
      const Cost worse = witness.decision.value_or(CostChange{cost, Trend::worse}).cost;
      return fmt::format("It makes {} worse: {}, {} (without it: {}).", harder_text(witness.kind), witness.text,
                         harm_in(witness, worse), cost_figure(witness.before.outcome, worse));
    }
  }
  std::vector<const Meeting*> cases;
  for (const Meeting& one : meetings)
    if (has_harm(one, meetings, cost)) cases.push_back(&one);
  if (cases.size() <= 1) return "It cures the harm in this run, but no related fault had that harm.";
  const Meeting* hardest = std::ranges::max(cases, {}, &Meeting::kind);
  return fmt::format("It cures the harm in all {} cases{}.", cases.size(),
                     hardest->is_harder() ? ", even " + hardest->text : "");
}

Steps family_steps(const Steps& scripted, std::span<const Meeting> meetings, Cost cost) {
  std::vector<Steps> alike{scripted}, harder;
  for (const Meeting& one : meetings)
    if (one.kind != Meeting::Kind::scripted && has_harm(one, meetings, cost))
      (one.is_harder() ? harder : alike).push_back(steps_of(one.first, one.before, one.after));
  if (harder.empty()) harder.push_back(scripted);
  Steps mean = {};
  for (const std::vector<Steps>* half : {&alike, &harder})
    for (const Steps& steps : *half)
      for (std::size_t i = 0; i < mean.size(); ++i) mean.at(i) += steps.at(i) / static_cast<double>(2 * half->size());
  return mean;
}

}  // namespace orrery::explain
