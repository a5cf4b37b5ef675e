#include "view/slow_motion.h"

#include <algorithm>
#include <limits>
#include <set>

#include "parts/deployment/deployment_events.h"
#include "patterns/registry.h"
#include "run/run_file/looks.h"
#include "run/run_file/sqlite.h"

namespace orrery::view {

namespace {

constexpr Rate kUnlimited = std::numeric_limits<Rate>::max();
// So long the eye is given, in ms of wall time: for a message, for a timer that runs out, and for other waiting.
constexpr std::int64_t kMessageMs = 1'200, kPatienceMs = 1'500, kWaitMs = 500;
// What comes of a moment is followed for so many messages one after the other.
constexpr std::int64_t kMessagesAfter = 30;
// What leads to a moment begins at most so long before it; a longer wait passes quickly enough by itself.
constexpr Duration kLongestApproach = Duration::seconds(2);
constexpr std::ptrdiff_t kMostNear = 6;
constexpr std::size_t kMostLooked = 20'000;

Duration typicalDelay(const run_file::RunFile& file) {
  std::vector<Duration> delays;
  constexpr std::size_t kSample = 2'000;
  for (const run_file::Event& event : file.events(RecordId{1}, kSample))
    if (event.record.kind == RecordKind::delivered)
      delays.push_back(event.record.time - event.record.as<records::Delivered>().sent);
  if (delays.empty()) return Duration::microseconds(100);
  const auto middle = delays.begin() + static_cast<std::ptrdiff_t>(delays.size() / 2);
  std::nth_element(delays.begin(), middle, delays.end());
  return std::max(*middle, Duration::microseconds(10));
}

Rate rateOf(Duration length, std::int64_t wallMs) { return std::max<Rate>(length.nanoseconds() / wallMs, 1); }

// Those that the kinds of the run's nodes can tell in its story.
std::set<NameId> storyEvents(const run_file::RunFile& file) {
  std::set<NameId> names;
  std::set<std::string> kinds;
  for (const RunInfo::NodeInfo& node : file.info().nodes) {
    if (!kinds.insert(node.kind).second) continue;
    const NodeKind* kind = find_node_kind(node.kind);
    if (kind == nullptr) continue;
    for (const DomainEvent& event : kind->events)
      if (event.weight == Weight::story) names.insert(event.id());
  }
  return names;
}

}  // namespace

std::vector<PacedStretch> paceOf(const Followed& followed) {
  std::vector<Instant> edges;
  for (const FollowedMessage& message : followed.messages) edges.insert(edges.end(), {message.sent, message.arrives});
  for (const FollowedWait& wait : followed.waits) {
    edges.push_back(wait.to);
    if (wait.what == FollowedWait::For::patience) edges.push_back(wait.from);
  }
  std::sort(edges.begin(), edges.end());
  edges.erase(std::unique(edges.begin(), edges.end()), edges.end());
  std::vector<PacedStretch> stretches;
  Rate slowest = kUnlimited;
  for (std::size_t i = 0; i + 1 < edges.size(); ++i) {
    PacedStretch stretch{edges[i], edges[i + 1], kUnlimited, {}, {}};
    for (const FollowedMessage& message : followed.messages) {
      if (message.sent > stretch.from || message.arrives < stretch.to) continue;
      const Rate rate = rateOf(message.arrives - message.sent, kMessageMs);
      if (rate >= stretch.rate) continue;
      stretch.rate = rate;
      stretch.message = message;
    }
    if (stretch.message) slowest = std::min(slowest, stretch.rate);
    // One wait, however many end in it.
    if (!stretch.message && !stretches.empty() && !stretches.back().message &&
        !(stretches.back().wait && stretches.back().wait->what == FollowedWait::For::patience))
      stretches.back().to = stretch.to;
    else
      stretches.push_back(stretch);
    if (stretches.back().message) continue;
    for (const FollowedWait& wait : followed.waits)
      if (wait.from < stretch.to && stretch.from < wait.to) stretches.back().wait = wait;
  }
  for (PacedStretch& stretch : stretches) {
    if (stretch.message) continue;
    const bool isPatience = stretch.wait && stretch.wait->what == FollowedWait::For::patience;
    stretch.rate = rateOf(stretch.to - stretch.from, isPatience ? kPatienceMs : kWaitMs);
    // A gap that is shorter than a message would otherwise be slower.
    if (slowest != kUnlimited) stretch.rate = std::max(stretch.rate, slowest);
  }
  return stretches;
}

SlowMotion::SlowMotion(const run_file::RunFile& file, const std::vector<std::string>& names, Hidden hidden)
    : events_(std::make_unique<EventBlocks>(file)),
      hidden_(std::move(hidden)),
      reach_(typicalDelay(file) * kMessagesAfter) {
  const auto take = [&](RecordKind kind, NameId name, std::size_t count) {
    for (const run_file::Event& event : file.events_of(kind, name, RecordId{1}, count))
      // The initial instances are ready before the run.
      if (name != deployment::kReady.id() || event.record.time > Instant::start())
        moments_.push_back({event.record.id, event.record.time});
  };
  const bool areNamed = !names.empty();
  if (!areNamed || std::find(names.begin(), names.end(), "fault") != names.end()) {
    take(RecordKind::fault_began, kNoName, kMostLooked);
    take(RecordKind::fault_ended, kNoName, kMostLooked);
  }
  for (const std::string& name : names) take(RecordKind::event, Name(std::string_view(name)).id(), kMostLooked);
  if (!areNamed)
    for (const NameId name : storyEvents(file)) take(RecordKind::event, name, 1);
  std::sort(moments_.begin(), moments_.end(), [](const Moment& a, const Moment& b) { return a.event < b.event; });
}

std::vector<const SlowMotion::Passage*> SlowMotion::near(Instant time) {
  const auto first = std::lower_bound(moments_.begin(), moments_.end(), time - reach_,
                                      [](const Moment& one, Instant t) { return one.time < t; });
  std::vector<const Passage*> found;
  for (auto moment = first; moment != moments_.end() && moment - first < kMostNear; ++moment) {
    if (moment->time > time + kLongestApproach) break;
    auto known = passages_.find(moment->event);
    if (known == passages_.end()) {
      Passage passage;
      try {
        passage.followed = followedAround(*events_, moment->event, reach_, hidden_);
      } catch (const SqliteError&) {
        // A damaged file is told by whoever shows it.
      }
      passage.stretches = paceOf(passage.followed);
      known = passages_.emplace(moment->event, std::move(passage)).first;
    }
    found.push_back(&known->second);
  }
  return found;
}

const PacedStretch* SlowMotion::at(Instant time) {
  const PacedStretch* slowest = nullptr;
  for (const Passage* passage : near(time))
    for (const PacedStretch& stretch : passage->stretches)
      if (stretch.from <= time && time < stretch.to && (slowest == nullptr || stretch.rate < slowest->rate))
        slowest = &stretch;
  return slowest;
}

Instant SlowMotion::nextChange(Instant time) {
  Instant next = moments_.empty() ? Instant::max() : time + kLongestApproach;
  for (const Passage* passage : near(time))
    for (const PacedStretch& stretch : passage->stretches)
      for (const Instant edge : {stretch.from, stretch.to})
        if (edge > time) next = std::min(next, edge);
  return next;
}

std::vector<FollowedWait> SlowMotion::waits(Instant time) {
  std::vector<FollowedWait> found;
  for (const Passage* passage : near(time))
    for (const FollowedWait& wait : passage->followed.waits)
      if (wait.what != FollowedWait::For::patience && wait.from <= time && time < wait.to) found.push_back(wait);
  return found;
}

std::optional<TimeSpan> SlowMotion::passage(Instant time) {
  std::optional<TimeSpan> whole;
  for (const Passage* passage : near(time)) {
    Instant from = Instant::max(), to;
    for (const FollowedMessage& message : passage->followed.messages) {
      from = std::min(from, message.sent);
      to = std::max(to, message.arrives);
    }
    if (time < from || time > to) continue;
    if (whole) {
      from = std::min(from, whole->from);
      to = std::max(to, whole->to());
    }
    whole = TimeSpan{from, to - from};
  }
  return whole;
}

const SlowMotion::Moment* SlowMotion::after(RecordId event) const {
  const auto moment = std::upper_bound(moments_.begin(), moments_.end(), event,
                                       [](RecordId id, const Moment& one) { return id < one.event; });
  return moment == moments_.end() ? nullptr : &*moment;
}

bool SlowMotion::shows(const run_file::MessageUnderWay& message) {
  if (events_ == nullptr || hidden_.empty()) return true;
  const run_file::RunFile& file = events_->file();
  if (hides(hidden_, file, message.from) || hides(hidden_, file, message.to)) return false;
  try {
    const run_file::Event* end = events_->find(message.ends);
    if (end == nullptr) return false;
    const MessageLook look =
        run_file::look_of(run_file::Event(*end), [this](RecordId id) { return events_->find(id); });
    return !hides(hidden_, file, message.name, look);
  } catch (const SqliteError&) {
    return false;
  }
}

}  // namespace orrery::view
