// Message attributes: key-value pairs that a publisher attaches and that subscriptions filter on, as in Cloud Pub/Sub.
// They travel in StoredEvent::body. Every message, whoever published it, also has the attributes `key` and `event`.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/random.h"
#include "core/value_text.h"
#include "services/data/state_machine.h"

namespace orrery::pubsub {

inline constexpr std::string_view kBuiltInAttributes[] = {"key", "event"};

std::optional<std::string> attribute_of(const StoredEvent& message, std::string_view name);

// A publisher's `attributes` setting: `region=eu|us type=order:90%|refund:10%`.
class AttributeMix {
 public:
  // The text "none" gives no attributes.
  static Read<AttributeMix> read(std::string_view text);

  bool is_empty() const { return choices_.empty(); }
  std::vector<std::string> names() const;
  // The body of one message. Takes one draw for each attribute.
  StoredValue draw(RandomStream& random) const;

 private:
  struct Choice {
    std::string value;
    double share = 0;
  };
  static Read<std::vector<Choice>> read_choices(std::string_view text);

  std::map<std::string, std::vector<Choice>>
      choices_;  // by attribute; if the shares sum to less than 1, it can be absent
};

}  // namespace orrery::pubsub
