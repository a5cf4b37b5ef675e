// The enclosed region is a set of cells in a grid. Shortest paths join the inside rectangles to a tree. The tree then
// grows by cells that do not change its topology ("simple points"), so it never gets a hole and has one outline.
#include "view/scene/enclosure.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <queue>
#include <set>
#include <tuple>

namespace orrery::scene {

namespace {

// From the line to a rectangle.
constexpr double kEnclosureMarginMin = 2, kEnclosureMargin = 4;

// The edges of the cells along one axis: at each rectangle's margins, and at regular steps.
std::vector<double> cell_edges(const Enclosure& enclosure, double Rect::* start, double Rect::* length) {
  constexpr double kStep = 8;
  const double first = enclosure.bounds.*start, last = first + enclosure.bounds.*length;
  std::set<double> edges{first, first + 1, last - 1, last};
  const auto add = [&](double at) { edges.insert(std::clamp(std::round(at), first + 1, last - 1)); };
  for (int step = 1; first + step * kStep < last; ++step) add(first + step * kStep);
  for (const auto* areas : {&enclosure.inside, &enclosure.outside, &enclosure.preferred, &enclosure.avoided})
    for (const Rect& area : *areas)
      for (const double margin : {kEnclosureMarginMin, kEnclosureMargin}) {
        add(area.*start - margin);
        add(area.*start + area.*length + margin);
      }
  return {edges.begin(), edges.end()};
}

Polyline with_round_corners(const Polyline& corners) {
  constexpr double kRadius = 8;
  Polyline line;
  for (std::size_t i = 0; i < corners.size(); ++i) {
    const Vec2 at = corners[i], back = corners[(i + corners.size() - 1) % corners.size()] - at,
               ahead = corners[(i + 1) % corners.size()] - at;
    const double radius = std::min({kRadius, norm(back) / 2, norm(ahead) / 2});
    for (const double t : {0.0, 0.25, 0.5, 0.75, 1.0})
      line.push_back(at + back * (radius / norm(back) * (1 - t) * (1 - t)) + ahead * (radius / norm(ahead) * t * t));
  }
  line.push_back(line.front());
  line.erase(std::unique(line.begin(), line.end()), line.end());
  return line;
}

class EnclosedRegion {
 public:
  explicit EnclosedRegion(const Enclosure& enclosure)
      : xs_(cell_edges(enclosure, &Rect::x, &Rect::width)),
        ys_(cell_edges(enclosure, &Rect::y, &Rect::height)),
        columns_(std::ssize(xs_) - 1),
        steps_{1, columns_, -1, -columns_},
        cells_(columns_ * (std::ssize(ys_) - 1), Use::forbidden) {
    const auto paint = [&](const std::vector<Rect>& areas, double margin, Use use) {
      for (const Rect& area : areas)
        for (const Cell cell : cells_in(area.grown(margin))) cells_[cell] = use;
    };
    paint({enclosure.bounds}, 0, Use::free);
    paint(enclosure.outside, 3 * kEnclosureMargin, Use::narrow);
    paint(enclosure.avoided, kEnclosureMargin, Use::avoided);
    paint(enclosure.preferred, kEnclosureMargin, Use::preferred);
    paint(enclosure.inside, kEnclosureMargin, Use::preferred);
    paint(enclosure.outside, kEnclosureMargin, Use::avoided);
    paint(enclosure.inside, kEnclosureMarginMin, Use::required);
    paint(enclosure.outside, kEnclosureMarginMin, Use::forbidden);
    for (const Cell step : {Cell{1}, columns_}) prefer_gaps(step);
    for (Cell cell = 0; cell < std::ssize(cells_); ++cell)
      while (cells_[cell] == Use::required)
        if (!join_nearest()) take(cell);
    grow();
  }

  std::vector<Polyline> outlines() const {
    std::vector<Polyline> lines;
    std::set<Cell> traced;
    for (Cell cell = 0; cell < std::ssize(cells_); ++cell)
      if (has(cell) && !has(cell - columns_) && !traced.contains(cell))
        lines.push_back(with_round_corners(trace(cell, traced)));
    return lines;
  }

 private:
  using Cell = std::ptrdiff_t;
  enum class Use : std::uint8_t { forbidden, avoided, narrow, free, preferred, required, taken };

  bool has(Cell cell) const { return cells_[cell] == Use::taken; }
  bool is_spare(Cell cell) const { return cells_[cell] == Use::free || cells_[cell] == Use::narrow; }
  bool touches(Cell cell, Use use) const {
    return std::ranges::any_of(steps_, [&](Cell step) { return cells_[cell + step] == use; });
  }
  Rect area_of(Cell cell) const {
    const Cell column = cell % columns_, row = cell / columns_;
    return {xs_[column], ys_[row], xs_[column + 1] - xs_[column], ys_[row + 1] - ys_[row]};
  }

  // It omits the cells at the border. They stay forbidden, so all others have eight neighbours.
  std::vector<Cell> cells_in(const Rect& area) const {
    const auto edge = [](const std::vector<double>& edges, double at) {
      return std::lower_bound(edges.begin() + 1, edges.end() - 2, std::round(at)) - edges.begin();
    };
    const Cell left = edge(xs_, area.x), right = edge(xs_, area.right()), bottom = edge(ys_, area.bottom());
    std::vector<Cell> found;
    for (Cell row = edge(ys_, area.y); row < bottom; ++row)
      for (Cell column = left; column < right; ++column) found.push_back(row * columns_ + column);
    return found;
  }

  // The room between two inside rectangles that face each other.
  void prefer_gaps(Cell step) {
    for (Cell cell = 0; cell < std::ssize(cells_); ++cell) {
      if (cells_[cell] < Use::preferred) continue;
      Cell end = cell + step;
      while (is_spare(end)) end += step;
      if (cells_[end] < Use::preferred) continue;
      for (Cell between = cell + step; between < end; between += step) cells_[between] = Use::preferred;
    }
  }

  // The cell borders the region along one stretch, so taking it closes no loop.
  bool is_simple(Cell cell) const {
    int stretches = 0;
    for (std::size_t side = 0; side < 4; ++side) {
      const Cell step = steps_[side], next = steps_[(side + 1) % 4];
      if (has(cell + step) && !(has(cell + step + next) && has(cell + next))) ++stretches;
    }
    return stretches == 1;
  }

  // Also takes each inside rectangle that the cell touches.
  void take(Cell first) {
    cells_[first] = Use::taken;
    for (std::queue<Cell> open({first}); !open.empty(); open.pop())
      for (const Cell step : steps_)
        if (const Cell next = open.front() + step; cells_[next] == Use::required) {
          cells_[next] = Use::taken;
          open.push(next);
        }
  }

  double cost_of(Cell cell, Cell step) const {
    const Use use = cells_[cell];
    return (std::abs(step) == 1 ? area_of(cell).width : area_of(cell).height) * (use == Use::avoided  ? 24
                                                                                 : use == Use::narrow ? 6
                                                                                 : use == Use::free   ? 3
                                                                                                      : 1);
  }

  // Dijkstra's search from the region to another inside rectangle. Returns false if none can be reached.
  bool join_nearest() {
    constexpr double kTurnCost = 60, kHalfWidth = 8;
    using Entry = std::tuple<double, Cell, Cell>;  // the cost, a cell, and the step that led to it
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open;
    for (Cell cell = 0; cell < std::ssize(cells_); ++cell) {
      if (cells_[cell] == Use::forbidden || has(cell) || !is_simple(cell)) continue;
      for (const Cell step : steps_)
        if (has(cell - step)) open.emplace(cost_of(cell, step), cell, step);
    }
    std::vector<Cell> entered_by(cells_.size());
    while (!open.empty()) {
      const auto [cost, cell, last_step] = open.top();
      open.pop();
      if (entered_by[cell] != 0) continue;
      entered_by[cell] = last_step;
      if (touches(cell, Use::required)) {
        for (Cell at = cell; !has(at); at -= entered_by[at]) {
          if (cells_[at] != Use::preferred) corridors_.push_back(area_of(at).grown(kHalfWidth));
          take(at);
        }
        return true;
      }
      for (const Cell step : steps_)
        if (const Cell next = cell + step;
            cells_[next] != Use::forbidden && entered_by[next] == 0 && !has(next) && !touches(next, Use::taken))
          open.emplace(cost + cost_of(next, step) + (step == last_step ? 0 : kTurnCost), next, step);
    }
    return false;
  }

  void grow() {
    for (const Rect& corridor : corridors_)
      for (const Cell cell : cells_in(corridor))
        if (is_spare(cell)) cells_[cell] = Use::preferred;
    std::queue<Cell> open;
    for (Cell cell = 0; cell < std::ssize(cells_); ++cell)
      if (has(cell)) open.push(cell);
    for (; !open.empty(); open.pop())
      for (std::size_t side = 0; side < 4; ++side)
        for (const Cell aside : {Cell{0}, steps_[(side + 1) % 4]})
          if (const Cell next = open.front() + steps_[side] + aside;
              cells_[next] == Use::preferred && is_simple(next)) {
            cells_[next] = Use::taken;
            open.push(next);
          }
  }

  // The corners of the outline, clockwise from the top of a cell. `traced` gets each cell whose top it passes.
  Polyline trace(Cell first, std::set<Cell>& traced) const {
    Polyline corners;
    Cell cell = first;
    for (std::size_t heading = 0; heading != 0 || traced.insert(cell).second;) {
      const std::size_t left = (heading + 3) % 4;
      const Rect area = area_of(cell);
      const Vec2 corner{heading < 2 ? area.right() : area.x, left < 2 ? area.bottom() : area.y};
      const Cell ahead = cell + steps_[heading];
      if (!has(ahead)) {
        corners.push_back(corner);
        heading = (heading + 1) % 4;
      } else if (has(ahead + steps_[left])) {
        corners.push_back(corner);
        cell = ahead + steps_[left];
        heading = left;
      } else {
        cell = ahead;
      }
    }
    return corners;
  }

  std::vector<double> xs_, ys_;
  Cell columns_;
  std::array<Cell, 4> steps_;  // right, down, left, up
  std::vector<Use> cells_;
  std::vector<Rect> corridors_;  // around the paths, so that they are visible
};

}  // namespace

std::vector<Polyline> outlines_of(const Enclosure& enclosure) {
  ORRERY_CHECK(std::min(enclosure.bounds.width, enclosure.bounds.height) > 2, "an enclosure to have room");
  return EnclosedRegion(enclosure).outlines();
}

}  // namespace orrery::scene
