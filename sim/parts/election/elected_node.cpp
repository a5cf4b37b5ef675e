#include "parts/election/elected_node.h"

#include <algorithm>
#include <utility>

#include "parts/coordination/fencing_support.h"
#include "parts/election/etcd_candidate.h"
#include "parts/election/fenced_task.h"
#include "parts/election/kubernetes_candidate.h"
#include "parts/election/zookeeper_candidate.h"

namespace orrery {

namespace {

constexpr Parameter kFencingRow{
    "election.fencing",
    ParameterType::boolean,
    "none",
    "",
    "Whether writes carry the leader's fencing token, so that stores reject those of a deposed leader. If unset, they "
    "carry it to every called store that can check it",
    against(harms::kLoss | harms::kRepeats, "true",
            "false: is not fenced[, so a paused leader can overwrite newer data]")};

std::unique_ptr<election::Candidate> make_candidate(const ParameterValues& values) {
  switch (election::Settings(values).recipe) {
    case election::Recipe::zookeeper: return std::make_unique<election::ZooKeeperCandidate>(values);
    case election::Recipe::kubernetes: return std::make_unique<election::KubernetesCandidate>(values);
    case election::Recipe::etcd: break;
  }
  return std::make_unique<election::EtcdCandidate>(values);
}

std::string fencing_misfit(const ParameterValues& values) {
  const auto checks = [&](const Call& call) { return checks_fencing_tokens(system_of(values), call.target); };
  if (!values.has("election.fencing") || !values.boolean("election.fencing") ||
      std::ranges::any_of(values.calls(), checks))
    return {};
  return "fencing: no group under 'calls' checks fencing tokens; call a service with data, raft, etcd, zookeeper or "
         "shards, or remove the setting";
}

// The lease of a failed leader must expire, and the coordinator may need an election first.
std::optional<LeaderRole> lease_leadership(const GroupSpec& group) {
  if (!election::has_election(group.values)) return std::nullopt;
  const election::Settings settings(group.values);
  const auto coordinator = settings.coordinator != nullptr ? leadership_of(*settings.coordinator) : std::nullopt;
  const Duration polls = settings.recipe == election::Recipe::kubernetes ? 2 * settings.retry_period : Duration();
  return LeaderRole{settings.lease_duration + polls + coordinator.value_or(LeaderRole()).election};
}

}  // namespace

ElectedNode::ElectedNode(std::unique_ptr<Node> task, std::unique_ptr<election::Candidate> candidate)
    : candidate_(std::move(candidate)), task_(std::move(task)), leader_(dynamic_cast<LeaderTask&>(*task_)) {
  leader_.attach(*candidate_);
}

void ElectedNode::on_start(Context& ctx) {
  candidate_->start(ctx);
  task_->on_start(ctx);
}

void ElectedNode::on_restart(Context& ctx) {
  candidate_->start(ctx);
  task_->on_restart(ctx);
}

void ElectedNode::on_message(Context& ctx, const Envelope& envelope) {
  if (!candidate_->on_message(ctx, envelope)) task_->on_message(ctx, envelope);
  end_handler(ctx);
}

void ElectedNode::on_timer(Context& ctx, TimerId timer) {
  if (!candidate_->on_timer(ctx, timer)) task_->on_timer(ctx, timer);
  end_handler(ctx);
}

void ElectedNode::on_synced(Context& ctx, SyncId sync) {
  task_->on_synced(ctx, sync);
  end_handler(ctx);
}

void ElectedNode::on_work_done(Context& ctx, WorkId work, bool is_done) {
  task_->on_work_done(ctx, work, is_done);
  end_handler(ctx);
}

void ElectedNode::on_order(Context& ctx, const Order& order) {
  task_->on_order(ctx, order);
  end_handler(ctx);
}

void ElectedNode::on_configure(Context& ctx, std::span<const ConfigurationChange> changes) {
  task_->on_configure(ctx, changes);
  end_handler(ctx);
}

void ElectedNode::on_reset(Context& ctx, NodeId peer) {
  candidate_->on_reset(ctx, peer);
  task_->on_reset(ctx, peer);
  end_handler(ctx);
}

void ElectedNode::on_stop(Context& ctx) {
  task_->on_stop(ctx);
  end_handler(ctx);
}

// A leader that shuts down keeps its lease until it has finished the work in progress.
void ElectedNode::end_handler(Context& ctx) {
  if (std::exchange(token_told_, candidate_->token()) != candidate_->token()) leader_.on_leadership_changed(ctx);
  if (ctx.is_stopping() && task_->has_drained()) candidate_->resign(ctx);
}

bool has_own_election(const NodeKind& kind) { return can_lead(kind) && kind.leadership != lease_leadership; }

NodeKind with_election(NodeKind kind) {
  using namespace election;
  std::vector<Parameter> rows(kind.parameters->begin(), kind.parameters->end());
  rows.insert(rows.end(), parameters().begin(), parameters().end());
  if (originates_requests(kind)) rows.push_back(kFencingRow);
  // `make` owns the parameters, so they live as long as any copy of the kind.
  const auto owned = std::make_shared<const Parameters>(std::move(rows));
  kind.parameters = owned.get();
  kind.make = [owned, make = kind.make](const ParameterValues& values) -> std::unique_ptr<Node> {
    std::unique_ptr<Node> node = make(values);
    if (!has_election(values)) return node;
    return std::make_unique<ElectedNode>(std::move(node), make_candidate(values));
  };
  kind.misfit = [own = kind.misfit](const GroupSpec& group) {
    std::string text = own ? own(group) : std::string();
    if (text.empty() && has_election(group.values)) text = misfit(group);
    return text.empty() ? fencing_misfit(group.values) : text;
  };
  kind.leadership = lease_leadership;
  kind.fields.insert(kind.fields.end(), {kCandidateRole, kFencingToken});
  kind.events.insert(kind.events.end(), {kCandidateQueued, kCandidateWoken, kTakeoverStarted, kLeadershipAcquired,
                                         kLeaseRenewed, kLeadershipLost, kLeaseOutlived});
  if (originates_requests(kind))
    kind.events.insert(kind.events.end(), {kLeaderWrote, kLateWriteAccepted, kWriteFenced});
  kind.messages.push_back(&message_type<coordination::Request>);
  return kind;
}

}  // namespace orrery
