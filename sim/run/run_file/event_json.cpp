#include "run/run_file/event_json.h"

#include <fmt/format.h>

#include "base/text/safe_text.h"
#include "run/run_file/json_text.h"

namespace orrery {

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
  if (!text.empty()) {
    json += R"(,"text":)";
    append(text);
  }
  if (!event.details.empty()) json += R"(,"details":)" + event.details_json();
  return terminal_text(json + "}");
}

}  // namespace orrery
