// A cause is a set of faults without which the harm disappears. If there is none, configured shares of failures and
// half the load are tried.
#include <algorithm>

#include <fmt/ranges.h>

#include "run/fault_names.h"
#include "run/findings/text.h"
#include "run/outcome_change.h"
#include "scenario/editing/load_level.h"
#include "scenario/faults/fault_plan.h"
#include "study/explain/candidates.h"
#include "study/explain/inquiry.h"

namespace orrery::explain {

namespace {

using Faults = std::vector<const Fault*>;  // the nemesis is one fault, without a verb
constexpr std::size_t kFaultsNamed = 3;
constexpr std::string_view kWorsening = " made it worse";

std::string fault_label(const Fault& fault) {
  if (fault.verb == nullptr) return "the random faults of the nemesis";
  const std::string label =
      fault.set.size() == 1 && fault.version == nullptr
          ? fmt::format("the change of {} to {}", fault.set[0].path, fault.set[0].text)
          : fmt::format("the {} {}", fault.verb->told.empty() ? noun_of(*fault.verb) + " to" : fault.verb->told.text(),
                        std::visit([](const auto& target) { return target.text(); }, fault.target));
  const FaultSchedule& schedule = fault.schedule;
  if (schedule.kind == FaultSchedule::Kind::every) return label + " every " + exact_text(schedule.every);
  const bool is_fixed = schedule.when.begin.fault.empty() && schedule.kind != FaultSchedule::Kind::at_window;
  return is_fixed ? label + " at " + exact_text(schedule.when.begin.offset) : label;
}

Overrides disabling(const Faults& faults) {
  Overrides overrides;
  for (const Fault* fault : faults)
    overrides.emplace_back(fmt::format("{}{}.enabled", fault->verb == nullptr ? "" : "faults.", fault->id), "false");
  return overrides;
}

Faults enabled_among(const std::vector<Fault>& named, const Scenario& scenario) {
  Faults enabled;
  for (const Fault& fault : named)
    if (fault.verb != nullptr ? fault.is_enabled : trials::has_nemesis(scenario)) enabled.push_back(&fault);
  return enabled;
}

class CauseSearch {
 public:
  CauseSearch(Inquiry& inquiry, Reruns& reruns)
      : inquiry_(inquiry),
        reruns_(reruns),
        named_(named_faults(reruns.scenario().faults, reruns.scenario().nemesis)),
        all_(enabled_among(named_, reruns.scenario())) {}

  void run() {
    if (reruns_.result({without(all_)}) == nullptr)
      return inquiry_.lines.push_back(
          {Line::Type::note, "no cause was tested: no run without the faults was completed"});
    if (!is_measured(inquiry_, *reruns_.result({without(all_)})))
      return inquiry_.lines.push_back(
          {Line::Type::note, "no cause found: the run without the faults cannot measure it"});
    const double rest = amount_without(all_);
    if (rest > kReduced * inquiry_.amount) return blame_load_or_design();
    if (is_normal(rest)) normal_ = rest;
    blame_faults(rest + kNearlyGone * (inquiry_.amount - rest));
    if (rest - normal_ > kNearlyGone * inquiry_.amount)
      inquiry_.lines.push_back(
          rerun_line(Line::Type::cause, "the rest needs no fault. Without any", inquiry_, without(all_), reruns_));
  }

 private:
  // A lag, a queue or a latency never falls to zero.
  bool is_normal(double amount) const { return inquiry_.gauge && 2 * amount <= inquiry_.amount; }

  // Harmed requests can come and go with any change to the run, unless it removes a fault that they met.
  bool differs_by_chance(const Overrides& overrides, const Faults& removed) const {
    const RunFinding& finding = inquiry_.finding;
    const auto is_named = [&](const Fault* fault) {
      return fault->verb == nullptr ? !finding.faults.empty() : std::ranges::count(finding.faults, fault->id) > 0;
    };
    if (!finding.counts_requests() || inquiry_.gauge || reruns_.result({overrides}) == nullptr ||
        std::ranges::any_of(removed, is_named))
      return false;
    const double rest = amount_in(inquiry_, reruns_.result({overrides}));
    return trend_of({inquiry_.amount, reruns_.outcome({}).requests, inquiry_.amount},
                    {rest, reruns_.outcome({overrides}).requests, rest}) != Trend::better;
  }

  void blame_faults(double nearly_gone) {
    std::vector<Rerun> singles;
    for (const Fault* fault : all_) singles.push_back({disabling({fault})});
    reruns_.run(singles);
    Faults needed, contributing;
    for (const Fault* fault : all_) {
      const double amount = amount_without({fault});
      if (amount <= std::min(nearly_gone, kReduced * inquiry_.amount)) needed.push_back(fault);
      if (amount < inquiry_.amount) contributing.push_back(fault);
    }
    // Where one removal ends the harm, a fault whose removal leaves some only made it worse.
    const auto leaves_some = [&](const Fault* fault) { return amount_without({fault}) > 0; };
    if (inquiry_.finding.counts_requests() && !std::ranges::all_of(needed, leaves_some))
      std::erase_if(needed, leaves_some);
    for (const Fault* fault : needed)
      blame({fault}, needed.size() > 2   ? ", together with the other causes"
                     : needed.size() > 1 ? ", together with the other cause"
                                         : "");
    for (const Fault* fault : contributing)
      if (!needed.empty() && std::ranges::count(needed, fault) == 0 && inquiry_.finding.counts_requests() &&
          inquiry_.amount - amount_without({fault}) >= std::max(20.0, (1 - kReduced) * inquiry_.amount))
        blame({fault}, kWorsening);
    for (const Fault* fault : all_)
      if (!needed.empty() && all_.size() <= kFaultsNamed && inquiry_.finding.part == 0 &&
          amount_without({fault}) == inquiry_.amount && reruns_.result({without({fault})}) != nullptr)
        acquit(*fault);
    if (!needed.empty()) return;

    // Several faults do the harm independently. Put back each one that does none.
    Faults removed = amount_without(contributing) <= nearly_gone ? contributing : all_;
    for (const Fault* fault : all_) {
      Faults fewer = removed;
      if (std::erase(fewer, fault) > 0 && amount_without(fewer) <= nearly_gone) removed = fewer;
    }
    blame(removed);
    if (removed.size() < 2) return;
    for (const Fault* fault : removed) {
      if (amount_without({fault}) <= kReduced * inquiry_.amount) blame({fault});
      if (amount_without({fault}) == inquiry_.amount && reruns_.result({without({fault})}) != nullptr &&
          !contributing.empty())
        inquiry_.finding.mechanism = shared_mechanism({fault});
    }
  }

  // What happens only with faults that make no difference is no part of the mechanism.
  std::vector<Reason> shared_mechanism(const Faults& removed) {
    if (removed.empty()) return inquiry_.finding.mechanism;
    const std::vector<RunFinding>& rerun = reruns_.result({without(removed)})->findings;
    std::vector<Reason> shared = inquiry_.finding.mechanism;
    std::erase_if(shared, [&](const Reason& reason) {
      return std::ranges::none_of(rerun, [&](const RunFinding& one) {
        return one.is_same_harm(inquiry_.finding) && std::ranges::count(one.mechanism, reason) > 0;
      });
    });
    return shared;
  }

  void acquit(const Fault& fault) {
    if (amount_in(inquiry_, reruns_.result({without({&fault})})) != inquiry_.amount) return;
    // An expectation counts as one, however far it is missed.
    if (inquiry_.finding.kind == Harm::missed_expectation)
      return inquiry_.lines.push_back(
          rerun_line(Line::Type::note, "without " + fault_label(fault), inquiry_, without({&fault}), reruns_));
    inquiry_.lines.push_back({Line::Type::note, "the figure is the same without " + fault_label(fault)});
    if (auto shared = shared_mechanism({&fault}); !shared.empty()) inquiry_.finding.mechanism = std::move(shared);
  }

  // Makes the run. A fault that remains may then have no target, such as the restart of a node that has not crashed.
  Overrides without(const Faults& removed) {
    Overrides overrides = disabling(removed);
    reruns_.run({Rerun{overrides}});
    if (reruns_.result({overrides}) != nullptr) return overrides;
    for (const Fault* fault : all_)
      if (fault->verb != nullptr && !fault->optional && std::ranges::count(removed, fault) == 0)
        overrides.emplace_back(fmt::format("faults.{}.optional", fault->id), "true");
    reruns_.run({Rerun{overrides}});
    return overrides;
  }

  // A fallback that gives way to a failure has not gone.
  double amount_without(const Faults& removed) {
    if (differs_by_chance(without(removed), removed)) return inquiry_.amount;
    const RunResult* result = reruns_.result({without(removed)});
    const RunFinding failures{
        .kind = Harm::failed_requests, .subject = inquiry_.finding.subject, .evidence = "success_rate"};
    const bool fails_instead = result != nullptr && is_absorbed(inquiry_.finding) &&
                               whole_harm(failures, result->findings).amount * kReduced >
                                   whole_harm(failures, reruns_.result()->findings).amount;
    return fails_instead ? inquiry_.amount : amount_in(inquiry_, result);
  }

  void blame(const Faults& faults, std::string_view remark = {}) {
    // A fault that changes nothing in this run does its own harm only once the others are gone.
    const auto is_masked = [&](const Fault* fault) { return amount_without({fault}) == inquiry_.amount; };
    const bool tells_masked = faults.size() == 2 && std::ranges::count_if(faults, is_masked) == 1;
    std::string removed = faults.size() > 1 || faults.front()->verb == nullptr ? "them" : "it";
    std::vector<std::string> labels, ids;
    for (const Fault* fault : faults) {
      ids.push_back(fault->id);
      if (tells_masked && is_masked(fault))
        removed = fmt::format("it and {}", fault_label(*fault));
      else if (labels.size() < kFaultsNamed)
        labels.push_back(fault_label(*fault));
    }
    if (faults.size() > kFaultsNamed) labels.push_back(fmt::format("{} more", faults.size() - kFaultsNamed));
    const double share = (amount_without(faults) - normal_) / (inquiry_.amount - normal_);
    const std::string text = fmt::format("{}{}{}. Without {}",
                                         share <= (inquiry_.gauge ? kNearlyGone : 0) || !remark.empty() ? ""
                                         : share < 0.25                                                 ? "mainly "
                                                                                                        : "partly ",
                                         fmt::join(labels, " and "), remark, removed);
    inquiry_.lines.emplace_back(rerun_line(Line::Type::cause, text, inquiry_, without(faults), reruns_)).faults = ids;
  }

  // A share of failures that the scenario configures, such as poison messages, acts like a fault.
  bool blame_defect() {
    const Evidence evidence(inquiry_.finding, reruns_.scenario(), *reruns_.result());
    for (const Candidate& one : setting_candidates(reruns_.scenario())) {
      if (!one.is_defect || (one.bears_on & evidence.sought()) == 0) continue;
      reruns_.run({Rerun{one.overrides}});
      const double left = amount_in(inquiry_, reruns_.result({one.overrides}));
      if (left > kNearlyGone * inquiry_.amount) continue;
      inquiry_.lines.push_back(
          rerun_line(Line::Type::cause, one.detail + ". Without it", inquiry_, one.overrides, reruns_));
      return true;
    }
    return false;
  }

  void blame_load_or_design() {
    if (blame_defect()) return;
    const Overrides halved = editing::loadOverrides(reruns_.scenario(), 0.5);
    reruns_.run({Rerun{halved}});
    const double left = amount_in(inquiry_, reruns_.result({halved}));
    const bool is_load =
        (left <= kNearlyGone * inquiry_.amount || is_normal(2 * left)) && !differs_by_chance(halved, {});
    const auto add = [&](Line::Type type, const char* text, const Overrides& overrides) {
      if (!overrides.empty() && reruns_.result({overrides}) != nullptr)
        inquiry_.lines.push_back(rerun_line(type, text, inquiry_, overrides, reruns_));
    };
    if (is_load) {
      add(Line::Type::cause, "the load. At half the request rate", halved);
    } else if (const double rest = amount_in(inquiry_, reruns_.result({without(all_)}));
               rest <= kReduced * inquiry_.amount && differs_by_chance(without(all_), all_)) {
      inquiry_.lines.push_back({Line::Type::note, "no cause found: so few cases can come and go by chance"});
    } else {
      inquiry_.finding.mechanism = shared_mechanism(all_);
      const bool is_less = rest < inquiry_.amount;
      inquiry_.lines.push_back({Line::Type::cause, fmt::format("the design or the load: {} happens without any fault",
                                                               is_less ? "most of it" : "it")});
      add(Line::Type::note, "at half the request rate", halved);
    }
    add(Line::Type::note, "without any fault", without(all_));
  }

  Inquiry& inquiry_;
  double normal_ = 0;  // the lag, queue or latency of a healthy run
  Reruns& reruns_;
  const std::vector<Fault> named_;
  Faults all_;
};

}  // namespace

void find_causes(Inquiry& inquiry, Reruns& reruns) { CauseSearch(inquiry, reruns).run(); }

}  // namespace orrery::explain
