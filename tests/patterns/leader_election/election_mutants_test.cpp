// Planted bugs in the Bully, ring and lease elections, each caught by an invariant in a whole run.
#include <fmt/format.h>

#include "parts/election/elected_node.h"
#include "parts/election/etcd_candidate.h"
#include "parts/election/kubernetes_candidate.h"
#include "parts/election/zookeeper_candidate.h"
#include "parts/server/service.h"
#include "patterns/leader_election/classic/bully.h"
#include "patterns/leader_election/classic/chang_roberts.h"
#include "patterns/leader_election/lease/scheduled_job.h"
#include "patterns/leader_election/lease_mutants.h"
#include "support/mutant_run.h"

namespace orrery::test::election_mutants {

using Names = std::vector<std::string>;
using namespace election;

std::string ranked(std::string_view kind) {
  return fmt::format(
      "orrery: 1\ntitle: Ranked\nrun_for: 6s\nsystem: {{ node: {{ kind: {}, count: 4 }} }}\n"
      "faults: [{{ at: 1s, crash: leader of node, for: 3s }}]\nexpect: [{{ invariants: all }}]\n",
      kind);
}

struct NeverYields final : Bully {
  using Bully::Bully;
  void on_message(Context& ctx, const Envelope& envelope) override {
    if (!is_leader() || envelope.as<BullyElection>() != nullptr) Bully::on_message(ctx, envelope);
  }
};

// It takes its own id for someone else's, so no id ever completes its lap.
struct DiscardsOwnId final : ChangRoberts {
  using ChangRoberts::ChangRoberts;
  void on_election(Context& ctx, Contender highest) override {
    if (highest.id != self().id || ctx.clock().since_start() < Duration::seconds(1))
      ChangRoberts::on_election(ctx, highest);
  }
};

TEST_CASE("the invariants of Bully and the ring catch planted bugs") {
  CHECK(broken<Bully>("node", ranked("bully"), true).empty());
  CHECK(broken<ChangRoberts>("node", ranked("ring"), true).empty());
  CHECK_THAT(broken<NeverYields>("node", ranked("bully")),
             Catch::Matchers::VectorContains(std::string("single-leader")));
  CHECK(broken<DiscardsOwnId>("node", ranked("ring")) == Names{"highest-id-wins"});
}

std::string leased(std::string_view recipe, std::string_view fault) {
  return fmt::format(
      "orrery: 1\ntitle: Leased\nrun_for: 16s\nsystem:\n  coordinator: {{ kind: {} }}\n"
      "  worker: {{ kind: scheduled-job, count: 2, service_time: 400ms, calls: {{ store: {{ timeout: 200ms }} }},\n"
      "            election: {{ coordinator: coordinator, recipe: {}, lease_duration: 2s }} }}\n"
      "  store: {{ kind: service, data: key-value, service_time: 1ms }}\n"
      "faults: [{{ at: 2.2s, {} }}]\nexpect: [{{ invariants: all }}]\n",
      recipe == "zookeeper" ? "zookeeper, tick_time: 500ms" : "etcd", recipe, fault);
}

struct ConstantToken final : KubernetesCandidate {
  using KubernetesCandidate::KubernetesCandidate;
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override {
    etcd::Response changed = response;
    changed.revision = 1;
    KubernetesCandidate::on_etcd_response(ctx, ticket, changed);
  }
};

struct MissesWatch final : ZooKeeperCandidate {
  using ZooKeeperCandidate::ZooKeeperCandidate;
  void on_zookeeper_event(Context&, const zookeeper::WatchEvent&) override {}
};

struct IgnoresTokens final : Service {
  using Service::Service;
  void on_message(Context& ctx, const Envelope& envelope) override {
    const auto* call = envelope.as<ServiceCall>();
    if (call == nullptr) return Service::on_message(ctx, envelope);
    ServiceCall bare = *call;
    bare.operation.body = {};
    Service::on_message(ctx, Envelope(envelope.from(), message_type<ServiceCall>, &bare));
  }
};

TEST_CASE("the invariants of lease elections catch planted bugs") {
  const std::string isolated = leased("etcd", "partition: leader of worker <-> coordinator");
  CHECK(broken<Worker<EtcdCandidate>>("worker", isolated).empty());
  CHECK(broken<Worker<NoRenewDeadline>>("worker", isolated) == Names{"single-leader"});

  const std::string polled = leased("kubernetes", "crash: leader of worker");
  CHECK(broken<Worker<KubernetesCandidate>>("worker", polled).empty());
  CHECK(broken<Worker<ConstantToken>>("worker", polled) == Names{"tokens-increase"});

  const std::string watched = leased("zookeeper", "crash: leader of worker");
  CHECK(broken<Worker<ZooKeeperCandidate>>("worker", watched).empty());
  CHECK(broken<Worker<MissesWatch>>("worker", watched) == Names{"lease-liveness"});

  const std::string paused = leased("etcd", "pause: leader of worker, for: 5s");
  CHECK(broken<Service>("store", paused).empty());
  CHECK(broken<IgnoresTokens>("store", paused) == Names{"no-stale-writes"});
}

TEST_CASE("election settings that cannot work are refused") {
  const auto error_of = [](std::string_view election, std::string_view faults = "") {
    const std::string text = fmt::format(
        "orrery: 1\ntitle: Refused\nrun_for: 1s\nsystem:\n  etcd: {{ kind: etcd }}\n  zk: {{ kind: zookeeper }}\n"
        "  worker: {{ kind: scheduled-job, election: {} }}\nfaults: [{}]\n",
        election, faults);
    const auto scenario = load_scenario_text({text, "test.yaml", "test", "", "."});
    return scenario ? std::string() : scenario.error().str();
  };
  const std::pair<const char*, const char*> cases[] = {
      {"{ lease_duration: 5s }", "election.coordinator"},
      {"{ coordinator: zk, recipe: kubernetes }", "needs a coordinator of kind etcd"},
      {"{ coordinator: etcd, recipe: zookeeper }", "needs a coordinator of kind zookeeper"},
      {"{ coordinator: etcd, lease_duration: 1s }", "min_ttl"},
      {"{ coordinator: zk, lease_duration: 1min }", "tick_time"},
      {"{ coordinator: etcd, renew_deadline: 4s }", "renewal interval"},
      {"{ coordinator: etcd, retry_period: 1s }", "only to the kubernetes recipe"},
      {"{ coordinator: etcd, watch: all }", "only to the zookeeper recipe"},
      {"{ coordinator: etcd, recipe: kubernetes, renew_deadline: 15s }", "shorter than lease_duration"},
      {"{ coordinator: etcd, recipe: kubernetes, retry_period: 9s }", "1.2 times retry_period"},
      {"{ coordinator: etcd, fencing: true }", "checks fencing tokens"}};
  for (const auto& [election, message] : cases) CHECK_THAT(error_of(election), Catch::Contains(message));
  CHECK(error_of("{ coordinator: zk }", "{ at: 500ms, crash: leader of worker }").empty());
  CHECK_THAT(error_of("none", "{ at: 500ms, crash: leader of worker }"), Catch::Contains("no roles"));
}

}  // namespace orrery::test::election_mutants
