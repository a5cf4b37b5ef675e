#include "patterns/cqrs/changes_arrive.h"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "patterns/cqrs/cqrs_events.h"
#include "patterns/event_sourcing/event_sourcing_events.h"
#include "patterns/publish_subscribe/broker_events.h"
#include "patterns/publish_subscribe/mqtt/mqtt_events.h"

namespace orrery {

using namespace cqrs;

namespace {

// A change that is overtaken less than this before the end may be in the next batch.
constexpr Duration kReorderGrace = Duration::seconds(1);

bool has_word(const ParameterValues& values, std::string_view path, std::string_view word) {
  return values.has(path) && values.text(path) == word;
}

bool loses_at_crashes(const EventPath& path, const ParameterValues& consumer) {
  return has_word(consumer, "projection.checkpoint", "before-view") ||
         std::ranges::any_of(path.stores,
                             [](const GroupSpec* group) { return !as_source(*group).is_atomic(group->values); });
}

std::string producer_names(const EventPath& path) {
  std::vector<std::string_view> names;
  for (const GroupSpec* group : path.stores) names.push_back(group->name);
  if (path.has_publishers) names.push_back(path.topics.back().broker->name);
  return fmt::format("{}", fmt::join(names, " and "));
}

}  // namespace

ChangesArrive::ChangesArrive(const CheckedGroup& group)
    : group_(group.name),
      is_of_relays_(effect_of(*group.kind) == ConsumerRole::Effect::relay),
      is_of_handlers_(effect_of(*group.kind) == ConsumerRole::Effect::calls),
      path_(*group.values, group.nodes.size()),
      shares_work_(is_of_relays_ ? !path_.is_paired : shares_work(*group.kind, *group.values)),
      keeps_key_order_(!has_word(*group.values, "shares", "messages") &&
                       std::ranges::none_of(
                           path_.carriers,
                           [](const GroupSpec* carrier) { return has_word(carrier->values, "shares", "messages"); })),
      loses_at_crashes_(loses_at_crashes(path_, *group.values)),
      deployed_(Instant::start() + (is_of_handlers_ ? group.values->duration("begins_at") : Duration())),
      instances_(group.nodes),
      stores_(path_.store_nodes()),
      health_(path_, *group.values, group.nodes),
      destinations_(shares_work_ ? 1 : group.nodes.size()),
      states_(group.nodes.size()) {}

std::string ChangesArrive::name() const {
  return is_of_relays_ ? "all-relayed" : is_of_handlers_ ? "all-handled" : "all-shown";
}

std::string ChangesArrive::claim() const {
  if (is_of_handlers_) return "Every committed change is eventually processed, parked or skipped by the event handler";
  return is_of_relays_ ? "Every committed change is eventually published to the topic"
                       : "Every committed change is eventually applied to the read model";
}

std::vector<NodeId> ChangesArrive::also_observes() const {
  std::vector<NodeId> nodes = health_.nodes();
  if (!path_.has_publishers) return nodes;
  for (const GroupSpec& group : path_.system->groups())
    if (group.kind->has_operations || originates_requests(*group.kind))
      nodes.insert(nodes.end(), group.nodes.begin(), group.nodes.end());
  return nodes;
}

void ChangesArrive::on_start(const RunInfo& info) {
  instances_.on_start(info);
  commits_.on_start(info.nodes);
}

void ChangesArrive::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    health_.follow(record);
    if (const auto instance = instances_.position(record.node))
      follow_instance(*instance, record);
    else if (stores_.position(record.node))
      commits_.follow(record);
    else if (!path_.topics.empty())
      follow_path(record);
  }
}

void ChangesArrive::follow_instance(std::size_t instance, const Record& record) {
  Instance& state = states_[instance];
  Destination& destination = destinations_[shares_work_ ? 0 : instance];
  state.latest = record;
  if (record.kind == RecordKind::restarted) state.behind_since.reset();
  if (record.kind == RecordKind::restarted && record.a == 0 && !is_of_relays_ && !shares_work_) destination = {};
  if (record.kind == RecordKind::state && record.name == kBehind.name.id())
    state.behind_since = record.a > 0 ? std::optional(state.behind_since.value_or(record.time)) : std::nullopt;
  if (record.kind != RecordKind::event) return;

  if (record.name == kProjected.id() || record.name == kRecovered.id() || record.name == kRelayed.id()) {
    arrive(destination, record);
  } else if (record.name == event_sourcing::kEventFinished.id()) {
    arrive(destination, record);
    if (path_.has_publishers) destination.messages.set(static_cast<std::uint64_t>(record.a), record.time);
  } else if (record.name == kSuperseded.id() && record.c == 1) {
    destination.dropped.set(static_cast<std::uint64_t>(record.a), true);
  } else if (record.name == kMessageCarried.id() || record.name == kSuperseded.id()) {
    destination.messages.set(static_cast<std::uint64_t>(record.a), record.time);
  } else if (record.name == kProjectedAnew.id()) {
    state.rebuilt.push_back(record);
  } else if (record.name == kRebuildEnded.id()) {
    for (const Record& applied : std::exchange(state.rebuilt, {})) arrive(destination, applied);
  } else if (record.name == kNotShown.id()) {
    destination.poison = record.a;
    destination.is_stuck = true;
  } else if (record.name == kPositionGone.id()) {
    destination.is_stuck = true;
  }
}

void ChangesArrive::follow_path(const Record& record) {
  if (record.kind == RecordKind::ok && path_.has_publishers) succeeded_.set(static_cast<std::uint64_t>(record.a), true);
  if (record.kind != RecordKind::event) return;
  if (record.name == kPositionGone.id()) is_relay_stuck_ = true;
  if (record.name == kRelayed.id()) {
    const std::size_t change = commits_.index_of(record.b, record.c, record.peer);
    relayed_.resize(commits_.commits().size());
    if (change != kNoCommit) relayed_[change] = record.time;
  }
  if (path_.has_publishers && is_on_path(record) && !stored_.contains(static_cast<std::uint64_t>(record.a))) {
    stored_.set(static_cast<std::uint64_t>(record.a), true);
    messages_.push_back({record.a, record.time});
  }
}

// Whether the Record tells of a message in a topic that leads here. MQTT does not record the topic of a message, but it
// records the sessions whose filter matches.
bool ChangesArrive::is_on_path(const Record& stored) const {
  const bool is_queued = stored.name == pubsub::kQueued.id() || stored.name == pubsub::kNotQueued.id();
  if (is_queued) return instances_.position(stored.peer).has_value();
  if (stored.name != pubsub::kMessageStored.id() || path_.topics.front().is_filtered) return false;
  return std::ranges::any_of(path_.topics, [&](const EventPath::Topic& topic) {
    return std::ranges::count(topic.broker->nodes, stored.node) > 0 && !topic.is_filtered &&
           (topics_of(*topic.broker).empty() || slot_of(*topic.broker, topic.name).has(pubsub::partition_in(stored.b)));
  });
}

// A topic does not tell which of several stores a version came from. It then counts for the first that is missing, and
// for the retries of that operation at the other stores.
void ChangesArrive::arrive(Destination& destination, const Record& record) {
  const auto changes = commits_.commits();
  std::size_t change = commits_.index_of(record.b, record.c, record.peer);
  if (change == kNoCommit) return;
  destination.arrived.resize(changes.size());
  if (changes[change].store != record.peer)
    for (std::size_t twin = change; twin != kNoCommit && arrival(destination, change); twin = changes[twin].twin)
      if (!changes[twin].is_erased()) change = twin;
  if (!destination.arrived[change] && record.name != kProjectedAnew.id())
    health_.on_arrival(changes[change].time, record.time);
  destination.arrived[change] = record.time;
}

std::optional<Instant> ChangesArrive::arrival(const Destination& destination, std::size_t change) const {
  const auto changes = commits_.commits();
  const auto arrived = [&](std::size_t at) {
    return at < destination.arrived.size() ? destination.arrived[at] : std::nullopt;
  };
  const Commit& own = changes[change];
  if (arrived(change) || own.origin.operation == 0) return arrived(change);
  if (const Instant* time = destination.messages.find(static_cast<std::uint64_t>(own.origin.operation))) return *time;
  if (is_of_relays_ || !path_.merges_histories) return {};
  for (std::size_t twin = commits_.index_of(own.entity, own.version); twin != kNoCommit; twin = changes[twin].twin)
    if (changes[twin].origin.operation == own.origin.operation && arrived(twin)) return arrived(twin);
  return {};
}

// By index in the commit history: whether a later change of the same entity, or of the same followed log, has arrived.
std::vector<bool> ChangesArrive::find_overtaken(const Destination& destination, Instant end) const {
  const auto changes = commits_.commits();
  const bool reads_logs = path_.topics.empty() && !is_of_relays_ && !shares_work_;
  std::vector<bool> overtaken(changes.size());
  FlatTable<std::int64_t> versions;
  std::map<NodeId, std::int64_t> positions;
  for (std::size_t at = changes.size(); at-- > 0 && keeps_key_order_;) {
    const Commit& change = changes[at];
    if (change.is_erased() || (!path_.topics.empty() && commits_.is_merged(change.entity))) continue;
    const std::uint64_t lane = CommitHistory::key_of(change.store, change.entity);
    const std::int64_t version = versions.contains(lane) ? *versions.find(lane) : 0;
    std::int64_t& position = positions.try_emplace(change.store, kNoPosition).first->second;
    overtaken[at] = version > change.version || (reads_logs && position > change.position);
    if (const auto time = arrival(destination, at); time && end - *time > kReorderGrace) {
      versions.set(lane, std::max(version, change.version));
      position = std::max(position, change.position);
    }
  }
  return overtaken;
}

void ChangesArrive::tally_changes(std::size_t number, Instant end, Tally& tally) {
  const Destination& destination = destinations_[number];
  const auto changes = commits_.commits();
  const std::vector<bool> overtaken = find_overtaken(destination, end);
  const Instant held_back = health_.held_back_since(end);
  Instant moved = deployed_;  // the latest progress of any change up to this one
  for (std::size_t at = 0; at < changes.size(); ++at) {
    const Commit& change = changes[at];
    if (change.is_erased() || (path_.is_paired && stores_.position(change.store) != number % stores_.size())) continue;
    const std::optional<Instant> arrived = arrival(destination, at);
    moved = std::max({moved, change.time, arrived.value_or(moved), at < relayed_.size() ? relayed_[at] : moved});
    if (arrived)
      exercise();
    else if (overtaken[at] || destination.poison == change.entity)
      ++tally.lost;
    else if (end - moved > health_.patience() && moved < held_back)
      ++tally.stalled;
  }
}

void ChangesArrive::tally_messages(const Destination& destination, Instant end, Tally& tally) {
  const Instant held_back = health_.held_back_since(end);
  Instant moved = deployed_;
  for (const Message& message : messages_) {
    const auto operation = static_cast<std::uint64_t>(message.operation);
    const Instant* arrived = destination.messages.find(operation);
    moved = std::max({moved, message.stored, arrived != nullptr ? *arrived : moved});
    if (arrived != nullptr)
      exercise();
    else if (destination.dropped.contains(operation))
      ++tally.lost;
    else if (succeeded_.contains(operation) && end - moved > health_.patience() && moved < held_back)
      ++tally.stalled;
  }
}

// A consumer that has long known of unapplied changes is working on them, or waits at a gap in the log.
bool ChangesArrive::is_catching_up(std::size_t number, Instant end) const {
  const auto is_behind = [&](const Instance& state) {
    return state.behind_since && end - *state.behind_since > kReorderGrace;
  };
  return shares_work_ ? std::ranges::any_of(states_, is_behind) : is_behind(states_[number]);
}

void ChangesArrive::judge(std::size_t number, Instant end) {
  const Destination& destination = destinations_[number];
  Tally tally;
  tally_changes(number, end, tally);
  if (tally.lost + tally.stalled == 0 || path_.stores.empty()) tally_messages(destination, end, tally);

  const bool is_excused = is_relay_stuck_ || is_catching_up(number, end);
  const PathHealth::State state = is_excused ? PathHealth::State::disturbed : health_.state(end);
  if (destination.is_stuck || state == PathHealth::State::healthy) tally.lost += std::exchange(tally.stalled, 0);
  if (destination.poison) tally.lost = std::max<std::int64_t>(tally.lost, 1);
  const auto text = [&](std::int64_t count) {
    return fmt::format("{} change{} of {}", count, count == 1 ? "" : "s", producer_names(path_));
  };
  Record last = states_[number].latest;
  last.time = end;
  if (tally.lost > 0) {
    exercise();
    violate(last, fmt::format(fmt::runtime(is_of_relays_ ? "{} never reached the topic of {}" : "{} never reached {}"),
                              text(tally.lost),
                              shares_work_ && !is_of_relays_ ? group_ : std::string(instances_.name(number))));
  } else if (tally.stalled > 0 && state == PathHealth::State::recovering) {
    doubt(last, fmt::format("{} did not move after the faults ended, but a timeout on the way may still be running; a "
                            "longer run decides whether they are lost",
                            text(tally.stalled)));
  }
}

void ChangesArrive::on_finish(Instant end) {
  commits_.finish();
  if (loses_at_crashes_ && health_.state(end) != PathHealth::State::healthy) return;
  for (std::size_t number = 0; number < destinations_.size(); ++number) judge(number, end);
}

}  // namespace orrery
