#include "run/harm_tally.h"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/input/input_report.h"
#include "parts/kit/captions.h"
#include "parts/kit/phrase_text.h"
#include "parts/metrics/data_report.h"
#include "patterns/registry.h"

namespace orrery {

namespace {

struct HarmWords {
  std::string_view kind, phrase;
  int rank;
};
constexpr int kDamageRank = 1, kLagRank = 7;
constexpr HarmWords kHarmWords[] = {
    {HarmCount::kViolations, "the invariant {group} was violated {amount} time{s}", 0},
    {HarmCount::kExpectedViolations, "the invariant {group} was violated {amount} time{s}, as expected", 2},
    {HarmCount::kFailed, "{amount} request{s} from {group} failed", 3},
    {HarmCount::kOverdue, "{amount} request{s} from {group} became overdue, and the run ended without recovery", 4},
    {HarmCount::kDeclined, "the application declined {amount} request{s} from {group}", 5},
    {HarmCount::kUnavailable, "{group} was unable to work", 6}};

// Stale reads, or the age of a backlog.
bool is_lag_of_data(const Metric* metric) {
  return metric != nullptr &&
         (metric->harm == Harm::stale_reads || (metric->harm == Harm::backlog && metric->unit == MetricUnit::duration));
}

// The phrase is empty if the kind is no harm.
HarmWords words_of_harm(std::string_view kind) {
  const auto* known = std::ranges::find(kHarmWords, kind, &HarmWords::kind);
  if (known != std::end(kHarmWords)) return *known;
  const Metric* metric = find_metric(kind);
  if (is_lag_of_data(metric)) return {kind, metric->finding, kLagRank};
  const bool is_damage = metric != nullptr && (metric->harm <= Harm::failed_requests || is_of_leaders(metric->harm) ||
                                               &family_of(*metric) == &data_metrics);
  return {kind, is_damage ? metric->finding : "", kDamageRank};
}

// Empty if summaries do not tell the finding. Unexpected violations are taken from the invariants, because a finding
// about the same damage can stand in for them.
std::string_view harm_kind_of(const RunFinding& finding) {
  if (finding.kind == Harm::violation) return finding.is_expected ? HarmCount::kExpectedViolations : "";
  if (finding.counts_requests() && finding.kind == Harm::failed_requests)
    return finding.is_declined ? HarmCount::kDeclined : HarmCount::kFailed;
  if (finding.kind == Harm::overdue_requests) return finding.is_ongoing ? HarmCount::kOverdue : "";
  if (finding.kind == Harm::unavailable) return HarmCount::kUnavailable;
  const bool is_damage =
      finding.kind <= Harm::failed_requests || is_of_leaders(finding.kind) || finding.evidence == "data_set_aside";
  return is_damage || is_lag_of_data(find_metric(finding.evidence)) ? std::string_view(finding.evidence) : "";
}

// "up to 152"
std::string harm_amount_text(const HarmTally::Entry& entry) {
  const int rank = words_of_harm(entry.worst.kind).rank;
  const Metric* metric = rank == kDamageRank || rank == kLagRank ? find_metric(entry.worst.kind) : nullptr;
  // The phrase of a lag has these words already.
  const bool is_peak = metric != nullptr && metric->finding.find("up to {amount}") != std::string_view::npos;
  return (entry.least < entry.worst.amount && !is_peak ? "up to " : "") +
         short_figure(metric != nullptr ? metric->unit : MetricUnit::count, entry.worst.amount);
}

// " in 3 of 5 runs (without-breaker; most at seed 2)"
std::string harmed_runs_text(const HarmTally::Entry& entry, bool names_seed) {
  std::vector<std::string> notes;
  if (!entry.part.empty()) notes.push_back(entry.part);
  if (names_seed && entry.least < entry.worst.amount)
    notes.push_back(fmt::format("most at seed {}", entry.worst_seed));
  else if (names_seed && entry.runs < entry.part_runs)
    notes.push_back(fmt::format("{}seed {}", entry.runs > 1 ? "first at " : "", entry.worst_seed));
  return (entry.part_runs > 1 ? fmt::format(" in {} of {} runs", entry.runs, entry.part_runs) : "") +
         (notes.empty() ? "" : fmt::format(" ({})", fmt::join(notes, "; ")));
}

std::string harm_phrase(std::span<const HarmTally::Entry> parts, std::size_t parts_named) {
  const HarmTally::Entry& worst = parts.front();
  std::string text = worst.harm_text() + (worst.part_runs > 1 ? "," : "") + harmed_runs_text(worst, true);
  std::uint64_t other_runs = 0;
  for (std::size_t i = 1; i < parts.size(); ++i)
    if (i < parts_named)
      text += fmt::format("; {}{}", harm_amount_text(parts[i]), harmed_runs_text(parts[i], false));
    else
      other_runs += parts[i].runs;
  return other_runs == 0 ? text : fmt::format("{}; also in {}", text, counted_noun(other_runs, "other run"));
}

}  // namespace

std::vector<HarmCount> harms_of(const RunResult& result) {
  std::vector<HarmCount> harms;
  for (const InvariantFinding& invariant : result.invariants)
    if (invariant.breach_count > 0 && !invariant.breach_is_expected)
      harms.push_back(
          {std::string(HarmCount::kViolations), invariant.name, static_cast<double>(invariant.breach_count)});
  // A minor incident is not worth a line of its own, but it counts if the same harm has a notable one.
  std::map<std::pair<std::string_view, std::string_view>, std::pair<double, bool>> sums;
  for (const RunFinding& finding : result.findings) {
    const std::string_view kind = harm_kind_of(finding);
    if (kind.empty()) continue;
    auto& [amount, is_told] = sums[{kind, finding.kind == Harm::violation ? finding.evidence : finding.subject}];
    amount = finding.kind == Harm::backlog ? std::max(amount, finding.amount) : amount + finding.amount;
    is_told = is_told || (is_notable(finding) && !finding.is_minor);
  }
  for (const auto& [harm, sum] : sums)
    if (sum.second && sum.first > 0) harms.push_back({std::string(harm.first), std::string(harm.second), sum.first});
  return harms;
}

bool is_harm_kind(std::string_view kind) { return !words_of_harm(kind).phrase.empty(); }

std::string HarmTally::Entry::harm_text() const {
  return fill_phrase(words_of_harm(worst.kind).phrase, [&](std::string_view gap) -> std::string {
    return gap == "group" ? worst.subject : gap == "role" ? "leader" : harm_amount_text(*this);
  });
}

void HarmTally::add(const std::string& part, const RunResult& result) {
  add_runs(part, 1);
  for (const HarmCount& harm : harms_of(result)) add(part, result.seed, harm);
}

void HarmTally::add(const std::string& part, std::uint64_t seed, const HarmCount& harm) {
  ORRERY_CHECK(is_harm_kind(harm.kind), "a harm that has a phrase");
  auto& parts = entries_[{words_of_harm(harm.kind).rank, harm.kind, harm.subject}];
  Entry& entry = parts.try_emplace(part, Entry{part, harm, seed, harm.amount}).first->second;
  ++entry.runs;
  entry.least = std::min(entry.least, harm.amount);
  if (harm.amount > entry.worst.amount || (harm.amount == entry.worst.amount && seed < entry.worst_seed))
    std::tie(entry.worst, entry.worst_seed) = std::tie(harm, seed);
}

std::vector<std::vector<HarmTally::Entry>> HarmTally::harms() const {
  std::vector<std::vector<Entry>> harms;
  for (const auto& [key, parts] : entries_) {
    std::vector<Entry>& list = harms.emplace_back();
    for (const auto& [part, entry] : parts) list.emplace_back(entry).part_runs = runs_.at(part);
    std::ranges::stable_sort(list, std::greater(), [](const Entry& entry) { return entry.worst.amount; });
  }
  return harms;
}

std::vector<std::string> HarmTally::phrases(std::size_t parts_named) const {
  constexpr std::size_t kHarmsShown = 10;
  std::vector<std::string> phrases;
  std::set<std::string> kinds;
  for (const std::vector<Entry>& parts : harms())
    if (kinds.insert(parts.front().worst.kind).second || phrases.size() < kHarmsShown)
      phrases.push_back(harm_phrase(parts, parts_named));
  if (const std::size_t rest = entries_.size() - phrases.size(); rest > 0)
    phrases.push_back(fmt::format("{} more of the same kinds", rest));
  return phrases;
}

std::string HarmTally::text(const Paint& paint, const Page& page, std::size_t parts_named) const {
  std::string text;
  for (const std::string& phrase : phrases(parts_named))
    text += fmt::format("{}  {}\n", paint.bold(padded("Finding", 11)), hanging(phrase, 13, page));
  return text;
}

}  // namespace orrery
