#include "run/report_end.h"

#include <algorithm>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "core/value_text.h"
#include "kit/story_clock.h"
#include "run/bottleneck.h"
#include "run/comparisons.h"
#include "run/report_data.h"
#include "run/report_phases.h"
#include "run/text_table.h"

namespace orrery {

namespace {

constexpr std::size_t kVerdictColumn = 2;
constexpr std::size_t kJudgedColumn = kVerdictColumn + 11;
constexpr std::size_t kTopicLines = 11;        // a few figures, not all that there are
constexpr std::size_t kJudgedLinesLeast = 10;  // before the figures may take the rest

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

  std::string text(std::size_t variant_count) const;
};

// "99.98%; 100.00% (at least 99.9%)": what all figures end with is said once.
std::string figures_text(const std::vector<std::string>& figures) {
  const auto bounds_of = [](const std::string& figure) {
    const std::size_t at = figure.rfind(" (");
    return at == std::string::npos ? std::string() : figure.substr(at);
  };
  const std::string bounds = bounds_of(figures.front());
  const bool is_same =
      std::all_of(figures.begin(), figures.end(), [&](const std::string& figure) { return figure == figures.front(); });
  if (is_same) return figures.front();
  const bool has_same_bounds = std::all_of(figures.begin(), figures.end(),
                                           [&](const std::string& figure) { return bounds_of(figure) == bounds; });
  std::string text;
  for (const std::string& figure : figures)
    text += (text.empty() ? "" : "; ") + (has_same_bounds ? figure.substr(0, figure.size() - bounds.size()) : figure);
  return has_same_bounds ? text + bounds : text;
}

std::string Judged::text(std::size_t variant_count) const {
  const bool is_of_all = variants.size() == variant_count;
  return fmt::format("{}{}: {}", claim, is_of_all ? "" : fmt::format(", {}", fmt::join(variants, " and ")),
                     figures_text(figures));
}

std::string breach_text(const InvariantFinding::Breach& breach) {
  return fmt::format("at {}, {}", kTurnClock.text(breach.time), breach_sentence(breach));
}

std::string doubt_text(const InvariantFinding::Breach& doubt) {
  return doubt.time == Instant::start() ? "not checked: " + doubt.text : "not checked " + breach_text(doubt);
}

// What was expected and what came of it: first what failed, then what is undecided, each in the order of the file.
std::vector<Judged> judged(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons) {
  constexpr int kLast = 1 << 30;
  std::vector<Judged> rows;
  const auto add = [&](const std::string& variant, int line, Verdict verdict, const std::string& claim,
                       const std::string& figure) {
    auto row = std::find_if(rows.begin(), rows.end(), [&](const Judged& known) {
      return known.claim == claim && known.verdict == verdict && known.line == line;
    });
    if (row == rows.end()) row = rows.insert(row, {line, verdict, claim, {}, {}});
    row->variants.push_back(variant);
    row->figures.push_back(figure);
  };
  for (const RunResult& result : results) {
    for (const ExpectationFinding& found : result.expectations)
      add(result.variant, found.line, found.finding.verdict, found.claim, found.finding.figure);
    for (const InvariantFinding& invariant : result.invariants) {
      if (invariant.breach_count > 0 && !invariant.breach_is_expected)
        add(result.variant, kLast, Verdict::failed, invariant.name, breach_text(invariant.breaches.front()));
      else if (invariant.doubt_count > 0)
        add(result.variant, kLast, Verdict::undecided, invariant.name, doubt_text(invariant.doubts.front()));
    }
  }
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
  std::string text = fmt::format("\n{}\n", paint.bold("Expected"));
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const std::string line = judged_line(rows[i], variant_count, paint, page);
    const bool is_last = i + 1 == rows.size();
    if (line_count(text) + line_count(line) + (is_last ? 0 : 1) > lines_max) {
      const bool all_held = rows[i].verdict == Verdict::held;
      return text + fmt::format("  {} more{}; --metrics lists them\n", rows.size() - i, all_held ? " that held" : "");
    }
    text += line;
  }
  return text;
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

Finding overall_finding(const std::vector<Judged>& rows, std::span<const RunResult> results) {
  const Verdict verdict = rows.empty() ? Verdict::held : rows.front().verdict;
  if (verdict == Verdict::held) return {verdict, held_text(results)};
  const auto count = std::ranges::count(rows, verdict, &Judged::verdict);
  return {verdict, fmt::format("{}: {} of {}", verdict_text(verdict), count, rows.size())};
}

std::string verdict_line(const std::vector<Judged>& rows, std::span<const RunResult> results, const Paint& paint,
                         const Page& page) {
  const auto [verdict, text] = overall_finding(rows, results);
  return fmt::format("{}  {}\n", padded("Verdict", 11), paint.verdict(verdict, hanging(text, 13, page)));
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

}  // namespace

bool has_idle_nemesis(const RunResult& result) {
  return !result.story.empty() && result.story.back().text == kIdleNemesis;
}

void LowestSuccess::add(const RunResult& result) {
  for (const MetricFinding& metric : result.metrics) {
    if (metric.name != "success_rate" || !metric.figure || (count_++ > 0 && metric.figure >= lowest_.figure)) continue;
    lowest_ = metric;
    if (!result.variant.empty()) lowest_.of += " in " + result.variant;
  }
}

std::string LowestSuccess::clause() const {
  if (count_ == 0) return {};
  return fmt::format("; {}success rate {} ({})", count_ > 1 ? "lowest " : "", cell_text(lowest_), lowest_.of);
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
    text = "nothing was expected" + success.clause();
    if (!held.empty()) text += fmt::format("; {} invariant{} held", held.size(), held.size() == 1 ? "" : "s");
  }
  text += loss_clause(results);
  if (const auto idle = std::ranges::find_if(results, has_idle_nemesis); idle != results.end())
    text += fmt::format("; {}{}", kIdleNemesis, results.size() > 1 ? " in " + idle->variant : "");
  return text;
}

std::vector<Finding> findings_of(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons) {
  const std::vector<Judged> rows = judged(results, comparisons);
  std::vector<Finding> findings{overall_finding(rows, results)};
  for (const Judged& row : rows) findings.push_back({row.verdict, row.text(results.size())});
  return findings;
}

std::string topics_text(std::span<const RunResult> results, std::size_t lines_max, const Page& page) {
  std::string text;
  const std::size_t count = results.front().topics.empty() ? 0 : results.front().topics.front().metrics.size();
  std::vector<RunResult> shown(results.size());
  for (std::size_t topic = 0; topic < count; ++topic) {
    for (std::size_t i = 0; i < results.size(); ++i) {
      shown[i].variant = results[i].variant;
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
    const std::string longer = results.size() == 1 ? phases_text(shown, page) : variants_text(shown, page);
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
  const std::string tail = "\n" + load_text(results, page) + data_text(results, DataDetail::brief, page) +
                           verdict_line(rows, results, paint, page) + fingerprint_line(results, page);
  const std::size_t room = kEndLines - std::min(kEndLines, line_count(head) + line_count(tail));
  const std::size_t judged_least =
      std::min(line_count(judged_text(rows, results.size(), kEndLines, paint, page)), kJudgedLinesLeast);
  std::string topics = topics_text(results, std::min(room - std::min(room, judged_least + 1), kTopicLines), page);
  if (!topics.empty()) topics = "\n" + topics;
  return head + topics + judged_text(rows, results.size(), room - line_count(topics), paint, page) + tail;
}

std::string short_end_text(std::span<const RunResult> results, std::span<const ExpectationFinding> comparisons,
                           const Paint& paint, const Page& page) {
  std::string text = warnings_text(results, paint, page);
  const std::vector<Judged> rows = judged(results, comparisons);
  for (const Judged& row : rows)
    if (row.verdict != Verdict::held) text += judged_line(row, results.size(), paint, page);
  return text + data_text(results, DataDetail::incidents, page) + verdict_line(rows, results, paint, page) +
         fingerprint_line(results, page);
}

}  // namespace orrery
