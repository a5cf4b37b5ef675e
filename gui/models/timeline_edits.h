// What is done on the timeline, as edits of the scenario's text: faults and expectations.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "study/builder/new_fault.h"
#include "view/claim/framing.h"

namespace orrery::gui {

// `before` and `after` are where the fault's bar was and is to be. Only a change of length changes the duration.
EditedText withFaultMoved(const builder::SystemBuilder& system, const std::string& id, view::TimeSpan before,
                          view::TimeSpan after);

// A bound on the claim's figure. What is missing stays as it is.
struct ClaimBound {
  std::optional<view::TimeSpan> window;
  std::optional<double> value;  // in the metric's base unit
};
// The bound that a line on the claim's chart stands for, with round numbers. A running total is bounded from its start.
ClaimBound boundOfLine(const scene::Claim& claim, const scene::PlotScale& scale, view::TimeSpan window, double y);
// "at least 99% from 2 s to 6 s"
std::string boundText(const scene::Claim& claim, const ClaimBound& bound);
// Appends the expectation, or changes the one at this position of `expect`.
EditedText withExpectation(const builder::SystemBuilder& system, const scene::Claim& claim, const ClaimBound& bound,
                           const std::optional<std::string>& position = {});
// Of its item in `expect`.
std::optional<std::string> positionOf(const YamlNode& root, const Expectation& expectation);

// Whether it bounds the figure that the claim draws.
bool isAbout(const scene::Claim& claim, const Scenario& scenario, const Expectation& expectation);
// The figures that can be the scenario's claim, as `show.claim` takes them, and first the one that is.
std::vector<Expectation> chartFiguresOf(const Scenario& scenario);
// The same in the scenario language.
std::vector<std::string> figuresOf(const Scenario& scenario, const std::string& first = {});

}  // namespace orrery::gui
