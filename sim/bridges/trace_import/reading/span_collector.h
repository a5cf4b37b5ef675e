// Finds the spans among the objects of one file, and gives each its process.
#pragma once

#include <string>
#include <vector>

#include "bridges/trace_import/reading/formats.h"
#include "bridges/trace_import/reading/tallies.h"

namespace orrery::trace_import {

// What all files so far have given.
struct CollectedSpans {
  SpanSet set;
  TextTable texts;
  Tallies tallies;
  std::int64_t seen = 0;      // includes the invalid spans
  std::string first_invalid;  // its location and its fault
};

class SpanCollector final : public JsonObjectReader {
 public:
  // The stream is that of the set's last file.
  SpanCollector(CollectedSpans& collected, TextStream& stream) : collected_(collected), stream_(stream) {}

  bool take(JsonValue object, bool is_cut) override;
  // Ends the wait of spans for their processes. Call it after each top-level value.
  void finish_group(bool is_cut);
  // True if the file has an object that no tracing system or collector writes.
  bool has_foreign_object() const { return has_foreign_object_; }

 private:
  bool take_span(JsonValue object);
  bool add(ParsedSpan span);
  void assign_resource(JsonValue resource);
  void assign_processes(JsonValue processes);
  void assign(std::size_t span, SpanProcess process);

  struct Waiting {
    std::size_t span;
    std::uint64_t process;  // a hash of Jaeger's processID
  };

  CollectedSpans& collected_;
  TextStream& stream_;
  std::vector<Waiting> waiting_;  // for the end of the object that names their processes
  bool has_foreign_object_ = false;
};

}  // namespace orrery::trace_import
