#include <algorithm>

#include <fmt/format.h>

#include "run/metrics.h"
#include "study/experiment/analysis/factorial/focus.h"
#include "study/experiment/analysis/wording/sentences.h"

namespace orrery::experiment::wording {

namespace {

// A level must not win by leaving out its failed requests, unless all do.
std::string best_level(const Phrases& say) {
  const std::vector<std::size_t> ranked = best_levels(say.measure, say.levels);
  auto best =
      std::ranges::find_if(ranked, [&](std::size_t one) { return say.levels[one].left_out < kNoticeableShare; });
  if (best == ranked.end()) best = ranked.begin();
  return fmt::format("the {} observed{} is {}, with {}", Phrases::superlative(say.effects.design.better),
                     best == ranked.begin() ? "" : " where few requests fail", say.level_value(*best),
                     say.experiment.levels[*best].label());
}

std::string range_of_levels(const Phrases& say) {
  const std::vector<std::size_t> ranked = ranked_levels(say.levels);
  return fmt::format("it ranges from {} ({}) to {} ({})", say.level_value(ranked.front()),
                     say.experiment.levels[ranked.front()].label(), say.level_value(ranked.back()),
                     say.experiment.levels[ranked.back()].label());
}

// With few seeds, even the largest effect can fail its test. A ranking without it would mislead.
bool is_ranked(const factorial::Term& term) {
  constexpr double kLargeShare = 0.05;
  return term.is_detected() || (term.result == LevelComparison::Result::too_few_runs && term.share >= kLargeShare);
}

Sentences many_factor_sentences(const Phrases& say) {
  std::vector<std::size_t> factors;
  for (const factorial::Term& term : say.effects.terms)
    for (const std::size_t factor : term.factors)
      if (is_ranked(term) && !say.effects.is_negligible(term) && std::ranges::count(factors, factor) == 0)
        factors.push_back(factor);
  if (factors.empty()) return {};
  std::ranges::stable_sort(factors, std::greater(), [&](std::size_t factor) { return say.effects.size(factor); });
  const bool is_confirmed = std::ranges::any_of(factors, [&](std::size_t one) { return say.effects.matters(one); });
  return {fmt::format("{} {} depends most on {}{}; {}.",
                      is_confirmed ? "The" : "Too few runs to confirm any effect; in these runs the", say.subject(),
                      say.influence(factors[0]), factors.size() > 1 ? ", then on " + say.influence(factors[1]) : "",
                      say.effects.design.has_direction ? best_level(say) : range_of_levels(say))};
}

void add_ranking(Sentences& sentences, const Phrases& say) {
  if (std::ranges::none_of(say.effects.terms, &factorial::Term::is_detected)) return;
  std::vector<std::string> ranked, idle, negligible;
  for (const factorial::Term& term : say.effects.terms) {
    if (say.effects.is_negligible(term)) {
      if (term.factors.size() == 1) negligible.push_back(say.term(term));
      continue;
    }
    if (is_ranked(term))
      ranked.push_back(fmt::format("{}{} ({}{}{})", term.factors.size() > 1 ? "the interaction " : "", say.term(term),
                                   percent_text(term.share), ranked.empty() ? " of the variation" : "",
                                   term.is_detected() ? "" : ", unconfirmed"));
    if (term.factors.size() == 1 && !say.effects.matters(term.factors.front())) idle.push_back(say.term(term));
  }
  if (!ranked.empty()) sentences.push_back(fmt::format("Effects by size: {}.", listed(ranked, 6)));
  if (!negligible.empty()) sentences.push_back(fmt::format("The effect of {} is negligible.", listed(negligible)));
  if (!idle.empty())
    sentences.push_back(say.effects.seeds < kEnoughSeeds
                            ? fmt::format("These few seeds confirm no effect of {}.", listed(idle))
                            : fmt::format("No effect was detected for {}.", listed(idle)));
  if (say.effects.levels < say.levels.size() || say.effects.seeds < say.levels.front().total())
    sentences.push_back(fmt::format("This ranking covers {} levels and {} seeds, where every run has a finite value.",
                                    say.effects.levels, say.effects.seeds));
}

// One for each pair of factors other than that of the first sentence, the largest interactions first.
void add_other_reversals(Sentences& sentences, const Phrases& say, const factorial::Breakdown* focus) {
  constexpr std::size_t kDescribed = 2;
  std::size_t found = 0;
  for (const factorial::Term& term : say.effects.terms) {
    if (term.factors.size() != 2) continue;
    std::size_t factor = term.factors[0], by = term.factors[1];
    if (focus == &say.effects.breakdown(factor, by) || focus == &say.effects.breakdown(by, factor)) continue;
    if (say.effects.design.axes[by].role < say.effects.design.axes[factor].role) std::swap(factor, by);
    if (say.effects.breakdown(factor, by).reversals.empty()) std::swap(factor, by);
    if (say.effects.breakdown(factor, by).reversals.empty() || ++found > kDescribed) continue;
    sentences.push_back(fmt::format("The effect of {} reverses with {}. {}", say.factor(factor), say.factor(by),
                                    reversal_sentence(say, factor, by)));
  }
  if (found > kDescribed) sentences.emplace_back("More reversals are in reversals.csv.");
}

}  // namespace

Sentences study_sentences(const Phrases& phrases) {
  const factorial::Effects& effects = phrases.effects;
  const auto is_negligible = [&](std::size_t factor) { return effects.is_negligible(factor); };
  const auto is_small = [&](std::size_t factor) { return effects.main_effect(factor).is_small; };
  // The comparisons between the levels say best that there is nothing to report.
  if (!effects.largest() &&
      (std::ranges::any_of(effects.factors, is_negligible) || std::ranges::all_of(effects.factors, is_small)))
    return {};
  const factorial::Breakdown* focus = focus_of(effects);
  // To compare three or more designs across another factor is to name a leader, which needs a good direction.
  if (focus != nullptr && focus->by && !effects.design.has_direction && effects.matters(focus->factor) &&
      effects.design.axes[focus->factor].order.size() > 2)
    focus = nullptr;
  Sentences sentences;
  if (focus == nullptr)
    sentences = many_factor_sentences(phrases);
  else if (focus->by)
    sentences = two_factor_sentences(phrases, focus->factor, *focus->by);
  else
    sentences = one_factor_sentences(phrases, *focus);
  if (!sentences.empty() && effects.factors.size() > 1) {
    add_other_reversals(sentences, phrases, focus);
    add_ranking(sentences, phrases);
  }
  std::erase(sentences, "");
  return sentences;
}

}  // namespace orrery::experiment::wording
