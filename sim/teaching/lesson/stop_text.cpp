#include "teaching/lesson/stop_text.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "patterns/registry.h"

namespace orrery::lesson {

std::string stop_text(const run_file::RunFile& file, const run_file::Frame& frame) {
  if (frame.time >= file.reached()) return "end";
  std::vector<Record> story;
  for (const RecordKind kind : {RecordKind::event, RecordKind::fault_began, RecordKind::fault_ended})
    file.for_each_of(kind, [&](const run_file::Event& event) {
      const DomainEvent* declared = find_event(event.record.name);
      const bool is_story = kind != RecordKind::event || (declared != nullptr && declared->weight == Weight::story);
      if (is_story && event.record.id <= frame.event) story.push_back(event.record);
    });
  std::string text = "at: start";
  Instant anchor = Instant::start();
  if (!story.empty()) {
    const Record latest = *std::ranges::max_element(story, {}, &Record::id);
    anchor = latest.time;
    text =
        latest.kind == RecordKind::event
            ? fmt::format("event: {}, of: {}", file.name(latest.name), file.node_name(latest.node))
            : fmt::format("fault: {}{}", file.name(latest.name), latest.kind == RecordKind::fault_ended ? ".end" : "");
    const auto nth = std::ranges::count_if(story, [&](const Record& record) {
      return record.kind == latest.kind && record.name == latest.name && record.node == latest.node;
    });
    if (nth > 1) text += fmt::format(", nth: {}", nth);
  }
  if (frame.time > anchor) text += fmt::format(", plus: {}", duration_text(frame.time - anchor));
  return fmt::format("{{ {} }}", text);
}

}  // namespace orrery::lesson
