#include "view/patterns/sharding/key_map.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::picture::diagrams {

namespace {

constexpr Point kRingCentre{kKeyMapArea.width / 2, kKeyMapArea.y + kKeyMapArea.height / 2};
constexpr double kRingRadius = 100, kRingWidth = 24, kKeyRadius = 13;
constexpr double kKeyOrbit = kRingRadius - kRingWidth / 2 - kKeyRadius - 3;
constexpr std::size_t kSegmentsMax = 480;

double fraction_of(const KeyMap& map, std::int64_t position) {
  return static_cast<double>(position) / static_cast<double>(map.chunks.back().range.to);
}

Point on_ring(double turn, double radius) {
  const double angle = 2 * std::numbers::pi * turn;
  return {kRingCentre.x + radius * std::sin(angle), kRingCentre.y - radius * std::cos(angle)};
}

// Adjacent chunks with the same owner and target as one. A segment narrower than a pixel absorbs the next chunk.
std::vector<Chunk> segments_of(const KeyMap& map) {
  const std::int64_t narrowest = map.chunks.back().range.to / static_cast<std::int64_t>(kSegmentsMax);
  std::vector<Chunk> segments;
  for (const Chunk& chunk : map.chunks) {
    Chunk* last = segments.empty() ? nullptr : &segments.back();
    const bool is_alike = last != nullptr && last->owner == chunk.owner && last->target == chunk.target;
    const bool is_tiny =
        last != nullptr && map.chunks.size() > kSegmentsMax && last->range.to - last->range.from <= narrowest;
    if (is_tiny && chunk.range.to - chunk.range.from > narrowest) {
      last->owner = chunk.owner;
      last->target = chunk.target;
    }
    if (is_alike || is_tiny)
      last->range.to = chunk.range.to;
    else
      segments.push_back(chunk);
  }
  return segments;
}

bool is_traced(const KeyMap& map, const KeyMap::Key& key) { return map.traced && map.traced->key == key.key; }

// The keys of one position are spread over it. A key that is not among the examples lies in its middle.
double place_of_key(const KeyMap& map, const KeyMap::Key& key) {
  double before = 0, count = 0;
  for (const KeyMap::Key& other : map.keys) {
    if (other.position == key.position) ++count;
    if (other.position == key.position && other.key < key.key) ++before;
  }
  const bool is_example = std::ranges::count(map.keys, key.key, &KeyMap::Key::key) > 0;
  return fraction_of(map, key.position) + fraction_of(map, 1) * (is_example ? (before + 0.5) / count : 0.5);
}

// Draws the traced key, and the examples that overlap no other key. Returns where the traced key is.
Point draw_keys(Canvas& canvas, const KeyMap& map, const std::function<Point(double fraction)>& point_at) {
  std::vector<KeyMap::Key> keys = map.keys;
  if (map.traced) keys.insert(keys.begin(), *map.traced);
  std::vector<Point> taken;
  for (const KeyMap::Key& key : keys) {
    const Point at = point_at(place_of_key(map, key));
    if (std::ranges::any_of(taken,
                            [&](Point other) { return std::hypot(at.x - other.x, at.y - other.y) < 2 * kKeyRadius; }))
      continue;
    taken.push_back(at);
    Shape& shape = canvas.marker(at, Symbol::disc, kKeyRadius, {is_traced(map, key) ? Ink::text : Ink::surface});
    shape.stroke = {Ink::quiet};
    shape.text = key.key < 100 ? fmt::format("k{}", key.key) : "key";
    map.describe(shape, map.chunks[chunk_index(map.chunks, key.position)]);
    shape.tip = fmt::format("Key {}. {}", key.key, shape.tip);
  }
  return taken.empty() ? Point{} : taken.front();
}

void draw_tokens(Canvas& canvas, const KeyMap& map) {
  constexpr std::size_t kNamedTokens = 6;
  constexpr double kOrbit = kRingRadius + kRingWidth / 2 + 9, kNameWidth = 62;
  std::vector<Box> names;
  for (const KeyMap::Token& token : map.tokens) {
    const Point at = on_ring(token.turn, kOrbit);
    Shape& shape =
        canvas.marker(at, Symbol::diamond, map.tokens.size() <= kNamedTokens ? 8 : 5, map.colour_of(token.shard));
    shape.stroke = {Ink::text};
    shape.tip = fmt::format("A point of {} on the ring", map.name_of(token.shard));
    if (map.tokens.size() > kNamedTokens) continue;
    const bool is_left = at.x < kRingCentre.x;
    // At the sides of the ring there is room only above or below the token.
    const double beside = is_left ? at.x - 8 - kNameWidth : at.x + 8;
    const double x = std::clamp(beside, 0.0, kKeyMapArea.width - kNameWidth);
    const double shift = x == beside ? 0 : at.y < kRingCentre.y ? -17 : 17;
    const Box box{x, on_ring(token.turn, kOrbit + 5).y - kLine / 2 + shift, kNameWidth};
    if (std::ranges::any_of(names, [&](const Box& other) {
          return std::abs(other.x - box.x) < kNameWidth && std::abs(other.y - box.y) < kLine;
        }))
      continue;
    names.push_back(box);
    canvas.text(box, map.name_of(token.shard), Ink::text, is_left ? Align::right : Align::left);
  }
}

Box part_of_bar(const KeyMap& map, const Box& bar, ShardMap::Range range) {
  const double top = bar.height * fraction_of(map, range.from);
  return {bar.x, bar.y + top, bar.width, bar.height * fraction_of(map, range.to) - top};
}

void draw_bar(Canvas& canvas, const KeyMap& map, const Box& bar) {
  const bool is_numbered = map.chunks.size() <= kNumberedChunks;
  const std::vector<Chunk> segments = is_numbered ? map.chunks : segments_of(map);
  for (std::size_t n = 0; n < segments.size(); ++n) {
    const Chunk& chunk = segments[n];
    const Box box = part_of_bar(map, bar, chunk.range);
    Shape& shape = canvas.cell(box, map.colour_of(chunk.owner), is_numbered ? Colour{Ink::surface} : Colour{});
    shape.size = 0;
    if (bar.width > 40 && box.height >= 14)
      shape.text = is_numbered ? fmt::format("{} {}", map.unit, n) : map.name_of(chunk.owner);
    map.describe(shape, chunk);
    if (chunk.target != kNoNode) canvas.cell({box.right() + 1, box.y, 5, box.height}, map.colour_of(chunk.target));
  }
}

std::string keys_in(const KeyMap& map, const Chunk& chunk) {
  std::vector<std::int64_t> keys;
  if (map.traced && chunk.range.contains(map.traced->position) &&
      std::ranges::count(map.keys, map.traced->key, &KeyMap::Key::key) == 0)
    keys.push_back(map.traced->key);
  for (const KeyMap::Key& key : map.keys)
    if (chunk.range.contains(key.position)) keys.push_back(key.key);
  return keys.empty() ? std::string() : fmt::format("k{}", fmt::join(keys, " k"));
}

}  // namespace

Point point_on_ring(const KeyMap& map, const KeyMap::Key& key) { return on_ring(place_of_key(map, key), kKeyOrbit); }

Point draw_ring(Canvas& canvas, const KeyMap& map) {
  const bool is_numbered = map.chunks.size() <= kNumberedChunks;
  const std::vector<Chunk> segments = is_numbered ? map.chunks : segments_of(map);
  const double gap = is_numbered ? 0.002 : 0;
  for (std::size_t n = 0; n < segments.size(); ++n) {
    const Chunk& chunk = segments[n];
    const double from = fraction_of(map, chunk.range.from), to = fraction_of(map, chunk.range.to);
    const double inset = std::min(gap, (to - from) / 4);
    map.describe(canvas.arc(kRingCentre, kRingRadius, from + inset, to - inset, map.colour_of(chunk.owner), kRingWidth),
                 chunk);
    if (chunk.target != kNoNode)
      canvas.arc(kRingCentre, kRingRadius, from + inset, to - inset, map.colour_of(chunk.target), kRingWidth)
          .is_dashed = true;
    if (is_numbered && to - from > 0.03)
      canvas.marker(on_ring((from + to) / 2, kRingRadius), Symbol::disc, 9, map.colour_of(chunk.owner)).text =
          std::to_string(n);
  }
  draw_tokens(canvas, map);
  return draw_keys(canvas, map, [](double turn) { return on_ring(turn, kKeyOrbit); });
}

Point draw_range_bar(Canvas& canvas, const KeyMap& map) {
  constexpr Box kBar{160, kKeyMapArea.y + kKeyRadius, 90, kKeyMapArea.height - 2 * kKeyRadius};
  draw_bar(canvas, map, kBar);
  const std::int64_t base = map.is_ordered ? 1 : 0;
  for (const Chunk& chunk : map.chunks.size() <= kNumberedChunks / 2 ? map.chunks : segments_of(map)) {
    const Box box = part_of_bar(map, kBar, chunk.range);
    if (box.height < kLine) continue;
    // Keys above the last position belong to the last range.
    const bool is_open = map.is_ordered && chunk.range.to == map.chunks.back().range.to;
    const std::int64_t first = chunk.range.from + base, last = chunk.range.to - 1 + base;
    const std::string_view noun = map.is_ordered ? "key" : map.unit;
    canvas.text({0, box.centre().y - kLine / 2, kBar.x - 4},
                is_open         ? fmt::format("keys from {}", first)
                : first == last ? fmt::format("{} {}", noun, first)
                                : fmt::format("{}s {}–{}", noun, first, last),
                Ink::text, Align::right);
  }
  return draw_keys(canvas, map,
                   [&](double fraction) { return Point{kBar.right() + 20, kBar.y + kBar.height * fraction}; });
}

Point draw_chunk_table(Canvas& canvas, const KeyMap& map) {
  constexpr std::size_t kRows = 12;
  constexpr double kPitch = kKeyMapArea.height / (kRows + 1);
  constexpr double kKeys = 16, kChunk = 104, kRule = 152, kOwner = 254, kEnd = 326;
  const auto box = [&](double from, double to, std::size_t row) {
    return Box{from, kKeyMapArea.y + kPitch * static_cast<double>(row), to - from, kPitch - 2};
  };
  canvas.text(box(kKeys, kChunk, 0), "keys", Ink::quiet);
  canvas.text(box(kChunk, kRule, 0), "chunk", Ink::quiet);
  if (map.modulus > 0) canvas.text(box(kRule, kOwner, 0), "remainder", Ink::quiet);
  canvas.text(box(kOwner, kEnd, 0), "owner", Ink::quiet);
  // The table has the first chunks, and the bar beside it has all.
  if (map.chunks.size() > kRows) draw_bar(canvas, map, {0, kKeyMapArea.y + kPitch, 9, kKeyMapArea.height - kPitch - 2});

  const std::size_t traced = map.traced ? chunk_index(map.chunks, map.traced->position) : map.chunks.size();
  Point start;
  for (std::size_t row = 1; row <= std::min(kRows, map.chunks.size()); ++row) {
    const std::size_t n = row == kRows && map.traced ? std::max(traced, row - 1) : row - 1;
    const Chunk& chunk = map.chunks[n];
    if (n == traced) {
      canvas.cell(box(kKeys, kEnd, row), tint(Ink::quiet));
      start = box(kKeys, kEnd, row).right_middle();
    }
    if (const std::string keys = keys_in(map, chunk); !keys.empty()) canvas.text(box(kKeys, kChunk, row), keys);
    canvas.text(box(kChunk, kRule, row), std::to_string(n));
    if (map.modulus > 0)
      canvas.text(box(kRule, kOwner, row),
                  fmt::format("mod {} = {}", map.modulus, static_cast<std::int64_t>(n) % map.modulus));
    Shape& owner = canvas.cell(box(kOwner, kEnd, row), map.colour_of(chunk.owner), {}, map.name_of(chunk.owner));
    map.describe(owner, chunk);
    if (chunk.target == kNoNode && chunk.former == chunk.owner) continue;
    owner.stroke = {Ink::text};
    owner.stroke_width = 2;
    owner.is_dashed = chunk.target != kNoNode;
  }
  return start;
}

}  // namespace orrery::picture::diagrams
