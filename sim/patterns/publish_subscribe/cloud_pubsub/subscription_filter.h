// A subscription filter in the syntax of Cloud Pub/Sub:
//
//   attributes.type = "order"     attributes.type != "order"     attributes:type     hasPrefix(attributes.type, "or")
//
// Conditions combine with NOT (or -), AND, OR and parentheses. Mixing AND with OR requires parentheses. `!=` also
// matches a message without the attribute. Deviation: the only escapes in a string are \" and \\.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/core/value_text.h"
#include "parts/data/state_machine.h"
#include "parts/kit/system_graph.h"

namespace orrery::pubsub {

struct SubscriptionFilter {
  enum class Test : std::uint8_t { exists, equals, has_prefix, negation, all, any };

  static Read<SubscriptionFilter> read(std::string_view text);
  bool matches(const StoredEvent& message) const;

  Test test = Test::all;
  std::string attribute = {}, value = {};
  std::vector<SubscriptionFilter> operands = {};
};

// Why the group's `filter` is invalid or names an attribute that no message can have; otherwise an empty text.
std::string misfit_of_filter(const GroupSpec& subscribers);

}  // namespace orrery::pubsub
