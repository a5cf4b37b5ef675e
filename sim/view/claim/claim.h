// The scenario's claim: the one figure that it is about, over the time of a run.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "base/core/time.h"
#include "run/findings/finding.h"
#include "scenario/scenario.h"
#include "view/picture.h"
#include "view/series.h"

namespace orrery::scene {

// A claim at one moment.
struct Reading {
  std::string value;    // "90%"
  std::string caption;  // "of requests succeed (last 1 s)"
  picture::Ink ink = picture::Ink::quiet;
  std::string_view help = {};  // the definition of its metric
  std::string period = {};     // the end of the caption: "(last 1 s)"; may be empty
};

// What the large figure shows when a run has ended. The chart draws it as a level over its period.
struct ClosingFigure {
  double value = 0;  // in the metric's base unit
  Instant from, to;
  Reading reading;
};

// What a run takes over from the run that it was derived from.
struct Precedent {
  std::string metric = {}, statistic = {}, group = {};  // all are empty unless a harm has chosen the measure
  bool shows_harm = false;                              // the measure showed a harm in that run
  bool is_change = false;  // the user has changed that run, in a way that its text may hide
};

struct Claim {
  std::string name = {};  // of its line: the variant's title. A comparison replaces it by the run's name
  Instant end = {};
  // In the metric's base unit, at each multiple of `step` and at `end`. Each depends only on earlier events.
  std::vector<std::optional<double>> values = {};
  std::vector<bool> is_stalled = {};  // by value: it is missing because requests hang or fail
  std::vector<double> left_out = {};  // by value: the share of requests that it omits because they failed
  std::vector<double> overdue = {};   // by value: the share of overdue requests, among them and those that it covers
  std::vector<double> missing = {};   // by value: the part of a share of successes that is late
  Duration step = Duration::seconds(1);

  std::string foil = {};     // the first other variant that `result` names
  std::string variant = {};  // its id, for where the name does not fit
  Expectation figure = {};
  const Metric* metric = nullptr;
  std::string scope = {};                 // the measured nodes; empty if no others have the metric
  std::optional<Duration> trailing = {};  // the window of each value; nothing: all since `begin`
  Instant begin = {}, until = Instant::max();
  bool is_damage = false;  // `metric` is one of damage.h, not that of `figure`; no expectation can name it
  std::optional<view::ExpectedBound> bound = {};  // of a running total, it includes the total before its window
  std::vector<Claim> peers = {};                  // the same figure of other nodes, or the other harms of the findings
  std::vector<Claim> since_fault = {};            // at most one: a success rate over all the time since the first fault

  std::optional<ClosingFigure> closing = {};  // nothing: the run ends on the last of `values`

  std::vector<RunFinding> findings = {};
  std::vector<Instant> violations = {};          // in order, if the metric counts damage
  bool is_found = false;                         // the findings have chosen it, because the scenario names none
  bool is_changed = false;                       // the run is not the one that the scenario's `result` describes
  bool has_failed = false;                       // it has missed a goal
  std::optional<picture::Ink> verdict_ink = {};  // the colour of the badge, if that is due to a harm of this measure
  Precedent legacy = {};                         // for the runs that are derived from this one

  // The value as it is shown. A share is 0 while no request completes.
  std::optional<double> shown(std::size_t position) const;
  // The share of requests that are late, but have not failed. It is 0 unless the value is a share of successes.
  double late(std::size_t position) const;
  // Whether a client is failing or overdue, or data has been damaged.
  bool is_troubled(Instant time) const;
  std::size_t index_at(Instant time) const;  // of the latest value
  Instant time_of(std::size_t position) const;
};

// The first that can be measured over time of: `show.claim`, the figures of `result`, the expectations, the success
// rate, the metrics of the run's summary. In `result`, a statistic of rare events comes last; without variants, the
// metric that is named most often comes first.
Expectation claimed_figure(const Scenario& scenario);

// Reads a whole run by a connection of its own, so any thread can call it. `like`: measures the figure of this claim,
// for another variant or side. `goes_on` can end it. The error is one line.
tl::expected<Claim, std::string> read_claim(const std::string& run_file, const Claim* like = nullptr,
                                            const std::function<bool()>& goes_on = {}, const Precedent& precedent = {});

Reading reading_at(const Claim& claim, Instant time, bool names_scope = true);
// The large figure. It is always a point of the chart: the present value, or at the end the closing figure.
Reading lead_reading(const Claim& claim, Instant time);

// The lines that the first claim is compared with: those of the other runs, or else its peers. With `by_contrast`, its
// foil comes first, unless another differs far more, and then those that differ most.
std::vector<const Claim*> rivals_of(std::span<const Claim> claims, bool by_contrast = false);
// The area between two lines up to the time, as a share of the area beneath the higher one.
double contrast_of(const Claim& one, const Claim& other, Instant time);

}  // namespace orrery::scene
