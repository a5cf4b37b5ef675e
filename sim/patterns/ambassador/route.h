// How an ambassador calls its endpoints: a CallerSet with one call for each worker process, or one for all. The callers
// share the proxy's limits and follow its endpoints.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "base/core/parameters.h"
#include "parts/calls/caller_set.h"
#include "patterns/ambassador/endpoints.h"

namespace orrery::ambassador {

// The number of copies of the call policies' state that a proxy with these settings has.
inline std::int64_t policy_states(const ParameterValues& proxy) {
  return proxy.boolean("shared_state") ? 1 : proxy.integer("processes");
}

class Route final : private CallerSet {
 public:
  // The owner, to whom every call's end is told, and the endpoints outlive the route. `retries_max` are under way at
  // once where the policies have no retry budget (Envoy's threshold max_retries).
  Route(const Call& call, const UpstreamThresholds& thresholds, std::int64_t retries_max, CallOwner& owner,
        const Endpoints& endpoints, const ParameterValues& proxy);

  void start(Context& ctx);
  // As Caller::call, under the policies in force. `connection` numbers the accepted client connections from 0.
  void call(Context& ctx, const CallRequest& request, std::uint64_t ticket, std::uint64_t connection);
  void on_message(Context& ctx, const Envelope& envelope);
  void on_timer(Context& ctx, TimerId timer);
  void on_reset(Context& ctx, NodeId peer);
  void on_connection(Context& ctx, const ConnectionResult& result);
  using CallerSet::configure;
  using CallerSet::on_order;

  // An endpoint came or left, or its health or weight changed.
  void on_change(Context& ctx, const Endpoint& endpoint);

  std::size_t process_of(std::uint64_t connection) const;
  const std::string& target() const { return target_; }
  // The time that all attempts together may take: Envoy's route timeout.
  std::optional<Duration> timeout() const { return timeout_; }

 private:
  std::unique_ptr<Caller> start_caller(Context& ctx, std::uint32_t number, const Call& call) override;
  // At the end of each handler: gives the places that are free to those that wait.
  void settle(Context& ctx);

  const std::string target_;
  const Endpoints& endpoints_;
  const std::int64_t retries_max_;
  const std::size_t processes_;
  UpstreamLimits limits_;
  std::optional<Duration> timeout_;    // of the policies in force, once the route has started
  std::uint64_t earlier_accepts_ = 0;  // the run begins at a random point of a worker's turn
};

}  // namespace orrery::ambassador
