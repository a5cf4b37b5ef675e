// A scenario in editable form: one variant with its overrides applied, and nothing that only the reader needs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

#include "scenario/loader.h"
#include "study/fuzz/failure.h"

namespace orrery::fuzz {

// The ids of the faults that the fuzzer draws begin with this.
inline constexpr std::string_view kFuzzId = "fuzz";

struct Draft {
  YamlNode root = {};                       // without the following two
  std::vector<YamlNode> faults = {};        // each has an id
  std::vector<YamlNode> expectations = {};  // in the order of RunResult::expectations
  ScenarioText origin = {};                 // its names and directory; no text

  ScenarioText text() const;
  // The error is the text to show.
  tl::expected<Scenario, std::string> load(const Prepare& prepare = {}) const;
};

// The scenario must be valid with these options. The draft gives the same runs.
Draft draft_of(const ScenarioText& text, const LoadOptions& options);

// Writes the faults that the nemesis draws for the seed into the list, and makes all times absolute, those of
// expectations too. Then any fault can be removed. `scenario` is the loaded draft.
void pin_times(Draft& draft, const Scenario& scenario, std::uint64_t seed);

// These add to the draft's `accept`. The first is for drawn faults, after which only recovery counts.
void accept_outages(Draft& draft);
// What the run's expectations have accepted, so that the draft no longer needs them.
void accept_as_in(Draft& draft, const RunResult& result);
// Before the group is removed.
void forget_accepted_at(Draft& draft, const std::string& group);
// Whether the expectation is a bound that accepts damage if it holds.
bool can_accept_damage(const YamlNode& expectation);

// Of a fault with an absolute `at`.
YamlNode fault_node(const Fault& fault);
const FaultVerb* verb_of(const YamlNode& fault);
// By the nemesis or the fuzzer.
bool is_drawn(const YamlNode& fault);
// Admin commands and late starts belong to the system's normal operation.
bool is_operation(const FaultVerb& verb);

// No value if the key is missing or holds no plain duration.
std::optional<Duration> duration_at(const YamlNode& map, std::string_view key);
// As a decimal number of seconds or milliseconds: "1.25s".
std::string time_text(Duration time);
void put_duration(YamlNode& map, std::string_view key, Duration value, std::string_view before = {});
Duration rounded_down(Duration time, Duration step);
Duration rounded_up(Duration time, Duration step);

}  // namespace orrery::fuzz
