// When a Redis Cluster client reloads its view of the cluster, after Lettuce's ClusterTopologyRefreshOptions.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "base/core/parameters.h"
#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery::sharding {

class TopologyRefresh {
 public:
  static constexpr std::string_view kMoved = "moved", kAsk = "ask", kFailure = "failure";

  // `values` have the section topology_refresh.
  static std::string contradiction(const ParameterValues& values) {
    const std::string& triggers = values.word("topology_refresh.triggers");
    if (triggers == "none") return {};
    for (const std::string_view word : words(triggers))
      if (word != kMoved && word != kAsk && word != kFailure)
        return fmt::format("topology_refresh.triggers: expected none, or a list of moved, ask and failure, found {}",
                           in_quotes(word));
    return {};
  }
  explicit TopologyRefresh(const ParameterValues& values)
      : triggers_(values.word("topology_refresh.triggers")), timeout_(values.duration("topology_refresh.timeout")) {}

  // Whether the trigger starts a refresh. After one that does, all triggers are ignored for the timeout.
  bool is_triggered(std::string_view trigger, Instant now) {
    if (now < quiet_until_ || std::ranges::count(words(triggers_), trigger) == 0) return false;
    quiet_until_ = now + timeout_;
    return true;
  }
  // Whether to adopt a node's view: it is not older than the one in use.
  bool accepts(std::int64_t epoch) {
    epoch_ = std::max(epoch_, epoch);
    return epoch == epoch_;
  }

 private:
  std::string triggers_;
  Duration timeout_;
  Instant quiet_until_;
  std::int64_t epoch_ = 0;
};

}  // namespace orrery::sharding
