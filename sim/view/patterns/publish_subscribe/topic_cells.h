// A partition as a row of cells, on the cards of its broker and of its consumers.
#pragma once

#include <fmt/format.h>

#include "view/patterns/event_cards.h"
#include "view/patterns/publish_subscribe/topic_model.h"

namespace orrery::scene::events {

using picture::diagrams::TopicModel;

inline std::string partition_name(std::int32_t partition) { return fmt::format("P{}", partition); }

// Those that exist at the event.
inline std::vector<std::int32_t> partitions_at(const TopicModel& model, RecordId now) {
  std::vector<std::int32_t> all;
  for (const auto& [partition, extents] : model.partitions())
    if (!extents.until(now).empty()) all.push_back(partition);
  return all;
}

// More than half of the recent messages.
inline bool is_notable_lag(const CardWriter& out, const TopicModel& model, std::int64_t lag) {
  return lag > 1 && 2 * lag > model.published(out.now) - model.published(out.earlier);
}

// The latest messages. Those that wait for any of the readers are hollow. Small offsets are written in their cells.
inline Part partition_cells(const TopicModel& model, std::int32_t partition,
                            std::span<const TopicModel::Reader> readers, RecordId now) {
  using picture::diagrams::value_at;
  constexpr std::int64_t kNumberedMax = 30;
  const bool has_offsets = model.protocol() == TopicModel::Protocol::offsets;
  const TopicModel::Extent extent = value_at(model.partitions(), partition, now);
  std::int64_t unread = 0;
  for (const TopicModel::Reader& reader : readers) unread = std::max(unread, model.lag(reader, partition, now));
  return log_part({has_offsets ? partition_name(partition) : ""}, extent.end, [&](std::int64_t offset) {
    const Item::Style style = offset >= extent.end - unread ? Item::Style::hollow : Item::Style::solid;
    return Item{.text = has_offsets && model.published(now) <= kNumberedMax ? std::to_string(offset) : "",
                .style = offset < extent.begin ? Item::Style::pending : style};
  });
}

}  // namespace orrery::scene::events
