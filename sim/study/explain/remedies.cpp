// The search for remedies. It tries single changes, then combinations, and confirms the best.
#include <algorithm>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "study/explain/plans.h"

namespace orrery::explain {

namespace {

// A finding gets so many single changes if one of them nearly removes it, if one reduces it, and otherwise.
constexpr std::size_t kTriesIfCured = 18, kTriesIfReduced = 24, kTriesOtherwise = 48;
// The other settings on the first finding's path get at most one in so many of the spare runs.
constexpr std::size_t kSettingShare = 5;
// So many further changes are tried on top of a plan.
constexpr std::size_t kAdditions = 8;
// A harm that depends on a race vanishes with almost any change, and each of those would have to be refuted.
constexpr std::size_t kConfirmationsMax = 8, kProbesMax = 16;

Changes with(Changes changes, const Candidate& one) {
  changes.push_back(one);
  return changes;
}

class RemedySearch {
 public:
  RemedySearch(std::vector<Inquiry>& inquiries, Reruns& reruns, const Request& request, Report& report)
      : inquiries_(inquiries), reruns_(reruns), request_(request), report_(report), plans_(inquiries, reruns) {
    if (const RunResult* healthy = reruns.result({without_faults(reruns.scenario())}))
      figures_ = moves::figures_of(reruns.scenario(), *healthy);
    for (const Inquiry& inquiry : inquiries)
      leads_.push_back({candidates_for(with_tested_causes(inquiry), reruns.scenario(), *reruns.result(), figures_)});
  }

  void run() {
    note_drain();
    publish();
    for (auto wave = next_singles(); !wave.empty(); wave = next_singles()) try_wave(wave);
    try_other_settings();
    for (std::size_t i = 0; i < leads_.size(); ++i)
      if (!inquiries_[i].is_secondary && least_left(i) > kNearlyGone) try_together(i);
    if (const Plan* harmful = best_with_side_effect()) extend(*harmful);
    // A plan that is refuted gives way to one that has not been extended yet.
    while (extend_best(false) || extend_best(true) || confirm_next() || extend_fragile()) continue;
    if (plans_.spare_runs() > 0) name_spreading_setting(inquiries_.front(), plans_, reruns_);
    note_what_is_left();
    report_plans(plans_, inquiries_, reruns_, report_);
  }

 private:
  struct Lead {
    std::vector<Candidate> candidates;
    std::size_t next = 0, tried = 0;
  };

  static RunFinding with_tested_causes(const Inquiry& inquiry) {
    RunFinding finding = inquiry.finding;
    for (const Line& line : inquiry.lines)
      finding.faults.insert(finding.faults.end(), line.faults.begin(), line.faults.end());
    return finding;
  }

  // The remedies' figures begin with the whole wait, which the user's run does not show.
  void note_drain() {
    const Trial& trial = plans_.untreated();
    if (!trial.result || !trial.is_drained()) return;
    for (std::size_t i = 0; i < inquiries_.size(); ++i)
      if (Inquiry& inquiry = inquiries_[i]; plans_.original().findings[i].amount > inquiry.amount)
        inquiry.lines.push_back(rerun_line(Line::Type::note, "if the clients stop at the end and the run goes on",
                                           inquiry, trial.last.overrides, reruns_));
  }

  void publish() {
    report_plans(plans_, inquiries_, reruns_, report_);
    if (request_.on_result) request_.on_result(report_);
  }

  // Such a plan can be the best one, but it does not end the search.
  bool is_costly(const Plan& plan) const {
    return plan.has_capacity() || plan.is_fragile() || plan.weakens_safeguard() ||
           trend_of(Cost::failed, plans_.original().outcome, plan.effect.outcome) == Trend::worse;
  }

  double least_left(std::size_t finding) const {
    double least = 1;
    for (const Plan& plan : plans_.all())
      if (plans_.helps(plan) && !is_costly(plan) && !plan.has_guess())
        least = std::min(least, plans_.share_left(plan, finding));
    return least;
  }

  std::size_t tries_for(std::size_t finding) const {
    const double left = least_left(finding);
    if (plans_.is_by_product(finding)) return 0;
    // A secondary finding usually goes with the one that it follows.
    if (inquiries_[finding].is_secondary)
      return left > kReduced && least_left(inquiries_[finding].follows.value_or(0)) <= kNearlyGone ? kWave : 0;
    return left <= kNearlyGone ? kTriesIfCured : left <= kReduced ? kTriesIfReduced : kTriesOtherwise;
  }

  // Whether the scenario loads with the change. An adjusted timer may take the others of its section with it.
  bool make_valid(Candidate& one, const Changes& earlier, const Scenario& scenario) {
    const auto is_valid = [&] { return reruns_.objection({overrides_of(with(earlier, one))}).empty(); };
    if (one.is_adjustment && !is_valid()) one = with_section_scaled(one, scenario);
    return is_valid();
  }

  // The findings take turns, so that a limit leaves none without its most promising changes.
  std::vector<Changes> next_singles() {
    std::vector<Changes> wave;
    while (wave.size() < kWave) {
      Lead* due = nullptr;
      for (std::size_t i = 0; i < leads_.size(); ++i)
        if (Lead& lead = leads_[i]; lead.next < lead.candidates.size() && lead.tried < tries_for(i) &&
                                    (due == nullptr || lead.tried < due->tried))
          due = &lead;
      if (due == nullptr || report_.is_cut_short) break;
      Candidate& one = due->candidates[due->next++];
      if (!make_valid(one, {}, reruns_.scenario())) continue;
      one.is_for_secondary = inquiries_[static_cast<std::size_t>(due - leads_.data())].is_secondary;
      ++due->tried;
      if (plans_.find({one}) == nullptr) wave.push_back({one});
    }
    return wave;
  }

  void try_other_settings() {
    Inquiry& inquiry = inquiries_.front();
    const Evidence evidence(with_tested_causes(inquiry), reruns_.scenario(), *reruns_.result());
    const std::size_t untried = search_settings(inquiry, path_candidates(reruns_.scenario(), evidence),
                                                plans_.spare_runs() / kSettingShare, plans_, reruns_);
    if (untried > 0 && !report_.is_cut_short)
      inquiry.lines.push_back({Line::Type::note, fmt::format("the runs were not enough for {} on its path",
                                                             counted_noun(untried, "more setting"))});
  }

  // The first plan that helps is confirmed at once, so that the user need not wait for the best.
  void try_wave(const std::vector<Changes>& wave) {
    plans_.run(wave);
    if (report_.remedies.empty()) confirm_next();
  }

  // A plan counts as holding until a relative shows otherwise. So a probe can only lower its rank, and the plan that
  // still leads after its probe is worth the whole family.
  bool confirm_next() {
    for (;;) {
      const std::vector<const Plan*> chosen = plans_.chosen(false);
      const auto next = std::ranges::find_if(chosen, [](const Plan* plan) { return !plan->confirmation; });
      if (next == chosen.end() || confirmations_ >= kConfirmationsMax) return false;
      if ((*next)->meetings.empty() && probes_++ < kProbesMax) {
        plans_.probe(**next);
        continue;
      }
      ++confirmations_;
      plans_.confirm(**next);
      if (!(*next)->is_refuted()) publish();
      return true;
    }
  }

  // Some changes help only together. One run with all harmless ones shows whether there are such changes, and halving
  // finds them.
  void try_together(std::size_t finding) {
    std::vector<const Plan*> harmless;
    for (const Candidate& one : leads_[finding].candidates)
      if (const Plan* plan = plans_.find({one});
          plan != nullptr && !is_costly(*plan) && !plan->is_refuted() && !does_harm_up_to(*plan, finding))
        harmless.push_back(plan);
    std::ranges::stable_sort(harmless, {},
                             [&](const Plan* plan) { return std::min(kReduced, plans_.share_left(*plan, finding)); });
    Changes all;
    for (const Plan* plan : harmless)
      if (const Candidate& one = plan->changes.front();
          !is_in_conflict(all, one) && reruns_.objection({overrides_of(with(all, one))}).empty())
        all.push_back(one);
    const auto left_by = [&](const Changes& changes) {
      if (!changes.empty()) plans_.run({changes});
      const Plan* plan = plans_.find(changes);
      return plan != nullptr && plans_.helps(*plan) ? plans_.share_left(*plan, finding) : 1;
    };
    const double bar = kReduced * least_left(finding), enough = std::min(bar, left_by(all) + kNearlyGone / 2);
    if (left_by(all) > bar) return;
    for (Changes needed; needed.size() < kChangesMax && !all.empty() && left_by(needed) > enough;) {
      // The last change of the shortest prefix that is enough is needed.
      const auto last = std::ranges::partition_point(all.begin(), all.end() - 1, [&](const Candidate& one) {
        Changes prefix(std::as_const(all).data(), &one + 1);
        prefix.insert(prefix.end(), needed.begin(), needed.end());
        return left_by(prefix) > enough;
      });
      needed.insert(needed.begin(), *last);
      all.erase(last, all.end());
      try_wave({needed});
    }
  }

  bool does_harm_up_to(const Plan& plan, std::size_t finding) const {
    return is_worse_up_to(plan.decision, rank_of(inquiries_[finding].finding));
  }

  // A change can remove a harm and bring a worse one, which a second change removes. Retries need idempotency keys.
  const Plan* best_with_side_effect() const {
    const Plan* best = nullptr;
    double least = std::max(kNearlyGone, kReduced * least_left(0));
    for (const Plan& plan : plans_.all())
      if (plan.changes.size() == 1 && !plan.has_guess() && !plan.weakens_safeguard() && does_harm_up_to(plan, 0) &&
          plans_.share_left(plan, 0) < least) {
        least = plans_.share_left(plan, 0);
        best = &plan;
      }
    return best;
  }

  bool extend_best(bool with_capacity) {
    const std::vector<const Plan*> ranked = plans_.ranked();
    const auto best = std::ranges::find_if(
        ranked, [&](const Plan* plan) { return plan->has_capacity() == with_capacity && !plan->has_guess(); });
    // Capacity is worth more runs only where no pattern is enough.
    if (with_capacity && least_left(0) <= kNearlyGone) return false;
    if (best == ranked.end() || !extended_.insert(*best).second) return false;
    extend(**best);
    return true;
  }

  // A second change can make a plan hold that removes the harm of the user's fault. Retries need load shedding.
  bool extend_fragile() {
    const std::vector<const Plan*> ranked = plans_.ranked();
    const auto fragile = std::ranges::find_if(
        ranked, [&](const Plan* plan) { return plan->is_fragile() && plans_.share_left(*plan, 0) <= kNearlyGone; });
    if (fragile == ranked.end() || least_left(0) <= kNearlyGone || std::exchange(has_extended_fragile_, true))
      return false;
    extend(**fragile);
    return true;
  }

  // The run that shows what a plan leaves. That of a fragile one has the relative in which it fails.
  const RunResult& weakest_run(const Plan& plan) const {
    if (!plan.is_fragile()) return *reruns_.result({overrides_of(plan.changes)});
    const Meeting& witness = plan.meetings[standing_of(plan.meetings, plan.cost).witness];
    return *reruns_.result({witness.treated, witness.seed - reruns_.seed()});
  }

  // The findings of that run that still matter beside the original harm.
  std::vector<RunFinding> harms_left_by(const Plan& plan) const {
    std::vector<RunFinding> left = weakest_run(plan).findings;
    std::erase_if(left, [&](const RunFinding& one) {
      if (plan.is_fragile()) return !is_notable(one);
      for (std::size_t i = 0; i < inquiries_.size(); ++i)
        if (one.is_same_harm(inquiries_[i].finding) && plans_.share_left(plan, i) > kNearlyGone)
          return plans_.is_by_product(i) && inquiries_[i].finding.faults == one.faults &&
                 one.kind != Harm::missed_expectation;
      const Cost cost = rank_of(one);
      return !is_notable(one) || cost >= Cost::degraded ||
             (cost != Cost::damaged && plan.effect.outcome[cost] <= ranking_unit(cost, plans_.original().outcome));
    });
    return left;
  }

  // What has helped alone comes first, but only one of each sort. Then the remaining findings take turns.
  std::vector<Candidate> additions_to(const Plan& plan, const Scenario& changed) const {
    const RunResult& result = weakest_run(plan);
    std::multimap<std::size_t, Candidate> turns;
    for (const RunFinding& finding : harms_left_by(plan))
      for (std::size_t turn = 0; Candidate & one : candidates_for(finding, changed, result, figures_))
        turns.emplace(turn++, std::move(one));
    std::vector<Candidate> additions;
    for (const Plan* known : plans_.ranked())
      for (const Candidate& proven : known->changes) {
        const auto again = std::ranges::find_if(turns, [&](const auto& turn) {
          return std::tie(turn.second.name, turn.second.group, turn.second.target) ==
                 std::tie(proven.name, proven.group, proven.target);
        });
        if (again != turns.end() && additions.size() < kWave && (plan.has_capacity() || !proven.is_capacity()) &&
            !is_in_conflict(plan.changes, again->second) &&
            std::ranges::count(additions, proven.name, &Candidate::name) == 0)
          additions.push_back(turns.extract(again).mapped());
      }
    for (auto& [turn, one] : turns) additions.push_back(std::move(one));
    return additions;
  }

  void extend(const Plan& plan) {
    const auto changed = reruns_.load({overrides_of(plan.changes)});
    if (plan.changes.size() >= kChangesMax || !changed || report_.is_cut_short) return;
    std::set<Overrides> tried;
    std::vector<Changes> wave;
    for (Candidate& one : additions_to(plan, *changed)) {
      if (one.is_capacity() && !plan.has_capacity()) continue;
      if (is_in_conflict(plan.changes, one)) continue;
      if (!make_valid(one, plan.changes, *changed) || !tried.insert(one.overrides).second) continue;
      wave.push_back(with(plan.changes, one));
      if (wave.size() < kWave) continue;
      try_wave(wave);
      // Only a probe can tell whether a fragile plan has gained.
      const bool has_gained = std::ranges::any_of(std::exchange(wave, {}), [&](const Changes& changes) {
        return !plan.is_fragile() && std::ranges::count(plans_.ranked(), plans_.find(changes)) > 0;
      });
      if (has_gained || tried.size() >= kAdditions) break;
    }
    try_wave(wave);
  }

  void note_what_is_left() {
    const std::vector<const Plan*> chosen = plans_.chosen(true);
    for (std::size_t i = 0; i < inquiries_.size(); ++i) {
      clear_suspect(i);
      if (std::ranges::any_of(chosen, [&](const Plan* plan) { return plans_.share_left(*plan, i) <= kReduced; }))
        continue;
      std::vector<Line>& lines = inquiries_[i].lines;
      for (const Candidate& one : std::span(leads_[i].candidates).first(leads_[i].next))
        if (const std::string why = one.is_adjustment ? reruns_.objection({one.overrides}) : "";
            !why.empty() && (one.group == inquiries_[i].finding.subject || one.group == inquiries_[i].finding.blamed)) {
          lines.push_back({Line::Type::note, fmt::format("untested: {} needs a further change ({})", one.detail, why)});
          break;
        }
      if (cost_of(inquiries_[i].finding) == Cost::late) note_failing_fast(lines);
      lines.push_back(
          {Line::Type::note, chosen.empty() ? why_no_remedy() : "none of the remedies removes a fifth of it"});
    }
  }

  std::string why_no_remedy() const {
    if (!report_.is_cut_short) return "no remedy found that reliably removes a fifth of it";
    if (plans_.all().empty()) return "the search ended before it tried any remedy";
    return fmt::format("the search ended after {}, before it had confirmed a remedy",
                       counted_noun(plans_.all().size(), "change"));
  }

  // A failure ranks below any wait, so a timeout alone is no remedy. It may still be all that a caller can do.
  void note_failing_fast(std::vector<Line>& lines) const {
    const double late = plans_.original().outcome[Cost::late];
    for (const Plan& plan : plans_.all()) {
      const moves::Move* move = plan.changes.front().move;
      const RunOutcome& outcome = plan.effect.outcome;
      if (move == nullptr || move->id != "timeout" || outcome[Cost::failed] == 0 || plan.effect.stuck > 0 ||
          outcome[Cost::late] > kNearlyGone * late)
        continue;
      lines.push_back({Line::Type::note, fmt::format("{} ended the waits, but {}", detail_of(plan.changes),
                                                     cost_text(outcome, Cost::failed))});
      return;
    }
  }

  // The setting that the run suspects is no part of the explanation if changing it does nothing.
  void clear_suspect(std::size_t finding) {
    Inquiry& inquiry = inquiries_[finding];
    const auto is_blamed = [&](const Candidate& one) { return one.is_blamed_by(inquiry.finding); };
    std::vector<Line> useless;
    for (const Plan& plan : plans_.all()) {
      if (plan.loss || plan.changes.size() > kChangesMax || std::ranges::none_of(plan.changes, is_blamed)) continue;
      if (plan.effect.findings[finding].amount < inquiry.amount) return;
      if (plan.changes.size() == 1)
        useless.push_back(
            rerun_line(Line::Type::no_help, detail_of(plan.changes), inquiry, overrides_of(plan.changes), reruns_));
    }
    if (useless.empty()) return;
    std::erase_if(inquiry.lines, [&](const Line& one) { return one.text == suspect_text(inquiry.finding); });
    inquiry.lines.insert(inquiry.lines.end(), useless.begin(), useless.end());
  }

  std::vector<Inquiry>& inquiries_;
  Reruns& reruns_;
  const Request& request_;
  Report& report_;
  Plans plans_;
  moves::Figures figures_;
  std::vector<Lead> leads_;  // one for each inquiry
  std::set<const Plan*> extended_;
  std::size_t confirmations_ = 0, probes_ = 0;
  bool has_extended_fragile_ = false;
};

}  // namespace

void find_remedies(std::vector<Inquiry>& inquiries, Reruns& reruns, const Request& request, Report& report) {
  ORRERY_CHECK(!inquiries.empty() && reruns.result() != nullptr, "a run with a harm");
  RemedySearch(inquiries, reruns, request, report).run();
}

}  // namespace orrery::explain
