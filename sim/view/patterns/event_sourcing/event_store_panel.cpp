// For each event store, its appends and the lag of its readers over time. Then the events of one aggregate with the
// state after each, and the state that a replay gives when one of them is removed or changed.
#include <algorithm>

#include <fmt/format.h>

#include "parts/events/event_domain.h"
#include "patterns/event_sourcing/time_travel.h"
#include "run/run_file/closing.h"
#include "view/cards/phrases.h"
#include "view/patterns/event_sourcing/log_model.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/recording_groups.h"
#include "view/record_feed.h"

namespace orrery::picture::panels {

namespace {

// "account 7, version 24: withdrawn 5 (log position 205)"
std::string stored_event_text(const Commit& stored) {
  return fmt::format("{}, version {}: {} {} (log position {})", diagrams::entity_text(stored), stored.version,
                     stored.event().what.text(), stored.value, stored.position);
}

class EventStorePanel final : public PanelSource {
 public:
  explicit EventStorePanel(const run_file::RunFile& file)
      : file_(file),
        scenario_(run_file::scenario_of(file)),
        feed_(file, diagrams::LogModel::events(), {RecordKind::restarted}),
        samples_(file.info().end) {
    if (!scenario_) return;
    for (const Group& group : scenario_->groups)
      if (has_event_log(*group.kind)) stores_.emplace_back(system_of(group.values), file.info(), spec_of(group.values));
  }

  static bool applies(const run_file::RunFile& file) {
    return !view::groupsWhoseKind(file, has_event_log).empty() && run_file::scenario_of(file);
  }

  bool read(std::size_t events) override {
    return feed_.read(events, [&](const run_file::Event& event) {
      samples_.add(event.record);
      for (diagrams::LogModel& store : stores_) store.follow(event.record);
    });
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    std::vector<Lane> all;
    all.reserve(stores_.size());
    for (const diagrams::LogModel& store : stores_) all.push_back(appends_lane(store, axis));
    for (const diagrams::LogModel& store : stores_)
      for (const Reader& reader : store.subscriptions()) all.push_back(lag_lane(store, reader, axis));
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    const RecordId now = file_.last_until(time);
    std::vector<std::string> all;
    all.reserve(stores_.size());
    for (const diagrams::LogModel& store : stores_)
      all.push_back(scene::phrase::count(std::ssize(store.log(now)), "event") + " in the log");
    for (const diagrams::LogModel& store : stores_)
      for (const Reader& reader : store.subscriptions()) all.push_back(lag_text(store, reader, now));
    return all;
  }

  PanelMoment at(const run_file::Frame& frame, const Viewport& viewport) override {
    replay(frame.event);
    if (steps_.empty()) return {};
    PanelMoment moment{.details = {heading_lane(viewport.pixels)}};
    if (alteration_ || first_invalid() != nullptr) moment.headlines = {{stream_text()}};
    double room = viewport.height;
    for (const diagrams::LogModel& store : stores_)
      room -= kAppendsHeight + kLagHeight * static_cast<double>(store.subscriptions().size());
    rows_ = std::min(steps_.size(), static_cast<std::size_t>(std::max(2.0, room / kRow - 1)));
    const std::size_t latest = steps_.size() - rows_;
    if (const TravelStep* step = selected_step(); step != nullptr && std::exchange(reveals_selection_, false)) {
      const auto at = static_cast<std::size_t>(step - steps_.data());
      const std::size_t first = first_row_.value_or(latest);
      if (at < first || at >= first + rows_) first_row_ = at - std::min(at, rows_ / 2);
    }
    const std::size_t first = std::min(latest, first_row_.value_or(latest));
    for (std::size_t row = first; row < first + rows_; ++row)
      moment.details.push_back(step_lane(steps_[row], viewport.pixels));
    return moment;
  }

  std::string summary(const run_file::Frame& frame) override {
    replay(frame.event);
    std::string text;
    for (const diagrams::LogModel& store : stores_) {
      text +=
          fmt::format("{} events in {}\n", store.log(frame.event).size(), file_.node_name(store.store().nodes.front()));
      for (const Reader& reader : store.subscriptions()) text += lag_text(store, reader, frame.event) + "\n";
    }
    if (!steps_.empty()) text += stream_text() + "\n";
    for (const TravelStep& step : steps_) text += fmt::format("{}: {}\n", step.commit.event().what.text(), step.state);
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    if (lane >= stores_.size()) return {};
    const std::span<const Commit> log = stores_[lane].log(file_.last_until(time));
    if (log.empty()) return {};
    return {stored_event_text(log.back()), log.back().made};
  }

  void select(std::optional<RecordId> event, std::optional<NodeId> /*node*/) override {
    if (std::exchange(selected_, event) == event || !event) return;
    for (std::size_t store = 0; store < stores_.size(); ++store)
      if (const auto log = stores_[store].log(*event); !log.empty() && log.back().made == *event) {
        chosen_ = Stream{store, log.back().entity};
        reveals_selection_ = true;
      }
  }

  // The alterations concern the selected event, or else the aggregate's latest.
  std::vector<PanelAction> actions(const run_file::Frame& frame) override {
    replay(frame.event);
    if (steps_.empty()) return {};
    const TravelStep* selected = selected_step();
    const StoredEvent event = (selected != nullptr ? *selected : steps_.back()).commit.event();
    const std::string what = fmt::format("version {} ({} {})", event.version, event.what.text(), event.value);
    const auto remove = [this, version = event.version](std::int64_t) { return alter(Alteration{version}); };
    const auto change = [this, version = event.version](std::int64_t value) {
      return alter(Alteration{version, value});
    };
    std::vector<PanelAction> all{{.label = "Remove " + what, .run = remove, .button = "What if…"},
                                 {.label = "Change the value of " + what + "…",
                                  .run = change,
                                  .button = "What if…",
                                  .prompt = "New value for " + what + ":",
                                  .number = event.value}};
    if (alteration_)
      all.push_back({"Restore the original events", [this](std::int64_t) { return alter({}); }, 0, "What if…"});
    if (const TravelStep* invalid = first_invalid())
      all.push_back({"Select the first event that left the aggregate in an invalid state",
                     [record = invalid->commit.made](std::int64_t) { return PanelAction::Effect{.select = record}; }, 0,
                     fmt::format("First invalid at version {}", invalid->commit.version)});
    return all;
  }

  bool scroll(int rows) override {
    if (steps_.size() <= rows_) return false;
    const auto latest = static_cast<std::int64_t>(steps_.size() - rows_);
    const std::int64_t from = first_row_ ? std::min(latest, static_cast<std::int64_t>(*first_row_)) : latest;
    const std::int64_t to = std::clamp<std::int64_t>(from + rows, 0, latest);
    first_row_ = to == latest ? std::nullopt : std::optional(static_cast<std::size_t>(to));
    return to != from;
  }

 private:
  using Reader = diagrams::LogModel::Subscription;
  static constexpr double kAppendsHeight = 52, kLagHeight = 26, kRow = 24;

  struct Stream {
    std::size_t store = 0;
    std::int64_t key = 0;
    bool operator==(const Stream&) const = default;
  };

  Lane appends_lane(const diagrams::LogModel& store, const Axis& axis) const {
    Lane lane = node_lane(file_, store.store().nodes.front(), kAppendsHeight);
    lane.legend = {{"appends", {Ink::serving}}};
    lane.caption_y = 11;
    const std::span<const Commit> log = store.log(file_.last());
    std::vector<Column> columns = axis.bars(samples_.interval(), SamplePoints::kCount);
    const auto events_before = [&](std::size_t at) {
      return std::ranges::upper_bound(log, samples_.before(at), {}, &Commit::made);
    };
    for (Column& column : columns)
      column.values[0] = static_cast<double>(events_before(column.end) - events_before(column.first));
    add_stack(lane, columns, std::array{Colour{Ink::serving}}, {22, kAppendsHeight - 26});
    const auto mark = [&](const diagrams::LogModel::Positions& positions, Symbol symbol, const LegendEntry& what) {
      double drawn = -1;
      for (const auto& [event, position] : positions.until(file_.last())) {
        if (position >= std::ssize(log)) continue;
        const Commit& stored = log[static_cast<std::size_t>(position)];
        if (!axis.meets(stored.time, stored.time) || (drawn >= 0 && axis.x(stored.time) < drawn + 12 * axis.pixel()))
          continue;
        if (drawn < 0) lane.legend.push_back(what);
        drawn = axis.x(stored.time);
        Shape& shape = lane.shapes.emplace_back(marker_at({drawn, 14}, symbol, 5, what.colour));
        shape.tip = fmt::format("{}: {}", what.text, stored_event_text(stored));
        shape.event = stored.made;
      }
    };
    mark(store.invalid(), Symbol::disc, {"invalid state", {Ink::refusing}});
    mark(store.parked(), Symbol::triangle, {"parked event", {Ink::slow}});
    mark(store.snapshots(), Symbol::diamond, {"snapshot", {Ink::in_charge}});
    return lane;
  }

  Lane lag_lane(const diagrams::LogModel& store, const Reader& reader, const Axis& axis) const {
    Lane lane{.label = "lag of " + reader.group->name,
              .height = kLagHeight,
              .subject = {"projection", reader.group->name, reader.group->nodes.front()},
              .caption_y = kLagHeight / 2};
    std::vector<Column> columns = axis.bars(samples_.interval(), SamplePoints::kCount);
    for (Column& column : columns)
      for (std::size_t i = column.first; i < column.end; ++i)
        column.values[0] = std::max(column.values[0], static_cast<double>(store.behind(reader, samples_.at(i))));
    // A lag of a few events is normal, and stays low.
    double full = 10;
    for (const Column& column : columns) full = std::max(full, column.values[0]);
    add_stack(lane, columns, std::array{Colour{Ink::undecided}}, {4, kLagHeight - 6}, full);
    return lane;
  }

  static std::string lag_text(const diagrams::LogModel& store, const Reader& reader, RecordId now) {
    const std::int64_t lag = store.behind(reader, now);
    return fmt::format("{} {}", reader.group->name, lag > 0 ? fmt::format("lags by {}", lag) : "is up to date");
  }

  // The stream that was selected last, or else the first that became invalid, or else the one shown so far.
  std::optional<Stream> stream_at(RecordId now) const {
    if (chosen_) return chosen_;
    std::optional<Stream> latest;
    for (std::size_t store = 0; store < stores_.size(); ++store) {
      const std::span<const Commit> log = stores_[store].log(now);
      const auto invalid = stores_[store].invalid().until(now);
      if (!invalid.empty() && invalid.front().value < std::ssize(log))
        return Stream{store, log[static_cast<std::size_t>(invalid.front().value)].entity};
      if (!latest && !log.empty()) latest = Stream{store, log.back().entity};
    }
    return shown_ ? shown_ : latest;
  }

  void replay(RecordId now) {
    if (const std::optional<Stream> stream = stream_at(now); stream != shown_) {
      shown_ = stream;
      first_row_.reset();
      alter({});
    }
    if (!shown_) return;
    const std::span<const Commit> log = stores_[shown_->store].log(now);
    const RecordId last = log.empty() ? RecordId{} : log.back().made;
    if (std::exchange(replayed_, last) != last) steps_ = travel(log, shown_->key, alteration_);
  }

  PanelAction::Effect alter(const std::optional<Alteration>& alteration) {
    alteration_ = alteration;
    replayed_.reset();
    return {};
  }

  const TravelStep* selected_step() const {
    const auto step = std::ranges::find_if(steps_, [&](const TravelStep& one) { return selected_ == one.commit.made; });
    return step == steps_.end() ? nullptr : &*step;
  }

  const TravelStep* first_invalid() const {
    const auto step = std::ranges::find_if(steps_, [](const TravelStep& one) { return !one.fault.empty(); });
    return step == steps_.end() ? nullptr : &*step;
  }

  // "account 7: balance 40; without version 12: balance 90"
  std::string stream_text() const {
    const TravelStep& last = steps_.back();
    std::string text =
        fmt::format("{} {}: {}", find_event_domain(last.commit.name)->entity, last.commit.entity, last.state);
    if (!alteration_) return text;
    if (!alteration_->value)
      return fmt::format("{}; without version {}: {}", text, alteration_->version, last.altered_state);
    return fmt::format("{}; with version {} set to {}: {}", text, alteration_->version, *alteration_->value,
                       last.altered_state);
  }

  static void add_columns(Lane& lane, double pixels, const std::array<std::string, 5>& texts, Ink ink = Ink::text) {
    constexpr double kBounds[] = {0, 0.12, 0.32, 0.5, 0.75, 1};
    for (std::size_t i = 0; i < texts.size(); ++i) {
      Shape& cell =
          lane.shapes.emplace_back(cell_between(kBounds[i] * pixels, kBounds[i + 1] * pixels, {2, kRow - 4}, {}));
      cell.text = texts[i];
      cell.text_colour = {ink};
      cell.text_size = 12;
    }
  }

  Lane heading_lane(double pixels) const {
    const Commit& last = steps_.back().commit;
    Lane lane{.label = fmt::format("{} {}", find_event_domain(last.name)->entity, last.entity),
              .height = kRow,
              .is_heading = true};
    add_columns(lane, pixels, {"Time", "Event", "Written by", "State after it", ""}, Ink::quiet);
    return lane;
  }

  Lane step_lane(const TravelStep& step, double pixels) const {
    const StoredEvent event = step.commit.event();
    const bool is_invalid = !step.fault.empty();
    Lane lane{.label = fmt::format("version {}", event.version), .height = kRow};
    lane.subject = {"stream", std::to_string(event.key),
                    stores_[shown_.value_or(Stream()).store].store().nodes.front()};
    Shape& row = lane.shapes.emplace_back(
        cell_between(1, pixels, {1, kRow - 2}, is_invalid ? Colour{Ink::refusing, 0, 0.2} : Colour{Ink::ground}));
    row.tip = stored_event_text(step.commit);
    row.event = step.commit.made;
    add_columns(lane, pixels,
                {to_text(step.commit.time), fmt::format("{} {}", event.what.text(), event.value),
                 std::string(file_.node_name(step.commit.writer)), is_invalid ? step.state + " (invalid)" : step.state,
                 alteration_ && step.altered_state != step.state ? "what if: " + step.altered_state : ""});
    if (!lane.shapes.back().text.empty()) lane.shapes.back().fill = {Ink::undecided};
    return lane;
  }

  const run_file::RunFile& file_;
  const std::optional<Scenario> scenario_;
  RecordFeed feed_;
  SamplePoints samples_;
  std::vector<diagrams::LogModel> stores_;
  std::optional<RecordId> selected_;
  std::optional<Stream> chosen_, shown_;
  std::optional<Alteration> alteration_;
  std::vector<TravelStep> steps_;         // of the stream shown
  std::optional<RecordId> replayed_;      // the end of the log that steps_ was computed from
  std::optional<std::size_t> first_row_;  // of the listed steps; nothing: the list ends with the latest
  std::size_t rows_ = 0;
  bool reveals_selection_ = false;
};

}  // namespace

PanelKind event_store_panel() {
  return {"events", "Event store", EventStorePanel::applies, make_source<EventStorePanel>};
}

}  // namespace orrery::picture::panels
