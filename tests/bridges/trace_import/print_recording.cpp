// `print_recording FILE...` prints the cleaned traces with tabs between the fields, for the tests of reading and
// cleaning. It keeps unknown words, unless HIDE_WORDS is set.
#include <cstdlib>

#include <fmt/format.h>

#include "bridges/trace_import/cleaning/clean.h"
#include "bridges/trace_import/reading/read_traces.h"

namespace {

using namespace orrery::trace_import;

void print_call(const Recording& recording, const RecordedCall& call, int depth) {
  constexpr const char* kKinds[] = {"service", "database", "topic"};
  constexpr const char* kStatuses[] = {"ok", "error", "timeout"};
  fmt::print("call\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\t{}\n", depth, recording.texts[call.service],
             recording.texts[call.operation], kKinds[static_cast<int>(call.kind)],
             kStatuses[static_cast<int>(call.status)], call.at_caller.start, call.at_caller.end, call.at_callee.start,
             call.at_callee.end);
  for (const RecordedCall& child : call.children) print_call(recording, child, depth + 1);
}

}  // namespace

int main(int argc, char** argv) {
  std::vector<TraceFile> files;
  for (int i = 1; i < argc; ++i) files.push_back({argv[i]});
  cleaning::Pseudonyms pseudonyms(std::getenv("HIDE_WORDS") != nullptr ? UnknownWords::hidden : UnknownWords::kept);
  const auto recording = read_traces(files).and_then([&](SpanSet set) { return clean(std::move(set), pseudonyms); });
  if (!recording) {
    fmt::print(stderr, "{}\n", recording.error());
    return 2;
  }
  fmt::print("count\tspans\t{}\ncount\tused\t{}\n", recording->spans, recording->spans_used);
  for (const Tally& tally : recording->tallies) fmt::print("count\t{}\t{}\n", tally.key, tally.count);
  for (const CountedCall& call : recording->counted)
    fmt::print("counted\t{}\t{}\t{}\t{}\n", recording->texts[call.caller], recording->texts[call.service],
               recording->texts[call.operation], call.count);
  for (const RecordedPeriod& period : recording->periods) {
    fmt::print("period\t{}\n", period.traces.size());
    for (const RecordedTrace& trace : period.traces) {
      fmt::print("trace\t{}\n", trace.weight);
      print_call(*recording, trace.root, 0);
    }
  }
}
