// The requests, responses and watch events of ZooKeeper 3.8.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/core/time.h"

namespace orrery::zookeeper {

using Zxid = std::int64_t;       // numbers the write requests, from 1
using SessionId = std::int64_t;  // 0: none

inline constexpr std::int64_t kAny = -1;  // as an expected version

struct Stat {
  Zxid czxid = 0;  // of its creation
  Zxid mzxid = 0;  // of the last change of its data
  Zxid pzxid = 0;  // of the last change of its children
  std::int64_t version = 0;
  std::int64_t cversion = 0;
  SessionId owner = 0;  // of an ephemeral node
  std::int64_t data_length = 0;
  std::int64_t children = 0;
};

struct OpenSession {
  SessionId session = 0;  // 0: the server chooses
  Duration timeout = {};
};
struct CloseSession {};
struct Ping {};

struct Create {
  std::string path = {};
  std::string data = {};
  bool is_ephemeral = false;
  bool is_sequential = false;  // ten digits are appended to the path
};
struct Delete {
  std::string path = {};
  std::int64_t version = kAny;
};
struct SetData {
  std::string path = {};
  std::string data = {};
  std::int64_t version = kAny;
};
// A watch fires once. Only Exists leaves one on a missing node.
struct Exists {
  std::string path = {};
  bool watches = false;
};
struct GetData {
  std::string path = {};
  bool watches = false;
};
struct GetChildren {
  std::string path = {};
  bool watches = false;
};
// Restores a client's watches on a new connection. Those whose node has changed after `seen` fire at once.
struct SetWatches {
  Zxid seen = 0;
  std::vector<std::string> data = {};
  std::vector<std::string> missing = {};
  std::vector<std::string> children = {};
};

using Request =
    std::variant<OpenSession, CloseSession, Ping, Create, Delete, SetData, Exists, GetData, GetChildren, SetWatches>;

enum class Error : std::uint8_t {
  none,
  no_node,
  node_exists,
  not_empty,
  bad_version,
  no_children_for_ephemerals,
  bad_arguments,
  session_expired,
};
std::string_view text_of(Error error);  // "NoNode"

struct Response {
  Error error = Error::none;
  Zxid zxid = 0;                                                  // the latest
  std::string path = {};                                          // Create: with its sequence number
  std::string data = {};                                          // GetData
  Stat stat = {};                                                 // Create, SetData, Exists, GetData, GetChildren
  std::shared_ptr<const std::vector<std::string>> children = {};  // GetChildren: their names, sorted
  SessionId session = 0;                                          // OpenSession
  Duration timeout = {};                                          // OpenSession, Ping: as negotiated
};

enum class EventType : std::uint8_t { created, deleted, data_changed, children_changed };
std::string_view text_of(EventType type);  // "NodeCreated"

struct WatchEvent {
  EventType type = EventType::created;
  std::string path = {};
};

}  // namespace orrery::zookeeper
