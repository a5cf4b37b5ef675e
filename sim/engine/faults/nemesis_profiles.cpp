// What a nemesis can be told, and the profiles that tell it.
#include <algorithm>

#include "engine/faults/nemesis.h"

namespace orrery {

const Parameters nemesis_parameters{
    {"rate", ParameterType::rate, "20/min", "0.01/h..1000/s",
     "Average rate at which the nemesis (the random fault injector) starts faults. The intervals between faults are "
     "exponentially distributed"},
    {"lasts", ParameterType::duration_range, "200ms..3s", "1ms..1h",
     "Shortest and longest duration of a random fault. A fault ends early if random fault injection stops first"},
    {"leaders", ParameterType::percent, "25%", "",
     "Probability that a single-node fault targets a current leader, if there is one"},
    {"disk", ParameterType::choice, "keep", "keep|lose",
     "Disk contents after a random crash. keep: data that was flushed to disk (fsync) survives; lose: the disk is "
     "erased, which can violate safety invariants"},
    {"slow", ParameterType::number, "10", "1..1000", "Maximum slowdown factor of a random `slow` fault"},
    {"loss", ParameterType::percent, "20%", "",
     "Maximum probability of dropping a message during a random `loss` fault"},
    {"delay", ParameterType::distribution, "uniform 1ms..50ms", "0ns..",
     "Latency added to each message during a random `delay` fault"},
    {"duplicate", ParameterType::percent, "10%", "",
     "Maximum probability of delivering a datagram twice during a random `duplicate` fault"},
    {"reorder", ParameterType::percent, "20%", "",
     "Maximum probability of delaying a datagram during a random `reorder` fault"},
    {"bandwidth", ParameterType::bandwidth, "1Mbit/s", "1B/s..",
     "Bandwidth available to each pair of nodes during a random `bandwidth` fault"},
    {"skew", ParameterType::duration, "100ms", "4ns..24h",
     "Maximum wall clock offset, forwards or backwards, of a random `skew` fault"},
    {"drift", ParameterType::number, "200", "0..100000",
     "Maximum clock rate error of a random `drift` fault, in parts per million"},
    {"enabled", ParameterType::boolean, "true", "",
     "If false, no fault is injected, but `nemesis` still names its times"},
};

namespace {

// A function, not a global: the table holds what is made at the start of the program.
const std::vector<NemesisProfile>& profiles() {
  static const std::vector<NemesisProfile> table{
      {"calm",
       "Mild faults: short pauses, slowdowns and unreliable links, but no crashes",
       {"pause", "slow", "loss", "delay", "duplicate", "reorder"},
       {{"rate", "6/min"},
        {"lasts", "100ms..1s"},
        {"leaders", "0%"},
        {"slow", "3"},
        {"loss", "5%"},
        {"delay", "uniform 1ms..10ms"},
        {"duplicate", "2%"},
        {"reorder", "5%"}}},
      {"rough",
       "Moderate faults, including crashes, kills, stops, network partitions, disk stalls and clock errors",
       {"crash", "pause", "slow", "stall", "skew", "drift", "isolate", "partition", "loss", "delay", "duplicate",
        "reorder", "bandwidth", "kill", "stop"},
       {}},
      {"hostile",
       "Frequent, severe and overlapping faults that often target the leader. Data that was flushed to disk still "
       "survives crashes",
       {"crash", "pause", "slow", "stall", "skew", "drift", "isolate", "bridge", "partition", "loss", "delay",
        "duplicate", "reorder", "bandwidth", "kill", "stop"},
       {{"rate", "60/min"},
        {"lasts", "100ms..5s"},
        {"leaders", "50%"},
        {"slow", "50"},
        {"loss", "50%"},
        {"delay", "uniform 1ms..300ms"},
        {"duplicate", "30%"},
        {"reorder", "50%"},
        {"bandwidth", "100kbit/s"},
        {"skew", "5s"},
        {"drift", "1000"}}}};
  return table;
}

}  // namespace

std::span<const NemesisProfile> nemesis_profiles() { return profiles(); }

const NemesisProfile* find_nemesis_profile(std::string_view name) {
  for (const NemesisProfile& profile : profiles())
    if (profile.name == name) return &profile;
  return nullptr;
}

std::vector<std::string_view> nemesis_kinds() { return find_nemesis_profile("hostile")->kinds; }

bool is_nemesis_id(std::string_view id) {
  if (!id.starts_with(kNemesisId)) return false;
  id.remove_prefix(kNemesisId.size());
  return id.empty() || (id.size() > 1 && id[0] == '-' &&
                        std::all_of(id.begin() + 1, id.end(), [](char c) { return c >= '0' && c <= '9'; }));
}

}  // namespace orrery
