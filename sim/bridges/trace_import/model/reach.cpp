#include "bridges/trace_import/model/reach.h"

#include <algorithm>
#include <map>

#include "bridges/trace_import/model/requests.h"

namespace orrery::trace_import::model {

namespace {

// A few traces lose spans, so this share counts as nearly all.
constexpr double kNearlyAll = 0.95;
// The share of a run's requests that may miss a certain dependency, and any other.
constexpr double kCertainMissesMax = 0.001, kMissesMax = 2 * (1 - kNearlyAll);
// Of more requests, a sample of about this size is examined.
constexpr std::size_t kExaminedRequests = 3000;

// How many successful requests reach each service and operation.
class ReachCounts {
 public:
  explicit ReachCounts(const std::vector<const RecordedCall*>& requests) {
    RandomStream random(1, 0);
    for (const RecordedCall* request : requests) {
      if (request->status != Status::ok || is_lost(*request) || random.below(requests.size()) >= kExaminedRequests)
        continue;
      ++requests_;
      add_calls_of(*request);
    }
  }

  double share_of(const Dependency& dependency) const {
    const auto found = counts_.find(key_for(dependency.service, dependency.operation));
    return found == counts_.end() ? 0 : static_cast<double>(found->second) / requests_;
  }

  Dependencies dependencies() const {
    Dependencies found;
    for (const auto& [key, count] : counts_)
      for (const bool is_certain : {false, true})
        if (count >= (is_certain ? 1 : kNearlyAll) * requests_)
          found.push_back({static_cast<TextId>(key >> 32), static_cast<TextId>(key), is_certain});
    return found;
  }

 private:
  static std::uint64_t key_for(TextId service, TextId operation) { return std::uint64_t{service} << 32 | operation; }

  void add_calls_of(const RecordedCall& request) {
    for (const RecordedCall& call : request.children) {
      for (const std::uint64_t key : {key_for(call.service, 0), key_for(call.service, call.operation)})
        if (std::exchange(latest_request_[key], requests_) != requests_) ++counts_[key];
      add_calls_of(call);
    }
  }

  std::size_t requests_ = 0;
  std::map<std::uint64_t, std::size_t> counts_, latest_request_;
};

bool is_call_to(const RecordedCall& call, const Dependency& dependency) {
  return call.service == dependency.service && (dependency.operation == 0 || call.operation == dependency.operation);
}

// For each required dependency, the probability that a run does not reach it.
using Misses = std::vector<double>;
Misses misses_of(const Shape& shape, const Dependencies& required);

Misses misses_of_call(const Shape& shape, const Dependencies& required) {
  std::vector<const RecordedCall*> calls;
  calls.reserve(shape.uses.size());
  for (const Use* use : shape.uses) calls.push_back(use->attempts.back());
  const ReachCounts counts(calls);
  Misses misses;
  for (const Dependency& one : required)
    misses.push_back(is_call_to(*calls.front(), one) ? 0 : 1 - counts.share_of(one));
  return misses;
}

Misses misses_of_parts(const Shape& shape, const Dependencies& required) {
  const bool is_choice = shape.kind == Shape::Kind::one_of;
  double cases = 0;
  for (const Shape& part : shape.parts) cases += part.durations.size();
  Misses misses(required.size(), is_choice ? 0 : 1);
  for (const Shape& part : shape.parts) {
    const Misses inner = misses_of(part, required);
    for (std::size_t i = 0; i < misses.size(); ++i)
      misses[i] = is_choice ? misses[i] + inner[i] * part.durations.size() / cases : misses[i] * inner[i];
  }
  return misses;
}

Misses misses_of(const Shape& shape, const Dependencies& required) {
  Misses misses = shape.kind == Shape::Kind::call ? misses_of_call(shape, required) : misses_of_parts(shape, required);
  const std::int64_t fewest_rounds = shape.counts.empty() ? 1 : std::ranges::min(shape.counts);
  for (double& miss : misses) {
    const double once = miss;
    for (std::int64_t round = 1; round < fewest_rounds; ++round) miss *= once;
    miss = 1 - shape.chance * (1 - miss);
  }
  return misses;
}

}  // namespace

Dependencies dependencies_of(const std::vector<const RecordedCall*>& requests) {
  return ReachCounts(requests).dependencies();
}

Dependencies common_to(Dependencies first, const Dependencies& second) {
  std::erase_if(first, [&](const Dependency& one) { return !std::ranges::binary_search(second, one); });
  return first;
}

Dependencies united(Dependencies first, const Dependencies& second) {
  for (const Dependency& one : second)
    if (const auto next = std::ranges::lower_bound(first, one); next == first.end() || *next != one)
      first.insert(next, one);
  return first;
}

bool reaches(const RecordedCall& call, const Dependency& dependency) {
  return is_call_to(call, dependency) ||
         std::ranges::any_of(call.children, [&](const RecordedCall& child) { return reaches(child, dependency); });
}

const Dependency* most_missed(const Shape& shape, const Dependencies& required) {
  if (required.empty()) return nullptr;
  Misses misses = misses_of(shape, required);
  // Nothing can be done for a dependency that no step reaches.
  for (std::size_t i = 0; i < misses.size(); ++i)
    if (misses[i] <= (required[i].is_certain ? kCertainMissesMax : kMissesMax) || misses[i] > 1 - kCertainMissesMax)
      misses[i] = 0;
  const auto most = std::ranges::max_element(misses);
  return *most > 0 ? &required[most - misses.begin()] : nullptr;
}

}  // namespace orrery::trace_import::model
