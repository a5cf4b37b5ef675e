#include "run/story.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <string_view>

#include <fmt/format.h>

#include "base/core/life_cycle.h"
#include "base/core/value_text.h"
#include "engine/faults/selector.h"
#include "parts/calls/call_events.h"
#include "parts/deployment/deployment_events.h"
#include "parts/kit/phrase_text.h"
#include "patterns/registry.h"
#include "run/instance_story.h"
#include "run/name_list.h"
#include "run/run.h"
#include "run/state_text.h"

namespace orrery {

namespace {

NameId as_name(std::int64_t value) { return NameId{static_cast<std::uint32_t>(value)}; }

// "became_leader" -> "became leader"
std::string as_words(std::string_view name) {
  std::string words(name);
  std::replace(words.begin(), words.end(), '_', ' ');
  return words;
}

// In the words of the fault that gives the order: its number may hold several.
std::string order_text(const Record& order, const RunInfo& info) {
  const std::string_view what = info.names->text(order.name);
  const Record* origin = info.recent->origin(order);
  for (const RunInfo::FaultInfo& fault : info.faults)
    if (origin != nullptr && name_id(fault.id) == origin->name && !fault.options.empty())
      return fmt::format("receives admin command {} ({})", what, fault.options);
  const std::int64_t value = order.as<records::Ordered>().value;
  return fmt::format("receives admin command {}{}{}", what,
                     order.peer == kNoNode ? "" : fmt::format(" {}", info.nodes[index(order.peer)].name),
                     value == 0 ? "" : fmt::format(", {}", value));
}

// A process receives the call policies of its version as a command, which no operator gave.
bool is_part_of_version(const Record& order, const RunInfo& info) {
  const Record* origin = info.recent->origin(order);
  return origin != nullptr && origin->kind == RecordKind::event && origin->name == deployment::kPoliciesLoaded.id();
}

// Fills a gap that names a field, such as {term}, {delay:ms} or {size:bytes}.
std::optional<std::string> field_gap_text(const RunInfo& info, std::string_view gap, const DomainEvent& event,
                                          const Record& record) {
  const std::string_view name = gap.substr(0, gap.find(':'));
  const auto field = find_field(fields_of(event), name, record.words());
  if (!field || (name == "operation" && field->value == 0)) return std::nullopt;
  if (gap.ends_with(":bytes")) return memory_text(field->value);
  constexpr std::int64_t kMillisecondsMax = 1'000'000'000'000;  // a damaged file can hold any number
  if (gap.ends_with(":ms"))
    return exact_text(Duration::milliseconds(std::clamp<std::int64_t>(field->value, 0, kMillisecondsMax)));
  if (gap.ends_with(":ns") || field->type == FieldType::duration) return to_text(Duration::nanoseconds(field->value));
  if (field->type == FieldType::boolean) return field->value != 0 ? "1" : "0";  // it selects a choice
  if (field->type != FieldType::node) return field_text(info, *field);
  if (field->value < 0 || field->value >= std::ssize(info.nodes)) return std::nullopt;
  return field->value == index(record.node) ? "itself" : field_text(info, *field);
}

}  // namespace

Story::Story(Weight least, Listener listener)
    : least_(least), listener_(std::move(listener)), clock_(least == Weight::detail ? kMessageClock : kTurnClock) {}

Story::~Story() = default;

void Story::add_listener(Listener listener) {
  listener_ = [earlier = std::move(listener_), added = std::move(listener)](const StoryLine& line) {
    earlier(line);
    added(line);
  };
}

void Story::on_start(const RunInfo& info) {
  info_ = &info;
  for (const RunInfo::FaultInfo& fault : info.faults) faults_.emplace(name_id(fault.id), &fault);
  for (const Pattern* pattern : patterns())
    if (pattern->make_narrator != nullptr) narrators_.push_back(pattern->make_narrator(info));
  leads_.assign(info.nodes.size(), false);
  starts_late_.assign(info.nodes.size(), false);
  std::map<std::string_view, std::uint32_t> known;
  for (const RunInfo::NodeInfo& node : info.nodes) {
    const auto [group, is_new] = known.emplace(node.group, static_cast<std::uint32_t>(leadership_.size()));
    if (is_new) leadership_.push_back({node.group, node.name, 0, 0, false, false, {}});
    group_of_.push_back(group->second);
    ++leadership_[group->second].size;
    const NodeKind* its_kind = find_node_kind(node.kind);
    is_internal_.push_back(its_kind != nullptr && (originates_requests(*its_kind) || its_kind->server) &&
                           !its_kind->has_operations);
  }
  instances_ = std::make_unique<InstanceStory>(info);
  outages_.emplace(group_of_, clock_);
  retries_.emplace(info, group_of_);
  const auto is_copy = [](const RunInfo::NodeInfo& node) {
    const NodeKind* kind = find_node_kind(node.kind);
    return kind != nullptr && is_view(*kind);
  };
  if (std::any_of(info.nodes.begin(), info.nodes.end(), is_copy)) read_ages_.emplace();
  missed_.assign(leadership_.size(), 0);
}

void Story::tell_warnings(const RecordBatch& batch) {
  for (const auto& [id, description] : batch.descriptions) {
    const Record& record = *info_->recent->find(id);
    if (record.kind != RecordKind::fault_began && record.kind != RecordKind::event) continue;
    if (description.value_of(record.kind == RecordKind::event ? "command" : "reason").empty()) continue;
    reached_ = id;
    tell(record, &description);
  }
}

void Story::settle(const Record& next) {
  // Who leads is told when an instant is over: a leader that hands over at once leaves no gap.
  if (leadership_changed_ && next.time != now_) tell_leadership(now_);
  if (next.time != now_) joiner_.flush();
  for (auto narrator = pending_narrators_.begin(); narrator != pending_narrators_.end();) {
    const auto told = (*narrator)->settle(next);
    tell_derived(told);
    narrator = told ? pending_narrators_.erase(narrator) : narrator + 1;
  }
  if (outages_->is_due(next.time) && next.time != now_)
    for (const Outages::Told& told : outages_->settle(next.time)) tell_outage(told);
  if (retries_->is_due(next.time)) tell_retries(next.time);
}

inline void Story::follow(const Record& record) {
  if (record.kind == RecordKind::event) retries_->follow(record);
  if (record.kind == RecordKind::state || record.kind == RecordKind::crashed) follow_leadership(record);
  for (const auto& narrator : narrators_)
    if (narrator->kind() == record.kind && narrator->follow(record, *info_->recent))
      pending_narrators_.push_back(narrator.get());
  if (is_of_operation(record.kind))
    follow_read(record);
  else if (record.kind != RecordKind::fault_began && record.kind != RecordKind::crashed)
    return;
  if (index(record.node) < is_internal_.size() && is_internal_[index(record.node)]) return;
  if (failures_.hold(record)) return;
  if (const auto told = outages_->follow(record)) tell_outage(*told);
}

void Story::release_failures() {
  for (const Record& record : failures_.release())
    if (const auto told = outages_->follow(record)) tell_outage(*told);
}

void Story::on_batch(const RecordBatch& batch) {
  if (only_warnings_) return tell_warnings(batch);
  auto described = batch.descriptions.begin();
  std::span<const Print> prints = batch.prints;
  std::span<const SpanNode* const> spans = batch.spans;
  for (const Record& record : batch.records) {
    if (failures_.is_holding() && record.time != now_) {
      failures_.read(spans, record.time, *info_);
      release_failures();
    }
    if (!prints.empty()) tell_prints(prints, record.id);
    if (leadership_changed_ || joiner_.has_pending() || !pending_narrators_.empty() || outages_->is_due(record.time) ||
        retries_->is_due(record.time))
      settle(record);
    now_ = record.time;
    reached_ = record.id;
    if (least_ != Weight::detail && is_traffic(record.kind)) continue;
    while (described != batch.descriptions.end() && described->record < record.id) ++described;
    const bool has_description = described != batch.descriptions.end() && described->record == record.id;
    const bool is_detail = record.kind == RecordKind::state || is_of_operation(record.kind);
    if (!is_detail || least_ == Weight::detail) tell(record, has_description ? &described->description : nullptr);
    follow(record);
  }
  failures_.read(spans, Instant::max(), *info_);
  tell_prints(prints, RecordId{std::numeric_limits<std::uint64_t>::max()});
}

void Story::tell_prints(std::span<const Print>& prints, RecordId next) {
  for (; !prints.empty() && prints.front().event < next; prints = prints.subspan(1)) {
    const Print& print = prints.front();
    if (leadership_changed_ && print.time != now_) tell_leadership(now_);
    joiner_.flush();
    listener_({print.time, node_name(print.node), print.is_error ? Tone::failing : Tone::plain, Weight::story,
               fmt::format("{}{}", print.is_error ? kProgramError : kPrinted, print.text), print.event, false, false,
               true});
  }
}

void Story::on_finish(Instant end) {
  if (only_warnings_) return joiner_.flush();
  release_failures();
  for (const auto& narrator : narrators_) tell_derived(narrator->settle());
  if (leadership_changed_) tell_leadership(now_);
  for (const Outages::Told& told : outages_->settle(end)) tell_outage(told);
  tell_retries(end);
  tell_missed(end);
  joiner_.flush();
}

void Story::tell(const Record& record, const Description* description) {
  switch (record.kind) {
    case RecordKind::started: return tell_start(record);
    case RecordKind::fault_began:
    case RecordKind::fault_ended: return tell_fault(record, description);
    case RecordKind::event: return description != nullptr ? tell_command(record, *description) : tell_event(record);
    case RecordKind::crashed: {
      const auto [kept, lost, end] = record.as<records::Crashed>();
      return say(record, Tone::down, Weight::story,
                 fmt::format("{}{}", life_cycle::end_text(end),
                             lost == 0   ? ""
                             : lost == 1 ? " with 1 unsynced write"
                                             : fmt::format(" with {} unsynced writes", lost)),
                 lost == 0 && echoes_fault(record, {"crash", "kill"}));
    }
    case RecordKind::restarted:
      return say(record, Tone::serving, Weight::story,
                 record.as<records::Restarted>().has_disk ? "restarts from its disk" : "restarts with an empty disk");
    case RecordKind::ordered:
      if (is_part_of_version(record, *info_)) return;
      return say(record, Tone::plain, Weight::story, order_text(record, *info_), echoes_fault(record));
    case RecordKind::paused:
      return say(record, Tone::paused, Weight::story, "is paused", echoes_fault(record, {"pause"}));
    case RecordKind::resumed: {
      const std::int64_t deferred = record.as<records::Resumed>().deferred;
      return say(record, Tone::serving, Weight::story,
                 deferred == 0
                     ? "resumes"
                     : fmt::format("resumes with a backlog of {} event{}", deferred, deferred == 1 ? "" : "s"));
    }
    default:
      if (least_ == Weight::detail) tell_detail(record, description);
  }
}

void Story::tell_start(const Record& record) {
  const Leadership& group = leadership_[group_of_[index(record.node)]];
  const RunInfo::NodeInfo& node = info_->nodes[index(record.node)];
  const auto starts_with_run = [&](std::size_t other) {
    return other < group_of_.size() && group_of_[other] == group_of_[index(record.node)] && !starts_late_[other];
  };
  // Neighbours that start with the run start as one: the first speaks for all.
  std::size_t last = index(record.node);
  const bool is_on_time = record.time == Instant::start() && !starts_late_[last];
  if (is_on_time) {
    if (last > 0 && starts_with_run(last - 1)) return;
    while (starts_with_run(last + 1)) ++last;
  }
  if (last == index(record.node))
    return say(record, Tone::plain, Weight::story, fmt::format("starts ({})", node.kind),
               is_on_time || echoes_fault(record, {"start"}));
  hand_on({record.time,
           group.group,
           Tone::plain,
           Weight::story,
           fmt::format("starts: {} to {} ({})", node.name, info_->nodes[last].name, node.kind),
           {},
           false,
           true});
}

void Story::tell_fault(const Record& record, const Description* whom) {
  const std::string_view verb = name(record.as<records::Fault>().verb);
  const auto known = faults_.find(record.name);
  const RunInfo::FaultInfo fault = known == faults_.end() ? RunInfo::FaultInfo() : *known->second;
  const FaultVerb* declared = find_fault_verb(verb);
  const std::string what =
      declared == nullptr || declared->told.empty() ? fmt::format("admin command {} for", verb) : declared->told.text();
  std::string text = record.kind == RecordKind::fault_ended ? "end of the " : "";
  const std::string_view reason = whom == nullptr ? "" : whom->value_of("reason");
  if (!reason.empty())
    text = fmt::format("admin command {} has no effect: {}", verb, reason);
  else if (record.kind == RecordKind::fault_began && record.as<records::Fault>().nodes_hit == 0)
    text = fmt::format("{} has no effect: nothing matches {}", verb, fault.link.empty() ? fault.target : fault.link);
  else if (declared != nullptr && declared->needs_supervisor)
    text += fmt::format("{} {}", what, fault.target);
  else if (const auto link = read_link_selector(fault.link); link && link->has_whole_zone())
    text += fmt::format("{} {}", what, fault.link);
  else if (const auto target = read_selector(fault.target); target && target->has_whole_zone() && whom != nullptr)
    text += fmt::format("{} {}: {}", what, fault.target, whom_text(*whom));
  else
    text += fmt::format("{} {}", what, whom != nullptr ? whom_text(*whom) : first_hit_text(record));
  if (record.kind == RecordKind::fault_began && !fault.options.empty()) text += fmt::format(" ({})", fault.options);
  // The nodes themselves say that they restart or resume.
  const bool is_redundant = record.kind == RecordKind::fault_ended &&
                            (verb == "crash" || verb == "kill" || verb == "stop" || verb == "pause");
  hand_on({record.time, "fault", Tone::fault, Weight::story, text, {}, !reason.empty(), is_redundant});
}

void Story::tell_command(const Record& record, const Description& description) {
  const std::string_view command = description.value_of("command");
  const std::string_view reason = description.value_of("reason");
  if (command.empty()) return tell_event(record);
  const bool is_rejected = record.name == life_cycle::kCommandRejected.id();
  hand_on({record.time,
           node_name(record.node),
           is_rejected ? Tone::failing : Tone::undecided,
           Weight::story,
           is_rejected ? fmt::format("rejects admin command {}: {}", command, reason)
                       : fmt::format("cannot receive admin command {} until it runs: {}", command, reason),
           {},
           true});
}

std::string Story::first_hit_text(const Record& record) const {
  const auto [first_hit, verb, nodes_hit] = record.as<records::Fault>();
  const std::string& first = node_name(first_hit);
  return fmt::format("{}{}{}", first, leads(first) ? ", the leader" : "",
                     nodes_hit > 1 ? fmt::format(", and {} more", nodes_hit - 1) : "");
}

bool Story::leads(std::string_view node) const {
  for (std::size_t i = 0; i < info_->nodes.size(); ++i)
    if (info_->nodes[i].name == node) return leads_[i];
  return false;
}

std::string Story::side_text(const Description& whom, std::string_view side) const {
  std::set<std::string_view> leaders;
  for (std::size_t i = 0; i < leads_.size(); ++i)
    if (leads_[i]) leaders.insert(info_->nodes[i].name);
  std::vector<std::string> names;
  for (const auto& [key, node] : whom.items())
    if (key == side) names.push_back(leaders.contains(node) ? node + " (leader)" : node);
  const std::string list = name_list(names);
  return list.find(',') == std::string::npos ? list : "{" + list + "}";
}

std::string Story::whom_text(const Description& whom) const {
  const std::string_view way = whom.value_of("way");
  if (!way.empty()) return fmt::format("{} {} {}", side_text(whom, "from"), way, side_text(whom, "to"));
  if (whom.items().size() != 1) return side_text(whom, "hit");
  const std::string node = whom.items().front().second;
  return leads(node) ? node + ", the leader" : node;
}

void Story::tell_event(const Record& record) {
  reached_rates_.follow(record);
  if (instances_->follow(record) && least_ == Weight::story)
    return say(record, Tone::slow, Weight::story, "is throttled by its CPU limit for the first time");
  if (record.name == life_cycle::kStartDelayed.id() || record.name == deployment::kVacant.id())
    starts_late_[index(record.node)] = true;
  const DomainEvent* event = find_event(record.name);
  if (event == nullptr) {
    std::string text = as_words(name(record.name));
    if (record.peer != kNoNode) text += fmt::format(" {}", node_name(record.peer));
    const auto [peer, a, b, c] = record.words();
    return say(record, Tone::plain, Weight::story, fmt::format("{} ({}, {}, {})", text, a, b, c));
  }
  if (event->weight > least_) return;
  if (least_ == Weight::story && record.time == Instant::start() && record.name == deployment::kReady.id()) return;
  const Record* origin = info_->recent->origin(record);
  const auto gap_text = [&](std::string_view gap) -> std::optional<std::string> {
    if (gap == "on") return breaker_text(record);
    if (gap == "reached") return reached_rates_.text(record);
    if (gap == "slow") return fmt::format("{}", record.as<calls::BreakerTransition>().slow_count());
    if (gap == "from" && origin != nullptr && origin->kind == RecordKind::delivered) return node_name(origin->peer);
    if (gap == "waited" && origin != nullptr && origin->kind == RecordKind::timer_fired) return ago(*origin);
    if (gap == "unanswered" && origin != nullptr && origin->kind == RecordKind::timer_fired &&
        origin->name == calls::kTimeout.id())
      return ago(*origin);
    return field_gap_text(*info_, gap, *event, record);
  };
  if (event->is_of_group && index(record.node) < group_of_.size())
    return hand_on({.time = record.time,
                    .who = info_->nodes[index(record.node)].group,
                    .tone = event->tone,
                    .weight = event->weight,
                    .text = fill_phrase(event->told, gap_text),
                    .has_exact_numbers = true});
  // At the first instant, nodes set to work and a node without peers takes charge of everything. Neither is news.
  const bool is_alone = index(record.node) < group_of_.size() && leadership_[group_of_[index(record.node)]].size == 1;
  const bool is_start_up = record.time == Instant::start() &&
                           (event->tone == Tone::undecided || (event->tone == Tone::in_charge && is_alone));
  const bool is_echo = record.name == life_cycle::kStopping.id() && echoes_fault(record, {"stop"});
  say(record, event->tone, event->weight, fill_phrase(event->told, gap_text), is_start_up || is_echo);
}

std::optional<std::string> Story::breaker_text(const Record& record) const {
  if (index(record.peer) >= info_->nodes.size()) return std::nullopt;
  const RunInfo::NodeInfo& callee = info_->nodes[index(record.peer)];
  return record.as<calls::BreakerTransition>().is_per_endpoint() ? callee.name : callee.group;
}

void Story::tell_detail(const Record& record, const Description* description) {
  const std::string content = description == nullptr ? "" : " " + description->text();
  const auto completed = record.as<records::Completed>();
  const auto detail = [&](std::string text) { say(record, Tone::plain, Weight::detail, std::move(text)); };
  switch (record.kind) {
    case RecordKind::delivered:
      return detail(fmt::format("<- {}  {}{}  ({})", node_name(record.peer), name(record.name), content, ago(record)));
    case RecordKind::dropped:
      return detail(fmt::format("x- {}  {}{}  lost: {}", node_name(record.peer), name(record.name), content,
                                name(record.as<records::Dropped>().reason)));
    case RecordKind::reset:
      return detail(fmt::format("connection to {} {}", node_name(record.peer),
                                record.as<records::Reset>().is_refused ? "refused" : "reset"));
    case RecordKind::timer_fired: return detail(fmt::format("timer {} fires after {}", name(record.name), ago(record)));
    case RecordKind::state: return detail(fmt::format("{} = {}", name(record.name), state_text(*info_, record)));
    case RecordKind::synced: return detail(fmt::format("disk: written and synced in {}", ago(record)));
    case RecordKind::worked:
      return detail(fmt::format("{} {} after {}", name(record.name),
                                record.as<records::Worked>().is_done ? "done" : "failed", ago(record)));
    case RecordKind::invoked: {
      const auto [target, operation, key, value] = record.as<records::Invoked>();
      return detail(fmt::format("operation {}: {} {} {}", operation, name(record.name), key, value));
    }
    case RecordKind::ok: return detail(fmt::format("operation {}: ok {}", completed.operation, completed.value));
    case RecordKind::failed: return detail(fmt::format("operation {}: failed", completed.operation));
    case RecordKind::info: return detail(fmt::format("operation {}: outcome unknown", completed.operation));
    default: return;
  }
}

void Story::follow_leadership(const Record& record) {
  const bool role_shown = record.kind == RecordKind::state && record.name == kRoleField.id();
  if (!role_shown && record.kind != RecordKind::crashed) return;
  const bool leads_now = role_shown && as_name(record.as<records::State>().value) == kLeaderRole.id();
  if (leads_[index(record.node)] == leads_now) return;
  leads_[index(record.node)] = leads_now;
  Leadership& group = leadership_[group_of_[index(record.node)]];
  group.leaders += leads_now ? 1 : -1;
  if (group.leaders == 0) group.lost = record.time;
  leadership_changed_ = true;
}

void Story::tell_leadership(Instant when) {
  leadership_changed_ = false;
  for (Leadership& group : leadership_) {
    const bool led = group.leaders > 0;
    if (led == group.told_as_led) continue;
    const std::string lasted = clock_.between(group.lost, when);
    std::string text = "has no leader";
    if (led)
      text = group.ever_led ? fmt::format("has a leader again after {}", lasted)
                            : fmt::format("has its first leader after {}", lasted);
    hand_on({when,
             group.group,
             led ? Tone::plain : Tone::failing,
             Weight::story,
             text,
             {},
             false,
             led && when == Instant::start()});
    group.ever_led = group.ever_led || led;
    group.told_as_led = led;
  }
}

const std::string& Story::group_name(std::size_t group) const {
  return leadership_[group].size == 1 ? leadership_[group].first : leadership_[group].group;
}

void Story::tell_retries(Instant now) {
  for (const Retries::Told& told : retries_->settle(now))
    hand_on({told.time, group_name(told.group), told.is_over ? Tone::serving : Tone::undecided, Weight::story,
             told.text});
}

void Story::tell_outage(const Outages::Told& told) {
  hand_on({told.time, leadership_[told.group].group, told.is_served ? Tone::serving : Tone::failing, Weight::story,
           told.text});
}

void Story::tell_derived(const std::optional<PatternNarrator::Told>& told) {
  if (told) hand_on({told->time, node_name(told->node), Tone::serving, Weight::story, told->text});
}

void Story::follow_read(const Record& record) {
  if (!read_ages_) return;
  const std::optional<ReadAge> read = read_ages_->follow(record);
  if (read && read->misses_own && ++missed_[group_of_[index(record.node)]] == 1)
    say(record, Tone::undecided, Weight::story, "gets a stale read that misses its own write");
}

void Story::tell_missed(Instant end) {
  for (std::size_t group = 0; group < missed_.size(); ++group)
    if (missed_[group] > 1)
      hand_on({end, group_name(group), Tone::undecided, Weight::story,
               fmt::format("had {} reads in total that violated read-your-writes", missed_[group])});
}

void Story::hand_on(StoryLine line) {
  line.told_at = reached_;
  if (least_ == Weight::detail) return listener_(line);
  joiner_.add(std::move(line));
}

void Story::say(const Record& record, Tone tone, Weight weight, std::string text, bool is_redundant) {
  if (weight > least_) return;
  StoryLine line{record.time, node_name(record.node), tone, weight, std::move(text), {}, false, is_redundant};
  instances_->revise(record, line);
  hand_on(std::move(line));
}

bool Story::echoes_fault(const Record& record, std::initializer_list<std::string_view> verbs) const {
  const Record* origin = info_->recent->origin(record);
  if (origin == nullptr || origin->kind != RecordKind::fault_began || origin->time != record.time) return false;
  return verbs.size() == 0 || std::ranges::count(verbs, name(origin->as<records::Fault>().verb)) > 0;
}

const std::string& Story::node_name(NodeId node) const {
  static const std::string kNobody = "-";
  return index(node) < info_->nodes.size() ? info_->nodes[index(node)].name : kNobody;
}

std::string Story::ago(const Record& record) const {
  return clock_.between(record.as<records::Traffic>().began, record.time);
}

}  // namespace orrery
