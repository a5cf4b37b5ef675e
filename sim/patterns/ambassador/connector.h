// Opens a pool's connections. The endpoint's kernel accepts TCP, and its application then takes part in TLS.
//
//   TCP --accepted--> TLS round trips --> TLS computation --> open
//
// One timeout covers all stages.
#pragma once

#include <map>

#include "base/core/context.h"
#include "base/core/parameters.h"
#include "parts/calls/tcp_connect.h"
#include "parts/protocol/handshake.h"
#include "patterns/ambassador/connection_events.h"

namespace orrery::ambassador {

class Connector {
 public:
  class Owner {
   public:
    virtual void on_open(Context& ctx, NodeId endpoint, std::int64_t id) = 0;
    virtual void on_connect_error(Context& ctx, NodeId endpoint, std::int64_t id, ConnectError error) = 0;

   protected:
    ~Owner() = default;
  };

  // `certificate` is the proxy's current one. It and the owner outlive the connector.
  Connector(const ParameterValues& values, const Certificate& certificate, Owner& owner);

  // Returns the id of the connection, which is positive. The owner gets the result in a later handler.
  std::int64_t connect(Context& ctx, NodeId endpoint, Duration timeout);
  // Forgets a connection that is not open yet.
  void abort(Context& ctx, std::int64_t id);

  void on_reply(Context& ctx, const HandshakeReply& reply);
  // Returns false if the timer belongs to another component.
  bool on_timer(Context& ctx, TimerId timer);
  // Fails the TLS handshakes with the peer.
  void on_reset(Context& ctx, NodeId peer);

 private:
  struct Connecting {
    NodeId endpoint = kNoNode;
    Instant began, until;
    TcpConnect tcp;
    TcpConnect::Reply reply = TcpConnect::Reply::none;  // to the latest connection request
    std::int64_t round = 0;                             // 0 is TCP's
    TimerId timer = {}, computation = {};
  };

  void send_syn(Context& ctx, std::int64_t id);
  void on_tcp_timer(Context& ctx, std::int64_t id);
  void send_next_round(Context& ctx, std::int64_t id);
  void open(Context& ctx, std::int64_t id);
  void fail(Context& ctx, std::int64_t id, ConnectError error);
  TimerId set_timer(Context& ctx, Name what, Duration after, std::int64_t id);

  const Security security_;
  const std::int64_t tls_rounds_;
  const Distribution handshake_time_;
  const Certificate& certificate_;
  Owner& owner_;

  std::map<std::int64_t, Connecting> connecting_;
  std::map<std::uint64_t, std::int64_t> timers_;
  std::int64_t last_id_ = 0;
};

}  // namespace orrery::ambassador
