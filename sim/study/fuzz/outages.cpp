#include "study/fuzz/outages.h"

#include <algorithm>

namespace orrery::fuzz {

namespace {

using namespace literals;

// The usual cost of the phase in Records, and the most that it may cost to outlast a timeout that the scenario sets.
constexpr double kPhaseRecords = 50'000, kPhaseRecordsMax = 1'000'000;
constexpr double kPhaseTimeoutsMin = 5, kPhaseTimeoutsMax = 60;  // its length as a multiple of the timeout
constexpr std::int64_t kMostOutages = 40;

void add_timeouts(std::vector<Timeout>& timeouts, std::size_t group, const ParameterValues& values) {
  for (const Parameter& parameter : values.declared()) {
    if (!values.has(parameter.path)) continue;
    if (parameter.path.starts_with("deployment.") && values.is_left_out(parameter.path)) continue;
    const bool is_default = values.text(parameter.path) == parameter.default_text;
    if (parameter.type == ParameterType::duration)
      timeouts.push_back({group, values.duration(parameter.path), is_default});
    if (parameter.type == ParameterType::duration_range)
      timeouts.push_back({group, values.duration_range(parameter.path).high, is_default});
  }
}

}  // namespace

std::vector<Timeout> timeouts_of(const Scenario& scenario, double usual_rate) {
  const std::vector<Group>& groups = scenario.groups;
  std::vector<Timeout> timeouts;
  for (std::size_t group = 0; group < groups.size(); ++group) {
    add_timeouts(timeouts, group, groups[group].values);
    for (const Group& caller : groups)
      for (const Call& call : caller.values.calls())
        if (call.target == groups[group].name) add_timeouts(timeouts, group, call.policies);
  }
  std::erase_if(timeouts, [&](const Timeout& timeout) {
    const double records = usual_rate * timeout.length.seconds() * kPhaseTimeoutsMin;
    return timeout.length < 10_ms || timeout.length > Duration::seconds(3600) ||
           records > (timeout.is_default ? kPhaseRecords : kPhaseRecordsMax);
  });
  return timeouts;
}

Outages::Outages(const Scenario& scenario, const Swarm& swarm, LiveNemesis& nemesis,
                 const std::vector<Timeout>& timeouts, double usual_rate, Duration begin, std::uint64_t seed)
    : scenario_(scenario),
      swarm_(swarm),
      nemesis_(nemesis),
      timeouts_(timeouts),
      kinds_(scenario),
      random_(seed, "fuzz", "outages"),
      end_(begin),
      nodes_(scenario.placements.size()) {
  if (timeouts.empty() || !swarm.has_outages() || random_.chance(0.4)) return;
  // An outage that outlasts the longer of two timeouts also outlasts the shorter.
  const Timeout first = draw_timeout(), second = draw_timeout();
  is_chase_ = !role_in_charge(scenario.groups[first.group]).empty() && random_.chance(0.4);
  timeout_ = is_chase_ || first.length > second.length ? first : second;
  // A long timeout leaves room for few outages, so it may cost five times as much to get a few more.
  const double affordable = kPhaseRecords / usual_rate / timeout_.length.seconds();
  const double timeouts_in_phase =
      std::clamp(std::max(affordable, std::min(5 * affordable, 16.0)), kPhaseTimeoutsMin, kPhaseTimeoutsMax);
  end_ += rounded_up(timeout_.length * static_cast<std::int64_t>(timeouts_in_phase), 100_ms);
  left_ = kMostOutages;
  choose_victims(begin);
}

// What the author has set says more about the design than a default.
Timeout Outages::draw_timeout() {
  for (;;)
    if (const Timeout& timeout = timeouts_[random_.below(timeouts_.size())]; !timeout.is_default || random_.chance(0.2))
      return timeout;
}

// Just below the timeout, just above it, or long enough for what its expiry sets off.
Duration Outages::draw_length() {
  const Duration length = timeout_.length;
  switch (random_.below(6)) {
    case 0: return draw_duration(random_, length - length / 5, length - length / 50);
    case 1: return draw_duration(random_, length + length / 10, length + length / 4);
    case 2: return rounded_up(length + length / 10 + std::min(draw_timeout().length, length * 2), 1_ms);
    default: return draw_duration(random_, length + length / 2, length * 3);
  }
}

// An outage mostly hits the leader of the group that has the timeout; for a call policy, that is the called group. A
// chase hits each new leader in turn, as in figure 8 of the Raft paper.
// A timeout of one group can matter to another: retention does to a consumer.
void Outages::choose_victims(Duration from) {
  next_ = from;
  group_ = is_chase_ || random_.chance(0.6) ? timeout_.group : random_.below(scenario_.groups.size());
  wants_leader_ = !role_in_charge(scenario_.groups[group_]).empty() && (is_chase_ || random_.chance(0.75));
  for (NodeState& node : nodes_) node.seen.clear();
}

void Outages::on_record(const Record& record) {
  const Duration now = record.time.since_start();
  const std::uint64_t kind = left_ > 0 && now < end_ ? kinds_.of(record) : 0;
  if (kind == 0) return;
  const std::size_t group = EventKinds::group_of(kind);
  NodeState& node = nodes_[index(record.node)];
  if (record.kind == RecordKind::state || record.kind == RecordKind::restarted) {
    node.is_in_charge = record.kind == RecordKind::state &&
                        record.as<records::State>().value ==
                            static_cast<std::int64_t>(name_id(role_in_charge(scenario_.groups[group])));
    node.seen.clear();
  }
  if (now > next_ + timeout_.length * (is_chase_ ? 3 : 1)) choose_victims(now);
  if (now < std::max(next_, node.down_until) || group != group_ || (wants_leader_ && !node.is_in_charge)) return;
  if (node.seen.insert(kind).second && random_.chance(EventKinds::is_domain_event(kind) ? 0.3 : 0.05)) strike(record);
}

void Outages::strike(const Record& record) {
  Duration at = rounded_up(record.time.since_start() + 1_ns, 1_us);
  if (!is_chase_ && random_.chance(0.25)) at += draw_duration(random_, 100_us, timeout_.length);
  const Duration length = draw_length();
  if (at + length > end_) return;
  if (auto outage = swarm_.draw_outage(random_, record.node, length)) nemesis_.add(*std::move(outage), at);
  --left_;
  nodes_[index(record.node)].down_until = at + length;
  // The next one overlaps with this one, meets the recovery from it, or comes after that.
  choose_victims(is_chase_ ? at : at + (random_.chance(0.2) ? 0_s : length) + draw_length() / random_.between(1, 4));
}

}  // namespace orrery::fuzz
