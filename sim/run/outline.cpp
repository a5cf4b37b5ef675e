#include "run/outline.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/text/percent.h"
#include "patterns/registry.h"
#include "run/expectation_text.h"
#include "run/expectations.h"
#include "run/findings/text.h"
#include "run/phases.h"
#include "run/text_table.h"
#include "scenario/expectations/warm_up.h"

namespace orrery {

namespace {

bool is_one_topic(const Expectation& a, const Expectation& b) {
  return a.subject == b.subject && a.statistic == b.statistic && a.of == b.of;
}

// The metrics that the scenarios expect something of, each once, in the order of the file.
std::vector<Expectation> expected_figures(std::span<const Scenario> scenarios) {
  std::vector<Expectation> figures;
  for (const Scenario& scenario : scenarios)
    for (const Expectation& expectation : scenario.expectations) {
      const auto is_same = [&](const Expectation& known) {
        return is_one_topic(known, expectation) && known.during == expectation.during;
      };
      if (expectation.kind == ExpectationKind::metric && std::none_of(figures.begin(), figures.end(), is_same))
        figures.push_back(expectation);
    }
  std::stable_sort(figures.begin(), figures.end(),
                   [](const Expectation& a, const Expectation& b) { return a.line < b.line; });
  return figures;
}

// The scenario's own sentence. Nothing where a variant that it names is not among the scenarios.
std::optional<Sentence> own_sentence(std::span<const Scenario> scenarios) {
  Sentence sentence = scenarios.front().result;
  for (const Scenario& scenario : scenarios)
    if (scenario.result.texts.empty()) return std::nullopt;
  for (std::size_t i = 0; i < sentence.figures.size(); ++i) {
    Expectation& figure = sentence.figures[i];
    if (figure.variant.empty()) continue;
    const auto its = std::find_if(scenarios.begin(), scenarios.end(),
                                  [&](const Scenario& scenario) { return scenario.variant == figure.variant; });
    if (its == scenarios.end()) return std::nullopt;
    figure = its->result.figures[i];
  }
  return sentence;
}

std::string claim_in_words(Expectation figure, const FaultNames& faults) {
  std::replace(figure.subject.begin(), figure.subject.end(), '_', ' ');
  figure.warm_up = {};  // it can differ between variants
  return faults.claim(claim_text(figure));
}

// Figures without any claim: "Lost messages of mailer: 31 (before) and 0 (after); lag of mailer: 2 (after)."
Sentence figures_only(const std::vector<Expectation>& figures, bool names_variants, const FaultNames& faults) {
  if (figures.empty()) return {};
  const auto continues = [&](std::size_t i) {
    return i > 0 && i < figures.size() && claim_in_words(figures[i], faults) == claim_in_words(figures[i - 1], faults);
  };
  Sentence sentence{{""}, figures};
  for (std::size_t i = 0; i < figures.size(); ++i) {
    if (continues(i))
      sentence.texts.back() += continues(i + 1) ? ", " : " and ";
    else
      sentence.texts.back() += fmt::format("{}{}: ", i == 0 ? "" : "; ", claim_in_words(figures[i], faults));
    sentence.texts.push_back(names_variants ? fmt::format(" ({})", figures[i].variant) : "");
  }
  sentence.texts.back() += ".";
  return sentence;
}

// The figures of a variant that runs alone, from a sentence about several. Nothing if the sentence has none of them.
std::optional<Sentence> variant_sentence(const Scenario& scenario) {
  std::vector<Expectation> figures = scenario.result.figures;
  std::erase_if(figures, [&](const Expectation& figure) { return figure.variant != scenario.variant; });
  if (figures.empty()) return std::nullopt;
  return figures_only(figures, false, FaultNames({&scenario, 1}));
}

// A sentence about the period after one fault says nothing of the harm that another fault does beyond that period.
bool omits_harm(const Sentence& sentence, const RunResult& result) {
  std::set<std::string> named;
  Instant covered;
  for (const Expectation& figure : sentence.figures) {
    if (!figure.variant.empty() && figure.variant != result.variant) continue;
    if (!figure.during || !figure.during->end.fault.empty()) return false;
    if (!figure.during->begin.fault.empty()) named.insert(figure.during->begin.fault);
    covered = std::max(covered, Instant::at(figure.during->end.offset));
  }
  return !named.empty() && std::ranges::any_of(result.findings, [&](const RunFinding& one) {
    return is_notable(one) && !one.episodes.empty() && one.episodes.back().last > covered &&
           std::ranges::any_of(one.faults, [&](const std::string& fault) { return !named.contains(fault); });
  });
}

// The author's prose describes the scenario as written, and only its expectations vouch for it. A user who overrides
// `result` has written the sentence for the changed run.
bool supports_claims(const Sentence& sentence, const RunResult& result) {
  const bool is_as_written =
      result.overrides.empty() || std::any_of(result.overrides.begin(), result.overrides.end(),
                                              [](const auto& set) { return set.first == "result"; });
  return has_words(sentence) && is_as_written && result.end >= result.planned_end && passes(verdict_of(result)) &&
         !omits_harm(sentence, result);
}

bool supports_claims(const Sentence& sentence, std::span<const RunResult> results) {
  return std::ranges::all_of(results, [&](const RunResult& one) { return supports_claims(sentence, one); });
}

// "Success rate of browser from 12 s to 30 s: 2% (without-breaker) and 100% (with-breaker)."
Sentence general_sentence(std::span<const Scenario> scenarios, const std::vector<Expectation>& expected) {
  if (expected.empty()) return {};
  // What is expected of one variant tells it from the others.
  const auto telling =
      std::find_if(expected.begin(), expected.end(), [](const Expectation& figure) { return !figure.variant.empty(); });
  std::vector<Expectation> figures(scenarios.size(), telling == expected.end() ? expected.front() : *telling);
  for (std::size_t i = 0; i < scenarios.size(); ++i) figures[i].variant = scenarios[i].variant;
  return figures_only(figures, scenarios.size() > 1, FaultNames(scenarios));
}

// With at most so many decimals, and no 0 at the end of them.
std::string short_number(double number, int decimals) {
  std::string text = fmt::format("{:.{}f}", number, decimals);
  if (decimals > 0) text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string told_figure(const MetricFinding& metric, std::string_view text_after) {
  const MetricUnit unit = unit_of(metric);
  const bool is_share = unit == MetricUnit::percent && text_after.starts_with(" of ");
  if (is_share && *metric.figure == 1) return "all";
  if (is_share && *metric.figure == 0) return "none";
  if (metric.left_out > 0)
    return fmt::format("{} ({})", spoken_figure(unit, *metric.figure), left_out_text(metric.left_out));
  return std::isinf(*metric.figure) ? std::string(kNever) : spoken_figure(unit, *metric.figure);
}

// "success rate of browser"
std::string in_words(const MetricFinding& metric) {
  MetricFinding spaced = metric;
  std::replace(spaced.name.begin(), spaced.name.end(), '_', ' ');
  return name_text(spaced);
}

std::string completed(const Sentence& sentence, std::span<const RunResult> results) {
  std::string text = sentence.texts.front();
  for (std::size_t i = 0; i < sentence.figures.size(); ++i) {
    const auto result = std::find_if(results.begin(), results.end(), [&](const RunResult& candidate) {
      return results.size() == 1 || candidate.variant == sentence.figures[i].variant;
    });
    ORRERY_CHECK(result != results.end() && i < result->told.size(), "a run of every variant that a sentence names");
    const MetricFinding& metric = result->told[i];
    if (!metric.figure && result->end < result->planned_end)
      return fmt::format("The run ended too early to measure the {}.", in_words(metric));
    if (!metric.figure) return fmt::format("Nothing was measured for the {}.", in_words(metric));
    text += told_figure(metric, sentence.texts[i + 1]) + sentence.texts[i + 1];
  }
  // A figure may begin the sentence.
  if (text.front() >= 'a' && text.front() <= 'z') text.front() = static_cast<char>(text.front() - 'a' + 'A');
  return text;
}

}  // namespace

std::string spoken_figure(MetricUnit unit, double figure) {
  switch (unit) {
    case MetricUnit::percent: {
      const double percent = 100 * figure;
      if (percent > 0 && percent < 0.01) return "less than 0.01%";
      return trimmed_percent(figure, percent < 1 ? 2 : percent < 10 || percent > 99 ? 1 : 0);
    }
    case MetricUnit::rate: return short_number(figure, figure < 10 ? 1 : 0) + " per second";
    case MetricUnit::ratio: return short_number(figure, 2);
    default: return figure_text(unit, figure);
  }
}

bool has_words(const Sentence& sentence) {
  return std::ranges::any_of(
      sentence.texts, [](const std::string& text) { return text.find_first_not_of(" ,;.\n") != std::string::npos; });
}

std::string findings_instead_of(const Sentence& written, const RunResult& result) {
  const bool is_news = written.texts.empty() || verdict_of(result) == Verdict::failed ||
                       (!supports_claims(written, result) && std::ranges::any_of(result.findings, is_notable));
  return is_news ? summary_text(result.findings) : "";
}

Outline outline_of(std::span<const Scenario> scenarios) {
  ORRERY_CHECK(!scenarios.empty(), "a scenario to be told of");
  const std::vector<Expectation> expected = expected_figures(scenarios);
  Outline outline;
  outline.faults = FaultNames(scenarios);
  std::optional<Sentence> own = own_sentence(scenarios);
  if (!own && scenarios.size() == 1) own = variant_sentence(scenarios.front());
  outline.sentence = own.value_or(general_sentence(scenarios, expected));
  std::vector<Expectation> asked = outline.sentence.figures;
  asked.insert(asked.end(), expected.begin(), expected.end());
  for (const Expectation& figure : asked)
    if (std::none_of(outline.topics.begin(), outline.topics.end(),
                     [&](const Expectation& known) { return is_one_topic(known, figure); }))
      outline.topics.push_back(figure);
  return outline;
}

// Variants with the same figures share a line. The sentences after the last figure hold for all, and stand once.
static std::string variants_sentences(Sentence sentence, std::span<const RunResult> results) {
  std::string shared;
  if (const std::size_t stop = sentence.texts.back().find(". "); stop != std::string::npos) {
    shared = "\n" + sentence.texts.back().substr(stop + 2);
    sentence.texts.back().resize(stop + 1);
  }
  std::vector<std::pair<std::string, std::string>> lines;  // the variants and their text
  for (const RunResult& result : results) {
    const std::string own = completed(sentence, {&result, 1});
    const auto same = std::ranges::find(lines, own, [](const auto& line) { return line.second; });
    if (same == lines.end())
      lines.emplace_back(result.variant, own);
    else
      same->first += ", " + result.variant;
  }
  std::string text;
  for (const auto& [variants, own] : lines) text += fmt::format("{}{}: {}", text.empty() ? "" : "\n", variants, own);
  return text + shared;
}

std::string sentence_text(const Sentence& written, std::span<const RunResult> results, bool other_checks_held,
                          const FaultNames& faults) {
  const bool names_variants = std::any_of(written.figures.begin(), written.figures.end(),
                                          [](const Expectation& figure) { return !figure.variant.empty(); });
  const Sentence sentence = other_checks_held && supports_claims(written, results)
                                ? written
                                : figures_only(written.figures, names_variants && results.size() > 1, faults);
  if (sentence.texts.empty()) return {};
  if (names_variants || results.size() == 1 || sentence.figures.empty()) return completed(sentence, results);
  return variants_sentences(sentence, results);
}

std::string joined_sentence_text(const Sentence& sentence, std::span<const RunResult> alone) {
  if (!supports_claims(sentence, alone)) return {};
  RunResult joined;
  std::map<std::string, std::size_t> taken;  // figures, by variant
  for (const Expectation& figure : sentence.figures) {
    const auto its = std::ranges::find(alone, figure.variant, &RunResult::variant);
    const std::size_t place = taken[figure.variant]++;
    if (its == alone.end() || place >= its->told.size() || !its->told[place].figure) return {};
    joined.told.push_back(its->told[place]);
  }
  return taken.size() > 1 ? completed(sentence, {&joined, 1}) : "";
}

OutlineQueries::Asked OutlineQueries::ask(const Scenario& scenario, const Expectation& figure, const Window& window) {
  queries_.push_back(query_of(scenario, figure, window));
  return {{figure.subject, figure.statistic, figure.of ? figure.of->text() : "", {}}, queries_.size() - 1};
}

OutlineQueries::OutlineQueries(const Scenario& scenario, const Outline& outline, const FaultTimes& times) {
  const auto instant_of = [&](const InstantExpression& expression) { return times.resolve(expression); };
  for (Expectation figure : outline.sentence.figures) {
    const bool is_ours = figure.variant.empty() || figure.variant == scenario.variant;
    // The outline may have been read from a variant with another warm-up.
    if (is_ours) figure.warm_up = warm_up_of(*find_metric(figure.subject), scenario.warm_up);
    told_.push_back(is_ours ? ask(scenario, figure, window_of(figure, instant_of))
                            : Asked{{figure.subject, "", "", {}}, {}});
  }
  for (const std::size_t figure : outline.histograms) told_[figure].keeps_buckets = true;
  for (const std::size_t figure : outline.bounded)
    if (const auto query = told_[figure].query) queries_[*query].is_bounded = true;
  const auto is_final = [](const Expectation& topic) {
    const Metric* metric = find_metric(topic.subject);
    return metric != nullptr && metric->is_final;
  };
  std::vector<Phase> phases = main_phases_of(scenario, times);
  // How things stand at the end is no figure of one phase.
  const bool has_whole = phases.size() > 1 && std::ranges::any_of(outline.topics, is_final);
  if (has_whole) phases.push_back({std::string(kWholeRun), {{}, phases.back().window.end}});
  for (const Phase& phase : phases) {
    AskedPhase& asked = phases_.emplace_back();
    asked.phase = {phase.name, phase.window.begin, phase.window.end, {}};
    const bool is_whole = &phase == &phases.back();
    for (const Expectation& topic : outline.topics) {
      asked.topics.push_back(ask(scenario, topic, phase.window));
      if (has_whole && is_whole != is_final(topic)) asked.topics.back().query.reset();
    }
  }
}

void OutlineQueries::report(RunResult& result, const Metrics& metrics, std::size_t first_query) const {
  const auto find = [&](const Asked& asked) {
    MetricFinding found = asked.what;
    if (asked.query) found.figure = metrics.figure(first_query + *asked.query);
    if (asked.query) found.left_out = metrics.left_out(first_query + *asked.query);
    if (asked.query) found.range = metrics.range(first_query + *asked.query);
    if (asked.query && queries_[*asked.query].metric->omits_failures)
      found.range_with_failures = metrics.range_with_failures(first_query + *asked.query);
    if (asked.keeps_buckets && found.figure) found.buckets = metrics.histogram(first_query + *asked.query).buckets();
    return found;
  };
  RunInfo planned;
  planned.end = result.planned_end;
  for (const Asked& asked : told_) {
    result.told.push_back(find(asked));
    if (asked.query && !is_covered(queries_[*asked.query].window, planned, result.end))
      result.told.back().figure.reset();
  }
  for (const AskedPhase& asked : phases_) {
    if (asked.phase.begin >= result.end) break;
    PhaseFinding& found = result.topics.emplace_back(asked.phase);
    found.end = std::min(found.end, result.end);
    for (const Asked& topic : asked.topics) found.metrics.push_back(find(topic));
  }
}

}  // namespace orrery
