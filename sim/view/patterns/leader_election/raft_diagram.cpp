// A Raft group, one row for each server: its role and term, its election timeout, and the end of its log.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/raft/raft_events.h"
#include "view/patterns/diagrams/recorded_diagram.h"
#include "view/patterns/leader_election/raft_model.h"

namespace orrery::picture::diagrams {

namespace {

constexpr std::size_t kRaftRowsMax = 7;
constexpr std::int64_t kRaftEntriesShown = 8;
constexpr Box kRaftRows{1, kTop + kLine + 4, 208, kBottom - kTop - 2 * kLine - 8};
constexpr double kTimeoutLeft = 222, kTimeoutWidth = 186, kRaftLogLeft = 424, kRaftEntryPitch = 27;

class RaftDiagram final : public RecordedDiagram {
 public:
  // Any message or timer can reset an election timeout.
  RaftDiagram(const DiagramInput& input, const GroupSpec& servers)
      : RecordedDiagram(input, RaftModel::events(),
                        {RecordKind::started, RecordKind::delivered, RecordKind::timer_fired, RecordKind::synced,
                         RecordKind::state}),
        servers_(servers),
        shown_(std::span(servers.nodes).first(std::min(servers.nodes.size(), kRaftRowsMax))),
        model_(input.file) {}

 private:
  bool follow(const Record& record) override;
  void draw(Canvas& canvas, RecordId now) const override;
  void draw_nodes(Canvas& canvas, const run_file::Frame& frame) const override;
  void draw_server(Canvas& canvas, const Box& box, NodeId node, const run_file::Frame& frame) const;
  void draw_timeout(Canvas& canvas, const Box& row, const run_file::PendingTimer& timer) const;
  void draw_log(Canvas& canvas, const Box& row, NodeId node, std::int64_t first, RecordId now) const;

  const GroupSpec& servers_;
  const std::span<const NodeId> shown_;
  RaftModel model_;
};

bool RaftDiagram::follow(const Record& record) {
  if (!contains(servers_, record.node)) return false;
  model_.follow(record);
  return true;
}

void RaftDiagram::draw(Canvas& canvas, RecordId /*now*/) const {
  const std::int64_t count = std::ssize(servers_.nodes);
  canvas.title(fmt::format("Raft group of {}{}", counted(count, "server"),
                           count > std::ssize(shown_) ? fmt::format(", the first {} shown", shown_.size()) : ""));
  canvas.text({kTimeoutLeft - 3, kTop, kTimeoutWidth}, "election timeout", Ink::quiet);
  canvas.text({kRaftLogLeft - 3, kTop, kWidth - kRaftLogLeft}, "log", Ink::quiet);
  canvas.text({0, kBottom - kLine, kWidth},
              "▲ time waited. A log entry shows its term, and is filled once known to be committed.", Ink::quiet);
}

void RaftDiagram::draw_nodes(Canvas& canvas, const run_file::Frame& frame) const {
  std::int64_t last = 0;
  for (const NodeId node : shown_) last = std::max(last, model_.log(node, frame.event).last);
  for (std::size_t n = 0; n < shown_.size(); ++n) {
    const Box row = row_of(kRaftRows, n, shown_.size(), 80, shown_.size() <= 3 ? 12 : 4);
    draw_server(canvas, row, shown_[n], frame);
    for (const auto& [number, timer] : frame.state.timers)
      if (timer.node == shown_[n] && timer.name == raft::kElectionTimeout.id()) draw_timeout(canvas, row, timer);
    draw_log(canvas, row, shown_[n], std::max<std::int64_t>(1, last - kRaftEntriesShown + 1), frame.event);
  }
}

void RaftDiagram::draw_server(Canvas& canvas, const Box& box, NodeId node, const run_file::Frame& frame) const {
  const run_file::NodeState& state = frame.state.nodes[index(node)];
  const run_file::ShownField* role = state.field(raft::kRole.name.id());
  const run_file::ShownField* term = state.field(raft::kTerm.name.id());
  const run_file::ShownField* vote = state.field(raft::kVotedFor.name.id());
  Card card{.title = name_of(node), .condition = condition_of({&node, 1}, frame.event), .subject = {.node = node}};
  if (role != nullptr && term != nullptr && vote != nullptr) {
    const std::string_view word = file().name(static_cast<NameId>(role->value));
    const auto candidate = static_cast<NodeId>(vote->value);
    const bool is_leader = word == kLeaderRole.text();
    card.colour = {is_leader ? Ink::in_charge : word == "follower" ? Ink::serving : Ink::undecided};
    const std::string standing = fmt::format("{} in term {}", word, term->value);
    if (box.height < 2 * kLine + 2) card.title += fmt::format(": {}", word);
    card.lines = {{standing}};
    if (candidate != kNoNode)
      card.lines.push_back({"voted for " + (candidate == node ? "itself" : name_of(candidate)), Ink::quiet});
    if (is_leader) {
      canvas.cell(box, {Ink::in_charge, 0, 0.3});
      canvas.text({kTimeoutLeft - 3, box.centre().y - kLine / 2, kTimeoutWidth}, "none: it sends heartbeats",
                  Ink::quiet);
    }
  }
  canvas.card(box, card);
}

// All bars have one scale. The marker reaches the end of the bar when the timeout expires.
void RaftDiagram::draw_timeout(Canvas& canvas, const Box& row, const run_file::PendingTimer& timer) const {
  const Duration length = timer.due - timer.set_at;
  const double longest = servers_.values.duration_range("election_timeout").high.seconds();
  const Box bar{kTimeoutLeft, row.centre().y - 14, kTimeoutWidth * std::min(1.0, length.seconds() / longest), 20};
  const std::string text = fmt::format("{} ms", std::lround(length.seconds() * 1000));
  canvas.cell(bar, tint(Ink::quiet), {Ink::quiet}, text);
  canvas.marker({bar.x, bar.bottom() + 5}, Symbol::triangle, 6, {Ink::text}).motion =
      Motion{timer.set_at, timer.due, {bar.width, 0}};
  canvas.say("Its election timeout is " + text);
}

void RaftDiagram::draw_log(Canvas& canvas, const Box& row, NodeId node, std::int64_t first, RecordId now) const {
  const RaftModel::Log log = model_.log(node, now);
  for (std::int64_t entry = first; entry <= log.last; ++entry) {
    const std::int64_t term = model_.term_of(log, entry);
    const bool is_committed = entry <= log.applied;
    const Colour colour = term == 0 ? Colour{Ink::quiet} : Colour{Ink::term, term};
    Shape& shape = canvas.cell(
        {kRaftLogLeft + kRaftEntryPitch * static_cast<double>(entry - first), row.centre().y - 13, 24, 26},
        is_committed ? Colour{colour.ink, colour.index, 0.6} : Colour{}, colour, term == 0 ? "" : std::to_string(term));
    shape.is_dashed = !is_committed;
    shape.stroke_width = 1.5;
    shape.tip = fmt::format("Entry {} of {}", entry, name_of(node));
  }
  if (log.last > 0)
    canvas.say(fmt::format("Its log ends at entry {} and is committed up to entry {}", log.last, log.applied));
}

}  // namespace

std::vector<NamedDiagram> raft_diagrams(const DiagramInput& input) {
  std::vector<NamedDiagram> made;
  for (const GroupSpec& group : input.system->groups())
    if (is_kind(group, "raft")) made.push_back({group.name, std::make_unique<RaftDiagram>(input, group)});
  return made;
}

}  // namespace orrery::picture::diagrams
