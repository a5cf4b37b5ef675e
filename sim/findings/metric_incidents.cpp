// Incidents from the metrics that declare a harm: lags, stale reads, job runs and counts of damage.
#include <algorithm>
#include <cmath>

#include "core/check.h"
#include "findings/incident.h"
#include "findings/thresholds.h"

namespace orrery::findings {

namespace {

using Polled = std::span<const Series::Sample>;

bool is_lag(const Metric& metric) { return metric.harm == Harm::backlog && metric.unit == MetricUnit::duration; }

Polled samples_before(Polled samples, Instant time) {
  return {samples.begin(), std::ranges::upper_bound(samples, time, {}, &Series::Sample::time)};
}

double peak_of(Polled samples) {
  return samples.empty() ? 0 : std::ranges::max(samples, {}, &Series::Sample::value).value;
}

double sum_of(Polled samples) {
  double sum = 0;
  for (const Series::Sample& sample : samples) sum += sample.value;
  return sum;
}

// The runs of consecutive samples above the limit.
std::vector<Polled> stretches_above(Polled samples, double limit) {
  std::vector<Polled> stretches;
  const auto is_above = [&](const Series::Sample& one) { return one.value > limit; };
  for (auto first = std::ranges::find_if(samples, is_above); first != samples.end();) {
    const auto after = std::find_if_not(first, samples.end(), is_above);
    stretches.emplace_back(first, after);
    first = std::find_if(after, samples.end(), is_above);
  }
  return stretches;
}

Incident undated_incident(const Series& series) {
  const std::string name(series.metric->name);
  return {{.kind = series.metric->harm,
           .subject = series.group->name,
           .evidence = name,
           .amount = series.figure,
           .series = series.can_be_drawn ? name : ""},
          series.group};
}

Episode& add_episode(Incident& incident, Polled stretch, const Series& series, Instant end) {
  incident.finding.resolution = series.step;
  incident.finding.is_ongoing = stretch.back().time == end;
  return incident.finding.episodes.emplace_back(Episode{stretch.front().time, stretch.back().time});
}

Incident& part_for(const Strike* strike, const Series& series, std::vector<Incident>& parts) {
  auto part = std::ranges::find_if(parts, [&](const Incident& one) {
    return strike == nullptr ? one.strikes.empty() : std::ranges::count(one.finding.faults, strike->id) > 0;
  });
  if (part == parts.end()) {
    part = parts.insert(part, undated_incident(series));
    part->finding.amount = 0;
  }
  part->attribute_to(strike);
  return *part;
}

// Consumers lag until their group has formed. That first rise and fall is over at the returned position.
std::size_t end_of_start_up(Polled calm) {
  const auto peak = std::ranges::adjacent_find(calm, std::greater(), &Series::Sample::value);
  if (peak == calm.end()) return 0;
  const auto bottom = std::ranges::adjacent_find(peak, calm.end(), std::less_equal(), &Series::Sample::value);
  return static_cast<std::size_t>(std::min(bottom, calm.end() - 1) - calm.begin());
}

// A consumer that ends behind may have lagged for most of the run, so only its best steps are usual.
double lag_limit(const Series& series, Polled calm, bool ends_behind) {
  std::vector<double> lags;
  for (const Series::Sample& sample : calm.empty() ? Polled(series.samples) : calm) lags.push_back(sample.value);
  std::ranges::sort(lags);
  const double usual = lags[calm.empty() || ends_behind ? 0 : lags.size() / 2];
  const auto between_events = static_cast<double>(series.samples.back().time.nanoseconds()) /
                              static_cast<double>(std::max(kPolls, series.events));
  return std::max(kLagFactor * usual, kFewCases * between_events);
}

std::vector<Incident> lag_incidents(const Series& series, Polled calm, bool ends_behind, const RunFacts& run) {
  const std::size_t started = end_of_start_up(calm);
  const double limit = lag_limit(series, started > 0 ? calm.subspan(started) : Polled(), ends_behind);
  std::vector<Incident> parts;
  for (const Polled stretch : stretches_above(Polled(series.samples).subspan(started), limit)) {
    // The lag began when the event was written that waited longest in its first step.
    const Instant written = stretch[0].time - Duration::nanoseconds(std::llround(stretch[0].value));
    Instant latest = written + Duration::nanoseconds(std::llround(limit));
    // But a redelivered event can be older than the last one that was on time.
    if (const Polled earlier = samples_before(series.samples, stretch[0].time - series.step); !earlier.empty())
      latest = std::max(latest, earlier.back().time - Duration::nanoseconds(std::llround(earlier.back().value)));
    const Strike* strike = run.attribution.suspect({.place = series.group, .time = written, .latest = latest});
    const double peak = peak_of(stretch);
    if (strike == nullptr && peak < kStallFactor * limit && !(ends_behind && stretch.back().time == run.end)) continue;
    Incident& part = part_for(strike, series, parts);
    add_episode(part, stretch, series, run.end).longest = Duration::nanoseconds(std::llround(peak));
    part.finding.amount = std::max(part.finding.amount, peak);
    part.is_stall |= peak >= kStallFactor * limit;
    part.written = part.written.value_or(written);
  }
  number_parts(parts, run);
  const double first_peak = peak_of(calm.first(started));
  for (Incident& part : parts) {
    if (started > 0) part.finding.from = std::max(part.finding.from, calm[started - 1].time);
    if (first_peak > parts[0].finding.amount) part.finding.usual = Duration::nanoseconds(std::llround(first_peak));
  }
  return parts;
}

// When the group first had a leader; the start of the run if it needs none.
Instant first_recovery(const GroupSpec* group, const ClueLog& clues) {
  for (const ClueLog::Track& track : clues.tracks())
    if (track.group == group && track.clue->stage == Clue::recovery) return track.sightings.front().time;
  return Instant::start();
}

std::vector<Incident> job_incidents(const Series& series, const RunFacts& run) {
  std::vector<Incident> parts;
  const Strike* strike = nullptr;
  for (const Polled stretch : stretches_above(series.samples, 0)) {
    const Instant seen = stretch[0].time;
    const Strike* nearest = run.attribution.suspect(
        {.place = series.group, .time = seen - series.step, .latest = seen, .may_be_late = true});
    // The trouble stays with its fault until a later one strikes.
    if (strike == nullptr || (nearest != nullptr && nearest->begin > strike->begin)) strike = nearest;
    Incident& part = part_for(strike, series, parts);
    add_episode(part, stretch, series, run.end).amount = std::llround(sum_of(stretch));
    part.finding.amount += sum_of(stretch);
    for (const Series::Sample& sample : stretch)
      part.finding.profile[run.step_of(sample.time).since_start() / Duration::seconds(1)] += std::llround(sample.value);
  }
  // A run is known to be missed only when the next one is due.
  const Instant led = first_recovery(series.group, run.clues);
  for (Incident& part : parts)
    if (part.strikes.empty() && part.finding.episodes.back().begin - series.step <= led + led.since_start())
      part.finding.basis = RunFinding::Basis::start_up;
  number_parts(parts, run);
  return parts;
}

// The harm goes on at about the rate that it had between the start-up and the first fault.
bool is_routine(const Series& series, Polled calm) {
  const Polled settled = calm.subspan(calm.size() / 2);
  return kBurstFactor * sum_of(settled) * static_cast<double>(series.samples.size()) >
         series.figure * static_cast<double>(settled.size());
}

// The fault that adds most to a harm which also occurs without it. The harm must be a burst while the fault is recent.
const Strike* aggravating_strike(const Series& series, const RunFacts& run) {
  const double all = sum_of(series.samples);
  double most = kReasonShare * all;
  const Strike* found = nullptr;
  for (const Strike* strike : run.attribution.suspects(series.group)) {
    const Instant end = std::min(strike->end, run.end);
    const Polled inside = samples_before(series.samples, end + (end - strike->begin) + series.step)
                              .subspan(samples_before(series.samples, strike->begin).size());
    if (inside.size() == series.samples.size()) continue;
    const double expected = (all - sum_of(inside)) * static_cast<double>(inside.size()) /
                            static_cast<double>(series.samples.size() - inside.size());
    if (sum_of(inside) < kBurstFactor * expected || sum_of(inside) - expected <= most) continue;
    most = sum_of(inside) - expected;
    found = strike;
  }
  return found;
}

// The fault at the onset is named only if the harm is mostly more than its level before that fault.
void date_whole(Incident& incident, const Series& series, Polled calm, const RunFacts& run) {
  for (const Polled stretch : stretches_above(series.samples, 0)) add_episode(incident, stretch, series, run.end);
  const double normal = sum_of(calm) / static_cast<double>(std::max<std::size_t>(1, calm.size()));
  if (sum_of(series.samples) < kBurstFactor * normal * static_cast<double>(series.samples.size()))
    return incident.attribute_to(aggravating_strike(series, run));
  const std::vector<Polled> bursts = stretches_above(series.samples, normal * kBurstFactor);
  if (bursts.empty()) return;
  const Polled main = sum_of(calm) > 0 ? std::ranges::max(bursts, {}, sum_of) : bursts.front();

  incident.attribute_to(run.attribution.suspect(
      {.place = series.group, .time = main[0].time - series.step, .latest = main[0].time, .may_be_late = true}));
}

}  // namespace

bool is_in_ledger(const Metric& metric, const GroupSpec& group) {
  return (metric.harm == Harm::lost_data || metric.harm == Harm::repeated_data) && data_metrics.concerns(*group.kind);
}

void estimate_later_lags(Series& series, std::span<const Backlog> steps) {
  if (!is_lag(*series.metric)) return;
  for (const Backlog& step : steps) {
    if (step.time <= series.measured_until) continue;
    series.samples.push_back({step.time, static_cast<double>(step.lag.nanoseconds())});
    series.figure = std::max(series.figure, series.samples.back().value);
    series.events += step.arrivals;
  }
}

void add_metric_incidents(const Series& series, const RunFacts& run, std::vector<Incident>& incidents) {
  const Metric& metric = *series.metric;
  ORRERY_CHECK(metric.harm != Harm::none, "a metric that declares a harm");
  if (series.figure <= metric.harmless || !std::isfinite(series.figure)) return;
  const Polled calm = samples_before(series.samples, run.faults.first_strike(component_of(*series.group, run.system)));
  const auto is_alike = [&](const Incident& one) {
    return one.finding.kind == metric.harm && one.place == series.group;
  };
  const auto known = std::ranges::find_if(incidents, is_alike);
  if (is_in_ledger(metric, *series.group)) {
    if (known == incidents.end() || known->finding.amount != series.figure) return;
    known->finding.series = metric.name;
    if (known->finding.episodes.empty())
      for (const Polled stretch : stretches_above(series.samples, 0)) add_episode(*known, stretch, series, run.end);
  } else if (is_lag(metric) && !series.samples.empty()) {
    const bool ends_behind =
        std::ranges::any_of(incidents, [&](const Incident& one) { return is_alike(one) && one.finding.is_ongoing; });
    std::ranges::move(lag_incidents(series, calm, ends_behind, run), std::back_inserter(incidents));
  } else if (metric.harm == Harm::failed_requests && sum_of(series.samples) == series.figure &&
             !is_routine(series, calm)) {
    std::ranges::move(job_incidents(series, run), std::back_inserter(incidents));
  } else {
    Incident incident = undated_incident(series);
    incident.is_by_product = metric.harm == Harm::stale_reads && known != incidents.end();
    if (!series.samples.empty())
      date_whole(incident, series, calm, run);
    else if (metric.harm != Harm::mechanism)
      attribute_by_timing(incident, incidents, run);
    incidents.push_back(std::move(incident));
  }
}

}  // namespace orrery::findings
