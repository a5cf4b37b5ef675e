// The table of the patterns' additions to the stage and the inspector.
#include "presentation/pattern_hooks.h"

#include "presentation/patterns/ballots.h"
#include "presentation/patterns/sharding/key_space.h"
#include "presentation/patterns/route_shares.h"

namespace orrery::gui {

namespace {

class ShardMoves final : public LinkDecorator {
 public:
  explicit ShardMoves(const run_file::RunFile& file) : keys_(file) {}
  void refresh() override { keys_.update(); }
  std::vector<DataMove> movesAt(Instant time) const override {
    std::vector<DataMove> moves;
    for (const auto& [from, to] : keys_.movesAt(time)) moves.push_back({from, to, keys_.placeInGroup(from)});
    return moves;
  }

 private:
  KeySpace keys_;
};

}  // namespace

std::vector<std::unique_ptr<NodeDecorator>> nodeDecorators(const run_file::RunFile& file) {
  std::vector<std::unique_ptr<NodeDecorator>> all;
  all.push_back(std::make_unique<BallotReader>(file));
  return all;
}

std::vector<std::unique_ptr<LinkDecorator>> linkDecorators(const run_file::RunFile& file) {
  std::vector<std::unique_ptr<LinkDecorator>> all;
  all.push_back(std::make_unique<RouteShares>(file));
  all.push_back(std::make_unique<ShardMoves>(file));
  return all;
}

}  // namespace orrery::gui
