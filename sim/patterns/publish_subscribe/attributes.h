// Message attributes: key-value pairs that a publisher attaches and that subscriptions filter on, as in Cloud Pub/Sub.
// They are stored in StoredEvent::body. Messages from every producer also have the attributes `key` and `event`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/random.h"
#include "base/core/value_text.h"
#include "parts/data/state_machine.h"

namespace orrery::pubsub {

inline constexpr std::string_view kBuiltInAttributes[] = {"key", "event"};

// Returns nothing if the message does not have the attribute.
std::optional<std::string> attribute_of(const StoredEvent& message, std::string_view name);

// A publisher's `attributes` setting: `region=eu|us type=order:90%|refund:10%`.
class AttributeMix {
 public:
  // Parses the setting. "none" means no attributes.
  static Read<AttributeMix> read(std::string_view text);

  bool is_empty() const { return choices_.empty(); }
  std::vector<std::string> names() const;
  // Generates the body of one message, using one random number per attribute.
  StoredValue draw(RandomStream& random) const;

 private:
  struct Choice {
    std::string value;
    double share = 0;
  };
  static Read<std::vector<Choice>> read_choices(std::string_view text);

  // By attribute name. If the shares sum to less than 1, the remaining messages lack the attribute.
  std::map<std::string, std::vector<Choice>> choices_;
};

}  // namespace orrery::pubsub
