// The lag of one consumer group, as the running nodes of its source report it in Node::report_lag.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include "parts/kit/system_graph.h"

namespace orrery {

class LagSurvey {
 public:
  explicit LagSurvey(const GroupSpec& readers) : readers_(readers) {}

  const GroupSpec& readers() const { return readers_; }

  // Of a subscription: the messages that are not acknowledged yet.
  void set_backlog(std::int64_t messages) { backlog_ = messages; }
  // Of a partitioned log. A deposed leader may also report, so the highest offset counts.
  void add_end(std::int32_t partition, std::int64_t offset) { ends_[partition] = std::max(ends_[partition], offset); }
  void add_committed(std::int32_t partition, std::int64_t offset) {
    committed_[partition] = std::max(committed_[partition], offset);
  }

  // Nothing if a report is missing. A partition has only one reader, so a log reports at most `target` times its
  // partitions, and asks for no idle instance.
  std::optional<std::int64_t> lag(std::int64_t target) const {
    if (committed_.empty()) return backlog_;
    std::int64_t total = 0;
    for (const auto& [partition, committed] : committed_) {
      const auto end = ends_.find(partition);
      if (end == ends_.end()) return std::nullopt;
      total += std::max<std::int64_t>(0, end->second - committed);
    }
    return std::min(total, target * static_cast<std::int64_t>(committed_.size()));
  }

 private:
  const GroupSpec& readers_;
  std::optional<std::int64_t> backlog_;
  std::map<std::int32_t, std::int64_t> ends_, committed_;
};

}  // namespace orrery
