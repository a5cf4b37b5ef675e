// The move that keeps a backfill from starving the requests.
#include "moves/draft.h"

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
           .changes = backfill_throttling_changes}};
}

}  // namespace orrery::moves
