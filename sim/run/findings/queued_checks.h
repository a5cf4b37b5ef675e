// Recognises the health checks that fail because `health_check.queued` makes them wait for a worker.
#pragma once

#include <span>
#include <vector>

#include "base/core/load_sample.h"
#include "base/core/record.h"
#include "run/findings/paths.h"

namespace orrery::findings {

class QueuedCheckWatch {
 public:
  explicit QueuedCheckWatch(const SystemGraph& system);

  // `failure` marks its peer unhealthy, and `loads` are the samples of its batch. True if the check had to queue, and
  // the peer had no free worker.
  bool has_waited(const Record& failure, std::span<const LoadSample> loads) const;
  // After the Records of the same batch.
  void follow(std::span<const LoadSample> loads);

 private:
  const SystemGraph& system_;
  GroupSet proxies_;           // whose checks would not wait without that setting
  std::vector<bool> is_busy_;  // by node, before the current batch
};

}  // namespace orrery::findings
