// What moves ask about their site, and the values that several of them share.
#pragma once

#include "study/moves/move.h"

namespace orrery::moves {

// As a person would write it: 1, 1.5, 2, 3, 4, 5, 6 or 8 times a power of ten. A count is whole and from 1 to a
// million. A duration is such a count of milliseconds, or of seconds if it is long, and at most a day.
std::int64_t rounded_up(double count);
std::int64_t rounded_down(double count);
Duration rounded_up(Duration time);
std::string time_text(Duration time);  // "150 ms"

// Measured where the site has figures, and otherwise estimated from the settings.
GroupFigures figures_at(const Site& site, const GroupSpec& group);
// An upper estimate of the calls per second that one instance of the caller makes.
double rate_on(const Site& site, const Link& call);
// The mean time for which a request occupies a worker, even if the measured run is overloaded. It is above zero.
Duration worker_time(const Site& site, const GroupSpec& group);
bool has_worker_limit(const GroupSpec& group);
// A timeout that the healthy calls to the target meet with a margin.
Duration timeout_for(const Site& site, const GroupSpec& target);

std::vector<const Link*> calls_to(const GroupSpec& target);
// The calls whose requests can reach the target, at any depth.
std::vector<const Link*> calls_towards(const GroupSpec& target);
// The shortest timeout of those calls; Duration::max() if there is none.
Duration patience_for(const GroupSpec& target);
// The call serves requests or events, and its caller supports every policy.
bool takes_policies(const Link& call);
// Whether a request on the call can change data, publish a message or have a side effect, at any depth.
bool may_write(const Link& call);

std::string path_of(const Site& site, std::string_view key);  // "system.eta.calls.maps.timeout"
std::string place_text(const Site& site);                     // "on eta → maps", "at eta"

inline bool is_on(const ParameterValues& values, std::string_view key) {
  return values.has(key) && values.boolean(key);
}
inline bool is_off(const ParameterValues& values, std::string_view key) {
  return values.has(key) && !values.boolean(key);
}

}  // namespace orrery::moves
