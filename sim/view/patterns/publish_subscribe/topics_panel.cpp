// For each topic and each of its consumer groups: the backlog, delivery problems, rebalances and partition owners.
// The selected message's steps and attempts come first.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/run_file/closing.h"
#include "view/patterns/panels/lane_parts.h"
#include "view/patterns/panels/panel_kinds.h"
#include "view/patterns/publish_subscribe/message_way.h"
#include "view/patterns/publish_subscribe/topic_model.h"
#include "view/record_feed.h"
#include "view/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class TopicsPanel final : public PanelSource {
 public:
  explicit TopicsPanel(const run_file::RunFile& file)
      : file_(file),
        scenario_(run_file::scenario_of(file)),
        feed_(file, {}, record_kinds()),
        samples_(file.info().end) {
    if (!scenario_) return;
    const SystemGraph& system = system_of(scenario_->groups.front().values);
    for (const auto& [broker, name] : diagrams::modelled_topics(system)) {
      const diagrams::TopicModel& topic = topics_.emplace_back(system, file.info(), *broker, name);
      for (const Subscription& one : topic.subscriptions()) {
        const std::string read_topic = topic_or_first(*broker, one.group().link(LinkType::reads).topic);
        rows_.push_back(
            {read_topic.empty() ? broker->name : fmt::format("{}/{}", broker->name, read_topic), &topic, &one});
      }
    }
    std::ranges::stable_sort(rows_, {}, &Row::heading);
  }

  static bool applies(const run_file::RunFile& file) { return !TopicsPanel(file).rows_.empty(); }

  bool read(std::size_t events) override {
    traced_until_.reset();
    const bool has_more = feed_.read(events, [&](const run_file::Event& event) { follow(event.record); });
    if (!has_more)
      for (diagrams::TopicModel& topic : topics_) topic.find_lost(file_.last(), file_.reached());
    return has_more;
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    seen_ = viewport.seen;
    std::vector<Lane> all = way_lanes(axis, viewport);
    backlogs_.clear();
    std::string topic;
    double scale = 1;  // shared, so that the backlogs can be compared
    for (const Row& row : rows_)
      for (const Column& column : backlog_columns(row, axis)) scale = std::max(scale, column.values[0]);
    for (const Row& row : rows_) {
      const Subscription& one = *row.subscription;
      if (std::exchange(topic, row.heading) != row.heading && rows_.front().heading != rows_.back().heading)
        all.push_back(
            {.label = topic, .height = kRow, .subject = {.name = row.topic->broker().name}, .is_heading = true});
      backlogs_[all.size()] = &row;
      const auto first = std::ssize(all);
      all.push_back(backlog_lane(row, axis, scale));
      for (const What what : problems_of(one)) all.push_back(problem_lane(one, what, axis));
      // Every group rebalances briefly when it starts.
      const auto is_notable = [&](const auto& span) {
        return span.from <= seen_ && seconds_of(span.to) > 20 * axis.pixel();
      };
      if (std::ranges::any_of(one.rebalances(), is_notable)) all.push_back(rebalance_lane(one, axis));
      for (const auto& [partition, pieces] : one.owners()) all.push_back(owner_lane(one, partition, pieces, axis));
      for (auto lane = all.begin() + first; lane != all.end(); ++lane)
        lane->subject = {"consumer-group", one.group().name};
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    const RecordId now = file_.last_until(time);
    for (const auto& [lane, row] : backlogs_) {
      all.resize(lane + 1);
      all[lane] = fmt::format("backlog {}", row->backlog(now));
    }
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& /*viewport*/) override {
    if (way().empty()) return {};
    return {.headlines = {{headline()}}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text, topic;
    for (const Row& row : rows_) {
      const Subscription& one = *row.subscription;
      if (std::exchange(topic, row.heading) != row.heading) text += fmt::format("Topic {}\n", topic);
      text += fmt::format("{}\n", backlog_text(row, frame.event));
      for (const What what : problems_of(one)) text += fmt::format("{}\n", count_text(one, what));
      for (const auto& [partition, pieces] : one.owners())
        for (const Subscription::Span& piece : pieces)
          if (piece.from <= frame.time && frame.time < piece.to)
            text += fmt::format("partition {}: {}\n", partition, owner_text(piece));
    }
    if (!way().empty()) text += headline() + "\n";
    for (const view::Leg& leg : way()) text += fmt::format("{} {}\n", file_.node_name(leg.node), leg.text);
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    const auto backlog = backlogs_.find(lane);
    if (backlog == backlogs_.end()) return {};
    const RecordId now = file_.last_until(time);
    const std::string text = backlog_text(*backlog->second, now);
    const std::int64_t message = backlog->second->topic->latest_message(now);
    return first_events_.contains(message) ? tracing(message, text) : Probe{text};
  }

  // A message stays selected until another one is, or nothing at all.
  void select(std::optional<RecordId> event, std::optional<NodeId> /*node*/) override {
    const auto selected = event ? file_.event(*event) : std::nullopt;
    const auto message = selected ? view::messageOf(selected->record) : std::nullopt;
    if ((message || !event) && std::exchange(message_, message) != message) traced_until_.reset();
  }

  std::optional<std::pair<Instant, Instant>> focus() const override {
    if (way_.empty()) return std::nullopt;
    Instant last = way_.back().from;
    for (const view::Leg& leg : way_)
      if (leg.to != Instant::max()) last = std::max(last, leg.to);
    return std::pair(way_.front().from, last);
  }

  std::vector<PanelAction> actions(const run_file::Frame& /*frame*/) override {
    const auto trace = [this](std::int64_t) { return PanelAction::Effect{.select = next_problem()}; };
    const bool has_any =
        std::ranges::any_of(rows_, [&](const Row& row) { return !problems_of(*row.subscription).empty(); });
    return {{"Trace the next message that had a delivery problem", trace, 'M', has_any ? "Next problem" : ""}};
  }

 private:
  using Subscription = diagrams::SubscriptionModel;
  using Problem = Subscription::Problem;
  using What = Problem::What;
  struct Row {
    std::string heading;  // "news/orders"
    const diagrams::TopicModel* topic;
    const Subscription* subscription;
    std::int64_t backlog(RecordId now) const { return topic->lag(*subscription, now); }
  };
  static constexpr double kRow = 22;

  static const char* word_of(What what) {
    switch (what) {
      case What::lost: return "lost";
      case What::duplicated: return "duplicated";
      case What::out_of_order: return "out of order";
      case What::dead_lettered: return "dead-lettered";
      case What::retried: break;
    }
    return "retried";
  }

  // The way of a message can include any domain event.
  static std::vector<RecordKind> record_kinds() {
    std::vector<RecordKind> kinds = diagrams::TopicModel::kinds();
    kinds.push_back(RecordKind::event);
    return kinds;
  }

  void follow(const Record& record) {
    if (record.node == kNoNode) return;
    samples_.add(record);
    records_.push_back(record);
    if (const auto message = view::messageOf(record)) first_events_.try_emplace(*message, record.id);
    for (diagrams::TopicModel& topic : topics_) topic.follow(record);
  }

  std::set<What> problems_of(const Subscription& one) const {
    std::set<What> kinds;
    for (const Problem& problem : one.problems())
      if (problem.since <= seen_) kinds.insert(problem.what);
    return kinds;
  }

  // Counts occurrences, but each retried message only once.
  std::string count_text(const Subscription& one, What what) const {
    std::set<std::int64_t> retried;
    const auto count = std::ranges::count_if(one.problems(), [&](const Problem& problem) {
      return problem.what == what && problem.since <= seen_ &&
             (what != What::retried || retried.insert(problem.operation).second);
    });
    const std::string qualifier =
        what == What::lost ? one.lost_qualifier(file_.last_until(std::min(seen_, file_.reached()))) : "";
    return fmt::format("{}{} {}", qualifier, count, word_of(what));
  }

  static std::string backlog_text(const Row& row, RecordId now) {
    return fmt::format("{}: backlog of {} messages", row.subscription->group().name, row.backlog(now));
  }

  std::string owner_text(const Subscription::Span& piece) const {
    return piece.owner == kNoNode ? "unassigned" : std::string(file_.node_name(piece.owner));
  }

  Probe tracing(std::int64_t message, const std::string& text) const {
    return {fmt::format("{}\nClick to trace message {}", text, message), first_events_.at(message)};
  }

  std::vector<Column> backlog_columns(const Row& row, const Axis& axis) const {
    std::vector<Column> columns = axis.columns(samples_.interval(), SamplePoints::kCount, 2);
    for (Column& column : columns)
      for (std::size_t i = column.first; i < column.end; ++i)
        column.values[0] = std::max(column.values[0], static_cast<double>(row.backlog(samples_.at(i))));
    return columns;
  }

  Lane backlog_lane(const Row& row, const Axis& axis, double scale) const {
    Lane lane{.label = row.subscription->group().name, .height = 44, .caption_y = 29};
    lane.is_heading = true;
    const std::vector<Column> columns = backlog_columns(row, axis);
    double peak = 0;
    for (const Column& column : columns) peak = std::max(peak, column.values[0]);
    lane.legend = {{seen_ < file_.reached() ? "backlog" : fmt::format("peak backlog {}", peak)}};
    add_stack(lane, columns, std::array{Colour{Ink::slow, 0, 0.3}}, {7, 32}, scale);
    if (!lane.shapes.empty()) lane.shapes[0].stroke = {Ink::slow};
    return lane;
  }

  Lane problem_lane(const Subscription& one, What what, const Axis& axis) const {
    const Colour colour{what == What::retried ? Ink::slow : Ink::refusing};
    Lane lane{.height = kRow, .legend = {{count_text(one, what), colour}}};
    double drawn = -1;
    for (const Problem& problem : one.problems()) {
      if (problem.what != what || problem.since > seen_ || !axis.meets(problem.time, problem.time)) continue;
      const double x = axis.x(problem.time);
      if (drawn >= 0 && x < drawn + 4 * axis.pixel()) continue;
      drawn = x;
      Shape& marker = lane.shapes.emplace_back(marker_at({x, kRow / 2}, Symbol::diamond, 5.5, colour));
      Probe trace = tracing(problem.operation, word_of(what));
      marker.tip = std::move(trace.tip);
      marker.event = trace.event;
    }
    return lane;
  }

  static Lane rebalance_lane(const Subscription& one, const Axis& axis) {
    Lane lane{.height = kRow, .legend = {{"rebalances"}}};
    double labelled = -1;
    for (const Subscription::Span& rebalance : one.rebalances()) {
      Shape* shape = axis.add_span(lane, rebalance.from, rebalance.to, {3, kRow - 6}, {Ink::undecided});
      if (shape == nullptr) continue;
      shape->tip = fmt::format("{} rebalancing since {}", one.group().name, view::instantText(rebalance.from));
      shape->event = rebalance.event;
      if (rebalance.to > axis.to() || axis.x(rebalance.to) < labelled) continue;
      const double x = axis.x(rebalance.to) + 3 * axis.pixel();
      lane.shapes.push_back(label_at({x, kRow / 2}, to_text(rebalance.to - rebalance.from)));
      labelled = x + 56 * axis.pixel();
    }
    return lane;
  }

  Lane owner_lane(const Subscription& one, std::int32_t partition, const std::vector<Subscription::Span>& pieces,
                  const Axis& axis) const {
    const std::string name = fmt::format("partition {}", partition);
    Lane lane{.height = kRow, .legend = {{name}}};
    const auto& nodes = file_.info().nodes;
    const auto first = std::ranges::find(nodes, one.group().name, &RunInfo::NodeInfo::group) - nodes.begin();
    for (const Subscription::Span& piece : pieces) {
      const bool is_owned = piece.owner != kNoNode;
      const Colour fill =
          is_owned ? Colour{Ink::term, index(piece.owner) - first, 0.55} : Colour{Ink::refusing, 0, 0.2};
      Shape* shape = axis.add_span(lane, piece.from, piece.to, {1, kRow - 4}, fill);
      if (shape == nullptr) continue;
      shape->text = owner_text(piece);
      shape->tip = fmt::format("{}: {} since {}", name, shape->text, view::instantText(piece.from));
      shape->event = piece.event;
      shape->subject = {"consumer-group", one.group().name, piece.owner};
    }
    return lane;
  }

  // Of a long way, the first and the last steps.
  const std::vector<view::Leg>& way() {
    constexpr std::ptrdiff_t kMostLegs = 40;
    if (std::exchange(traced_until_, seen_) == seen_) return way_;
    way_.clear();
    const auto end = std::ranges::upper_bound(records_, seen_, {}, &Record::time);
    if (message_) way_ = view::wayOf(*message_, {records_.begin(), end}, file_.info());
    if (const std::ptrdiff_t more = std::ssize(way_) - kMostLegs; more > 1) {
      const auto first = way_.begin() + kMostLegs * 3 / 4;
      *first = {first->from, first[more].from, first->event,
                kNoNode,     Standing::down,   fmt::format("{} more steps and attempts", more)};
      way_.erase(first + 1, first + more);
    }
    return way_;
  }

  // A dot for each step and a bar for what lasts, with the text on the side that has room.
  std::vector<Lane> way_lanes(const Axis& axis, const Viewport& viewport) {
    std::vector<Lane> all;
    for (const view::Leg& leg : way()) {
      Lane& lane = all.emplace_back(node_lane(file_, leg.node, 18));
      const double left = axis.x(leg.from), right = axis.x(leg.to), gap = 7 * axis.pixel();
      const bool is_step = leg.from == leg.to;
      Colour fill = colour_of(leg.standing);
      fill.opacity = is_step ? 1 : 0.55;
      Shape mark = is_step ? marker_at({left, 8}, Symbol::disc, 4, fill) : cell_between(left, right, {1.5, 13}, fill);
      Shape label = label_at({right + gap, 8}, leg.text);
      const double width = text_width(leg.text) * axis.pixel() + gap;
      if (right + width > seconds_of(std::min(viewport.to, viewport.seen))) {
        const bool fits_before = left - width > seconds_of(viewport.from);
        label = fits_before ? label_at({left - gap, 8}, leg.text, Ink::text, Align::right)
                            : label_at({left + gap, 8}, leg.text);
      }
      const bool has_length = !is_step && leg.to != Instant::max();
      mark.tip = label.tip = fmt::format("at {}{}{}: {}", view::instantText(leg.from), has_length ? ", for " : "",
                                         has_length ? to_text(leg.to - leg.from) : "", leg.text);
      mark.event = label.event = leg.event;
      if (axis.meets(leg.from, leg.to)) lane.shapes.push_back(std::move(mark));
      lane.shapes.push_back(std::move(label));
    }
    return all;
  }

  std::string headline() const {
    std::vector<std::string> fates;
    for (const Row& row : rows_) {
      const Subscription& one = *row.subscription;
      std::optional<What> worst;
      for (const Problem& problem : one.problems())
        if (problem.operation == message_ && problem.since <= seen_)
          worst = std::min(problem.what, worst.value_or(problem.what));
      if (worst) fates.push_back(fmt::format("{} for {}", word_of(*worst), one.group().name));
    }
    return fmt::format("Message {}{}{}", message_.value_or(0), fates.empty() ? "" : ": ", fmt::join(fates, ", "));
  }

  // The worst problems come first, and the first follows the last.
  std::optional<RecordId> next_problem() const {
    std::vector<Problem> all;
    for (const Row& row : rows_)
      all.insert(all.end(), row.subscription->problems().begin(), row.subscription->problems().end());
    std::ranges::stable_sort(all, {}, &Problem::what);
    std::set<std::int64_t> known;
    std::erase_if(all, [&](const Problem& one) { return one.since > seen_ || !known.insert(one.operation).second; });
    if (all.empty()) return std::nullopt;
    auto following = std::ranges::find(all, message_.value_or(0), &Problem::operation);
    if (following != all.end()) ++following;
    if (following == all.end()) following = all.begin();
    return first_events_.at(following->operation);
  }

  const run_file::RunFile& file_;
  const std::optional<Scenario> scenario_;
  RecordFeed feed_;
  SamplePoints samples_;
  std::deque<diagrams::TopicModel> topics_;
  std::vector<Row> rows_;
  std::vector<Record> records_;
  std::map<std::int64_t, RecordId> first_events_;  // by message
  Instant seen_ = Instant::max();
  std::map<std::size_t, const Row*> backlogs_;  // by lane
  std::optional<std::int64_t> message_;         // the selected one
  std::vector<view::Leg> way_;
  std::optional<Instant> traced_until_;  // nothing: way_ is out of date
};

}  // namespace

PanelKind topics_panel() { return {"topics", "Topics", TopicsPanel::applies, make_source<TopicsPanel>}; }

}  // namespace orrery::picture::panels
