#include "presentation/claim/figures.h"

#include <algorithm>
#include <array>
#include <utility>

#include "findings/text.h"
#include "kit/captions.h"

namespace orrery::scene {

namespace {

using picture::Ink;

struct ClaimAt {
  const Claim& claim;
  Instant time;

  std::optional<double> value() const { return claim.shown(claim.index_at(time)); }

  bool is_clearly_worse_than(const ClaimAt& other, double factor = 1.2) const {
    constexpr double kClearShare = 0.02;
    const std::optional<double> own = value(), theirs = other.value();
    const Better better = caption_of(*claim.metric).better;
    if (!own || !theirs || better == Better::neither) return false;
    const auto [low, high] = better == Better::higher ? std::pair(*own, *theirs) : std::pair(*theirs, *own);
    return claim.metric->unit == MetricUnit::percent ? high - low > kClearShare : high > low * factor;
  }
};

// Without the start-up, in which nothing has a leader or a connection yet, unless requests failed in it.
ClaimAt worst_of(const Claim& claim, Instant until) {
  const double sign = caption_of(*claim.metric).better == Better::higher ? -1 : 1;
  Instant from = Instant::at(claim.end.since_start() / 20 + claim.trailing.value_or(Duration()));
  for (const RunFinding& finding : claim.findings)
    if ((finding.kind == Harm::failed_requests || (claim.is_found && !finding.is_minor)) && !finding.episodes.empty())
      from = std::min(from, finding.episodes.front().begin);
  Instant worst = until;
  for (std::size_t i = claim.index_at(from), last = claim.index_at(until); i < last; ++i)
    if (const auto value = ClaimAt{claim, claim.time_of(i)}.value(), known = ClaimAt{claim, worst}.value();
        value && (!known || sign * *value > sign * *known))
      worst = claim.time_of(i);
  return {claim, worst};
}

// A difference is shown a little longer than it lasts, so that its figure does not flicker.
bool differs_lately(const Claim& own, const Claim& rival, Instant time) {
  return std::ranges::any_of(std::array{0, 1, 2}, [&](int back) {
    const ClaimAt one{own, time - own.end.since_start() / 60 * back}, other{rival, one.time};
    if (own.trailing && caption_of(*own.metric).better != Better::neither && one.value() && other.value())
      return one.is_clearly_worse_than(other, 1.1) || other.is_clearly_worse_than(one, 1.1);
    return reading_at(own, one.time).value != reading_at(rival, one.time).value;
  });
}

// A count of work is neither good nor bad, unless it stands still while the rival's goes on.
bool has_stalled(const Claim& own, const Claim& rival, Instant time) {
  constexpr std::string_view kWork[] = {"handled", "events_handled", "changes_shown", "changes_relayed"};
  const auto gain = [&](const Claim& claim) {
    return ClaimAt{claim, time}.value().value_or(0) -
           ClaimAt{claim, time - own.end.since_start() / 10}.value().value_or(0);
  };
  return std::ranges::count(kWork, own.metric->name) > 0 && gain(own) < gain(rival) / 10 &&
         ClaimAt{own, time}.value() < ClaimAt{rival, time}.value();
}

void rank_against(Figure& figure, const ClaimAt& at, Figure& own, const ClaimAt& own_at) {
  Ink& ink = figure.reading.ink;
  if (own_at.is_clearly_worse_than(at)) {
    own.reading.ink = Ink::refusing;
    ink = ink == Ink::refusing || at.claim.is_troubled(at.time) ? Ink::quiet : Ink::good;
  } else if (at.is_clearly_worse_than(own_at)) {
    ink = Ink::refusing;
    if (own.reading.ink != Ink::refusing && !own_at.claim.is_troubled(own_at.time)) own.reading.ink = Ink::good;
  } else if (ink != Ink::refusing) {
    ink = Ink::quiet;
  }
}

bool differs_more_since_fault(const Claim& own, const Claim& rival, Instant time) {
  constexpr double kClearShare = 0.02;
  if (!own.trailing || own.since_fault.empty() || rival.since_fault.empty()) return false;
  const auto gap = [&](const Claim& one, const Claim& other) {
    const std::optional<double> first = ClaimAt{one, time}.value(), second = ClaimAt{other, time}.value();
    return first && second ? std::abs(*first - *second) : 0;
  };
  return gap(own.since_fault[0], rival.since_fault[0]) > std::max(kClearShare, 2 * gap(own, rival));
}

// The headline's own figure, and that of the next incident. Otherwise a recovery would make a harmful run look healthy.
std::vector<Reading> closing_readings(const Claim& claim) {
  const RunFinding* lead = leading_finding(claim.findings);
  if (lead == nullptr) return {};
  const bool is_severe = claim.has_failed || std::ranges::any_of(claim.findings, [](const RunFinding& one) {
                           return one.kind <= Harm::failed_requests && !one.is_minor;
                         });
  const auto reading_of = [&](const RunFinding& one) {
    const std::string period = one.basis == RunFinding::Basis::background ? "background errors"
                               : one.kind == Harm::stale_reads            ? "whole run"
                                                                          : period_text(one);
    const Ink ink = one.amount == 0 ? Ink::good : is_severe ? Ink::refusing : Ink::slow;
    Reading reading{amount_text(one), label_text(one), ink};
    if (!period.empty()) reading.caption += " " + (reading.period = "(" + period + ")");
    return reading;
  };
  std::vector<Reading> readings{reading_of(*lead)};
  for (const RunFinding& one : claim.findings)
    if (&one != lead && is_notable(one)) readings.push_back(reading_of(one));
  return readings;
}

// The figures of the scenario's `result` that cover the same period.
std::vector<Figure> told_figures(std::span<const Claim> claims, const Reading& own) {
  std::vector<Figure> figures{{claims.front().name, own}};
  for (const Claim* rival : rivals_of(claims, true))
    if (rival->told && rival->told->period == own.period) figures.push_back({rival->name, *rival->told});
  return figures;
}

bool is_lagging(const Claim& line, Instant time) {
  return std::ranges::any_of(line.findings, [&](const RunFinding& one) {
    return one.kind == Harm::backlog && one.series == line.metric->name &&
           (line.scope.empty() || line.scope == one.subject) && one.episode_at(time) != nullptr;
  });
}

// What takes the place of the claim, the most severe first. Empty if the claim itself shows the worst.
std::vector<Reading> harm_readings(const Claim& claim, Instant time) {
  if (time >= claim.end && (claim.is_found || claim.has_failed)) return closing_readings(claim);
  if (!claim.is_found) return {};
  std::vector<Reading> readings;
  const Claim* worst = nullptr;
  double lowest = 1;
  const auto consider = [&](const Claim& line) {
    const std::optional<double> value = ClaimAt{line, time}.value();
    if (is_of_data(line.metric->harm) && value > 0 && readings.empty()) readings.push_back(reading_at(line, time));
    if (line.metric->name != "success_rate" || value.value_or(1) >= lowest) return;
    worst = &line;
    lowest = value.value_or(1);
  };
  consider(claim);
  std::ranges::for_each(claim.peers, consider);
  // A latency says more than a share of late requests, but it omits those that fail or are stuck.
  const auto omits_many = [&](std::size_t step) {
    return worst->values[step].value_or(0) * (1 - worst->overdue[step]) < 0.9;
  };
  if (worst != nullptr && (worst != &claim || !readings.empty()) &&
      (claim.metric->name != "latency" || worst->scope != claim.scope || omits_many(worst->index_at(time))))
    readings.push_back(reading_at(*worst, time));
  // The worst client may send only a few requests.
  if (worst != &claim && claim.metric->name == "success_rate" && ClaimAt{claim, time}.value().value_or(1) < 0.9)
    readings.insert(readings.end() - 1, reading_at(claim, time));
  if (!readings.empty() && is_lagging(claim, time)) readings.push_back(reading_at(claim, time));
  // A healthy figure must not stand alone over a backlog.
  for (const Claim& lag : claim.peers)
    if (readings.empty() && is_lagging(lag, time)) readings = {reading_at(claim, time), reading_at(lag, time)};
  return readings;
}

}  // namespace

Reading lead_reading(const Claim& claim, Instant time) {
  if (claim.values.empty()) return {};
  const std::vector<Reading> harms = harm_readings(claim, time);
  if (!harms.empty()) return harms.front();
  return time >= claim.end && claim.told ? *claim.told : reading_at(claim, time);
}

std::vector<Figure> figures_of(std::span<const Claim> claims, Instant time, double width, picture::Font font) {
  constexpr std::size_t kFiguresMax = 3;
  constexpr double kFigureWidthMin = 90, kPeakFactor = 3, kCaptionWidthMax = 235;
  const Claim& own = claims.front();
  const bool are_peers = claims.size() == 1;
  const auto name_of = [&](const Claim& claim) { return are_peers ? claim.scope : claim.name; };
  std::vector<Figure> figures;
  const auto add = [&](Figure figure) {
    width -= std::max(kFigureWidthMin, picture::text_width(figure.name, {font.size, true}));
    if (!figures.empty() && (width < 0 || figures.size() == kFiguresMax)) return false;
    figures.push_back(std::move(figure));
    return true;
  };
  if (are_peers)
    for (const Reading& harm : harm_readings(own, time)) {
      const std::string name = picture::clauses_within(harm.caption, kCaptionWidthMax, font);
      // The closing headline needs the room of a third figure.
      if (figures.size() == 2 || !add({name.empty() ? harm.caption : name, harm})) break;
    }
  if (figures.size() > 1) figures.front().reading.caption = figures.front().name;
  if (figures.empty() && time >= own.end && own.told)
    for (const Figure& figure : told_figures(claims, *own.told)) add(figure);
  if (!figures.empty()) return figures;

  const std::vector<const Claim*> rivals =
      are_peers && own.is_found ? std::vector<const Claim*>() : rivals_of(claims, true);
  if (!rivals.empty() && differs_more_since_fault(own, *rivals.front(), time)) {
    add({own.name, reading_at(own.since_fault[0], time)});
    for (const Claim* rival : rivals)
      if (!rival->since_fault.empty() && add({rival->name, reading_at(rival->since_fault[0], time)}))
        rank_against(figures.back(), {rival->since_fault[0], time}, figures.front(), {own.since_fault[0], time});
    return figures;
  }
  const bool has_difference =
      std::ranges::any_of(rivals, [&](const Claim* rival) { return differs_lately(own, *rival, time); });
  add({has_difference ? name_of(own) : "now", reading_at(own, time)});
  for (const Claim* rival : rivals) {
    // The header describes the first rival, so its figure comes with any other.
    if (!(differs_lately(own, *rival, time) || (has_difference && rival == rivals.front() && !are_peers)) ||
        !add({name_of(*rival), reading_at(*rival, time)}))
      continue;
    if (are_peers) {
      figures.front().reading.caption = reading_at(own, time, false).caption;
      continue;
    }
    rank_against(figures.back(), {*rival, time}, figures.front(), {own, time});
    if (has_stalled(own, *rival, time)) figures.front().reading.ink = Ink::refusing;
    const auto is_better = [&](const Claim* other) {
      return ClaimAt{*rival, time}.is_clearly_worse_than({*other, time});
    };
    if (figures.back().reading.ink == Ink::good && std::ranges::any_of(rivals, is_better))
      figures.back().reading.ink = Ink::quiet;
  }
  if (has_difference || !own.trailing) return figures;

  const ClaimAt worst = worst_of(own, time);
  const bool had_peak = worst.is_clearly_worse_than({own, time}, kPeakFactor);
  if (had_peak && add({"at worst", reading_at(own, worst.time)})) figures.back().reading.ink = Ink::refusing;
  for (const Claim* rival : rivals) {
    const ClaimAt theirs = worst_of(*rival, time);
    const bool is_worse = theirs.is_clearly_worse_than(worst);
    if (!(is_worse || (had_peak && worst.is_clearly_worse_than(theirs))) ||
        !add({name_of(*rival) + ", at worst", reading_at(*rival, theirs.time)}))
      continue;
    figures.back().reading.ink = is_worse ? Ink::refusing : Ink::good;
    if (are_peers) {
      figures.front().name = own.scope + ", now";
      figures.front().reading.caption = reading_at(own, time, false).caption;
    }
    break;
  }
  return figures;
}

}  // namespace orrery::scene
