#include "run/ledger/losses.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"
#include "parts/deployment/deployment_events.h"
#include "parts/kit/story_clock.h"

namespace orrery::ledger {

namespace {

constexpr NameId kCrash = name_id(Risk::kCrash), kDiskLost = name_id(Risk::kDiskLost);
// Of events that recur, such as deletions. The interval grows with the time, so their number stays small.
constexpr std::int64_t kEventsPerAge = 1000;

constexpr Risk kRisksOfAnyKind[] = {
    {LossCause::erased, 20, Risk::kDiskLost, "", "", "erased", "loses its disk[ (disk: lose)]"},
    {LossCause::erased, 25, Risk::kCrash, "disk.fsync", "false", "erased", "never syncs its disk"},
    {LossCause::erased, 110, Risk::kCrash, "", "", "erased", ""},
    {LossCause::shadowed, 10, "", "", "", "shadowed by an earlier write with a later timestamp",
     "orders writes by wall clocks, which can differ[ (last write wins)]"},
    {LossCause::left_behind, 10, Risk::kDiskLost, "", "", "erased", "loses its disk[ (disk: lose)]"},
    {LossCause::fallback, 10, "", "", "", "never stored",
     "never gets the write, because a call on its path has a fallback that reports success"},
    {LossCause::unpublished, 20, "", "", "", "never passed on",
     "commits a write and passes it on in two steps[ (a dual write); a relay avoids that]"},
    {LossCause::discarded, 30, "", "max_attempts", "", "discarded", "gives a message up after its last attempt"},
    {LossCause::passed, 100, Risk::kDiskLost, "", "", "skipped after a restart",
     "reuses log positions that a reader has passed[ (disk: lose)]", false, Risk::When::around},
    {LossCause::gone, 20, Risk::kDiskLost, "", "", "erased", "loses its disk[ (disk: lose)]"},
    {LossCause::gone, 210, Risk::kDiskLost, "", "", "missed after a restart",
     "loses its subscriptions with its disk[ (disk: lose)]", false, Risk::When::around},
    {LossCause::taken, 10, "", "", "", "marked as sent by another relay",
     "shares one outbox with another group of relays[; use reads: capture]"},
    {LossCause::view_erased, 10, Risk::kDiskLost, "", "", "erased",
     "loses its disk, and its source no longer has the events"},
    {LossCause::view_erased, 10, "rebuild_ended", "", "", "dropped",
     "is rebuilt from a source that no longer has the events"},
    {LossCause::letter_erased, 5, deployment::kVacant.text(), "", "", "set aside, and then erased",
     "loses the disk of each instance that is removed"},
    {LossCause::letter_erased, 10, Risk::kDiskLost, "", "", "set aside, and then erased",
     "loses its disk[ (disk: lose)]"},
};

std::string_view default_happening(LossCause cause) {
  return cause == LossCause::never_written ? "never stored"
         : cause == LossCause::passed      ? "skipped"
         : cause == LossCause::discarded   ? "discarded"
         : cause == LossCause::gone        ? "no longer at the source"
                                           : "no longer stored";
}

}  // namespace

Losses::Losses(const Topology& topology) : topology_(topology), sorts_(topology.size()) {
  for (const Risk& risk : kRisksOfAnyKind) risks_.emplace_back(&risk, nullptr);
  for (std::uint32_t account = 0; account < topology.size(); ++account) {
    const NodeKind* kind = topology[account].group->kind;
    for (const Risk& risk : kind->risks) risks_.emplace_back(&risk, kind);
  }
  std::ranges::stable_sort(risks_, {}, [](const auto& entry) { return entry.first->rank; });
  for (const auto& [risk, kind] : risks_) is_named_.set(static_cast<std::uint64_t>(name_id(risk->event)), true);
}

void Losses::on_record(const Record& record) {
  NameId name = record.kind == RecordKind::crashed ? kCrash : record.name;
  if (record.kind == RecordKind::restarted) name = record.as<records::Restarted>().has_disk ? kNoName : kDiskLost;
  if (name == kNoName || !is_named_.contains(static_cast<std::uint64_t>(name))) return;
  std::vector<Record>& known = events_[{topology_.index_of(record.node), name}];
  if (known.empty() || known.back().node != record.node ||
      (record.time - known.back().time) * kEventsPerAge > record.time.since_start())
    known.push_back(record);
}

void Losses::add(std::uint32_t account, const Loss& loss, const Write& first, std::int64_t count) {
  const std::uint32_t producer = loss.producer == kNoNode ? loss.place : topology_.index_of(loss.producer);
  Sort& sort = sorts_[account][{loss.cause, loss.place, producer, loss.lacking.value_or(account)}];
  const bool is_first = sort.count == 0 || std::pair(first.acknowledged, first.operation) <
                                               std::pair(sort.first.acknowledged, sort.first.operation);
  if (is_first) sort = {loss, first, sort.count};
  sort.count += count;
  if (loss.place != account) return;
  const GroupSpec* loser = topology_[loss.lacking.value_or(account)].group;
  times_[loser][first.is_acknowledged() ? first.acknowledged : first.invoked] += count;
}

std::vector<DataIncident> Losses::of(std::uint32_t account, const RunInfo& info) const {
  std::vector<const Sort*> sorts;
  for (const auto& [key, sort] : sorts_[account]) sorts.push_back(&sort);
  std::ranges::stable_sort(sorts, {},
                           [](const Sort* sort) { return std::pair(sort->first.acknowledged, sort->first.operation); });
  std::vector<DataIncident> incidents;
  incidents.reserve(sorts.size());
  for (const Sort* sort : sorts) incidents.push_back(explain(*sort, info));
  return incidents;
}

std::vector<const GroupSpec*> Losses::suspects(const Loss& loss) const {
  const Topology::Account& place = topology_[loss.place];
  const GroupSpec* producer = loss.producer == kNoNode ? nullptr : topology_.of(loss.producer).group;
  std::vector<const GroupSpec*> groups;
  if (loss.cause == LossCause::unpublished)
    groups = {producer};
  else if (loss.cause == LossCause::left_behind)
    groups = {place.facade, place.facade->linked(LinkType::synced_by)};
  else if (loss.cause == LossCause::erased)
    groups = {place.group, place.group->linked(LinkType::uses), place.facade};
  else if (loss.cause == LossCause::gone)
    groups = {place.source->to, place.group, producer};
  else if (loss.cause == LossCause::letter_erased)
    groups = {place.group->linked(LinkType::dead_letters), place.group};
  else if (loss.cause == LossCause::passed)
    groups = {place.group, place.source->to};
  else if (loss.cause == LossCause::fallback && place.source != nullptr)
    groups = {place.source->to};
  else
    groups = {place.group};
  // With a change capture, the write may have been lost on the other side.
  if (place.facade != nullptr && place.facade->linked(LinkType::synced_by) != nullptr &&
      (loss.cause == LossCause::erased || loss.cause == LossCause::left_behind)) {
    const std::vector<const GroupSpec*>& sides = topology_.of(place.facade->nodes.front()).sides;
    groups.insert(groups.end(), sides.begin(), sides.end());
  }
  std::erase(groups, nullptr);
  return groups;
}

const Record* Losses::find_event(const Risk& risk, const GroupSpec& group, const Write& write, Instant from) const {
  const auto known = events_.find({topology_.index_of(group), name_id(risk.event)});
  if (known == events_.end()) return nullptr;
  const bool is_store = write.store != kNoNode && topology_.of(write.store).group == &group;
  const auto found = std::ranges::find_if(known->second, [&](const Record& event) {
    return event.time >= from && (!is_store || topology_.replica_set_of(event.node) == write.store);
  });
  if (found != known->second.end()) return &*found;
  return risk.when == Risk::When::around ? &known->second.back() : nullptr;
}

std::optional<const Record*> Losses::evidence(const Risk& risk, const GroupSpec& group, const GroupSpec& source,
                                              const Write& write, Instant earliest) const {
  if (!setting_has_effect(group, risk.setting)) return std::nullopt;
  const ParameterValues& values = group.values;
  if (!risk.setting.empty() &&
      (!values.has(risk.setting) || (!risk.value.empty() && values.text(risk.setting) != risk.value)))
    return std::nullopt;
  const Duration delay = risk.when == Risk::When::expired ? values.duration(risk.setting) : Duration();
  const Instant from = std::max(earliest, write.invoked + delay);
  const Record* event = risk.event.empty() ? nullptr : find_event(risk, group, write, from);
  if (event == nullptr && !risk.event.empty() && risk.event != Risk::kCrash && risk.event != Risk::kDiskLost)
    event = find_event(risk, source, write, from);
  if (event == nullptr && !risk.event.empty()) return std::nullopt;
  if (!risk.needs.empty() && !meets_needs(source, risk.needs)) return std::nullopt;
  return event;
}

bool Losses::has_expired(const GroupSpec& broker, const Write& write) const {
  return std::ranges::any_of(broker.kind->risks, [&](const Risk& risk) {
    return risk.when == Risk::When::expired && evidence(risk, broker, broker, write).has_value();
  });
}

DataIncident Losses::explain(const Sort& sort, const RunInfo& info) const {
  Write write = sort.first;
  DataIncident incident{topology_[sort.loss.place].group->name,
                        sort.count,
                        write.operation,
                        write.key,
                        write.is_acknowledged() ? write.acknowledged : write.invoked,
                        write.record};
  if (sort.loss.lacking) incident.involves = topology_[*sort.loss.lacking].group->name;
  incident.cause = sort.loss.cause;
  incident.is_acknowledged = write.is_acknowledged();
  std::string_view happened = default_happening(sort.loss.cause);
  const Record* act = sort.loss.act ? &*sort.loss.act : nullptr;
  const std::vector<const GroupSpec*> groups = suspects(sort.loss);
  const auto applies = [&](const Risk& risk, const GroupSpec& group) {
    if (risk.cause != sort.loss.cause) return false;
    const auto event = evidence(risk, group, *groups.front(), write, sort.loss.earliest);
    if (!event) return false;
    if (*event != nullptr) act = *event;
    happened = risk.happened;
    if (risk.when == Risk::When::on_the_way) incident.cause = LossCause::never_written;
    incident.is_chosen = risk.is_at_most_once;
    if (risk.text.empty()) return true;
    incident.blamed = group.name;
    incident.risk = short_phrase(risk.text);
    incident.setting = fmt::format("{} {}", group.name, full_phrase(risk.text));
    if (!risk.setting.empty()) {
      incident.blamed_setting = fmt::format("{}: {}", risk.setting, group.values.text(risk.setting));
      incident.setting += fmt::format(" ({})", incident.blamed_setting);
    }
    return true;
  };
  const auto explains = [&](const auto& entry) {
    return std::ranges::any_of(groups, [&](const GroupSpec* group) {
      return (entry.second == nullptr || entry.second == group->kind) && applies(*entry.first, *group);
    });
  };
  // If nothing has happened to the replica set that applied the write, its key may have moved to another.
  for (const NodeId store : {sort.first.store, kNoNode}) {
    write.store = store;
    if (std::ranges::any_of(risks_, explains)) break;
  }
  if (sort.loss.cause == LossCause::never_written && sort.loss.act) {
    happened = "dropped from a background step";
    incident.blame(topology_.of(sort.loss.producer).group->name, kDoesNotWait);
  }
  if (incident.setting.empty() && write.has_fallen_back)
    incident.blame(incident.place, "had not confirmed the write when a fallback reported success");

  incident.text = fmt::format("{} key {}, {} at {}, {}", info.names->text(write.name), write.key,
                              write.is_acknowledged() ? "acknowledged" : "committed without an acknowledgement, sent",
                              kTurnClock.text(incident.time), happened);
  if (write.operation == 0)
    incident.text =
        sort.loss.cause == LossCause::view_erased
            ? fmt::format("a write that {} had processed, {}", incident.place, happened)
            : fmt::format("a write of key {} from before {}, {}", write.key, kTurnClock.text(write.invoked), happened);
  if (act == nullptr) return incident;
  incident.text += " by " + info.nodes[index(act->node)].name;
  // An earlier act can doom a write, but nothing is lost before its acknowledgement.
  if (act->time >= incident.time) incident.text += " at " + kTurnClock.text(act->time);
  incident.is_dated = act->time >= write.invoked;
  incident.time = std::max(incident.time, act->time);
  incident.record = act->id;
  return incident;
}

}  // namespace orrery::ledger
