// The client library of etcd and ZooKeeper, as a component that any node can hold. It finds the leader, sends requests
// one at a time and in order, keeps a session alive, and restores watches and waiting campaigns after a reconnect.
//
// A request is retried until it has a response, and a write takes effect once. The client never decides by itself that
// a session is over: an owner that must step down in time sets its own timer in on_session_renewed.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "base/core/context.h"
#include "parts/coordination/coordination_messages.h"
#include "parts/coordination/zookeeper_watches.h"
#include "parts/kit/system_graph.h"

namespace orrery::coordination {

enum class Api : std::uint8_t { etcd, zookeeper };

// Nothing if the group is no coordination service.
std::optional<Api> api_of(const GroupSpec& group);

// Callbacks run only inside Client::on_message, on_timer and on_reset, and may call the client.
class ClientOwner {
 public:
  virtual void on_etcd_response(Context&, std::uint64_t /*ticket*/, const etcd::Response&) {}
  virtual void on_etcd_events(Context&, const etcd::WatchEvents&) {}
  // The revisions that the watch needs have been compacted, so it is cancelled. Read again, then watch again.
  virtual void on_watch_compacted(Context&, etcd::WatchId) {}
  // For a Campaign whose response did not say `succeeded`.
  virtual void on_elected(Context&, const etcd::Elected&) {}

  virtual void on_zookeeper_response(Context&, std::uint64_t /*ticket*/, const zookeeper::Response&) {}
  virtual void on_zookeeper_event(Context&, const zookeeper::WatchEvent&) {}

  // Client::session() is the lease or session from now on. on_session_renewed follows at once.
  virtual void on_session_opened(Context&) {}
  // The server keeps the session at least until `valid_until` on this node's clock, if the clocks run equally fast.
  // After a pause, that time may already have passed.
  virtual void on_session_renewed(Context&, Instant /*valid_until*/) {}
  // A server has said so. ZooKeeper watches and waiting campaigns of the session are gone.
  virtual void on_session_expired(Context&) {}

 protected:
  ~ClientOwner() = default;
};

class Client {
 public:
  struct Settings {
    std::string group = {};  // of the servers
    Api api = Api::etcd;
    Channel channel = Channel::election;
    // Without a response for this long, the client tries the next server. At most a third of the session's TTL.
    Duration timeout = Duration::milliseconds(500);
    // Between the keep-alives of a client that has watches but no session. With a session: a third of its TTL.
    Duration ping_interval = Duration::milliseconds(1000);
  };

  // The owner outlives the client.
  Client(Settings settings, ClientOwner& owner) : settings_(std::move(settings)), owner_(owner) {}

  // Once, at the node's start or restart. Sends nothing.
  void start(Context& ctx);

  // An etcd lease or a ZooKeeper session; one at a time. ZooKeeper requests need one, and may follow this call at once.
  void open_session(Context& ctx, Duration ttl);
  // Revokes the lease or closes the session, after the requests that are queued. No session callback follows.
  void close_session(Context& ctx);
  std::int64_t session() const { return session_; }  // 0: none
  Duration session_ttl() const { return ttl_; }      // as granted: servers have a minimum

  // Watches go through watch() and unwatch().
  void send(Context& ctx, etcd::Request request, std::uint64_t ticket = 0);
  void send(Context& ctx, zookeeper::Request request, std::uint64_t ticket = 0);
  // Sets the watch's id.
  etcd::WatchId watch(Context& ctx, etcd::Watch watch);
  void unwatch(Context& ctx, etcd::WatchId id);
  // Drops the owner's queued requests and the response to the one in flight, which may still take effect.
  void cancel_requests();

  // No request is queued or in flight, except a keep-alive. For Node::has_drained.
  bool is_idle() const;

  // False if the message or timer is not the client's.
  bool on_message(Context& ctx, const Envelope& envelope);
  bool on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);

 private:
  enum class Purpose : std::uint8_t { owner, cancelled, open, close, ping, watch, restore };
  struct Queued {
    Purpose purpose = Purpose::owner;
    Request request = {};  // its number is 0 until it is first sent
    std::uint64_t ticket = 0;
    Instant first_sent = {};
  };

  void enqueue(Context& ctx, Purpose purpose, decltype(Request::body) body, std::uint64_t ticket = 0);
  void send_next(Context& ctx);
  void reconnect(Context& ctx, NodeId leader);
  void queue_restoration();
  bool is_closing() const;
  bool take_campaign(etcd::Revision create_revision);  // false if no such campaign waits
  void on_response(Context& ctx, const Response& response);
  void on_response(Context& ctx, const Queued& asked, const etcd::Response& response);
  void on_response(Context& ctx, const Queued& asked, const zookeeper::Response& response);
  void on_notification(Context& ctx, const EtcdNotification& notification);
  void on_opened(Context& ctx, const Queued& asked, std::int64_t session, Duration ttl);
  void on_watching(Context& ctx, etcd::WatchId id, const etcd::Response& response);
  void on_renewal(Context& ctx, Instant sent, bool is_alive);
  void forget_session();
  void ping(Context& ctx);
  Duration ping_interval() const;

  const Settings settings_;
  ClientOwner& owner_;
  std::span<const NodeId> servers_;
  std::size_t server_ = 0;
  std::size_t failures_ = 0;  // connections since the last response
  std::size_t timeouts_ = 0;  // among them
  Duration round_trip_;       // of a client that is too far away for the timeout
  std::int64_t connection_ = 0;
  std::int64_t next_sequence_ = 0;
  std::int64_t last_number_ = 0;

  std::deque<Queued> queue_;
  bool is_in_flight_ = false;  // the first of the queue
  bool is_backing_off_ = false;
  Instant sent_;           // the request in flight, on this connection
  TimerId request_timer_;  // its timeout, or the end of the backoff
  TimerId ping_timer_;

  std::int64_t session_ = 0;
  Duration ttl_;

  struct OpenWatch {
    etcd::Watch watch = {};  // `from` is the first revision that the client has not seen
    bool is_established = false;
  };
  std::map<etcd::WatchId, OpenWatch> watches_;
  etcd::WatchId last_watch_ = 0;
  std::vector<etcd::AwaitElection> campaigns_;
  zookeeper::ClientWatches znode_watches_;
};

}  // namespace orrery::coordination
