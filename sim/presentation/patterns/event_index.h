// Two indexes of a run's Records: by name and node, and by time.
#pragma once

#include <algorithm>
#include <map>
#include <span>
#include <vector>

#include "core/record.h"

namespace orrery::picture::diagrams {

// Results are valid until the next `add`.
class EventIndex {
 public:
  // Files the Record under the node that it concerns, which need not be the one that made it.
  void add(NodeId node, const Record& record) { records_[{record.name, node}].push_back(record); }

  std::span<const Record> until(Name name, NodeId node, RecordId now) const {
    const auto found = records_.find({name.id(), node});
    if (found == records_.end()) return {};
    return {found->second.begin(), std::ranges::upper_bound(found->second, now, {}, &Record::id)};
  }
  std::int64_t count(Name name, std::span<const NodeId> nodes, RecordId now) const {
    std::int64_t sum = 0;
    for (const NodeId node : nodes) sum += std::ssize(until(name, node, now));
    return sum;
  }
  // nullptr if there is none.
  const Record* latest(Name name, std::span<const NodeId> nodes, RecordId now) const {
    const Record* found = nullptr;
    for (const NodeId node : nodes)
      if (const auto all = until(name, node, now); !all.empty() && (found == nullptr || found->id < all.back().id))
        found = &all.back();
    return found;
  }

 private:
  std::map<std::pair<NameId, NodeId>, std::vector<Record>> records_;
};

// The last Record of each of a run's equal intervals, at which a panel samples its model.
class SamplePoints {
 public:
  static constexpr std::size_t kCount = 2000;

  explicit SamplePoints(Instant end)
      : interval_(std::max(Duration::nanoseconds(1), end.since_start() / std::int64_t{kCount})) {}

  void add(const Record& record) {
    ends_.resize(std::min(kCount, static_cast<std::size_t>(record.time.since_start() / interval_)) + 1, at(kCount));
    ends_.back() = record.id;
  }
  Duration interval() const { return interval_; }
  RecordId at(std::size_t n) const { return ends_.empty() ? RecordId{} : ends_[std::min(n, ends_.size() - 1)]; }
  RecordId before(std::size_t n) const { return n == 0 ? RecordId{} : at(n - 1); }

 private:
  Duration interval_;
  std::vector<RecordId> ends_;
};

}  // namespace orrery::picture::diagrams
