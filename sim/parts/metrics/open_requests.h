// Finds the requests that were never answered. Metrics count only requests that have ended, so a system that hangs
// would otherwise meet its bounds. docs/study/targets.md states the rules.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/slab.h"
#include "parts/kit/measure.h"
#include "parts/metrics/figure_range.h"

namespace orrery {

// An unusual wait is this many times the usual latency, and at least this long.
inline constexpr std::int64_t kOverdueFactor = 10;
inline constexpr Duration kOverdueMin = Duration::milliseconds(100);

struct OpenRequest {
  NodeId client = kNoNode;
  NameId operation = kNoName;
  Duration age;
  bool is_late = false;     // it has waited unusually long
  bool is_hung = false;     // it is so late that it may never be answered
  bool is_failing = false;  // it hangs, and others have lately failed after such a wait

  bool may_succeed_late() const { return is_hung && !is_failing; }
};

// A Measure whose figures have a sample for each request that has ended.
class RequestSampler {
 public:
  // `open` has the requests of all nodes. Returns nothing if they do not bear on the metric.
  virtual std::optional<FigureRange> range(std::string_view metric, std::string_view statistic,
                                           std::span<const OpenRequest> open) const = 0;
  // The same with each failed request as endless, for a metric that `omits_failures`.
  virtual std::optional<FigureRange> range_with_failures(std::string_view metric, std::string_view statistic,
                                                         std::span<const OpenRequest> open) const {
    return range(metric, statistic, open);
  }

 protected:
  ~RequestSampler() = default;
};

// The range of part / whole, if each of `unknown` further requests may or may not belong to the part.
// `failing` further requests can belong only to the whole.
std::optional<FigureRange> range_of_share(double part, double whole, std::int64_t unknown, std::int64_t failing = 0);
// The range of a statistic, if `unknown` further samples can be arbitrarily high.
std::optional<FigureRange> range_of_statistic(Histogram samples, std::string_view statistic, std::int64_t unknown);
// The statistic if `endless` further samples exceed every bound. It is infinite if those decide it.
double statistic_with_endless(Histogram samples, std::string_view statistic, std::int64_t endless);

// It has no figure of its own, and serves the windows of all other measures.
class OpenRequests final : public Measure {
 public:
  explicit OpenRequests(std::size_t node_count) : Measure(NodeSet(node_count, {}), {}), groups_(node_count) {}

  bool reads(RecordKind kind, NameId) const override;
  void on_start(const RunInfo& info) override;
  void on_record(const Record& record) override;
  std::optional<double> figure(std::string_view, std::string_view) const override { return std::nullopt; }

  // After finish(): the requests that began in the period and never ended.
  std::vector<OpenRequest> during(const Window& period) const;

 private:
  struct Mean {
    double sum = 0, count = 0;  // the sum is in seconds

    void add(Duration latency);
  };
  // How long one operation of one group takes.
  struct Pace {
    std::int64_t sent = 0;
    Mean first, all;           // the first requests meet empty queues, but they may wait for the start-up
    Duration slowest;          // before the first fault, or in the last part of the run
    Duration slowest_failure;  // in the last part

    Duration usual() const;
  };
  struct Request {
    NodeId client = kNoNode;
    NameId operation = kNoName;
    Instant sent;
    bool is_among_first = false;
  };

  std::uint64_t pace_key(const Request& request) const;
  void begin_request(const Record& invoked);
  void end_request(const Record& ended);

  std::vector<std::uint32_t> groups_;  // by node: the first node of its group
  FlatTable<Pace> paces_;
  Slab<Request> requests_;
  FlatTable<std::uint32_t> slots_;  // by operation_key
  std::vector<Record> crashes_;
  bool has_met_fault_ = false;
  Instant last_part_;
};

}  // namespace orrery
