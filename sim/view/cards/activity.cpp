#include "view/cards/activity.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numeric>

namespace orrery::scene {

namespace {

// The time integral of a node's busy workers.
struct BusyTime {
  Instant since;
  std::int64_t workers = 0;
  double seconds = 0;
};

void count_observation(Activity& activity, const Observation& one) {
  using enum Observation::Type;
  if (one.type == event) {
    ++activity.events[{one.name, one.node}];
    activity.sums[{one.name, one.node}] += static_cast<double>(one.value);
  } else if (one.type != workers) {
    LinkActivity& link = activity.links[{one.node, one.peer}];
    link.latest = one.time;
    link.messages.add(one.type == message ? Ending::ok : Ending::disconnected, one.value);
  }
}

// `weight` is the number of Records that each counted one stands for.
void extrapolate(Activity& activity, double weight) {
  const auto scale = [&](std::int64_t& count) { count = std::llround(weight * static_cast<double>(count)); };
  for (auto& [key, count] : activity.events) {
    const auto counted = static_cast<double>(count);
    scale(count);
    activity.sums[key] *= static_cast<double>(count) / counted;
  }
  for (auto& [ends, link] : activity.links) std::ranges::for_each(link.messages.counts, scale);
}

std::uint64_t records_in(const Activity& activity) {
  return static_cast<std::uint64_t>(activity.last) - static_cast<std::uint64_t>(activity.after);
}

}  // namespace

LinkActivity& LinkActivity::operator+=(const LinkActivity& other) {
  sent += other.sent;
  arrived += other.arrived;
  retries += other.retries;
  buffered += other.buffered;
  late_answers += other.late_answers;
  redirected += other.redirected;
  slow += other.slow;
  abandoned += other.abandoned;
  hung += other.hung;
  aged += other.aged;
  blocked += other.blocked;
  endings += other.endings;
  messages += other.messages;
  latest = std::max(latest, other.latest);
  return *this;
}

double Activity::rate(std::int64_t count) const {
  // The first few requests of a run are not extrapolated.
  const double seconds_min = count < 10 ? 1 : 0.1;
  return static_cast<double>(count) / std::max((until - from).seconds(), seconds_min);
}

std::int64_t Activity::count(Name event, std::span<const NodeId> at) const {
  if (at.empty()) return 0;
  return std::accumulate(events.lower_bound({event.id(), at.front()}), events.upper_bound({event.id(), at.back()}),
                         std::int64_t{0}, [](std::int64_t sum, const auto& one) { return sum + one.second; });
}

Duration Activity::mean_duration(Name event, std::span<const NodeId> at) const {
  double sum = 0;
  for (const NodeId node : at)
    if (const auto found = sums.find({event.id(), node}); found != sums.end()) sum += found->second;
  return Duration::nanoseconds(std::llround(sum / static_cast<double>(std::max<std::int64_t>(1, count(event, at)))));
}

LinkActivity Activity::between(std::span<const NodeId> callers, std::span<const NodeId> targets) const {
  LinkActivity sum;
  if (targets.empty()) return sum;
  for (const NodeId caller : callers)
    std::for_each(links.lower_bound({caller, targets.front()}), links.upper_bound({caller, targets.back()}),
                  [&](const auto& link) { sum += link.second; });
  return sum;
}

ActivityReader::ActivityReader(const run_file::RunFile& file, const view::Marks& marks, const SystemGraph* system)
    : file_(file), marks_(marks), system_(system), observations_(file, system) {}

const Activity& ActivityReader::at(const run_file::Frame& frame) {
  constexpr std::int64_t kSparseWidening = 3, kSparseRequestsMax = 30;
  constexpr std::uint64_t kSparseRecordsMax = 2000;
  if (const std::pair extent{file_.last(), file_.completeness()}; std::exchange(measured_file_, extent) != extent)
    stepped_ = sparse_ = {};
  const Duration length = activity_window(file_.info().end);
  const Duration elapsed = frame.time.since_start();
  // In a run that is hardly longer than its window, a whole outage could pass within one usual step.
  const Duration usual_step = std::min(length, file_.info().end.since_start() / kWindowSteps) / kWindowSteps;
  const Duration step = std::max(elapsed < usual_step ? length / 100 : usual_step, Duration::nanoseconds(1));
  const Instant stepped = frame.time - elapsed % step;
  measure(stepped_, frame, stepped - length, stepped);
  std::int64_t requests = 0;
  for (const NodeActivity& node : stepped_.nodes) requests += std::max(node.requests, node.endings.total());
  if ((requests <= 2 || static_cast<double>(requests) <= kSparseRate * (stepped - stepped_.from).seconds()) &&
      requests <= kSparseRequestsMax && records_in(stepped_) <= kSparseRecordsMax) {
    const Instant change = latest_change(frame, frame.time - length * kSparseWidening);
    measure(sparse_, frame, std::min(change, frame.time - length), frame.time);
    sparse_.is_sparse = true;
    return sparse_;
  }
  return stepped_;
}

// What happened before it says little about the present. Roles that change all the time do not count.
Instant ActivityReader::latest_change(const run_file::Frame& frame, Instant earliest) const {
  constexpr std::int64_t kRoleChangesMax = 12;
  Instant change = earliest, role_change = earliest;
  std::int64_t role_changes = 0;
  const std::vector<view::Mark>& marks = marks_.all();
  for (auto mark = std::make_reverse_iterator(std::ranges::upper_bound(marks, frame.event, {}, &view::Mark::event));
       mark != marks.rend() && mark->time > earliest; ++mark) {
    const bool is_role = mark->kind == view::MarkKind::role;
    if (is_role && role_changes++ == 0) role_change = mark->time;
    if (mark->kind == view::MarkKind::fault || mark->kind == view::MarkKind::faultOver ||
        (is_role && mark->tone == Tone::in_charge))
      change = std::max(change, mark->time);
  }
  for (const run_file::NodeState& node : frame.state.nodes) change = std::max(change, node.since);
  return role_changes <= kRoleChangesMax ? std::max(change, role_change) : change;
}

void ActivityReader::measure(Activity& activity, const run_file::Frame& frame, Instant from, Instant until) {
  from = std::max(from, Instant::start());
  const RecordId last = until == frame.time ? frame.event : file_.last_until(until);
  std::vector<Instant> starts(frame.state.nodes.size());
  std::ranges::transform(frame.state.nodes, starts.begin(),
                         [](const run_file::NodeState& node) { return node.up ? node.since : Instant::start(); });
  const bool has_same_end = last == activity.last && starts == activity.starts;
  if (has_same_end && from == activity.from && until == activity.until) return;
  const RecordId after = from == Instant::start() ? RecordId{} : std::min(last, file_.last_until(from));
  if (activity.is_sparse && !activity.has_open_spans && has_same_end && after == activity.after) {
    activity.from = from;
    activity.until = until;
    return;
  }
  Activity measured{after, last, from, until};
  measured.nodes.resize(frame.state.nodes.size());
  measured.starts = std::move(starts);
  count_records(measured);
  count_spans(measured, file_, system_);
  for (const auto& [ends, link] : measured.links) measured.nodes[index(ends.second)].incoming += link;
  activity = std::move(measured);
}

void ActivityReader::count_records(Activity& activity) {
  constexpr std::uint64_t kExactBlocksMax = 80, kSampledBlocksMax = 32, kSize = ObservationReader::kBlockSize;
  const std::uint64_t first = ObservationReader::block_of(activity.after),
                      last = ObservationReader::block_of(activity.last);
  // Multiples of a power of two, so that the next window finds most of its blocks decoded.
  const std::uint64_t stride = last - first < kExactBlocksMax ? 1 : std::bit_ceil((last - first) / kSampledBlocksMax);
  std::uint64_t counted = 0;
  std::map<NodeId, BusyTime> busy;
  for (std::uint64_t block = (first + stride - 1) / stride * stride; block <= last; block += stride) {
    counted += std::min((block + 1) * kSize, static_cast<std::uint64_t>(activity.last) + 1) -
               std::max(block * kSize, static_cast<std::uint64_t>(activity.after) + 1);
    for (const Observation& one : observations_.block(block)) {
      if (one.id <= activity.after || one.id > activity.last) continue;
      count_observation(activity, one);
      if (one.type != Observation::Type::workers || stride > 1) continue;
      BusyTime& time = busy.try_emplace(one.node, BusyTime{activity.from}).first->second;
      time = {one.time, one.value, time.seconds + static_cast<double>(one.before) * (one.time - time.since).seconds()};
    }
  }
  if (stride > 1 && counted > 0)
    extrapolate(activity, static_cast<double>(records_in(activity)) / static_cast<double>(counted));
  if (activity.until == activity.from) return;
  for (const auto& [node, time] : busy)
    activity.nodes[index(node)].busy_workers =
        (time.seconds + static_cast<double>(time.workers) * (activity.until - time.since).seconds()) /
        (activity.until - activity.from).seconds();
}

std::span<const EndedRequest> ActivityReader::last_requests(NodeId client, const run_file::Frame& frame,
                                                            std::size_t count) {
  // A file that is being recorded can still lack the spans that end at its latest instant, so that one is read again.
  if (const Instant until = std::min(frame.time, file_.reached()); until >= ended_until_) {
    RequestDecoder decoder(file_, file_.last_until(ended_until_ - Duration::nanoseconds(1)), file_.last_until(until));
    file_.for_each_span(std::exchange(ended_until_, until), until, [&](const Span& span) {
      const std::optional<EndedRequest> request = decoder.follow(span);
      if (!request) return;
      std::vector<EndedRequest>& own = ended_[span.node];
      if (own.empty() || own.back().event < request->event) own.push_back(*request);
    });
  }
  const std::vector<EndedRequest>& own = ended_[client];
  const std::span known(own.begin(), std::ranges::upper_bound(own, frame.event, {}, &EndedRequest::event));
  return known.last(std::min(count, known.size()));
}

}  // namespace orrery::scene
