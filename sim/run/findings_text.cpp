#include "run/findings_text.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/registry.h"
#include "run/captions.h"

namespace orrery {

namespace {

// nullptr unless the amount is a metric's figure. A series has the more specific caption.
const Metric* metric_of_amount(const RunFinding& finding) {
  if (finding.total > 0 || finding.kind == Harm::violation || finding.kind == Harm::missed_expectation) return nullptr;
  return find_metric(finding.series.empty() ? finding.evidence : finding.series);
}

std::string grouped_count(std::int64_t count) { return short_figure(MetricUnit::count, static_cast<double>(count)); }
std::string short_duration(Duration length) {
  return short_figure(MetricUnit::duration, static_cast<double>(length.nanoseconds()));
}

bool is_scattered(const RunFinding& finding) {
  return finding.resolution == Duration() && finding.episodes.size() > 2 &&
         2 * static_cast<double>(finding.largest_episode()->amount) < finding.amount;
}

std::string extent_text(const RunFinding& finding) {
  const Episode* main = finding.largest_episode();
  if (main == nullptr) return finding.is_ongoing ? " when the run ends" : "";
  const bool reaches_end = finding.is_ongoing && main == &finding.episodes.back();
  if (finding.resolution > Duration())
    return fmt::format(", {} between {} and {}",
                       finding.episodes.size() > 1 ? "with the longest episode" : "in one episode",
                       when_text(std::max(Instant::start(), main->begin - finding.resolution)),
                       reaches_end ? "the end" : when_text(main->last));
  if (is_scattered(finding))
    return fmt::format(", on and off from {} to {}", when_text(finding.episodes.front().begin),
                       when_text(finding.episodes.back().last));
  const std::string from = when_text(main->begin), to = when_text(main->last);
  if (main->amount == 0) return (finding.amount > 1 ? ", first at " : " at ") + from;
  const std::string part = finding.episodes.size() > 1 ? fmt::format(", {} of them", grouped_count(main->amount)) : "";
  if (reaches_end) return fmt::format("{} from {} to the end", part, from);
  return from == to ? fmt::format("{} at {}", part, from) : fmt::format("{} from {} to {}", part, from, to);
}

// It states only the order of events. Whether the fault is the cause takes a rerun.
std::string occasion_text(const RunFinding& finding) {
  constexpr Instant kStartUp = Instant::at(Duration::seconds(1));
  const Episode* main = finding.largest_episode();
  if (main == nullptr) return finding.occasion.empty() ? "" : ", in a run with " + finding.occasion;
  if (is_scattered(finding)) main = &finding.episodes.front();
  if (!main->occasion.empty()) return ", following " + main->occasion;
  const bool is_brief = finding.total > 0 && !finding.is_ongoing && finding.episodes.size() < 3;
  return is_brief && main->begin < kStartUp && main->last.seconds() < 5 ? ", during the start-up" : "";
}

std::string as_sentence(std::string text) {
  if (text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text + ".";
}

}  // namespace

std::string when_text(Instant time) {
  const std::int64_t hundredths = time.nanoseconds() / 10'000'000;
  return fmt::format("{} s", static_cast<double>(hundredths < 100 ? hundredths : hundredths - hundredths % 10) / 100);
}

std::string amount_text(const RunFinding& finding) {
  const Metric* metric = metric_of_amount(finding);
  return short_figure(metric != nullptr ? metric->unit : MetricUnit::count, finding.amount);
}

std::string label_text(const RunFinding& finding) {
  const bool is_one = finding.amount == 1;
  if (const Metric* metric = metric_of_amount(finding))
    return caption_text(*metric, metric->form == MetricForm::histogram ? "max" : "", finding.subject, is_one);
  if (finding.kind == Harm::violation) return fmt::format("violation{} of {}", is_one ? "" : "s", finding.evidence);
  if (finding.kind == Harm::missed_expectation) return "expectation missed: " + finding.evidence;
  if (finding.kind == Harm::failed_requests)
    return fmt::format("request{} from {} failed", is_one ? "" : "s", finding.subject);
  return fmt::format("request{} from {} {} {}", is_one ? "" : "s", finding.subject, is_one ? "was" : "were",
                     finding.kind == Harm::overdue_requests ? "overdue" : "slow");
}

std::string harm_text(const RunFinding& finding) {
  if (finding.kind == Harm::missed_expectation)
    return fmt::format("the expectation on {} was missed: {}", finding.evidence, finding.example);
  if (const Metric* metric = metric_of_amount(finding);
      metric != nullptr && metric->unit != MetricUnit::count && metric->unit != MetricUnit::percent)
    return fmt::format("the {} is {}", label_text(finding), amount_text(finding));
  const std::string share = finding.total > 0 && finding.amount > 1 ? " of " + grouped_count(finding.total) : "";
  const std::string text = fmt::format("{}{} {}", amount_text(finding), share, label_text(finding));
  return finding.usual == Duration()
             ? text
             : fmt::format("{} ({}{} instead of {})", text, finding.amount > 1 ? "the slowest: " : "",
                           short_duration(finding.longest), short_duration(finding.usual));
}

std::string dated_text(const RunFinding& finding) { return harm_text(finding) + extent_text(finding); }

std::string finding_text(const RunFinding& finding) { return dated_text(finding) + occasion_text(finding); }

std::string suspicion_text(const RunFinding& finding) {
  if (!finding.risk.empty()) return fmt::format("the cause may be that {} {}", finding.blamed, finding.risk);
  return finding.saturated.empty() ? "" : fmt::format("the cause may be that {} is saturated", finding.saturated);
}

bool is_notable(const RunFinding& finding) {
  return finding.kind < Harm::missed_expectation && (!finding.is_minor || finding.kind == Harm::repeated_data);
}

std::string summary_text(std::span<const RunFinding> findings) {
  constexpr std::size_t kLengthMax = 190;
  std::string summary, occasion;
  const auto add = [&](const std::string& text, bool is_needed = false) {
    if (text.empty() || (!is_needed && summary.size() + text.size() > kLengthMax)) return false;
    summary += (summary.empty() ? "" : " ") + as_sentence(text);
    return true;
  };
  const auto is_first_of_kind = [&](const RunFinding* one) {
    return one == &*std::ranges::find(findings, one->kind, &RunFinding::kind);
  };
  std::vector<const RunFinding*> told;
  for (const RunFinding& finding : findings)
    if (is_notable(finding) || (told.empty() && finding.kind == Harm::missed_expectation)) told.push_back(&finding);
  // Each kind of harm comes before a second group with the same.
  std::ranges::stable_partition(told, is_first_of_kind);
  for (const RunFinding* finding : told) {
    const bool is_known = std::exchange(occasion, finding->occasion) == finding->occasion && !occasion.empty();
    if (!add(is_known ? dated_text(*finding) : finding_text(*finding), summary.empty()))
      add(harm_text(*finding), finding->kind <= Harm::failed_requests && is_first_of_kind(finding));
    if (finding != told.front()) continue;
    if (!add(suspicion_text(*finding), true) && finding->kind <= Harm::wrong_data && !finding->example.empty())
      add("the first: " + finding->example);
  }
  return summary;
}

}  // namespace orrery
