#include "view/scene/arrangement.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <random>

namespace orrery::scene {

namespace {

constexpr int kLevels = 13;  // the heights at which a box can wish to stand

// The length of the longest path of data to each box. A box without data stands with one that it is linked to.
std::vector<int> layers_of(std::size_t count, const std::vector<GroupLink>& links) {
  std::vector<int> layers(count);
  std::vector<bool> has_data(count), is_on_path(count);
  const auto descend = [&](const auto& self, std::size_t box) -> void {
    is_on_path[box] = true;
    for (const GroupLink& link : links) {
      if (link.from != box || !link.carries_data) continue;
      has_data[box] = has_data[link.to] = true;
      if (is_on_path[link.to] || layers[link.to] > layers[box] || layers[box] >= static_cast<int>(count)) continue;
      layers[link.to] = layers[box] + 1;
      self(self, link.to);
    }
    is_on_path[box] = false;
  };
  for (std::size_t box = 0; box < count; ++box)
    if (layers[box] == 0) descend(descend, box);
  for (const GroupLink& link : links) {
    if (!has_data[link.from])
      layers[link.from] = layers[link.to];
    else if (!has_data[link.to])
      layers[link.to] = layers[link.from];
    has_data[link.from] = has_data[link.to] = true;
  }
  return layers;
}

struct Segment {
  Vec2 from, to;
  bool divides(Vec2 a, Vec2 b) const { return cross(to - from, a - from) * cross(to - from, b - from) < 0; }
  bool crosses(const Segment& other) const { return divides(other.from, other.to) && other.divides(from, to); }
  bool meets(const Rect& box) const {
    if ((from.x <= box.x && to.x <= box.x) || (from.x >= box.right() && to.x >= box.right())) return false;
    return crosses({{box.x, box.y - 8}, {box.right(), box.bottom() + 8}}) ||
           crosses({{box.x, box.bottom() + 8}, {box.right(), box.y - 8}});
  }
};

// Simulated annealing over the column and the wished height of each box.
class Annealer {
 public:
  Annealer(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, Vec2 room, double gap)
      : links_(links), room_(room), gap_(gap), order_(boxes.size()), segments_(links.size()) {
    std::iota(order_.begin(), order_.end(), 0);
    double widths = 0;
    for (const Box& box : boxes) {
      if (!box.zone.empty()) zones_[box.zone].push_back(present_.areas.size());
      present_.areas.push_back({0, 0, box.size.x, box.size.y});
      widths += box.size.x + gap;
    }
    const int fitting = std::max(1, static_cast<int>((room.x + gap) / widths * static_cast<double>(boxes.size())));
    columns_ = fitting + 2;
    is_origin_.resize(boxes.size());
    for (const GroupLink& link : links)
      if (link.carries_data) is_origin_[link.from] = true;
    for (const GroupLink& link : links)
      if (link.carries_data) is_origin_[link.to] = false;
    const std::vector<int> layers = layers_of(boxes.size(), links);
    // A path that is much longer than a row returns in a second one.
    is_folded_ = fitting >= 5 && std::ranges::max(layers) >= fitting + 2;
    for (const int layer : layers) {
      const int turn = layer / fitting, along = layer % fitting;
      turns_.push_back(is_folded_ ? turn : 0);
      cells_.push_back({1 + (turn % 2 == 0 ? along : fitting - 1 - along),
                        std::min(kLevels - 1, is_folded_ ? 3 + 7 * turn : kLevels / 2 + 3 * turn)});
    }
  }

  Arrangement run(unsigned seed) {
    random_.seed(seed);
    double cost = evaluate(), least = cost;
    Arrangement best = present_;
    const std::size_t count = cells_.size(), work = (count + links_.size()) * (count + links_.size());
    const std::size_t steps = std::min(600 + 40 * count * count, 20'000'000 / work);
    for (std::size_t step = 0; step < steps; ++step) {
      const std::vector<Cell> before = cells_;
      change();
      const double left = 1 - static_cast<double>(step) / static_cast<double>(steps), tried = evaluate();
      if (tried > cost + 5 * std::pow(left, 5) * random_below(100) / 100) {
        cells_ = before;
        continue;
      }
      cost = tried;
      if (cost >= least) continue;
      least = cost;
      best = present_;
    }
    return best;
  }

 private:
  struct Cell {
    int column, level;
  };

  int random_below(std::size_t bound) { return static_cast<int>(random_() % bound); }

  void change() {
    Cell &one = cells_[random_below(cells_.size())], &other = cells_[random_below(cells_.size())];
    switch (random_below(6)) {
      case 0: std::swap(one, other); break;
      case 1: one = {random_below(columns_), random_below(kLevels)}; break;
      case 2: one = {other.column + random_below(3) - 1, other.level}; break;
      case 3: {
        const int from = one.level, to = random_below(kLevels);
        for (Cell& cell : cells_)
          if (cell.level == from) cell.level = to;
        break;
      }
      default: one.level = random_below(kLevels);
    }
  }

  // Each box stands as close to its wished height as the others allow. Returns the height that does not fit.
  double fill_column(std::span<const std::size_t> boxes) {
    std::vector<Rect>& areas = present_.areas;
    const auto gaps = static_cast<double>(boxes.size() - 1);
    double spare = room_.y;
    for (const std::size_t box : boxes) spare -= areas[box].height;
    const double between =
        std::clamp(spare / std::max(1.0, gaps), gap_ * 0.25, std::max(gap_ * 0.5, std::min(gap_, 44.0)));
    double edge = 0;
    for (const std::size_t box : boxes) {
      areas[box].y = std::max(edge, room_.y * (cells_[box].level + 0.5) / kLevels - areas[box].height / 2);
      edge = areas[box].bottom() + between;
    }
    edge = room_.y;
    for (auto box = boxes.rbegin(); box != boxes.rend(); ++box) {
      areas[*box].y = std::min(areas[*box].y, edge - areas[*box].height);
      edge = areas[*box].y - between;
    }
    return std::max(0.0, between * gaps - spare);
  }

  // Returns the pixels that do not fit.
  double place() {
    std::sort(order_.begin(), order_.end(), [cells = cells_.data()](std::size_t a, std::size_t b) {
      const int difference = (cells[a].column - cells[b].column) * kLevels + cells[a].level - cells[b].level;
      return difference != 0 ? difference < 0 : a < b;
    });
    double excess = 0, widths = 0;
    int used = 0;
    for (std::size_t first = 0, end = 0; first < order_.size(); first = end, ++used) {
      double width = 0;
      for (; end < order_.size() && cells_[order_[end]].column == cells_[order_[first]].column; ++end)
        width = std::max(width, present_.areas[order_[end]].width);
      const std::span boxes(order_.data() + first, end - first);
      excess += fill_column(boxes);
      for (const std::size_t box : boxes) {
        present_.areas[box].x = widths + (width - present_.areas[box].width) / 2;
        cells_[box].column = used + 1;
      }
      widths += width;
    }
    const double between = std::clamp((room_.x - widths) / std::max(1, used - 1), gap_, 2.8 * gap_);
    const double spare = room_.x - widths - between * (used - 1);
    for (const std::size_t box : order_) present_.areas[box].x += spare / 2 + between * (cells_[box].column - 1);
    return excess + std::max(0.0, -spare);
  }

  // The boxes that stand among those of another zone.
  double intruders() const {
    std::ptrdiff_t count = 0;
    for (const auto& [zone, members] : zones_) {
      Rect hull = present_.areas[members[0]];
      for (const std::size_t box : members) hull = united(hull, present_.areas[box]);
      count += std::ranges::count_if(present_.areas, [&](const Rect& box) { return box.overlaps(hull); }) -
               std::ssize(members);
    }
    return static_cast<double>(count);
  }

  struct Cost {
    double flaws = 0, untidiness = 0;
  };

  // Adds the cost of a link's direction, length and crossings with the boxes and the earlier links.
  void add_link_cost(std::size_t i, Cost& cost) {
    auto& [flaws, untidiness] = cost;
    const std::vector<Rect>& areas = present_.areas;
    const GroupLink& link = links_[i];
    const Rect &from = areas[link.from], &to = areas[link.to];
    const int advance = cells_[link.to].column - cells_[link.from].column;
    const double side = 0.5 * std::clamp(advance, -1, 1), weight = link.carries_data && !link.is_background ? 1 : 0.5;
    const Segment line =
        segments_[i] = {from.centre() + Vec2{side * from.width, 0}, to.centre() - Vec2{side * to.width, 0}};
    if (turns_[link.from] != turns_[link.to])
      flaws += advance == 0 && (to.y > from.y) == (turns_[link.to] > turns_[link.from]) ? 0 : weight;
    else if (link.carries_data && (turns_[link.to] % 2 == 0 ? advance : -advance) <= 0)
      flaws += weight * (advance == 0 ? 0.9 : 1.8);
    if (advance == 0 && std::max(to.y - from.bottom(), from.y - to.bottom()) < gap_ * 0.45) flaws += weight;
    flaws += weight * 1.3 * std::max(0, std::abs(advance) - 1);
    const double rise = std::abs(line.to.y - line.from.y) / room_.y;
    const double slant = advance != 0 && rise > 0.002 ? 0.05 : 0;
    untidiness += weight * (!is_folded_ ? 1 : advance != 0 ? 4 : 0.3) * (rise * rise + slant / (is_folded_ ? 2 : 1));
    if (!link.carries_data && (links_.size() > 1 ? advance != 0 : advance != 1)) untidiness += 0.4;
    for (const Rect& box : areas)
      if (&box != &from && &box != &to && line.meets(box)) flaws += 4 * weight;
    for (std::size_t other = 0; other < i; ++other)
      if (line.crosses(segments_[other])) flaws += links_[other].carries_data ? 3 * weight : 0.8;
  }

  double evaluate() {
    const double excess = place();
    const std::vector<Rect>& areas = present_.areas;
    Cost cost{.flaws = 2.5 * intruders()};
    for (std::size_t i = 0; i < links_.size(); ++i) add_link_cost(i, cost);
    auto& [flaws, untidiness] = cost;
    for (std::size_t i = 0; i < order_.size(); ++i) {
      if (is_origin_[i]) untidiness += 0.5 * (cells_[i].column - 1);
      const double off_centre = areas[i].centre().y / room_.y - 0.5;
      untidiness += (is_folded_ ? 0 : 0.3) * off_centre * off_centre + (i > 0 && order_[i] < order_[i - 1] ? 0.02 : 0);
    }
    // Unlinked groups are there to be compared, side by side.
    if (links_.empty()) untidiness -= cells_[order_.back()].column;
    present_.fits = excess < 0.01;
    present_.flaws = flaws;
    return flaws + untidiness + (present_.fits ? 0 : 10 + excess / 8);
  }

  const std::vector<GroupLink>& links_;
  Vec2 room_;
  double gap_;
  int columns_ = 1;
  bool is_folded_ = false;
  std::vector<int> turns_;  // by box: the row of a folded path
  std::vector<Cell> cells_;
  std::vector<bool> is_origin_;     // of data: it belongs on the left
  std::vector<std::size_t> order_;  // by column and level
  std::vector<Segment> segments_;   // by link
  std::map<std::string, std::vector<std::size_t>> zones_;
  Arrangement present_;
  std::minstd_rand random_;  // the standard fixes its sequence
};

Arrangement in_rows(const std::vector<Box>& boxes, const std::vector<std::size_t>& order,
                    const std::vector<GroupLink>& links, double width, double gap) {
  Arrangement rows{std::vector<Rect>(boxes.size()), true};
  // Positive if the box is linked to earlier ones on the right.
  const auto pull = [&](std::size_t box) {
    double sum = 0;
    for (const GroupLink& link : links)
      if (const Rect& other = rows.areas[link.from == box ? link.to : link.from];
          (link.from == box || link.to == box) && other.width > 0)
        sum += other.centre().x - width / 2;
    return sum;
  };
  double y = 0;
  for (std::size_t i = 0; i < order.size(); ++i) {
    std::size_t left = order[i], right = left;
    if (i + 1 < order.size() && std::max(boxes[left].size.x, boxes[order[i + 1]].size.x) <= (width - gap) / 2)
      right = order[++i];
    if (pull(left) > pull(right)) std::swap(left, right);
    const double height = std::max(boxes[left].size.y, boxes[right].size.y),
                 aside = left == right ? 0 : (width + gap) / 4;
    for (const std::size_t box : {left, right}) {
      const Vec2 size = boxes[box].size;
      rows.areas[box] = {(width - size.x) / 2 + (box == left ? -aside : aside), y + (height - size.y) / 2, size.x,
                         size.y};
    }
    y += height + 44;
  }
  return rows;
}

double flaws_of_stack(const std::vector<Box>& boxes, const std::vector<std::size_t>& wished,
                      const std::vector<GroupLink>& links, const std::vector<Rect>& areas) {
  double flaws = 0;
  for (std::size_t i = 0; i < wished.size(); ++i) {
    const Rect& area = areas[wished[i]];
    if (boxes[wished[i]].is_focus && area.y > 0) flaws += area.bottom() > kFirstScreen ? 1000 : area.y / 200;
    if (i > 0 && area.bottom() < areas[wished[i - 1]].y) flaws += boxes[wished[i]].saved_place ? 20 : 0.4;
  }
  for (const GroupLink& link : links) {
    const Rect &from = areas[link.from], &to = areas[link.to];
    const Segment line{from.centre(), to.centre()};
    const auto met =
        std::ranges::count_if(areas, [&](const Rect& box) { return &box != &from && &box != &to && line.meets(box); });
    flaws += (link.carries_data ? 1 : 0.5) * (norm(line.to - line.from) / 300 + 3 * static_cast<double>(met));
  }
  return flaws;
}

}  // namespace

Arrangement arrange(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, Vec2 room, double gap) {
  if (boxes.empty()) return {.fits = true};
  double covered = 0;
  for (const Box& box : boxes) {
    const Vec2 size = box.size;
    if (size.x > room.x || size.y > room.y) return {};
    covered += (size.x + gap) * size.y;
  }
  if (covered > (room.x + gap) * room.y * (boxes.size() > 6 ? 0.8 : 1)) return {};
  Arrangement best = Annealer(boxes, links, room, gap).run(1);
  // A system of this size has many local optima.
  for (unsigned seed = 2; seed <= 3 && boxes.size() >= 10 && boxes.size() <= 16; ++seed)
    if (Arrangement other = Annealer(boxes, links, room, gap).run(seed);
        other.fits && (!best.fits || other.flaws < best.flaws))
      best = std::move(other);
  const double spare =
      room.y - std::ranges::max(best.areas, {}, &Rect::bottom).bottom() - std::ranges::min(best.areas, {}, &Rect::y).y;
  for (Rect& area : best.areas) area.y += spare / 2;
  return best;
}

Arrangement stack(const std::vector<Box>& boxes, const std::vector<GroupLink>& links, double width, double gap) {
  const std::vector<int> layers = layers_of(boxes.size(), links);
  std::vector<std::size_t> order(boxes.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::sort(order, {}, [&](std::size_t box) {
    const Vec2 place = boxes[box].saved_place.value_or(Vec2{(layers[box] + 0.5) / (std::ranges::max(layers) + 1), 0});
    return std::tuple(place.x, place.y, boxes[box].zone, box);
  });
  // Moves one box at a time while that helps, starting with the data flowing down and then up.
  const std::vector<std::size_t> wished = order;
  Arrangement best{.flaws = std::numeric_limits<double>::infinity()};
  for (std::vector<std::size_t> start : {order, {order.rbegin(), order.rend()}}) {
    double least = std::numeric_limits<double>::infinity();
    const std::size_t count = start.size(), tries = std::min<std::size_t>(3 * count * count, 700);
    for (std::size_t step = 0; step < tries; ++step) {
      order = start;
      order.erase(order.begin() + static_cast<std::ptrdiff_t>(step % count));
      order.insert(order.begin() + static_cast<std::ptrdiff_t>(step / count % count), start[step % count]);
      Arrangement tried = in_rows(boxes, order, links, width, gap);
      tried.flaws = flaws_of_stack(boxes, wished, links, tried.areas);
      if (tried.flaws >= least) continue;
      least = tried.flaws;
      start = order;
      if (least < best.flaws) best = std::move(tried);
    }
  }
  return {std::move(best.areas), true};
}

}  // namespace orrery::scene
