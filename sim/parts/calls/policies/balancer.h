// Which of several hosts a call goes to. After Envoy's load balancers; their settings are forms:
//   own | leader | pick-first | round-robin | weighted-round-robin | random | least-request choices=2 bias=1 |
//   ring-hash min=1024 max=8388608 | maglev table=65537 | peak-ewma decay=10s initial=30ms
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string_view>

#include "base/core/form.h"
#include "base/core/random.h"
#include "base/core/time.h"
#include "parts/calls/policies/host_set.h"

namespace orrery {

extern const Forms balance_forms;
extern const PolicyRows balance_rows;  // balance

class Balancer {
 public:
  virtual ~Balancer() = default;
  // One of the eligible hosts; nothing where there is none. `key` is a hash of what the call is about: only ring-hash
  // and maglev look at it. Which of the balancers draw, and how often, is said with each.
  virtual std::optional<HostId> pick(std::uint64_t key, const HostSet& hosts, RandomStream& random) = 0;
  // The same among the hosts that are not `tried`.
  virtual std::optional<HostId> pick_untried(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                             std::span<const HostId> tried);
  // The same, but `avoided` only if there is no other.
  virtual std::optional<HostId> pick_avoiding(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                              HostId avoided);
  // One of `ready`, a sorted and non-empty subset of the eligible hosts.
  virtual HostId pick_among(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                            std::span<const HostId> ready);
  // An eligible host that is not `skipped`; there must be one. A key stays with its host unless that is skipped.
  virtual HostId pick_except(std::uint64_t key, const HostSet& hosts, RandomStream& random,
                             std::span<const HostId> skipped);
  // If not, an attempt whose host is at its limit is queued although other hosts have room.
  virtual bool skips_full_hosts() const { return true; }
  // Whether calls must go to the host that `pick` names, even if others are ready.
  virtual bool is_pinned() const { return false; }
  virtual void set_time(Instant /*now*/) {}  // of the picks that follow
  // Whether the host serves, as far as a try has shown: it did, or was named by one that did not; or it failed.
  virtual void learn(HostId /*host*/, bool /*serves*/) {}
  // The host that was asked has forwarded the call to this one.
  virtual void on_forwarded(HostId /*leader*/) {}
  // What a try that was sent at `since` has shown of the connection to its host.
  enum class Connection : std::uint8_t { answered, silent, broken, unknown };
  virtual void on_try_end(HostId /*host*/, Connection /*connection*/, Instant /*since*/, Instant /*now*/) {}
};

// `balance` is of balance_forms; `position` is the caller's in its group, from 0.
std::unique_ptr<Balancer> make_balancer(const FormValue& balance, std::size_t position = 0);
// False if each call must reach one certain instance, whether or not that is ready.
inline bool follows_endpoints(const FormValue& balance) { return balance.name != "own" && balance.name != "leader"; }

inline constexpr std::int64_t kHostPicks = 3;
// For a retry or a hedge: picks until it finds a host that was not tried before, at most `picks_max` (>= 1) times; the
// last pick stands, whatever it is. Where any were tried each pick is of a key derived from the last, so that hash
// balancers do not stay where they are. Envoy's `previous_hosts` with `host_selection_retry_max_attempts`.
std::optional<HostId> pick_other(Balancer& balancer, std::uint64_t key, const HostSet& hosts, RandomStream& random,
                                 std::span<const HostId> tried, std::int64_t picks_max = kHostPicks);

// For hash balancers: what a call is about as a key, and a text with a seed. XXH64, which Envoy hashes with.
std::uint64_t key_hash(std::string_view text, std::uint64_t seed = 0);
std::uint64_t key_hash(std::uint64_t number);

}  // namespace orrery
