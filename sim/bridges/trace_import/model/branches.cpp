#include "bridges/trace_import/model/branches.h"

#include <algorithm>
#include <cmath>

namespace orrery::trace_import::model {

namespace {

using RequestList = std::vector<Request*>;

// Fewer requests do not determine a median well enough.
constexpr std::size_t kBranchRequestsMin = 30;
// Shifts add up along a chain of calls, so each handler may cause only half of the error that a fit tolerates.
constexpr double kShiftMax = 0.1;
// Each path repeats the handler's steps, so more would be unreadable.
constexpr std::size_t kPathsMax = 32;
// Enough draws to find a median within a few percent.
constexpr std::size_t kDrawsMax = 4000, kDrawsPerRequest = 32;

Times latencies_of(const RequestList& requests) {
  Times latencies;
  for (const Request* request : requests) latencies.push_back(request->latency);
  return latencies;
}

Branch branch_of(const RequestList& requests, int splits, std::string_view speed) {
  Cases cases;
  for (const Request* request : requests) cases.push_back(request->as_case());
  Branch branch{find_shape(std::move(cases), splits), {}, median(latencies_of(requests)), speed};
  for (std::size_t i = 0; i < requests.size(); ++i)
    branch.own_times.push_back(std::max<std::int64_t>(0, requests[i]->latency - branch.shape.durations[i]));
  return branch;
}

// Whether the median moves if the requests' times are recombined at random.
bool shifts_median(const Branch& branch, const RequestList& requests) {
  RandomStream random(1, 0);
  Times drawn(std::min(kDrawsMax, kDrawsPerRequest * requests.size()));
  for (std::int64_t& time : drawn) {
    time = branch.own_times[random.below(branch.own_times.size())];
    time += draw_duration(branch.shape, random);
  }
  // Between two modes the median is arbitrary, so any value near the middle is accepted.
  const Times recorded = sorted(latencies_of(requests));
  const std::int64_t middle = median(std::move(drawn));
  return std::abs(middle - std::clamp(middle, quantile(recorded, 490), quantile(recorded, 510))) >
         kShiftMax * branch.latency;
}

void add_by_speed(Branch whole, const RequestList& all, int splits, std::vector<Branch>& branches) {
  RequestList timed, cut_short;
  for (Request* request : all)
    if (request->outcome != Request::Outcome::failed_before_calls)
      (request->outcome == Request::Outcome::failed_in_call ? cut_short : timed).push_back(request);
  // The draws do not end at a failed call, so they resemble the complete requests if there are any.
  if (timed.empty()) std::swap(timed, cut_short);
  const bool has_calls = std::ranges::any_of(all, [](const Request* request) { return !request->uses.empty(); });
  if (splits == 0 || !has_calls || timed.size() < kBranchRequestsMin) return branches.push_back(std::move(whole));
  const bool shifts =
      timed.size() == all.size() ? shifts_median(whole, all) : shifts_median(branch_of(timed, splits, ""), timed);
  if (!shifts) return branches.push_back(std::move(whole));

  RequestList fast, slow;
  for (const RequestList* list : {&timed, &cut_short}) {
    const std::vector<std::size_t> order = ascending_order(latencies_of(*list));
    for (std::size_t i = 0; i < order.size(); ++i) (i < order.size() / 2 ? fast : slow).push_back((*list)[order[i]]);
  }
  branches.push_back(branch_of(fast, splits, "fast"));
  branches.push_back(branch_of(slow, splits, "slow"));
}

// Divides requests by their first call that leads to the dependency, and gives that call a label of its own.
std::vector<RequestList> divide_by_path(const RequestList& requests, const Dependency& dependency, int division) {
  std::vector<RequestList> paths;
  std::map<std::uint64_t, std::size_t> positions;
  for (Request* request : requests) {
    if (request->outcome == Request::Outcome::failed_before_calls) continue;
    const auto use =
        std::ranges::find_if(request->uses, [&](const Use& one) { return reaches(*one.attempts.back(), dependency); });
    const bool has_path = use != request->uses.end();
    if (has_path) use->leads_to |= 1 << division;
    const auto [entry, is_new] = positions.try_emplace(has_path ? use->label() : 0, paths.size());
    if (is_new) paths.emplace_back();
    paths[entry->second].push_back(request);
  }
  return paths;
}

void add_branches(const RequestList& requests, const Dependencies& required, int splits, int division,
                  std::vector<Branch>& branches) {
  Branch whole = branch_of(requests, splits, "");
  const Dependency* missed = division < kDivisionsMax ? most_missed(whole.shape, required) : nullptr;
  const auto paths = missed != nullptr ? divide_by_path(requests, *missed, division) : std::vector<RequestList>();
  const std::size_t first = branches.size();
  if (missed == nullptr || first + paths.size() > kPathsMax)
    return add_by_speed(std::move(whole), requests, splits, branches);
  for (const RequestList& path : paths) add_branches(path, required, splits, division + 1, branches);
  for (std::size_t i = first; i < branches.size(); ++i) branches[i].dependency = missed->service;
}

}  // namespace

std::vector<Branch> find_branches(std::vector<Request>& requests, const Dependencies& required, int splits) {
  RequestList all;
  for (Request& request : requests) all.push_back(&request);
  std::vector<Branch> branches;
  add_branches(all, required, splits, 0, branches);
  return branches;
}

}  // namespace orrery::trace_import::model
