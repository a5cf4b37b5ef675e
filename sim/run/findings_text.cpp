#include "run/findings_text.h"

#include <algorithm>
#include <set>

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

std::string fate_text(const RunFinding& requests) {
  if (requests.kind == Harm::failed_requests && !requests.is_declined) return "failed";
  const char* delay = requests.kind == Harm::overdue_requests ? "overdue" : "slow";
  return fmt::format("{} {}", requests.amount == 1 ? "was" : "were", requests.is_declined ? "declined" : delay);
}

bool is_survival(const RunFinding& finding) { return finding.kind == Harm::mechanism && finding.subject.empty(); }

// The totals of other harms include unfinished requests, and would give the same client a second total.
bool tells_total(const RunFinding& finding) {
  return finding.kind == Harm::failed_requests && finding.total > 0 && finding.amount > 1 && finding.part == 0;
}

Duration time_unit(Instant time) { return Duration::milliseconds(time.seconds() < 1 ? 10 : 100); }

// A period is rounded outwards, so that it includes its first and last case.
std::string begin_text(Instant time) {
  const std::int64_t hundredths = (time - time.since_start() % time_unit(time)).nanoseconds() / 10'000'000;
  return fmt::format("{} s", static_cast<double>(hundredths) / 100);
}
std::string end_text(Instant time) { return begin_text(time + time_unit(time) - Duration::nanoseconds(1)); }

std::string extent_text(const RunFinding& finding) {
  const Episode* main = finding.largest_episode();
  if (main == nullptr) return finding.is_ongoing ? " when the run ends" : "";
  const bool reaches_end = finding.is_ongoing && main == &finding.episodes.back();
  if (finding.resolution > Duration() && !is_scattered(finding))
    return fmt::format(fmt::runtime(finding.episodes.size() > 1 && finding.kind != Harm::backlog
                                        ? "; the longest episode was from about {} to {}"
                                    : finding.kind == Harm::stale_reads ? ", all between about {} and {}"
                                                                        : ", between about {} and {}"),
                       begin_text(std::max(Instant::start(), main->begin - finding.resolution)),
                       reaches_end ? "the end" : end_text(main->last));
  if (is_scattered(finding))
    // Polling cannot tell a pause in the harm from one in the work.
    return fmt::format(
        fmt::runtime(finding.resolution > Duration() ? ", all between about {} and {}" : ", on and off from {} to {}"),
        begin_text(std::max(Instant::start(), finding.episodes.front().begin - finding.resolution)),
        end_text(finding.episodes.back().last));
  const std::string from = begin_text(main->begin), at = when_text(main->begin);
  if (main->amount == 0) return (finding.amount > 1 ? ", first at " : " at ") + at;
  // The total is that of the run, not that of the period.
  const std::string part = finding.episodes.size() > 1 ? fmt::format(", {} of them", grouped_count(main->amount))
                           : tells_total(finding)      ? ", all"
                                                       : "";
  if (reaches_end) return fmt::format("{} from {} to the end", part, from);
  if (at == when_text(main->last)) return fmt::format("{} at {}", part, at);
  return fmt::format("{} between {} and {}", part, from, end_text(main->last));
}

// It states only the order of events. Whether the fault is the cause takes a rerun.
std::string occasion_text(const RunFinding& finding) {
  const Episode* main = finding.largest_episode();
  if (main == nullptr)
    return finding.occasion.empty() || is_survival(finding) ? "" : ", in a run with " + finding.occasion;
  if (is_scattered(finding)) {
    main = main_episode(finding);
    const auto later = std::ranges::find_if(finding.episodes, [&](const Episode& one) {
      return !one.faults.empty() && std::ranges::find_first_of(one.faults, main->faults) == one.faults.end();
    });
    if (!main->faults.empty())
      return fmt::format(", {}following {}{}",
                         main == finding.episodes.data() ? "" : "at first without a fault and then ", main->occasion,
                         later == finding.episodes.end() ? "" : ", and later " + later->occasion);
  }
  if (!main->occasion.empty()) return ", following " + main->occasion;
  return is_of_start_up(finding) ? ", during the start-up" : "";
}

std::string as_sentence(std::string text) {
  if (text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
  return text + ".";
}

}  // namespace

bool is_of_start_up(const RunFinding& finding) {
  const std::vector<Episode>& all = finding.episodes;
  return finding.total > 0 && !finding.is_ongoing && !all.empty() && all.back().faults.empty() &&
         finding.occasion.empty() && all.front().begin.since_start() < kEpisodeGap + finding.longest &&
         all.back().last.seconds() < 5;
}

bool is_scattered(const RunFinding& finding) {
  if (finding.kind == Harm::stale_reads && finding.episodes.size() > 1) {
    const auto length = [&](const Episode& one) { return one.last - one.begin + finding.resolution; };
    Duration sum;
    for (const Episode& episode : finding.episodes) sum += length(episode);
    return length(*finding.largest_episode()) * 3 < sum * 2;
  }
  // These amounts need their whole period: a part would read as a total.
  const bool is_polled = finding.resolution > Duration();
  if (finding.episodes.size() < 2 || (is_polled && finding.kind == Harm::backlog)) return false;
  if (is_polled || (finding.part > 0 && finding.total > 0)) return true;
  const Episode& main = *finding.largest_episode();
  const double share = static_cast<double>(main.amount) / finding.amount;
  const auto is_alike = [&](const Episode& one) { return !one.faults.empty() && one.faults == main.faults; };
  return (finding.episodes.size() > 2 && share < 0.5) ||
         (share < 0.8 && std::ranges::all_of(finding.episodes, is_alike));
}

const Episode* main_episode(const RunFinding& finding) {
  if (!is_scattered(finding)) return finding.largest_episode();
  const auto struck = std::ranges::find_if(finding.episodes, [](const Episode& one) { return !one.faults.empty(); });
  return finding.resolution > Duration() && struck != finding.episodes.end() ? &*struck : finding.episodes.data();
}

std::string when_text(Instant time) { return begin_text(time + time_unit(time) / 2); }

std::string onset_text(const RunFinding& finding) {
  const Episode& first = finding.episodes.front();
  const bool is_period = first.amount > 0 && when_text(first.begin) != when_text(first.last);
  return is_period ? " since " + begin_text(first.begin) : ", first at " + when_text(first.begin);
}

std::string amount_text(const RunFinding& finding) {
  const Metric* metric = metric_of_amount(finding);
  return short_figure(metric != nullptr ? metric->unit : MetricUnit::count, finding.amount);
}

std::string label_text(const RunFinding& finding) {
  const bool is_one = finding.amount == 1;
  // Only consumers have this finding, and their queue begins at the writer.
  if (finding.evidence == "max_queue_length")
    return fmt::format("events not yet processed by {}, at the peak", finding.subject);
  if (const Metric* metric = metric_of_amount(finding))
    return caption_text(*metric, metric->form == MetricForm::histogram ? "max" : "", finding.subject, is_one) +
           (finding.usual > Duration()            ? " after start-up"
            : metric->unit == MetricUnit::percent ? " (whole run)"
                                                  : "");
  if (finding.kind == Harm::violation) return fmt::format("violation{} of {}", is_one ? "" : "s", finding.evidence);
  if (finding.kind == Harm::missed_expectation) return "expectation missed: " + finding.evidence;
  return fmt::format("request{} from {} {}", is_one ? "" : "s", finding.subject, fate_text(finding));
}

std::string harm_text(const RunFinding& finding) {
  if (is_survival(finding)) return "no request failed during " + finding.occasion;
  if (finding.kind == Harm::missed_expectation)
    return fmt::format("the expectation on {} was missed: {}", finding.evidence, finding.example);
  if (const Metric* metric = metric_of_amount(finding);
      metric != nullptr && metric->unit != MetricUnit::count && metric->unit != MetricUnit::percent)
    return fmt::format("the {} {} {}", label_text(finding), metric->unit == MetricUnit::rate ? "is about" : "was",
                       amount_text(finding));
  if (finding.evidence == "fallback_rate")
    return fmt::format("{} of all requests from {} got a fallback", amount_text(finding), finding.subject);
  const std::string share = tells_total(finding) ? " of " + grouped_count(finding.total) : "";
  const std::string text = fmt::format("{}{} {}", amount_text(finding), share, label_text(finding));
  if (!finding.operation.empty() && finding.amount > 1) return fmt::format("{} (only \"{}\")", text, finding.operation);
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
  constexpr std::size_t kLengthMax = 250;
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
    summary += ". How: " + (main->risk.empty() ? mechanism_text(*main, room(kLengthMax + 40)) : main->mechanism[0]);
  summary = as_sentence(summary);
  if (!main->risk.empty() || (!has_mechanism && !main->saturated.empty()))
    add(suspicion_text(*main));
  else if (!has_mechanism && main->kind <= Harm::wrong_data && !main->example.empty())
    add("the first: " + main->example);
  // Each kind of damage or failure is told, and so is the rest of a total.
  std::set<Harm> told{main->kind};
  bool has_more = false;
  for (const RunFinding& part : findings) {
    const bool is_rest = part.is_same_harm(*main) && part.total > 0;
    // One part of another client's harm would read as its total.
    const bool is_summed = !is_rest && part.part > 0 && part.total > 0 && !whole_harm(part, findings).is_declined;
    if (&part == &*main || (is_summed && part.part > 1)) continue;
    const RunFinding one = is_summed ? whole_harm(part, findings) : part;
    const bool is_echo =
        one.subject == main->subject && one.occasion == main->occasion && one.kind > Harm::failed_requests;
    if (!(is_rest || is_absorbed(one) || (is_notable(one) && !is_echo)) ||
        std::ranges::count(main->mechanism, harm_text(one)) > 0)
      continue;
    std::string text = is_rest ? "another " + amount_text(one) + " " + fate_text(one) : harm_text(one);
    const std::size_t bare_length = text.size();
    if (!is_absorbed(one) && !one.is_declined && (one.part > 0 || one.occasion != main->occasion) && !is_summed)
      text += occasion_text(one).empty() ? extent_text(one) : occasion_text(one);
    const bool is_severe = one.kind <= Harm::failed_requests;
    const bool is_first = told.insert(one.kind).second || (!has_more && one.total > 0 && one.kind == main->kind);
    const bool has_other_fault = is_notable(one) && !one.occasion.empty() && one.occasion != main->occasion;
    const std::size_t left = room(kLengthMax + (is_severe ? 110 : one.is_same_harm(*main) || has_other_fault ? 60 : 0));
    // A harm without its occasion says more than none.
    if (!(is_severe && is_first) && !is_rest && text.size() >= left) text.resize(bare_length);
    const bool fits = text.size() < left;
    if (is_rest || (is_severe ? is_first || fits : fits && (is_first || one.kind == main->kind)))
      add(is_rest || std::exchange(has_more, true) ? text : "also: " + text);
  }
  return summary;
}

}  // namespace orrery
