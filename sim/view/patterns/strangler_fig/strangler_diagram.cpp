// A migration: the monolith's routes on the left, the new services on the right, and the facade between them. Each
// route is one row, so no band crosses another.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/kit/node_kind.h"
#include "patterns/strangler_fig/route.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/strangler_fig/route_history.h"

namespace orrery::picture::diagrams {

namespace {

using strangler::Stage;
using strangler::Step;

constexpr Box kMonolith{1, kTop + 4, 150, kBottom - kTop - 6};
constexpr Box kFacade{262, kTop + 46, 56, kBottom - kTop - 48};
constexpr Box kRouteRows{430, kTop + 50, 208, kBottom - kTop - 56};
constexpr std::size_t kRoutesMax = 12;

class StranglerDiagram final : public RecordedDiagram {
 public:
  StranglerDiagram(const DiagramInput& input, const GroupSpec& facade, std::size_t number);

 private:
  void read_model() override;
  void draw(Canvas& canvas, RecordId now) const override;
  void draw_slot(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now) const;
  void draw_bands(Canvas& canvas, const view::RouteLane& route, const Box& row, double full_width, RecordId now) const;
  void draw_service(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now) const;
  static void draw_rollback(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now);
  static Subject subject_of(const view::RouteLane& route) { return {"route", route.name, route.service}; }

  const GroupSpec& facade_;
  const GroupSpec& monolith_;
  view::RouteHistory history_;
  RecordId reported_{};  // the changes up to this event
};

double new_share_of(const Step& step) { return static_cast<double>(step.share) / strangler::kAll; }

// Bands are in the upper part of a row, and the rollback arrow is below them.
double band_level(const Box& row) { return row.y + row.height * (row.height >= 40 ? 0.45 : 0.4); }

StranglerDiagram::StranglerDiagram(const DiagramInput& input, const GroupSpec& facade, std::size_t number)
    : RecordedDiagram(input, {}),
      facade_(facade),
      monolith_(*system().find(facade.values.calls().front().target)),
      history_(input.file, number) {}

void StranglerDiagram::read_model() {
  while (history_.readOn(kEventsPerRead)) {
  }
  for (const view::RouteLane& route : history_.lanes()) {
    for (const auto& entry : route.totals.until(file().last()).subspan(route.totals.until(reported_).size()))
      add_change(entry.value.time);
    for (const view::RoutePiece& piece : route.pieces)
      if (piece.event > reported_) add_change(piece.from);
  }
  reported_ = file().last();
}

void StranglerDiagram::draw(Canvas& canvas, RecordId now) const {
  const auto requests = [&](const view::RouteLane& route) {
    return std::int64_t{route.totals.at(now).counts.requests()};
  };
  std::int64_t moved = 0, busiest = 0;
  std::vector<const view::RouteLane*> shown;
  for (const view::RouteLane& route : history_.lanes()) {
    if (route.piecesUntil(now).back().step.stage >= Stage::primary) ++moved;
    busiest = std::max(busiest, requests(route));
    shown.push_back(&route);
  }
  // Of too many routes, those in the middle of their migration are shown first.
  if (shown.size() > kRoutesMax) {
    std::ranges::stable_partition(shown, [&](const view::RouteLane* route) {
      const view::RoutePiece& change = route->piecesUntil(now).back();
      return change.isRollback || (change.step.stage != Stage::legacy && change.step.stage != Stage::retired);
    });
    shown.resize(kRoutesMax);
    std::ranges::sort(shown);
  }
  canvas.title(fmt::format("Strangler fig: {} of {} moved out of the monolith{}", moved,
                           counted(std::ssize(history_.lanes()), "route"),
                           shown.size() < history_.lanes().size() ? fmt::format(" ({} shown)", shown.size()) : ""));

  const std::string condition = condition_of(monolith_.nodes, now);
  Card monolith{.title = monolith_.name, .condition = condition, .subject = {.node = monolith_.nodes.front()}};
  if (condition.empty()) monolith.lines.push_back({"legacy system", Ink::quiet});
  canvas.card(kMonolith, monolith);
  canvas.text({kRouteRows.x, kTop + 25, kRouteRows.width}, "new services", Ink::quiet);
  canvas.text({kFacade.x - 40, kTop, kFacade.width + 80}, "client requests", Ink::quiet, Align::centre);
  canvas.arrow({{kFacade.centre().x, kTop + kLine + 1}, {kFacade.centre().x, kFacade.y}}, {Ink::quiet}, 5);
  const std::string facade_condition = condition_of(facade_.nodes, now);
  Shape& facade = canvas.cell(kFacade, {Ink::surface}, {facade_condition.empty() ? Ink::quiet : Ink::refusing});
  facade.subject.node = facade_.nodes.front();
  facade.tip = facade_.name;
  canvas.text({kFacade.x, kFacade.y + 6, kFacade.width}, "facade", Ink::text, Align::centre).is_bold = true;
  if (!facade_condition.empty())
    canvas.statement({kFacade.right() - 14, kTop + 25, 124}, facade_condition, Ink::refusing).is_bold = true;

  for (std::size_t n = 0; n < shown.size(); ++n) {
    const view::RouteLane& route = *shown[n];
    const Box row = row_of(kRouteRows, n, shown.size(), 126, shown.size() <= 3 ? 10 : 3);
    // All bands have one scale: a route's part of all requests. The constant steadies it during the first requests.
    constexpr double kSteadying = 50;
    const double weight =
        (static_cast<double>(requests(route)) + kSteadying) / (static_cast<double>(busiest) + kSteadying);
    draw_slot(canvas, route, row, now);
    draw_bands(canvas, route, row, std::min(20.0, row.height / 4) * std::round(weight * 10) / 10, now);
    draw_service(canvas, route, row, now);
    if (route.piecesUntil(now).back().isRollback) draw_rollback(canvas, route, row, now);
  }
}

// The route's place in the monolith empties as its traffic moves.
void StranglerDiagram::draw_slot(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now) const {
  const Step step = route.piecesUntil(now).back().step;
  const Box slot{kMonolith.x + 8, row.y, kMonolith.width - 16, row.height};
  const double left = 1 - new_share_of(step);
  if (left > 0) canvas.cell({slot.x, slot.y, slot.width * left, slot.height}, tint(Ink::in_charge));
  const bool is_retired = step.stage == Stage::retired;
  Shape& frame = canvas.cell(slot, {}, {is_retired ? Ink::quiet : Ink::in_charge});
  frame.is_dashed = is_retired;
  frame.subject = subject_of(route);
  frame.tip = fmt::format("{} has served {} of this route", monolith_.name,
                          counted(route.totals.at(now).counts.to_old, "request"));
  const bool has_two_lines = slot.height >= 2 * kLine + 2;
  canvas.text(has_two_lines ? slot.line(0) : slot, "/" + route.name, is_retired ? Ink::quiet : Ink::text);
  if (has_two_lines && step.stage >= Stage::primary)
    canvas.text(slot.line(1), is_retired ? "moved out" : "on standby", Ink::quiet);
}

// The bands show the configured shares. A few requests can all go to one side, and a new stage has none yet.
void StranglerDiagram::draw_bands(Canvas& canvas, const view::RouteLane& route, const Box& row, double full_width,
                                  RecordId now) const {
  const Step step = route.piecesUntil(now).back().step;
  const std::optional<run_file::Event> latest = file().event(now);
  const Instant time = latest ? latest->record.time : Instant::start();
  if (std::ranges::any_of(history_.outages(), [&](const auto& one) { return one.first <= time && time < one.second; }))
    return;
  const double y = band_level(row), share = new_share_of(step);
  const auto band = [&](double from, double to, double part, Colour colour, std::string text) -> Shape& {
    const double width = std::max(1.5, full_width * part);
    if (row.height >= 40)
      canvas.text({std::min(from, to) + 2, y - full_width / 2 - kLine, std::abs(to - from) - 4}, text, Ink::text,
                  Align::centre);
    Shape& shape = canvas.arrow({{from, y}, {to, y}}, colour, width);
    shape.tip = std::move(text);
    shape.subject = subject_of(route);
    return shape;
  };
  const auto amount = [&](double part) {
    return fmt::format("{:g}%{}", 100 * part, step.stage == Stage::canary ? " of users" : "");
  };
  if (share < 1) band(kFacade.x, kMonolith.right() - 8, 1 - share, {Ink::in_charge}, amount(1 - share));
  if (share > 0) band(kFacade.right(), row.x, share, {Ink::serving}, amount(share));
  if (step.stage == Stage::shadow) band(kFacade.right(), row.x, 0.2, {Ink::quiet}, "shadow copies").is_dashed = true;
}

void StranglerDiagram::draw_service(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now) const {
  const view::RoutePiece& change = route.piecesUntil(now).back();
  const Stage stage = change.step.stage;
  constexpr std::string_view kStages[] = {"no traffic yet", "shadow: responses unused", "canary: {} of users",
                                          "primary: all users", "migrated: all users"};
  Card card{.title = route.name,
            .condition = condition_of(system().find(route.name)->nodes, now),
            .colour = {stage == Stage::legacy ? Ink::quiet : Ink::serving},
            .is_vacant = stage == Stage::legacy,
            .subject = subject_of(route)};
  if (change.isRollback)
    card.lines.push_back({fmt::format("rolled back at {}", time_text(change.from)), Ink::refusing});
  else
    card.lines.push_back(
        {fmt::format(fmt::runtime(kStages[static_cast<std::size_t>(stage)]), strangler::to_text(change.step))});
  const view::RouteCounts total = route.totals.at(now).counts;
  const std::int64_t served = total.to_new, failed = total.failed, wrong = total.wrong;
  if (served > 0)
    card.lines.push_back({fmt::format("{}, {} {}", counted(served, "request"), wrong > failed ? wrong : failed,
                                      wrong > failed ? "wrong" : "failed"),
                          failed + wrong > 0 ? Ink::refusing : Ink::text});
  else if (const std::int64_t compared = total.compared; compared > 0)
    card.lines.push_back({fmt::format("{} compared, {} differ", compared, total.differed)});
  std::vector<std::string> steps;
  const auto taken = route.piecesUntil(now).subspan(1);
  for (const view::RoutePiece& piece : taken.last(std::min<std::size_t>(3, taken.size())))
    steps.push_back(piece.step.stage == Stage::retired ? "migrated" : strangler::to_text(piece.step));
  if (steps.size() > 1) card.lines.push_back({fmt::format("{}", fmt::join(steps, " → ")), Ink::quiet});
  canvas.card(row, card);
}

void StranglerDiagram::draw_rollback(Canvas& canvas, const view::RouteLane& route, const Box& row, RecordId now) {
  const view::RoutePiece& piece = route.piecesUntil(now).back();
  const std::string_view reason = piece.reasonText();
  const double y = row.bottom() - std::min(18.0, row.height / 5);
  canvas.arrow({{row.x, y}, {kMonolith.right() - 8, y}}, {Ink::refusing}, 3).event = piece.event;
  const std::string text = reason.empty() ? "rollback" : fmt::format("rollback: {}", reason);
  canvas.say(text);
  if (row.height < 40) return;
  canvas.cell({kFacade.centre().x - 104, y - 9, 208, 18}, {Ink::refusing}, {}, text).is_bold = true;
}

}  // namespace

std::vector<NamedDiagram> strangler_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  std::size_t number = 0;
  for (const GroupSpec& group : input.system->groups()) {
    if (!splits_traffic(group)) continue;
    if (group.values.calls().size() > 1)
      made.push_back({group.name, std::make_unique<StranglerDiagram>(input, group, number)});
    ++number;
  }
  return made;
}

}  // namespace orrery::picture::diagrams
