#include "view/claim/figures.h"

#include <algorithm>
#include <array>
#include <utility>

#include "parts/kit/captions.h"
#include "run/findings/text.h"
#include "view/claim/measure_choice.h"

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
  constexpr std::string_view kWork[] = {"handled", "events_handled", "changes_applied", "changes_relayed"};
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

// The most severe finding that the claim does not measure.
std::optional<Reading> closing_harm(const Claim& claim) {
  for (const RunFinding& one : claim.findings) {
    // A group that cannot work and a violation have no amount worth a figure, or repeat another finding.
    const bool has_figure = one.kind != Harm::unavailable && (one.kind != Harm::violation || !claim.verdict_ink);
    if (!is_notable(one) || !has_figure || measures_harm(claim.figure, one)) continue;
    const std::string period = one.basis == RunFinding::Basis::background ? "background errors"
                               : one.kind == Harm::stale_reads            ? "whole run"
                                                                          : period_text(one);
    const bool is_severe = claim.has_failed || one.kind <= Harm::failed_requests || is_of_leaders(one.kind);
    Reading reading{amount_text(one), label_text(one), is_severe ? Ink::refusing : Ink::slow};
    if (!period.empty()) reading.caption += " " + (reading.period = "(" + period + ")");
    return reading;
  }
  return std::nullopt;
}

// It stands beside the claim, so that a healthy claim hides no harm of another measure.
std::optional<Reading> other_harm(const Claim& claim, Instant time) {
  if (time >= claim.end)
    return claim.is_found || claim.is_changed || claim.has_failed ? closing_harm(claim) : std::nullopt;
  if (!claim.is_found) return std::nullopt;
  for (const Claim& line : claim.peers) {
    const auto is_present = [&](const RunFinding& one) {
      return measures_harm(line.figure, one) && one.episode_at(time, line.trailing.value_or(Duration())) != nullptr;
    };
    if (is_of_data(line.metric->harm) ? ClaimAt{line, time}.value() > 0
                                      : std::ranges::any_of(line.findings, is_present))
      return reading_at(line, time);
  }
  return std::nullopt;
}

// The figures beside the headline. Each `show_` method is one way to fill the row.
struct FigureRow {
  const Claim& own;
  std::vector<const Claim*> rivals;
  bool are_peers;  // the rivals are other nodes of the same run
  Instant time;
  double width;  // that is left
  picture::Font font;
  std::vector<Figure> figures = {};

  const std::string& name_of(const Claim& claim) const { return are_peers ? claim.scope : claim.name; }

  // False if the figure has no room.
  bool add(Figure figure) {
    constexpr std::size_t kFiguresMax = 3;
    constexpr double kFigureWidthMin = 90;
    width -= std::max(kFigureWidthMin, picture::text_width(figure.name, {font.size, true}));
    if (!figures.empty() && (width < 0 || figures.size() == kFiguresMax)) return false;
    figures.push_back(std::move(figure));
    return true;
  }

  void show_beside(const Reading& harm) {
    constexpr double kCaptionWidthMax = 235;
    for (Reading reading : {lead_reading(own, time), harm}) {
      const std::string name = picture::clauses_within(reading.caption, kCaptionWidthMax, font);
      // The line of the period takes the clauses that do not fit, such as the share of late requests.
      if (const std::size_t rest = reading.caption.find_first_not_of(",; ", name.size());
          !name.empty() && rest != std::string::npos)
        reading.period = reading.caption.substr(rest);
      add({name.empty() ? reading.caption : name, reading});
    }
    if (figures.size() > 1) figures.front().reading.caption = figures.front().name;
  }

  void show_closing(const Reading& closing) {
    add({name_of(own), closing});
    for (const Claim* rival : rivals)
      if (rival->closing && rival->closing->reading.period == closing.period)
        add({name_of(*rival), rival->closing->reading});
  }

  void show_since_fault() {
    add({own.name, reading_at(own.since_fault[0], time)});
    for (const Claim* rival : rivals)
      if (!rival->since_fault.empty() && add({rival->name, reading_at(rival->since_fault[0], time)}))
        rank_against(figures.back(), {rival->since_fault[0], time}, figures.front(), {own.since_fault[0], time});
  }

  void show_differences() {
    add({name_of(own), reading_at(own, time)});
    for (const Claim* rival : rivals) {
      // The header describes the first rival, so its figure comes with any other.
      if (!(differs_lately(own, *rival, time) || (rival == rivals.front() && !are_peers)) ||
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
  }

  void show_worst() {
    constexpr double kPeakFactor = 3;
    add({"now", reading_at(own, time)});
    if (!own.trailing) return;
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
  }
};

}  // namespace

std::vector<Figure> figures_of(std::span<const Claim> claims, Instant time, double width, picture::Font font) {
  const Claim& own = claims.front();
  const bool are_peers = claims.size() == 1;
  const std::vector<const Claim*> rivals =
      are_peers && own.is_found ? std::vector<const Claim*>() : rivals_of(claims, true);
  const auto differs = [&](const Claim* rival) { return differs_lately(own, *rival, time); };
  FigureRow row{own, rivals, are_peers, time, width, font};
  if (const std::optional<Reading> harm = other_harm(own, time))
    row.show_beside(*harm);
  else if (time >= own.end && own.closing)
    row.show_closing(own.closing->reading);
  else if (!rivals.empty() && differs_more_since_fault(own, *rivals.front(), time))
    row.show_since_fault();
  else
    std::ranges::any_of(rivals, differs) ? row.show_differences() : row.show_worst();
  return std::move(row.figures);
}

}  // namespace orrery::scene
