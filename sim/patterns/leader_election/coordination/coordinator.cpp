#include "patterns/leader_election/coordination/coordinator.h"

#include <algorithm>
#include <utility>

#include "parts/election/candidate_events.h"
#include "parts/protocol/service_events.h"

namespace orrery::coordination {

namespace {

constexpr Name kExpiryTimer{"lease-expiry-check"};

}  // namespace

Coordinator::Coordinator(const ParameterValues& values, std::unique_ptr<Backend> backend)
    : Coordinator(values, std::make_unique<Machine>(std::move(backend), values.size("bytes_per_key")).release()) {}

Coordinator::Coordinator(const ParameterValues& values, Machine* machine)
    : Raft(values, std::unique_ptr<StateMachine>(machine), true),
      groups_(system_of(values)),
      machine_(*machine),
      backend_(machine->backend()) {
  // etcd's ServerConfig.ReqTimeout.
  if (values.has("forwarding") && values.boolean("forwarding"))
    forward_requests(Duration::seconds(5) + settings().election_timeout.low * 2);
}

void Coordinator::on_message(Context& ctx, const Envelope& envelope) {
  if (const auto* request = envelope.as<Request>()) {
    on_request(ctx, envelope.from(), *request);
    sync(ctx);
  } else if (!publisher_ || !publisher_->client().on_message(ctx, envelope)) {
    Raft::on_message(ctx, envelope);
  }
  flush(ctx);
}

void Coordinator::on_timer(Context& ctx, TimerId timer) {
  if (timer == expiry_timer_)
    propose_expiries(ctx);
  else if (!publisher_ || !publisher_->client().on_timer(ctx, timer))
    Raft::on_timer(ctx, timer);
  flush(ctx);
}

void Coordinator::on_synced(Context& ctx, SyncId done) {
  Raft::on_synced(ctx, done);
  flush(ctx);
}

void Coordinator::on_reset(Context& ctx, NodeId peer) {
  Raft::on_reset(ctx, peer);
  if (publisher_) publisher_->client().on_reset(ctx, peer);
}

void Coordinator::on_configure(Context& ctx, std::span<const ConfigurationChange> command) {
  if (!publisher_) publisher_ = std::make_unique<config::Publisher>(ctx, *groups_.group_of(ctx.self()));
  publisher_->publish(ctx, command);
}

void Coordinator::on_request(Context& ctx, NodeId from, const Request& request) {
  const ClientId client{from, request.connection.channel};
  const std::int64_t number = request.connection.number;
  const auto known = connections_.find(client);
  if (known != connections_.end() && number < known->second.number) return;
  const double outage = ctx.outage();
  const bool is_failing = outage > 0 && ctx.random(service::kOutageDraws).chance(outage);
  if (role() != Role::leader || ctx.is_stopping() || is_failing) return disconnect(ctx, client, number);
  if (known == connections_.end() || number > known->second.number) {
    backend_.disconnect(client);
    connections_[client] = {number};
  }
  connections_[client].awaited = request.number;

  const Operation operation{
      .what = {}, .key = index(from), .value = request.number, .body = StoredValue::of(Command{client, request})};
  if (backend_.is_read(request) && settings().reads != raft::Reads::log) return confirm_read(ctx, operation);
  if (!propose(ctx, operation)) disconnect(ctx, client, number);
}

bool Coordinator::is_awaited(const Command& command) const {
  const auto open = connections_.find(command.client);
  return open != connections_.end() && open->second.number == command.request.connection.number &&
         open->second.awaited == command.request.number;
}

void Coordinator::on_read_confirmed(Context& ctx, const Operation& operation) {
  const Command& command = *operation.body.as<Command>();
  if (is_awaited(command)) respond(ctx, command.client, backend_.handle(command.client, command.request, ctx.clock()));
}

// With the first entry of its term, a leader has applied all earlier ones and knows every lease.
void Coordinator::apply_internal(Context& ctx, const raft::Entry& entry) {
  const StoredValue& body = entry.operation.body;
  if (entry.term == term()) {
    if (!is_caught_up_) flush(ctx);
    is_caught_up_ = true;
    if (role() == Role::leader && !backend_.is_leading()) {
      backend_.draw_phases(ctx.random(kExpiryTimer), ctx.peers().size());
      backend_.start_leading(ctx.clock());
    }
  }
  if (body.holds<Expiry>()) backend_.expire(body.as<Expiry>()->lease);
  if (!body.holds<Command>()) return;
  const Command& command = *body.as<Command>();
  if (backend_.is_read(command.request)) return on_read_confirmed(ctx, entry.operation);
  const ResponseBody* response = machine_.write(command.client, command.request, ctx.clock());
  if (response == nullptr) return;
  if (command.client.second == Channel::administration)
    config::Publisher::record_commit(ctx, groups_.group_of(ctx.self())->name, command.request, *response);
  if (is_awaited(command)) respond(ctx, command.client, *response);
}

void Coordinator::on_leadership_ended(Context& ctx) {
  flush(ctx);
  while (!connections_.empty()) disconnect(ctx, connections_.begin()->first, connections_.begin()->second.number);
  backend_.stop_leading();
  ctx.cancel_timer(std::exchange(expiry_timer_, {}));
  next_check_ = Instant::max();
}

void Coordinator::respond(Context& ctx, ClientId client, ResponseBody body) {
  flush(ctx);
  OpenConnection& open = connections_.at(client);
  open.awaited = 0;
  ctx.send(client.first, Response{{client.second, open.number}, open.next_sequence++, std::move(body)});
}

void Coordinator::disconnect(Context& ctx, ClientId client, std::int64_t connection) {
  connections_.erase(client);
  backend_.disconnect(client);
  ctx.send(client.first, Disconnect{{client.second, connection}, leader() == ctx.self() ? kNoNode : leader()});
}

void Coordinator::propose_expiries(Context& ctx) {
  // Drift can make the timer fire a nanosecond early.
  const Instant now = std::max(ctx.clock(), std::exchange(next_check_, Instant::max()));
  while (const auto lease = backend_.deadlines().first_expired(now)) {
    if (!propose(ctx, {.what = {}, .key = -1, .value = *lease, .body = StoredValue::of(Expiry{*lease})})) {
      next_check_ = now;
      ctx.reset_timer(expiry_timer_, kExpiryTimer, settings().heartbeat);
      break;
    }
    backend_.deadlines().erase(*lease);
  }
  sync(ctx);
}

void Coordinator::flush(Context& ctx) {
  using Kind = Output::LeaseChange::Kind;
  Output output = backend_.take_output();
  for (const Output::LeaseChange& change : output.leases) {
    // The publisher's session is part of an admin command.
    if (std::ranges::binary_search(ctx.peers(), change.owner)) continue;
    if (change.kind == Kind::extended)
      ctx.record(election::kLeaseExtended,
                 {.owner = change.owner, .lease = change.lease, .expires_in = change.until - ctx.clock()});
    else if (is_caught_up_ && (role() == Role::leader || backend_.is_leading()))
      ctx.record(election::kLeaseEnded,
                 {.owner = change.owner, .lease = change.lease, .has_expired = change.kind == Kind::expired});
  }
  for (Output::Notification& notification : output.notifications) notify(ctx, notification);
  if (const Instant check = backend_.deadlines().next_check(); check < next_check_) {
    next_check_ = check;
    ctx.reset_timer(expiry_timer_, kExpiryTimer, std::max(Duration(), check - ctx.clock()));
  }
}

void Coordinator::notify(Context& ctx, Output::Notification& notification) {
  const auto open = connections_.find(notification.client);
  if (open == connections_.end()) return;
  const auto [node, channel] = notification.client;
  const Connection connection{channel, open->second.number};
  const std::int64_t sequence = open->second.next_sequence++;
  if (auto* event = std::get_if<zookeeper::WatchEvent>(&notification.body))
    ctx.send(node, ZooKeeperNotification{connection, sequence, std::move(*event)});
  else if (auto* batch = std::get_if<etcd::WatchEvents>(&notification.body))
    ctx.send(node, EtcdNotification{connection, sequence, std::move(*batch)});
  else
    ctx.send(node, EtcdNotification{connection, sequence, std::get<etcd::Elected>(std::move(notification.body))});
}

}  // namespace orrery::coordination
