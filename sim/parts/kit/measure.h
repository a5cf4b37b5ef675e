// What turns Records into figures: one Measure computes a family of metrics over some nodes and one window.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/core/record.h"
#include "base/core/sink.h"
#include "parts/kit/histogram.h"
#include "parts/kit/metric.h"
#include "parts/kit/windowed.h"

namespace orrery {

class SystemGraph;

// The nodes a figure is of.
class NodeSet {
 public:
  // `members` are NodeIds below `node_count`.
  NodeSet(std::size_t node_count, std::span<const NodeId> members);
  bool contains(NodeId node) const { return index(node) < count_ && (is_all_ || member_[index(node)]); }

 private:
  std::vector<bool> member_;
  std::size_t count_;    // of all nodes there are
  bool is_all_ = false;  // every one of them is a member
};

// Whom a fault hits: of a fault on nodes each of them, of a fault on a link both its sides.
struct FaultVictims {
  std::vector<NodeId> nodes;
  std::vector<NodeId> from, to;
};
// As the Record's description says (WorldControl::record_fault).
FaultVictims victims_of(const Description& whom, std::span<const RunInfo::NodeInfo> nodes);

// A measure keeps every total in a type of windowed.h, so that its window can slide.
class Measure {
 public:
  Measure(NodeSet nodes, Window window) : nodes_(std::move(nodes)), window_(window) {}
  virtual ~Measure() = default;
  Measure(const Measure&) = delete;
  Measure& operator=(const Measure&) = delete;

  // Whether on_record gets the Records of this kind and name. The answer must not change after on_start.
  virtual bool reads(RecordKind kind, NameId name) const = 0;
  // Must be true if it reads any kind that is_traffic().
  virtual bool reads_traffic() const { return false; }
  // True if it reads the Records of every node, not only those of nodes().
  virtual bool reads_all_nodes() const { return false; }
  virtual void on_record(const Record& record) = 0;
  // True where it is to be told of all faults too, whomever they hit.
  virtual bool reads_faults() const { return false; }
  virtual void on_fault(const Record& /*record*/, const FaultVictims& /*victims*/) {}
  // True if it reads the samples of its nodes' load.
  virtual bool reads_loads() const { return false; }
  virtual void on_load(const LoadSample& /*sample*/) {}
  // Before on_start, where the run's scenario is known. The graph outlives the measure.
  virtual void on_system(const SystemGraph& /*system*/) {}
  virtual void on_start(const RunInfo& /*info*/) {}
  // For a measure that reads all nodes. `first` is of the same family and system, and gets each Record before this one.
  void share_history_of(Measure& first) {
    first_ = &first;
    first.history_end_ = std::max(first.history_end_, window_.end);
  }
  // Brings the figures up to `time`. More Records may follow.
  void finish(Instant time) {
    end_ = time;
    on_finish();
  }
  void slide_to(Instant begin) {
    ORRERY_CHECK(window_.is_sliding && begin >= window_.begin, "a sliding window that moves forward");
    window_.begin = begin;
  }
  // A metric of the family in its base unit (ns, bytes, 1, 1/s; a share for percent); nothing where nothing was
  // measured that would give a figure. `statistic` is empty for a metric that is one figure.
  virtual std::optional<double> figure(std::string_view metric, std::string_view statistic) const = 0;
  // The samples of a metric of MetricForm::histogram. A measure that has such a metric must override this.
  virtual Histogram histogram(std::string_view /*metric*/) const { return {}; }

  // The share of requests that the metric does not count because they failed.
  virtual double left_out(std::string_view /*metric*/) const { return 0; }

  const NodeSet& nodes() const { return nodes_; }
  const Window& window() const { return window_; }

 protected:
  virtual void on_finish() {}
  Instant end() const { return end_; }  // of the latest finish()
  // A history of all nodes depends on neither nodes() nor window(), so the first measure of a family keeps it for all.
  bool keeps_history_at(Instant time) const { return first_ == this && time < history_end_; }
  template <class Self>
  const Self& history_keeper() const {
    return static_cast<const Self&>(*first_);
  }

 private:
  NodeSet nodes_;
  Window window_;
  Instant end_;
  const Measure* first_ = this;
  Instant history_end_ = window_.end;
};

// For MetricFamily::make.
template <class Of>
std::unique_ptr<Measure> make_measure(NodeSet nodes, Window window, std::span<const Metric> metrics) {
  if constexpr (std::is_constructible_v<Of, NodeSet, Window, std::span<const Metric>>)
    return std::make_unique<Of>(std::move(nodes), window, metrics);
  else
    return std::make_unique<Of>(std::move(nodes), window);
}

// A name of base/core/statistic.h; nothing where the histogram is empty.
std::optional<double> statistic_of(const Histogram& histogram, std::string_view statistic);
// part / whole; nothing where there is no whole.
std::optional<double> quotient_of(double part, double whole);

}  // namespace orrery
