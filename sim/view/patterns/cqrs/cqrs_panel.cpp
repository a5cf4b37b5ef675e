// For each group of read models, how many changes each view lags behind the write side; then the age of reads.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/run_file/closing.h"
#include "view/cards/phrases.h"
#include "view/patterns/cqrs/projection_model.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"
#include "view/record_feed.h"

namespace orrery::picture::panels {

namespace {

class CqrsPanel final : public PanelSource {
 public:
  explicit CqrsPanel(const run_file::RunFile& file)
      : file_(file),
        scenario_(run_file::scenario_of(file)),
        feed_(file, Model::events(),
              {RecordKind::restarted, RecordKind::invoked, RecordKind::ok, RecordKind::failed, RecordKind::info}),
        samples_(file.info().end) {
    if (!scenario_) return;
    for (const Group& group : scenario_->groups)
      if (is_view(*group.kind)) models_.emplace_back(system_of(group.values), file.info(), spec_of(group.values));
  }

  static bool applies(const run_file::RunFile& file) {
    return !view::groupsWhoseKind(file, is_view).empty() && run_file::scenario_of(file);
  }

  bool read(std::size_t events) override {
    return feed_.read(events, [&](const run_file::Event& event) {
      samples_.add(event.record);
      for (Model& model : models_) model.follow(event.record);
    });
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    const double room =
        (viewport.height - kReadsHeight) / static_cast<double>(std::max<std::size_t>(1, models_.size()));
    std::vector<Lane> all;
    all.reserve(models_.size() + 1);
    for (const Model& model : models_)
      all.push_back(lag_lane(model, axis, std::clamp(room, 64.0, 130.0), viewport.seen));
    all.push_back(reads_lane(axis));
    return all;
  }

  std::vector<std::string> captions(Instant time) override { return texts(file_.last_until(time), time); }

  std::string summary(const run_file::Frame& frame) override {
    return fmt::format("{}\n", fmt::join(texts(frame.event, frame.time), "\n"));
  }

  Probe probe(std::size_t lane, Instant time) override {
    const std::vector<std::string> all = captions(time);
    return {lane < all.size() ? all[lane] : ""};
  }

 private:
  using Model = diagrams::ProjectionModel;
  struct ReadCounts {
    double all = 0, stale = 0, own_missed = 0;
  };
  static constexpr double kReadsHeight = 68;

  std::vector<std::string> texts(RecordId now, Instant time) const {
    std::vector<std::string> all;
    all.reserve(models_.size() + 1);
    for (const Model& model : models_) all.push_back(lag_text(model, now));
    all.push_back(reads_text(now, time));
    return all;
  }

  std::string name_of(std::span<const NodeId> nodes) const {
    const RunInfo::NodeInfo& first = file_.info().nodes[index(nodes.front())];
    return nodes.size() == 1 ? first.name : first.group;
  }

  std::string writers_of(const Model& model) const {
    std::string names;
    for (const GroupSpec* source : model.sources())
      names.append(names.empty() ? "" : ", ").append(name_of(source->nodes));
    return names.empty() ? "nobody" : names;
  }

  Lane lag_lane(const Model& model, const Axis& axis, double height, Instant seen) const {
    Lane lane{.label = writers_of(model), .height = height};
    const Band band{20, height - 26};
    const std::vector<Column> columns = axis.columns(samples_.interval(), SamplePoints::kCount, 5);
    if (columns.empty()) return lane;
    std::int64_t most = 1;
    for (const Model::Follower& view : model.followers())
      for (std::size_t i = columns.front().first; i < columns.back().end; ++i)
        most = std::max(most, model.behind(view, samples_.at(i)));
    if (seen >= axis.to()) lane.legend = {{fmt::format("lag up to {} change{}", most, most == 1 ? "" : "s")}};
    for (const Model::Follower& view : model.followers()) {
      const Colour colour{Ink::term, &view - model.followers().data() + 1};
      Shape curve = line_through({{axis.x(axis.from()), band.bottom()}}, colour, 1.5);
      for (const Column& column : columns) {
        std::int64_t lag = 0;
        for (std::size_t i = column.first; i < column.end; ++i) lag = std::max(lag, model.behind(view, samples_.at(i)));
        const double y = band.bottom() - band.height * static_cast<double>(lag) / static_cast<double>(most);
        if (y != curve.points.back().y)
          curve.points.insert(curve.points.end(), {{column.from, curve.points.back().y}, {column.from, y}});
      }
      const double end = columns.back().to;
      curve.points.insert(curve.points.end(), {{end, curve.points.back().y}, {end, band.bottom()}});
      curve.fill = {colour.ink, colour.index, 0.2 / static_cast<double>(model.followers().size())};
      curve.subject = {"projection", model.group().name, view.nodes.front()};
      if (&view == model.followers().data()) lane.subject = curve.subject;
      lane.shapes.push_back(std::move(curve));
      lane.legend.push_back({name_of(view.nodes), colour});
    }
    return lane;
  }

  Lane reads_lane(const Axis& axis) const {
    constexpr Colour kLayers[] = {{Ink::refusing}, {Ink::undecided}, {Ink::serving}};
    Lane lane{.label = "reads",
              .height = kReadsHeight,
              .legend = {{"fresh", kLayers[2]}, {"stale", kLayers[1]}, {"own write missed", kLayers[0]}}};
    std::vector<Column> columns = axis.bars(samples_.interval(), SamplePoints::kCount);
    for (Column& column : columns) {
      const ReadCounts sum = reads_between(samples_.before(column.first), samples_.before(column.end));
      column.values = {sum.own_missed, sum.stale - sum.own_missed, sum.all - sum.stale};
    }
    add_stack(lane, columns, kLayers, {20, kReadsHeight - 24});
    return lane;
  }

  ReadCounts reads_between(RecordId after, RecordId until) const {
    const auto count = [&](const diagrams::Tally& tally) {
      return static_cast<double>(tally.at(until) - tally.at(after));
    };
    ReadCounts sum;
    for (const Model& model : models_) {
      sum.all += count(model.reads().of_written);
      sum.stale += count(model.reads().stale);
      sum.own_missed += count(model.reads().own_missed);
    }
    return sum;
  }

  std::string lag_text(const Model& model, RecordId now) const {
    std::string text =
        fmt::format("{} written by {}", scene::phrase::count(model.written(now), "change"), writers_of(model));
    for (const Model::Follower& view : model.followers()) {
      const std::int64_t lag = model.behind(view, now), missed = view.progress.at(now).missed;
      text += fmt::format("; {} {}", name_of(view.nodes),
                          lag + missed > 0 ? fmt::format("lags by {}", lag) : "is up to date");
      if (missed > 0) text += fmt::format(" and has missed at least {}", missed);
    }
    return text;
  }

  // Of the last tenth of a second.
  std::string reads_text(RecordId now, Instant time) const {
    const ReadCounts sum = reads_between(file_.last_until(time - Duration::milliseconds(100)), now);
    if (sum.all <= 0) return {};
    const std::string text = fmt::format("stale reads in the last 100 ms: {} of {}", sum.stale, sum.all);
    return sum.own_missed > 0 ? fmt::format("{}; {} missed the client's own write", text, sum.own_missed) : text;
  }

  const run_file::RunFile& file_;
  const std::optional<Scenario> scenario_;
  RecordFeed feed_;
  SamplePoints samples_;
  std::vector<Model> models_;
};

}  // namespace

PanelKind cqrs_panel() { return {"cqrs", "Projection lag", CqrsPanel::applies, make_source<CqrsPanel>}; }

}  // namespace orrery::picture::panels
