#include "models/scene_pace.h"

#include <algorithm>
#include <cstdint>

namespace orrery::gui {

namespace {

// The distinct instants after `from`, up to and including `to`.
std::vector<Instant> paceEdges(Instant from, Instant to, std::vector<Instant> edges) {
  std::erase_if(edges, [&](Instant edge) { return edge <= from || edge >= to; });
  edges.push_back(to);
  std::ranges::sort(edges);
  edges.erase(std::unique(edges.begin(), edges.end()), edges.end());
  return edges;
}

}  // namespace

double ScenePace::plainSeconds(Duration span) { return std::clamp(span.seconds(), kLeastSeconds, kMostSeconds); }

ScenePace ScenePace::uniform(Instant from, Instant to, double seconds) {
  ScenePace pace(from);
  pace.add(from < to ? seconds : 0, to);
  return pace;
}

ScenePace ScenePace::byChanges(Instant from, Instant to, std::span<const Instant> changes) {
  if (from >= to) return ScenePace(to);
  constexpr double kSecondsPerChange = 0.7;
  const std::vector<Instant> edges = paceEdges(from, to, {changes.begin(), changes.end()});
  const auto count = static_cast<double>(edges.size());
  const double total = std::clamp(kSecondsPerChange * count, plainSeconds(to - from), kMostSeconds);
  ScenePace pace(from);
  for (const Instant edge : edges) {
    const double share = (edge - pace.points_.back().second).seconds() / (to - from).seconds();
    pace.add(total * (share + 1 / count) / 2, edge);
  }
  return pace;
}

ScenePace ScenePace::bySlowMotion(Instant from, Instant to, std::span<const view::PacedStretch> stretches) {
  if (from >= to) return ScenePace(to);
  constexpr view::Rate kRealTime = 1'000'000;
  std::vector<Instant> all;
  for (const view::PacedStretch& stretch : stretches) all.insert(all.end(), {stretch.from, stretch.to});
  struct Piece {
    Instant to;
    double seconds;
    bool isSlow;
  };
  std::vector<Piece> pieces;
  double slow = 0, plain = 0;
  for (const Instant edge : paceEdges(from, to, std::move(all))) {
    const Instant begin = pieces.empty() ? from : pieces.back().to;
    view::Rate rate = kRealTime;
    for (const view::PacedStretch& stretch : stretches)
      if (stretch.from <= begin && edge <= stretch.to) rate = std::min(rate, stretch.rate);
    pieces.push_back({edge, (edge - begin).seconds() * kRealTime / static_cast<double>(rate), rate < kRealTime});
    (rate < kRealTime ? slow : plain) += pieces.back().seconds;
  }
  if (slow == 0) return uniform(from, to, plainSeconds(to - from));
  const double slowWanted = std::min(slow, kMostSeconds), plainWanted = std::min(plain, kLeastSeconds);
  const double factor = std::max(1.0, kLeastSeconds / (slowWanted + plainWanted));
  ScenePace pace(from);
  for (const Piece& piece : pieces)
    pace.add(piece.seconds * factor * (piece.isSlow ? slowWanted / slow : plainWanted / plain), piece.to);
  return pace;
}

Instant ScenePace::at(double seconds) const {
  const auto after = std::ranges::upper_bound(points_, std::max(seconds, 0.0), {}, &std::pair<double, Instant>::first);
  if (after == points_.end()) return points_.back().second;
  const auto& [start, from] = *std::prev(after);
  const double share = (seconds - start) / (after->first - start);
  return from + Duration::nanoseconds(
                    static_cast<std::int64_t>(share * static_cast<double>((after->second - from).nanoseconds())));
}

}  // namespace orrery::gui
