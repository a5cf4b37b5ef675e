#include "parts/metrics/link_metrics.h"

#include <algorithm>

namespace orrery {

namespace {

constexpr Metric kOfLinks[] = {
    {.name = "link_utilization",
     .unit = MetricUnit::percent,
     .help = "Percentage of a link's bandwidth that is used. `of` names one direction of a link, such as office -> "
             "cloud, or a link of a platform file. Without `of`, that of the busiest link"},
    {.name = "link_queueing_delay",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a message loses to other traffic on a link, without its own transmission time and the "
             "latency. Without `of`, that of the link where the statistic is highest",
     .caption = {.better = Better::lower}},
    {.name = "link_drops",
     .unit = MetricUnit::count,
     .help = "Number of datagrams that are dropped because a link's buffer is full. Losses that a fault or condition "
             "injects are not counted. Without `of`, the sum over all links",
     .caption = {.better = Better::lower}},
};

}  // namespace

constinit const MetricFamily link_metrics{"network links", [](const NodeKind&) { return true; }, kOfLinks,
                                          make_measure<LinkMeasure>};

void LinkMeasure::on_start(const RunInfo& info) {
  network_ = info.links;
  planned_end_ = info.end;
}

void LinkMeasure::on_load(const LoadSample& sample) {
  using Kind = LoadSample::Kind;
  while (std::ssize(links_) <= sample.a) {
    const bool is_selected = name_.empty() || network_->name(links_.size()) == name_;
    links_.push_back(is_selected ? std::make_unique<Link>(Link{{window(), 0}}) : nullptr);
  }
  Link* link = links_[static_cast<std::size_t>(sample.a)].get();
  if (link == nullptr) return;
  const auto in_run = [&](std::int64_t at) { return std::min(Instant::at(Duration::nanoseconds(at)), planned_end_); };
  if (sample.kind == Kind::link_busy) {  // in reverse, it takes back a reservation
    const Duration length =
        window().overlap(in_run(std::min(sample.b, sample.c)), in_run(std::max(sample.b, sample.c)));
    link->busy = sample.b <= sample.c ? link->busy + length : link->busy - length;
  }
  if (sample.kind == Kind::link_share) link->share.set(sample.time, sample.b);
  if (sample.kind == Kind::link_wait && window().contains(sample.time)) link->waits.add(sample.b);
  if (sample.kind == Kind::link_drop && window().contains(sample.time)) ++drops_;
}

double LinkMeasure::utilisation(std::size_t link) const {
  const Duration length = window().length(end());
  if (link >= links_.size() || links_[link] == nullptr || length <= Duration()) return 0;
  Gauge share = links_[link]->share;
  share.advance(end());
  return std::min(1.0, links_[link]->busy.seconds() / length.seconds() + share.mean() / 1e9);
}

std::optional<double> LinkMeasure::figure(std::string_view metric, std::string_view statistic) const {
  const Duration length = window().length(end());
  if (network_ == nullptr || length <= Duration()) return std::nullopt;
  if (metric == "link_drops") return static_cast<double>(drops_);
  double busiest = 0;
  std::optional<double> delay;
  for (std::size_t link = 0; link < links_.size(); ++link) {
    if (links_[link] == nullptr) continue;
    busiest = std::max(busiest, utilisation(link));
    if (!statistic.empty()) delay = std::max(delay, statistic_of(links_[link]->waits, statistic));
  }
  return metric == "link_utilization" ? busiest : delay;
}

Histogram LinkMeasure::histogram(std::string_view /*metric*/) const {
  Histogram waits;
  for (const auto& link : links_)
    if (link != nullptr) waits.merge(link->waits);
  return waits;
}

}  // namespace orrery
