#include "parts/coordination/config_watcher.h"

#include <deque>
#include <iterator>
#include <utility>

#include "parts/coordination/config_document.h"
#include "parts/coordination/config_events.h"
#include "parts/coordination/config_settings.h"

namespace orrery::config {

namespace {

enum WatcherTicket : std::uint8_t { kDataTicket, kExistsTicket };

std::string contradiction_of_key(const ParameterValues& values) {
  if (!values.has("config")) return {};
  const auto name = read_parameter({"config.key", ParameterType::name, "", "", ""}, values.word("config.key"));
  return name ? std::string() : "config.key: " + name.error().text;
}

}  // namespace

void add_config_watching(NodeKind& kind) {
  static std::deque<Parameters> extended;
  std::vector<Parameter> list(kind.parameters->begin(), kind.parameters->end());
  list.insert(list.end(), std::begin(kParameters), std::end(kParameters));
  kind.parameters = &extended.emplace_back(std::move(list));
  kind.fields.push_back(kConfigVersion);
  kind.events.insert(kind.events.end(), {kConfigWatched, kConfigReceived});
  const MessageType* request = &message_type<coordination::Request>;
  if (std::ranges::count(kind.messages, request) == 0) kind.messages.push_back(request);
  kind.make = [make = kind.make](const ParameterValues& values) -> std::unique_ptr<Node> {
    if (!values.has("config")) return make(values);
    return std::make_unique<Watcher>(values, make(values));
  };
  kind.contradiction = [own = kind.contradiction](const ParameterValues& values) {
    const std::string text = own ? own(values) : std::string();
    return text.empty() ? contradiction_of_key(values) : text;
  };
}

Watcher::Watcher(const ParameterValues& values, std::unique_ptr<Node> node)
    : values_(values),
      node_(std::move(node)),
      api_(coordination::api_of(*system_of(values).find(source_of(values))).value_or(coordination::Api::etcd)),
      client_({.group = source_of(values),
               .api = api_,
               .channel = coordination::Channel::configuration,
               .ping_interval = values.duration("config.keepalive")},
              *this) {}

void Watcher::on_start(Context& ctx) {
  node_->on_start(ctx);
  start_watching(ctx);
}

void Watcher::on_restart(Context& ctx) {
  node_->on_restart(ctx);
  start_watching(ctx);
}

void Watcher::on_message(Context& ctx, const Envelope& envelope) {
  if (!client_.on_message(ctx, envelope)) node_->on_message(ctx, envelope);
}

void Watcher::on_timer(Context& ctx, TimerId timer) {
  if (!client_.on_timer(ctx, timer)) node_->on_timer(ctx, timer);
}

void Watcher::on_reset(Context& ctx, NodeId peer) {
  client_.on_reset(ctx, peer);
  node_->on_reset(ctx, peer);
}

// The process does not wait for the response: at worst, the session expires.
void Watcher::on_stop(Context& ctx) {
  if (client_.session() != 0) client_.close_session(ctx);
  node_->on_stop(ctx);
}

void Watcher::start_watching(Context& ctx) {
  key_ = key_of(values_, system_of(values_).group_of(ctx.self())->name);
  ctx.record(kConfigWatched, {.key = key_id(source_of(values_), key_)});
  ctx.expose(kConfigVersion, version_);
  client_.start(ctx);
  connect(ctx);
}

void Watcher::connect(Context& ctx) {
  if (api_ == coordination::Api::zookeeper) client_.open_session(ctx, values_.duration("config.keepalive") * 3);
  read(ctx);
}

// A ZooKeeper watch fires once, so every read sets it again.
void Watcher::read(Context& ctx) {
  if (api_ == coordination::Api::etcd) return client_.send(ctx, etcd::Get{{etcd_key(key_)}});
  client_.send(ctx, zookeeper::GetData{znode_path(key_), true}, kDataTicket);
}

// The watch starts right after the revision of the read, so no change falls between the two.
void Watcher::on_etcd_response(Context& ctx, std::uint64_t, const etcd::Response& response) {
  for (const etcd::KeyValue& key : response.keys) apply(ctx, key.version, key.value);
  client_.watch(ctx, {.range = {etcd_key(key_)}, .from = response.revision + 1, .wants_deletes = false});
}

void Watcher::on_etcd_events(Context& ctx, const etcd::WatchEvents& batch) {
  for (const etcd::Event& event : batch.events) apply(ctx, event.current.version, event.current.value);
}

// Only Exists can watch a node that is missing, and the node may appear between the two requests.
void Watcher::on_zookeeper_response(Context& ctx, std::uint64_t ticket, const zookeeper::Response& response) {
  const bool exists = response.error == zookeeper::Error::none;
  if (ticket == kExistsTicket) {
    if (exists) read(ctx);
  } else if (exists) {
    apply(ctx, response.stat.version + 1, response.data);
  } else if (response.error == zookeeper::Error::no_node) {
    client_.send(ctx, zookeeper::Exists{znode_path(key_), true}, kExistsTicket);
  }
}

void Watcher::on_session_expired(Context& ctx) {
  client_.cancel_requests();
  connect(ctx);
}

void Watcher::apply(Context& ctx, std::int64_t version, const std::string& document) {
  if (std::exchange(version_, version) == version) return;
  node_->on_configure(ctx, parse_document(document));
  ctx.record(kConfigReceived, {.config_version = version, .key = key_id(source_of(values_), key_)});
  ctx.expose(kConfigVersion, version);
}

}  // namespace orrery::config
