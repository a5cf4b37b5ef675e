#include "parts/kit/measure_traffic.h"

#include <utility>

#include "base/core/check.h"

namespace orrery {

namespace {

constexpr Metric kOfTraffic[] = {
    {.name = "messages_delivered",
     .unit = MetricUnit::count,
     .help = "Number of network messages delivered, counted at the receiver at the time of delivery",
     .summary = "figure",
     .caption = {"message~ delivered[ to ]"}},
    {.name = "messages_dropped",
     .unit = MetricUnit::count,
     .help = "Number of network messages lost for any reason, counted at the intended receiver when they are dropped",
     .summary = "figure",
     .caption = {"message~[ to ] dropped", Aggregation::total, Better::lower}},
    {.name = "bytes_delivered",
     .unit = MetricUnit::bytes,
     .help = "Total size on the wire of all delivered network messages",
     .summary = "figure",
     .caption = {"delivered[ to ]"}},
    {.name = "message_delay",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Simulated time from sending a network message to its delivery, recorded at the receiver. Includes "
             "retransmissions and time spent waiting behind earlier messages on the same connection",
     .summary = "p50 p99",
     .caption = {"delay of messages[ to ]", Aggregation::trailing, Better::lower}},
    {.name = "timers_fired",
     .unit = MetricUnit::count,
     .help = "Number of timers, such as timeouts, that expired and were handled by the node that set them",
     .caption = {"timer~ fired"}},
};

}  // namespace

constinit const MetricFamily traffic_metrics{"messages", [](const NodeKind&) { return true; }, kOfTraffic,
                                             make_measure<TrafficMeasure>};

void TrafficMeasure::on_record(const Record& record) {
  if (record.kind == RecordKind::timer_fired) timers_.add(record.time);
  if (record.kind == RecordKind::dropped) dropped_.add(record.time);
  if (record.kind != RecordKind::delivered) return;
  const auto delivered = record.as<records::Delivered>();
  bytes_.add(record.time, delivered.bytes);
  delay_.add(record.time, (record.time - delivered.sent).nanoseconds());
}

std::optional<double> TrafficMeasure::figure(std::string_view metric, std::string_view statistic) const {
  if (metric == "messages_delivered") return delay_.count();
  if (metric == "messages_dropped") return dropped_.total();
  if (metric == "bytes_delivered") return bytes_.total();
  if (metric == "timers_fired") return timers_.total();
  ORRERY_CHECK(metric == "message_delay", "a metric of traffic");
  return delay_.statistic(statistic);
}

}  // namespace orrery
