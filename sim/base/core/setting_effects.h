// What the values of a setting do, and which of them may reduce a harm.
#pragma once

#include <string_view>

#include "base/core/harm.h"

namespace orrery {

// Sets of Harm, which `|` combines.
namespace harms {
constexpr unsigned of(Harm harm) { return 1U << static_cast<unsigned>(harm); }
inline constexpr unsigned kViolation = of(Harm::violation), kWrong = of(Harm::wrong_data) | kViolation,
                          kLoss = of(Harm::lost_data) | of(Harm::several_leaders) | kWrong,
                          kRepeats = of(Harm::repeated_data) | kWrong, kStale = of(Harm::stale_reads) | kViolation,
                          kBacklog = of(Harm::backlog),
                          kFailures = of(Harm::failed_requests) | of(Harm::no_leader) | of(Harm::unavailable),
                          kDelays = of(Harm::overdue_requests) | of(Harm::high_latency),
                          kRequests = kFailures | kDelays, kStalls = kRequests | kBacklog;
}  // namespace harms

struct SettingEffects {
  unsigned bears_on = 0;
  // Values that `orrery explain` tries, separated by `|`. `<workers*4>`, `<timeout/3>` and `<count+2>` are relative to
  // an integer or a duration of the same call or group.
  std::string_view safer = {};
  // Phrases that follow the group's name, separated by `|`: `VALUE: phrase`, and last a phrase for any other value that
  // is set. {0} is the value, {1} the called group, and a short form omits the [end in brackets]. A phrase describes
  // the mechanism. It must not promise an outcome, because no run checks it.
  std::string_view does = {};
  // `VALUE: clause` for a safer value that gives up a guarantee in return. A remedy's price has the clause.
  std::string_view gives_up = {};
};

inline constexpr SettingEffects kNoEffects;
constexpr SettingEffects described_as(std::string_view does) { return {.does = does}; }
constexpr SettingEffects against(unsigned bears_on, std::string_view safer, std::string_view does = {}) {
  return {bears_on, safer, does};
}
constexpr SettingEffects trade_off(unsigned bears_on, std::string_view safer, std::string_view gives_up) {
  return {bears_on, safer, {}, gives_up};
}

}  // namespace orrery
