#include "view/event_prose.h"

#include <algorithm>

#include <fmt/format.h>

#include "run/state_text.h"
#include "view/cards/phrases.h"

namespace orrery::view {

std::string spacedName(std::string_view name) {
  std::string words(name);
  std::ranges::replace_if(words, [](char c) { return c == '_' || c == '-'; }, ' ');
  return words;
}

namespace {

std::optional<std::string> recordSentence(const run_file::RunFile& file, const Record& record) {
  const std::string_view name = file.name(record.name);
  const auto elapsed = [&] { return to_text(record.time - record.as<records::Traffic>().began); };
  switch (record.kind) {
    case RecordKind::delivered: return fmt::format("receives {} from {}", name, file.node_name(record.peer));
    case RecordKind::dropped:
      return fmt::format("never receives {} from {} ({})", name, file.node_name(record.peer),
                         file.name(record.as<records::Dropped>().reason));
    case RecordKind::timer_fired: return fmt::format("has waited {} for the {}", elapsed(), scene::phrase::timer(name));
    case RecordKind::synced: return fmt::format("syncs its disk in {}", elapsed());
    case RecordKind::state: return fmt::format("{} is now {}", spacedName(name), state_text(file.info(), record));
    case RecordKind::invoked: {
      const auto [target, operation, key, value] = record.as<records::Invoked>();
      return fmt::format("starts operation {}: {}, key {}{}", operation, name, key,
                         value == 0 ? "" : fmt::format(", value {}", value));
    }
    case RecordKind::ok: {
      const auto completed = record.as<records::Completed>();
      return fmt::format("completes operation {} with result {}", completed.operation, completed.value);
    }
    default: return std::nullopt;
  }
}

}  // namespace

run_file::EventText proseOf(const run_file::RunFile& file, run_file::EventTeller& teller,
                            const run_file::Event& event) {
  run_file::EventText told = teller.tell(event);
  // The narration and the output of a program keep their words.
  if (told.weight == Weight::detail &&
      std::ranges::none_of(file.notes(event.record.id, event.record.id), &run_file::Note::is_output))
    told.text = recordSentence(file, event.record).value_or(told.text);
  return told;
}

std::string messageFieldsOf(const run_file::Event& event) {
  if (event.record.kind != RecordKind::delivered && event.record.kind != RecordKind::dropped) return {};
  std::string text;
  for (const Description fields = event.description(); const auto& [name, value] : fields.items())
    text += fmt::format("{}{}: {}", text.empty() ? "" : ", ", spacedName(name), value);
  return text;
}

}  // namespace orrery::view
