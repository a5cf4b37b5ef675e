#include "view/recorded_batches.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "scenario/document/text_file.h"
#include "scenario/library.h"
#include "view/scene/sheet.h"

namespace orrery::scene {
namespace {

constexpr Rect kBatchPicture{0, 0, 270, 160}, kBatchRows{2, 24, 266, 114};

RecordedBatch::Level recorded_level(const nlohmann::ordered_json& json) {
  const auto figure = [&](const char* key) { return RecordedBatch::Figure{json.at(key).at(0), json.at(key).at(1)}; };
  RecordedBatch::Level level{json.at("name"), figure("simulated")};
  if (json.contains("published")) level.published = figure("published");
  return level;
}

// A single bar has nothing to be compared with, so its published value gets a row too.
std::vector<RecordedBatch::Level> batch_rows(const RecordedBatch& batch) {
  if (batch.levels.size() != 1) return batch.levels;
  const std::optional<RecordedBatch::Figure>& published = batch.levels[0].published;
  if (!published) return batch.levels;
  return {{"simulated", batch.levels[0].simulated}, {"published", {0, published->text}, published}};
}

void draw_published_mark(Sheet& sheet, Vec2 at) { sheet.dot(at, 4.5, {Ink::text}).symbol = picture::Symbol::diamond; }

void draw_batch_key(Sheet& sheet, const RecordedBatch& batch) {
  const bool has_bounds = std::ranges::any_of(batch.levels, [](const RecordedBatch::Level& level) {
    return level.published && level.published->text.starts_with("at ");  // "at most", "at least"
  });
  const double y = kBatchPicture.bottom() - 9;
  sheet.box({52, y - 4, 14, 8}, 2, tinted(Ink::serving, 0.7));
  sheet.text({71, y}, {"simulated", Ink::quiet});
  draw_published_mark(sheet, {152, y});
  sheet.text({162, y}, {has_bounds ? "published bound" : "published", Ink::quiet});
}

}  // namespace

std::vector<RecordedBatch> parse_recorded_batches(std::string_view json) try {
  std::vector<RecordedBatch> batches;
  for (const auto& one : parse_json(json)) {
    batches.push_back({one.at("name"), one.at("measure"), one.at("outcome")});
    std::ranges::transform(one.at("levels"), std::back_inserter(batches.back().levels), recorded_level);
    one.at("table").get_to(batches.back().table);
  }
  std::ranges::stable_sort(batches, std::greater(), [](const RecordedBatch& one) { return one.levels.size(); });
  return batches;
} catch (const nlohmann::ordered_json::exception&) {
  return {};
}

const std::vector<RecordedBatch>& recorded_batches() {
  static const auto all = parse_recorded_batches(read_text_file(library_directory() + "/results.json").value_or("[]"));
  return all;
}

picture::Diagram batch_picture(const RecordedBatch& batch) {
  const std::vector<RecordedBatch::Level> rows = batch_rows(batch);
  double names = 0, figures = 0, highest = 1e-12;
  for (const auto& [name, simulated, published] : rows) {
    names = std::clamp(picture::text_width(name), names, 150.0);
    figures = std::max(figures, picture::text_width(simulated.text, kStrong));
    highest = std::max({highest, simulated.value, published.value_or(simulated).value});
  }
  const double left = kBatchRows.x + names + 8, scale = (kBatchRows.right() - figures - 10 - left) / highest;
  const double count = std::max(1.0, static_cast<double>(rows.size())),
               pitch = std::min(32.0, kBatchRows.height / count);
  Sheet sheet(kBatchPicture);
  constexpr std::string_view kNeedless = "number of ";
  const std::string caption = batch.measure.substr(batch.measure.starts_with(kNeedless) ? kNeedless.size() : 0);
  sheet.text({kBatchRows.x, 10}, {picture::elided(caption, kBatchRows.width), Ink::quiet});
  double y = kBatchRows.centre().y - pitch * (count - 1) / 2;
  for (const auto& [name, simulated, published] : rows) {
    sheet.text({left - 8, y}, {picture::elided(name, names), Ink::text}, kBody, picture::Align::right);
    sheet.line({{left, y}, {left + highest * scale, y}}, {Ink::hairline}, 1);
    if (simulated.value > 0)
      sheet.box({left, y - pitch * 0.3, simulated.value * scale, pitch * 0.6}, 2, tinted(Ink::serving, 0.7));
    if (published) draw_published_mark(sheet, {left + published->value * scale, y});
    sheet.text({kBatchRows.right(), y}, {simulated.text, Ink::text}, kStrong, picture::Align::right);
    y += pitch;
  }
  if (batch.levels.size() > 1) draw_batch_key(sheet, batch);
  return sheet.finish(1);
}

}  // namespace orrery::scene
