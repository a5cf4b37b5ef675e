// The metrics of a run: a sink that answers the questions it was made with.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "base/core/flat_table.h"
#include "base/core/sink.h"
#include "parts/kit/captions.h"
#include "parts/kit/measure.h"
#include "parts/kit/metric.h"
#include "parts/metrics/figure_range.h"

namespace orrery {

struct DataReport;

struct MetricQuery {
  const Metric* metric = nullptr;
  std::string statistic;  // of a histogram, a name of base/core/statistic.h; otherwise empty
  std::vector<NodeId> nodes;
  Window window;
  const SystemGraph* system = nullptr;
  std::string link = {};  // for a metric of links; empty: all of them
  NameId operation = kNoName;  // for a metric of client operations; kNoName: all of them
  bool is_bounded = false;     // a bound may judge the figure, so it needs Metrics::range
};

class Metrics final : public Sink {
 public:
  Metrics(std::size_t node_count, const std::vector<MetricQuery>& queries);

  bool reads_traffic() const override { return reads_traffic_; }
  bool wants_loads() const override { return !load_readers_.empty(); }
  bool wants_links() const override { return !link_readers_.empty(); }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;
  // May be called repeatedly, with more batches in between.
  void on_finish(Instant end) override;
  // Moves the beginning of every query's window forward. Requires Window::is_sliding, and metrics that a guard accepts.
  void slide_to(Instant begin);
  // Brings only the queries with a sliding window up to `end`, and lets that window start at `begin`.
  void poll(Instant begin, Instant end);

  // After the run, for the metrics that the ledger counts.
  void read(const DataReport& data);
  // The answer to the n-th query, in the metric's base unit (ns, bytes, 1, 1/s; a share for percent); nothing where
  // nothing was measured that would give a figure. Once the run is over.
  std::optional<double> figure(std::size_t query) const;
  // The share of requests that it leaves out because they failed; 0 below kNoticeableShare.
  double left_out(std::size_t query) const;
  // What the figure could be with the unanswered requests. Nothing if they do not matter, or if it is not bounded.
  std::optional<FigureRange> range(std::size_t query) const;
  // The same with each failed request as too slow, if the metric `omits_failures`. By default, a bound judges this.
  std::optional<FigureRange> range_with_failures(std::size_t query) const;
  // The samples behind a query that has a statistic.
  Histogram histogram(std::size_t query) const {
    return questions_[query].measure->histogram(questions_[query].metric);
  }

 private:
  struct Question {
    std::string_view metric;
    std::string statistic;
    const Measure* measure;
    bool has_range, omits_failures;
  };
  // The measures of the nodes that are in the same queries.
  struct Readers {
    std::vector<Measure*> all;
    FlatTable<std::vector<Measure*>> by_kind_and_name = {};  // filled on first use
  };
  std::optional<FigureRange> range(std::size_t query, bool counts_failures) const;
  void group_readers(std::size_t node_count);
  const std::vector<Measure*>& readers_of(const Record& record);
  const std::vector<Measure*>& add_readers(Readers& readers, std::uint64_t key, const Record& record);
  void tell_of_fault(const Record& record, const RecordBatch& batch);
  Measure& measure_for(const MetricQuery& query, std::size_t node_count);

  // What the queries of one measure have in common: the family, the window, nodes, link and operation.
  using Subject = std::tuple<const MetricFamily*, Instant, Instant, bool, std::vector<NodeId>, std::string, NameId>;
  std::map<Subject, std::unique_ptr<Measure>> measures_;
  std::vector<Question> questions_;
  std::unique_ptr<Measure> open_requests_;  // an OpenRequests, if some question has a range
  std::vector<std::vector<Measure*>> load_readers_;  // by node
  std::vector<Measure*> fault_readers_, link_readers_;
  std::vector<RunInfo::NodeInfo> nodes_;  // where somebody reads faults
  std::vector<Measure*> readers_of_all_nodes_;
  std::map<std::pair<const MetricFamily*, const SystemGraph*>, Measure*> history_keepers_;
  std::vector<Readers> readers_;
  std::vector<std::size_t> readers_by_node_;  // positions in readers_; the last is for Records without a node
  bool reads_traffic_ = false;
};

// "without the 12% that failed"; empty for 0.
std::string left_out_text(double share);

}  // namespace orrery
