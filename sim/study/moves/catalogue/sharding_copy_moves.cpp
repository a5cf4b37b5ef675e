// The move that keeps a migration between shards from starving the requests.
#include <algorithm>
#include <bit>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "study/moves/draft.h"

namespace orrery::moves {

namespace {

std::vector<Change> copy_throttling_changes(const Site& site) {
  constexpr Duration kSlice = Duration::milliseconds(10);
  const ParameterValues& values = site.group.values;
  if (!values.has("copy.batch")) return {};
  // A batch occupies a worker for at most one slice, and the requests then get two.
  Bytes batch = Bytes{256} * 1024;
  if (values.has("copy.speed"))
    batch = static_cast<Bytes>(
        std::clamp(values.number("copy.speed") * kSlice.seconds(), 1024.0, static_cast<double>(batch)));
  const std::uint64_t kibibytes = std::bit_floor(static_cast<std::uint64_t>(batch / 1024));
  Draft draft(site);
  if (batch < values.size("copy.batch")) {
    draft.set(site.group, "copy.batch", fmt::format("{}KiB", kibibytes));
    draft.mention(fmt::format("batches of {} KiB", kibibytes));
  }
  if (values.duration("copy.pause") < 2 * kSlice) {
    draft.set(site.group, "copy.pause", duration_text(2 * kSlice));
    draft.mention("pauses of " + time_text(2 * kSlice));
  }
  return draft.offer("a throttled copy");
}

}  // namespace

std::vector<Move> shard_copy_moves() {
  return {{.id = "copy-throttling",
           .name = "Throttled migration",
           .purpose = "Move data gently",
           .place = Move::Place::group,
           .signs = {Sign::moving},
           .needs = "shards that copy in large batches or without pauses",
           .drawback = "the data takes longer to move",
           .lesson = "sharding/gently",
           .changes = copy_throttling_changes}};
}

}  // namespace orrery::moves
