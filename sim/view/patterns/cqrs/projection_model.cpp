#include "view/patterns/cqrs/projection_model.h"

#include <algorithm>

#include "parts/calls/call_events.h"
#include "parts/events/consumer_events.h"
#include "parts/events/cqrs_events.h"
#include "parts/kit/client_records.h"
#include "parts/kit/node_kind.h"
#include "parts/protocol/service_events.h"
#include "parts/pubsub/broker_events.h"
#include "view/patterns/diagrams/recorded_diagram.h"

namespace orrery::picture::diagrams {

namespace {

constexpr Name kProjectionIncidents[] = {consuming::kWorkFailed, cqrs::kTooOld,     cqrs::kRebuildEnded,
                                         cqrs::kPositionGone,    kLogPositionReset, cqrs::kReadConfirmed};

}  // namespace

ProjectionModel::ProjectionModel(const SystemGraph& system, const RunInfo& info, const GroupSpec& group)
    : system_(system), group_(group), sources_(system.producers_for(group)) {
  commits_.on_start(info);
  for (const GroupSpec* source : sources_)
    for (const NodeId node : group.nodes) commits_.add_origin(node, source->nodes.front());
  if (!is_view(*group.kind) || shares_work(*group.kind, group.values)) {
    followers_.push_back({group.nodes});
    return;
  }
  reads_in_order_ = std::ranges::count(sources_, group.linked(LinkType::reads)) > 0;
  followers_.reserve(group.nodes.size());
  for (const NodeId& node : group.nodes) followers_.push_back({{&node, 1}});
}

std::vector<Name> ProjectionModel::events() {
  std::vector<Name> names = CommitHistory::write_and_recovery_events();
  names.insert(names.end(), std::begin(kProjectionIncidents), std::end(kProjectionIncidents));
  names.insert(names.end(),
               {cqrs::kProjected, cqrs::kProjectedAnew, cqrs::kRecovered, cqrs::kRebuildBegan, consuming::kMessageDone,
                calls::kAttempted, service::kEffectApplied, pubsub::kMessageStored});
  return names;
}

std::size_t ProjectionModel::follower_index(NodeId node) const {
  return followers_.size() == 1 ? 0 : index(node) - index(group_.nodes.front());
}

bool ProjectionModel::is_source(NodeId node) const {
  return std::ranges::any_of(sources_, [&](const GroupSpec* source) { return contains(*source, node); });
}

bool ProjectionModel::follow(const Record& record) {
  using enum RecordKind;
  if (record.kind == invoked || record.kind == ok || record.kind == failed || record.kind == info)
    return follow_operation(record);
  if (record.kind != event && record.kind != restarted) return false;
  if (record.name != calls::kAttempted.id())
    return contains(group_, record.node) ? follow_member(record) : follow_write(record);
  follow_attempt(record);
  return false;
}

void ProjectionModel::follow_attempt(const Record& record) {
  const auto attempt = calls::kAttempted.of(record);
  const auto open = open_.find(attempt.operation);
  if (open == open_.end() || !open->second.is_query) return;
  // A router that rejects a stale view asks the write side next.
  const GroupSpec* caller = open->second.server == kNoNode ? nullptr : system_.group_of(record.node);
  const bool is_rerouted = caller != nullptr && routing_of(*caller) == Routing::by_operation;
  if (contains(group_, attempt.next) || is_source(attempt.next) || is_rerouted) open->second.server = attempt.next;
}

bool ProjectionModel::follow_write(const Record& record) {
  if (const auto stored = pubsub::kMessageStored.in(record)) {
    // The messages of a publisher have no versions; they are numbered for each key.
    const auto open = open_.find(stored->operation);
    if (open == open_.end() || !is_source(open->second.client) || open->second.server != kNoNode) return false;
    open->second.server = record.node;
    write({open->second.key, newest(open->second.key, record.id) + 1, record.time, record.id});
    return true;
  }
  if (!is_source(record.node)) return false;
  const auto serve = [&](std::int64_t operation) {
    if (const auto open = open_.find(operation); open != open_.end()) open->second.server = record.node;
  };
  if (const auto effect = service::kEffectApplied.in(record)) serve(effect->operation);
  const CommitHistory::Update update = commits_.take(record);
  if (update.kind == CommitHistory::Update::appended) {
    const Commit& commit = commits_.all().back();
    serve(commit.origin.operation);
    write({commit.entity, commit.version, commit.time, commit.made, commit.store, commit.position});
    return true;
  }
  if (update.kind != CommitHistory::Update::recovered) return false;
  for (const Commit& commit : commits_.all())
    if (commit.erased == record.id) erase(commit, record.id);
  return true;
}

void ProjectionModel::write(const Change& change) {
  Timeline<std::int64_t>& versions = versions_[change.key];
  if (versions.is_empty()) keys_.add(change.made);
  // Shards can report the versions of a moved key out of order.
  if (change.version > versions.latest()) versions.set(change.made, change.version);
  for (Follower& follower : followers_) {
    follower.fates.emplace_back();
    if (reads_in_order_ && change.position != kNoPosition)
      follower.unread[{change.store, change.position}] = changes_.size();
  }
  numbers_.emplace(std::pair(change.key, change.version), changes_.size());
  changes_.push_back(change);
  changed_.add(change.made);
}

void ProjectionModel::erase(const Commit& commit, RecordId event) {
  versions_[commit.entity].set(event, commits_.history().version_of(commit.store, commit.entity));
  erased_.add(event);
  for (Follower& follower : followers_) set_fate(follower, number_of(commit), Fate::erased, event);
}

std::size_t ProjectionModel::number_of(const Commit& commit) const {
  return static_cast<std::size_t>(std::ranges::lower_bound(changes_, commit.made, {}, &Change::made) -
                                  changes_.begin());
}

std::optional<std::size_t> ProjectionModel::find(const Follower& follower, const Record& record,
                                                 const cqrs::Projected& named) const {
  const auto fate = [&](const Commit& commit) {
    const Fate own = follower.fates[number_of(commit)].latest();
    return own == Fate::pending  ? FollowedCommits::Fate::pending
           : own == Fate::missed ? FollowedCommits::Fate::missed
                                 : FollowedCommits::Fate::applied;
  };
  const auto relayed = consuming::kMessageDone.in(record);
  const Commit* commit = relayed ? commits_.find(record.node, relayed->operation, named.key, named.version)
                                 : commits_.find(record.node, named, fate);
  if (commit != nullptr) return number_of(*commit);
  // The message of a publisher is no commit.
  for (auto [at, last] = numbers_.equal_range({named.key, named.version}); at != last; ++at)
    if (changes_[at->second].store == kNoNode) return at->second;
  return std::nullopt;
}

bool ProjectionModel::follow_member(const Record& record) {
  const auto is = [&](Name name) { return record.name == name.id(); };
  Follower& follower = followers_[follower_index(record.node)];
  const bool is_incident = std::ranges::any_of(kProjectionIncidents, is);
  if (is_incident) recorded_.add(record, record.node);
  if (is_view(*group_.kind) ? is(cqrs::kProjected) || (is(cqrs::kRecovered) && cqrs::kRecovered.of(record).version > 0)
                            : is(consuming::kMessageDone)) {
    apply(follower, record, record.id);
  } else if (is(cqrs::kRebuildBegan) || is(cqrs::kProjectedAnew)) {
    std::vector<Record>& view = second_views_[record.node];
    view.resize(is(cqrs::kRebuildBegan) ? 0 : view.size() + 1, record);
    rebuilt_[record.node].set(record.id, std::ssize(view));
  } else if (is(cqrs::kRebuildEnded)) {
    clear_view(record.node, record.id);
    for (const Record& change : std::exchange(second_views_[record.node], {})) apply(follower, change, record.id);
  } else if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk &&
             is_view(*group_.kind)) {
    clear_view(record.node, record.id);
  } else {
    return is_incident;
  }
  return true;
}

void ProjectionModel::apply(Follower& follower, const Record& record, RecordId event) {
  const auto relayed = consuming::kMessageDone.in(record);
  auto applied =
      relayed ? cqrs::Projected{.key = relayed->key, .version = relayed->number} : record.as<cqrs::Projected>();
  const std::int64_t key = applied.key, named = applied.version;
  const bool is_repeated_message = named == 0 && applied.changes > 1 && is_view(*group_.kind);
  const std::int64_t before = follower.versions[key].latest();
  const std::int64_t version = named > 0 ? named : before + (is_repeated_message ? 0 : 1);
  follower.versions[key].set(event, version);
  if (follower.nodes.size() > 1) follower.holders[key] = record.node;

  applied.version = version;
  const std::optional<std::size_t> found = find(follower, record, applied);
  const Fate fate = found ? follower.fates[*found].latest() : Fate::erased;
  if (found && fate != Fate::applied) {
    set_fate(follower, *found, Fate::applied, event);
    if (is_view(*group_.kind)) pass_over(follower, *found, before, event);
  }
  // A change that is recovered or rebuilt was applied earlier.
  if (record.name != cqrs::kProjected.id() && !relayed) return;
  Progress& progress = follower.progress.change(event);
  ++progress.applied;
  by_node_[record.node].applied.add(event);
  if (fate == Fate::applied) by_node_[record.node].repeated.add(event);
  if (fate == Fate::applied) ++progress.repeated;
  if (fate == Fate::missed && version < before) ++progress.late;
  if (found) progress.delay = record.time - changes_[*found].time;
}

void ProjectionModel::pass_over(Follower& follower, std::size_t applied, std::int64_t version_before, RecordId event) {
  const Change& change = changes_[applied];
  std::vector<std::size_t> passed;
  for (auto at = numbers_.upper_bound({change.key, version_before});
       at != numbers_.end() && at->first < std::pair(change.key, change.version); ++at)
    if (changes_[at->second].store == change.store) passed.push_back(at->second);
  // One that was committed later, into a gap of the log, may still be fetched.
  for (auto at = follower.unread.lower_bound({change.store, 0});
       at != follower.unread.end() && at->first < std::pair(change.store, change.position); ++at)
    if (at->second < applied) passed.push_back(at->second);
  for (const std::size_t other : passed)
    if (follower.fates[other].latest() == Fate::pending) set_fate(follower, other, Fate::missed, event);
}

void ProjectionModel::clear_view(NodeId node, RecordId event) {
  Follower& follower = followers_[follower_index(node)];
  const auto holds = [&](std::int64_t key) {
    const auto holder = follower.holders.find(key);
    return holder == follower.holders.end() || holder->second == node;
  };
  for (std::size_t change = 0; change < changes_.size(); ++change)
    if (holds(changes_[change].key) && follower.fates[change].latest() != Fate::erased)
      set_fate(follower, change, Fate::pending, event);
  for (auto& [key, versions] : follower.versions)
    if (holds(key)) versions.set(event, 0);
  rebuilt_[node].set(event, std::nullopt);
}

void ProjectionModel::set_fate(Follower& follower, std::size_t change, Fate fate, RecordId event) {
  const Fate before = follower.fates[change].latest();
  const auto gain = [&](Fate counted) { return (fate == counted ? 1 : 0) - (before == counted ? 1 : 0); };
  follower.fates[change].set(event, fate);
  Progress& progress = follower.progress.change(event);
  progress.settled -= gain(Fate::pending);
  progress.held += gain(Fate::applied);
  progress.missed += gain(Fate::missed);
  if (fate == Fate::applied) progress.next = static_cast<std::int64_t>(change) + 1;
  if (fate == Fate::missed) progress.last_missed = static_cast<std::int64_t>(change);
  if (!reads_in_order_) return;
  const std::pair place{changes_[change].store, changes_[change].position};
  if (fate == Fate::pending)
    follower.unread[place] = change;
  else
    follower.unread.erase(place);
}

bool ProjectionModel::follow_operation(const Record& record) {
  const std::optional<ReadAge> age = is_view(*group_.kind) ? ages_.follow(record) : std::nullopt;
  if (record.kind == RecordKind::invoked) {
    const auto invoked = record.as<records::Invoked>();
    open_[invoked.operation] = {.name = record.name,
                                .client = record.node,
                                .key = invoked.key,
                                .is_query = record.name == client_history::kGet.id()};
    return false;
  }
  const auto completed = record.as<records::Completed>();
  const auto open = open_.find(completed.operation);
  if (open == open_.end()) return false;
  Completed done = open->second;
  // A publisher that does not wait for the broker ends its operation before the message is stored.
  if (done.server != kNoNode || !is_source(done.client)) open_.erase(open);
  if (done.server == kNoNode || record.kind != RecordKind::ok || !is_view(*group_.kind)) return false;
  done.event = record.id;
  done.time = record.time;
  done.version = completed.version;
  done.newest = newest(done.key, record.id);
  done.is_stale = age && age->versions > 0;
  done.misses_own = age && age->misses_own;
  operations_.set(record.id, done);
  if (done.is_query) reads_.all.add(record.id);
  if (done.is_query && contains(group_, done.server)) reads_.from_views.add(record.id);
  if (age) reads_.of_written.add(record.id);
  if (!done.is_stale) return true;
  reads_.stale.add(record.id);
  if (done.misses_own) reads_.own_missed.add(record.id);
  for (const NodeId node : {done.client, done.server}) by_node_[node].stale.add(record.id);
  return true;
}

std::int64_t ProjectionModel::count(Tally NodeCounts::* what, std::span<const NodeId> nodes, RecordId now) const {
  std::int64_t sum = 0;
  for (const NodeId node : nodes)
    if (const auto counts = by_node_.find(node); counts != by_node_.end()) sum += (counts->second.*what).at(now);
  return sum;
}

std::int64_t ProjectionModel::behind(const Follower& follower, RecordId now) const {
  return changes(now) - follower.progress.at(now).settled;
}

const ProjectionModel::Follower& ProjectionModel::slowest(RecordId now) const {
  return *std::ranges::max_element(followers_, {}, [&](const Follower& one) { return behind(one, now); });
}

ProjectionModel::Fate ProjectionModel::fate_of(const Follower& follower, std::int64_t key, std::int64_t version,
                                               RecordId now) const {
  Fate fate = Fate::pending;
  for (auto [at, last] = numbers_.equal_range({key, version}); at != last; ++at)
    if (changes_[at->second].made <= now) fate = follower.fates[at->second].at(now);
  return fate;
}

}  // namespace orrery::picture::diagrams
