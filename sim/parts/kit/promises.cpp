#include "parts/kit/promises.h"

#include <array>

namespace orrery {

namespace {

struct PromiseRow {
  std::string_view name, text;
  bool (*is_made_by)(const NodeKind& kind);
};

// In the order of the enumerators.
constexpr std::array<PromiseRow, 5> kPromiseRows{{
    {"answer", "A client gets an answer", [](const NodeKind& kind) { return kind.server.has_value(); }},
    {"one_leader", "A group with a leader has exactly one",
     [](const NodeKind& kind) { return kind.leadership != nullptr; }},
    {"finished_work", "Accepted work gets finished",
     [](const NodeKind& kind) { return kind.consumer || is_broker(kind) || has_steps(kind); }},
    {"effect_once", "An effect happens once",
     [](const NodeKind& kind) { return kind.store || kind.consumer || is_broker(kind); }},
    {"job_runs", "A job runs when it is due", [](const NodeKind& kind) { return kind.runs_jobs; }},
}};

}  // namespace

std::string_view promise_name(Promise promise) { return kPromiseRows.at(static_cast<std::size_t>(promise)).name; }

std::string_view promise_text(Promise promise) { return kPromiseRows.at(static_cast<std::size_t>(promise)).text; }

std::vector<Promise> promises_of(const NodeKind& kind) {
  std::vector<Promise> promises;
  for (std::size_t i = 0; i < kPromiseRows.size(); ++i)
    if (kPromiseRows[i].is_made_by(kind)) promises.push_back(static_cast<Promise>(i));
  return promises;
}

}  // namespace orrery
