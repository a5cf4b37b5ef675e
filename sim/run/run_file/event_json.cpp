#include "run/run_file/event_json.h"

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "patterns/registry.h"
#include "run/run_file/json_text.h"
#include "run/state_text.h"

namespace orrery {

namespace {

// Times are in nanoseconds, as in `time_ns`.
void append_fields(std::string& json, const run_file::RunFile& run, const Record& record) {
  const std::vector<FieldValue> fields = field_values(fields_of(record), record.words());
  for (const FieldValue& field : fields) {
    json += fmt::format(R"({}"{}":)", &field == &fields.front() ? R"(,"fields":{)" : ",", field.name);
    if (field.type == FieldType::node && (field.value < 0 || field.value >= std::ssize(run.info().nodes)))
      json += "null";
    else if (field.type == FieldType::node || field.type == FieldType::name)
      run_file::append_json(json, field_text(run.info(), field));
    else
      json += field.type == FieldType::boolean ? fmt::to_string(field.value != 0) : fmt::to_string(field.value);
  }
  if (!fields.empty()) json += '}';
}

}  // namespace

std::string event_json(const run_file::RunFile& run, const run_file::Event& event, std::string_view text) {
  const Record& record = event.record;
  std::string json =
      fmt::format(R"({{"event":{},"time_ns":{},"kind":"{}","node":)", static_cast<std::uint64_t>(record.id),
                  record.time.nanoseconds(), record_kind_text(record.kind));
  const auto append = [&](std::string_view value) { run_file::append_json(json, value); };
  append(run.node_name(record.node));
  json += R"(,"name":)";
  append(record.name == kNoName ? "" : run.name(record.name));
  json += R"(,"peer":)";
  append(run.node_name(record.peer));
  json += fmt::format(R"(,"cause":{},"a":{},"b":{},"c":{})", static_cast<std::uint64_t>(record.cause), record.a,
                      record.b, record.c);
  if (record.kind == RecordKind::event) append_fields(json, run, record);
  if (!text.empty()) {
    json += R"(,"text":)";
    append(text);
  }
  if (!event.details.empty()) json += R"(,"details":)" + event.details_json();
  return terminal_text(json + "}");
}

}  // namespace orrery
