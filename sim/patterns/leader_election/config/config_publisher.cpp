#include "patterns/leader_election/config/config_publisher.h"

#include <algorithm>

#include <fmt/format.h>

#include "engine/faults/fault_effects.h"
#include "parts/coordination/config_document.h"
#include "parts/coordination/config_events.h"
#include "parts/coordination/config_settings.h"
#include "parts/kit/system_graph.h"
#include "parts/raft/raft_events.h"

namespace orrery::config {

namespace {

enum PublisherTicket : std::uint8_t { kParentTicket, kReadTicket, kWriteTicket };

constexpr Duration kPublisherSession = Duration::seconds(30);

// The running server with the latest term, preferably its leader.
NodeId publishing_host(const FaultEffects& effects, const FaultHit& hit) {
  const auto rank = [&](NodeId node) {
    const WorldControl& world = effects.world();
    return std::tuple(runs(effects, node), world.field(node, election::kTerm.id()).value_or(0),
                      world.field(node, kRoleField.id()) == election::kLeader.value());
  };
  return std::ranges::max(hit.nodes, {}, rank);
}

}  // namespace

const Parameters publish_options{
    {"key", ParameterType::name, "", "",
     "Configuration key to change: the `config.key` of the groups that watch it, by default a group's name"}};

std::vector<std::string> watching_groups(const ParameterValues& store) {
  std::vector<std::string> groups;
  for (const GroupSpec& group : system_of(store).groups())
    if (group.values.has("config.from")) groups.push_back(group.name);
  return groups;
}

std::optional<std::string> key_option(const CommandMoment& moment) {
  const GroupSpec* watcher = system_of(moment.values).find(moment.subject);
  if (source_of(watcher->values) != moment.receiver) return std::nullopt;
  return "key: " + key_of(watcher->values, watcher->name);
}

FaultUndo strike_publish(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options) {
  std::vector<ConfigurationChange> command{{"key", options.word("key")}};
  command.insert(command.end(), hit.set.begin(), hit.set.end());
  effects.world().configure(publishing_host(effects, hit), command);
  return {};
}

std::string objection_to_publish(const FaultEffects& effects, const FaultHit& hit) {
  const NodeId host = publishing_host(effects, hit);
  if (runs(effects, host)) return {};
  return fmt::format("{} is down or paused and cannot receive the admin command", effects.world().node_name(host));
}

Publisher::Publisher(Context& ctx, const GroupSpec& servers)
    : group_(servers.name),
      api_(coordination::api_of(servers).value_or(coordination::Api::etcd)),
      client_({group_, api_, coordination::Channel::administration}, *this) {
  client_.start(ctx);
}

void Publisher::publish(Context& ctx, std::span<const ConfigurationChange> command) {
  updates_.push_back({command.front().text, {command.begin() + 1, command.end()}});
  if (updates_.size() == 1) begin(ctx);
}

void Publisher::begin(Context& ctx) {
  if (api_ == coordination::Api::zookeeper) {
    client_.open_session(ctx, kPublisherSession);
    client_.send(ctx, zookeeper::Create{kParentZnode}, kParentTicket);
  }
  read(ctx);
}

void Publisher::read(Context& ctx) {
  const std::string& key = updates_.front().key;
  if (api_ == coordination::Api::etcd) return client_.send(ctx, etcd::Get{{etcd_key(key)}}, kReadTicket);
  client_.send(ctx, zookeeper::GetData{znode_path(key)}, kReadTicket);
}

void Publisher::finish(Context& ctx) {
  ctx.record(kConfigPublished, {.config_version = version_, .key = key_id(group_, updates_.front().key)});
  updates_.pop_front();
  if (!updates_.empty()) return read(ctx);
  if (api_ == coordination::Api::zookeeper) client_.close_session(ctx);
}

void Publisher::on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) {
  if (ticket == kWriteTicket) return response.succeeded ? finish(ctx) : read(ctx);
  const std::string key = etcd_key(updates_.front().key);
  const etcd::KeyValue old = response.keys.empty() ? etcd::KeyValue() : response.keys.front();
  version_ = old.version + 1;
  const etcd::Compare unchanged{etcd::Target::version, etcd::Compare::Operator::equal, {key}, old.version};
  const etcd::Put put{key, with_changes(old.value, updates_.front().changes)};
  client_.send(ctx, etcd::Txn{{unchanged}, {put}, {}}, kWriteTicket);
}

// A znode's first data has version 0.
void Publisher::on_zookeeper_response(Context& ctx, std::uint64_t ticket, const zookeeper::Response& response) {
  if (ticket == kParentTicket || response.error == zookeeper::Error::session_expired) return;
  const bool is_ok = response.error == zookeeper::Error::none;
  if (ticket == kWriteTicket) return is_ok ? finish(ctx) : read(ctx);
  const std::string path = znode_path(updates_.front().key);
  const std::string document = with_changes(response.data, updates_.front().changes);
  version_ = is_ok ? response.stat.version + 2 : 1;
  if (is_ok) return client_.send(ctx, zookeeper::SetData{path, document, response.stat.version}, kWriteTicket);
  client_.send(ctx, zookeeper::Create{path, document}, kWriteTicket);
}

void Publisher::on_session_expired(Context& ctx) {
  client_.cancel_requests();
  if (!updates_.empty()) begin(ctx);
}

void Publisher::record_commit(Context& ctx, const std::string& group, const coordination::Request& request,
                              const decltype(coordination::Response::body)& response) {
  const auto record = [&](const std::string& path, std::int64_t version) {
    ctx.record(kConfigCommitted, {.config_version = version, .key = key_id(group, path.substr(path.rfind('/') + 1))});
  };
  if (const auto* result = std::get_if<etcd::Response>(&response)) {
    const auto* txn = std::get_if<etcd::Txn>(&std::get<etcd::Request>(request.body));
    if (txn != nullptr && result->succeeded)
      record(txn->conditions.front().range.key, txn->conditions.front().number + 1);
    return;
  }
  if (std::get<zookeeper::Response>(response).error != zookeeper::Error::none) return;
  const auto& body = std::get<zookeeper::Request>(request.body);
  if (const auto* set = std::get_if<zookeeper::SetData>(&body)) record(set->path, set->version + 2);
  if (const auto* create = std::get_if<zookeeper::Create>(&body); create != nullptr && create->path != kParentZnode)
    record(create->path, 1);
}

}  // namespace orrery::config
