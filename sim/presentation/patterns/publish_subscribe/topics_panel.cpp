// For each topic and each of its consumer groups: the backlog, delivery problems, rebalances and partition owners.
// The selected message's steps and attempts come first.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "presentation/patterns/panels/lane_parts.h"
#include "presentation/patterns/panels/panel_kinds.h"
#include "presentation/patterns/topic_history.h"
#include "presentation/timeline_axis.h"

namespace orrery::picture::panels {

namespace {

class TopicsPanel final : public PanelSource {
 public:
  explicit TopicsPanel(const run_file::RunFile& file) : file_(file), history_(file) {}

  static bool applies(const run_file::RunFile& file) { return !gui::readersOf(file).empty(); }

  bool read(std::size_t events) override {
    traced_until_.reset();
    return history_.readOn(events);
  }

  std::vector<Lane> lanes(const Viewport& viewport) override {
    const Axis axis(viewport, file_);
    seen_ = viewport.seen;
    std::vector<Lane> all = way_lanes(axis, viewport);
    backlogs_.clear();
    std::string topic;
    for (const std::size_t group : groups_by_topic()) {
      const gui::Subscription& one = history_.subscriptions()[group];
      if (std::exchange(topic, one.topicName) != one.topicName) {
        Lane& heading = all.emplace_back(Lane{.label = "topic", .height = 17, .is_heading = true});
        heading.subject.name = one.topic;
        heading.shapes = {label_at({axis.x(axis.from()), 9}, topic)};
        heading.shapes[0].is_bold = true;
      }
      backlogs_[all.size()] = group;
      const auto first = std::ssize(all);
      all.push_back(backlog_lane(one, axis));
      for (const What what : problems_of(one)) all.push_back(problem_lane(one, what, axis));
      if (!one.rebalances.empty()) all.push_back(rebalance_lane(one, axis));
      for (const auto& [partition, pieces] : one.partitions) all.push_back(owner_lane(one, partition, pieces, axis));
      for (auto lane = all.begin() + first; lane != all.end(); ++lane) lane->subject = {"consumer-group", one.group};
    }
    return all;
  }

  std::vector<std::string> captions(Instant time) override {
    std::vector<std::string> all;
    for (const auto& [lane, group] : backlogs_) {
      all.resize(lane + 1);
      if (const gui::Subscription& one = history_.subscriptions()[group]; one.hasBacklog)
        all[lane] = fmt::format("backlog {}", backlog_at(one, time));
    }
    return all;
  }

  PanelMoment at(const run_file::Frame& /*frame*/, const Viewport& /*viewport*/) override {
    if (way().empty()) return {};
    return {.headlines = {{headline()}}};
  }

  std::string summary(const run_file::Frame& frame) override {
    std::string text, topic;
    for (const std::size_t group : groups_by_topic()) {
      const gui::Subscription& one = history_.subscriptions()[group];
      if (std::exchange(topic, one.topicName) != one.topicName) text += fmt::format("Topic {}\n", topic);
      text += fmt::format("{}\n", backlog_text(one, frame.time));
      for (const What what : problems_of(one)) text += fmt::format("{}\n", count_text(one, what));
      for (const auto& [partition, pieces] : one.partitions)
        for (const gui::OwnedPiece& piece : pieces)
          if (piece.from <= frame.time && frame.time < piece.to)
            text += fmt::format("partition {}: {}\n", partition / one.slot.count, owner_text(piece));
    }
    if (!way().empty()) text += headline() + "\n";
    for (const gui::Leg& leg : way()) text += fmt::format("{} {}\n", file_.node_name(leg.node), leg.text);
    return text;
  }

  Probe probe(std::size_t lane, Instant time) override {
    const auto backlog = backlogs_.find(lane);
    if (backlog == backlogs_.end()) return {};
    const gui::Subscription& one = history_.subscriptions()[backlog->second];
    const auto message = history_.messageAt(one, time);
    return message ? tracing(*message, backlog_text(one, time)) : Probe{backlog_text(one, time)};
  }

  // A message stays selected until another one is, or nothing at all.
  void select(std::optional<RecordId> event, std::optional<NodeId> /*node*/) override {
    const auto selected = event ? file_.event(*event) : std::nullopt;
    const auto message = selected ? gui::messageOf(selected->record) : std::nullopt;
    if ((message || !event) && std::exchange(message_, message) != message) traced_until_.reset();
  }

  std::optional<std::pair<Instant, Instant>> focus() const override {
    if (way_.empty()) return std::nullopt;
    Instant last = way_.back().from;
    for (const gui::Leg& leg : way_)
      if (leg.to != Instant::max()) last = std::max(last, leg.to);
    return std::pair(way_.front().from, last);
  }

  std::vector<PanelAction> actions(const run_file::Frame& /*frame*/) override {
    const auto trace = [this](std::int64_t) { return PanelAction::Effect{.select = next_problem()}; };
    return {{"Trace the next message that had a delivery problem", trace, 'M', "Next problem"}};
  }

 private:
  using What = gui::Mishap::What;
  static constexpr double kRow = 15;

  static const char* word_of(What what) {
    switch (what) {
      case What::lost: return "lost";
      case What::doneAgain: return "duplicated";
      case What::outOfOrder: return "out of order";
      case What::putAside: return "dead-lettered";
      case What::triedAgain: break;
    }
    return "retried";
  }

  std::vector<std::size_t> groups_by_topic() const {
    std::vector<std::size_t> groups(history_.subscriptions().size());
    for (std::size_t i = 0; i < groups.size(); ++i) groups[i] = i;
    std::ranges::stable_sort(groups, {}, [&](std::size_t i) { return history_.subscriptions()[i].topicName; });
    return groups;
  }

  std::set<What> problems_of(const gui::Subscription& one) const {
    std::set<What> kinds;
    for (const gui::Mishap& mishap : one.mishaps)
      if (mishap.since <= seen_) kinds.insert(mishap.what);
    return kinds;
  }

  // Counts occurrences, but each retried message only once.
  std::string count_text(const gui::Subscription& one, What what) const {
    std::set<std::int64_t> retried;
    const auto count = std::ranges::count_if(one.mishaps, [&](const gui::Mishap& mishap) {
      return mishap.what == what && mishap.since <= seen_ &&
             (what != What::triedAgain || retried.insert(mishap.operation).second);
    });
    return fmt::format("{} {}", count, word_of(what));
  }

  std::int32_t backlog_at(const gui::Subscription& one, Instant time) const {
    const auto bucket = static_cast<std::size_t>(time.since_start() / history_.bucket());
    return one.behind.empty() ? 0 : one.behind[std::min(bucket, one.behind.size() - 1)];
  }

  std::string backlog_text(const gui::Subscription& one, Instant time) const {
    if (!one.hasBacklog) return one.group + ": the backlog is not recorded";
    return fmt::format("{}: backlog of {} messages", one.group, backlog_at(one, time));
  }

  std::string owner_text(const gui::OwnedPiece& piece) const {
    return piece.owner == kNoNode ? "unassigned" : std::string(file_.node_name(piece.owner));
  }

  Probe tracing(std::int64_t message, const std::string& text) const {
    return {fmt::format("{}\nClick to trace message {}", text, message), history_.firstEventOf(message)};
  }

  Lane backlog_lane(const gui::Subscription& one, const Axis& axis) const {
    if (!one.hasBacklog) return {.label = one.group, .height = 20};
    Lane lane{.label = one.group, .height = 38, .caption_y = 11};
    const std::int32_t peak = one.behind.empty() ? 0 : std::ranges::max(one.behind);
    lane.legend = {{seen_ < file_.reached() ? "backlog" : fmt::format("peak backlog {}", peak)}};
    std::vector<Column> columns = axis.columns(history_.bucket(), one.behind.size(), 2);
    for (Column& column : columns)
      for (std::size_t i = column.first; i < column.end; ++i)
        column.values[0] = std::max<double>(column.values[0], one.behind[i]);
    add_stack(lane, columns, std::array{Colour{Ink::undecided, 0, 0.55}}, {5, 32}, std::max(1, peak));
    if (!lane.shapes.empty()) lane.shapes[0].stroke = {Ink::quiet};
    return lane;
  }

  Lane problem_lane(const gui::Subscription& one, What what, const Axis& axis) const {
    const Colour colour{what == What::triedAgain ? Ink::slow : Ink::refusing};
    Lane lane{.height = kRow, .legend = {{count_text(one, what), colour}}};
    double drawn = -1;
    for (const gui::Mishap& mishap : one.mishaps) {
      if (mishap.what != what || mishap.since > seen_ || !axis.meets(mishap.time, mishap.time)) continue;
      const double x = axis.x(mishap.time);
      if (drawn >= 0 && x < drawn + 4 * axis.pixel()) continue;
      drawn = x;
      Shape& marker = lane.shapes.emplace_back(marker_at({x, kRow / 2}, Symbol::diamond, 5.5, colour));
      Probe trace = tracing(mishap.operation, word_of(what));
      marker.tip = std::move(trace.tip);
      marker.event = trace.event;
    }
    return lane;
  }

  static Lane rebalance_lane(const gui::Subscription& one, const Axis& axis) {
    Lane lane{.height = kRow, .legend = {{"rebalances"}}};
    double labelled = -1;
    for (const gui::Rebalance& rebalance : one.rebalances) {
      Shape* shape = axis.add_span(lane, rebalance.from, rebalance.to, {3, kRow - 6}, {Ink::undecided});
      if (shape == nullptr) continue;
      shape->tip = fmt::format("{} rebalancing since {}", one.group, gui::instantText(rebalance.from));
      shape->event = rebalance.event;
      if (rebalance.to > axis.to() || axis.x(rebalance.to) < labelled) continue;
      const double x = axis.x(rebalance.to) + 3 * axis.pixel();
      lane.shapes.push_back(label_at({x, kRow / 2}, to_text(rebalance.to - rebalance.from)));
      labelled = x + 56 * axis.pixel();
    }
    return lane;
  }

  Lane owner_lane(const gui::Subscription& one, std::int32_t partition, const std::vector<gui::OwnedPiece>& pieces,
                  const Axis& axis) const {
    const std::string name = fmt::format("partition {}", partition / one.slot.count);
    Lane lane{.height = kRow, .legend = {{name}}};
    const auto& nodes = file_.info().nodes;
    const auto first = std::ranges::find(nodes, one.group, &RunInfo::NodeInfo::group) - nodes.begin();
    for (const gui::OwnedPiece& piece : pieces) {
      const bool is_owned = piece.owner != kNoNode;
      const Colour fill = is_owned ? Colour{Ink::term, index(piece.owner) - first, 0.55} : Colour{Ink::refusing};
      Shape* shape = axis.add_span(lane, piece.from, piece.to, {1, kRow - 2}, fill, !is_owned);
      if (shape == nullptr) continue;
      shape->text = owner_text(piece);
      shape->tip = fmt::format("{}: {} since {}", name, shape->text, gui::instantText(piece.from));
      shape->event = piece.event;
      shape->subject = {"consumer-group", one.group, piece.owner};
    }
    return lane;
  }

  // Of a long way, the first and the last steps.
  const std::vector<gui::Leg>& way() {
    constexpr std::ptrdiff_t kMostLegs = 40;
    if (std::exchange(traced_until_, seen_) == seen_) return way_;
    way_.clear();
    if (message_) way_ = history_.wayOf(*message_, seen_ < file_.reached() ? file_.last_until(seen_) : file_.last());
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
    for (const gui::Leg& leg : way()) {
      Lane& lane = all.emplace_back(node_lane(file_, leg.node, 16));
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
      mark.tip = label.tip = fmt::format("at {}{}{}: {}", gui::instantText(leg.from), has_length ? ", for " : "",
                                         has_length ? to_text(leg.to - leg.from) : "", leg.text);
      mark.event = label.event = leg.event;
      if (axis.meets(leg.from, leg.to)) lane.shapes.push_back(std::move(mark));
      lane.shapes.push_back(std::move(label));
    }
    return all;
  }

  std::string headline() const {
    std::vector<std::string> fates;
    for (const gui::Subscription& one : history_.subscriptions()) {
      std::optional<What> worst;
      for (const gui::Mishap& mishap : one.mishaps)
        if (mishap.operation == message_ && mishap.since <= seen_)
          worst = std::min(mishap.what, worst.value_or(mishap.what));
      if (worst) fates.push_back(fmt::format("{} for {}", word_of(*worst), one.group));
    }
    return fmt::format("Message {}{}{}", message_.value_or(0), fates.empty() ? "" : ": ", fmt::join(fates, ", "));
  }

  // The worst problems come first, and the first follows the last.
  std::optional<RecordId> next_problem() const {
    std::vector<gui::Mishap> all;
    for (const gui::Subscription& one : history_.subscriptions())
      all.insert(all.end(), one.mishaps.begin(), one.mishaps.end());
    std::ranges::stable_sort(all, {}, &gui::Mishap::what);
    std::set<std::int64_t> known;
    std::erase_if(all,
                  [&](const gui::Mishap& one) { return one.since > seen_ || !known.insert(one.operation).second; });
    if (all.empty()) return std::nullopt;
    auto following = std::ranges::find(all, message_.value_or(0), &gui::Mishap::operation);
    if (following != all.end()) ++following;
    if (following == all.end()) following = all.begin();
    return history_.firstEventOf(following->operation);
  }

  const run_file::RunFile& file_;
  gui::TopicHistory history_;
  Instant seen_ = Instant::max();
  std::map<std::size_t, std::size_t> backlogs_;  // from lane to subscription
  std::optional<std::int64_t> message_;          // the selected one
  std::vector<gui::Leg> way_;
  std::optional<Instant> traced_until_;  // nothing: way_ is out of date
};

}  // namespace

PanelKind topics_panel() { return {"topics", "Topics", TopicsPanel::applies, make_source<TopicsPanel>}; }

}  // namespace orrery::picture::panels
