#include "run/findings_text.h"

#include <algorithm>

#include <fmt/ranges.h>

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

bool is_survival(const RunFinding& finding) { return finding.kind == Harm::mechanism && finding.subject.empty(); }

std::string extent_text(const RunFinding& finding) {
  const Episode* main = finding.largest_episode();
  if (main == nullptr) return finding.is_ongoing ? " when the run ends" : "";
  const bool reaches_end = finding.is_ongoing && main == &finding.episodes.back();
  if (finding.resolution > Duration())
    return fmt::format(
        fmt::runtime(finding.episodes.size() > 1 ? "; the longest episode was from {} to {}" : ", between {} and {}"),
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
  if (main == nullptr)
    return finding.occasion.empty() || is_survival(finding) ? "" : ", in a run with " + finding.occasion;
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

bool is_scattered(const RunFinding& finding) {
  return finding.resolution == Duration() && finding.episodes.size() > 2 &&
         2 * static_cast<double>(finding.largest_episode()->amount) < finding.amount;
}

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
    return caption_text(*metric, metric->form == MetricForm::histogram ? "max" : "", finding.subject, is_one) +
           (finding.usual > Duration() ? " after start-up" : "");
  if (finding.kind == Harm::violation) return fmt::format("violation{} of {}", is_one ? "" : "s", finding.evidence);
  if (finding.kind == Harm::missed_expectation) return "expectation missed: " + finding.evidence;
  if (finding.kind == Harm::failed_requests)
    return fmt::format("request{} from {} failed", is_one ? "" : "s", finding.subject);
  return fmt::format("request{} from {} {} {}", is_one ? "" : "s", finding.subject, is_one ? "was" : "were",
                     finding.kind == Harm::overdue_requests ? "overdue" : "slow");
}

std::string harm_text(const RunFinding& finding) {
  if (finding.evidence == "max_queue_length")
    return fmt::format("the queue of {} peaked at {}", finding.subject, amount_text(finding));
  if (is_survival(finding)) return "no request failed during " + finding.occasion;
  if (finding.kind == Harm::missed_expectation)
    return fmt::format("the expectation on {} was missed: {}", finding.evidence, finding.example);
  if (const Metric* metric = metric_of_amount(finding);
      metric != nullptr && metric->unit != MetricUnit::count && metric->unit != MetricUnit::percent)
    return fmt::format("the {} {} {}", label_text(finding), finding.is_ongoing ? "is" : "was", amount_text(finding));
  // The totals of other harms include unfinished requests, and would give the same client a second total.
  const bool has_total = finding.kind == Harm::failed_requests && finding.total > 0 && finding.amount > 1;
  const std::string share = has_total ? " of " + grouped_count(finding.total) : "";
  const std::string text = fmt::format("{}{} {}", amount_text(finding), share, label_text(finding));
  if (!finding.operation.empty()) return fmt::format("{} (all of them \"{}\")", text, finding.operation);
  return finding.usual == Duration() ? text
                                     : fmt::format("{} ({}{} instead of {})", text, finding.amount > 1 ? "up to " : "",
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

bool is_absorbed(const RunFinding& finding) {
  return is_survival(finding) || finding.evidence == "fallback_rate" || finding.evidence == "rollbacks";
}

std::string mechanism_text(const RunFinding& finding, std::size_t length_max) {
  std::vector<std::string> clauses = finding.mechanism;
  const auto text = [&] { return fmt::to_string(fmt::join(clauses, "; ")); };
  while (clauses.size() > 2 && text().size() > length_max) clauses.erase(clauses.end() - 2);
  return text();
}

std::string summary_text(std::span<const RunFinding> findings) {
  constexpr std::size_t kLengthMax = 280;
  const auto is_first_of_kind = [&](const RunFinding& one) {
    return &one == &*std::ranges::find(findings, one.kind, &RunFinding::kind);
  };
  auto main = std::ranges::find_if(findings, is_notable);
  if (main == findings.end()) main = std::ranges::find(findings, Harm::missed_expectation, &RunFinding::kind);
  if (main == findings.end()) return {};
  const bool has_mechanism = !main->mechanism.empty();
  // Without a date, the occasion lists every fault.
  const bool is_vague = has_mechanism && main->episodes.empty() && main->occasion.size() > kLengthMax / 4;
  std::string summary = is_vague ? dated_text(*main) : finding_text(*main);
  const auto room = [&](std::size_t limit) { return limit - std::min(limit, summary.size()); };
  const auto add = [&](const std::string& text) { summary += " " + as_sentence(text); };
  if (has_mechanism)
    summary += ". How: " + (main->risk.empty() ? mechanism_text(*main, room(kLengthMax)) : main->mechanism[0]);
  summary = as_sentence(summary);
  if (!main->risk.empty() || (!has_mechanism && !main->saturated.empty()))
    add(suspicion_text(*main));
  else if (!has_mechanism && main->kind <= Harm::wrong_data && !main->example.empty())
    add("the first: " + main->example);
  // Damage and failures are always told.
  const auto is_needed = [&](const RunFinding& one) {
    return is_notable(one) && one.kind <= Harm::failed_requests && is_first_of_kind(one);
  };
  for (const RunFinding& one : findings) {
    if (&one == &*main || !is_needed(one)) continue;
    const std::string explained = harm_text(one) + ": " + mechanism_text(one, 0);
    const bool is_apart = one.occasion != main->occasion;
    add(is_apart && !one.mechanism.empty() && explained.size() < room(kLengthMax * 5 / 4) ? explained
        : is_apart                                                                        ? finding_text(one)
                                                                                          : harm_text(one));
  }
  for (const Episode& other : main->episodes)
    if (!other.occasion.empty() && other.occasion != main->occasion && !is_scattered(*main) &&
        10 * other.amount > std::llround(main->amount) && room(kLengthMax) > 0)
      add(fmt::format("another {} followed {}", grouped_count(other.amount), other.occasion));
  for (const RunFinding& one : findings) {
    const bool is_news = one.is_minor ? is_absorbed(one)
                                      : is_notable(one) && &one != &*main &&
                                            std::ranges::count(main->mechanism, harm_text(one)) == 0 &&
                                            (one.subject != main->subject || one.mechanism != main->mechanism);
    const std::string text = one.is_minor || one.occasion == main->occasion ? harm_text(one) : finding_text(one);
    if (is_news && !is_needed(one) && text.size() < room(kLengthMax)) add(text);
  }
  return summary;
}

}  // namespace orrery
