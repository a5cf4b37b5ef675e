// The moves that keep a backfill from starving the requests and the standbys.
#include "patterns/strangler_fig/systems.h"
#include "study/moves/draft.h"

namespace orrery::moves {

namespace {

std::vector<Change> backfill_throttling_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has("backfill.batch")) return {};
  Draft draft(site);
  if (values.size("backfill.batch") > Bytes{64} * 1024) {
    draft.set(site.group, "backfill.batch", "64KiB");
    draft.mention("batches of 64 KiB");
  }
  if (values.duration("backfill.pause") < Duration::milliseconds(20)) {
    draft.set(site.group, "backfill.pause", "20ms");
    draft.mention("pauses of 20 ms");
  }
  return draft.offer("a throttled backfill");
}

std::vector<Change> backfill_pacing_changes(const Site& site) {
  const ParameterValues& values = site.group.values;
  if (!values.has("backfill.batch") || values.has("backfill.max_lag")) return {};
  if (!strangler::pacing_misfit(strangler::systems_behind(values)).empty()) return {};
  Draft draft(site);
  draft.set(site.group, "backfill.max_lag", "100ms");
  draft.mention("a lag limit of 100 ms");
  return draft.offer("a backfill paced by the standbys");
}

}  // namespace

std::vector<Move> backfill_moves() {
  return {{.id = "backfill-throttling",
           .name = "Throttled backfill",
           .purpose = "Copy old data gently",
           .place = Move::Place::group,
           .signs = {Sign::moving},
           .needs = "a change capture that copies in large batches or without pauses",
           .drawback = "the cutover comes later",
           .lesson = "lessons/strangler-fig",
           .changes = backfill_throttling_changes},
          {.id = "backfill-pacing",
           .name = "Paced backfill",
           .purpose = "Let the standbys keep up",
           .place = Move::Place::group,
           .signs = {Sign::moving},
           .needs = "a change capture that copies a data_size into a database with standbys",
           .drawback = "the cutover comes later, and waits for every standby",
           .lesson = "lessons/strangler-fig",
           .changes = backfill_pacing_changes}};
}

}  // namespace orrery::moves
