#include "parts/metrics/open_requests.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "base/core/statistic.h"

namespace orrery {

namespace {

// Enough requests for a mean, and too few to fill a queue.
constexpr std::int64_t kFirstRequests = 32;
// The last of these parts shows the pace at the end. A request that outlasts a whole part is more than in flight.
constexpr std::int64_t kPartsOfRun = 10;

}  // namespace

std::optional<FigureRange> range_of_share(double part, double whole, std::int64_t unknown, std::int64_t failing) {
  if (unknown + failing == 0) return std::nullopt;
  const auto more = static_cast<double>(unknown);
  return FigureRange{part / (whole + more + static_cast<double>(failing)),
                     quotient_of(part + more, whole + more).value_or(0), unknown + failing};
}

double statistic_with_endless(Histogram samples, std::string_view statistic, std::int64_t endless) {
  constexpr std::int64_t kEndless = std::int64_t{1} << 62;
  if (endless == 0) return statistic_of(samples, statistic).value_or(0);
  samples.add(kEndless, static_cast<std::uint64_t>(endless));
  const double value = statistic_of(samples, statistic).value_or(0);
  const bool is_unbounded = !statistic_named(statistic).share() || 2 * value >= static_cast<double>(kEndless);
  return is_unbounded ? std::numeric_limits<double>::infinity() : value;
}

std::optional<FigureRange> range_of_statistic(Histogram samples, std::string_view statistic, std::int64_t unknown) {
  if (unknown == 0) return std::nullopt;
  const double low = statistic_of(samples, statistic).value_or(0);
  return FigureRange{low, std::max(low, statistic_with_endless(std::move(samples), statistic, unknown)), unknown};
}

void OpenRequests::Mean::add(Duration latency) {
  sum += latency.seconds();
  ++count;
}

Duration OpenRequests::Pace::usual() const {
  const double overall = quotient_of(all.sum, all.count).value_or(0);
  const double at_first = quotient_of(first.sum, first.count).value_or(overall);
  return Duration::nanoseconds(std::llround(1e9 * std::min(at_first, overall)));
}

bool OpenRequests::reads(RecordKind kind, NameId) const {
  return is_of_operation(kind) || kind == RecordKind::crashed || kind == RecordKind::fault_began;
}

void OpenRequests::on_start(const RunInfo& info) {
  last_part_ = info.end - info.end.since_start() / kPartsOfRun;
  for (std::uint32_t node = 1; node < std::min(groups_.size(), info.nodes.size()); ++node)
    groups_[node] = info.nodes[node].group == info.nodes[node - 1].group ? groups_[node - 1] : node;
}

void OpenRequests::on_record(const Record& record) {
  switch (record.kind) {
    case RecordKind::fault_began: has_met_fault_ = true; return;
    case RecordKind::crashed: return crashes_.push_back(record);
    case RecordKind::invoked: return begin_request(record);
    default: return end_request(record);
  }
}

std::uint64_t OpenRequests::pace_key(const Request& request) const {
  return std::uint64_t{groups_[index(request.client)]} << 32 | static_cast<std::uint64_t>(request.operation);
}

void OpenRequests::begin_request(const Record& invoked) {
  ORRERY_CHECK(index(invoked.node) < groups_.size(), "a request to come from a node of the run");
  Request request{invoked.node, invoked.name, invoked.time};
  const std::uint64_t key = pace_key(request);
  if (!paces_.contains(key)) paces_.set(key, {});
  request.is_among_first = paces_.find(key)->sent++ < kFirstRequests;
  slots_.set(operation_key(invoked), requests_.add(request));
}

void OpenRequests::end_request(const Record& ended) {
  const std::optional<std::uint32_t> slot = slots_.take(operation_key(ended));
  if (!slot) return;
  const Request request = requests_.take(*slot);
  Pace& pace = *paces_.find(pace_key(request));
  const Duration latency = ended.time - request.sent;
  if (ended.kind != RecordKind::ok) {
    if (ended.time >= last_part_) pace.slowest_failure = std::max(pace.slowest_failure, latency);
    return;
  }
  pace.all.add(latency);
  if (request.is_among_first) pace.first.add(latency);
  if (!has_met_fault_ || ended.time >= last_part_) pace.slowest = std::max(pace.slowest, latency);
}

std::vector<OpenRequest> OpenRequests::during(const Window& period) const {
  const Duration part_of_run = end().since_start() / kPartsOfRun;
  std::vector<OpenRequest> open;
  requests_.for_each_acquired([&](const Request& request) {
    const auto crash = std::ranges::find_if(
        crashes_, [&](const Record& one) { return one.node == request.client && one.time >= request.sent; });
    const Instant waited_until = crash == crashes_.end() ? end() : crash->time;
    if (!period.contains(request.sent) || waited_until <= request.sent) return;
    const Duration age = waited_until - request.sent;
    const Pace& pace = *paces_.find(pace_key(request));
    const bool is_unusual = age > kOverdueMin && age / kOverdueFactor > pace.usual();
    // A long tail is no sign of a hang, as long as such requests succeed.
    const bool is_hung = is_unusual && (age / 2 > pace.slowest || age > part_of_run);
    open.push_back({request.client, request.operation, age, is_unusual || age > pace.slowest, is_hung,
                    is_hung && age / 2 <= pace.slowest_failure});
  });
  return open;
}

}  // namespace orrery
