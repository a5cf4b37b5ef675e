// The lines "how": figures from the time of the harm that stand out against the run without its cause.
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
    {"server_latency", "mean", 0, 3, "{0} responded in {1} on average"},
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

// What the servers did in the window and not in the control run: the first step of each group in each direction.
void add_reactions(Inquiry& inquiry, const SystemGraph& system, const RunResult& with, const RunResult& without,
                   Instant begin, Instant end) {
  constexpr std::size_t kReactionsMax = 3;
  std::set<std::pair<const GroupSpec*, Tone>> told;
  for (const StoryLine& line : with.story) {
    // The lines of whole groups only report rates.
    const GroupSpec* group =
        system.find(line.who) != nullptr || line.who == "fault" ? nullptr : system.find(group_of_instance(line.who));
    const auto is_same = [&](const StoryLine& other) { return other.who == line.who && other.time == line.time; };
    if (line.time < begin || line.time > end || !inquiry.path.contains(group) || line.tone == Tone::down ||
        line.tone == Tone::paused || (&with != &without && std::ranges::any_of(without.story, is_same)) ||
        !told.emplace(group, line.tone).second)
      continue;
    inquiry.focus.insert(group);
    if (told.size() <= kReactionsMax)
      inquiry.lines.push_back(
          {Line::Type::how, fmt::format("at {}, {} {}", when_text(line.time), line.who, line.text)});
  }
}

}  // namespace

void find_symptoms(Inquiry& inquiry, Reruns& reruns) {
  constexpr std::size_t kFactsMax = 3;
  constexpr Duration kGrain = Duration::milliseconds(100);
  const RunFinding& finding = inquiry.finding;
  if (finding.kind != Harm::missed_expectation && !finding.example.empty())
    return inquiry.lines.push_back({Line::Type::how, "the first case: " + finding.example});

  WindowExpression window;
  Duration &begin = window.begin.offset, &end = window.end.offset;
  end = reruns.result()->end.since_start();
  if (const Episode* main = finding.largest_episode();
      main != nullptr && (main->amount > 0 || finding.resolution > Duration())) {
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
    if (facts.size() < kFactsMax) facts.push_back(symptom_text(symptom, group->name, figure, usual));
  }
  if (!facts.empty())
    inquiry.lines.push_back({Line::Type::how, fmt::format("from {} to {}, {}", when_text(Instant::at(begin)),
                                                          when_text(Instant::at(end)), fmt::join(facts, "; "))});
  add_reactions(inquiry, reruns.system(), *with, *without, Instant::at(begin), Instant::at(end + kEpisodeGap));
}

}  // namespace orrery::explain
