#include "parts/election/election_settings.h"

#include <fmt/format.h>

#include "parts/coordination/coordination_client.h"

namespace orrery::election {

namespace {

constexpr Parameter kElectionRows[] = {
    {"election", ParameterType::section, "none", "",
     "Leader election: the instances compete for a lease in etcd or ZooKeeper, and only the holder works"},
    {"election.coordinator", ParameterType::group_name, "", "etcd|zookeeper", "Group that grants the lease"},
    {"election.recipe", ParameterType::choice, "auto", "auto|etcd|zookeeper|kubernetes",
     "How candidates compete. etcd: a queue of keys with leases; zookeeper: a queue of ephemeral sequential nodes; "
     "kubernetes: candidates poll one lease record in etcd; auto: the coordinator's own recipe"},
    {"election.lease_duration", ParameterType::duration, "15s", "10ms..24h",
     "Time after the last renewal at which another candidate may take over (etcd: lease TTL; ZooKeeper: session "
     "timeout; Kubernetes: --leader-elect-lease-duration)",
     against(harms::kStalls, "<election.lease_duration/3>|<election.lease_duration*5>")},
    {"election.renew_deadline", ParameterType::duration, "none", "1ms..24h",
     "Time after its last successful renewal at which a leader steps down. If unset, the lease duration with the etcd "
     "recipe, otherwise two thirds of it (Kubernetes: --leader-elect-renew-deadline). Above the lease duration, two "
     "instances can lead at once; the kubernetes recipe refuses that",
     against(harms::kWrong | harms::kRepeats, "<election.lease_duration/2>")},
    {"election.retry_period", ParameterType::duration, "none", "1ms..24h",
     "Interval at which the leader renews the lease; other candidates poll it with up to 120% jitter. Only for the "
     "kubernetes recipe. If unset, 2/15 of the lease duration (--leader-elect-retry-period)"},
    {"election.watch", ParameterType::choice, "predecessor", "predecessor|all",
     "What a waiting candidate watches in the zookeeper recipe. predecessor: the node just before its own; all: the "
     "whole queue, so that every change wakes every candidate (herd effect)",
     described_as("all: watches the whole queue")},
    {"election.release_on_stop", ParameterType::boolean, "true", "",
     "Whether a leader that is stopped releases its lease. If false, the successor waits for the lease to expire "
     "(client-go: ReleaseOnCancel, which is off by default)",
     against(harms::kStalls, "true")},
    {"election.clock", ParameterType::choice, "elapsed", "elapsed|wall",
     "How a candidate decides that the lease has expired; only for the kubernetes recipe. elapsed: it has seen no "
     "renewal for the lease duration, as in client-go; wall: the holder's timestamp is that old by the candidate's "
     "wall clock, so clock skew can produce two leaders (Axon: claimTimeout)",
     against(harms::kWrong | harms::kStalls, "elapsed")},
};

bool is_zookeeper(const GroupSpec* coordinator) {
  return coordinator != nullptr && coordination::api_of(*coordinator) == coordination::Api::zookeeper;
}

Recipe recipe_of(const std::string& word, const GroupSpec* coordinator) {
  if (word == "kubernetes") return Recipe::kubernetes;
  return word == "zookeeper" || (word == "auto" && is_zookeeper(coordinator)) ? Recipe::zookeeper : Recipe::etcd;
}

// The checks of client-go's NewLeaderElector. A preset checks the product's deadline, which starts later than this one.
std::string kubernetes_misfit(const Settings& settings, bool has_preset) {
  if (!has_preset && settings.renew_deadline >= settings.lease_duration)
    return fmt::format("renew_deadline: {} must be shorter than lease_duration ({})", to_text(settings.renew_deadline),
                       to_text(settings.lease_duration));
  if (settings.renew_deadline.seconds() <= kRetryJitter * settings.retry_period.seconds())
    return fmt::format("retry_period: renew_deadline ({}) must be longer than 1.2 times retry_period ({})",
                       to_text(settings.renew_deadline), to_text(settings.retry_period));
  return {};
}

// A real server would silently grant another duration.
std::string session_misfit(const Settings& settings) {
  const Duration lease = settings.lease_duration;
  const GroupSpec& server = *settings.coordinator;
  if (settings.recipe == Recipe::etcd && lease < server.values.duration("min_ttl"))
    return fmt::format("lease_duration: '{}' grants no lease shorter than {}; raise lease_duration or lower min_ttl",
                       server.name, server.values.text("min_ttl"));
  if (settings.recipe == Recipe::zookeeper) {
    const Duration tick = server.values.duration("tick_time");
    if (lease < 2 * tick || lease > 20 * tick)
      return fmt::format("lease_duration: '{}' grants sessions of {} to {}; change lease_duration or its tick_time",
                         server.name, to_text(2 * tick), to_text(20 * tick));
  }
  if (settings.renew_deadline <= lease / 3)
    return fmt::format("renew_deadline: expected more than the renewal interval ({})", to_text(lease / 3));
  return {};
}

}  // namespace

std::span<const Parameter> parameters() { return kElectionRows; }

Settings::Settings(const ParameterValues& values)
    : coordinator(system_of(values).find(values.word("election.coordinator"))),
      recipe(recipe_of(values.word("election.recipe"), coordinator)),
      lease_duration(values.duration("election.lease_duration")),
      renew_deadline(recipe == Recipe::etcd ? lease_duration : lease_duration * 2 / 3),
      retry_period(lease_duration * 2 / 15),
      watches_all(values.word("election.watch") == "all"),
      releases_on_stop(values.boolean("election.release_on_stop")),
      uses_wall_clock(values.word("election.clock") == "wall") {
  if (values.has("election.renew_deadline")) renew_deadline = values.duration("election.renew_deadline");
  if (values.has("election.retry_period")) retry_period = values.duration("election.retry_period");
}

std::string misfit(const GroupSpec& group) {
  const Settings settings(group.values);
  const bool needs_zookeeper = settings.recipe == Recipe::zookeeper;
  if (needs_zookeeper != is_zookeeper(settings.coordinator))
    return fmt::format("recipe: {} needs a coordinator of kind {}, and '{}' is not",
                       group.values.word("election.recipe"), needs_zookeeper ? "zookeeper" : "etcd",
                       settings.coordinator->name);
  if (settings.watches_all && !needs_zookeeper) return "watch: applies only to the zookeeper recipe; remove it";
  if (settings.recipe == Recipe::kubernetes)
    return kubernetes_misfit(settings, group.values.word("election.like") != "none");
  if (settings.uses_wall_clock) return "clock: applies only to the kubernetes recipe; remove it";
  if (group.values.has("election.retry_period"))
    return "retry_period: applies only to the kubernetes recipe; remove it";
  return session_misfit(settings);
}

}  // namespace orrery::election
