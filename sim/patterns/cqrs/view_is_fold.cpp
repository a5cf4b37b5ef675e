#include "patterns/cqrs/view_is_fold.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/cqrs/cqrs_events.h"

namespace orrery {

ViewIsFold::ViewIsFold(const CheckedGroup& group)
    : path_(*group.values, group.nodes.size()),
      views_(group.nodes),
      stores_(path_.store_nodes()),
      shown_(views_.size()) {}

std::string ViewIsFold::claim() const {
  return "A read model has applied each change exactly once, up to the point that it has reached in the change log";
}

void ViewIsFold::on_start(const RunInfo& info) {
  views_.on_start(info);
  commits_.on_start(info.nodes);
}

void ViewIsFold::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (stores_.position(record.node)) commits_.follow(record);
    const auto view = views_.position(record.node);
    if (!view) continue;
    if (record.kind == RecordKind::restarted && record.a == 0) shown_[*view] = {};
    if (record.kind != RecordKind::event) continue;
    if (record.name == cqrs::kProjected.id() || record.name == cqrs::kProjectedAnew.id() ||
        record.name == cqrs::kRecovered.id())
      apply(*view, record);
  }
}

void ViewIsFold::apply(std::size_t number, const Record& record) {
  const std::size_t found = commits_.index_of(record.b, record.c, record.peer);
  const Commit* change = found == kNoCommit ? nullptr : &commits_.commits()[found];
  check_count(number, record, change);
  if (change == nullptr || change->store != record.peer || change->position == kNoPosition) return;
  View& view = shown_[number];
  view.latest = record;
  const std::uint64_t lane = CommitHistory::key_of(change->store, change->entity);
  if (const std::int64_t* version = view.versions.find(lane); version == nullptr || *version < change->version)
    view.versions.set(lane, change->version);
  view.passed[change->store] = std::max(view.passed[change->store], change->position);
}

void ViewIsFold::check_count(std::size_t number, const Record& record, const Commit* change) {
  const std::int64_t changes = record.a;
  const std::int64_t entity = record.b;
  const std::int64_t version = record.c;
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
  if (is_right || !is_first_report(number, entity)) return;
  violate(record,
          fmt::format("{} has applied {} change{} to entity {} at version {}: a change was {}", views_.name(number),
                      changes, changes == 1 ? "" : "s", entity, version, changes > least ? "applied twice" : "missed"));
}

// The latest changes may still fill a gap. An entity that the view does not show may belong to another instance.
void ViewIsFold::on_finish(Instant end) {
  commits_.finish();
  for (std::size_t number = 0; number < shown_.size(); ++number) {
    const View& view = shown_[number];
    for (const Commit& change : commits_.commits()) {
      const std::int64_t* shown = view.versions.find(CommitHistory::key_of(change.store, change.entity));
      if (change.is_erased() || shown == nullptr || *shown >= change.version) continue;
      if (change.position > view.passed.at(change.store) || end - change.time <= Duration::seconds(1)) continue;
      if (is_first_report(number, change.entity))
        violate(view.latest, fmt::format("{} ends with version {} of entity {}, although it has read past version {}",
                                         views_.name(number), *shown, change.entity, change.version));
    }
  }
}

}  // namespace orrery
