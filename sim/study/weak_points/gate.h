// Judges a report against the scenario's `accept`, so that it can guard CI.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "scenario/loader.h"
#include "study/weak_points/plan.h"

namespace orrery::weak_points {

// The item of `accept` for the cell: "weak point ads hung". A cell with damage that is not accepted gets the suffix
// "with damage", so that a weak point that was accepted for its failed requests cannot begin to lose data unnoticed.
HarmName name_of(const Cell& cell);
// Whether it is a weak point or undecided, and the scenario accepts that.
bool is_accepted(const Cell& cell, const Report& report);

// The text to show if the scenario accepts a weak point that none of the probes can have; otherwise empty.
std::string acceptance_error(const ScenarioText& text, const Scenario& scenario, std::span<const Probe> probes);

struct GateItem {
  std::string name;
  Verdict verdict = Verdict::held;   // `unchecked` if it is accepted, or if its fault cannot apply
  std::string text = {};             // sentences
  const Cell* cell = nullptr;        // none for the run without faults
  std::vector<HarmName> needs = {};  // the items of `accept` that would let it pass
};

struct Gate {
  std::vector<GateItem> items = {};  // the run without faults, and then the cells, the worst harm first
  Verdict verdict = Verdict::undecided;
  std::string summary = {};
  std::string accept_line = {};  // empty if no item needs one
};
// The report must outlive the result.
Gate gate_of(const Report& report);

}  // namespace orrery::weak_points
