// A band for each route of a migration, in which the new service grows over the legacy system: first it gets the data,
// then shadow requests whose responses are compared, then users. Data that differs between the two is marked below.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/percent.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"
#include "view/patterns/strangler_fig/route_history.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class MigrationPanel final : public PanelSource {
 public:
  explicit MigrationPanel(const run_file::RunFile& file) : file_(file) {
    const std::size_t count = facades_of(file).size();
    facades_.reserve(count);
    for (std::size_t facade = 0; facade < count; ++facade)
      for (const view::RouteLane& route : facades_.emplace_back(file, facade).lanes()) {
        routes_.push_back(&route);
        history_of_[&route] = &facades_.back();
      }
  }

  static bool applies(const run_file::RunFile& file) { return !facades_of(file).empty(); }

  bool read(std::size_t events) override {
    bool has_more = false;
    for (view::RouteHistory& history : facades_) has_more |= history.readOn(events);
    return has_more;
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double room = viewport.height - key(viewport.pixels).height;
    const double height = std::clamp(room / static_cast<double>(std::max<std::size_t>(1, routes_.size())), 31.0, 110.0);
    const double names = height < 40 ? 13 : 16;  // above the band
    const Band whole{1, height - 5}, band{whole.top + names, whole.height - names};
    const double full_mismatch = highest_mismatch();
    std::vector<Lane> all;
    all.reserve(routes_.size());
    for (const view::RouteLane* route : routes_) {
      Lane& lane = all.emplace_back(Lane{.label = route->name,
                                         .height = height,
                                         .subject = {"route", route->name, route->service},
                                         .caption_y = band.middle()});
      for (const view::RoutePiece& piece : route->pieces)
        if (piece.step.stage != Stage::retired) axis.add_span(lane, piece.from, piece.to, band, {Ink::hairline});
      add_data(lane, axis, *route, band);
      add_traffic(lane, axis, *route, band);
      for (const view::RoutePiece& piece : route->pieces) {
        if (!axis.meets(piece.from, piece.to)) continue;
        if (piece.step.stage == Stage::shadow) add_mismatches(lane, axis, *route, piece, band, full_mismatch);
        add_stage(lane, axis, piece, whole);
      }
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    all.reserve(routes_.size());
    for (const view::RouteLane* route : routes_) all.push_back(figure_at(*route, time));
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& viewport) override {
    return {.details = {key(viewport.pixels)}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text;
    for (const view::RouteLane* route : routes_)
      text += fmt::format("{}: {}\n", route->name, describe(*route, frame.time));
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= routes_.size()) return {};
    return {describe(*routes_[lane], time), event_or_none(routes_[lane]->pieceAt(time).event)};
  }

 private:
  using Stage = strangler::Stage;
  static constexpr std::size_t kBuckets = view::RouteHistory::kBuckets + 1;
  static constexpr Colour kBackfilled{Ink::serving, 0, 0.35};

  static std::vector<std::string> facades_of(const run_file::RunFile& file) {
    return view::groupsWhoseKind(file, [](const NodeKind& kind) { return kind.name == "facade"; });
  }

  static double rate(std::uint32_t part, std::uint32_t whole) {
    return whole == 0 ? 0 : static_cast<double>(part) / whole;
  }

  static std::string percent(double share) { return rounded_percent(share, share > 0 && share < 0.1 ? 1 : 0); }

  // A percentage of a few requests would contradict the share of a canary.
  static std::string share_text(std::uint32_t part, std::uint32_t all) {
    return all < view::RouteHistory::kEnough ? fmt::format("{} of {}", part, all) : percent(rate(part, all));
  }

  static std::string word_of(const strangler::Step& step) {
    switch (step.stage) {
      case Stage::legacy: return "legacy";
      case Stage::shadow: return "shadow";
      case Stage::canary: return to_text(step) + " canary";
      case Stage::primary: return "new, legacy on standby";
      case Stage::retired: break;
    }
    return "new";
  }

  Duration bucket() const { return facades_.front().bucket(); }
  std::size_t bucket_of(Instant time) const { return facades_.front().bucketOf(time); }

  Instant start_of(std::size_t number) const { return Instant::at(bucket() * static_cast<std::int64_t>(number)); }

  view::RouteCounts stage_counts(const view::RouteLane& route, Instant time) const {
    return route.inStage(file_.last_until(time));
  }

  view::RouteCounts recent_counts(const view::RouteLane& route, Instant time) const {
    return history_of_.at(&route)->recent(route, file_.last_until(time), time);
  }

  // The rate that fills a band, for all routes.
  double highest_mismatch() const {
    double most = 0.01;
    for (const view::RouteLane* route : routes_)
      for (const view::RoutePiece& piece : route->pieces) {
        if (piece.step.stage != Stage::shadow) continue;
        const view::RouteCounts sum = route->between(piece.from, piece.to);
        most = std::max({most, 1.5 * rate(sum.differed, sum.compared), 1.5 * rate(sum.noisy, sum.controls)});
      }
    return most;
  }

  void add_data(Lane& lane, const Axis& axis, const view::RouteLane& route, Band band) const {
    std::vector<Column> copied = axis.columns(bucket(), route.data.empty() ? 0 : kBuckets), differing = copied;
    const double first_step = axis.x(route.pieces.front().to);
    std::erase_if(copied, [&](const Column& column) { return column.from >= first_step; });
    for (Column& column : copied) column.values[0] = route.dataAt(start_of(column.first + 1)).copied;
    add_stack(lane, copied, {&kBackfilled, 1}, band, 1);
    for (Column& column : differing)
      for (std::size_t i = column.first; i < column.end; ++i)
        column.values[0] = std::max<double>(column.values[0], route.dataAt(start_of(i + 1)).differing);
    add_stack(lane, differing, std::array{Colour{Ink::refusing}}, {band.bottom() + 1, 3});
  }

  // A column stays within one stage, and is as wide as it takes to measure a share. It never bridges a silence.
  void add_traffic(Lane& lane, const Axis& axis, const view::RouteLane& route, Band band) const {
    std::vector<Column> shares;
    const std::vector<Column> columns = axis.columns(bucket(), kBuckets, 2);
    const auto piece_of = [&](const Column& column) {
      return &route.pieceAt(start_of(column.end) - Duration::nanoseconds(1));
    };
    const Duration silence = route.totals.latest().silence();
    for (std::size_t n = 0, first = 0; n < columns.size(); ++n) {
      const Instant end = start_of(columns[n].end);
      const view::RouteCounts sum = route.between(start_of(columns[first].first), end);
      const std::uint32_t all = sum.requests();
      const bool goes_on = n + 1 < columns.size() && piece_of(columns[n]) == piece_of(columns[n + 1]) &&
                           route.between(end, end + silence).requests() > 0 &&
                           (all > 0 || route.between(end - silence, end).requests() > 0);
      if (all < view::RouteHistory::kEnough && goes_on) continue;
      const double hurt = std::min(1.0, rate(sum.wrong + sum.failed, all));
      shares.push_back({0, 0, columns[first].from, columns[n].to, {hurt, std::max(0.0, rate(sum.to_new, all) - hurt)}});
      first = n + 1;
    }
    add_stack(lane, shares, std::array{Colour{Ink::refusing}, Colour{Ink::serving}}, band, 1);
    for (const auto& [from, to] : history_of_.at(&route)->outages())
      if (Shape* outage = axis.add_span(lane, from, to, band, {Ink::refusing})) outage->tip = "no facade runs";
  }

  // Mismatches are an area and the baseline noise is a line: what exceeds the line is caused by the new service.
  void add_mismatches(Lane& lane, const Axis& axis, const view::RouteLane& route, const view::RoutePiece& piece,
                      Band band, double full) const {
    const auto y = [&](double share) { return band.bottom() - band.height * std::min(1.0, share / full); };
    Shape area{.form = Form::series, .fill = {Ink::undecided}}, noise = line_through({}, {Ink::text}, 1.5);
    for (const Column& column : axis.columns(bucket(), std::min(kBuckets, bucket_of(piece.to) + 1))) {
      const view::RouteCounts sum = route.between(piece.from, start_of(column.end));
      const double x = std::min(column.to, axis.x(piece.to));
      if (sum.compared > 0) area.points.push_back({x, y(rate(sum.differed, sum.compared))});
      if (sum.controls > 0) noise.points.push_back({x, y(rate(sum.noisy, sum.controls))});
    }
    if (area.points.empty()) return;
    area.points.insert(area.points.end(), {{area.points.back().x, band.bottom()}, {area.points[0].x, band.bottom()}});
    lane.shapes.push_back(std::move(area));
    if (!noise.points.empty()) lane.shapes.push_back(std::move(noise));
  }

  void add_stage(Lane& lane, const Axis& axis, const view::RoutePiece& piece, Band band) const {
    Shape name = cell_between(axis.x(piece.from), axis.x(piece.to), {band.top, std::min(13.0, band.height)}, {});
    name.text = piece.isRollback ? "rolled back to " + word_of(piece.step) : word_of(piece.step);
    if (piece.event != RecordId{} && axis.meets(piece.from, piece.from)) {
      const double x = axis.x(piece.from);
      Shape& line = lane.shapes.emplace_back(line_through({{x, band.top}, {x, band.bottom()}},
                                                          {piece.isRollback ? Ink::refusing : Ink::quiet},
                                                          piece.isRollback ? 2 : 1));
      line.tip = fmt::format("{} at {}", name.text, view::instantText(piece.from));
      line.event = event_or_none(piece.event);
    }
    if (text_width(name.text) + 8 > axis.pixels_between(piece.from, piece.to))
      name.text = piece.isRollback ? "rollback" : piece.step.stage == Stage::canary ? to_text(piece.step) : name.text;
    lane.shapes.push_back(std::move(name));
  }

  Lane key(double pixels) const {
    const bool has_data = std::ranges::any_of(routes_, [](const auto* route) { return !route->data.empty(); });
    const bool has_shadow = std::ranges::any_of(routes_, [](const auto* route) {
      return std::ranges::any_of(route->pieces, [](const auto& piece) { return piece.step.stage == Stage::shadow; });
    });
    std::vector<KeyEntry> entries{{{"legacy system", {Ink::hairline}}},
                                  {{"new service", {Ink::serving}}},
                                  {{"failed or wrong", {Ink::refusing}}}};
    if (has_shadow)
      entries.insert(entries.end(), {{{"response mismatch", {Ink::undecided}}}, {{"baseline noise", {Ink::text}}}});
    if (has_data)
      entries.insert(entries.end(), {{{"backfilled", kBackfilled}}, {{"data mismatch (below)", {Ink::refusing}}}});
    return key_lane(entries, pixels);
  }

  std::string figure_at(const view::RouteLane& route, Instant time) const {
    const Stage stage = route.pieceAt(time).step.stage;
    if (stage == Stage::legacy) {
      const double copied = route.dataAt(time).copied;
      return copied > 0 && copied < 1 ? percent(copied) + " backfilled" : "";
    }
    if (stage == Stage::shadow) {
      const view::RouteCounts sum = stage_counts(route, time);
      return fmt::format("{} mismatch, noise {}", percent(rate(sum.differed, sum.compared)),
                         percent(rate(sum.noisy, sum.controls)));
    }
    const view::RouteCounts sum = recent_counts(route, time);
    const std::uint32_t all = sum.to_old + sum.to_new, hurt = sum.wrong + sum.failed;
    if (all == 0) return "no requests";
    if (stage != Stage::canary && sum.to_old + hurt == 0) return {};  // the band says as much
    const std::string share = share_text(sum.to_new, all) + " to the new service";
    return hurt == 0 ? share : fmt::format("{}; {} failed or wrong", share, share_text(std::min(hurt, all), all));
  }

  std::string describe(const view::RouteLane& route, Instant time) const {
    const view::RoutePiece& piece = route.pieceAt(time);
    const view::RouteCounts recent = recent_counts(route, time);
    std::string text = fmt::format("{} since {}", word_of(piece.step), view::instantText(piece.from));
    if (const std::uint32_t all = recent.to_old + recent.to_new; all > 0)
      text += fmt::format("; {} of the requests go to the new service", share_text(recent.to_new, all));
    if (piece.step.stage == Stage::shadow) {
      const view::RouteCounts sum = stage_counts(route, time);
      text += fmt::format("; {} of responses differ, baseline noise {}", percent(rate(sum.differed, sum.compared)),
                          percent(rate(sum.noisy, sum.controls)));
    }
    if (recent.wrong > 0) text += fmt::format("; {} wrong responses", recent.wrong);
    if (recent.failed > 0) text += fmt::format("; {} failed requests", recent.failed);
    if (route.data.empty()) return text;
    const view::RouteData data = route.dataAt(time);
    if (data.copied < 1) text += fmt::format("; {} backfilled", percent(data.copied));
    if (data.differing > 0)
      text += fmt::format("; {} {} between the two systems", data.differing,
                          data.differing == 1 ? "entity differs" : "entities differ");
    return text;
  }

  const run_file::RunFile& file_;
  std::vector<view::RouteHistory> facades_;
  std::vector<const view::RouteLane*> routes_;  // of all facades
  std::map<const view::RouteLane*, const view::RouteHistory*> history_of_;
};

}  // namespace

PanelKind migration_panel() { return {"migration", "Migration", MigrationPanel::applies, make_source<MigrationPanel>}; }

}  // namespace orrery::picture::panels
