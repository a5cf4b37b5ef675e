#include "run/report_end.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "parts/kit/story_clock.h"
#include "run/comparisons.h"
#include "run/expectation_text.h"
#include "run/findings/text.h"
#include "run/idle_faults.h"
#include "run/report_data.h"
#include "run/report_phases.h"
#include "run/text_table.h"

namespace orrery {

namespace {

constexpr std::size_t kVerdictColumn = 2;
constexpr std::size_t kJudgedColumn = kVerdictColumn + 11;
constexpr std::size_t kTopicLines = 11;        // a few figures, not all that there are
constexpr std::size_t kJudgedLinesLeast = 10;  // before the figures may take the rest
constexpr std::size_t kHeldLines = 5;          // if those that held need more, they are only counted
constexpr std::size_t kFindingLines = 10;      // no further finding begins after so many
constexpr std::size_t kVariantsInFull = 2;     // with more, each has room for one finding

std::size_t line_count(std::string_view text) {
  return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n'));
}

// A line below "Expected".
struct Judged {
  int line;  // in the scenario file; behind all of them: what it does not name
  Verdict verdict;
  std::string claim;
  std::vector<std::string> variants;  // in which it was judged so
  std::vector<std::string> figures;   // of each
  bool is_detail = false;  // of an expectation in another row

  std::string text(std::size_t variant_count) const;
};

std::string Judged::text(std::size_t variant_count) const {
  if (std::ranges::count(figures, figures.front()) == std::ssize(figures))
    return fmt::format("{}{}: {}", claim,
                       variants.size() == variant_count ? "" : fmt::format(", {}", fmt::join(variants, " and ")),
                       figures.front());
  std::string text = claim;
  for (std::size_t i = 0; i < figures.size(); ++i)
    text += fmt::format("{} {}: {}", i == 0 ? "," : ";", variants[i], figures[i]);
  return text;
}

// What was expected and what came of it: first what failed, then what is undecided, each in the order of the file.
std::vector<Judged> judged(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons) {
  constexpr int kLast = 1 << 30;
  std::vector<Judged> rows;
  const auto add = [&](const std::string& variant, int line, Verdict verdict, const std::string& claim,
                       const std::string& figure) {
    auto row = std::find_if(rows.begin(), rows.end(), [&](const Judged& known) {
      return known.claim == claim && known.verdict == verdict && known.line == line &&
             std::ranges::count(known.variants, variant) == 0;
    });
    if (row == rows.end()) row = rows.insert(row, {line, verdict, claim, {}, {}});
    row->variants.push_back(variant);
    row->figures.push_back(figure);
    return row;
  };
  for (const RunResult& result : results)
    for (const Check& check : checks_of(result))
      if (const bool is_written = check.subject == Check::Subject::expectation; is_written || !passes(check.verdict))
        add(result.variant, is_written ? check.line : kLast, check.verdict, check.name, check.figure)->is_detail =
            check.is_detail;
  for (const ExpectationFinding& found : comparisons)
    rows.push_back({found.line,
                    found.finding.verdict,
                    found.claim,
                    std::vector<std::string>(results.size()),
                    {found.finding.figure}});
  const auto weight = [](Verdict verdict) {
    return verdict == Verdict::failed ? 0 : verdict == Verdict::undecided ? 1 : 2;
  };
  std::stable_sort(rows.begin(), rows.end(), [&](const Judged& a, const Judged& b) {
    return std::pair(weight(a.verdict), a.line) < std::pair(weight(b.verdict), b.line);
  });
  return rows;
}

std::string judged_line(const Judged& row, std::size_t variant_count, const Paint& paint, const Page& page) {
  return fmt::format("  {} {}\n", paint.verdict(row.verdict, padded(verdict_text(row.verdict), 10)),
                     hanging(row.text(variant_count), kJudgedColumn, page));
}

std::string judged_text(const std::vector<Judged>& rows, std::size_t variant_count, std::size_t lines_max,
                        const Paint& paint, const Page& page) {
  if (rows.empty()) return {};
  std::size_t held_lines = 0;
  for (const Judged& row : rows)
    if (passes(row.verdict)) held_lines += line_count(judged_line(row, variant_count, paint, page));
  if (held_lines > kHeldLines && passes(rows.front().verdict))
    return fmt::format("Expected     {} held; --metrics lists them\n", rows.size());
  std::string text = paint.bold("Expected") + "\n";
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::string line = judged_line(rows[i], variant_count, paint, page);
    const bool is_last = i + 1 == rows.size();
    const bool all_held = passes(rows[i].verdict);
    if (line_count(text) + line_count(line) + (is_last ? 1 : 2) > lines_max || (all_held && held_lines > kHeldLines))
      return text + fmt::format("  {} more{}; --metrics lists them\n\n", rows.size() - i, all_held ? " that held" : "");
    text += line;
  }
  return text + "\n";
}

// For those who do not see the story.
std::string warnings_text(std::span<const RunResult> results, const Paint& paint, const Page& page) {
  constexpr std::size_t kShown = 5;
  std::string text;
  std::size_t count = 0;
  for (const RunResult& result : results)
    for (const StoryLine& line : result.story) {
      if (!line.is_warning || ++count > kShown) continue;
      const std::string what =
          fmt::format("at {}{}: {}{}", kTurnClock.text(line.time), results.size() > 1 ? ", " + result.variant : "",
                      line.who == "fault" ? "" : line.who + " ", line.text);
      text += fmt::format("  {} {}\n", paint.verdict(Verdict::undecided, padded("warning", 10)),
                          hanging(what, kJudgedColumn, page));
    }
  return count > kShown ? text + fmt::format("  {} more warnings; the story lists them\n", count - kShown) : text;
}

Finding overall_finding(std::vector<Judged> rows, std::span<const RunResult> results) {
  const Verdict verdict = combined(verdict_of(results, {}), rows.empty() ? Verdict::unchecked : rows.front().verdict);
  if (passes(verdict)) return {verdict, held_text(results)};
  std::erase_if(rows, [](const Judged& row) { return row.is_detail; });
  const auto count = std::ranges::count(rows, verdict, &Judged::verdict);
  return {verdict, fmt::format("{}: {} of {}", verdict_text(verdict), count, rows.size())};
}

std::string verdict_line(const std::vector<Judged>& rows, std::span<const RunResult> results, const Paint& paint,
                         const Page& page) {
  const auto [verdict, text, numbers] = overall_finding(rows, results);
  // An outage is never green, even if it was expected.
  const bool hides_harm = verdict == Verdict::held && std::ranges::any_of(results, [](const RunResult& one) {
    return std::ranges::any_of(one.findings, is_notable);
  });
  const std::string words = hanging(text, 13, page);
  return unmodelled_text(results, page) + accept_text(HarmNames(results), paint, page) +
         fmt::format("{}  {}\n", padded("Verdict", 11), hides_harm ? words : paint.verdict(verdict, words));
}

std::string fingerprint_line(std::span<const RunResult> results, const Page& page) {
  const RunResult& first = results.front();
  std::string run = fmt::format("seed {}", first.seed);
  if (results.size() == 1) run += fmt::format(", {} records", first.records);
  for (const auto& [path, value] : first.overrides) run += fmt::format(", {}={}", path, value);
  if (first.end < first.planned_end) run += fmt::format(", until {}", exact_text(first.end.since_start()));
  std::string prints;
  for (const RunResult& result : results)
    prints += results.size() == 1 ? result.fingerprint
                                  : fmt::format("{}{} {}", prints.empty() ? "" : ", ", result.variant,
                                                result.fingerprint.substr(0, 16));
  return fmt::format("{}  {}\n", padded("Fingerprint", 11),
                     hanging(fmt::format("{}  ({})", prints, run), 13, {page.width, true}));
}

// The headline, and below it the mechanism and the first case of any damage.
std::vector<std::string> finding_sentences(const RunFinding& finding, bool tells_why, bool tells_case) {
  std::vector<std::string> sentences{headline_text(finding)};
  if (tells_why && !finding.why.empty()) sentences.push_back(finding.why);
  if (tells_case && finding.kind < Harm::failed_requests && finding.record != RecordId{}) {
    const bool is_in_why = finding.kind == Harm::violation || (finding.mechanism.empty() && finding.risk.empty());
    if (!finding.example.empty() && !is_in_why) sentences.push_back(fmt::format("The first case: {}.", finding.example));
    sentences.back() += fmt::format(" (orrery why RUN {})", number(finding.record));
  }
  return sentences;
}

}  // namespace

// The line is never wrapped, so that it can be copied.
std::string accept_text(const HarmNames& harms, const Paint& paint, const Page& page) {
  const std::string line = harms.accept_line();
  if (line.empty()) return {};
  return fmt::format("{}  {}\n{:13}{}\n", paint.bold(padded("Harm", 11)), hanging(kAcceptHint, 13, page), "", line);
}

bool expects_nothing(const RunResult& result) {
  return result.compared.empty() && std::ranges::all_of(result.expectations, [](const ExpectationFinding& one) {
           return one.finding.verdict == Verdict::unchecked;
         });
}

std::string findings_block(std::span<const RunResult> results, bool lists_all, const Paint& paint, const Page& page) {
  struct Row {
    std::size_t place;  // in its run, so that each variant's worst finding comes before any second one
    std::vector<std::string> sentences;
    std::vector<std::string_view> variants = {};
  };
  std::vector<Row> rows;
  for (const RunResult& result : results)
    for (std::size_t place = 0; place < result.findings.size(); ++place) {
      const RunFinding& finding = result.findings[place];
      const bool is_news = is_absorbed(finding) && results.size() == 1 && finding.basis != RunFinding::Basis::background;
      if (finding.kind == Harm::missed_expectation || !(lists_all || is_notable(finding) || is_news)) continue;
      const bool is_explained = std::ranges::any_of(std::span(result.findings).first(place), [&](const RunFinding& one) {
        return !one.mechanism.empty() && one.mechanism == finding.mechanism && one.faults == finding.faults &&
               one.kind == finding.kind;
      });
      const auto sentences = finding_sentences(finding, !is_explained, lists_all || place == 0);
      auto row = std::ranges::find(rows, sentences, &Row::sentences);
      const bool is_background = finding.basis == RunFinding::Basis::background;
      if (row == rows.end()) row = rows.insert(row, Row{place + (is_background ? result.findings.size() : 0), sentences});
      row->variants.push_back(result.variant);
    }
  std::ranges::stable_sort(rows, {}, &Row::place);
  std::string text;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool is_extra = results.size() > kVariantsInFull && i > 0 && rows[i].place > 0;
    if (!lists_all && (line_count(text) >= kFindingLines || is_extra))
      return fmt::format("\n{}{:13}{} more; --metrics lists them\n", text, "", rows.size() - i);
    const std::string where = results.size() > 1 ? fmt::format("{}: ", fmt::join(rows[i].variants, ", ")) : "";
    text += fmt::format("{}  {}\n", paint.bold(padded("Finding", 11)), hanging(where + rows[i].sentences[0], 13, page));
    for (const std::string& sentence : std::span(rows[i].sentences).subspan(1))
      text += fmt::format("{:13}{}\n", "", hanging(sentence, 13, page));
  }
  return text.empty() ? text : "\n" + text;
}

std::string warm_up_text(const std::set<Duration>& lengths) {
  if (lengths.empty() || *lengths.rbegin() == Duration()) return {};
  return fmt::format("figures without a period exclude the first {}{}; invariants, findings and data checks do not",
                     lengths.size() > 1 ? exact_text(*lengths.begin()) + " to " : "", exact_text(*lengths.rbegin()));
}

std::string unmodelled_text(std::span<const RunResult> results, const Page& page) {
  std::set<std::string> all;
  for (const RunResult& result : results) all.insert(result.unmodelled.begin(), result.unmodelled.end());
  std::set<Duration> warm_ups;
  for (const RunResult& result : results) warm_ups.insert(result.warm_up);
  std::string text = warm_up_text(warm_ups);
  if (!text.empty()) text = fmt::format("Warm-up      {}\n", hanging(text, 13, page));
  for (const std::string& one : all) text += fmt::format("Caveat       {}\n", hanging(one, 13, page));
  return text;
}

// The range of `lowest_` counts the unanswered requests of all clients and runs, since no success rate includes them.
void LowestSuccess::add(const RunResult& result) {
  FigureRange all = lowest_.range.value_or(FigureRange());
  for (const MetricFinding& metric : result.metrics) {
    if (metric.name != "success_rate") continue;
    all.unanswered += metric.range.value_or(FigureRange()).unanswered;
    if (!metric.figure || (count_++ > 0 && metric.figure >= lowest_.figure)) continue;
    lowest_ = metric;
    if (!result.variant.empty()) lowest_.of += " in " + result.variant;
  }
  lowest_.range = all;
}

std::string LowestSuccess::clause() const {
  const std::int64_t open = lowest_.range.value_or(FigureRange()).unanswered;
  std::string text;
  if (open > 0)
    text = fmt::format("; {} request{} stayed unanswered{}", open, open == 1 ? "" : "s", count_ > 1 ? " in total" : "");
  if (count_ == 0) return text;
  return fmt::format("{}; {}success rate {} ({}){}", text, count_ > 1 ? "lowest " : "", cell_text(lowest_), lowest_.of,
                     open > 0 ? " among the rest" : "");
}

std::string held_text(std::span<const RunResult> results) {
  std::string text = "all held";
  if (std::ranges::all_of(results, expects_nothing)) {
    LowestSuccess success;
    std::set<std::string_view> held;
    for (const RunResult& result : results) {
      success.add(result);
      for (const InvariantFinding& invariant : result.invariants)
        if (invariant.state() == InvariantFinding::State::held) held.insert(invariant.name);
    }
    text = !results.front().expectations.empty()           ? "nothing was checked: the system has no invariants"
           : verdict_of(results, {}) == Verdict::unchecked ? "nothing was checked: no expectations set"
                                                           : "no expectations set";
    text += success.clause();
    if (!held.empty()) text += fmt::format("; {} invariant{} held", held.size(), held.size() == 1 ? "" : "s");
  }
  return text + HarmNames(results).accepted_clause() + idle_faults_clause(results);
}

std::vector<Finding> findings_of(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons) {
  const std::vector<Judged> rows = judged(results, comparisons);
  std::vector<Finding> findings{overall_finding(rows, results)};
  for (const Judged& row : rows) findings.push_back({row.verdict, row.text(results.size())});
  return findings;
}

std::string topics_text(std::span<const RunResult> results, std::size_t lines_max, const Page& page,
                        const TableRows& more) {
  const std::size_t count = results.front().topics.empty() ? 0 : results.front().topics.front().metrics.size();
  std::vector<RunResult> shown(results.size());
  // Variants are compared by their success rates if no topic fits.
  for (std::size_t i = 0; i < results.size(); ++i) {
    shown[i].variant = results[i].variant;
    std::ranges::copy_if(results[i].metrics, std::back_inserter(shown[i].phases.emplace_back().metrics),
                         [](const MetricFinding& metric) { return metric.name == "success_rate"; });
  }
  std::string text = results.size() == 1 ? "" : variants_text(shown, more, page);
  for (RunResult& result : shown) result.phases.clear();
  for (std::size_t topic = 0; topic < count; ++topic) {
    for (std::size_t i = 0; i < results.size(); ++i) {
      shown[i].phases.resize(results[i].topics.size());
      for (std::size_t phase = 0; phase < results[i].topics.size(); ++phase) {
        const PhaseFinding& whole = results[i].topics[phase];
        PhaseFinding& part = shown[i].phases[phase];
        part.name = whole.name;
        part.label = whole.label;
        part.begin = whole.begin;
        part.end = whole.end;
        part.metrics.push_back(whole.metrics[topic]);
      }
    }
    const std::string longer = results.size() == 1 ? phases_text(shown, page) : variants_text(shown, more, page);
    if (line_count(longer) > lines_max) break;
    text = longer;
  }
  return text;
}

std::string end_text(const Outline& outline, std::span<const RunResult> results,
                     std::span<const ExpectationFinding> comparisons, const Paint& paint, const Page& page) {
  std::string head;
  std::string sentence = sentence_text(outline.sentence, results, all_held(comparisons), outline.faults);
  for (std::size_t at = 0; at < sentence.size();) {
    const std::size_t end = std::min(sentence.find('\n', at), sentence.size());
    head += wrapped(std::string_view(sentence).substr(at, end - at), page.width, "");
    at = end + 1;
  }
  if (!head.empty()) head = "\n" + paint.bold(head.substr(0, head.size() - 1)) + "\n";
  const std::vector<Judged> rows = judged(results, comparisons);
  const TableRows data = results.size() > 1 ? data_rows(results) : TableRows();
  const std::string tail = (results.size() > 1 ? "" : data_text(results, DataDetail::brief, page)) +
                           verdict_line(rows, results, paint, page) + fingerprint_line(results, page);
  const std::size_t room = kEndLines - std::min(kEndLines, line_count(head) + line_count(tail) + 1);
  const std::size_t judged_least =
      std::min(line_count(judged_text(rows, results.size(), kEndLines, paint, page)), kJudgedLinesLeast);
  std::string topics =
      topics_text(results, std::min(room - std::min(room, judged_least + 1), kTopicLines + data.size()), page, data);
  if (!topics.empty()) topics = "\n" + topics;
  return head + topics + "\n" +
         judged_text(rows, results.size(), std::max(judged_least, room - std::min(room, line_count(topics))), paint,
                     page) +
         tail;
}

std::string short_end_text(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons,
                           const Paint& paint, const Page& page) {
  std::string text = warnings_text(results, paint, page);
  const std::vector<Judged> rows = judged(results, comparisons);
  for (const Judged& row : rows)
    if (!passes(row.verdict)) text += judged_line(row, results.size(), paint, page);
  return text + data_text(results, DataDetail::incidents, page) + verdict_line(rows, results, paint, page) +
         fingerprint_line(results, page);
}

}  // namespace orrery
