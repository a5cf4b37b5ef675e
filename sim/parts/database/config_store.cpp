#include "parts/database/config_store.h"

#include <fmt/format.h>

#include "base/core/external_service.h"
#include "base/text/words.h"

namespace orrery::database {

namespace {

constexpr Name kStoreReplyDue{"store-reply"};
constexpr std::uint64_t kStateTicket = 1;

std::string encode_state(const ClusterState& state) {
  std::string text = fmt::format("{} {} {}", index(state.primary), state.timeline, state.position);
  for (const NodeId standby : state.synchronous) text += fmt::format(" {}", index(standby));
  return text;
}

ClusterState decode_state(const etcd::KeyValue& record, bool is_locked) {
  const std::vector<std::string_view> parts = words(record.value);
  const auto number = [&](std::size_t at) -> std::int64_t { return std::stoll(std::string(parts[at])); };
  ClusterState state{static_cast<NodeId>(number(0)), number(1), number(2), {}, record.mod_revision, is_locked};
  for (std::size_t at = 3; at < parts.size(); ++at) state.synchronous.push_back(static_cast<NodeId>(number(at)));
  return state;
}

}  // namespace

// The run begins as if the first server had just taken the key and named the next ones.
ConfigStore::ConfigStore(Context& ctx, const Settings& settings)
    : settings_(settings), client_({settings.store_group}, *this), state_{ctx.peers().front()} {
  std::vector<NodeId>& named = state_.synchronous;
  for (const bool is_excluded : {false, true})
    for (const NodeId standby : ctx.peers().subspan(1))
      if (named.size() < settings.synchronous_standbys && settings.is_excluded(standby) == is_excluded)
        named.push_back(standby);
  if (!settings.store_group.empty()) client_.start(ctx);
}

void ConfigStore::cancel(Context& ctx) {
  client_.cancel_requests();
  ctx.cancel_timer(std::exchange(timer_, {}));
  asked_.reset();
}

void ConfigStore::request(Context& ctx, std::optional<ClusterState> update) {
  cancel(ctx);
  asked_ = ctx.clock();
  update_ = std::move(update);
  if (settings_.store_group.empty()) return ctx.reset_timer(timer_, kStoreReplyDue, Duration::milliseconds(1));
  const std::string scope = fmt::format("service/{}", index(ctx.peers().front())), status = scope + "/status";
  const etcd::Get read{etcd::KeyRange::directory(scope)};
  if (!update_) return client_.send(ctx, read, kStateTicket);
  // The numbers that etcd chooses are positive. The grant does nothing while the lease exists.
  const etcd::LeaseId lease = -1 - etcd::LeaseId{index(ctx.self())};
  client_.send(ctx, etcd::Grant{lease, settings_.failover_after});
  client_.send(ctx, etcd::KeepAlive{lease});
  const etcd::Compare is_unchanged{.target = etcd::Target::mod, .range = {status}, .number = state_.revision};
  const etcd::Put lock{scope + "/leader", {}, lease}, publish{status, encode_state(*update_)};
  client_.send(ctx, etcd::Txn{{is_unchanged}, {lock, publish, read}, {read}}, kStateTicket);
}

void ConfigStore::on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) {
  if (ticket != kStateTicket) return;
  if (response.error != etcd::Error::none) return finish(ctx, false);
  const std::vector<etcd::KeyValue>& keys = update_ ? response.results.back().keys : response.keys;
  state_.revision = 0;
  if (!keys.empty()) state_ = decode_state(keys.back(), keys.size() > 1);
  finish(ctx, response.succeeded);
}

bool ConfigStore::on_timer(Context& ctx, TimerId timer) {
  if (timer != timer_) return client_.on_timer(ctx, timer);
  auto& service = dynamic_cast<ExternalService&>(ctx);
  std::any* shared = service.external_state();
  if (shared == nullptr) {
    timer_ = ctx.set_timer(kStoreReplyDue, settings_.heartbeat);
    return true;
  }
  if (!shared->has_value()) *shared = std::pair(state_, Instant::start());
  auto& [stored, expires] = std::any_cast<std::pair<ClusterState, Instant>&>(*shared);
  const bool is_written = update_ && stored.revision == state_.revision;
  if (is_written) {
    stored = *update_;
    stored.revision = state_.revision + 1;
    expires = service.external_clock() + settings_.failover_after;
  }
  state_ = stored;
  state_.is_locked = service.external_clock() < expires;
  finish(ctx, is_written);
  return true;
}

void ConfigStore::finish(Context& ctx, bool is_written) {
  if (state_.revision == 0) state_.is_locked = ctx.clock().since_start() < settings_.failover_after;
  if (is_written && asked_) renewed_ = *asked_;
  asked_.reset();
  reply_ = is_written ? Reply::written : Reply::read;
}

}  // namespace orrery::database
