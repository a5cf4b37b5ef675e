#include "bridges/trace_import/fit/structure.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

namespace orrery::trace_import {

namespace {

// A report can have hundreds of rows, and chance should mark none of them.
constexpr double kNoiseDeviations = 4;

// For each service at which traces begin, the time that its traces stand for. If the recording shows no rate, that is
// the time in which the draft's assumed load sends as many.
class RecordedTime {
 public:
  RecordedTime(const Recording& recording, const Draft& draft) : measured_(recording.periods.front().seconds()) {
    for (const DraftGroup& group : draft.groups)
      if (group.kind == DraftGroup::Kind::client) rates_[group.service] += group.rate;
    for (const CountedCall& call : recording.counted)
      if (call.caller == 0 && !call.is_orphan) {
        requests_[call.service] += call.weights.at(call.service);
        all_seconds_ += call.weights.at(call.service) / draft.rate();
      }
  }

  double rate_of(const CountedCall& call) const {
    double rate = 0;
    for (const auto& [entry, weight] : call.weights)
      if (weight > 0) rate += weight / seconds_of(entry);
    return rate;
  }

 private:
  double seconds_of(TextId entry) const {
    if (measured_) return *measured_;
    return rates_.contains(entry) && requests_.contains(entry) ? requests_.at(entry) / rates_.at(entry) : all_seconds_;
  }

  std::optional<double> measured_;
  std::map<TextId, double> rates_, requests_;
  double all_seconds_ = 0;
};

using OperationKey = std::pair<TextId, TextId>;  // service and operation

std::set<OperationKey> drafted_operations(const Draft& draft) {
  std::set<OperationKey> operations;
  for (const DraftGroup& group : draft.groups) {
    if (group.kind == DraftGroup::Kind::topic) operations.emplace(group.service, 0);
    for (const DraftHandler& handler : group.handlers)
      if (handler.operation) operations.emplace(group.service, *handler.operation);
  }
  return operations;
}

struct ComparedCall {
  CountedCall counted;
  double recorded_rate = 0, simulated_rate = 0;
};

// Requests arrive at random, and each brings its calls in one clump. The variance of such a compound Poisson count is
// its mean times the size of the clump that a call typically has.
double rate_noise(const ComparedCall& call, double simulated_seconds, std::optional<double> sample_seconds) {
  const CountedCall& counted = call.counted;
  const double clump =
      counted.count > 0 ? static_cast<double>(counted.squares) / static_cast<double>(counted.count) : 1;
  const double precision = 1 / simulated_seconds + (sample_seconds ? 1 / *sample_seconds : 0);
  return kNoiseDeviations * std::sqrt(clump * std::max(call.recorded_rate, call.simulated_rate) * precision);
}

}  // namespace

std::vector<CallFit> compare_calls(const Recording& recording, const Draft& draft, const SimulatedCalls& run) {
  const RecordedTime time(recording, draft);
  // The texts are sorted, so the keys give the order of the result.
  std::map<std::tuple<bool, TextId, TextId, TextId>, ComparedCall> calls;
  std::map<TextId, double> received;  // by service
  for (const CountedCall& counted : recording.counted) {
    calls[{counted.is_orphan, counted.caller, counted.service, counted.operation}] = {counted, time.rate_of(counted)};
    received[counted.service] += time.rate_of(counted);
  }
  for (const auto& [caller, service, operation, count] : run.calls) {
    const ComparedCall uncounted{{caller, service, operation}};
    calls.try_emplace({false, caller, service, operation}, uncounted).first->second.simulated_rate +=
        static_cast<double>(count) / run.seconds;
  }

  // If other periods have added traces to the draft, the counted ones are only a sample of its sources.
  const RecordedPeriod& first = recording.periods.front();
  const bool is_sample = draft.traces > std::ssize(first.traces);
  const std::set<OperationKey> drafted = drafted_operations(draft);
  std::vector<CallFit> fits;
  for (const auto& [key, call] : calls) {
    const CountedCall& counted = call.counted;
    const OperationKey operation{counted.service, counted.operation};
    // An orphan belongs to some other row, so it matters by its share of all requests to its service.
    const double tolerance = kRateTolerance * (counted.is_orphan ? received[counted.service] : call.recorded_rate);
    const bool is_absent = counted.is_orphan || !drafted.contains(operation);
    const double noise = is_absent ? 0 : rate_noise(call, run.seconds, is_sample ? first.seconds() : std::nullopt);
    const double difference = std::abs(call.simulated_rate - call.recorded_rate);
    fits.push_back({recording.texts[counted.caller], recording.texts[counted.service],
                    recording.texts[counted.operation], counted.is_orphan, counted.count, call.recorded_rate,
                    call.simulated_rate,
                    difference > std::max(tolerance, noise)            ? CallVerdict::differs
                    : noise >= call.recorded_rate || counted.is_orphan ? CallVerdict::too_rare
                                                                       : CallVerdict::agrees});
  }
  return fits;
}

}  // namespace orrery::trace_import
