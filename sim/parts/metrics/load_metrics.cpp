#include "parts/metrics/load_metrics.h"

#include <algorithm>
#include <cmath>

#include "parts/deployment/phase.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {

constexpr Metric kOfLoad[] = {
    {.name = "utilization",
     .unit = MetricUnit::percent,
     .help =
         "Percentage of the workers' time that is occupied, including the time spent waiting for calls and locks. Of "
         "several instances, that of the busiest. For a kind without workers, the percentage of the time in which "
         "any request is in progress",
     .summary = "figure"},
    {.name = "mean_busy_workers",
     .unit = MetricUnit::ratio,
     .help = "Mean number of occupied workers, over all instances. Undefined for a kind without workers"},
    {.name = "mean_queue_length",
     .unit = MetricUnit::ratio,
     .help = "Mean number of requests that wait for a worker, over all instances. A kind without workers counts the "
             "requests in progress, and a consumer the events that it has not finished, from the time that they are "
             "written",
     .summary = "figure",
     .caption = {.better = Better::lower}},
    {.name = "max_queue_length",
     .unit = MetricUnit::count,
     .help = "Largest length of the queue that mean_queue_length describes",
     .caption = {"waiting[ at ] at the peak", Aggregation::so_far, Better::lower},
     .harm = Harm::backlog,
     .finding = "{group} fell {amount} event{s} behind",
     .harmless = 50},
    {.name = "queue_growth",
     .unit = MetricUnit::rate,
     .help = "Rate at which the queue is still growing at the end of the window. It is 0 unless the queue has grown "
             "steadily, and by more than chance explains, over the last half or the last eighth of the window",
     .caption = {"growth of the queue[ of ]", Aggregation::level, Better::lower},
     .finding = "the queue of {group} kept growing, by {amount} at the end"},
    {.name = "server_latency",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time from the arrival of a request at a server to its response, including queueing and the server's own "
             "calls. Errors, rejections and redirects are not counted, but a bound counts the first two as too slow, "
             "unless it is `for successes`",
     .summary = "p50 p99",
     .caption = {.better = Better::lower},
     .omits_failures = true},
    {.name = "abandoned_work",
     .unit = MetricUnit::count,
     .help = "Number of requests that a server completed after their caller had stopped waiting",
     .caption = {.better = Better::lower}},
};

}  // namespace

constinit const MetricFamily load_metrics{"requests or events to process",
                                          [](const NodeKind& kind) { return kind.server || kind.consumer; }, kOfLoad,
                                          make_measure<LoadMeasure>};

bool LoadMeasure::reads(RecordKind kind, NameId name) const {
  return kind == RecordKind::event && deployment::changes_vacancy(name);
}

void LoadMeasure::on_record(const Record& record) {
  Gauge& occupied = occupied_.try_emplace(record.node, window(), 1).first->second;
  occupied.set(record.time, record.name == deployment::kVacant.id() ? 0 : 1);
}

// With the lower bound, a few requests at the edge of the window cannot make an instance the busiest.
double LoadMeasure::presence(NodeId node) const {
  constexpr double kLeast = 0.1;
  const auto occupied = occupied_.find(node);
  return occupied == occupied_.end() ? 1 : std::max(kLeast, occupied->second.mean());
}

void LoadMeasure::on_start(const RunInfo& info) {
  sliced_to_ = window().begin;
  slice_length_ = window().length(info.end) / static_cast<std::int64_t>(kSlices);
}

void LoadMeasure::advance_slices(Instant to) {
  while (slice_ < kSlices && sliced_to_ < to) {
    const Instant end = window().begin + slice_length_ * static_cast<std::int64_t>(slice_ + 1);
    const Instant reached = std::min(to, end);
    slices_[slice_].queued +=
        static_cast<double>(queue_.value()) * static_cast<double>((reached - sliced_to_).nanoseconds());
    sliced_to_ = reached;
    if (reached == end) ++slice_;
  }
}

void LoadMeasure::count_response(const LoadSample& sample) {
  const bool has_succeeded = sample.kind == LoadSample::Kind::succeeded;
  if (has_succeeded && window().contains(sample.time)) abandoned_ += sample.c;
  if (!window().contains(window().date_of_request(sample.time - Duration::nanoseconds(sample.b), sample.time))) return;
  ++(has_succeeded ? succeeded_ : failed_);
  if (has_succeeded) latency_.add(sample.b);
}

void LoadMeasure::on_load(const LoadSample& sample) {
  using Kind = LoadSample::Kind;
  auto known = instances_.find(sample.node);
  if (known == instances_.end()) {
    if (sample.kind == Kind::crashed) return;
    known = instances_.emplace(sample.node, Instance{{window(), 0}, {window(), 0}}).first;
  }
  Instance& instance = known->second;
  const std::int64_t before = instance.queue();
  const bool is_counted = window().contains(sample.time);
  const bool is_arrival = sample.kind == Kind::arrived || (sample.kind == Kind::backlog && sample.a > instance.backlog);
  if (sample.kind == Kind::backlog) {
    instance.backlog = sample.a;
  } else if (sample.kind == Kind::workers || sample.kind == Kind::crashed) {
    instance.busy.set(sample.time, sample.a);
    instance.waiting = sample.b;
    instance.workers = std::max(instance.workers, sample.c);
    if (sample.kind == Kind::crashed) instance.in_progress.set(sample.time, 0);
  } else if (instance.workers == 0) {
    instance.in_progress.set(sample.time, sample.a);
  }
  if (sample.kind != Kind::backlog && sample.kind != Kind::workers) instance.unanswered = sample.a;
  if (sample.kind == Kind::succeeded || sample.kind == Kind::failed) count_response(sample);
  // queue_growth needs the length at the end of the window.
  if (sample.time >= window().end || (!is_arrival && instance.queue() == before)) return;
  advance_slices(sample.time);
  if (is_arrival && is_counted && slice_ < kSlices) ++slices_[slice_].arrivals;
  queue_.set(sample.time, queue_.value() + instance.queue() - before);
}

void LoadMeasure::on_finish() {
  advance_slices(end());
  queue_.advance(end());
  for (auto& [node, occupied] : occupied_) occupied.advance(end());
  for (auto& [node, instance] : instances_) {
    instance.busy.advance(end());
    instance.in_progress.advance(end());
  }
}

void LoadMeasure::read(const DataReport& report) {
  constexpr std::int64_t kSlack = 10;
  for (const auto& [node, instance] : instances_) {
    if (instance.backlog <= kSlack || system_ == nullptr) continue;
    const auto account = std::ranges::find(report.accounts, system_->group_of(node)->name, &DataAccount::group);
    if (account == report.accounts.end() || instance.backlog > account->pending + account->pending / 2 + kSlack)
      is_queue_known_ = false;
  }
}

// Over n arrivals, a queue at the limit of its capacity drifts by about the square root of n.
double LoadMeasure::growth_in_last(std::size_t span) const {
  constexpr double kLeastGrowth = 10;
  const std::size_t quarter = span / 4;
  const double length = static_cast<double>(slice_length_.nanoseconds()) * static_cast<double>(quarter);
  std::array<double, 4> means{};
  double arrivals = 0;
  for (std::size_t at = 0; at < span; ++at) {
    means[at / quarter] += slices_[kSlices - span + at].queued / length;
    arrivals += static_cast<double>(slices_[kSlices - span + at].arrivals);
  }
  const double growth = means.back() - means.front();
  const bool is_steady = std::ranges::adjacent_find(means, std::greater_equal()) == means.end() &&
                         static_cast<double>(queue_.value()) >= means[2];
  const double chance = std::sqrt(arrivals), latest = means[3] - means[2];
  if (!is_steady || growth <= std::max(kLeastGrowth, 2 * chance)) return 0;
  // If the growth has changed by more than chance, only its last part describes the end.
  if (static_cast<double>(queue_.value()) < means[3] - chance) return 0;
  if (std::abs(latest - growth / 3) <= chance) return growth / (3 * length * 1e-9);
  return latest > chance / 2 ? latest / (length * 1e-9) : 0;
}

std::optional<double> LoadMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (instances_.empty() || slice_length_ <= Duration()) return std::nullopt;
  if (metric == "server_latency") return statistic_of(latency_, statistic);
  if (metric == "abandoned_work") return static_cast<double>(abandoned_);
  if (metric == "utilization" || metric == "mean_busy_workers") {
    std::optional<double> figure;
    for (const auto& [node, instance] : instances_) {
      const double idle = instance.in_progress.time_at_zero().seconds() / (slice_length_.seconds() * kSlices);
      const double share = is_unlimited(instance.workers) ? 0
                           : instance.workers > 0         ? instance.busy.mean() / static_cast<double>(instance.workers)
                                                          : 1 - idle;
      if (metric == "utilization" && (instance.workers > 0 || succeeded_ + failed_ > 0))
        figure = std::max(figure.value_or(0), std::min(share / presence(node), std::max(share, 1.0)));
      else if (instance.workers > 0)
        figure = figure.value_or(0) + instance.busy.mean();
    }
    return figure;
  }
  if (!is_queue_known_) return std::nullopt;
  if (metric == "mean_queue_length") return queue_.mean();
  if (metric == "max_queue_length") return static_cast<double>(queue_.maximum());
  const double lasting = growth_in_last(kSlices / 2);
  return lasting > 0 ? lasting : growth_in_last(kSlices / 8);
}

double LoadMeasure::left_out(std::string_view metric) const {
  return metric == "server_latency" && failed_ > 0
             ? static_cast<double>(failed_) / static_cast<double>(failed_ + succeeded_)
             : 0;
}

// Load samples do not name their requests. Any request that a server still holds may be one that hangs.
std::optional<FigureRange> LoadMeasure::range(std::string_view metric, std::string_view statistic,
                                              std::span<const OpenRequest> open) const {
  if (metric != "server_latency") return std::nullopt;
  std::int64_t held = 0;
  for (const auto& [node, instance] : instances_) held += instance.unanswered;
  const std::int64_t hung = std::ranges::count_if(open, [&](const OpenRequest& request) {
    const auto is_measured = [&](const auto& instance) {
      return find_reach(*system_->group_of(request.client), *system_->group_of(instance.first)) != nullptr;
    };
    return request.may_succeed_late() && request.age.nanoseconds() / 2 > latency_.maximum() && system_ != nullptr &&
           std::ranges::any_of(instances_, is_measured);
  });
  return range_of_statistic(latency_, statistic, std::min(held, hung));
}

std::optional<FigureRange> LoadMeasure::range_with_failures(std::string_view metric, std::string_view statistic,
                                                            std::span<const OpenRequest> open) const {
  const std::optional<FigureRange> of_successes = range(metric, statistic, open);
  if (failed_ == 0) return of_successes;
  const std::int64_t hung = of_successes.value_or(FigureRange()).unanswered;
  return FigureRange{statistic_with_endless(latency_, statistic, failed_),
                     statistic_with_endless(latency_, statistic, failed_ + hung), hung, failed_};
}

}  // namespace orrery
