// Tries the candidates at the report's seed, then pairs of the best, and repeats those that help at further seeds.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "explain/candidates.h"
#include "findings/text.h"
#include "kit/captions.h"
#include "patterns/registry.h"

namespace orrery::explain {

namespace {

constexpr std::size_t kRemediesShown = 3, kPairsMax = 5;
constexpr std::uint64_t kSeeds = 3;
constexpr double kWorse = 1.1;  // a harm that grows by less counts as unchanged

// The harms that a change adds or worsens.
struct Price {
  std::vector<std::string> texts;
  Harm worst = Harm::none;

  void add(Harm harm, const std::string& text, const std::string& before = {}) {
    texts.push_back(before.empty() ? text : fmt::format("{}; before: {}", text, before));
    worst = std::min(worst, harm);
  }
};

Price price_of(const RunResult& changed, const Reruns& reruns) {
  const RunResult& original = *reruns.result();
  constexpr double kSlower = 1.5;
  Price price;
  for (const RunFinding& part : changed.findings) {
    if (part.part > 1) continue;
    const RunFinding found = whole_harm(part, changed.findings), known = whole_harm(part, original.findings);
    if (!is_notable(found) && found.kind != Harm::missed_expectation && found.evidence != "fallback_rate") continue;
    // A peak has no date, and can be that of the start-up, which a run that loses events does not report.
    if (known.amount == 0 && found.evidence == "max_queue_length") continue;
    // Requests that used to fail after a wait may now only wait.
    if (known.amount == 0 || (found.kind == Harm::overdue_requests && known.is_minor))
      price.add(found.kind, (found.amount <= known.amount ? "still " : "") + harm_text(found),
                known.amount > 0 ? amount_text(known) : "");
    else if (found.amount > (found.kind < Harm::failed_requests ? 1 : kWorse) * known.amount)
      price.add(found.kind, harm_text(found), amount_text(known));
  }
  // A client that is slow throughout has no overdue requests.
  for (std::size_t i = reruns.gauge_count(); i < changed.told.size(); ++i) {
    const MetricFinding& told = changed.told[i];
    const Metric& metric = *find_metric(told.name);
    const double now = told.figure.value_or(0), before = original.told[i].figure.value_or(0);
    const bool is_latency = metric.unit == MetricUnit::duration;
    if (before > 0 && (is_latency ? now > kSlower * before : now * kWorse < before))
      price.add(is_latency ? Harm::high_latency : Harm::failed_requests,
                fmt::format("the {} of {} is {}", is_latency ? "p99 latency of the successful requests" : "throughput",
                            told.of, short_figure(metric.unit, now)),
                short_figure(metric.unit, before));
  }
  for (const std::string& caveat : changed.unmodelled)
    if (std::ranges::count(original.unmodelled, caveat) == 0) price.add(Harm::mechanism, caveat);
  if (verdict_of(changed) == Verdict::undecided && verdict_of(original) != Verdict::undecided)
    price.add(Harm::missed_expectation, "the run's verdict is undecided");
  return price;
}

class RemedySearch {
 public:
  RemedySearch(Inquiry& inquiry, const Reruns& reruns)
      : inquiry_(inquiry), reruns_(reruns), candidates_(candidates_for(inquiry, reruns)) {
    std::erase_if(candidates_, [](const Candidate& one) { return one.is_defect; });
  }

  // These four give the trials of one round each.
  std::vector<Trial> near_focus() { return up_to(Candidate::Promise::before_focus); }
  std::vector<Trial> elsewhere() {
    const bool is_solved = !best(1).empty() && (inquiry_.gauge || share_with(best(1)[0]) <= kNearlyGone);
    return inquiry_.is_secondary || is_solved ? std::vector<Trial>() : up_to(Candidate::Promise::elsewhere);
  }

  std::vector<Trial> pairs() {
    std::vector<Candidate> helpful = best(kPairsMax + 1);
    // A guarantee about data often takes two settings, of which neither helps alone.
    for (const Candidate& one : candidates_)
      if (is_of_data(inquiry_.finding.kind) && helpful.size() <= kPairsMax &&
          one.promise <= Candidate::Promise::at_focus && reruns_.result({one.overrides}) != nullptr &&
          std::ranges::count(helpful, one.text, &Candidate::text) == 0)
        helpful.push_back(one);
    std::vector<Trial> trials;
    for (std::size_t i = 1; i < helpful.size() && share_with(helpful[0]) > kNearlyGone; ++i) {
      const auto &first = helpful[0].overrides[0], &second = helpful[i].overrides[0];
      if (first.first.starts_with(second.first) || second.first.starts_with(first.first)) continue;
      Overrides both = helpful[0].overrides;
      both.insert(both.end(), helpful[i].overrides.begin(), helpful[i].overrides.end());
      candidates_.push_back({helpful[i].promise, both, helpful[0].text + ", and " + helpful[i].text});
      candidates_.back().bar = share_with(helpful[0]);
      trials.push_back({both});
    }
    return trials;
  }

  std::vector<Trial> other_seeds() {
    std::vector<Trial> trials;
    for (const Candidate& candidate : best(kRemediesShown))
      for (std::uint64_t offset = 1; offset < kSeeds; ++offset)
        trials.insert(trials.end(), {Trial{{}, offset}, Trial{candidate.overrides, offset}});
    return trials;
  }

  void conclude() {
    std::vector<Line>& lines = inquiry_.lines;
    for (const Candidate& candidate : best(kRemediesShown))
      if (Line line = remedy_line(candidate); line.type == Line::Type::helps) {
        // After a complete remedy without a price, one with a price is of no interest.
        const auto is_free = [](const Line& one) {
          return one.type == Line::Type::helps && one.amount == 0 && one.adds.empty();
        };
        for (const std::string& caveat : reruns_.result({candidate.overrides})->unmodelled)
          if (std::ranges::any_of(lines, [&](const Line& one) { return std::ranges::count(one.adds, caveat) > 0; }))
            std::ranges::replace(line.adds, caveat, "the same caveat of the model as above");
        if (line.adds.empty() || std::ranges::none_of(lines, is_free)) lines.push_back(std::move(line));
        if (inquiry_.is_secondary) break;
      }
    std::size_t tried = 0;
    for (const Candidate& candidate : candidates_) {
      const RunResult* result = reruns_.result({candidate.overrides});
      tried += result != nullptr ? 1 : 0;
      // Only the failure of the setting that the run suspects is news.
      if (result != nullptr && candidate.promise == Candidate::Promise::blamed &&
          amount_in(inquiry_, result) >= inquiry_.amount)
        lines.push_back(rerun_line(Line::Type::no_help, candidate.text, inquiry_, candidate.overrides, reruns_));
    }
    // A suspect that every rerun has cleared is no part of the explanation.
    const auto is_guilty = [&](const Candidate& one) {
      return one.promise == Candidate::Promise::blamed && share_with(one) < 1;
    };
    if (std::ranges::count(lines, Line::Type::no_help, &Line::type) > 0 && std::ranges::none_of(candidates_, is_guilty))
      std::erase_if(lines, [&](const Line& one) { return one.text == suspect_text(inquiry_.finding); });
    if (std::ranges::count(lines, Line::Type::helps, &Line::type) > 0) return;
    for (Candidate& unreliable : best(1)) {
      unreliable.text.insert(0, "unreliable: ");
      lines.emplace_back(remedy_line(unreliable)).type = Line::Type::note;
    }
    note_untested();
    lines.push_back({Line::Type::note,
                     tried == 0 ? "no remedy found; no setting was tried"
                                : fmt::format("no remedy found that reliably removes a fifth of it, in {} change{}",
                                              tried, tried == 1 ? "" : "s")});
  }

 private:
  // The first promising change that conflicts with another setting.
  void note_untested() {
    for (const Candidate& one : candidates_) {
      if (!one.is_adjustment || one.promise > Candidate::Promise::at_focus) continue;
      if (const std::string objection = reruns_.objection({one.overrides}); !objection.empty())
        return inquiry_.lines.push_back(
            {Line::Type::note, fmt::format("untested: {} needs a further change ({})", one.text, objection)});
    }
  }

  std::vector<Trial> up_to(Candidate::Promise promise) const {
    std::vector<Trial> trials;
    for (const Candidate& candidate : candidates_)
      if (candidate.promise <= promise) trials.push_back({candidate.overrides});
    return trials;
  }

  // How much of the harm remains. A slow request that fails instead is no better off.
  double share_with(const Candidate& candidate) const {
    const RunFinding& finding = inquiry_.finding;
    const RunResult* result = reruns_.result({candidate.overrides});
    if (result == nullptr) return 1;
    const RunFinding failures{.kind = Harm::failed_requests,
                              .subject = finding.subject,
                              .evidence = "success_rate",
                              .from = finding.from,
                              .until = finding.until};
    const double added =
        requests_in_period(failures, result->findings) - requests_in_period(failures, reruns_.result()->findings);
    const bool can_fail = finding.counts_requests() && (finding.kind != Harm::failed_requests || finding.is_declined);
    return amount_in(inquiry_, result) / inquiry_.amount + (can_fail ? std::max(0.0, added) / finding.amount : 0);
  }

  // Those that help. A change that adds a harm at least as severe comes last; a pair must beat its first half.
  std::vector<Candidate> best(std::size_t count) const {
    std::vector<Candidate> helpful;
    for (const Candidate& one : candidates_) {
      if (share_with(one) <= kReduced * one.bar) helpful.push_back(one);
    }
    std::ranges::stable_sort(helpful, {}, [&](const Candidate& one) {
      const Price price = price_of(*reruns_.result({one.overrides}), reruns_);
      return std::tuple(price.worst <= inquiry_.finding.kind, std::ceil(share_with(one) / kNearlyGone),
                        one.promise != Candidate::Promise::blamed, price.texts.size());
    });
    helpful.resize(std::min(helpful.size(), count));
    return helpful;
  }

  Line remedy_line(const Candidate& candidate) const {
    int harmed = 0, helped = 0, worsened = 0;
    for (std::uint64_t offset = 0; offset < kSeeds; ++offset) {
      const RunResult *before = reruns_.result({{}, offset}), *after = reruns_.result({candidate.overrides, offset});
      if (before == nullptr || after == nullptr || amount_in(inquiry_, before) == 0) continue;
      ++harmed;
      worsened += kReduced * amount_in(inquiry_, after) > amount_in(inquiry_, before) ? 1 : 0;
      helped += amount_in(inquiry_, after) <= kReduced * amount_in(inquiry_, before) ? 1 : 0;
    }
    Line line = rerun_line(2 * helped > harmed && worsened == 0 ? Line::Type::helps : Line::Type::no_help,
                           candidate.text, inquiry_, candidate.overrides, reruns_);
    line.text +=
        harmed == 1 ? " (not confirmed at another seed)" : fmt::format(" (better at {} of {} seeds)", helped, harmed);
    const RunResult& changed = *reruns_.result({candidate.overrides});
    line.adds = price_of(changed, reruns_).texts;
    // "None failed" is about one client.
    for (const RunFinding& other : changed.findings)
      if (const RunFinding rest = whole_harm(other, changed.findings);
          line.amount == 0 && other.kind == inquiry_.finding.kind && other.subject != inquiry_.finding.subject &&
          other.counts_requests() && other.part <= 1 && is_notable(other) &&
          rest.amount <= kWorse * whole_harm(other, reruns_.result()->findings).amount)
        line.adds.push_back("still " + harm_text(rest));
    return line;
  }

  Inquiry& inquiry_;
  const Reruns& reruns_;
  std::vector<Candidate> candidates_;
};

}  // namespace

void find_remedies(std::vector<Inquiry>& inquiries, Reruns& reruns) {
  std::vector<RemedySearch> searches;
  searches.reserve(inquiries.size());
  for (Inquiry& inquiry : inquiries) searches.emplace_back(inquiry, reruns);
  const std::size_t for_seeds =
      std::min<std::size_t>(reruns.runs_left() / 3, (kSeeds - 1) * (kRemediesShown * searches.size() + 1));
  for (const auto round :
       {&RemedySearch::near_focus, &RemedySearch::elsewhere, &RemedySearch::pairs, &RemedySearch::other_seeds}) {
    // The findings take turns, so that the limit leaves none without its most promising trials.
    std::multimap<std::size_t, Trial> turns;
    for (RemedySearch& search : searches)
      for (std::size_t turn = 0; Trial & trial : (search.*round)()) turns.emplace(turn++, std::move(trial));
    std::vector<Trial> trials;
    trials.reserve(turns.size());
    for (auto& [turn, trial] : turns) trials.push_back(std::move(trial));
    reruns.run(trials, round == &RemedySearch::other_seeds ? 0 : for_seeds);
  }
  for (RemedySearch& search : searches) search.conclude();
}

}  // namespace orrery::explain
