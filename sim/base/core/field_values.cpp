#include "base/core/field_values.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {

template <class Visit>
void for_each_field(const FieldList& fields, const RecordWords& words, Visit visit) {
  for (std::size_t word = 0; word < fields.size(); ++word) {
    const auto [name, type] = fields[word];
    if (type == FieldType::place) {
      const LogPlace place = LogPlace::of(words[word]);
      if (std::ranges::count(fields, "partition", &FieldInfo::name) == 0)
        visit(FieldValue{"partition", type, word, place.partition});
      visit(FieldValue{"offset", type, word, place.offset});
    } else if (type != FieldType::unused) {
      visit(FieldValue{name, type, word, words[word]});
    }
  }
}

}  // namespace

const FieldList& fields_of(RecordKind kind) {
  switch (kind) {
    case RecordKind::delivered: return kFieldsOf<records::Delivered>;
    case RecordKind::dropped: return kFieldsOf<records::Dropped>;
    case RecordKind::reset: return kFieldsOf<records::Reset>;
    case RecordKind::timer_fired: return kFieldsOf<records::TimerFired>;
    case RecordKind::crashed: return kFieldsOf<records::Crashed>;
    case RecordKind::restarted: return kFieldsOf<records::Restarted>;
    case RecordKind::resumed: return kFieldsOf<records::Resumed>;
    case RecordKind::fault_began:
    case RecordKind::fault_ended: return kFieldsOf<records::Fault>;
    case RecordKind::ordered: return kFieldsOf<records::Ordered>;
    case RecordKind::state: return kFieldsOf<records::State>;
    case RecordKind::synced: return kFieldsOf<records::Synced>;
    case RecordKind::worked: return kFieldsOf<records::Worked>;
    case RecordKind::invoked: return kFieldsOf<records::Invoked>;
    case RecordKind::ok:
    case RecordKind::failed:
    case RecordKind::info: return kFieldsOf<records::Completed>;
    case RecordKind::started:
    case RecordKind::paused:
    case RecordKind::event: break;
  }
  return kFieldsOf<NoFields>;
}

std::vector<FieldValue> field_values(const FieldList& fields, const RecordWords& words) {
  std::vector<FieldValue> values;
  for_each_field(fields, words, [&](const FieldValue& value) { values.push_back(value); });
  return values;
}

std::optional<FieldValue> find_field(const FieldList& fields, std::string_view name, const RecordWords& words) {
  std::optional<FieldValue> found;
  for_each_field(fields, words, [&](const FieldValue& value) {
    if (!found && value.name == name) found = value;
  });
  return found;
}

std::string_view field_type_text(FieldType type) {
  constexpr std::string_view kTexts[] = {"unused", "integer", "boolean", "node", "name", "duration", "time", "place"};
  return kTexts[std::to_underlying(type)];
}

}  // namespace orrery
