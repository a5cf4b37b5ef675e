#include "patterns/cqrs/view_matches_source.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/events/cqrs_events.h"
#include "parts/pubsub/broker_events.h"

namespace orrery {

namespace {

// Relays that lock batches, and consumers that publish, work on several changes of an entity at once. A broker that
// cannot replay delivers a message again after later ones.
bool may_hold_back(const EventPath& path) {
  return std::ranges::any_of(path.carriers, [](const GroupSpec* carrier) {
    return effect_of(*carrier->kind) != ConsumerRole::Effect::relay || carrier->values.word("shares") == "messages" ||
           !can_replay(*event_source(carrier->values));
  });
}

bool may_skip(const EventPath& path, const ParameterValues& view) {
  const auto holds_values = [](const GroupSpec* store) {
    return !has_event_log(*store->kind) && (!store->values.has("data") || store->values.word("data") == "key-value");
  };
  return (may_hold_back(path) || path.has_publishers) && !path.merges_histories &&
         view.boolean("projection.idempotent") && view.word("projection.commit") != "before-view" &&
         std::ranges::all_of(path.stores, holds_values);
}

}  // namespace

ViewMatchesSource::ViewMatchesSource(const CheckedGroup& group)
    : path_(*group.values, group.nodes.size()),
      may_hold_back_(may_hold_back(path_)),
      may_skip_(may_skip(path_, *group.values)),
      views_(group.nodes),
      stores_(path_.store_nodes()),
      shown_(views_.size()) {}

std::string ViewMatchesSource::claim() const {
  return "A read model has applied each change exactly once, up to the point that it has reached in the change log. A "
         "key-value view may ignore a change that a later version has overtaken";
}

void ViewMatchesSource::on_start(const RunInfo& info) {
  views_.on_start(info);
  commits_.on_start(info.nodes);
}

void ViewMatchesSource::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (stores_.position(record.node)) commits_.follow(record);
    if (const auto stored = pubsub::kMessageStored.in(record); stored && may_skip_)
      published_.set(static_cast<std::uint64_t>(stored->operation), true);
    const auto view = views_.position(record.node);
    if (!view) continue;
    if (record.kind == RecordKind::restarted && !record.as<records::Restarted>().has_disk) shown_[*view] = {};
    if (record.kind != RecordKind::event) continue;
    if (record.name == cqrs::kProjected.id() || record.name == cqrs::kProjectedAnew.id() ||
        record.name == cqrs::kRecovered.id())
      apply(*view, record);
  }
  forget_applied();
}

void ViewMatchesSource::forget_applied() {
  constexpr std::size_t kInterval = 4096;
  const std::span<const Commit> all = commits_.commits();
  if (all.size() < 2 * commits_kept_ + kInterval) return;
  if (may_skip_ || path_.stores.size() != 1 || has_independent_instances(*path_.stores.front())) return;
  const auto needed = std::ranges::find_if_not(all, [&](const Commit& change) { return may_forget(change); });
  commits_.forget(static_cast<std::uint32_t>(needed - all.begin()));
  commits_kept_ = commits_.commits().size();
}

// check_count() needs only the ordinal, and check_end() only positions that a view has not applied.
bool ViewMatchesSource::may_forget(const Commit& change) const {
  if (change.is_erased()) return true;
  bool is_applied = change.position == kNoPosition;
  for (const View& view : shown_)
    if (const std::int64_t* shown = view.versions.find(CommitHistory::key_of(change.store, change.entity))) {
      if (*shown < change.version) return false;
      is_applied = true;
    }
  return is_applied && change.ordinal == change.version;
}

void ViewMatchesSource::apply(std::size_t number, const Record& record) {
  const auto projected = record.as<cqrs::Projected>();
  const std::size_t found = commits_.index_of(projected.key, projected.version, projected.source);
  const Commit* change = found == kNoCommit ? nullptr : &commits_.commits()[found];
  Commit replayed;
  if (change == nullptr && commits_.is_forgotten(projected.key, projected.version)) {
    replayed = commits_.forgotten().at(projected.key);
    if (projected.version < replayed.version)
      replayed.position = std::min<std::int64_t>(replayed.position, 0);  // a lower bound
    replayed.version = replayed.ordinal = static_cast<std::uint32_t>(projected.version);
    change = &replayed;
  }
  check_count(number, record, change);
  if (change == nullptr && !path_.has_publishers && projected.key >= 0 && projected.version > 0)
    unknown_.try_emplace(projected.key, record);
  if (change == nullptr || (!may_skip_ && (change->store != projected.source || change->position == kNoPosition)))
    return;
  View& view = shown_[number];
  view.latest = record;
  const std::uint64_t lane = CommitHistory::key_of(change->store, change->entity);
  if (const std::int64_t* version = view.versions.find(lane); version == nullptr || *version < change->version)
    view.versions.set(lane, change->version);
  view.passed[change->store] = std::max(view.passed[change->store], change->position);
}

void ViewMatchesSource::check_count(std::size_t number, const Record& record, const Commit* change) {
  const auto projected = record.as<cqrs::Projected>();
  const std::int64_t changes = projected.changes, entity = projected.key, version = projected.version;
  if (version == 0) {
    exercise();
    if (changes > 1 && is_first_report(number, entity))
      violate(record, fmt::format("{} has applied a message with key {} twice", views_.name(number), entity));
    return;
  }
  // A topic such as a dead-letter topic has only some of an entity's changes.
  if (change == nullptr && path_.has_publishers) return;
  exercise();
  // A store that took over an entity commits its first change at a later version.
  const std::int64_t least = change == nullptr ? version : std::min<std::int64_t>(version, change->ordinal);
  const bool is_merged = path_.merges_histories && commits_.is_merged(entity);
  const std::int64_t most = is_merged ? std::max(version, commits_.count(entity)) : version;
  const bool is_right = is_merged ? least <= changes && changes <= most : changes == least || changes == most;
  if (is_right || (may_skip_ && changes < least) || !is_first_report(number, entity)) return;
  violate(record,
          fmt::format("{} has applied {} change{} to entity {} at version {}: a change was {}", views_.name(number),
                      changes, changes == 1 ? "" : "s", entity, version, changes > least ? "applied twice" : "missed"));
}

void ViewMatchesSource::on_finish(Instant end) {
  commits_.finish();
  check_origins(end);
  for (std::size_t number = 0; number < shown_.size(); ++number) {
    for (const auto& [entity, change] : commits_.forgotten()) check_end(number, change, end);
    for (const Commit& change : commits_.commits()) check_end(number, change, end);
  }
}

// A store can record a commit after a view has applied it, or erase it again. But it must have had the entity.
void ViewMatchesSource::check_origins(Instant end) {
  if (unknown_.empty() || commits_.commits().empty()) return;
  for (const Commit& change : commits_.commits()) unknown_.erase(change.entity);
  for (const auto& [entity, record] : unknown_)
    if (!commits_.forgotten().contains(entity) && end - record.time > Duration::seconds(1))
      violate(record, fmt::format("{} has applied a change to entity {}, which no store has changed",
                                  views_.name(record.node), entity));
}

// The latest changes may still fill a gap. An entity that the view does not show may belong to another instance.
void ViewMatchesSource::check_end(std::size_t number, const Commit& change, Instant end) {
  const View& view = shown_[number];
  const std::int64_t* shown = view.versions.find(CommitHistory::key_of(change.store, change.entity));
  if (change.is_erased() || shown == nullptr || end - change.time <= Duration::seconds(1)) return;
  if (may_skip_) {
    const bool is_skipped = *shown > change.version && !may_hold_back_;
    if (is_skipped && !published_.contains(static_cast<std::uint64_t>(change.origin.operation)) &&
        is_first_report(number, change.entity))
      violate(view.latest, fmt::format("{} ends with version {} of entity {}, but version {} never reached its topic",
                                       views_.name(number), *shown, change.entity, change.version));
    return;
  }
  if (*shown >= change.version || change.position > view.passed.at(change.store)) return;
  if (is_first_report(number, change.entity))
    violate(view.latest, fmt::format("{} ends with version {} of entity {}, although it has read past version {}",
                                     views_.name(number), *shown, change.entity, change.version));
}

}  // namespace orrery
