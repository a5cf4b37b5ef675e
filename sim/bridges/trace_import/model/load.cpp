#include "bridges/trace_import/model/load.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/input/input_report.h"
#include "bridges/trace_import/model/cases.h"
#include "bridges/trace_import/model/times.h"
#include "bridges/trace_import/model/values.h"

namespace orrery::trace_import::model {

namespace {

// Fewer traces show no pace.
constexpr std::int64_t kLoadTracesMin = 10;
constexpr double kAssumedRate = 1;
// The range of the language, with room for the knob.
constexpr double kRateMin = 1e-5, kRateMax = 250'000;
// From p10 to p90, random intervals spread by over three times their median.
constexpr double kEvenSpreadMax = 0.3;
// Random arrivals would avoid so many expected overlaps in one of 3,000 recordings.
constexpr double kMissingOverlapsMin = 8;
// Random arrivals do not keep this share of their peak concurrency busy.
constexpr double kClosedBusyShareMin = 0.85;
constexpr std::int64_t kUsersMax = 10'000;

// `weak-points` divides a run into five steps, and wants 100 requests in each. A minute has room for a fault and the
// recovery.
constexpr double kRunRequests = 500, kRunSeconds = 60;
// A run should last for many slow requests in a row, and must last for a few.
constexpr double kRunLatencies = 50, kRunLatenciesMin = 5;
// These take less than a second to simulate.
constexpr double kRunCallsMax = 100'000;

std::int64_t spread_of(const Times& sorted_times) { return quantile(sorted_times, 900) - quantile(sorted_times, 100); }

// The pace of unsampled requests, which are in the order of their starts.
struct Pace {
  std::int64_t users = 0;
  Times intervals, pauses;  // sorted; a pause lasts from a response to the request that replaces it
  double busy = 0;          // the mean number of open requests
  double latency = 0;       // the mean

  explicit Pace(const std::vector<Interval>& requests) : users(peak_of(requests)) {
    Times ends;
    for (const Interval& request : requests) {
      ends.push_back(request.end);
      busy += request.length();
    }
    ends = sorted(std::move(ends));
    latency = busy / requests.size();
    busy /= std::max<std::int64_t>(1, ends.back() - requests.front().start);
    for (std::int64_t i = 1; i < std::ssize(requests); ++i) {
      intervals.push_back(requests[i].start - requests[i - 1].start);
      if (i >= users) pauses.push_back(requests[i].start - ends[i - users]);
    }
    intervals = sorted(std::move(intervals));
    pauses = sorted(std::move(pauses));
  }

  bool is_even() const { return spread_of(intervals) < kEvenSpreadMax * quantile(intervals, 500); }

  bool is_closed() const {
    if (std::ssize(intervals) + 1 < kLoadTracesMin * users || users > kUsersMax) return false;
    if (is_even() && spread_of(intervals) <= spread_of(pauses)) return false;
    return busy >= kClosedBusyShareMin * users || (users == 1 && busy * pauses.size() >= kMissingOverlapsMin);
  }
};

void set_open_loop(std::string_view process, DraftGroup& client) {
  const auto text = [&](double factor) {
    return fmt::format("{} rate={}/s", process, number_yaml(client.rate * factor));
  };
  client.arrivals.value = text(1);
  client.loads = {text(0.5), text(1), text(2), text(4)};
}

void set_pace(const Pace& pace, DraftGroup& client) {
  if (pace.is_closed()) {
    const auto think = rounded_time(std::max<std::int64_t>(1000, static_cast<std::int64_t>(mean(pace.pauses))));
    const auto text = [&](std::int64_t factor) {
      return fmt::format("closed outstanding={} think={}", pace.users * factor, time_yaml({{{500, think}}}));
    };
    client.rate = std::clamp(1e9 * pace.users / (pace.latency + think), kRateMin, kRateMax);
    client.arrivals = {text(1), Basis::inferred,
                       fmt::format("each request followed a response, at {}/s", number_yaml(client.rate))};
    client.loads = {text(1), text(2), text(4), text(8)};
  } else if (pace.is_even()) {
    set_open_loop("constant", client);
    client.arrivals.reason += ", evenly paced";
  }
}

DraftShare* share_of(const RecordedCall& root, bool calls_topic, DraftGroup& client) {
  if (root.service != client.service || (root.kind == PeerKind::topic) != calls_topic) return nullptr;
  const auto share = std::ranges::find(client.mix, root.operation, &DraftShare::operation);
  return share == client.mix.end() ? nullptr : &*share;
}

// Turns the counts into shares. An operation that only other periods show counts once.
void normalise(std::vector<DraftShare>& mix) {
  double sum = 0;
  for (const DraftShare& share : mix) sum += std::max(1.0, share.share);
  for (DraftShare& share : mix) share.share = std::max(1.0, share.share) / sum;
}

void assume_load(const Recording& recording, bool calls_topic, DraftGroup& client) {
  for (const RecordedPeriod& period : recording.periods)
    for (const RecordedTrace& trace : period.traces)
      if (DraftShare* share = share_of(trace.root, calls_topic, client)) share->share += trace.weight;
  normalise(client.mix);
  client.rate = kAssumedRate;
  client.arrivals = {"", Basis::assumed, "too few traces in a row to show a rate"};
  set_open_loop("poisson", client);
}

}  // namespace

void set_load(const Recording& recording, const RecordedPeriod& period, bool calls_topic, DraftGroup& client) {
  for (DraftShare& share : client.mix) share.share = 0;
  if (!period.seconds()) return assume_load(recording, calls_topic, client);
  std::vector<Interval> requests;
  double weights = 0;
  for (const RecordedTrace& trace : period.traces)
    if (DraftShare* share = share_of(trace.root, calls_topic, client)) {
      share->share += trace.weight;
      weights += trace.weight;
      requests.push_back(trace.root.at_caller);
    }
  const double seconds = *period.seconds();
  normalise(client.mix);
  client.rate = std::clamp(std::max(1.0, weights) / seconds, kRateMin, kRateMax);
  client.arrivals = {"", Basis::measured,
                     fmt::format("{} in {} s", counted_noun(requests.size(), "trace"), number_yaml(seconds))};
  if (requests.empty()) client.arrivals = {"", Basis::assumed, "the first recording has no such request"};
  set_open_loop("poisson", client);
  if (std::ranges::count(recording.tallies, std::string_view("rate_limited"), &Tally::key) > 0)
    client.arrivals = {client.arrivals.value, Basis::assumed, "a lower bound, because the sampler limits its rate"};
  else if (weights > requests.size())
    client.arrivals.reason += fmt::format(", sampled at {}", percent_yaml(requests.size() / weights));
  else if (std::ssize(requests) >= kLoadTracesMin)
    set_pace(Pace(requests), client);
}

Duration run_length(double requests, double calls, Duration slow_latency) {
  const double wanted = std::max({kRunRequests / requests, kRunSeconds, kRunLatencies * slow_latency.seconds()});
  const double seconds = std::max(std::min(wanted, kRunCallsMax / calls), kRunLatenciesMin * slow_latency.seconds());
  for (const int round : {1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 900, 1800, 3600, 4 * 3600})
    if (round >= seconds) return Duration::seconds(round);
  return Duration::seconds(86'400);
}

}  // namespace orrery::trace_import::model
