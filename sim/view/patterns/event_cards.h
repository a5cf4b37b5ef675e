// The cards of everything that stores, carries or consumes events, and what they share.
#pragma once

#include <functional>

#include "view/cards/content_reader.h"
#include "view/cards/phrases.h"
#include "view/patterns/diagrams/canvas.h"

namespace orrery::picture::diagrams {
class LogModel;
class ProjectionModel;
class TopicModel;
}  // namespace orrery::picture::diagrams

namespace orrery::scene::events {

using picture::diagrams::counted;
using Nodes = std::span<const NodeId>;
using Parts = std::vector<Part>;
using Rank = Condition::Rank;

inline constexpr std::int64_t kCellsMax = 9;  // of a log

// Writes the content of one frame.
struct CardWriter {
  const RunInput& run;
  const run_file::Frame& frame;
  Content& content;
  RecordId now = frame.event;
  RecordId earlier = {};  // events after this one are recent

  bool is_recent(const Record* record) const { return record != nullptr && record->id > earlier; }
  // Its latest writes are not durable, so no reader can have them yet.
  bool is_disk_stalled(const GroupSpec& store) const;
  bool is_up(Nodes nodes) const;  // any of them
  // The sum over those nodes that show the field.
  std::int64_t value(const Field& field, Nodes nodes) const;
  // That of the group, unless it is one node of several.
  std::string name(Nodes nodes) const;
  std::string name(NodeId node) const { return name({&node, 1}); }

  // Puts the parts first on the card of each node, and on that of the folded group. Parts without content are omitted.
  void show(const GroupSpec& group, const std::function<Parts(Nodes, Card&)>& parts) const;
  // Removes the generic part that shows the field.
  void hide(const Field& load, Card& card) const;
  // Labels a healthy line with what it carries. Its rate would count fetches, which carry any number of events.
  void name_link(const GroupSpec& from, const GroupSpec& to, std::string label) const;
  void say(Rank rank, const GroupSpec& group, std::string text) const;
};

// "3 events parked"; without content if the count is 0. The noun may be empty.
Part count_part(std::int64_t count, std::string_view noun, std::string_view rest, Ink ink = Ink::quiet);
// The last cells of a log, from `end` backwards.
Part log_part(Text label, std::int64_t end, const std::function<Item(std::int64_t)>& cell);
// Crossed-out cells.
Part lost_part(std::string label, std::int64_t count);

void add_log_cards(const CardWriter& out, const picture::diagrams::LogModel& model);
void add_projection_cards(const CardWriter& out, const picture::diagrams::ProjectionModel& model);
void add_broker_cards(const CardWriter& out, const picture::diagrams::TopicModel& model);
void add_consumer_cards(const CardWriter& out, const picture::diagrams::TopicModel& model);

std::unique_ptr<Contributor> make_contributor(const RunInput& input);

}  // namespace orrery::scene::events
