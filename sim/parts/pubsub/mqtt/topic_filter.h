// Topics of MQTT 5: levels between slashes, and filters in which `+` stands for one level and a final `#` for all that
// follow (OASIS, "MQTT Version 5.0", section 4.7).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace orrery::pubsub {

bool is_valid_topic(std::string_view topic);  // may be published to: no wildcards
// `$share/GROUP/FILTER` is a filter too (section 4.8.2).
bool is_valid_filter(std::string_view filter);

struct SharedFilter {
  std::string_view group;   // empty: not shared
  std::string_view filter;  // what is to be matched
};
SharedFilter split_shared(std::string_view filter);

// "a//b" has three levels, the second of them empty.
std::vector<std::string_view> levels_of(std::string_view topic);

// A topic that begins with `$` is not matched by a filter that begins with a wildcard.
bool matches(std::string_view filter, std::string_view topic);

// Replaces {n} with the number of the instance at `position` in its group.
std::string topic_of_instance(std::string topic, std::size_t position);

}  // namespace orrery::pubsub
