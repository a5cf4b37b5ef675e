#include "view/scene/grid_arrangement.h"

#include <algorithm>
#include <cmath>
#include <random>

namespace orrery::scene {

namespace {

constexpr double kRowGap = 22;  // room for a lane of the router
constexpr double kCellsPerBox = 1.25;

// Simulated annealing over the cell of each box.
class GridAnnealer {
 public:
  struct Cell {
    int column, row;
  };

  GridAnnealer(std::size_t count, const std::vector<GroupLink>& links, int columns, int rows)
      : links_(links), links_of_(static_cast<std::size_t>(columns) * rows) {
    // Each free cell holds a box without links.
    for (int cell = 0; cell < columns * rows; ++cell) cells_.push_back({cell / rows, cell % rows});
    is_origin_.assign(count, true);
    is_origin_.resize(cells_.size());
    for (const GroupLink& link : links) {
      links_of_[link.from].push_back(&link);
      links_of_[link.to].push_back(&link);
      is_origin_[link.to] = false;
    }
  }

  // Crossings are costly to count, and short lines avoid most of them, so they count only at the end.
  std::vector<Cell> run() {
    constexpr std::size_t kLinkVisitsMax = 8'000'000;
    const std::size_t count = cells_.size(), per_swap = 1 + 8 * links_.size() / count;
    anneal(std::min(40 * count * count, kLinkVisitsMax / per_swap), 12);
    counts_crossings_ = true;
    anneal(std::min(4 * count * count, kLinkVisitsMax / per_swap / (1 + links_.size())), 2);
    return cells_;
  }

 private:
  void anneal(std::size_t steps, double tolerance) {
    for (std::size_t step = 0; step < steps; ++step) {
      const std::size_t one = random_() % cells_.size(), other = random_() % cells_.size();
      const double before = cost_of(one, kNoBox) + cost_of(other, one);
      std::swap(cells_[one], cells_[other]);
      const double left = 1 - static_cast<double>(step) / static_cast<double>(steps);
      const double allowed = tolerance * left * static_cast<double>(random_() % 100) / 100;
      if (cost_of(one, kNoBox) + cost_of(other, one) > before + allowed) std::swap(cells_[one], cells_[other]);
    }
  }

  // Without its link to `counted`.
  double cost_of(std::size_t box, std::size_t counted) const {
    double cost = is_origin_[box] ? 0.6 * cells_[box].column : 0;
    for (const GroupLink* link : links_of_[box])
      if (link->from != counted && link->to != counted)
        cost += cost_of_line(cells_[link->from], cells_[link->to]) + (counts_crossings_ ? crossings_of(*link) : 0);
    return cost;
  }

  // The best line leads to the next column. One that skips a column or a row must go around cards.
  static double cost_of_line(Cell from, Cell to) {
    const int advance = to.column - from.column, rise = std::abs(to.row - from.row);
    if (advance == 0) return rise == 1 ? 1.5 : 2.5 + rise;
    return (advance < 0 ? 3 : 0) + (std::abs(advance) > 1 ? 1.5 * std::abs(advance) : 0) + 0.7 * rise;
  }

  bool divides(const GroupLink& line, const GroupLink& other) const {
    const Cell from = cells_[line.from], to = cells_[line.to];
    const auto side = [&](Cell at) {
      return (to.column - from.column) * (at.row - from.row) - (to.row - from.row) * (at.column - from.column);
    };
    return side(cells_[other.from]) * side(cells_[other.to]) < 0;
  }

  int crossings_of(const GroupLink& link) const {
    int count = 0;
    for (const GroupLink& other : links_) count += divides(link, other) && divides(other, link) ? 1 : 0;
    return count;
  }

  static constexpr std::size_t kNoBox = SIZE_MAX;
  const std::vector<GroupLink>& links_;
  std::vector<std::vector<const GroupLink*>> links_of_;  // by box, as are the next two
  std::vector<Cell> cells_;
  std::vector<bool> is_origin_;
  bool counts_crossings_ = false;
  std::minstd_rand random_;  // the standard fixes its sequence
};

// Where each column or row begins. An empty one takes no room.
std::vector<double> grid_offsets(const std::vector<double>& extents, double gap) {
  std::vector<double> offsets{0};
  for (const double extent : extents) offsets.push_back(offsets.back() + (extent > 0 ? extent + gap : 0));
  return offsets;
}

}  // namespace

Arrangement arrange_on_grid(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, double aspect,
                            double gap) {
  ORRERY_CHECK(!boxes.empty() && aspect > 0, "boxes to arrange");
  Vec2 total;
  for (const Box& box : boxes) total = total + box.size + Vec2{gap, kRowGap};
  const double wanted = kCellsPerBox * static_cast<double>(boxes.size());
  const int columns = std::max(1, static_cast<int>(std::lround(std::sqrt(wanted * aspect * total.y / total.x))));
  const int rows = static_cast<int>(std::ceil(wanted / columns));
  const std::vector<GridAnnealer::Cell> cells = GridAnnealer(boxes.size(), links, columns, rows).run();

  std::vector<double> widths(columns), heights(rows);
  for (std::size_t box = 0; box < boxes.size(); ++box) {
    widths[cells[box].column] = std::max(widths[cells[box].column], boxes[box].size.x);
    heights[cells[box].row] = std::max(heights[cells[box].row], boxes[box].size.y);
  }
  const std::vector<double> lefts = grid_offsets(widths, gap), tops = grid_offsets(heights, kRowGap);
  Arrangement grid{.fits = true};
  for (std::size_t box = 0; box < boxes.size(); ++box) {
    const auto [column, row] = cells[box];
    const Vec2 size = boxes[box].size;
    grid.areas.push_back(
        {lefts[column] + (widths[column] - size.x) / 2, tops[row] + (heights[row] - size.y) / 2, size.x, size.y});
  }
  return grid;
}

}  // namespace orrery::scene
