// The stages, in order: operations, and then for each handler its sites, requests, branches with their shapes, and
// steps; finally groups with their names and load.
#include "bridges/trace_import/model/draft.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/input/input_report.h"
#include "bridges/trace_import/model/groups.h"
#include "bridges/trace_import/model/load.h"
#include "bridges/trace_import/model/names.h"
#include "bridges/trace_import/model/times.h"

namespace orrery::trace_import {

namespace {

using Roots = std::vector<const RecordedCall*>;

// With fewer traces of an operation in the first period, those of the other periods are used too.
constexpr std::size_t kFirstPeriodTracesMin = 30;
// A scenario may have 1 MiB, and a draft leaves room for edits. More groups can take many seconds to load.
constexpr std::size_t kDraftBytesMax = 800'000, kDraftGroupsMax = 400;
// The first one that gives a draft within these limits is used.
constexpr model::Detail kDetails[] = {{2000, 6, 12, 16}, {1000, 1, 0, 4}, {300, 1, 0, 1}, {80, 1, 0, 0}, {20, 1, 0, 0}};

std::vector<Tally> tallies_of(const model::Handlers& drafted) {
  std::vector<Tally> tallies;
  const auto add = [&](const char* key, std::int64_t count, const char* noun, const char* rest, bool is_left_out) {
    if (count > 0) tallies.push_back({key, counted_noun(count, noun) + rest, count, is_left_out});
  };
  add("calls_beyond_size", drafted.calls_left_out, "call", " beyond the size of a scenario", true);
  add("shortened_handlers", drafted.handlers_shortened, "handler", " with too many repetitions", false);
  return tallies;
}

void set_run_length(const Roots& roots, Draft& draft) {
  const double requests = draft.rate();
  double calls = 0;
  model::Times latencies;
  for (const RecordedCall* root : roots) {
    calls += model::calls_in(*root);
    latencies.push_back(root->at_callee.length());
  }
  draft.calls_per_second = requests * calls / roots.size();
  const Duration slow = Duration::nanoseconds(model::quantile(model::sorted(std::move(latencies)), 990));
  draft.run_for = model::run_length(requests, draft.calls_per_second, slow);
}

}  // namespace

double Draft::rate() const {
  double sum = 0;
  for (const DraftGroup& group : groups) sum += group.rate;
  return sum;
}

TraceList typical_traces(const Recording& recording) {
  TraceList traces;
  std::map<std::uint64_t, std::size_t> taken;
  const auto take = [&](std::size_t from, std::size_t to, bool is_disturbed, std::size_t enough) {
    std::map<std::uint64_t, std::size_t> before = taken;
    for (std::size_t period = from; period < to; ++period)
      for (const RecordedTrace& trace : recording.periods[period].traces) {
        const std::uint64_t key = model::operation_key(trace.root);
        if (trace.is_disturbed != is_disturbed || before[key] >= enough) continue;
        traces.push_back(&trace);
        ++taken[key];
      }
  };
  take(0, 1, false, 1);
  take(1, recording.periods.size(), false, kFirstPeriodTracesMin);
  take(0, recording.periods.size(), true, 1);
  return traces;
}

Draft make_draft(const Recording& recording, const Limits& limits) {
  ORRERY_CHECK(!recording.periods.empty(), "a recorded period");
  Roots roots;
  for (const RecordedTrace* trace : typical_traces(recording)) roots.push_back(&trace->root);
  ORRERY_CHECK(!roots.empty(), "a recorded trace");
  Draft draft;
  draft.traces = std::ssize(roots);
  for (const model::Detail& detail : kDetails) {
    model::Operations operations(roots, detail.operations);
    for (const RecordedPeriod& period : recording.periods)
      for (const RecordedTrace& trace : period.traces) operations.add_survived_failures(trace.root);
    model::Handlers handlers = model::draft_handlers(roots, operations, limits, detail);
    draft.tallies = tallies_of(handlers);
    draft.groups = model::draft_groups(recording, limits, operations, std::move(handlers));
    if (draft.groups.size() <= kDraftGroupsMax && draft_yaml(draft).size() <= kDraftBytesMax) break;
  }
  draft.title = fmt::format("The system behind {}", model::label_for(recording.texts[draft.groups.front().service]));
  set_run_length(roots, draft);
  return draft;
}

}  // namespace orrery::trace_import
