// What a Redis node without an append-only file keeps through a restart, after serverCron of Redis 7.0. The shard's log
// is still written, because it numbers the replication stream, but a restart replaces its data by the latest snapshot.
#include <algorithm>
#include <sstream>

#include "base/core/value_text.h"
#include "parts/data/machines.h"
#include "patterns/sharding/redis/redis_shard.h"

namespace orrery {

using namespace sharding;

namespace {
constexpr Name kDump{"dump_rdb"};
}  // namespace

std::optional<std::vector<SavePoint>> sharding::read_save_points(const ParameterValues& values) {
  std::vector<SavePoint> points;
  if (values.word("persistence") != "snapshots" || values.text("save_points") == "none") return points;
  std::istringstream words{std::string(values.text("save_points"))};
  for (std::string seconds, changes; words >> seconds; changes.clear()) {
    words >> changes;
    const SavePoint point{read_integer(seconds).value_or(0), read_integer(changes).value_or(-1)};
    if (point.seconds < 1 || point.changes < 0) return std::nullopt;
    points.push_back(point);
  }
  return points;
}

void RedisShard::save(Context& ctx, Bytes size) {
  ctx.storage().write(kDump, FullSync{offset(ctx), data_.part().state, kDefaultWireSize}, kDefaultWireSize + size);
  disk_.wrote();
  disk_.begin_sync(ctx);
  saved_at_ = ctx.clock();
  unsaved_ = 0;
}

void RedisShard::save_if_due(Context& ctx) {
  const std::int64_t seconds = (ctx.clock() - saved_at_) / Duration::seconds(1);
  const auto is_due = [&](const SavePoint& point) { return seconds > point.seconds && unsaved_ >= point.changes; };
  if (std::ranges::any_of(save_points_, is_due)) save(ctx, data_size());
}

void RedisShard::load_snapshot(Context& ctx) {
  const auto* saved = ctx.storage().read<FullSync>(kDump);
  replace_data(ctx, saved != nullptr
                        ? FullSync(*saved)
                        : FullSync{0, Data(make_machine(data_settings_, 0)).part().state, kDefaultWireSize});
  unsaved_ = 0;
}

}  // namespace orrery
