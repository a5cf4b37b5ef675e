// The table of the patterns' additions to the stage and the inspector.
#include "models/pattern_hooks.h"

#include "patterns/ballots.h"
#include "patterns/key_space.h"
#include "patterns/log_on_disk.h"
#include "patterns/route_shares.h"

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

std::vector<StateRow> diskRows(const Moment& moment, NodeId node, RecordId covered) {
  return logOnDisk(moment, node, covered);
}

}  // namespace orrery::gui
