#include "run/findings/text.h"

#include <algorithm>

#include <fmt/ranges.h>

#include "base/text/words.h"
#include "parts/kit/captions.h"
#include "parts/kit/phrase_text.h"
#include "patterns/registry.h"
#include "run/findings/clues.h"
#include "run/findings/deployment_clues.h"
#include "run/findings/thresholds.h"

namespace orrery {

namespace {

using Source = RunFinding::Source;

// nullptr unless the amount is a metric's figure. A series has the more specific words.
const Metric* metric_of_amount(const RunFinding& finding) {
  if (finding.source != Source::metric && finding.source != Source::ledger) return nullptr;
  return find_metric(finding.series.empty() ? finding.evidence : finding.series);
}

std::string short_duration(Duration length) {
  return short_figure(MetricUnit::duration, static_cast<double>(length.nanoseconds()));
}

Duration time_unit(Instant time) { return Duration::milliseconds(time.seconds() < 1 ? 10 : 100); }

bool has_period(const RunFinding& finding) {
  return !finding.episodes.empty() &&
         when_text(finding.episodes.front().begin) != when_text(finding.episodes.back().last);
}

std::string capitalised(std::string text) {
  if (!text.empty() && text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text;
}

// "single leader" for single-leader.
std::string spaced_name(std::string name) {
  std::ranges::replace(name, '-', ' ');
  return name;
}

// "requests from web", or "writes from web" if no read failed.
std::string requests_text(const RunFinding& finding) {
  return fmt::format("{}{} from {}", finding.spares_reads ? "write" : "request", finding.amount == 1 ? "" : "s",
                     finding.subject);
}

std::string fate_text(const RunFinding& finding) {
  if (finding.is_declined) return finding.amount == 1 ? "was declined" : "were declined";
  if (finding.kind == Harm::failed_requests) return "failed";
  return fmt::format("{} {}{}", finding.kind == Harm::overdue_requests ? "waited" : "took",
                     finding.amount == 1 ? "" : "up to ", short_duration(finding.longest));
}

std::string violation_clause(const RunFinding& finding, const std::string& name) {
  return fmt::format("the system broke the guarantee {}{}", name,
                     finding.amount == 1 ? "" : fmt::format(" {} times", amount_text(finding)));
}

std::string brief_harm_text(const RunFinding& finding) {
  const std::string amount = amount_text(finding);
  switch (finding.source) {
    case Source::requests: return fmt::format("{} {} {}", amount, requests_text(finding), fate_text(finding));
    case Source::invariant: return violation_clause(finding, "“" + spaced_name(finding.evidence) + "”");
    case Source::state: return finding.subject + " was unable to work";
    case Source::expectation: return "the run missed an expectation";
    case Source::survival: return "no request failed as a result";
    case Source::metric:
    case Source::ledger: break;
  }
  return fill_phrase(metric_of_amount(finding)->finding, [&](std::string_view gap) {
    return gap == "group" ? finding.subject : gap == "role" ? finding.role : amount;
  });
}

std::string opening_without_fault(const RunFinding& finding) {
  for (const Reason& reason : finding.mechanism)
    if (const auto* clue = findings::find_deployment_clue(reason.clue); clue != nullptr && !clue->brief.empty())
      return fmt::format("{} {}, and ", reason.group, clue->brief);
  return finding.saturated.empty() || finding.is_declined ? "" : finding.saturated + " was saturated, and ";
}

// The words before the harm, the fullest first. Only evidence allows "and"; timing gives "after".
std::vector<std::string> openings_of(const RunFinding& finding) {
  using enum RunFinding::Basis;
  if (finding.basis == start_up) return {"During the start-up, "};
  if (finding.basis == background) return {"Because of background errors, "};
  if (finding.basis == none) return {opening_without_fault(finding)};
  const bool is_survival = finding.source == Source::survival;
  if (finding.cause.empty() && is_survival)
    return {"The system survived " + finding.occasion + ": ", "The system survived several faults: "};
  std::vector<std::string> openings{"After " + finding.occasion + ", ",
                                    finding.faults.size() > 1 ? "After several faults, " : "After a fault, "};
  if (finding.cause.empty()) return openings;
  const std::string full = is_survival                 ? finding.cause + ", but "
                           : finding.basis == evidence ? finding.cause + ", and "
                                                       : "After " + finding.cause + ", ";
  openings.insert(openings.begin(), full);
  return openings;
}

// The words after the harm, the fullest first. All of them have what a headline must say.
std::vector<std::string> endings_of(const RunFinding& finding) {
  const std::string spared = finding.spares_reads && !finding.is_declined ? ", but no reads" : "";
  if (finding.source == Source::state)
    return {finding.is_ongoing ? " until the run ended" : " " + period_text(finding), ""};
  if (finding.is_ongoing && is_of_leaders(finding.kind)) return {", " + period_text(finding), ", without recovery"};
  if (finding.is_ongoing && !finding.faults.empty() && !finding.episodes.empty() &&
      finding.kind >= Harm::failed_requests) {
    if (finding.kind == Harm::backlog) return {" and never caught up"};
    return {spared + "; the run ended without recovery", "; the run ended without recovery", ", without recovery"};
  }
  // A share is one of the whole run, so a period beside it would mislead.
  if (finding.episodes.empty() || finding.kind == Harm::stale_reads || finding.basis == RunFinding::Basis::background)
    return {""};
  const std::string period = period_text(finding);
  // A time must not run into the duration before it.
  const bool has_duration = finding.kind > Harm::failed_requests;
  std::vector<std::string> endings{(has_duration || period.starts_with("first") ? ", " : " ") + period + spared};
  if (has_period(finding) && !finding.is_ongoing)
    endings.push_back((has_duration ? "; this ended at " : " until ") + when_text(finding.episodes.back().last) +
                      spared);
  endings.push_back(spared);
  return endings;
}

// As many as fit, as one list.
std::string joined_clauses(std::span<const Reason> mechanism, std::size_t room) {
  std::vector<std::string> clauses;
  std::size_t length = 0;
  for (const Reason& one : mechanism) {
    length += words(one.text).size();
    if (!clauses.empty() && (length > room || clauses.size() == findings::kMechanismClauses)) break;
    clauses.push_back(one.text);
  }
  // The name of a node keeps its case.
  const Clue* first = findings::find_clue(name_id(mechanism[0].clue));
  if (first != nullptr && !first->told.starts_with('{')) clauses[0] = capitalised(clauses[0]);
  if (clauses.size() > 1) clauses.back().insert(0, "and ");
  return fmt::to_string(fmt::join(clauses, ", "));
}

std::string reason_text(const RunFinding& finding) {
  const std::string example = finding.example.substr(0, finding.example.find('\n'));
  if (finding.source == Source::expectation) {
    std::string claim = finding.evidence;
    std::ranges::replace(claim, '_', ' ');
    return fmt::format("For {}, it found {}.", claim, example);
  }
  const std::string risk =
      fmt::format("{} {}{}", finding.blamed, finding.risk, finding.setting.empty() ? "" : " (" + finding.setting + ")");
  const bool has_clauses = !finding.mechanism.empty() && (finding.source != Source::invariant || example.empty());
  if (has_clauses && !finding.risk.empty())
    return fmt::format("{}, and {}.", joined_clauses(finding.mechanism, 0), risk);
  if (has_clauses) return joined_clauses(finding.mechanism, findings::kMechanismWords) + ".";
  if (!finding.risk.empty()) return fmt::format("The likely reason is that {}.", risk);
  if (!finding.saturated.empty() && !finding.faults.empty())
    return fmt::format("{} was at the limit of its capacity.", finding.saturated);
  return example.empty() ? "" : fmt::format("The first case: {}.", example);
}

}  // namespace

std::string when_text(Instant time) {
  const Duration unit = time_unit(time);
  const Duration rounded = unit * ((time.since_start() + unit / 2) / unit);
  return fmt::format("{} s", static_cast<double>(rounded.nanoseconds()) / 1e9);
}

std::string amount_text(const RunFinding& finding) {
  const Metric* metric = metric_of_amount(finding);
  return short_figure(metric != nullptr ? metric->unit : MetricUnit::count, finding.amount);
}

std::string label_text(const RunFinding& finding) {
  const bool is_one = finding.amount == 1;
  if (const Metric* metric = metric_of_amount(finding))
    return caption_text(*metric, metric->form == MetricForm::histogram ? "max" : "", finding.subject, is_one);
  if (finding.source == Source::invariant) return is_one ? "violation of a guarantee" : "violations of a guarantee";
  if (finding.source == Source::expectation) return "expectation missed";
  if (finding.source == Source::state) return "group unable to work";
  if (finding.source == Source::survival) return "requests failed because of it";
  return fmt::format("{} {}", requests_text(finding),
                     finding.kind == Harm::failed_requests ? fate_text(finding)
                     : is_one                              ? "was slow"
                                                           : "were slow");
}

std::string harm_text(const RunFinding& finding) {
  std::string brief = brief_harm_text(finding);
  if (finding.evidence == kMetNothing) return finding.occasion + " met nothing";
  if (finding.source == Source::survival) return "no request failed because of " + finding.occasion;
  // Other text refers to an invariant by its name, which a headline spells out.
  if (finding.source == Source::invariant) return violation_clause(finding, finding.evidence);
  if (finding.source == Source::expectation)
    return fmt::format("the expectation on {} was missed: {}", finding.evidence, finding.example);
  if (!finding.counts_requests()) return brief;
  if (finding.usual > Duration()) return fmt::format("{} instead of {}", brief, short_duration(finding.usual));
  return brief;
}

std::string period_text(const RunFinding& finding) {
  if (finding.episodes.empty()) return {};
  const Episode &first = finding.episodes.front(), &last = finding.episodes.back();
  const bool is_polled = finding.resolution > Duration();
  if (has_period(finding))
    return fmt::format("from {}{} to {}", is_polled ? "about " : "", when_text(first.begin),
                       finding.is_ongoing ? "the end" : when_text(last.last));
  if (is_polled) return "at about " + when_text(first.begin);
  return (first.amount == 0 && finding.amount > 1 ? "first at " : "at ") + when_text(first.begin);
}

std::string dated_text(const RunFinding& finding) {
  return harm_text(finding) + (finding.episodes.empty() ? "" : ", " + period_text(finding));
}

std::string onset_text(const RunFinding& finding) {
  const Instant begin = finding.episodes.front().begin;
  return (has_period(finding) ? " since " : ", first at ") + when_text(begin);
}

std::string mechanism_text(const RunFinding& finding) {
  std::string text;
  for (const Reason& one : finding.mechanism) text += (text.empty() ? "" : "; ") + one.text;
  return text;
}

std::string headline_text(const RunFinding& finding) {
  if (finding.evidence == kMetNothing)
    return fmt::format("{}, so the run did not test {}.", capitalised(harm_text(finding)),
                       finding.faults.size() == 1 ? "it" : "them");
  const std::string harm = brief_harm_text(finding);
  const auto sentence = [&](const std::string& opening, const std::string& ending) {
    const std::string text = opening + harm + ending + ".";
    return text.starts_with("the ") ? capitalised(text) : text;
  };
  for (const std::string& opening : openings_of(finding))
    for (const std::string& ending : endings_of(finding))
      if (std::string text = sentence(opening, ending); words(text).size() <= findings::kHeadlineWords) return text;
  return sentence("", "");
}

std::string why_text(const RunFinding& finding) {
  if (finding.evidence == kMetNothing) return capitalised(finding.example) + ".";
  if (finding.kind != Harm::backlog || finding.resolution == Duration() || finding.example.empty())
    return reason_text(finding);
  RunFinding rest = finding;
  rest.example.clear();
  const std::string reason = reason_text(rest);
  return finding.example + (reason.empty() ? "." : ". " + reason);
}

std::string summary_text(std::span<const RunFinding> findings) {
  const RunFinding* lead = leading_finding(findings);
  if (lead == nullptr) return {};
  const std::string text = headline_text(*lead) + (lead->why.empty() ? "" : " " + lead->why);
  // The badge and the large figure count the failures of all incidents.
  RunFinding whole = whole_harm(*lead, {});
  for (const RunFinding& one : findings)
    if (one.is_same_harm(*lead) && one.kind == Harm::failed_requests && !one.is_declined && !one.is_minor)
      whole.amount += one.amount;
  return whole.amount > lead->amount && !lead->is_declined ? fmt::format("{} In all, {}.", text, harm_text(whole))
                                                           : text;
}

}  // namespace orrery
