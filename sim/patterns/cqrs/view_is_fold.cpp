#include "patterns/cqrs/view_is_fold.h"

#include <algorithm>

#include <fmt/format.h>

#include "patterns/cqrs/cqrs_events.h"

namespace orrery {

ViewIsFold::ViewIsFold(std::vector<NodeId> views, std::vector<NodeId> sources)
    : views_(std::move(views)), sources_(std::move(sources)), stored_(sources_.size()), shown_(views_.size()) {}

std::string ViewIsFold::claim() const {
  return "A read model has applied each change exactly once, up to the point that it has reached in the change log";
}

void ViewIsFold::on_batch(const RecordBatch& batch) {
  for (const Record& record : batch.records) {
    if (record.kind != RecordKind::event) continue;
    if (const auto source = sources_.position(record.node)) {
      stored_[*source].follow(record);
    } else if (const auto view = views_.position(record.node)) {
      if (record.name == cqrs::kProjected.id()) project(*view, record);
      if (record.name == cqrs::kProjectedAnew.id()) check_count(*view, record);
      if (record.name == cqrs::kResumed.id() || record.name == cqrs::kRebuildEnded.id()) shown_[*view].kept = record.a;
    }
  }
}

void ViewIsFold::project(std::size_t number, const Record& record) {
  check_count(number, record);
  const auto source = sources_.position(record.peer);
  if (!source) return;  // a topic
  View& view = shown_[number];
  view.source = *source;
  view.latest = record;
  const std::int64_t entity = record.b, version = record.c;
  view.versions[entity] = std::max(view.versions[entity], version);
  if (const StoredLog::Change* change = stored_[*source].find(entity, version))
    view.passed = std::max(view.passed, change->position);
}

void ViewIsFold::check_count(std::size_t number, const Record& record) {
  exercise();
  const std::int64_t changes = record.a, entity = record.b, version = record.c;
  if (changes == version || !told_of_.insert({number, entity}).second) return;
  violate(record, fmt::format("{} has applied {} change{} to entity {} at version {}: a change was {}",
                              views_.name(number), changes, changes == 1 ? "" : "s", entity, version,
                              changes > version ? "applied twice" : "missed"));
}

// What was written last may come yet.
void ViewIsFold::on_finish(Instant end) {
  for (std::size_t number = 0; number < shown_.size(); ++number) {
    View& view = shown_[number];
    if (view.passed < 0) continue;
    for (const auto& [entity, changes] : stored_[view.source].entities()) {
      const auto passed = std::count_if(changes.begin(), changes.end(), [&](const StoredLog::Change& change) {
        return change.position <= view.passed && end - change.time > Duration::seconds(1);
      });
      const auto kept = std::count_if(changes.begin(), changes.end(),
                                      [&](const StoredLog::Change& change) { return change.position < view.kept; });
      const auto shown = view.versions.find(entity);
      // Of a view that shows a part of the entities nothing is known of the others.
      if (shown == view.versions.end() || std::max(shown->second, std::int64_t{kept}) >= passed ||
          !told_of_.insert({number, entity}).second)
        continue;
      violate(view.latest, fmt::format("{} ends with version {} of entity {}, although it has read past version {}",
                                       views_.name(number), shown->second, entity, passed));
    }
  }
}

}  // namespace orrery
