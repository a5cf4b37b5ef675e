#include "patterns/strangler_fig/strangler_metrics.h"

#include "parts/kit/node_kind.h"
#include "parts/metrics/request_events.h"
#include "patterns/strangler_fig/route_counts.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

namespace {

constexpr Metric kOfFacades[] = {
    {.name = "new_share",
     .unit = MetricUnit::percent,
     .help = "Percentage of requests that the facade routed to a new service, excluding shadow requests",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"of requests[ to ] go to new services", Aggregation::trailing}},
    {.name = "shadow_requests",
     .unit = MetricUnit::count,
     .help = "Shadow requests: copies of user requests that the facade sent to new services to test them",
     .counts = {kCopied},
     .caption = {"shadow request~ sent[ by ]"}},
    {.name = "shadow_requests_skipped",
     .unit = MetricUnit::count,
     .help = "Requests that the facade did not copy to a new service for testing, because they were too large or too "
             "many copies were in flight",
     .counts = {kTooLargeToCopy, kShadowSkipped},
     .summary = "figure",
     .caption = {"request~ not mirrored[ by ]", Aggregation::total, Better::lower}},
    {.name = "answers_differ",
     .unit = MetricUnit::percent,
     .help = "Mismatch rate: percentage of compared requests for which the legacy and new responses differed; "
             "undefined without comparisons",
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"of compared responses differ", Aggregation::trailing, Better::zero}},
    {.name = "answer_noise",
     .unit = MetricUnit::percent,
     .help = "Noise rate: percentage of requests sent twice to the legacy system whose two responses differed; "
             "undefined without such requests",
     .summary = "figure",
     .caption = {"of repeated legacy responses differ", Aggregation::trailing}},
    {.name = "wrong_answers",
     .unit = MetricUnit::count,
     .help = "Incorrect responses that users received from a new service",
     .counts = {kWronglyAnswered},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"wrong response~[ from ] reached users", Aggregation::total, Better::zero},
     .harm = Harm::wrong_data,
     .finding = "{group} gave users {amount} wrong response{s}"},
    {.name = "shadow_delay",
     .unit = MetricUnit::duration,
     .form = MetricForm::histogram,
     .help = "Time that a user request waited for a shadow request (a test copy sent to a new service). One sample per "
             "delayed request",
     .samples = sampled<&ShadowDelay::delay>(kDelayedByShadow),
     .summary = "p99",
     .caption = {"wait for a shadow request", Aggregation::trailing, Better::lower}},
    {.name = "half_written",
     .unit = MetricUnit::count,
     .help = "Writes sent to both the legacy and the new system that succeeded in one but then failed or timed out in "
             "the other",
     .counts = {kHalfWritten},
     .summary = "figure",
     .caption = {"write~[ by ] applied to only one system", Aggregation::total, Better::zero},
     .is_safety = true},
};

constexpr Metric kOfReconcilers[] = {
    {.name = "drift_found",
     .unit = MetricUnit::count,
     .help = "Mismatches that a reconciler found between the legacy and new data; an unrepaired entity counts again in "
             "every scan",
     .counts = {kDriftFound},
     .summary = "figure",
     .by_phase = "figure",
     .caption = {"mismatch report~[ by ]", Aggregation::total, Better::zero},
     .is_safety = true},
};

constexpr Metric kOfControllers[] = {
    {.name = "rollbacks",
     .unit = MetricUnit::count,
     .help = "Times the migration controller moved a new service's traffic back to the legacy system",
     .counts = {kRolledBack},
     .summary = "figure",
     .caption = {"rollback~[ by ]"},
     .harm = Harm::mechanism,
     .finding = "{group} rolled back {amount} release{s}"},
};

class RoutesMeasure final : public RequestEventMeasure {
 public:
  using RequestEventMeasure::RequestEventMeasure;
  std::optional<double> figure(std::string_view metric, std::string_view statistic) const override {
    const RouteCounts& counts = counts_.summary();
    if (metric == "new_share") return quotient_of(counts.to_new, counts.requests());
    if (metric == "answers_differ") return quotient_of(counts.differed, counts.compared);
    if (metric == "answer_noise") return quotient_of(counts.noisy, counts.controls);
    return EventMeasure::figure(metric, statistic);
  }

 private:
  bool reads_event(NameId name) const override {
    return CountedEvents(kToNew, kToOld, kCompared, kNoiseCompared).contains(name);
  }
  std::optional<Duration> length_of(const Record& event) const override {
    return kDelayedByShadow.is(event) ? std::optional(kDelayedByShadow.of(event).delay) : std::nullopt;
  }
  bool is_beginning(const Record& event) const override { return CountedEvents(kToNew, kToOld).contains(event.name); }
  bool is_ending(const Record& event) const override {
    return CountedEvents(kCompared, kNoiseCompared, kWronglyAnswered, kHalfWritten).contains(event.name);
  }
  void on_event(const Record& event) override { counts_.add(event.time, event); }

  Windowed<RouteCounts, Record> counts_{window()};
};

}  // namespace

constinit const MetricFamily facade_metrics{"routes to legacy and new systems",
                                            [](const NodeKind& kind) { return kind.name == "facade"; }, kOfFacades,
                                            make_measure<RoutesMeasure>};
constinit const MetricFamily reconciler_metrics{
    "data to reconcile", [](const NodeKind& kind) { return kind.name == "reconciler"; }, kOfReconcilers};
constinit const MetricFamily migration_metrics{
    "routes to migrate", [](const NodeKind& kind) { return kind.name == "migration"; }, kOfControllers};

}  // namespace orrery::strangler
