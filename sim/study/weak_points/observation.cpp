#include "study/weak_points/observation.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/check.h"
#include "parts/protocol/service_call.h"
#include "run/checks.h"
#include "run/run.h"
#include "scenario/checks/group_checks.h"

namespace orrery::weak_points {

namespace {

// A pilot run goes on until it has passed both.
constexpr std::int64_t kPilotRequests = 2'000;
constexpr Duration kPilotLength = Duration::seconds(10);

auto fields_of(auto& tally) {
  return std::tie(tally.total, tally.total_failed, tally.sent, tally.failed, tally.wait_seconds, tally.longest_seconds,
                  tally.open_midway, tally.open_at_end, tally.first_success_seconds);
}

class TallySink final : public Sink {
 public:
  TallySink(const SystemGraph& system, const Timing& timing, bool is_pilot)
      : system_(system), timing_(timing), is_pilot_(is_pilot) {
    for (const GroupSpec& group : system.groups()) calls_.resize(calls_.size() + group.nodes.size());
  }

  void on_start(const RunInfo& info) override { info_ = info; }

  void on_batch(const RecordBatch& batch) override {
    for (const Record& record : batch.records) {
      if (record.kind == RecordKind::delivered && record.name == ServiceCall::name.id() &&
          timing_.begin() <= record.time && record.time < timing_.end())
        ++calls_.at(index(record.node));
      if (!is_of_operation(record.kind) || !system_.group_of(record.node)->kind->has_operations) continue;
      if (record.kind == RecordKind::invoked) {
        open_.emplace(operation_key(record), record);
        if (is_pilot_ && ++requests_ >= kPilotRequests && record.time.since_start() >= kPilotLength) info_.stop();
      } else if (const auto request = open_.extract(operation_key(record))) {
        Tally& tally = count(request.mapped(), record.time, record.kind != RecordKind::ok);
        if (record.kind == RecordKind::ok && tally.first_success_seconds == 0)
          tally.first_success_seconds = record.time.since_start().seconds();
      }
    }
  }

  void on_finish(Instant end) override {
    for (const auto& [key, invoked] : open_) count(invoked, end, end - invoked.time > timing_.aftermath / 2);
    for (const auto& [key, tally] : tallies_)
      named_[{key.first->name, std::string(info_.names->text(key.second))}] = tally;
  }

  ObservedRun observed(RunResult run) const { return {std::move(run), named_, calls_}; }

 private:
  Tally& count(const Record& invoked, Instant ended, bool has_failed) {
    Tally& tally = tallies_[{system_.group_of(invoked.node), invoked.name}];
    if (ended < timing_.begin()) return tally;
    ++tally.total;
    tally.total_failed += has_failed ? 1 : 0;
    const auto open_at = [&](Instant time) { return invoked.time < time && time <= ended ? 1 : 0; };
    tally.open_midway += open_at(timing_.begin() + timing_.fault / 2);
    tally.open_at_end += open_at(timing_.end());
    if (invoked.time >= timing_.end()) return tally;
    ++tally.sent;
    tally.failed += has_failed ? 1 : 0;
    const double wait = (ended - invoked.time).seconds();
    tally.wait_seconds += wait;
    tally.longest_seconds = std::max(tally.longest_seconds, wait);
    return tally;
  }

  const SystemGraph& system_;
  Timing timing_;
  bool is_pilot_;
  RunInfo info_;
  std::int64_t requests_ = 0;
  std::map<std::uint64_t, Record> open_;
  std::map<std::pair<const GroupSpec*, NameId>, Tally> tallies_;
  std::vector<std::int64_t> calls_;
  Tallies named_;
};

}  // namespace

void to_json(nlohmann::ordered_json& json, const ObservedRun& observed) {
  json = {
      {"run", orrery::to_json(observed.run)}, {"calls", observed.calls}, {"tallies", nlohmann::ordered_json::array()}};
  for (const auto& [key, tally] : observed.tallies)
    json["tallies"].push_back({{"client", key.first}, {"operation", key.second}, {"fields", fields_of(tally)}});
}

void from_json(const nlohmann::ordered_json& json, ObservedRun& observed) {
  auto run = result_from_json(json.at("run"));
  ORRERY_CHECK(run.has_value(), "a result that can be read");
  observed.run = *std::move(run);
  json.at("calls").get_to(observed.calls);
  for (const nlohmann::ordered_json& row : json.at("tallies")) {
    Tally& tally = observed.tallies[{row.at("client").get<std::string>(), row.at("operation").get<std::string>()}];
    std::size_t column = 0;
    std::apply([&](auto&... field) { (row.at("fields").at(column++).get_to(field), ...); }, fields_of(tally));
  }
}

trials::Question observation_question(const Timing& timing, bool is_pilot) {
  const auto answer = [timing, is_pilot](const Scenario& scenario, RunRequest request) {
    TallySink tallies(system_of(scenario.groups.front().values), timing, is_pilot);
    request.sinks = {&tallies};
    request.detail = is_pilot ? RunDetail::verdict : RunDetail::findings;
    return run_scenario(scenario, request).map([&](RunResult result) {
      return nlohmann::ordered_json(tallies.observed(std::move(result)));
    });
  };
  return {fmt::format("{} {} {} {} {}", is_pilot ? "pilot" : "observation", timing.calm.nanoseconds(),
                      timing.fault.nanoseconds(), timing.aftermath.nanoseconds(), timing.drain.nanoseconds()),
          answer};
}

std::vector<HarmName> Observation::unaccepted_damage() const {
  std::vector<HarmName> names = unaccepted;
  std::erase_if(names, [](const HarmName& one) { return !is_damage(one.harm); });
  return names;
}

Observation observation_of(const Scenario& scenario, ObservedRun observed) {
  RunResult& run = observed.run;
  const RunOutcome outcome = run_outcome(scenario, run);
  std::vector<HarmName> damage;
  for (const InvariantFinding& invariant : run.invariants)
    if (invariant.breach_count > 0 && invariant.name != kNoDamage)
      damage.push_back({SevereHarm::violations, invariant.name});
  for (const RunHarm& harm : run.harms)
    if (is_damage(harm.name.harm)) damage.push_back(harm.name);
  return {outcome,         std::move(run.findings),   std::move(observed.tallies), run.end.since_start(), run.records,
          run.fingerprint, std::move(observed.calls), std::move(damage),           unaccepted_harms(run)};
}

}  // namespace orrery::weak_points
