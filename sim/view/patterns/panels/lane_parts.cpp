#include "view/patterns/panels/lane_parts.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "view/charts/ticks.h"
#include "view/text_metrics.h"
#include "view/theme.h"

namespace orrery::picture::panels {

Colour colour_of(Standing standing) { return {ink_of(standing)}; }

std::optional<RecordId> event_or_none(RecordId event) {
  return event == RecordId{} ? std::nullopt : std::optional(event);
}

double text_width(std::string_view text, double size) { return 0.55 * size * static_cast<double>(text.size()); }

Shape cell_between(double left, double right, Band band, Colour fill) {
  return {.points = {{left, band.top}, {right, band.bottom()}},
          .fill = fill,
          .text_size = std::min(11.0, band.height - 1),
          .align = Align::left};
}

Shape label_at(Point at, std::string text, Ink ink, Align align) {
  return {.form = Form::label,
          .points = {at},
          .text = std::move(text),
          .text_colour = {ink},
          .text_size = 11,
          .align = align};
}

Shape marker_at(Point at, Symbol symbol, double size, Colour fill) {
  return {.form = Form::marker, .points = {at}, .fill = fill, .size = size, .symbol = symbol};
}

Shape line_through(std::vector<Point> points, Colour stroke, double width) {
  return {.form = Form::series, .points = std::move(points), .stroke = stroke, .stroke_width = width};
}

Axis::Axis(const Viewport& viewport, const run_file::RunFile& file)
    : from_(viewport.from),
      to_(std::max(viewport.from, std::min(viewport.to, file.reached()))),
      pixel_(std::max(1e-12, (viewport.to - viewport.from).seconds() / std::max(1.0, viewport.pixels))) {}

double Axis::x(Instant time) const { return seconds_of(std::clamp(time, from_, to_)); }

Shape* Axis::add_span(Lane& lane, Instant from, Instant to, Band band, Colour fill, bool is_hatched) const {
  constexpr double kMergedWidth = 4;
  constexpr std::ptrdiff_t kLookBack = 16;
  if (!meets(from, to)) return nullptr;
  const double left = x(from), right = x(to);
  const auto oldest = lane.shapes.rbegin() + std::min(kLookBack, std::ssize(lane.shapes));
  for (auto known = lane.shapes.rbegin(); known != oldest; ++known) {
    std::vector<Point>& corners = known->points;
    if (known->form != Form::cell || known->fill != fill || corners[0].y != band.top) continue;
    if (left < corners[0].x || right - corners[0].x > kMergedWidth * pixel_) break;
    corners[1].x = std::max(corners[1].x, right);
    return nullptr;
  }
  Shape& added = lane.shapes.emplace_back(cell_between(left, right, band, fill));
  added.is_hatched = is_hatched;
  return &added;
}

Shape* Axis::add_state(Lane& lane, Instant from, Instant to, Band band, Standing standing, std::string text) const {
  constexpr double kOutlinedWidth = 5;
  // As on the stage, a closed breaker is green.
  const Ink ink = standing == Standing::serving && text == "closed" ? Ink::good : ink_of(standing);
  const bool is_wide = pixels_between(from, to) >= kOutlinedWidth, is_normal = standing == Standing::serving;
  Shape* shape = add_span(lane, from, to, band, {ink, 0, is_wide || is_normal ? 0.35 : 1});
  if (shape == nullptr || !is_wide) return shape;
  if (!is_normal) shape->stroke = {ink};
  shape->is_dashed = standing == Standing::undecided;
  std::ranges::replace(text, '_', '-');
  shape->text = std::move(text);
  return shape;
}

std::vector<Column> Axis::columns(Duration bucket, std::size_t count, double width) const {
  const double length = bucket.seconds();
  const auto group = static_cast<std::size_t>(std::max(1.0, std::ceil(width * pixel_ / length)));
  const auto bucket_at = [&](Instant time) { return static_cast<std::size_t>(time.since_start() / bucket); };
  const auto x_of = [&](std::size_t at) { return std::clamp(length * static_cast<double>(at), x(from_), x(to_)); };
  std::vector<Column> all;
  for (std::size_t first = bucket_at(from_) / group * group; first < count && first <= bucket_at(to_); first += group) {
    const std::size_t end = std::min(count, first + group);
    if (x_of(first) < x_of(end)) all.push_back({first, end, x_of(first), x_of(end)});
  }
  return all;
}

std::vector<Column> Axis::bars(Duration bucket, std::size_t count) const {
  constexpr double kPitchMin = 7, kGap = 2;
  const double group = charts::round_step(std::max(1.0, kPitchMin * pixel_ / bucket.seconds()));
  std::vector<Column> all = columns(bucket, count, (group - 0.5) * bucket.seconds() / pixel_);
  for (Column& bar : all) bar.to = std::max(bar.from, bar.to - kGap * pixel_);
  return all;
}

void add_stack(Lane& lane, std::span<const Column> columns, std::span<const Colour> layers, Band band, double full) {
  const auto sum = [](const Column& column, std::size_t count) {
    return std::accumulate(column.values.begin(), column.values.begin() + static_cast<std::ptrdiff_t>(count), 0.0);
  };
  if (full == 0)
    for (const Column& column : columns) full = std::max(full, sum(column, layers.size()));
  if (full == 0) return;
  // Each area reaches down to the baseline, and the lower layers cover it.
  for (std::size_t layer = layers.size(); layer-- > 0;) {
    if (std::ranges::all_of(columns, [&](const Column& column) { return column.values[layer] == 0; })) continue;
    Shape area{.form = Form::series, .fill = layers[layer]};
    double level = 0, end = 0;
    const auto step = [&](double x, double height) {
      if (height == level) return;
      area.points.insert(area.points.end(), {{x, band.bottom() - level}, {x, band.bottom() - height}});
      level = height;
    };
    for (const Column& column : columns) {
      const double value = sum(column, layer + 1);
      if (column.from > end) step(end, 0);
      step(column.from, value == 0 ? 0 : std::min(band.height, std::max(2.0, std::round(band.height * value / full))));
      end = column.to;
    }
    step(end, 0);
    lane.shapes.push_back(std::move(area));
  }
}

Lane key_lane(std::span<const KeyEntry> entries, double pixels) {
  constexpr double kKeyRow = 16, kSwatch = 9, kMargins = 5;
  Lane lane{.height = kKeyRow + kMargins};
  double x = 4;
  for (const auto& [entry, subject] : entries) {
    const double width = kSwatch + 4 + picture::text_width(entry.text, {11});
    if (x > 4 && x + width > pixels) {
      x = 4;
      lane.height += kKeyRow;
    }
    const double middle = lane.height - (kKeyRow + kMargins) / 2;
    Shape swatch = cell_between(x, x + kSwatch, {middle - kSwatch / 2, kSwatch}, entry.colour);
    swatch.is_hatched = entry.is_hatched;
    Shape label = label_at({x + kSwatch + 4, middle}, entry.text, Ink::quiet);
    swatch.subject = label.subject = subject;
    lane.shapes.insert(lane.shapes.end(), {swatch, label});
    x += width + 12;
  }
  return lane;
}

Lane node_lane(const run_file::RunFile& file, NodeId node, double height) {
  return {.label = std::string(file.node_name(node)), .height = height, .subject = {.node = node}};
}

}  // namespace orrery::picture::panels
