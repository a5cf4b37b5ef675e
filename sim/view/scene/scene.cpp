#include "view/scene/scene.h"

#include <algorithm>
#include <list>

#include <fmt/format.h>

#include "run/run_file/instances.h"
#include "view/scene/card_drawing.h"
#include "view/scene/drawing.h"
#include "view/scene/layout.h"

namespace orrery::scene {

namespace {

Rect enlarged(const Rect& area, double scale) {
  return {area.x * scale, area.y * scale, area.width * scale, area.height * scale};
}

std::string summary_of(const Drawing& drawing) {
  std::string summary;
  for (std::size_t i = 0; i < drawing.plan.blocks.size(); ++i) {
    const SceneGroup& group = drawing.survey.groups[i];
    const std::vector<Place>& places = drawing.plan.blocks[i].places;
    if (places.size() > 1 && drawing.content.headings.contains(group.name))
      summary += card_text(group.name, {drawing.content.headings.at(group.name)}) + ". ";
    for (const Place& place : places) summary += card_text(place.title, card_of(place, group, drawing.content)) + ". ";
  }
  for (const LinkNote& note : drawing.content.links)
    if (!note.label.text.empty() && note.origin == kNoNode)
      summary += fmt::format("{} to {}: {}. ", note.from, note.to, note.label.text);
  if (!summary.empty()) summary.pop_back();
  return summary;
}

// A single card takes the free room below it for content that the layout did not foresee.
void lengthen(const Drawing& drawing, const Block& block, Rect& card, double height) {
  for (Rect below{card.x + 1, card.bottom() + 1, card.width - 2, height - card.height + 6}; below.height > 8;
       below.height -= kLineHeight) {
    const auto is_near = [&](const Block& other) { return &other != &block && other.area.grown(12).overlaps(below); };
    if (!drawing.sheet.is_free(below) || !drawing.sheet.is_clear(below) ||
        std::ranges::any_of(drawing.plan.blocks, is_near))
      continue;
    card.height += below.height - 6;
    return drawing.sheet.take(card);
  }
}

// A card's top stays, and its bottom follows the present content of its row.
std::vector<Place> fitted_to_content(const Drawing& drawing, const Block& block, const SceneGroup& group) {
  std::vector<Place> places = block.places;
  const auto surrounds = [&](const Wall& wall) { return is_fence(drawing, wall, group); };
  if (block.is_ring || std::ranges::any_of(drawing.content.walls, surrounds)) return places;
  // The content of instances changes too often for their cards to follow it.
  if (group.is_supervised && places.size() > 1) return places;
  std::map<double, double> heights;  // by row
  for (const Place& place : places) {
    const Card card = card_of(place, group, drawing.content);
    heights[place.area.y] =
        std::max({heights[place.area.y], std::ranges::any_of(card.parts, &Part::is_filler) ? place.area.height : 0,
                  height_wanted(place.title, card, place.area.width) + place.dots_height() + 1});
  }
  for (Place& place : places) place.area = drawing.sheet.shorten(place.area, heights[place.area.y]);
  if (places.size() == 1 && group.home.empty()) lengthen(drawing, block, places[0].area, heights.begin()->second);
  return places;
}

picture::Diagram draw_all(Drawing drawing) {
  const Plan& plan = drawing.plan;
  for (const Block& block : plan.blocks)
    for (const Place& place : block.places) drawing.sheet.take(place.outline());
  drawing.fences = draw_fences(drawing);
  draw_grounds(drawing);
  draw_transfers(drawing);
  draw_links(drawing);
  const NodeId selected = drawing.overlay.selected.value_or(kNoNode);
  Rect around;
  for (std::size_t i = 0; i < plan.blocks.size(); ++i)
    for (const Place& place : fitted_to_content(drawing, plan.blocks[i], drawing.survey.groups[i])) {
      draw_place(drawing.sheet, place, drawing.survey.groups[i], drawing.content);
      if (std::ranges::binary_search(place.nodes, selected))
        around = (place.dot_pitch > 0 ? plan.spot_of(selected) : place.area).grown(3);
    }
  draw_sides(drawing);
  draw_messages(drawing);
  if (around.width > 0) drawing.sheet.box(around, std::min(12.0, around.width / 2), {}, {Ink::text}).stroke_width = 1.5;
  picture::Diagram diagram = drawing.sheet.finish(plan.scale);
  diagram.summary = summary_of(drawing);
  return diagram;
}

}  // namespace

struct Scene::Plans {
  Survey survey;
  Instant surveyed;  // how far the run had come
  bool is_final;
  std::optional<Layout> layout = {};
  std::list<std::pair<View, Plan>> recent = {};  // the latest first
};

Scene::Scene(const run_file::RunFile& file) : reader_(file) {}
Scene::~Scene() = default;

void Scene::refresh() {
  reader_.refresh();
  if (!plans_) return;
  // While a run is recorded, the layout is revised only when its length has quadrupled.
  const bool is_recording = reader_.file().completeness() == run_file::Completeness::recording;
  // A new instance needs a place at once.
  const auto has_grown = [&](const SceneGroup& group) {
    for (std::uint32_t spare = 1; spare <= group.unused; ++spare)
      if (!run_file::is_unused(reader_.file(), NodeId{index(group.nodes.back()) + spare})) return true;
    return false;
  };
  if (std::ranges::any_of(plans_->survey.groups, has_grown)) return plans_.reset();
  if (is_recording ? reader_.file().reached().seconds() > 4 * plans_->surveyed.seconds() : !plans_->is_final)
    plans_.reset();
}

void Scene::keep(std::shared_ptr<Layout> layout) {
  kept_ = std::move(layout);
  plans_.reset();
}

const Plan& Scene::plan_for(const View& view) {
  constexpr std::size_t kPlansKept = 4;
  if (!plans_)
    plans_ = std::make_unique<Plans>(Plans{survey_of(reader_), reader_.file().reached(),
                                           reader_.file().completeness() != run_file::Completeness::recording});
  if (kept_ && !plans_->layout) {
    plans_->layout = adapted(*kept_, plans_->survey);
    if (plans_->is_final) *kept_ = *plans_->layout;
  }
  for (const auto& [known, plan] : plans_->recent)
    if (known == view) return plan;
  if (plans_->recent.size() == kPlansKept) plans_->recent.pop_back();
  return plans_->recent.emplace_front(view, plan_of(plans_->survey, view, plans_->layout ? &*plans_->layout : nullptr))
      .second;
}

picture::Diagram Scene::draw(const Content& content, Instant time, const View& view, const Overlay& overlay) {
  const Plan& plan = plan_for(view);
  Sheet sheet(plan.bounds);
  return draw_all({sheet, plans_->survey, plan, content, time, overlay, view.shows_hidden});
}

std::optional<Rect> Scene::place_of(NodeId node, const View& view) {
  const Plan& plan = plan_for(view);
  if (plan.place_of(node) == nullptr) return std::nullopt;
  return enlarged(plan.spot_of(node), plan.scale);
}

std::map<std::string, Rect> Scene::areas(const View& view) {
  const Plan& plan = plan_for(view);
  std::map<std::string, Rect> found;
  for (std::size_t i = 0; i < plan.blocks.size(); ++i)
    if (!plan.blocks[i].places.empty())
      found[plans_->survey.groups[i].name] = enlarged(plan.blocks[i].area, plan.scale);
  return found;
}

picture::Diagram outline_of(const view::LayoutInput& system, std::vector<Card> cards, const View& view) {
  const Survey survey = survey_of(system, std::move(cards));
  const Layout layout = adapted({}, survey);
  const Plan plan = plan_of(survey, view, &layout);
  Sheet sheet(plan.bounds);
  const Overlay overlay;
  return draw_all({sheet, survey, plan, survey.samples.front(), {}, overlay});
}

}  // namespace orrery::scene
