// How the routes of a migration went: where each stood, how its requests were shared, how answers compared, and how
// much of the data both systems had alike.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "patterns/strangler_fig/both_sides.h"
#include "patterns/strangler_fig/guards.h"
#include "patterns/strangler_fig/route_counts.h"
#include "view/patterns/diagrams/timeline.h"
#include "view/record_feed.h"

namespace orrery::view {

struct RoutePiece {
  Instant from, to;  // Instant::max(): still so
  strangler::Step step;
  RecordId event{};  // of the first facade that went by it; 0: it was so from the start
  bool isRollback = false;
  strangler::Reason reason = {};  // of a rollback

  std::string_view reasonText() const;  // may be empty
};

using strangler::RouteCounts;

// Since the start of the run.
struct RouteTotals {
  Instant time = {};
  RouteCounts counts = {};

  // A longer gap between two requests is no chance.
  Duration silence() const {
    return std::max(Duration::seconds(1), 10 * time.since_start() / std::max<std::int64_t>(1, counts.requests()));
  }
};

struct RouteData {
  Instant since = {};
  double copied = 0;            // of what the old system had at first
  std::uint32_t differing = 0;  // entities
};

struct RouteLane {
  NodeId service = kNoNode;  // the first instance of its new service
  std::string name;          // that group
  std::vector<RoutePiece> pieces;
  picture::diagrams::Timeline<RouteTotals> totals;
  std::vector<RouteData> data;  // at each change; empty where nobody keeps both sides alike
  Duration settling;            // a shorter difference is a write on its way, and does not count
  std::map<NodeId, picture::diagrams::Timeline<strangler::Step>> adopted;  // by facade
  picture::diagrams::Timeline<Record> checks;                              // the controller's step_judged

  picture::diagrams::Tally halfWritten, tooLargeToCopy;

  RouteData dataAt(Instant time) const;
  const RoutePiece& pieceAt(Instant time) const;
  std::span<const RoutePiece> piecesUntil(RecordId now) const;
  RouteCounts between(Instant from, Instant before) const;
  // Since the stage began, as the migration controller counts.
  RouteCounts inStage(RecordId now) const;
};

// Refers to the file, which must outlive it. Read in pieces, so that a long run freezes nothing.
class RouteHistory {
 public:
  // `steps` reads only the few events that the pieces of the lanes need, without the reasons of rollbacks.
  enum class Detail : std::uint8_t { everything, steps };
  // Of the n-th group of facades.
  explicit RouteHistory(const run_file::RunFile& file, std::size_t facade = 0, Detail detail = Detail::everything);

  // At most so many events of a kind; true where there are more.
  bool readOn(std::size_t count);
  // In the order of the facade's calls.
  const std::vector<RouteLane>& lanes() const { return lanes_; }
  // Of the last second of the stage, or of as much more as it takes to measure a share. Empty if requests have stopped.
  RouteCounts recent(const RouteLane& lane, RecordId now, Instant time) const;
  // When no facade ran. The last may end at Instant::max().
  const std::vector<std::pair<Instant, Instant>>& outages() const { return outages_; }
  static constexpr std::uint32_t kEnough = 20;  // requests, to measure a share
  // How long one of the equal parts is.
  Duration bucket() const { return bucket_; }
  static constexpr std::int64_t kBuckets = 1000;
  std::size_t bucketOf(Instant time) const {
    return static_cast<std::size_t>(std::min(time.since_start() / bucket_, kBuckets));
  }

 private:
  // The data of a route as they are now.
  struct Data {
    double copied = 0;
    bool isRetired = false;
    std::set<std::int64_t> differing;  // entities
  };
  void add(const Record& record);
  void followFacade(const Record& record);
  void setRoute(std::size_t route, const Record& record);
  // Of an event that changes data, or how they are compared.
  std::optional<std::size_t> routeOfData(const Record& record, const std::optional<Commit>& write) const;
  void followData(const Record& record);
  void compare(std::int64_t entity);
  void keepData(std::size_t route, Instant now);

  const run_file::RunFile& file_;
  Duration bucket_;
  std::optional<picture::RecordFeed> feed_;
  std::set<NodeId> stopped_;  // facades
  std::vector<std::pair<Instant, Instant>> outages_;
  std::map<std::size_t, strangler::Reason> reasons_;  // by route: of a rollback that no facade has adopted yet
  std::vector<RouteLane> lanes_;
  std::vector<std::int64_t> epochs_;                // by route: the latest
  std::vector<std::optional<std::size_t>> laneOf_;  // by node: that of its service
  std::vector<bool> areFacades_;                    // by node
  std::set<NodeId> captures_;                       // those that the facade names
  std::unique_ptr<strangler::BothSides> sides_;     // where data are kept alike
  WritesWithOrigin writes_;
  std::vector<Data> data_;                          // by route
};

}  // namespace orrery::view
