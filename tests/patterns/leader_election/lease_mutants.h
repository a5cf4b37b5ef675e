// A lease holder with a broken rule, shared with tests/study/planted.
#pragma once

#include <cstdint>
#include <memory>

#include "parts/election/elected_node.h"
#include "parts/election/etcd_candidate.h"
#include "patterns/leader_election/lease/scheduled_job.h"

namespace orrery::test::election_mutants {

using namespace election;

template <class Recipe>
struct Worker final : ElectedNode {
  explicit Worker(const ParameterValues& values)
      : ElectedNode(std::make_unique<ScheduledJob>(values), std::make_unique<Recipe>(values)) {}
};

// It leads until the coordinator says otherwise, which a partition prevents.
struct NoRenewDeadline final : EtcdCandidate {
  using EtcdCandidate::EtcdCandidate;
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override {
    EtcdCandidate::on_etcd_response(ctx, ticket, response);
    if (token() != 0) extend(ctx, ctx.clock() + Duration::seconds(3600));
  }
  void on_session_renewed(Context& ctx, Instant) override { extend(ctx, ctx.clock() + Duration::seconds(3600)); }
};

}  // namespace orrery::test::election_mutants
