// The messages between a coordination service and its clients. A client has one connection, to the Raft leader, and one
// request in flight. The server numbers what it sends on a connection, so the client notices a lost watch event.
#pragma once

#include <cstdint>
#include <variant>

#include "base/core/message.h"
#include "parts/coordination/etcd_api.h"
#include "parts/coordination/zookeeper_api.h"

namespace orrery::coordination {

// Tells apart the clients that one node holds.
enum class Channel : std::uint8_t { election, configuration, administration };

struct Connection {
  Channel channel = Channel::election;
  std::int64_t number = 0;  // rises with each reconnect, also across a crash
};

struct Request {
  static constexpr Name name{"CoordinationRequest"};
  Connection connection = {};
  std::int64_t number = 0;  // rises, also across a crash; a retry has the same, and a write takes effect once
  zookeeper::SessionId session = 0;
  std::variant<etcd::Request, zookeeper::Request> body = {};

  void describe(Description& out) const;
};

struct Response {
  static constexpr Name name{"CoordinationResponse"};
  static constexpr MessageLook look = MessageLook::reply;
  Connection connection = {};
  std::int64_t sequence = 0;
  std::variant<etcd::Response, zookeeper::Response> body = {};

  void describe(Description& out) const;
  Bytes wire_size() const;
};

// The server does not lead, or cannot serve. The connection and its watches are gone.
struct Disconnect {
  static constexpr Name name{"Disconnect"};
  static constexpr MessageLook look = MessageLook::reply;
  Connection connection = {};
  NodeId leader = kNoNode;  // if the server knows another one

  void describe(Description& out) const { out.add("knows_leader", leader != kNoNode); }
};

struct EtcdNotification {
  static constexpr Name name{"WatchResponse"};
  Connection connection = {};
  std::int64_t sequence = 0;
  std::variant<etcd::WatchEvents, etcd::Elected> body = {};

  void describe(Description& out) const;
};

struct ZooKeeperNotification {
  static constexpr Name name{"WatcherEvent"};
  Connection connection = {};
  std::int64_t sequence = 0;
  zookeeper::WatchEvent event = {};

  void describe(Description& out) const;
};

}  // namespace orrery::coordination
