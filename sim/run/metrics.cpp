#include "run/metrics.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/time.h"
#include "base/text/percent.h"
#include "parts/kit/measure_events.h"
#include "parts/metrics/data_report.h"
#include "parts/metrics/link_metrics.h"
#include "parts/metrics/load_metrics.h"
#include "parts/metrics/operation_metrics.h"
#include "parts/pubsub/subscription_metrics.h"
#include "patterns/registry.h"

namespace orrery {

Metrics::Metrics(std::size_t node_count, const std::vector<MetricQuery>& queries) {
  for (const MetricQuery& query : queries) {
    const Measure* measure = &measure_for(query, node_count);
    const bool has_range = query.is_bounded && dynamic_cast<const RequestSampler*>(measure) != nullptr;
    questions_.push_back({query.metric->name, query.statistic, measure, has_range, query.metric->omits_failures});
  }
  if (std::ranges::any_of(questions_, &Question::has_range)) {
    open_requests_ = std::make_unique<OpenRequests>(node_count);
    readers_of_all_nodes_.push_back(open_requests_.get());
  }
  group_readers(node_count);
}

Measure& Metrics::measure_for(const MetricQuery& query, std::size_t node_count) {
  const MetricFamily& family = family_of(*query.metric);
  auto& known = measures_[{&family, query.window.begin, query.window.end, query.window.is_sliding, query.nodes,
                           query.link, query.operation}];
  if (known != nullptr) return *known;
  NodeSet nodes(node_count, query.nodes);
  known = family.make != nullptr ? family.make(std::move(nodes), query.window, family.metrics)
                                 : std::make_unique<EventMeasure>(std::move(nodes), query.window, family.metrics);
  Measure& measure = *known;
  if (query.system != nullptr) measure.on_system(*query.system);
  reads_traffic_ = reads_traffic_ || measure.reads_traffic();
  if (measure.reads_all_nodes()) {
    readers_of_all_nodes_.push_back(&measure);
    measure.share_history_of(*history_keepers_.try_emplace({&family, query.system}, &measure).first->second);
  }
  if (measure.reads_loads() || &family == &link_metrics) load_readers_.resize(node_count);
  if (measure.reads_loads())
    for (const NodeId node : query.nodes) load_readers_[index(node)].push_back(&measure);
  if (auto* of_links = dynamic_cast<LinkMeasure*>(&measure)) {
    of_links->select(query.link);
    link_readers_.push_back(of_links);
  }
  if (auto* of_clients = dynamic_cast<OperationsMeasure*>(&measure)) of_clients->select(query.operation);
  if (measure.reads_faults()) fault_readers_.push_back(&measure);
  return measure;
}

void Metrics::group_readers(std::size_t node_count) {
  std::vector<std::vector<Measure*>> by_node(node_count + 1);
  for (const auto& [subject, measure] : measures_)
    if (!measure->reads_all_nodes())
      for (const NodeId node : std::get<std::vector<NodeId>>(subject)) by_node[index(node)].push_back(measure.get());
  for (std::vector<Measure*>& measures : by_node) {
    if (readers_.empty() || readers_.back().all != measures) readers_.push_back({std::move(measures)});
    readers_by_node_.push_back(readers_.size() - 1);
  }
}

const std::vector<Measure*>& Metrics::add_readers(Readers& readers, std::uint64_t key, const Record& record) {
  std::vector<Measure*> found;
  for (const auto* measures : {&readers.all, &readers_of_all_nodes_})
    for (Measure* measure : *measures)
      if (measure->reads(record.kind, record.name)) found.push_back(measure);
  readers.by_kind_and_name.set(key, std::move(found));
  return *readers.by_kind_and_name.find(key);
}

inline const std::vector<Measure*>& Metrics::readers_of(const Record& record) {
  Readers& readers = readers_[readers_by_node_[std::min<std::size_t>(index(record.node), readers_by_node_.size() - 1)]];
  const std::uint64_t key = static_cast<std::uint64_t>(record.kind) << 32 | static_cast<std::uint64_t>(record.name);
  const auto* known = readers.by_kind_and_name.find(key);
  return known != nullptr ? *known : add_readers(readers, key, record);
}

void Metrics::on_start(const RunInfo& info) {
  if (!fault_readers_.empty()) nodes_ = info.nodes;
  for (const auto& [subject, measure] : measures_) measure->on_start(info);
  if (open_requests_) open_requests_->on_start(info);
}

void Metrics::tell_of_fault(const Record& record, const RecordBatch& batch) {
  const auto described = std::find_if(batch.descriptions.begin(), batch.descriptions.end(),
                                      [&](const RecordBatch::Described& one) { return one.record == record.id; });
  const FaultVictims victims =
      described == batch.descriptions.end() ? FaultVictims() : victims_of(described->description, nodes_);
  for (Measure* measure : fault_readers_) measure->on_fault(record, victims);
}

void Metrics::on_batch(const RecordBatch& batch) {
  for (const LoadSample& sample : wants_loads() ? batch.loads : std::span<const LoadSample>())
    for (Measure* measure :
         sample.kind >= LoadSample::Kind::link_busy ? link_readers_ : load_readers_[index(sample.node)])
      measure->on_load(sample);
  for (const Record& record : batch.records) {
    const bool is_of_fault = record.kind == RecordKind::fault_began || record.kind == RecordKind::fault_ended;
    if (is_of_fault && !fault_readers_.empty()) tell_of_fault(record, batch);
    for (Measure* measure : readers_of(record)) measure->on_record(record);
  }
}

void Metrics::on_finish(Instant end) {
  for (const auto& [subject, measure] : measures_) measure->finish(end);
  if (open_requests_) open_requests_->finish(end);
}

void Metrics::slide_to(Instant begin) {
  for (const auto& [subject, measure] : measures_) measure->slide_to(begin);
}

void Metrics::poll(Instant begin, Instant end) {
  for (const auto& [subject, measure] : measures_) {
    if (!measure->window().is_sliding) continue;
    measure->slide_to(begin);
    measure->finish(end);
  }
}

void Metrics::read(const DataReport& data) {
  for (const auto& [subject, measure] : measures_) {
    if (auto* reader = dynamic_cast<DataMeasure*>(measure.get())) reader->read(data);
    if (auto* reader = dynamic_cast<LoadMeasure*>(measure.get())) reader->read(data);
    if (std::get<const MetricFamily*>(subject) == &subscription_metrics) read_lost_messages(*measure, data);
  }
}

std::optional<double> Metrics::figure(std::size_t query) const {
  ORRERY_CHECK(query < questions_.size(), "a metric that was asked for");
  const Question& question = questions_[query];
  return question.measure->figure(question.metric, question.statistic);
}

double Metrics::left_out(std::size_t query) const {
  const double share = questions_[query].measure->left_out(questions_[query].metric);
  return share >= kNoticeableShare && figure(query) ? share : 0;
}

std::optional<FigureRange> Metrics::range(std::size_t query) const { return range(query, false); }

std::optional<FigureRange> Metrics::range_with_failures(std::size_t query) const {
  return range(query, questions_[query].omits_failures);
}

std::optional<FigureRange> Metrics::range(std::size_t query, bool counts_failures) const {
  const Question& question = questions_[query];
  if (!question.has_range) return std::nullopt;
  const std::vector<OpenRequest> open =
      static_cast<const OpenRequests&>(*open_requests_).during(question.measure->window());
  const auto& sampler = dynamic_cast<const RequestSampler&>(*question.measure);
  const std::optional<FigureRange> range = counts_failures
                                               ? sampler.range_with_failures(question.metric, question.statistic, open)
                                               : sampler.range(question.metric, question.statistic, open);
  return range && range->low == range->high && range->low == figure(query) ? std::nullopt : range;
}

std::string left_out_text(double share) {
  return share > 0 ? fmt::format("without the {} that failed", rounded_percent(share)) : "";
}

}  // namespace orrery
