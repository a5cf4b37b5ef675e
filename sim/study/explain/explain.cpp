#include "study/explain/explain.h"

#include <algorithm>
#include <ranges>

#include <fmt/ranges.h>

#include "patterns/registry.h"
#include "run/checks.h"
#include "run/fault_names.h"
#include "run/findings/paths.h"
#include "run/findings/text.h"
#include "run/goals.h"
#include "study/explain/evidence.h"
#include "study/explain/inquiry.h"
#include "study/explain/limits.h"

namespace orrery::explain {

namespace {

Inquiry inquiry_into(const RunFinding& finding, const Reruns& reruns) {
  RunFinding worded = finding;
  if (expectation_of(finding, reruns.scenario()) != nullptr)
    worded.evidence = FaultNames({&reruns.scenario(), 1}).claim(finding.evidence);
  Inquiry inquiry{{finding, dated_text(worded)}};
  for (const RunFinding& other : reruns.result()->findings)
    if (other.is_same_harm(finding)) inquiry.parts.push_back(other);
  return inquiry;
}

std::vector<Inquiry> inquiries_of(const Reruns& reruns) {
  std::vector<Inquiry> inquiries;
  for (const RunFinding& finding : reruns.result()->findings) {
    const Expectation* missed = expectation_of(finding, reruns.scenario());
    // A repaired example no longer shows its failure, and that needs no remedy.
    if (missed != nullptr && demonstrates_harm(*missed) && is_changed(reruns.scenario())) continue;
    const bool is_secondary = missed != nullptr && !inquiries.empty();
    // A violated invariant is a finding of its own.
    const bool is_told = is_secondary && missed->kind == ExpectationKind::invariants && missed->is != kViolated;
    // A group that nobody has missed must not distract the search from a harm that was felt.
    if (finding.kind == Harm::unavailable && !inquiries.empty()) continue;
    if (finding.amount > 0 && !is_told && (is_notable(finding) || finding.kind == Harm::missed_expectation))
      inquiries.emplace_back(inquiry_into(finding, reruns)).is_secondary = is_secondary;
  }
  return inquiries;
}

void add_gauges(std::vector<Inquiry>& inquiries, Reruns& reruns) {
  std::vector<Expectation> gauges;
  for (Inquiry& inquiry : inquiries) {
    const RunFinding& finding = inquiry.finding;
    const bool is_latency = finding.kind == Harm::high_latency, is_lag = finding.resolution > Duration();
    if (finding.kind != Harm::backlog && !is_latency) continue;
    inquiry.gauge = gauges.size();
    gauges.push_back(probe_of(finding.evidence,
                              is_latency ? "p90"
                              : is_lag   ? "max"
                                         : "",
                              *reruns.system().find(finding.subject)));
    if (!is_latency && !is_lag) continue;
    // The last part of a lag has no end, and so includes a message that still waits at the last instant.
    WindowExpression& window = gauges.back().during.emplace();
    window.begin.offset = (is_lag ? finding.from : finding.largest_episode()->begin).since_start();
    window.end.offset = (is_lag ? finding.until : finding.largest_episode()->last).since_start();
  }
  reruns.measure(std::move(gauges));
  if (reruns.result() == nullptr) inquiries.clear();
  for (Inquiry& inquiry : inquiries) inquiry.amount = amount_in(inquiry, reruns.result());
}

std::vector<Overrides> causes_of(const Inquiry& inquiry) {
  std::vector<Overrides> causes;
  for (const Line& line : inquiry.lines)
    if (line.type == Line::Type::cause && !line.overrides.empty()) causes.push_back(line.overrides);
  std::ranges::sort(causes);
  return causes;
}

// The same client suffers again after the first harm is over, and for another reason.
bool is_aftermath(const RunFinding& later, const RunFinding& first) {
  return later.subject == first.subject && later.counts_requests() && later.amount > first.amount &&
         !first.episodes.empty() && !later.episodes.empty() &&
         later.episodes.front().begin >= first.episodes.back().last && !later.mechanism.empty() &&
         later.mechanism != first.mechanism;
}

// Faults that were survived, then the fallbacks and rollbacks with their causes. They need no remedy.
void add_absorbed(Report& report, Reruns& reruns) {
  bool is_told = false;
  for (const RunFinding& finding : reruns.result()->findings | std::views::reverse) {
    if (!is_absorbed(finding)) continue;
    Inquiry inquiry = inquiry_into(finding, reruns);
    if (finding.amount > 0) find_causes(inquiry, reruns);
    if (!inquiry.finding.mechanism.empty() && !std::exchange(is_told, true))
      inquiry.lines.push_back({Line::Type::how, mechanism_text(inquiry.finding)});
    report.findings.push_back({finding, inquiry.text, inquiry.lines});
  }
}

// A failure does not tell a client that nothing was written.
void note_applied_writes(std::vector<Inquiry>& inquiries, const Reruns& reruns) {
  constexpr std::int64_t kInFlight = 5;  // so many may just await their answer when the run ends
  for (const DataAccount& account : reruns.result()->data.accounts) {
    const auto failures = std::ranges::find_if(inquiries, [&](const Inquiry& one) {
      return one.finding.kind == Harm::failed_requests && one.finding.counts_requests() && !one.finding.is_declined &&
             findings::dependencies_of(*reruns.system().find(one.finding.subject))
                 .contains(reruns.system().find(account.group));
    });
    if (failures == inquiries.end()) continue;
    if (account.sagas_undone > 0)
      failures->lines.push_back({Line::Type::note, fmt::format("failed sagas of {} that left no step in effect: {}",
                                                               account.group, account.sagas_undone)});
    if (account.unconfirmed > kInFlight)
      failures->lines.push_back(
          {Line::Type::note,
           fmt::format("in the whole run, {} failed writes may have reached some replicas of {}, which keep them",
                       account.unconfirmed, account.group)});
    if (account.role == "store" && account.unacknowledged > kInFlight)
      failures->lines.push_back(
          {Line::Type::note, fmt::format("in the whole run, {} applied at least {} writes whose sender saw no success",
                                         account.group, account.unacknowledged)});
  }
}

// `is_examined`: each variant's own run has ended. `objection` is that to the first of them that does not pass.
std::string closing_text(const Report& report, const Request& request, bool is_interrupted, bool is_examined,
                         const std::string& objection, bool has_minor) {
  const std::string runs = fmt::format("{} run{}", report.runs, report.runs == 1 ? "" : "s");
  const std::string stop =
      is_interrupted
          ? "The search was interrupted"
          : fmt::format("The search was cut short (the limit is {}{})", request.runs_max,
                        report.runs < request.runs_max ? ", of which some are reserved for confirmations" : "");
  if (report.findings.empty() && (is_interrupted || !is_examined))
    return fmt::format("{} after {}, so it cannot say whether anything goes wrong.", stop, runs);
  std::string text =
      !report.findings.empty() ? runs + "."
      : objection.empty()
          ? fmt::format("Nothing {}went wrong at seed {}, in {}.", has_minor ? "major " : "", report.seed, runs)
          : fmt::format("There is no finding to explain at seed {}, in {}, but the run does not pass: {}.", report.seed,
                        runs, objection);
  if (!is_interrupted && !report.is_cut_short) return text;
  return fmt::format("{} {}, so it may have missed causes and remedies.", text, stop);
}

// A milder finding with the same causes as an earlier one follows from that one.
void mark_consequences(std::vector<Inquiry>& inquiries) {
  for (Inquiry& inquiry : inquiries) {
    const Inquiry& first = *std::ranges::find(inquiries, causes_of(inquiry), causes_of);
    const RunFinding& finding = inquiry.finding;
    const bool is_milder =
        finding.kind > Harm::failed_requests || finding.is_minor || finding.kind == first.finding.kind;
    if (&first != &inquiry && is_milder && !is_aftermath(finding, first.finding) && !causes_of(inquiry).empty())
      inquiry.follows = &first - inquiries.data();
    inquiry.is_secondary |= inquiry.follows.has_value();
  }
}

void add_mechanism(Inquiry& inquiry) {
  const RunFinding& finding = inquiry.finding;
  if (finding.kind == Harm::missed_expectation) return;
  if (!finding.mechanism.empty()) inquiry.lines.push_back({Line::Type::how, mechanism_text(finding)});
  if (!finding.risk.empty() && !finding.setting.empty())
    inquiry.lines.push_back({Line::Type::how, suspect_text(finding)});
  if (!finding.example.empty()) inquiry.lines.push_back({Line::Type::how, "the first case: " + finding.example});
}

void add_minor_headlines(const RunResult& result, bool has_inquiries, std::vector<std::string>& headlines) {
  for (const RunFinding& one : result.findings)
    if ((one.is_minor && one.kind == Harm::failed_requests) ||
        (!has_inquiries && one.kind != Harm::high_latency && !is_absorbed(one) && one.part <= 1))
      headlines.push_back(headline_text(one));
}

Assumptions assumptions_behind(const std::vector<Inquiry>& inquiries, const Reruns& reruns) {
  Assumptions all = assumptions_of(reruns.scenario());
  if (all.empty() || inquiries.empty() || reruns.result() == nullptr) return all;
  const RunFinding& finding = inquiries.front().finding;
  const Evidence evidence(finding, reruns.scenario(), *reruns.result());
  findings::GroupSet harmed, origins;
  for (const GroupSpec& group : reruns.system().groups()) {
    if (group.name == finding.subject) harmed.insert(&group);
    if (evidence.nearness(group, nullptr) == Evidence::Nearness::origin) origins.insert(&group);
  }
  return ranked_by_path(all, reruns.system(), harmed, origins);
}

// The sentence on assumed values follows the verdict, or the findings that it qualifies.
std::string summary_with_assumptions(const Report& report) {
  const std::string note = assumptions_note(report.assumed, "the first finding");
  if (note.empty()) return report.summary;
  return report.findings.empty() ? report.summary + " " + note : note + " " + report.summary;
}

}  // namespace

std::string suspect_text(const RunFinding& finding) {
  return fmt::format("{} {} ({})", finding.blamed, finding.risk, finding.setting);
}

tl::expected<Report, RunError> explain_scenario(const ScenarioText& text, const Request& request) {
  const trials::Runner runner(text, request.runner);
  const auto variants = runner.scenario().load_each(request.load);
  if (!variants) return tl::unexpected(RunError{RunError::Kind::input, variants.error().str()});
  Report report{text.name, request.load.variant, request.seed.value_or(variants->front().seed)};
  std::size_t examined = 0;
  std::string objection;
  std::vector<std::string> minor;
  for (const Scenario& scenario : *variants) {
    Reruns reruns(runner, scenario, request, report);
    reruns.run({Rerun()});
    std::vector<Inquiry> inquiries = reruns.result() != nullptr ? inquiries_of(reruns) : std::vector<Inquiry>();
    add_gauges(inquiries, reruns);
    const RunResult* result = reruns.result();
    for (Inquiry& inquiry : inquiries) find_causes(inquiry, reruns);
    mark_consequences(inquiries);
    report.assumed = assumptions_behind(inquiries, reruns);
    if (request.seeks_remedies) std::ranges::for_each(inquiries, add_mechanism);
    report.findings.assign(inquiries.begin(), inquiries.end());
    if (!inquiries.empty()) report.variant = scenario.variant;
    if (request.seeks_remedies && !inquiries.empty()) {
      if (request.maps_limits) report.limits = axes_of_limits(reruns);
      note_applied_writes(inquiries, reruns);
      find_remedies(inquiries, reruns, request, report);
    }
    if (result != nullptr && (!inquiries.empty() || variants->size() == 1)) {
      add_absorbed(report, reruns);
      add_minor_headlines(*result, !inquiries.empty(), minor);
    }
    // Where nothing goes wrong, the map shows how far the last variant is from its limits.
    if (request.maps_limits && result != nullptr && (!inquiries.empty() || &scenario == &variants->back())) {
      report.variant = scenario.variant;
      report.limits = limits_of(report.remedies, reruns, [&](const Limits& so_far) {
        report.limits = so_far;
        if (request.on_result) request.on_result(report);
      });
    }
    if (const auto& error = reruns.error()) return tl::unexpected(*error);
    examined += result != nullptr ? 1 : 0;
    if (result != nullptr && objection.empty()) objection = objection_of(*result);
    if (!inquiries.empty() || report.is_cut_short) break;
  }
  report.is_cut_short |= runner.is_cancelled();
  report.summary =
      closing_text(report, request, runner.is_cancelled(), examined == variants->size(), objection, !minor.empty());
  if (!minor.empty()) report.summary += fmt::format(" {}", fmt::join(minor, " "));
  report.summary = summary_with_assumptions(report);
  return report;
}

}  // namespace orrery::explain
