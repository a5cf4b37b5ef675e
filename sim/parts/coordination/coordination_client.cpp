#include "parts/coordination/coordination_client.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"
#include "parts/kit/node_kind.h"

namespace orrery::coordination {

namespace {

constexpr Name kRequestTimer{"coordination-timeout"};
constexpr Name kBackoffTimer{"coordination-backoff"};
constexpr Name kPingTimer{"coordination-keepalive"};
constexpr Name kServerDraws{"coordination-server"};
// After each server has failed once, the client waits for half to all of this before it tries them again.
constexpr Duration kReconnectBackoff = Duration::milliseconds(100);

template <class Wanted>
const Wanted* etcd_request(const Request& request) {
  return std::get_if<Wanted>(std::get_if<etcd::Request>(&request.body));
}

}  // namespace

std::optional<Api> api_of(const GroupSpec& group) {
  for (const MessageType* message : group.kind->messages) {
    if (message->name == EtcdNotification::name) return Api::etcd;
    if (message->name == ZooKeeperNotification::name) return Api::zookeeper;
  }
  return std::nullopt;
}

// No process counts faster than the clock, so numbers that start there exceed those used before a crash.
void Client::start(Context& ctx) {
  servers_ = ctx.group(settings_.group);
  ORRERY_CHECK(!servers_.empty(), "a group of coordination servers");
  server_ = index(ctx.self()) % servers_.size();
  connection_ = last_number_ = ctx.clock().nanoseconds();
}

void Client::open_session(Context& ctx, Duration ttl) {
  if (settings_.api == Api::etcd) return enqueue(ctx, Purpose::open, etcd::Grant{0, ttl});
  enqueue(ctx, Purpose::open, zookeeper::OpenSession{0, ttl});
}

// The session may still be opening, so it is named only when the request is sent.
void Client::close_session(Context& ctx) {
  if (settings_.api == Api::etcd) return enqueue(ctx, Purpose::close, etcd::Revoke{});
  enqueue(ctx, Purpose::close, zookeeper::CloseSession{});
}

bool Client::is_closing() const { return std::ranges::find(queue_, Purpose::close, &Queued::purpose) != queue_.end(); }

void Client::send(Context& ctx, etcd::Request request, std::uint64_t ticket) {
  if (const auto* abandon = std::get_if<etcd::Abandon>(&request)) take_campaign(abandon->create_revision);
  if (const auto* resign = std::get_if<etcd::Resign>(&request)) take_campaign(resign->create_revision);
  enqueue(ctx, Purpose::owner, std::move(request), ticket);
}

void Client::send(Context& ctx, zookeeper::Request request, std::uint64_t ticket) {
  enqueue(ctx, Purpose::owner, std::move(request), ticket);
}

etcd::WatchId Client::watch(Context& ctx, etcd::Watch watch) {
  watch.id = ++last_watch_;
  watches_[watch.id] = {watch};
  enqueue(ctx, Purpose::watch, std::move(watch));
  return last_watch_;
}

void Client::unwatch(Context& ctx, etcd::WatchId id) {
  if (watches_.erase(id) > 0) enqueue(ctx, Purpose::watch, etcd::Unwatch{id});
}

void Client::cancel_requests() {
  if (is_in_flight_ && queue_.front().purpose == Purpose::owner) queue_.front().purpose = Purpose::cancelled;
  std::erase_if(queue_, [](const Queued& queued) { return queued.purpose == Purpose::owner; });
}

bool Client::is_idle() const {
  return std::ranges::all_of(queue_, [](const Queued& queued) {
    return queued.purpose == Purpose::ping || queued.purpose == Purpose::restore ||
           queued.purpose == Purpose::cancelled;
  });
}

bool Client::take_campaign(etcd::Revision create_revision) {
  return std::erase_if(campaigns_, [&](const auto& open) { return open.create_revision == create_revision; }) > 0;
}

void Client::enqueue(Context& ctx, Purpose purpose, decltype(Request::body) body, std::uint64_t ticket) {
  queue_.push_back({purpose, {.body = std::move(body)}, ticket});
  send_next(ctx);
}

void Client::send_next(Context& ctx) {
  if (is_in_flight_ || is_backing_off_ || queue_.empty()) return;
  Queued& next = queue_.front();
  if (next.request.number == 0) {
    next.request.number = ++last_number_;
    next.first_sent = ctx.clock();
    if (settings_.api == Api::zookeeper) next.request.session = session_;
    if (settings_.api == Api::etcd && next.purpose == Purpose::close) next.request.body = etcd::Revoke{session_};
    if (settings_.api == Api::etcd && next.purpose == Purpose::ping) next.request.body = etcd::KeepAlive{session_};
  }
  next.request.connection = {settings_.channel, connection_};
  is_in_flight_ = true;
  sent_ = ctx.clock();
  ctx.send(servers_[server_], next.request);
  // The timeout doubles with each round of timeouts, so a client that is far away still gets through.
  const Duration timeout = session_ == 0 ? settings_.timeout : std::min(settings_.timeout, ping_interval());
  const std::size_t doublings = std::min<std::size_t>(timeouts_ / servers_.size(), 2);
  ctx.reset_timer(request_timer_, kRequestTimer, std::max(timeout * (std::int64_t{1} << doublings), round_trip_ * 2));
}

void Client::reconnect(Context& ctx, NodeId leader) {
  const auto named = std::ranges::find(servers_, leader);
  server_ =
      named != servers_.end() ? static_cast<std::size_t>(named - servers_.begin()) : (server_ + 1) % servers_.size();
  ++connection_;
  next_sequence_ = 0;
  is_in_flight_ = false;
  queue_restoration();
  ctx.cancel_timer(request_timer_);
  is_backing_off_ = ++failures_ % (servers_.size() + 1) == 0;
  if (!is_backing_off_) return send_next(ctx);
  const double share = 0.5 + ctx.random(kServerDraws).uniform() / 2;
  request_timer_ = ctx.set_timer(kBackoffTimer, Duration::from_seconds(kReconnectBackoff.seconds() * share));
}

// Watches come first: a response to anything else would tell the client that it has seen all changes up to then.
void Client::queue_restoration() {
  std::erase_if(queue_, [](const Queued& queued) {
    return queued.purpose == Purpose::restore || queued.purpose == Purpose::cancelled;
  });
  const auto restore = [&](decltype(Request::body) body) {
    queue_.push_front({Purpose::restore, {.body = std::move(body)}});
  };
  for (const etcd::AwaitElection& campaign : campaigns_) restore(campaign);
  for (const auto& [id, open] : watches_) {
    if (!open.is_established) continue;
    // etcd 3.4 loses the deletions of the compaction revision itself, so the watch resumes one revision earlier.
    etcd::Watch resumed = open.watch;
    resumed.from = std::max<etcd::Revision>(resumed.from - 1, 1);
    restore(std::move(resumed));
  }
  if (!znode_watches_.empty()) restore(znode_watches_.restoration());
}

bool Client::on_message(Context& ctx, const Envelope& envelope) {
  bool is_own = false;
  const auto is_current = [&](const Connection& connection) {
    is_own = connection.channel == settings_.channel;
    return is_own && connection.number == connection_;
  };
  const auto is_next = [&](const auto& message) {
    if (!is_current(message.connection)) return false;
    if (message.sequence == next_sequence_++) return true;
    reconnect(ctx, envelope.from());
    return false;
  };
  match(
      envelope,
      [&](const Response& response) {
        if (is_next(response)) on_response(ctx, response);
      },
      [&](const Disconnect& disconnect) {
        if (is_current(disconnect.connection)) reconnect(ctx, disconnect.leader);
      },
      [&](const EtcdNotification& notification) {
        if (is_next(notification)) on_notification(ctx, notification);
      },
      [&](const ZooKeeperNotification& notification) {
        if (!is_next(notification)) return;
        znode_watches_.on_event(notification.event);
        owner_.on_zookeeper_event(ctx, notification.event);
      });
  return is_own;
}

bool Client::on_timer(Context& ctx, TimerId timer) {
  if (timer == ping_timer_) {
    ping(ctx);
  } else if (timer != request_timer_) {
    return false;
  } else if (std::exchange(is_backing_off_, false)) {
    send_next(ctx);
  } else {
    ++timeouts_;
    reconnect(ctx, kNoNode);
  }
  return true;
}

void Client::on_reset(Context& ctx, NodeId peer) {
  if (!servers_.empty() && peer == servers_[server_] && !is_backing_off_) reconnect(ctx, kNoNode);
}

Duration Client::ping_interval() const { return session_ == 0 ? settings_.ping_interval : ttl_ / 3; }

// A keep-alive overtakes the owner's requests, so a long queue does not cost the session.
void Client::ping(Context& ctx) {
  ping_timer_ = {};
  if (session_ == 0 && watches_.empty() && campaigns_.empty()) return;
  ping_timer_ = ctx.set_timer(kPingTimer, ping_interval());
  if (std::ranges::find(queue_, Purpose::ping, &Queued::purpose) != queue_.end()) return;
  const auto place = std::find_if(queue_.begin() + (is_in_flight_ ? 1 : 0), queue_.end(),
                                  [](const Queued& queued) { return queued.purpose != Purpose::restore; });
  Queued keep_alive{Purpose::ping};
  if (settings_.api == Api::zookeeper) keep_alive.request.body = zookeeper::Ping{};
  queue_.insert(place, std::move(keep_alive));
  send_next(ctx);
}

void Client::on_response(Context& ctx, const Response& response) {
  ORRERY_CHECK(is_in_flight_, "a response only to the request in flight");
  const Queued asked = std::move(queue_.front());
  queue_.pop_front();
  is_in_flight_ = false;
  // Only a connection that had to wait longer teaches the client its distance: a pause must not.
  if (timeouts_ >= servers_.size()) round_trip_ = std::min(ctx.clock() - sent_, settings_.timeout * 2);
  failures_ = timeouts_ = 0;
  ctx.cancel_timer(std::exchange(request_timer_, {}));
  if (asked.purpose == Purpose::close) forget_session();
  std::visit([&](const auto& body) { on_response(ctx, asked, body); }, response.body);
  send_next(ctx);
}

void Client::on_response(Context& ctx, const Queued& asked, const etcd::Response& response) {
  if (const auto* watch = etcd_request<etcd::Watch>(asked.request)) return on_watching(ctx, watch->id, response);
  if (const auto* await = etcd_request<etcd::AwaitElection>(asked.request)) {
    if (response.succeeded && take_campaign(await->create_revision))
      owner_.on_elected(ctx, {await->election, await->lease, await->create_revision});
  } else if (asked.purpose == Purpose::open) {
    on_opened(ctx, asked, response.leases.front(), response.ttl);
  } else if (asked.purpose == Purpose::ping) {
    for (auto& [id, open] : watches_)
      if (open.is_established) open.watch.from = std::max(open.watch.from, response.revision + 1);
    if (etcd_request<etcd::KeepAlive>(asked.request)->lease == session_)
      on_renewal(ctx, sent_, response.ttl > Duration());
  } else if (asked.purpose == Purpose::owner) {
    const auto* campaign = etcd_request<etcd::Campaign>(asked.request);
    if (campaign != nullptr && response.error == etcd::Error::none && !response.succeeded) {
      campaigns_.push_back({campaign->election, campaign->lease, response.keys.front().create_revision});
      queue_.push_front({Purpose::restore, {.body = campaigns_.back()}});
    }
    owner_.on_etcd_response(ctx, asked.ticket, response);
  }
}

void Client::on_watching(Context& ctx, etcd::WatchId id, const etcd::Response& response) {
  const auto open = watches_.find(id);
  if (open == watches_.end()) return;
  if (response.error == etcd::Error::compacted) {
    watches_.erase(open);
    return owner_.on_watch_compacted(ctx, id);
  }
  open->second.is_established = true;
  open->second.watch.from = std::max(open->second.watch.from, response.revision + 1);
  if (ping_timer_ == TimerId()) ping_timer_ = ctx.set_timer(kPingTimer, ping_interval());
}

void Client::on_response(Context& ctx, const Queued& asked, const zookeeper::Response& response) {
  znode_watches_.on_response(std::get<zookeeper::Request>(asked.request.body), response);
  if (asked.purpose == Purpose::open) return on_opened(ctx, asked, response.session, response.timeout);
  const bool is_alive = response.error != zookeeper::Error::session_expired;
  if (asked.purpose == Purpose::owner) owner_.on_zookeeper_response(ctx, asked.ticket, response);
  if (asked.request.session == session_ && (asked.purpose == Purpose::ping || !is_alive))
    on_renewal(ctx, sent_, is_alive);
}

void Client::on_notification(Context& ctx, const EtcdNotification& notification) {
  if (const auto* elected = std::get_if<etcd::Elected>(&notification.body)) {
    if (take_campaign(elected->create_revision)) owner_.on_elected(ctx, *elected);
    return;
  }
  etcd::WatchEvents unseen = std::get<etcd::WatchEvents>(notification.body);
  const auto open = watches_.find(unseen.watch);
  if (open == watches_.end()) return;
  etcd::Revision& from = open->second.watch.from;
  std::erase_if(unseen.events, [&](const etcd::Event& event) { return event.current.mod_revision < from; });
  if (unseen.events.empty()) return;
  from = unseen.events.back().current.mod_revision + 1;
  owner_.on_etcd_events(ctx, unseen);
}

// The response may be that of the first attempt, so the TTL counts from then.
void Client::on_opened(Context& ctx, const Queued& asked, std::int64_t session, Duration ttl) {
  session_ = session;
  ttl_ = ttl;
  ctx.reset_timer(ping_timer_, kPingTimer, std::max(Duration(), asked.first_sent + ping_interval() - ctx.clock()));
  if (!is_closing()) owner_.on_session_opened(ctx);
  on_renewal(ctx, asked.first_sent, true);
}

void Client::on_renewal(Context& ctx, Instant sent, bool is_alive) {
  if (session_ == 0 || is_closing()) return;
  if (is_alive) return owner_.on_session_renewed(ctx, sent + ttl_);
  forget_session();
  owner_.on_session_expired(ctx);
}

void Client::forget_session() {
  std::erase_if(campaigns_, [&](const etcd::AwaitElection& campaign) { return campaign.lease == session_; });
  session_ = 0;
  znode_watches_ = {};
}

}  // namespace orrery::coordination
