// The cards of a replicated database: commits, each standby's lag, replication slots, and commits lost in a failover.
#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "parts/data/log_capture.h"
#include "parts/database/database_events.h"
#include "parts/database/database_kind.h"
#include "parts/kit/measure.h"
#include "view/patterns/replicas/succession.h"

namespace orrery::scene::replicas {

namespace {

constexpr std::int64_t kCommitCells = 10, kMarkedCells = 4;
constexpr Duration kNews = Duration::seconds(3);  // for so long, a failover is part of the headline

// A log of `length` commits, of which the last `marked` have the style.
Part commits_part(Text label, std::int64_t length, std::int64_t marked = 0, Item::Style style = Item::Style::hollow) {
  Part part{Part::Type::log, std::move(label)};
  for (std::int64_t left = std::min(length, kCommitCells); left > 0; --left)
    part.items.push_back({.style = left <= std::min(marked, kMarkedCells) ? style : Item::Style::solid});
  return part;
}

class DatabaseCards final : public GroupCards {
 public:
  DatabaseCards(const RunInput& input, const GroupSpec& group)
      : GroupCards(input, group,
                   {database::kPromoted, database::kLogCommitted, database::kLagMeasured, database::kLogMeasured,
                    database::kLogDiskChanged, database::kSlotInvalidated, kLogPositionReset}),
        measure_(database::database_metrics.make({input.file.info().nodes.size(), group.nodes}, {},
                                                 database::database_metrics.metrics)),
        has_own_claim_(has_own_claim(input.scenario)) {
    for (const GroupSpec* reader : input.system.linked_to(group, LinkType::reads))
      if (is_kind(*reader, "relay") && reader->values.word("reads") == "capture") captures_.push_back(reader);
  }

 private:
  void follow(const Record& record) override;
  void describe(const GroupScene& scene) override;
  std::int64_t commits(RecordIndex::Nodes nodes, RecordId now) const {
    const Record last = records_.latest({database::kLogCommitted, database::kPromoted}, nodes, now);
    return is(last, database::kPromoted) ? database::kPromoted.of(last).changes
                                         : database::kLogCommitted.of(last).total_changes;
  }
  // The commits of the latest primary that no standby had replayed at its last heartbeat.
  std::int64_t unreplicated(NodeId primary, RecordId now) const;
  std::vector<Part> primary_parts(const GroupScene& scene, NodeId node) const;
  Part standby_part(const GroupScene& scene, NodeId node) const;
  Part slot_part(const GroupScene& scene, NodeId primary, const GroupSpec& capture) const;

  const std::unique_ptr<Measure> measure_;  // of the metric commits_lost
  const bool has_own_claim_;
  std::vector<const GroupSpec*> captures_;
  RecordIndex records_;  // lags are filed under their standby, and slots under their owner
  Succession succession_;
  NodeId committer_ = kNoNode;
  std::int64_t lost_total_ = 0;
  std::map<NodeId, Timeline<std::int64_t>> lost_;  // by the primary that committed them
};

void DatabaseCards::follow(const Record& record) {
  if (is(record, kLogPositionReset)) records_.add(record, record.node);
  if (!contains(group_, record.node)) return;
  succession_.follow(record, database::kPrimary);
  if (record.kind != RecordKind::event) return;
  const auto lag = database::kLagMeasured.in(record);
  const auto slot = database::kSlotInvalidated.in(record);
  records_.add(record, lag ? lag->standby : slot ? slot->owner : record.node);
  if (is(record, database::kLogCommitted)) committer_ = record.node;
  measure_->on_record(record);
  if (const std::int64_t total = std::llround(measure_->figure("commits_lost", {}).value_or(0)); total > lost_total_)
    lost_[committer_].change(record.id) += total - std::exchange(lost_total_, total);
}

std::int64_t DatabaseCards::unreplicated(NodeId primary, RecordId now) const {
  if (group_.nodes.size() == 1 || group_.values.word("commit") != "asynchronous") return 0;
  std::int64_t least = commits(primary, now);
  for (const NodeId node : group_.nodes) {
    if (node == primary) continue;
    const Record lag = records_.latest({database::kLagMeasured}, node, now);
    least = std::min(least, database::kLagMeasured.of(lag).log_records);
  }
  return least;
}

Part DatabaseCards::slot_part(const GroupScene& scene, NodeId primary, const GroupSpec& capture) const {
  const Record slot = records_.latest({database::kSlotInvalidated, kLogPositionReset}, capture.nodes, scene.now);
  const Record promoted = records_.latest({database::kPromoted}, primary, scene.now);
  if (promoted.id > slot.id && !group_.values.boolean("slots.failover")) {
    scene.say(Rank::transition, fmt::format("The replication slot of {} did not move to the new primary {}",
                                            capture.name, scene.name(primary)));
    return {.label = {fmt::format("slot of {} lost", capture.name), Ink::refusing}};
  }
  if (is(slot, database::kSlotInvalidated))
    return {.label = {fmt::format("slot of {} invalidated", capture.name), Ink::refusing}};
  const Record measured = records_.latest({database::kLogMeasured}, primary, scene.now);
  return {.label = {fmt::format("{}slot for {}; log size {}", exists(slot) ? "new " : "", capture.name,
                                bytes_text(database::kLogMeasured.of(measured).bytes))}};
}

std::vector<Part> DatabaseCards::primary_parts(const GroupScene& scene, NodeId node) const {
  const std::int64_t length = commits(node, scene.now), ahead = unreplicated(node, scene.now);
  std::vector<Part> parts;
  if (length > 0)
    parts.push_back(commits_part({"log: " + counted(length, "commit")}, length, ahead, Item::Style::pending));
  if (ahead > kMarkedCells) {
    parts.push_back({.label = {"no standby has confirmed the latest", Ink::refusing}});
    if (scene.is_running(node))
      scene.say(Rank::transition,
                fmt::format("{} acknowledges commits that no standby has confirmed", scene.name(node)));
  }
  if (!scene.state(node).up) return parts;
  if (database::kLogDiskChanged.of(records_.latest({database::kLogDiskChanged}, node, scene.now)).is_full) {
    parts.push_back({.label = {"log disk full", Ink::refusing}});
    scene.say(Rank::transition,
              fmt::format("{} fails writes, because retained log has filled its disk", scene.name(node)));
  }
  parts.reserve(parts.size() + captures_.size());
  for (const GroupSpec* capture : captures_) parts.push_back(slot_part(scene, node, *capture));
  return parts;
}

Part DatabaseCards::standby_part(const GroupScene& scene, NodeId node) const {
  constexpr Duration kInFlight = Duration::milliseconds(20);
  const Record lag = records_.latest({database::kLagMeasured}, node, scene.now);
  const database::StandbyLag measured = database::kLagMeasured.of(lag);
  // A record that was in flight at the latest measurement has arrived by now.
  const std::int64_t behind = measured.lag < kInFlight ? 0 : measured.log_records;
  const bool is_current = exists(lag) && scene.is_running(node) && scene.reachable(node, {&lag.node, 1}) > 0;
  Text label{is_current ? "log: up to date" : "copy of the log"};
  // The figure is as old as the last heartbeat.
  if (behind > 0)
    label = {(scene.is_running(lag.node) ? "about " : "") + counted(behind, "log record") + " behind",
             behind > kMarkedCells ? Ink::undecided : Ink::quiet};
  if (behind > 0 && !scene.is_running(lag.node)) label.text += " at " + time_text(lag.time);
  return commits_part(std::move(label), commits(group_.nodes, scene.now), behind);
}

void DatabaseCards::describe(const GroupScene& scene) {
  const std::vector<NodeId> primaries = scene.with_role(group_.nodes, database::kPrimary);
  const auto timers = scene.timers(database::kFailoverDue);
  const Record promoted = records_.latest({database::kPromoted}, group_.nodes, scene.now);
  const NodeId newest = exists(promoted) ? promoted.node : group_.nodes.front();
  Card summary{succession_.summary(scene, primaries).state};
  for (const NodeId node : group_.nodes) {
    const bool is_primary = node == newest || std::ranges::count(primaries, node) > 0;
    std::vector<Part> parts = is_primary ? primary_parts(scene, node) : std::vector{standby_part(scene, node)};
    if (node == newest) summary.parts.insert(summary.parts.end(), parts.begin(), parts.end());
    if (const auto timer = timers.find(node);
        timer != timers.end() && !is_primary && scene.reachable(node, primaries) == 0)
      parts.push_back(scene.countdown(
          {"failover check in " + phrase::duration(timer->second.due - scene.frame.time), Ink::undecided},
          timer->second.set_at, timer->second.due));
    if (const std::int64_t lost = value_at(lost_, node, scene.now); lost > 0) {
      const Part part = commits_part({counted(lost, "commit") + " lost", Ink::refusing}, commits(node, scene.now), lost,
                                     Item::Style::lost);
      if (!is_primary) parts.front() = {.label = parts.front().label};
      parts.insert(parts.begin(), part);
      summary.parts.insert(summary.parts.begin(), part);
      scene.say(Rank::loss, fmt::format("The failover lost {} that {} had not passed to its successor",
                                        counted(lost, "commit"), scene.name(node)));
    }
    // The load of a single server, or an overload, says more than the log.
    std::vector<Part>& shown = scene.card(node).parts;
    if (group_.nodes.size() == 1 && scene.card(node).state.ink == Ink::quiet)
      scene.card(node).state = {group_.name == "database" ? "" : "database"};
    if (group_.nodes.size() > 1) std::erase_if(shown, [](const Part& load) { return load.label.ink != Ink::slow; });
    shown.insert(shown.end(), parts.begin(), parts.end());
  }
  scene.set_summary(group_, std::move(summary));
  if (primaries.size() > 1)
    Succession::say_rivals(scene, primaries, "each claim to be the primary");
  else if (primaries.empty() && group_.nodes.size() > 1 && exists(succession_.departure(scene.now)))
    scene.say(Rank::transition, fmt::format("{} has no primary", group_.name));
  else if (!primaries.empty() && primaries[0] == promoted.node && scene.is_running(promoted.node) && !has_own_claim_ &&
           scene.frame.time - promoted.time < kNews)
    scene.say_dated(Rank::transition,
                    fmt::format("{} took over as primary at {}", scene.name(promoted.node), time_text(promoted.time)));
  else if (!primaries.empty() && exists(promoted))
    scene.say_dated(Rank::steady, succession_.sentence(scene, primaries.front()));
}

}  // namespace

std::unique_ptr<Contributor> database_cards(const RunInput& input, const GroupSpec& group) {
  if (group.nodes.empty() || !database::database_metrics.concerns(*group.kind)) return nullptr;
  return std::make_unique<DatabaseCards>(input, group);
}

}  // namespace orrery::scene::replicas
