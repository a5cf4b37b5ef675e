#include "run/run_file/event_text.h"

#include <utility>

#include "patterns/registry.h"
#include "run/run_file/damage.h"

namespace orrery::run_file {

namespace {

// Adds what the node's program printed while it handled the event.
EventText with_output(EventText told, const RunFile& file, const Record& record) {
  const NodeKind* kind = record.node == kNoNode ? nullptr : find_node_kind(file.info().nodes[index(record.node)].kind);
  if (kind == nullptr || kind->make_host == nullptr) return told;
  constexpr std::size_t kMaxLines = 20;
  std::size_t lines = 0;
  for (const Note& note : file.notes(record.id, record.id)) {
    if (!note.is_output) continue;
    if (note.tone == Tone::failing) told.tone = note.tone;
    if (++lines <= kMaxLines || note.tone == Tone::failing)
      told.text.append("; ").append(note.text);
    else if (lines == kMaxLines + 1)
      told.text += "; ...";
  }
  return told;
}

}  // namespace

EventTeller::EventTeller(const RunFile& file) : file_(file), info_(file.info()) { info_.recent = &recent_; }

// What was looked up for one event is there for the next. No further back than the story itself could look: a chain of
// syncs may be as long as the run.
void EventTeller::recall(const Record& record) {
  const auto number = static_cast<std::uint64_t>(record.id);
  const RecordId first{number < RecentRecords::kKept ? 1 : number - RecentRecords::kKept + 1};
  RecordId cause = record.cause;
  while (const Record* known = cause < first ? nullptr : recent_.find(cause)) {
    // Causes come before what they cause; in a damaged file they might not.
    if (known->kind != RecordKind::synced || known->cause >= cause) return;
    cause = known->cause;
  }
  if (cause == kNoCause || cause < first) return;
  for (const Event& found : file_.way_back(cause, first)) recent_.place(found.record.id) = found.record;
}

EventText EventTeller::tell(const Event& event) {
  const Record& record = event.record;
  // The story knew who led when it told this.
  if (!is_traffic(record.kind))
    for (const Note& note : file_.notes(record.id, record.id))
      if (!note.is_output && (note.who == file_.node_name(record.node) || record.node == kNoNode))
        return with_output({note.who, note.tone, Weight::story, note.text}, file_, record);

  recent_.place(record.id) = record;
  recall(record);
  EventText told{std::string(file_.node_name(record.node)), Tone::plain, Weight::detail,
                 std::string(record_kind_text(record.kind))};
  const DomainEvent* declared = record.kind == RecordKind::event ? find_event(record.name) : nullptr;
  if (declared != nullptr && declared->is_of_group && record.node != kNoNode)
    told.who = info_.nodes[index(record.node)].group;
  Story story(Weight::detail, [&](const StoryLine& line) {
    if (line.told_at == record.id && line.who == told.who) told = {line.who, line.tone, line.weight, line.text};
  });
  story.on_start(info_);
  std::vector<RecordBatch::Described> described;
  if (!event.details.empty()) described.push_back({record.id, event.description()});
  interpreting([&] { story.on_batch({std::span(&record, 1), described, {}}); });
  return with_output(std::move(told), file_, record);
}

}  // namespace orrery::run_file
