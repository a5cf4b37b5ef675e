// Finds the links that are saturated, by looking at regular intervals for as long as any message is queued.
#pragma once

#include <functional>
#include <map>

#include "engine/send_queues.h"

namespace orrery {

class SaturationWatch {
 public:
  static constexpr Duration kInterval = Duration::milliseconds(250);
  static constexpr double kSaturated = 0.95, kRecovered = 0.7;

  // `queue` had most bytes waiting when the link became saturated.
  using Report = std::function<void(LinkIndex link, const SendQueue& queue, double utilisation)>;

  // Reports each link that has become saturated or has recovered. True if it must be called again after kInterval.
  bool look(const Links& links, const std::deque<SendQueue>& queues, const Report& report);

 private:
  struct Watched {
    Duration busy;  // at the previous look
    const SendQueue* reported = nullptr;
  };
  std::map<LinkIndex, Watched> watched_;
};

}  // namespace orrery
