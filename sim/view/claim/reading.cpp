// A claim at one moment: its figure, caption and colour.
#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "parts/kit/captions.h"
#include "run/findings/text.h"
#include "view/cards/activity.h"
#include "view/claim/claim.h"
#include "view/claim/closing_figure.h"
#include "view/claim/measure_choice.h"
#include "view/claim/sampler.h"

namespace orrery::scene {

namespace {

using picture::Ink;

// No request has ended, and none has failed.
bool is_waiting(const Claim& claim, std::size_t position) {
  return claim.is_stalled[position] && (claim.overdue[position] == 1 || claim.metric->name == "success_rate");
}

// The end of a caption, with the space before it.
std::string period_at(const Claim& claim, Instant time) {
  // A lost message shows only when a later one overtakes it.
  if (claim.metric->harm == Harm::lost_data && claim.is_found && time < claim.end) return " (detected so far)";
  if (claim.trailing) return fmt::format(" (last {})", exact_text(*claim.trailing));
  if (claim.begin > Instant::start())
    return fmt::format(" (from {} {})", moment_text(claim.begin),
                       claim.until < claim.end ? "to " + moment_text(claim.until) : "on");
  const Aggregation aggregation = caption_of(*claim.metric).aggregation;
  const bool is_total_time = aggregation == Aggregation::total && claim.metric->unit == MetricUnit::duration;
  return aggregation == Aggregation::level || is_total_time ? "" : " so far";
}

// Why a claim has no figure of its own at some moment.
enum class Lack : std::uint8_t { none, waiting, failing, warm_up, nothing_processed, not_counted, no_sample };

Lack lack_at(const Claim& claim, Instant time) {
  const std::size_t position = claim.index_at(time);
  const std::optional<double> value = claim.shown(position);
  if (claim.is_stalled[position]) return is_waiting(claim, position) ? Lack::waiting : Lack::failing;
  if (time < claim.begin && claim.begin == Instant::at(claim.figure.warm_up)) return Lack::warm_up;
  if (!value && claim.is_found && claim.metric->name == "lag_time") return Lack::nothing_processed;
  if (!value) return claim.is_damage ? Lack::not_counted : Lack::no_sample;
  // The headline dates damage in hindsight, before its metric can count it.
  const auto has_begun = [&](const RunFinding& one) {
    return one.series == claim.metric->name && is_of_data(one.kind) && one.resolution == Duration() &&
           !one.episodes.empty() && one.episodes.front().begin <= time;
  };
  return claim.is_found && value == 0.0 && std::ranges::any_of(claim.findings, has_begun) ? Lack::not_counted
                                                                                          : Lack::none;
}

constexpr double kNotableShare = 0.05;

// The requests that a value leaves out.
std::string reservation_at(const Claim& claim, std::size_t position, double value) {
  const double failed = claim.left_out[position], late = claim.late(position);
  if (failed >= kNotableShare) return fmt::format(", but {} fail", short_figure(MetricUnit::percent, failed));
  if (late >= kNoticeableShare) return fmt::format(", but {} are late", short_figure(MetricUnit::percent, late));
  return late > 0 || (claim.overdue[position] >= kNotableShare && value > 0) ? ", some are late" : "";
}

// The first case that applies decides the colour.
Ink ink_at(const Claim& claim, Instant time, double value) {
  const std::size_t position = claim.index_at(time);
  if (claim.left_out[position] >= kNotableShare || (claim.has_failed && time >= claim.end)) return Ink::refusing;
  if (time >= claim.end && !claim.trailing && claim.verdict_ink) return *claim.verdict_ink;
  const Ink ink = ink_of_value(claim, value, time);
  const bool is_late =
      claim.late(position) >= kNotableShare || (claim.overdue[position] >= kNotableShare && claim.is_found);
  if (is_late && ink != Ink::refusing) return Ink::slow;
  if (ink != Ink::serving && (ink != Ink::good || !claim.is_troubled(time))) return ink;
  const auto is_lasting = [&](const RunFinding& one) {
    return !one.counts_requests() && one.episode_at(time) != nullptr && measures_harm(claim.figure, one);
  };
  return std::ranges::any_of(claim.findings, is_lasting) ? claim.verdict_ink.value_or(Ink::serving) : Ink::serving;
}

}  // namespace

std::optional<double> Claim::shown(std::size_t position) const {
  return metric->unit == MetricUnit::percent && is_stalled[position] ? 0.0 : values[position];
}

double Claim::late(std::size_t position) const {
  if (metric->unit != MetricUnit::percent || metric->caption.better != Better::higher) return 0;
  return is_waiting(*this, position) ? 1 : values[position].value_or(0) * missing[position];
}

bool Claim::is_troubled(Instant time) const {
  return std::ranges::any_of(findings, [&](const RunFinding& one) {
    if (is_of_requests(one.kind)) return one.episode_at(time, activity_window(end)) != nullptr;
    return one.kind <= Harm::repeated_data && !one.is_minor &&
           time >= (one.episodes.empty() ? end : one.episodes.front().begin);
  });
}

Reading reading_at(const Claim& claim, Instant time, bool names_scope) {
  if (claim.values.empty()) return {};
  const std::size_t position = claim.index_at(time);
  const std::optional<double> value = claim.shown(position);
  const std::string period = period_at(claim, time);
  const std::string caption =
      caption_text(*claim.metric, claim.figure.statistic, names_scope ? claim.scope : "", value == 1.0);
  const auto scope = [&](const char* preposition) { return claim.scope.empty() ? "" : preposition + claim.scope; };
  const auto stalled = [&](std::string_view outcome, Ink ink) {
    return Reading{claim.metric->unit == MetricUnit::percent ? "0%" : "none",
                   fmt::format("of the requests{} {}{}", scope(" from "), outcome, period), ink};
  };
  switch (lack_at(claim, time)) {
    case Lack::waiting: return stalled("complete, all are still waiting", Ink::slow);
    case Lack::failing: return stalled("succeed", Ink::refusing);
    case Lack::warm_up: return {"–", fmt::format("{} (warm-up until {})", caption, moment_text(claim.begin))};
    case Lack::nothing_processed: return {"0", "new messages processed" + scope(" by ") + period};
    case Lack::not_counted: return {"–", caption + " (not yet counted)", Ink::refusing};
    case Lack::no_sample: return {"–", caption + (claim.trailing ? " (no recent sample)" : " (no sample yet)")};
    case Lack::none: break;
  }
  ORRERY_CHECK(value.has_value(), "a claim that lacks nothing has a value");
  return {short_figure(claim.metric->unit, *value), caption + reservation_at(claim, position, *value) + period,
          ink_at(claim, time, *value), claim.metric->help, period.empty() ? "" : period.substr(1)};
}

Reading lead_reading(const Claim& claim, Instant time) {
  return time >= claim.end && claim.closing ? claim.closing->reading : reading_at(claim, time);
}

}  // namespace orrery::scene
