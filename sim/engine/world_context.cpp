#include "engine/world_context.h"

#include "base/core/check.h"

namespace orrery {

inline Instant WorldContext::deadline(Duration after) const {
  ORRERY_CHECK(after >= Duration(), "a timer to be set to a time that is not past");
  return clock() + after;
}

std::string_view WorldContext::zone(NodeId node) const {
  if (zones_.empty()) {
    zones_.resize(world_.platform_->host_count());
    for (const HostSpec& host : world_.config_.platform.hosts)
      zones_[static_cast<std::size_t>(*world_.platform_->find_host(host.name))] = host.zone;
  }
  return zones_[static_cast<std::size_t>(world_.nodes_[index(node)].host)];
}

TimerId WorldContext::set_timer(Name what, Duration after) {
  const TimerId timer = world_.timers_.set(self_, slot().timers, world_.names_.intern(what), deadline(after),
                                           node_clock(), world_.cause_);
  if (world_.log_.is_following_timers()) world_.log_.change_timer(world_.timers_.as_set(timer, world_.cause_));
  return timer;
}

void WorldContext::reset_timer(TimerId& timer, Name what, Duration after) {
  if (!world_.timers_.belongs(timer, self_)) {
    timer = set_timer(what, after);
    return;
  }
  const bool followed = world_.log_.is_following_timers();
  const std::uint64_t replaced = followed ? world_.timers_.as_set(timer, world_.cause_).number : 0;
  world_.timers_.reset(timer, world_.names_.intern(what), deadline(after), node_clock(), world_.cause_);
  if (!followed) return;
  TimerChange change = world_.timers_.as_set(timer, world_.cause_);
  change.replaces = replaced;
  world_.log_.change_timer(change);
}

void WorldContext::cancel_timer(TimerId timer) {
  if (!world_.timers_.belongs(timer, self_)) return;
  if (world_.log_.is_following_timers()) {
    TimerChange change = world_.timers_.as_set(timer, world_.cause_);
    change.due.reset();
    world_.log_.change_timer(change);
  }
  if (slot().resources != nullptr) slot().resources->cancel_work(timer);
  world_.timers_.cancel(timer, slot().timers);
}

RandomStream& WorldContext::random(Name purpose) {
  if (slot().extras != nullptr)
    for (auto& [known, stream] : slot().extras->streams)
      if (known == purpose.id()) return *stream;
  return add_stream(purpose);
}

RandomStream& WorldContext::add_stream(Name purpose) {
  auto stream = std::make_unique<RandomStream>(world_.seed(), world_.node_name(self_), purpose.text());
  return *world_.extras(self_).streams.emplace_back(purpose.id(), std::move(stream)).second;
}

Storage& WorldContext::storage() {
  Disk& disk = world_.disk(self_);
  disk.set_cause(world_.cause_);
  return disk;
}

WorkId WorldContext::start(Work work, double amount) {
  ORRERY_CHECK(amount >= 0, "an amount of work that is not negative");
  if (world_.is_over_) return WorkId{++world_.work_count_};
  Platform& platform = *world_.platform_;
  const WorldImpl::Extras& extras = world_.extras(self_);
  const bool computes = work == Work::compute;
  meet(computes ? Contact::cpu : Contact::disk);
  const double slowed = amount * (computes ? extras.compute_slowness : extras.disk_slowness);
  const ActivityId activity = computes ? platform.start_compute(slot().host, slowed)
                                       : platform.start_disk(slot().host, slowed, work == Work::disk_write);
  world_.fabric_.interrupt();
  const WorkId id{++world_.work_count_};
  world_.work_.push_back({activity, id, self_, slot().epoch, work, world_.now(), world_.cause_});
  return id;
}

double WorldContext::service_slowness() const {
  const auto* extras = meet(Contact::service);
  if (extras == nullptr) return 1;
  const Duration left = extras->cold_until - world_.now();
  if (left <= Duration()) return extras->service_slowness;
  const NodeConfig& node = world_.config_.nodes[index(self())];
  return extras->service_slowness * (1 + (node.cold_factor - 1) * left.seconds() / node.cold_for.seconds());
}

Instant WorldContext::wall_clock() const {
  meet(Contact::wall_clock);
  return node_clock().wall(world_.now());
}

double WorldContext::load() const { return meet(Contact::arrival) == nullptr ? 1 : slot().extras->load; }
double WorldContext::outage() const { return meet(Contact::request) == nullptr ? 0 : slot().extras->outage; }
int WorldContext::outage_status() const { return slot().extras == nullptr ? 500 : slot().extras->outage_status; }

void WorldContext::expose(const Field& field, std::int64_t value) {
  if (slot().extras != nullptr)
    for (const auto& known : slot().extras->exposed)
      if (known.field == field.name.id() && known.value == value && known.type == field.type) return;
  change_field(field, value);
}

void WorldContext::change_field(const Field& field, std::int64_t value) {
  auto& exposed = world_.extras(self_).exposed;
  auto known = std::ranges::find(exposed, field.name.id(), &WorldImpl::Extras::Exposed::field);
  if (known == exposed.end()) known = exposed.insert(known, {world_.names_.intern(field.name), 0, field.type});
  // A program may change the type of a field. The old value then has no meaning in the new type.
  const std::int64_t old = known->type == field.type ? known->value : 0;
  *known = {known->field, value, field.type};
  world_.emit_caused(world_.cause_, RecordKind::state, self_, known->field, kNoNode, value, old,
                     static_cast<std::int64_t>(field.type));
}

void WorldContext::record(Name event, NodeId peer, std::int64_t a, std::int64_t b, std::int64_t c) {
  world_.emit_caused(world_.cause_, RecordKind::event, self_, world_.names_.intern(event), peer, a, b, c);
}

std::int64_t WorldContext::invoke(Name operation, std::int64_t key, std::int64_t value) {
  return invoke_on(kNoNode, operation, key, value);
}

std::int64_t WorldContext::invoke_on(NodeId target, Name operation, std::int64_t key, std::int64_t value) {
  const std::int64_t number = ++world_.operation_count_;
  world_.emit_caused(world_.cause_, RecordKind::invoked, self_, world_.names_.intern(operation), target, number, key,
                     value);
  if (call_log_ != nullptr && target == kNoNode) call_log_->begin_request(*world_.log_.latest());
  return number;
}

void WorldContext::complete(std::int64_t number, Outcome outcome, std::int64_t value, std::int64_t version) {
  const RecordKind kind = outcome == Outcome::ok       ? RecordKind::ok
                          : outcome == Outcome::failed ? RecordKind::failed
                                                       : RecordKind::info;
  world_.emit_caused(world_.cause_, kind, self_, kNoName, kNoNode, number, version, value);
  if (call_log_ != nullptr) call_log_->end_request(*world_.log_.latest());
}

std::any* WorldContext::external_state() {
  const Conditions& conditions = world_.network_.conditions();
  for (std::uint32_t number = 0; number < world_.nodes_.size(); ++number)
    if (const NodeId other{number};
        other != self_ && !conditions.is_cut(self_, other) && !conditions.is_cut(other, self_))
      return &external_states_[peers().front()];
  for (std::uint32_t number = 0; number < world_.nodes_.size(); ++number) {
    conditions.meet_cuts(self_, NodeId{number});
    conditions.meet_cuts(NodeId{number}, self_);
  }
  return nullptr;
}

ConnectReply WorldContext::try_connect(NodeId peer) {
  constexpr Name kDraws{"connect-reply"};
  return world_.network_.try_connect(self_, peer, random(kDraws));
}

ConnectionGrant WorldContext::hold_connections(NodeId server, std::int64_t pool, std::int64_t wanted) {
  if (world_.is_over_) return {};
  return world_.connection_table_.hold(server, {self_, pool}, wanted, world_.network_.can_connect(self_, server));
}

void WorldContext::send_payload(NodeId to, Payload payload, Bytes size, Transport transport) {
  ORRERY_CHECK(index(to) < world_.nodes_.size(), "a message to be sent to a node of the scenario");
  if (world_.is_over_) return;
  world_.network_.send(self_, to, std::move(payload), size, transport, world_.cause_);
}

}  // namespace orrery
