#include "run/request_watch.h"

#include <algorithm>

#include "services/metrics/open_requests.h"

namespace orrery {

namespace {

constexpr std::int64_t kBaselineMin = 3, kLatencyBlock = 32;  // successes

}  // namespace

bool has_stall(const RunFinding& overdue) {
  return overdue.longest >= Duration::milliseconds(250) && overdue.longest / (5 * kOverdueFactor) >= overdue.usual;
}

void RequestWatch::Baseline::add(Duration latency) {
  constexpr std::size_t kHalf = 128;
  if (++count % stride != 0) return;
  sorted.insert(std::ranges::upper_bound(sorted, latency), latency);
  if (sorted.size() < 2 * kHalf) return;
  for (std::size_t i = 0; i < kHalf; ++i) sorted[i] = sorted[2 * i];
  sorted.resize(kHalf);
  stride *= 2;
}

void RequestWatch::follow(const Record& record, bool is_declined) {
  if (record.kind == RecordKind::invoked) {
    begin(record);
  } else if (ends_operation(record.kind)) {
    end(record, is_declined);
  } else if (record.kind == RecordKind::fault_began) {
    first_fault_ = std::min(first_fault_, record.time);
    has_met_fault_ = has_met_fault_ || successes_ >= kBaselineMin;
  } else if (record.kind == RecordKind::crashed) {
    for (std::size_t i = open_.size(); i-- > 0;)
      if (open_[i].invoked.node == record.node) count_overdue(take(i), record.time, false);
  }
}

void RequestWatch::begin(const Record& invoked) {
  Baseline& baseline = baselines_[invoked.name];
  Instant due = Instant::max();
  if (baseline.count >= kBaselineMin && baseline.percentile(50) < (due - invoked.time) / (2 * kOverdueFactor))
    due = invoked.time + std::max(kOverdueMin, baseline.percentile(50) * kOverdueFactor);
  positions_.set(operation_key(invoked), open_.size());
  open_.push_back({invoked, due, &baseline});
  slow_.total = ++overdue_.total;
}

RequestWatch::Request RequestWatch::take(std::size_t position) {
  const Request request = open_[position];
  open_[position] = open_.back();
  positions_.set(operation_key(open_.back().invoked), position);
  positions_.take(operation_key(request.invoked));
  open_.pop_back();
  return request;
}

void RequestWatch::end(const Record& ended, bool is_declined) {
  const std::size_t* position = positions_.find(operation_key(ended));
  if (position == nullptr) return;
  const Request request = take(*position);
  const bool has_failed = ended.kind != RecordKind::ok;
  ++failed_.total;
  count_overdue(request, ended.time, has_failed);
  if (has_failed) {
    RunFinding& harm = is_declined ? declined_ : failed_;
    NameId& operation = is_declined ? declined_operation_ : failed_operation_;
    operation = harm.amount == 0 || operation == request.invoked.name ? request.invoked.name : kNoName;
    harm.is_declined = is_declined;
    // However rare the requests are, only a success ends an episode.
    const Instant begin = has_last_failed_ && !is_declined ? harm.episodes.back().last : ended.time;
    harm.add({begin, ended.time, 1, {}, {}, ended.time - request.invoked.time, {}, ended.id});
    if (on_harm) on_harm(harm, request.invoked, ended.time);
  } else {
    count_success(request, ended);
  }
  has_last_failed_ = has_failed && !is_declined;
}

void RequestWatch::count_overdue(const Request& request, Instant now, bool has_failed) {
  if (request.due == Instant::max() && !has_failed &&
      now - request.invoked.time > kEpisodeGap * (now > first_fault_ ? 1 : 5))
    early_.emplace_back(request, now);
  if (now <= request.due) return;
  const Duration usual = request.baseline->count > 0 ? request.baseline->percentile(50) : Duration();
  overdue_.add(
      {request.due, now, 1, {}, {}, now - request.invoked.time, usual, request.invoked.id, has_failed ? 0 : 1});
  if (on_harm) on_harm(overdue_, request.invoked, request.due);
}

void RequestWatch::count_success(const Request& request, const Record& ended) {
  Baseline& baseline = *request.baseline;
  const Duration latency = ended.time - request.invoked.time;
  const bool is_known = baseline.count >= (has_met_fault_ ? kBaselineMin : kLatencyBlock);
  if (is_known && latency / 2 > baseline.percentile(90)) {
    if (block_.amount++ == 0) block_.begin = ended.time;
    block_.last = ended.time;
    if (on_harm) on_harm(slow_, request.invoked, ended.time);
    if (latency > block_.longest) std::tie(block_.longest, block_.usual) = std::pair(latency, baseline.percentile(50));
  }
  if (!is_known || (!has_met_fault_ && ended.time <= request.due)) baseline.add(latency);
  if (++successes_ % kLatencyBlock != 0) return;
  if (4 * block_.amount >= kLatencyBlock) slow_.add(block_);
  block_ = {};
}

std::int64_t RequestWatch::overdue_at(Instant time) const {
  return std::ranges::count_if(open_, [&](const Request& request) { return request.due < time; });
}

Instant RequestWatch::due_of(const Record& ended) {
  const std::size_t* position = positions_.find(operation_key(ended));
  return position == nullptr ? Instant::max() : open_[*position].due;
}

std::vector<RunFinding> RequestWatch::finish(const std::string& group, Instant end, const NameTable& names) {
  // An operation that hardly ever succeeds has no usual latency.
  for (Request& request : open_)
    if (request.baseline->count < kBaselineMin && end - request.invoked.time > end.since_start() / 2)
      request.due = request.invoked.time + kEpisodeGap;
  for (const Request& request : open_) count_overdue(request, end, false);

  // Only now is it known whether the first requests took long.
  std::vector<Episode> episodes = std::exchange(overdue_.episodes, {});
  for (auto& [request, ended] : early_) {
    request.due = request.invoked.time + kEpisodeGap;
    if (request.baseline->count > 0 &&
        (ended - request.invoked.time) / kOverdueFactor > request.baseline->percentile(50))
      count_overdue(request, ended, false);
  }
  std::ranges::move(std::exchange(overdue_.episodes, {}), std::back_inserter(episodes));
  std::ranges::stable_sort(episodes, {}, &Episode::last);
  overdue_.amount = 0;
  for (const Episode& episode : episodes) overdue_.add(episode);

  slow_.is_minor = 20 * slow_.amount < static_cast<double>(slow_.total) || 4 * overdue_.amount > slow_.amount;
  // A latency shows a long stall only when it is over.
  if (has_stall(overdue_) && overdue_.longest > kEpisodeGap) overdue_.series = failed_.series;
  overdue_.is_ongoing = overdue_at(end) > 0;
  for (RunFinding* finding : {&failed_, &slow_})
    if (const Episode* last = finding->episode_at(end))
      finding->is_ongoing = end - last->last < (last->last - last->begin) / 20;
  failed_.is_ongoing = failed_.is_ongoing || has_last_failed_;
  declined_.total = failed_.total;
  for (const auto& [harm, operation] : {std::pair(&failed_, failed_operation_), {&declined_, declined_operation_}})
    if (operation != kNoName && baselines_.size() > 1) harm->operation = names.text(operation);

  std::vector<RunFinding> findings{failed_, declined_, overdue_, slow_};
  std::erase_if(findings, [](const RunFinding& finding) { return finding.amount == 0; });
  for (RunFinding& finding : findings) finding.subject = group;
  return findings;
}

}  // namespace orrery
