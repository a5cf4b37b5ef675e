// Incidents from the metrics that declare a harm: lags, stale reads, job runs and counts of damage.
#include <algorithm>
#include <cmath>
#include <utility>

#include "base/core/check.h"
#include "run/findings/baseline.h"
#include "run/findings/incident.h"
#include "run/findings/text.h"
#include "run/findings/thresholds.h"

namespace orrery::findings {

namespace {

using Polled = std::span<const Series::Sample>;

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

// A share counts for as long as its step lasts.
Dose dose_of(const Series::Sample& sample, const Metric& metric) {
  return {sample.time, sample.step, sample.value * (metric.unit == MetricUnit::percent ? sample.step.seconds() : 1)};
}

// The mean of a share, or a count per second.
double level_of(Polled samples, const Metric& metric) {
  double amount = 0, seconds = 0;
  for (const Series::Sample& sample : samples) {
    amount += dose_of(sample, metric).amount;
    seconds += sample.step.seconds();
  }
  return samples.empty() ? 0 : amount / seconds;
}

bool has_harm(const Series::Sample& sample) { return sample.value > 0; }

// The runs of consecutive samples above a limit.
std::vector<Polled> stretches_where(Polled samples, const auto& is_above) {
  std::vector<Polled> stretches;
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

Episode& add_episode(Incident& incident, Polled stretch, Instant end) {
  incident.finding.resolution = stretch.front().step;
  incident.finding.is_ongoing = stretch.back().time == end;
  return incident.finding.episodes.emplace_back(Episode{stretch.front().time, stretch.back().time});
}

Incident& part_for(const Strike* strike, const Series& series, std::vector<Incident>& parts) {
  auto part = std::ranges::find_if(parts, [&](const Incident& one) { return one.is_attributed_to(strike); });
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
  if (peak == calm.end()) {
    // With a constant service time, the lag only rises to its level.
    const auto is_level = [](const auto& one, const auto& next) { return has_harm(one) && one.value == next.value; };
    const auto level = std::ranges::adjacent_find(calm, is_level);
    return level == calm.end() ? 0 : static_cast<std::size_t>(level - calm.begin());
  }
  const auto bottom = std::ranges::adjacent_find(peak, calm.end(), std::less_equal(), &Series::Sample::value);
  return static_cast<std::size_t>(std::min(bottom, calm.end() - 1) - calm.begin());
}

// A consumer that ends behind may have lagged for most of the run, so only its best steps are usual.
double usual_lag(const Series& series, Polled calm, bool ends_behind) {
  std::vector<double> lags;
  for (const Series::Sample& sample : calm.empty() ? Polled(series.samples) : calm)
    if (has_harm(sample)) lags.push_back(sample.value);  // an idle step says nothing
  if (lags.empty()) return calm.empty() ? 0 : usual_lag(series, {}, ends_behind);
  std::ranges::sort(lags);
  return lags[calm.empty() || ends_behind ? 0 : lags.size() / 2];
}

// Where events are rare, the limit is relative to the run so far, so that it does not depend on what follows.
double lag_limit(const Series& series, double usual, Instant time) {
  const double between_events = static_cast<double>(series.samples.back().time.nanoseconds()) /
                                static_cast<double>(std::max<std::int64_t>(1, series.events));
  return std::max(kLagFactor * usual,
                  kFewCases * std::min(between_events, static_cast<double>(time.nanoseconds()) / kPolls));
}

// When the event was written that waited longest. That can have been up to a step earlier.
Instant written_at(const Series::Sample& lag) { return lag.time - Duration::nanoseconds(std::llround(lag.value)); }

// `first` is the first of the `settled` samples in a stretch above the limit.
Onset onset_of_lag(const Series::Sample& first, Polled settled, double limit, const GroupSpec* group) {
  const Instant written = written_at(first);
  Instant latest = written + Duration::nanoseconds(std::llround(limit));
  // A redelivered event can be older than the last one that was on time.
  const Polled earlier(settled.data(), &first);
  if (!earlier.empty()) latest = std::max(latest, written_at(earlier.back()));
  // No fault has held up an event that was already unusually late.
  const double unusual = kTailFactor * std::max(settled[0].value, peak_of(samples_before(settled, written)));
  for (const Series::Sample& one : earlier)
    if (one.value > unusual && written_at(one) <= written + one.step) latest = std::min(latest, one.time);
  return {.place = group, .time = written, .latest = latest, .is_backlog = true};
}

// The episode begins when its first work began to wait, or when the fault began to hold that work.
void add_wait(Incident& part, Polled stretch, const Strike* strike, Instant end) {
  RunFinding& finding = part.finding;
  Instant since = std::max(written_at(stretch.front()), strike != nullptr ? strike->begin : Instant::start());
  if (!finding.episodes.empty()) since = std::max(since, finding.episodes.back().last);
  Episode& episode = add_episode(part, stretch, end);
  episode.begin = std::min(episode.begin, since);
  episode.longest = Duration::nanoseconds(std::llround(peak_of(stretch)));
  finding.amount = std::max(finding.amount, peak_of(stretch));
  if (finding.is_ongoing) finding.example = "The oldest work has waited since " + when_text(written_at(stretch.back()));
}

// When the work was written that is unfinished at the end, if it has outlasted the last step. Otherwise Instant::max().
Instant held_since(const Series& series) {
  const Series::Sample& last = series.samples.back();
  return written_at(last) < last.time - last.step ? written_at(last) : Instant::max();
}

// However rare the events are, work is stuck if it has waited far longer than any before it.
bool is_stuck(const Series& series, Polled settled, double usual) {
  const Instant since = held_since(series);
  const double precedent = kTailFactor * peak_of(samples_before(settled, since));
  return since != Instant::max() &&
         series.samples.back().value > std::max(kStallFactor * kLagFactor * usual, precedent);
}

// In the second half of the run, a saturated node always had work waiting, or the lag grew from quarter to quarter.
bool stays_behind(const Series& series, const RunFacts& run) {
  const auto quarter = [&](int number) {
    const auto until = [&](int part) {
      return samples_before(series.samples, Instant::at(run.end.since_start() * part / 4));
    };
    return until(number).subspan(until(number - 1).size());
  };
  const Polled last = quarter(4);
  if (!last.empty() && std::ranges::min(last, {}, &Series::Sample::value).value > peak_of(quarter(2)) &&
      peak_of(quarter(2)) > peak_of(quarter(1)) && held_since(series) != Instant::max() && series.events >= kFewCases)
    return true;
  const BusiestNode busiest = run.backlogs.busiest_of(*series.group);
  const auto is_early_or_long = [&](const Backlog& one) {
    return one.time.since_start() <= run.end.since_start() / 2 ||
           static_cast<double>(one.least) >= kLagFactor * static_cast<double>(busiest.workers);
  };
  return busiest.utilisation >= kSaturation && std::ranges::all_of(run.backlogs.of(series.group), is_early_or_long);
}

// A harm that exists from the start has no usual level to exceed. Empty if there is no such harm.
Polled initial_harm(const Series& series, std::size_t started, double usual, bool ends_behind, const RunFacts& run) {
  const std::vector<Polled> waits = stretches_where(series.samples, has_harm);
  if (!waits.empty() && waits.back().back().time == run.end && (ends_behind || stays_behind(series, run)))
    return waits.back();
  const Polled start_up = Polled(series.samples).first(started);
  const auto longest = kStartUpWaitShare * static_cast<double>(run.end.nanoseconds());
  if (peak_of(start_up) < std::max(longest, kLagFactor * usual)) return {};
  return {std::ranges::find_if(start_up, has_harm), start_up.end()};
}

// `behind` is the incident that has counted the group's backlog at the end of the run; nullptr if there is none.
std::vector<Incident> lag_incidents(const Series& series, Polled calm, const Incident* behind, const RunFacts& run) {
  const bool ends_behind = behind != nullptr;
  // Work that is held until the end must not make its own age usual.
  if (const Polled before = samples_before(calm, held_since(series)); end_of_start_up(before) > 0) calm = before;
  const std::size_t started = end_of_start_up(calm);
  const Polled settled = Polled(series.samples).subspan(started),
               baseline = started > 0 ? calm.subspan(started) : Polled();
  const double usual = usual_lag(series, baseline, ends_behind);
  // Without a calm period, an early lag may be that of the start-up.
  const bool ends_stuck = is_stuck(series, settled, usual);
  const auto limit_at = [&](Instant time) {
    return ends_stuck && time > held_since(series) ? kLagFactor * usual
                                                   : lag_limit(series, usual, calm.empty() ? run.end : time);
  };
  const auto is_high = [&](const Series::Sample& one) { return one.value > limit_at(one.time); };
  std::vector<Incident> parts;
  for (const Polled stretch : stretches_where(settled, is_high)) {
    const double peak = peak_of(stretch), limit = limit_at(stretch[0].time);
    const Onset onset = onset_of_lag(stretch[0], settled, limit, series.group);
    const Strike* strike = run.attribution.suspect(onset);
    // It neither ends with the fault nor stands out from the lags before it.
    if (strike != nullptr && strike->is_long_over(stretch.back().time) && peak < kTailFactor * peak_of(baseline))
      strike = nullptr;
    if (strike == nullptr && peak < kStallFactor * lag_limit(series, usual, run.end) &&
        !((ends_behind || ends_stuck) && stretch.back().time == run.end))
      continue;
    Incident& part = part_for(strike, series, parts);
    add_wait(part, stretch, strike, run.end);
    part.is_stall |= peak >= kStallFactor * limit;
    part.written = part.written.value_or(onset.time);
  }
  if (Polled stretch = parts.empty() ? initial_harm(series, started, usual, ends_behind, run) : Polled();
      !stretch.empty()) {
    const Strike* strike = ends_behind && !behind->strikes.empty() ? behind->strikes.front() : nullptr;
    if (strike != nullptr)
      stretch = stretch.subspan(std::min(samples_before(stretch, strike->begin).size(), stretch.size() - 1));
    add_wait(part_for(strike, series, parts), stretch, strike, run.end);
    parts.back().is_stall = true;
    return parts;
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
  for (const Polled stretch : stretches_where(series.samples, has_harm)) {
    const Instant seen = stretch[0].time;
    const Strike* nearest = run.attribution.suspect(
        {.place = series.group, .time = seen - stretch[0].step, .latest = seen, .may_be_late = true});
    // The trouble stays with its fault until a later one strikes.
    if (strike == nullptr || (nearest != nullptr && nearest->begin > strike->begin)) strike = nearest;
    Incident& part = part_for(strike, series, parts);
    add_episode(part, stretch, run.end).amount = std::llround(sum_of(stretch));
    part.finding.amount += sum_of(stretch);
    for (const Series::Sample& sample : stretch)
      part.finding.profile[run.step_of(sample.time).since_start() / Duration::seconds(1)] += std::llround(sample.value);
  }
  // A run is known to be missed only when the next one is due.
  const Instant led = first_recovery(series.group, run.clues);
  for (Incident& part : parts)
    if (part.strikes.empty() && part.finding.episodes.back().begin - part.finding.resolution <= led + led.since_start())
      part.finding.basis = RunFinding::Basis::start_up;
  number_parts(parts, run);
  return parts;
}

// The harm goes on at about the rate that it had between the start-up and the first fault.
bool is_routine(const Series& series, Polled calm) {
  return kBurstFactor * level_of(calm.subspan(calm.size() / 2), *series.metric) >
         level_of(series.samples, *series.metric);
}

// The fault at the onset, if the harm is new or stays above all that came before. Otherwise one that aggravates it.
const Strike* cause_of_whole(const Series& series, Polled calm, const RunFacts& run) {
  const Metric& metric = *series.metric;
  double precedent = 0;
  for (const Series::Sample& one : calm) precedent = std::max(precedent, level_of({&one, 1}, metric));
  const std::vector<Polled> bursts = stretches_where(
      series.samples, [&](const Series::Sample& one) { return level_of({&one, 1}, metric) > precedent; });
  if (!calm.empty() && !bursts.empty() && level_of(Polled(series.samples).subspan(calm.size()), metric) > precedent) {
    const Series::Sample& first = (precedent > 0 ? std::ranges::max(bursts, {}, sum_of) : bursts.front()).front();
    // Damage can come to light at any time, but reads show at once that a copy is behind.
    return run.attribution.suspect({.place = series.group,
                                    .time = first.time - first.step,
                                    .latest = first.time,
                                    .may_be_late = metric.harm != Harm::stale_reads});
  }
  std::vector<Dose> doses;
  doses.reserve(series.samples.size());
  for (const Series::Sample& sample : series.samples) doses.push_back(dose_of(sample, metric));
  return aggravating_strike(doses, run.attribution.suspects(series.group));
}

}  // namespace

bool is_lag(const Metric& metric) {
  return metric.harm == Harm::backlog && metric.unit == MetricUnit::duration && metric.harmless == 0;
}

bool is_in_ledger(const Metric& metric, const GroupSpec& group) {
  return (metric.harm == Harm::lost_data || metric.harm == Harm::repeated_data) && data_metrics.concerns(*group.kind);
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
      for (const Polled stretch : stretches_where(series.samples, has_harm)) add_episode(*known, stretch, run.end);
  } else if (is_lag(metric) && !series.samples.empty()) {
    const auto behind =
        std::ranges::find_if(incidents, [&](const Incident& one) { return is_alike(one) && one.finding.is_ongoing; });
    std::ranges::move(lag_incidents(series, calm, behind != incidents.end() ? &*behind : nullptr, run),
                      std::back_inserter(incidents));
  } else if (metric.harm == Harm::failed_requests && sum_of(series.samples) == series.figure &&
             !is_routine(series, calm)) {
    std::ranges::move(job_incidents(series, run), std::back_inserter(incidents));
  } else {
    Incident incident = undated_incident(series);
    incident.is_by_product = metric.harm == Harm::stale_reads && known != incidents.end();
    for (const Polled stretch : stretches_where(series.samples, has_harm)) add_episode(incident, stretch, run.end);
    if (!series.samples.empty())
      incident.attribute_to(cause_of_whole(series, calm, run));
    else if (metric.harm != Harm::mechanism)
      attribute_by_timing(incident, incidents, run);
    incidents.push_back(std::move(incident));
  }
}

}  // namespace orrery::findings
