// The table of moves: one function for each file `*moves.cpp` beside a pattern or a service.
#include "study/moves/catalogue.h"

namespace orrery::moves {

std::vector<Move> circuit_breaker_moves();
std::vector<Move> endpoint_moves();
std::vector<Move> call_moves();
std::vector<Move> server_moves();
std::vector<Move> database_moves();
std::vector<Move> zone_moves();
std::vector<Move> replica_moves();
std::vector<Move> data_moves();
std::vector<Move> shard_copy_moves();
std::vector<Move> backfill_moves();
std::vector<Move> ambassador_moves();
std::vector<Move> cache_moves();
std::vector<Move> read_model_moves();
std::vector<Move> shard_moves();
std::vector<Move> topic_moves();
std::vector<Move> election_moves();
std::vector<Move> outbox_moves();
std::vector<Move> canary_moves();
std::vector<Move> lifecycle_moves();
std::vector<Move> resource_moves();
std::vector<Move> capacity_moves();

std::span<const Move> catalogue() {
  static const std::vector<Move> all = [] {
    const std::vector<std::vector<Move>> files = {circuit_breaker_moves(), endpoint_moves(),   call_moves(),
                                                  server_moves(),          database_moves(),   zone_moves(),
                                                  replica_moves(),         data_moves(),       shard_copy_moves(),
                                                  backfill_moves(),        ambassador_moves(), cache_moves(),
                                                  read_model_moves(),      shard_moves(),      topic_moves(),
                                                  election_moves(),        outbox_moves(),     canary_moves(),
                                                  lifecycle_moves(),       resource_moves(),   capacity_moves()};
    std::vector<Move> joined;
    for (const std::vector<Move>& file : files) joined.insert(joined.end(), file.begin(), file.end());
    return joined;
  }();
  return all;
}

}  // namespace orrery::moves
