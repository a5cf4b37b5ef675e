#include "parts/metrics/leader_watch.h"

#include <algorithm>

#include "base/core/check.h"
#include "engine/faults/fault.h"
#include "parts/events/partition_placement.h"

namespace orrery {

namespace {

// A vacancy is clearly longer than an election at this multiple of its time.
constexpr std::int64_t kElectionsPerVacancy = 2;
// An event can tell the membership of so many nodes.
constexpr std::size_t kMemberBits = 63;

Word leading_role_of(const NodeKind& kind) {
  for (const Field& field : kind.fields)
    for (const Word& word : field.words)
      if (field.name == kRoleField && word.standing == Standing::in_charge) return word;
  return {kLeaderRole};
}

LeaderWatch::Period ongoing(LeaderWatch::Period period, Instant now) {
  period.end = now;
  period.is_ongoing = true;
  return period;
}

// Opens or closes a period, and keeps it if it was harm. It is harm at the latest when it has outlasted the limit.
void follow_period(std::optional<LeaderWatch::Period>& open, bool holds, Instant now, Duration limit,
                   std::vector<LeaderWatch::Period>& ended) {
  if (holds && !open) open = {now, now, now + limit};
  if (holds || !open) return;
  open->end = now;
  if (open->known < now) ended.push_back(*open);
  open.reset();
}

}  // namespace

LeaderWatch::LeaderWatch(const GroupSpec& group, std::optional<LeaderRole> leadership)
    : group_(group),
      has_leader_(leadership.has_value()),
      leadership_(leadership.value_or(LeaderRole())),
      leading_role_(leading_role_of(*group.kind)),
      set_size_(replica_set_nodes(group)),
      needed_(instances_needed(group)),
      is_running_(group.nodes.size()) {}

bool LeaderWatch::reads(RecordKind kind, NameId name) const {
  using enum RecordKind;
  if (kind == state) return has_leader_ && name == kRoleField.id();
  if (kind == event) return name == leadership_.members_told.id() || name == leadership_.partition_led.id();
  return kind == started || kind == restarted || kind == resumed || kind == crashed || kind == paused;
}

// A post exists from the start of its first node, so the time that a process takes to start is no vacancy.
LeaderWatch::Post& LeaderWatch::post_of(NodeId node) {
  const std::size_t set = position_of(node) / set_size_;
  if (leadership_.partition_led != Name()) return post_of_partition(0);
  const auto [post, is_new] = posts_.try_emplace(static_cast<std::int64_t>(set));
  const std::span<const NodeId> rest = std::span(group_.nodes).subspan(set * set_size_);
  if (is_new) std::ranges::copy(rest.first(std::min(set_size_, rest.size())), std::back_inserter(post->second.nodes));
  return post->second;
}

LeaderWatch::Post& LeaderWatch::post_of_partition(std::int64_t partition) {
  const auto [post, is_new] = posts_.try_emplace(partition);
  const auto brokers = static_cast<std::int32_t>(group_.nodes.size());
  for (std::int32_t nth = 0; is_new && nth < group_.values.integer("replication_factor"); ++nth)
    post->second.nodes.push_back(group_.nodes[static_cast<std::size_t>(
        replica_of(static_cast<std::int32_t>(partition), nth, brokers, slot_of(group_, {}).count))]);
  return post->second;
}

void LeaderWatch::take(const Record& record) {
  if (!reads(record.kind, record.name)) return;
  ORRERY_CHECK(position_of(record.node) < group_.nodes.size(), "a Record of the watched group");
  if (record.kind == RecordKind::event) return take_event(record);
  if (record.kind != RecordKind::state) return take_life_cycle(record);
  Post& post = post_of(record.node);
  if (post.history.follow(record, leading_role_)) update(post, record.time);
}

void LeaderWatch::take_event(const Record& record) {
  if (record.name == leadership_.partition_led.id()) {
    const auto led = record.as<LeaderRole::Appointment>();
    Post& post = post_of_partition(led.partition);
    if (led.epoch < post.epoch) return;
    post.epoch = led.epoch;
    post.history.appoint(record);
    return update(post, record.time);
  }
  const auto members = record.as<LeaderRole::Members>();
  if (group_.nodes.size() > kMemberBits || members.version < members_version_) return;
  members_version_ = members.version;
  members_ = members.positions;
  update(post_of(record.node), record.time);
}

void LeaderWatch::take_life_cycle(const Record& record) {
  const bool stops = record.kind == RecordKind::crashed || record.kind == RecordKind::paused;
  is_running_[position_of(record.node)] = !stops;
  if (stops)
    stopped_.insert(record.node);
  else
    stopped_.erase(record.node);
  const auto follow = [&](Post& post) {
    post.history.follow(record, leading_role_);
    update(post, record.time);
  };
  Post& own = post_of(record.node);
  if (set_size_ < group_.nodes.size()) return follow(own);
  for (auto& [number, post] : posts_) follow(post);
}

void LeaderWatch::take_fault(const Record& record, const FaultVictims& victims) {
  const FaultVerb* verb = find_general_verb(record.as<records::Fault>().verb);
  if (verb == nullptr || verb->impact != FaultImpact::cuts) return;
  // A bridge leaves a path between all nodes.
  const bool is_isolation = verb->name == kIsolateVerb;
  if (!is_isolation && verb->target != FaultTarget::link) return;
  const std::vector<NodeId>& from = is_isolation ? victims.nodes : victims.from;
  Cut cut{record.name, {from.begin(), from.end()}, {victims.to.begin(), victims.to.end()}};
  if (record.kind == RecordKind::fault_began)
    cuts_.push_back(std::move(cut));
  else if (const auto ended = std::ranges::find(cuts_, cut); ended != cuts_.end())
    cuts_.erase(ended);
  for (auto& [number, post] : posts_) update(post, record.time);
}

bool LeaderWatch::is_member(NodeId node) const { return !members_ || (*members_ >> position_of(node) & 1) != 0; }

// A node that is isolated is not even connected with itself, because no caller reaches it.
bool LeaderWatch::are_connected(NodeId one, NodeId other) const {
  const auto separates = [&](const Cut& cut) {
    if (cut.to.empty()) return cut.from.contains(one) || cut.from.contains(other);
    return one != other &&
           ((cut.from.contains(one) && cut.to.contains(other)) || (cut.from.contains(other) && cut.to.contains(one)));
  };
  return is_running_[position_of(one)] && is_running_[position_of(other)] && std::ranges::none_of(cuts_, separates);
}

LeaderWatch::Attendance LeaderWatch::attendance_at(NodeId node, const Post& post) const {
  Attendance found;
  for (const NodeId other : post.nodes) {
    if (!is_member(other)) continue;
    ++found.members;
    found.present += are_connected(node, other) ? 1 : 0;
  }
  found.needed = members_ ? found.members / 2 + 1 : needed_;
  return found;
}

LeaderWatch::Attendance LeaderWatch::best_attendance(const Post& post) const {
  Attendance best = attendance_at(post.nodes.front(), post);
  for (const NodeId node : post.nodes) {
    if (!is_running_[position_of(node)]) continue;
    if (const Attendance own = attendance_at(node, post); own.present > best.present) best = own;
    if (cuts_.empty() || !best.is_short()) break;
  }
  return best;
}

bool LeaderWatch::works(NodeId leader, const Post& post) const {
  return are_connected(leader, leader) && ((needed_ == 1 && !members_) || !attendance_at(leader, post).is_short());
}

std::vector<NodeId> LeaderWatch::working_leaders() const {
  std::vector<NodeId> working;
  for (const auto& [number, post] : posts_)
    for (const NodeId leader : post.history.leaders())
      if (works(leader, post)) working.push_back(leader);
  return working;
}

void LeaderWatch::update(Post& post, Instant now) {
  std::vector<NodeId> working;
  for (const NodeId leader : post.history.leaders()) {
    if (works(leader, post)) working.push_back(leader);
    if (working.size() == 2) break;
  }
  if (post.vacancy) post.vacancy = vacancy_at(post, now);
  post.shortage = working.empty() ? shortage_of(post) : Attendance();
  post.short_since = now;
  follow_period(post.vacancy, has_leader_ ? working.empty() : post.shortage.is_short(), now,
                leadership_.election * kElectionsPerVacancy, vacancies_);
  if (!leadership_.handover) return;
  follow_period(post.rivalry, working.size() == 2, now, *leadership_.handover, rivalries_);
  if (post.rivalry) std::tie(post.rivalry->first, post.rivalry->second) = std::pair(working[0], working[1]);
}

// Members that have yet to start are no shortage by themselves.
LeaderWatch::Attendance LeaderWatch::shortage_of(const Post& post) const {
  if (stopped_.empty() && cuts_.empty()) return {};
  const auto is_hindered = [&](NodeId node) {
    const auto is_cut = [&](const Cut& cut) {
      const auto is_in = [&](const std::set<NodeId>& side) {
        return std::ranges::any_of(post.nodes, [&](NodeId other) { return side.contains(other); });
      };
      return cut.from.contains(node) && (cut.to.empty() || is_in(cut.to));
    };
    return stopped_.contains(node) || std::ranges::any_of(cuts_, is_cut);
  };
  if (std::ranges::none_of(post.nodes, is_hindered)) return {};
  const Attendance best = best_attendance(post);
  return best.is_short() ? best : Attendance();
}

// A shortage within one instant, as between two Records of a restart, takes no time.
LeaderWatch::Period LeaderWatch::vacancy_at(const Post& post, Instant now) {
  Period vacancy = post.vacancy.value_or(Period());
  if (!post.shortage.is_short() || now <= post.short_since) return vacancy;
  vacancy.known = std::min(vacancy.known, post.short_since);
  if (!vacancy.lowest.is_short() || post.shortage.present < vacancy.lowest.present) vacancy.lowest = post.shortage;
  return vacancy;
}

std::vector<LeaderWatch::Period> LeaderWatch::merged(std::vector<Period> periods, Instant now) {
  std::multimap<Instant, Period> in_order;
  for (Period& one : periods) {
    one.end = std::min(one.end, now);
    if (one.known < one.end) in_order.emplace(one.begin, one);
  }
  std::vector<Period> all;
  for (const auto& [begin, one] : in_order) {
    if (all.empty() || all.back().end < begin) all.push_back(one);
    all.back().end = std::max(all.back().end, one.end);
    all.back().is_ongoing |= one.is_ongoing;
    if (!all.back().lowest.is_short()) all.back().lowest = one.lowest;
  }
  return all;
}

std::vector<LeaderWatch::Period> LeaderWatch::vacancies(Instant now) const {
  std::vector<Period> all = vacancies_;
  for (const auto& [number, post] : posts_)
    if (post.vacancy) all.push_back(ongoing(vacancy_at(post, now), now));
  return merged(std::move(all), now);
}

std::vector<LeaderWatch::Period> LeaderWatch::rivalries(Instant now) const {
  std::vector<Period> all = rivalries_;
  for (const auto& [number, post] : posts_)
    if (post.rivalry) all.push_back(ongoing(*post.rivalry, now));
  return merged(std::move(all), now);
}

LeaderWatch::Attendance LeaderWatch::attendance() const {
  Attendance lowest{0, needed_, static_cast<std::int64_t>(set_size_)};
  for (const auto& [number, post] : posts_) {
    const Attendance own = best_attendance(post);
    if (&post == &posts_.begin()->second || own.present < lowest.present) lowest = own;
  }
  return lowest;
}

}  // namespace orrery
