// Reports rank the levels by the direction that a metric declares as good.
#include <set>

#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "parts/kit/captions.h"
#include "patterns/registry.h"
#include "study/experiment/analysis/factorial/design.h"

namespace orrery::experiment {

namespace {

// A new metric either declares Caption::better, or joins the group that says why it cannot.
constexpr std::string_view kWithoutDirection[] = {
    // An amount of work or traffic. More can mean more service or more waste.
    "arrival_rate bytes_delivered call_attempts calls changes_relayed changes_applied data_acknowledged "
    "downstream_requests effects events_handled events_stored filtered_messages handled messages_delivered "
    "offered_load operations requests shadow_requests snapshots timers_fired upstream_requests",
    // A protection or a repair at work. That is good during a fault, and bad without one.
    "append_conflicts appends_repeated base_backups calls_refused commands_recognised compensations copied_bytes "
    "data_refused ejections fallbacks fenced_writes hints_stored ranges_moved read_repairs reopening_rate "
    "requests_denied retries_over_budget rollbacks sagas_undone shed_by_breaker shed_by_bulkhead shed_by_rate_limit "
    "shed_by_throttle standby_promotions trips",
    // The use of a resource. Too little wastes it, and too much leaves no reserve.
    "cpu_usage cpu_utilization instances link_utilization max_instances mean_busy_workers utilization",
    // A description of the run, or a figure whose meaning depends on the question.
    "answer_noise data_unacknowledged data_unknown new_share time_to_EVENT written_key_share",
};

}  // namespace

TEST_CASE("every metric declares its good direction, or is listed as having none") {
  std::set<std::string_view> listed;
  for (const std::string_view group : kWithoutDirection)
    for (const std::string_view name : words(group)) listed.insert(name);
  for (const Metric* metric : metrics()) {
    CAPTURE(metric->name);
    CHECK((caption_of(*metric).better == Better::neither) == (listed.erase(metric->name) == 1));
  }
  CHECK(listed.empty());
}

TEST_CASE("a measure has the direction of its metric, and a quotient that of its numerator") {
  const auto sign = [](const char* text) { return factorial::better_sign({text, MetricUnit::ratio, false, text}); };
  CHECK(sign("hit_rate of cache") == 1);
  CHECK(sign("p99 server_latency of api during 1s..2s") == -1);
  CHECK(sign("data_lost of db") == -1);
  CHECK(sign("utilization of latency") == 0);
  CHECK(sign("retries of user per goodput of user") == -1);
  CHECK(sign("requests of db per goodput of user") == 0);
}

}  // namespace orrery::experiment
