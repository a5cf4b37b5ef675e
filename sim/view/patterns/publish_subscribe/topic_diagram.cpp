// A topic between its publishers and its subscriptions. Each partition is a row of cells, and below it each
// subscription has a strip that shows what it has processed and where its offset is.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "parts/pubsub/broker_events.h"
#include "run/run_file/instances.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/publish_subscribe/topic_model.h"
#include "view/text_metrics.h"

namespace orrery::picture::diagrams {

namespace {

using Fate = TopicModel::Fate;
using Reader = TopicModel::Reader;

constexpr Box kPublishers{1, kTop, 456, 24};
constexpr Box kTopic{1, kTop + 42, 456, kBottom - kTop - 67};
constexpr Box kSubscriptions{492, kTopic.y, 147, kTopic.height};
constexpr double kCellsLeft = 102, kCellPitch = 30, kDeadLetterHeight = 30;
constexpr std::int64_t kCells = 11;
constexpr std::size_t kPartitionRowsMax = 12, kSubscriptionsMax = 8;

Colour colour_of_reader(std::size_t n, double opacity = 1) {
  return {Ink::owner, static_cast<std::int64_t>(n), opacity};
}

class TopicDiagram final : public RecordedDiagram {
 public:
  TopicDiagram(const DiagramInput& input, const GroupSpec& broker, std::string topic);

 private:
  bool follow(const Record& record) override { return model_.follow(record); }
  void draw(Canvas& canvas, RecordId now) const override;
  void draw_partitions(Canvas& canvas, const Box& area, RecordId now) const;
  void draw_partition(Canvas& canvas, const Box& row, std::int32_t partition, RecordId now) const;
  void draw_strip(Canvas& canvas, const Box& strip, std::size_t reader, std::int32_t partition, std::int64_t first,
                  RecordId now) const;
  void draw_subscriptions(Canvas& canvas, const Box& topic, RecordId now) const;
  void draw_dead_letters(Canvas& canvas, const Box& box, RecordId now) const;
  std::size_t shown_readers() const { return std::min(model_.readers().size(), kSubscriptionsMax); }
  // With too many readers, one more row counts the rest.
  Box box_of(std::size_t reader) const {
    const std::size_t rows = std::min(model_.readers().size(), kSubscriptionsMax + 1);
    return row_of(kSubscriptions, reader, rows, 120, rows <= 2 ? 16 : 4);
  }

  const GroupSpec& broker_;
  const std::string topic_;
  const bool has_offsets_;
  TopicModel model_;
  std::vector<std::string> publishers_, dead_letter_topics_;
  std::vector<NodeId> publisher_nodes_;
};

TopicDiagram::TopicDiagram(const DiagramInput& input, const GroupSpec& broker, std::string topic)
    : RecordedDiagram(input, TopicModel::events(), {RecordKind::invoked, RecordKind::ok}),
      broker_(broker),
      topic_(std::move(topic)),
      has_offsets_(is_kind(broker, "broker")),
      model_(system(), file().info(), broker, topic_) {
  for (const GroupSpec* group : system().publishers_to(broker, topic_)) {
    publishers_.push_back(group->name);
    publisher_nodes_.insert(publisher_nodes_.end(), group->nodes.begin(), group->nodes.end());
  }
  for (const Reader& reader : model_.readers())
    if (const Link& queue = reader.group->link(LinkType::dead_letters); queue.to != nullptr) {
      const std::string name = queue.topic.empty() ? queue.to->name : std::string(queue.topic);
      if (std::ranges::count(dead_letter_topics_, name) == 0) dead_letter_topics_.push_back(name);
    }
}

void TopicDiagram::draw(Canvas& canvas, RecordId now) const {
  canvas.title(fmt::format("Publish-subscribe: each {} gets its own copy of the messages",
                           has_offsets_ ? "consumer group" : "subscription"));
  const std::string absence = condition_of(publisher_nodes_, now);
  const std::string published =
      fmt::format("{} published by {}{}", counted(model_.published(now), "message"),
                  publishers_.empty() ? "nobody" : fmt::format("{}", fmt::join(publishers_, ", ")),
                  absence.empty() ? "" : " (" + absence + ")");
  canvas.text(kPublishers, published, absence.empty() ? Ink::text : Ink::refusing, Align::centre).subject.node =
      publisher_nodes_.empty() ? kNoNode : publisher_nodes_.front();
  canvas.say(published);
  canvas.arrow({{kTopic.centre().x, kPublishers.bottom()}, {kTopic.centre().x, kTopic.y - 2}}, {Ink::serving}, 2);

  Box topic = kTopic;
  if (!dead_letter_topics_.empty() || !model_.dead_letters().until(now).empty()) {
    topic.height -= kDeadLetterHeight + 6;
    draw_dead_letters(canvas, {topic.x, topic.bottom() + 6, topic.width, kDeadLetterHeight}, now);
  }
  const std::string condition = condition_of(broker_.nodes, now);
  Shape& frame = canvas.cell(topic, {Ink::surface}, {condition.empty() ? Ink::hairline : Ink::refusing});
  frame.stroke_width = condition.empty() ? 1 : 2;
  frame.subject.node = broker_.nodes.front();
  draw_partitions(canvas, topic, now);
  draw_subscriptions(canvas, topic, now);
  const std::pair<Colour, std::string_view> key[] = {
      {tint(Ink::serving), has_offsets_ ? "stored, by offset" : "stored"},
      {colour_of_reader(0), has_offsets_ ? "processed" : "delivered"},
      {{Ink::refusing}, has_offsets_ ? "skipped or dead letter" : "dropped or dead letter"},
      {{}, has_offsets_ ? "▶ next to read" : "▶ next to deliver"}};
  double x = 3;
  for (const auto& [colour, text] : key) {
    const double width = text_width(text, {kSmallTextSize}) + 16;
    if (colour != Colour{}) canvas.cell({std::exchange(x, x + 11), kBottom - 13, 10, 10}, colour);
    canvas.text({std::exchange(x, x + width), kBottom - 16, width, 16}, std::string(text), Ink::quiet);
  }
  if (!has_offsets_) return;
  canvas.line({{x + 4, kBottom - 15}, {x + 4, kBottom - 1}}, {Ink::text}, 2.5);
  canvas.text({x + 7, kBottom - 16, 90, 16}, "committed", Ink::quiet);
}

void TopicDiagram::draw_partitions(Canvas& canvas, const Box& area, RecordId now) const {
  std::vector<std::int32_t> partitions;
  for (const auto& [partition, extents] : model_.partitions())
    if (!extents.until(now).empty()) partitions.push_back(partition);
  const std::string condition = condition_of(broker_.nodes, now);
  std::string heading =
      topic_.empty() ? fmt::format("Topic in {}", broker_.name) : fmt::format("Topic {} in {}", topic_, broker_.name);
  if (!condition.empty()) heading += fmt::format(" ({})", condition);
  if (partitions.size() > kPartitionRowsMax) {
    heading += fmt::format(": {} of {} partitions", kPartitionRowsMax, partitions.size());
    partitions.resize(kPartitionRowsMax);
  }
  canvas
      .statement({area.x + 10, area.y + 6, area.width - 20, kLine}, heading,
                 condition.empty() ? Ink::text : Ink::refusing)
      .is_bold = true;
  const Box rows{area.x + 10, area.y + kLine + 6, area.width - 20, area.height - kLine - 12};
  const double height = 44 + 24 * static_cast<double>(shown_readers());
  for (std::size_t n = 0; n < partitions.size(); ++n)
    draw_partition(canvas, row_of(rows, n, partitions.size(), height, partitions.size() <= 3 ? 14 : 3), partitions[n],
                   now);
}

// The row shows the last messages. An offset before them is marked at its left end.
void TopicDiagram::draw_partition(Canvas& canvas, const Box& row, std::int32_t partition, RecordId now) const {
  const TopicModel::Extent extent = model_.partitions().at(partition).at(now);
  const auto readers = static_cast<double>(shown_readers());
  const double cells =
      std::clamp(row.height / (readers + 1) + 4, std::min(14.0, row.height * 0.6), std::min(30.0, row.height));
  const double strip = readers > 0 ? (row.height - cells) / readers : 0;
  const bool has_strip_labels = strip >= 15;
  canvas.text({row.x, row.y, kCellsLeft - row.x, has_strip_labels ? cells : std::min(row.height, 24.0)},
              has_offsets_ ? fmt::format("partition {}", partition) : "messages");
  const std::int64_t first = std::max<std::int64_t>(0, extent.end - kCells);
  for (std::int64_t n = 0; n < kCells; ++n) {
    const std::int64_t offset = first + n;
    const bool is_stored = extent.begin <= offset && offset < extent.end;
    Shape& shape = canvas.cell({kCellsLeft + kCellPitch * static_cast<double>(n), row.y, kCellPitch - 2, cells - 1},
                               is_stored ? tint(Ink::serving) : Colour{}, {is_stored ? Ink::none : Ink::hairline});
    if (!is_stored) continue;
    if (cells >= 13) shape.text = offset < 1000 ? std::to_string(offset) : fmt::format("…{:02}", offset % 100);
    if (offset >= 100) shape.text_size = kSmallTextSize;
    shape.tip = fmt::format("Offset {}", offset);
  }
  canvas.say(fmt::format("Partition {} ends at offset {}", partition, extent.end));
  for (std::size_t n = 0; n < shown_readers(); ++n) {
    const Box box{kCellsLeft, row.y + cells + strip * static_cast<double>(n), kCellPitch * kCells, strip};
    if (has_strip_labels)
      canvas.text({row.x, box.y, kCellsLeft - row.x - 2, strip}, model_.readers()[n].name, Ink::quiet, Align::right);
    draw_strip(canvas, box, n, partition, first, now);
  }
}

void TopicDiagram::draw_strip(Canvas& canvas, const Box& strip, std::size_t reader, std::int32_t partition,
                              std::int64_t first, RecordId now) const {
  const Reader& one = model_.readers()[reader];
  const TopicModel::Position position = value_at(one.positions, partition, now);
  const double height = std::min(12.0, strip.height * 0.7), y = strip.centre().y;
  const auto x_of = [&](std::int64_t offset) {
    return strip.x + kCellPitch * static_cast<double>(std::clamp<std::int64_t>(offset - first, 0, kCells));
  };
  for (std::int64_t offset = first; offset < first + kCells; ++offset) {
    const Fate fate = value_at(one.fates, LogPlace{partition, offset}.number(), now);
    if (fate == Fate::pending || (has_offsets_ && offset >= position.next)) continue;
    canvas.cell({x_of(offset), y - height / 2, kCellPitch - 2, height},
                fate == Fate::processed  ? colour_of_reader(reader)
                : fate == Fate::filtered ? Colour{Ink::hairline}
                                         : Colour{Ink::refusing});
  }
  const double size = std::clamp(strip.height / 2 - 1, 3.0, 8.0), x = x_of(position.next) + 1;
  Shape& marker = canvas.line({{x, y - size}, {x + 1.6 * size, y}, {x, y + size}}, colour_of_reader(reader), 1);
  marker.fill = colour_of_reader(reader);
  marker.subject = {"consumer-group", one.group->name, one.nodes.front()};
  marker.tip = fmt::format("{} is at offset {} of partition {}", one.name, position.next, partition);
  if (position.committed >= 0) marker.tip += fmt::format(" and has committed {}", position.committed);
  canvas.say(marker.tip);
  if (const double bar = x_of(position.committed) - 1; has_offsets_ && position.committed >= first)
    canvas.line({{bar, y - size - 1}, {bar, y + size + 1}}, {Ink::text}, 2.5);
  if (position.next < first && strip.height >= 15)
    canvas.text({x + 16, strip.y, 200, strip.height}, fmt::format("far behind, at {}", position.next), Ink::refusing);
}

void TopicDiagram::draw_subscriptions(Canvas& canvas, const Box& topic, RecordId now) const {
  const std::size_t hidden = model_.readers().size() - shown_readers();
  if (hidden > 0) canvas.text(box_of(shown_readers()), fmt::format("and {} more", hidden), Ink::quiet);
  for (std::size_t n = 0; n < shown_readers(); ++n) {
    const Reader& reader = model_.readers()[n];
    const Box box = box_of(n);
    const std::int64_t lag = model_.lag(reader, now);
    const std::string waiting = has_offsets_ ? fmt::format("lag: {} unread", lag) : fmt::format("backlog: {}", lag);
    Card card{.title = reader.name,
              .condition = condition_of(reader.nodes, now),
              .lines = {{waiting, lag > 1 ? Ink::refusing : Ink::text}},
              .subject = {"consumer-group", reader.group->name, reader.nodes.front()}};
    if (box.height < 2 * kLine + 2) card.title += fmt::format(": lag {}", lag);
    const SubscriptionModel& group = model_.subscriptions()[reader.subscription];
    const auto counts =
        group.is_counted() ? group.counts(reader.nodes, now) : SubscriptionModel::Counts{reader.processed.at(now)};
    const bool is_whole_group = group.is_counted() && reader.nodes.size() == reader.group->nodes.size();
    if (const std::int64_t lost = is_whole_group ? group.lost(now) : reader.skipped.at(now); lost > 0)
      card.lines.push_back({fmt::format("{}{} lost", group.lost_qualifier(now), lost), Ink::refusing});
    card.lines.push_back({fmt::format("{} processed", counts.processed)});
    if (counts.repeated > 0) card.lines.push_back({fmt::format("{} repeated", counts.repeated), Ink::refusing});
    if (group.is_rebalancing(now)) card.lines.push_back({"rebalancing"});
    if (reader.nodes.size() > 1)
      card.lines.push_back(
          {counted(std::ssize(run_file::occupied(file(), reader.nodes, now)), "consumer"), Ink::quiet});
    const double y = box.centre().y;
    const double height = std::min(box.height, kLine * static_cast<double>(card.lines.size() + 1) + 10);
    canvas.card({box.x, y - height / 2, box.width, height}, card);
    canvas.arrow({{topic.right(), std::min(y, topic.bottom() - 8)}, {box.x - 3, y}}, colour_of_reader(n), 2).is_dashed =
        card.condition == "down";
  }
}

void TopicDiagram::draw_dead_letters(Canvas& canvas, const Box& box, RecordId now) const {
  constexpr std::size_t kShown = 4;
  const std::size_t count = model_.dead_letters().until(now).size();
  canvas.cell(box, {Ink::refusing, 0, 0.1}, {Ink::refusing}).is_dashed = count == 0;
  canvas.statement({box.x + 3, box.y, box.width - 6 - kCellPitch * kShown, box.height},
                   dead_letter_topics_.empty()
                       ? fmt::format("Discarded, with no dead-letter queue: {}", count)
                       : fmt::format("Dead-letter queue {}: {}", fmt::join(dead_letter_topics_, ", "), count));
  double x = box.right() - kCellPitch * kShown - 2;
  std::set<std::size_t> senders;
  for (const auto& [event, letter] : model_.dead_letters().last(kShown, now)) {
    Shape& shape = canvas.cell({x, box.y + 5, kCellPitch - 2, box.height - 10}, {Ink::refusing}, {}, "×");
    shape.event = event;
    shape.tip = fmt::format("Offset {} of partition {}, which {} could not process", letter.place.offset,
                            letter.place.partition, model_.readers()[letter.reader].name);
    if (letter.reader < shown_readers()) senders.insert(letter.reader);
    x += kCellPitch;
  }
  for (const std::size_t reader : senders) {
    const Box from = box_of(reader);
    canvas.arrow({{from.x, from.centre().y + 10},
                  {from.x - 12, from.centre().y + 10},
                  {from.x - 12, box.centre().y},
                  box.right_middle()},
                 {Ink::refusing});
  }
}

}  // namespace

std::vector<NamedDiagram> publish_subscribe_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const auto& [broker, topic] : modelled_topics(*input.system)) {
    const std::string name = topic.empty() ? broker->name : fmt::format("{}/{}", broker->name, topic);
    made.push_back({name, std::make_unique<TopicDiagram>(input, *broker, topic)});
  }
  return made;
}

}  // namespace orrery::picture::diagrams
