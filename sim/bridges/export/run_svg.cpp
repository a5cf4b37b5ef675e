#include "bridges/export/run_svg.h"

#include <algorithm>
#include <filesystem>

#include "view/charts/svg.h"
#include "view/claim/framing.h"
#include "view/scene/scene.h"

namespace orrery {
namespace {

void append_below(picture::Diagram& whole, picture::Diagram part) {
  const double left = (whole.width - part.width) / 2;
  for (picture::Shape& shape : part.shapes)
    for (picture::Point& point : shape.points) point = {point.x + left, point.y + whole.height};
  whole.shapes.insert(whole.shapes.end(), part.shapes.begin(), part.shapes.end());
  whole.height += part.height;
  whole.summary.append(whole.summary.empty() ? "" : " ").append(part.summary);
}

// Empty if this version cannot read the run's scenario.
std::vector<scene::Claim> compared_claims(const run_file::RunFile& file, std::span<const run_file::RunFile> others) {
  const auto own = scene::read_claim(file.path());
  if (!own) return {};
  std::vector<scene::Claim> claims{*own};
  for (const run_file::RunFile& other : others)
    if (auto claim = scene::read_claim(other.path(), &*own)) {
      if (claim->name == own->name) claim->name = std::filesystem::path(other.path()).stem().string();
      claims.push_back(*std::move(claim));
    }
  return claims;
}

}  // namespace

std::string moment_svg(const run_file::RunFile& file, Instant time, std::span<const run_file::RunFile> others) {
  constexpr double kMargin = 24;
  scene::Scene scene(file);
  scene.refresh();
  run_file::FrameReader frames(file);
  const scene::Content content = scene.reader().at(frames.at(time));
  const std::vector<scene::Claim> claims = compared_claims(file, others);
  picture::Diagram cards = scene.draw(content, time, {});

  picture::Diagram whole{.width = cards.width};
  append_below(whole, scene::draw_header(scene::headline_of(scene.reader(), content), claims, time, whole.width,
                                         {&file.info()}));
  append_below(whole, std::move(cards));
  whole.shapes.push_back({.points = {{0, whole.height}, {whole.width, whole.height + scene::kTimelineHeight}},
                          .fill = {picture::Ink::surface}});
  const view::TimeSpan span{Instant::start(), std::max(file.reached().since_start(), Duration::microseconds(1))};
  append_below(whole, scene::draw_timeline(file, scene.reader().marks(), claims,
                                           {.span = span, .width = whole.width - 2 * kMargin, .time = time}));
  return svg_of(whole, time, file.head().title.empty() ? file.head().scenario : file.head().title);
}

}  // namespace orrery
