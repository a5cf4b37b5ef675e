// The lines "how": the mechanism, and figures from the time of the harm that stand out against the run without its
// cause.
#include <algorithm>

#include <fmt/ranges.h>

#include "explain/inquiry.h"
#include "patterns/registry.h"
#include "run/captions.h"
#include "run/findings_text.h"

namespace orrery::explain {

namespace {

struct Symptom {
  std::string_view metric, statistic = {};
  double least = 0, factor = 2;  // it must exceed the first, and the control's figure times the second
  std::string_view text = {};    // {0} is the group and {1} the figure; empty: the metric's caption
};
constexpr Symptom kSymptoms[] = {
    {"server_latency", "mean", 0, 3, "successful requests took {1} on average at {0}"},
    {"leaderless_time", {}, 0, 2, "{0} had no leader for {1}"},
    {"utilisation", {}, 0.8, 1.2, "the utilisation of {0} was {1}"},
    {"connect_failures"},
    {"rejected"},
    {"shed_by_breaker"},
    {"shed_by_bulkhead"},
    {"shed_by_rate_limit"},
    {"calls_given_up"},
    {"attempts_per_call", {}, 1.02, 1.02},
};

// The innermost groups come first, because their symptoms spread to their callers.
std::vector<std::pair<Symptom, const GroupSpec*>> possible_symptoms(const SystemGraph& system) {
  std::vector<Symptom> symptoms(std::begin(kSymptoms), std::end(kSymptoms));
  for (const MetricFamily* family : metric_families())
    for (const Metric& metric : family->metrics)
      if (metric.harm == Harm::mechanism) symptoms.push_back({metric.name});
  std::vector<std::pair<Symptom, const GroupSpec*>> all;
  for (const GroupSpec& group : system.groups())
    for (const Symptom& symptom : symptoms)
      if (family_of(*find_metric(symptom.metric)).concerns(*group.kind) &&
          (symptom.metric != "utilisation" || group.values.declared().find("workers") != nullptr) &&
          (symptom.metric != "calls_given_up" || !group.kind->has_operations))
        all.emplace_back(symptom, &group);
  std::ranges::stable_sort(all, {}, [](const auto& one) { return one.second->reach.size(); });
  return all;
}

std::string symptom_text(const Symptom& symptom, const std::string& group, double figure, double usual) {
  const Metric& metric = *find_metric(symptom.metric);
  const std::string amount = short_figure(metric.unit, figure);
  const std::string text = symptom.text.empty() ? amount + " " + caption_text(metric, {}, group, figure == 1)
                                                : fmt::format(fmt::runtime(symptom.text), group, amount);
  return usual > 0 ? fmt::format("{} (otherwise {})", text, short_figure(metric.unit, usual)) : text;
}

}  // namespace

void find_symptoms(Inquiry& inquiry, Reruns& reruns) {
  constexpr std::size_t kFactsMax = 2;
  constexpr Duration kGrain = Duration::milliseconds(100);
  const RunFinding& finding = inquiry.finding;
  if (!finding.mechanism.empty()) inquiry.lines.push_back({Line::Type::how, mechanism_text(finding)});
  if (finding.kind != Harm::missed_expectation && !finding.example.empty())
    return inquiry.lines.push_back({Line::Type::how, "the first case: " + finding.example});

  WindowExpression window;
  Duration &begin = window.begin.offset, &end = window.end.offset;
  end = reruns.result()->end.since_start();
  if (const Episode* main = finding.largest_episode();
      main != nullptr && !is_scattered(finding) && (main->amount > 0 || finding.resolution > Duration())) {
    const auto rounded = [&](Duration time) { return kGrain * (time.nanoseconds() / kGrain.nanoseconds()); };
    const Duration lead = finding.resolution + (finding.kind == Harm::failed_requests ? finding.longest : kGrain);
    begin = rounded(std::max(Duration(), main->begin.since_start() - lead));
    end = std::min(end, rounded(main->last.since_start()) + kGrain);
  }
  const auto symptoms = possible_symptoms(reruns.system());
  Trial harmed;
  for (const auto& [symptom, group] : symptoms)
    harmed.probes.emplace_back(probe_of(symptom.metric, symptom.statistic, *group)).during = window;
  const Trial control{inquiry.control, 0, harmed.probes};
  reruns.run({harmed, control});
  const RunResult *with = reruns.result(harmed), *without = reruns.result(control);
  if (with == nullptr || without == nullptr) return;

  std::vector<std::string> facts;
  std::set<std::string_view> told;
  for (std::size_t i = 0; i < symptoms.size(); ++i) {
    const auto& [symptom, group] = symptoms[i];
    const double figure = with->told[i].figure.value_or(0),
                 usual = with == without ? 0 : without->told[i].figure.value_or(0);
    if (!inquiry.path.contains(group) || figure <= std::max(symptom.least, symptom.factor * usual)) continue;
    // A latency says nothing without the usual one.
    if ((!symptom.statistic.empty() && usual == 0) || !told.insert(symptom.metric).second) continue;
    inquiry.focus.insert(group);
    // The mechanism already names what these count.
    const bool is_known = !finding.mechanism.empty() && find_metric(symptom.metric)->unit == MetricUnit::count;
    const bool is_beside = finding.total == 0 && !finding.mechanism.empty() && group->name != finding.subject;
    if (facts.size() < kFactsMax && !is_known && !is_beside)
      facts.push_back(symptom_text(symptom, group->name, figure, usual));
  }
  if (!facts.empty())
    inquiry.lines.push_back({Line::Type::how, fmt::format("measured from {} to {}: {}", when_text(Instant::at(begin)),
                                                          when_text(Instant::at(end)), fmt::join(facts, "; "))});
}

}  // namespace orrery::explain
