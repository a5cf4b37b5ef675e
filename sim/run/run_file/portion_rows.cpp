#include "run/run_file/portion_rows.h"

#include <optional>

#include "base/core/field_values.h"
#include "patterns/registry.h"
#include "run/run_file/format.h"
#include "run/tone_text.h"

namespace orrery::run_file {

PortionRows::PortionRows(Database& database, std::size_t node_count, EventForm form)
    : names_(database, "names", 2, "INSERT OR IGNORE"),
      fields_(database, "event_fields", 4, "INSERT OR IGNORE"),
      notes_(database, "notes(event, time, who, tone, text)", 5),
      keyframes_(database, form),
      operations_(database),
      spans_(database, form),
      state_(node_count) {
  if (form == EventForm::packed) {
    blocks_.emplace(database);
  } else {
    events_.emplace(database, "events", 11);
    timers_.emplace(database, "timers", 6, "INSERT OR REPLACE");
  }
  keyframes_.write(state_, reached_, now_);
  flush();
}

void PortionRows::write(const Portion& portion) {
  for (const auto& [id, text] : portion.names) {
    names_.add(static_cast<std::int64_t>(id)).add(text);
    const DomainEvent* event = find_event(id);
    if (event == nullptr) continue;
    for (const FieldValue& field : field_values(fields_of(*event)))
      fields_.add(static_cast<std::int64_t>(id))
          .add(kUndeclaredFields[field.word].name)
          .add(field.name)
          .add(field_type_text(field.type));
  }
  auto timer = portion.timers.begin();
  auto details = portion.details.begin();
  for (const Record& record : portion.records) {
    for (; timer != portion.timers.end() && timer->event < record.id; ++timer) write_timer(*timer);
    if (keyframes_.is_due(record.id)) keyframes_.write(state_, reached_, now_);
    std::string_view text;
    while (details != portion.details.end() && details->record < record.id) ++details;
    if (details != portion.details.end() && details->record == record.id)
      text = std::string_view(portion.text).substr(details->begin, details->size);
    write_event(record, text);
    operations_.follow(record);
    state_.apply(record);
    reached_ = record.id;
    now_ = record.time;
  }
  for (; timer != portion.timers.end(); ++timer) write_timer(*timer);
  spans_.write(portion.spans);
  for (const StoryLine& line : portion.notes)
    notes_.add(static_cast<std::int64_t>(line.told_at))
        .add(line.time.nanoseconds())
        .add(line.who)
        .add(tone_text(line.tone))
        .add(line.text);
  flush();
}

void PortionRows::finish(Instant end) {
  now_ = end;
  operations_.finish();
  flush();
}

void PortionRows::flush() {
  if (blocks_)
    blocks_->flush();
  else
    for (BulkInsert* rows : {&*events_, &*timers_}) rows->flush();
  for (BulkInsert* rows : {&names_, &fields_, &notes_}) rows->flush();
  keyframes_.flush();
  operations_.flush();
}

// Records are numbered from 1 without a gap, as SQLite numbers rows by itself, which saves it the search for the place.
void PortionRows::write_event(const Record& record, std::string_view details) {
  if (record.kind == RecordKind::delivered || record.kind == RecordKind::dropped) keyframes_.note_under_way(record);
  if (blocks_) return blocks_->add(record, details);
  events_->add_null().add(record.time.nanoseconds()).add(code_of(record.kind));
  events_->add_unless(index(kNoNode), index(record.node)).add_unless(0, static_cast<std::int64_t>(record.name));
  events_->add_unless(index(kNoNode), index(record.peer)).add_unless(0, static_cast<std::int64_t>(record.cause));
  events_->add(record.a).add(record.b).add(record.c);
  if (details.empty())
    events_->add_null();
  else
    events_->add(details);
}

void PortionRows::write_timer(const TimerChange& change) {
  // Its event is the latest but for the Records that the same handler made at the same instant.
  state_.apply(change, now_);
  if (blocks_) return blocks_->add(change);
  timers_->add(static_cast<std::int64_t>(change.event)).add(static_cast<std::int64_t>(change.number));
  timers_->add(std::int64_t{index(change.node)}).add(static_cast<std::int64_t>(change.name));
  std::optional<std::int64_t> due, replaces;
  if (change.due) due = change.due->nanoseconds();
  if (change.replaces) replaces = static_cast<std::int64_t>(*change.replaces);
  timers_->add(due).add(replaces);
}

}  // namespace orrery::run_file
