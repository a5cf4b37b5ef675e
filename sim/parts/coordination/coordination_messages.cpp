#include "parts/coordination/coordination_messages.h"

#include <iterator>

namespace orrery {

std::string_view etcd::text_of(Error error) {
  constexpr std::string_view texts[] = {"ok",
                                        "key is not provided",
                                        "key not found",
                                        "value is provided",
                                        "lease is provided",
                                        "duplicate key given in txn request",
                                        "too many operations in txn request",
                                        "mvcc: required revision has been compacted",
                                        "mvcc: required revision is a future revision",
                                        "requested lease not found",
                                        "lease already exists",
                                        "election: not leader",
                                        "election: no leader"};
  return texts[static_cast<std::size_t>(error)];
}

std::string_view zookeeper::text_of(Error error) {
  constexpr std::string_view texts[] = {"ok",           "NoNode",        "NodeExists",
                                        "NotEmpty",     "BadVersion",    "NoChildrenForEphemerals",
                                        "BadArguments", "SessionExpired"};
  return texts[static_cast<std::size_t>(error)];
}

std::string_view zookeeper::text_of(EventType type) {
  constexpr std::string_view texts[] = {"NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"};
  return texts[static_cast<std::size_t>(type)];
}

namespace coordination {

namespace {

constexpr std::string_view kEtcdOperations[] = {
    "put",    "get",   "delete",  "txn",      "compact",        "grant",    "revoke", "keepalive", "timetolive",
    "leases", "watch", "unwatch", "campaign", "await-election", "proclaim", "resign", "abandon",   "leader"};
static_assert(std::size(kEtcdOperations) == std::variant_size_v<etcd::Request>);
constexpr std::string_view kZooKeeperOperations[] = {"connect", "close",  "ping", "create",   "delete",
                                                     "set",     "exists", "get",  "children", "set-watches"};
static_assert(std::size(kZooKeeperOperations) == std::variant_size_v<zookeeper::Request>);

constexpr Bytes kListedKeySize = 64;
constexpr Bytes kListedChildSize = 16;

}  // namespace

void Request::describe(Description& out) const {
  const auto add_subject = [&](const auto& request) {
    if constexpr (requires { request.key; }) out.add("key", request.key);
    if constexpr (requires { request.range; }) out.add("key", request.range.key);
    if constexpr (requires { request.path; }) out.add("path", request.path);
    if constexpr (requires { request.election; }) out.add("election", request.election);
    if constexpr (requires { request.lease; }) out.add("lease", request.lease);
  };
  std::visit(
      [&](const auto& request) {
        out.add("operation", (body.index() == 0 ? kEtcdOperations : kZooKeeperOperations)[request.index()]);
        std::visit(add_subject, request);
      },
      body);
  if (session != 0) out.add("session", session);
}

void Response::describe(Description& out) const {
  std::visit([&](const auto& response) { out.add("status", text_of(response.error)); }, body);
  if (const auto* response = std::get_if<etcd::Response>(&body)) out.add("revision", response->revision);
  if (const auto* response = std::get_if<zookeeper::Response>(&body)) out.add("zxid", response->zxid);
}

Bytes Response::wire_size() const {
  if (const auto* response = std::get_if<etcd::Response>(&body))
    return kDefaultWireSize + kListedKeySize * std::ssize(response->keys);
  const auto& children = std::get<zookeeper::Response>(body).children;
  return kDefaultWireSize + (children ? kListedChildSize * std::ssize(*children) : 0);
}

void EtcdNotification::describe(Description& out) const {
  if (const auto* elected = std::get_if<etcd::Elected>(&body)) return out.add("elected", elected->election);
  const std::vector<etcd::Event>& events = std::get<etcd::WatchEvents>(body).events;
  out.add(events.back().is_delete ? "deleted" : "put", events.back().current.key);
  out.add("revision", events.back().current.mod_revision);
  out.add("events", static_cast<std::int64_t>(events.size()));
}

void ZooKeeperNotification::describe(Description& out) const {
  out.add("type", zookeeper::text_of(event.type));
  out.add("path", event.path);
}

}  // namespace coordination
}  // namespace orrery
