#include "run/ledger/background.h"

#include <algorithm>

#include <fmt/format.h>

#include "parts/kit/store_operations.h"
#include "parts/kit/story_clock.h"
#include "parts/protocol/bulk_rows.h"

namespace orrery::ledger {

namespace {

// The seconds that the step is configured to take at most, without queues and the network.
// A step's usual time is at least this, so that a rare long delay does not make the step look held up.
double configured_seconds(const GroupSpec& group, const steps::Step& step) {
  constexpr double kQuantile = 0.99;
  double seconds = 0;
  for (const std::optional<Distribution>* time : {&step.delay, &step.work})
    if (*time) seconds += (*time)->quantile(kQuantile);
  for (const steps::Step& part : step.steps) seconds += configured_seconds(group, part);
  if (step.type == steps::Step::Type::call)
    for (const Reach& reach : group.links[step.call].to->reach)
      if (const ParameterValues& values = reach.group->values; values.has("service_time"))
        seconds += values.distribution("service_time").quantile(kQuantile);
  return seconds * static_cast<double>(step.times_max);
}

// Whether the client, job or consumer at the top of the hop's requests counts on it.
bool is_promised(Flows::Position at) {
  const std::vector<Hop>& hops = at.flow->hops;
  const Hop* top = &hops[at.hop];
  while (top->request) top = &hops[*top->request];
  return top->is_in_background || std::ranges::any_of(hops, [&](const Hop& attempt) {
           return attempt.identity == top->identity && attempt.write.is_acknowledged();
         });
}

}  // namespace

// If the key or a route decides among several stores, the first stands for all of them.
const std::vector<std::uint32_t>& Background::accounts_behind(const Link& link, Name operation) {
  const auto [known, is_new] = behind_.try_emplace({&link, operation.id()});
  std::vector<std::uint32_t>& accounts = known->second;
  if (!is_new) return accounts;
  Topology& topology = book_.topology;
  const auto add_holder = [&](const GroupSpec& server, Name sent) {
    const GroupSpec& holder = Topology::store_of(server) != nullptr ? *Topology::store_of(server) : server;
    if (Topology::is_affected(holder, sent) && !is_broker(*holder.kind)) accounts.push_back(topology.index_of(holder));
  };
  for (const NodeId reader : topology.readers_behind(*link.to, link.topic.empty() ? kNoName : name_id(link.topic)))
    accounts.push_back(topology.index_of(reader));
  if (!leads_to_brokers(*link.to))
    for_each_request(*link.to, operation, [&](const GroupSpec& target, Name sent, bool is_certain) {
      if (!is_certain) return;
      add_holder(target, sent);
      if (const steps::Handler* handler = steps::find_handler(target.handlers, sent))
        for (const steps::Step* part : {&handler->before_commit, &handler->after_commit})
          add_accounts_behind(target, *part, sent, accounts);
      else if (!is_query(sent))
        for (const NodeId reader : topology.of(target.nodes.front()).forwards)
          accounts.push_back(topology.index_of(reader));
    });
  if (accounts.empty() && supports(*link.to, operation)) add_holder(*stores_behind(*link.to).front(), operation);
  std::ranges::sort(accounts);
  accounts.erase(std::unique(accounts.begin(), accounts.end()), accounts.end());
  return accounts;
}

// Of the calls that the step always makes.
void Background::add_accounts_behind(const GroupSpec& group, const steps::Step& step, Name operation,
                                     std::vector<std::uint32_t>& accounts) {
  using Type = steps::Step::Type;
  if (step.chance < 1 || step.times_min == 0 || step.type == Type::one_of || step.type == Type::by_key) return;
  for (const steps::Step& part : step.steps) add_accounts_behind(group, part, operation, accounts);
  if (step.type != Type::call) return;
  const auto& behind = accounts_behind(group.links[step.call], step.operation != Name() ? step.operation : operation);
  accounts.insert(accounts.end(), behind.begin(), behind.end());
}

BackgroundId Background::began(const HandlerPlan& plan, const steps::Step& step, BackgroundId parent) {
  Job& job = jobs_[++latest_] = {&step, plan.origin, plan.entity, tracer_.act(plan.node)};
  const Flows::Position at = tracer_.find(plan.origin);
  if (at.flow == nullptr || at.flow->is_partial() || plan.operation == kBulkInsert) return latest_;
  const GroupSpec& group = *book_.topology.of(plan.node).group;
  for (const HandlerPlan::Call& call : plan.calls) {
    const Link& link = group.links[call.call];
    const bool is_put = !group.kind->server && !stores_behind(*link.to).empty();
    const Name sent = call.operation != Name() ? call.operation : is_put ? client_history::kPut : plan.operation;
    const std::int64_t identity =
        call.has_own_origin ? step_identity(group, at->identity, plan.key, call.position) : at->identity;
    for (const std::uint32_t account : accounts_behind(link, sent))
      job.duties.push_back({account, link.to, call.position, identity});
    if (parent != kNoBackground)
      std::erase_if(jobs_.at(parent).duties, [&](const Duty& duty) { return duty.position == call.position; });
  }
  if (job.duties.empty()) return latest_;
  job.at = at;
  ++at.flow->holds;
  if (book_.topology.has(plan.origin.client)) book_.nodes[index(plan.origin.client)].has_written = true;
  if (Entry* entry = book_.find(plan.origin)) {
    ++entry->holds;
    entry->has_written_in_step = true;
  }
  return latest_;
}

// A call can succeed without a new effect, for example if its target recognises a repetition.
void Background::call_done(BackgroundId id, std::int64_t position) {
  Job& job = jobs_.at(id);
  std::erase_if(job.duties, [&](const Duty& duty) {
    if (duty.position == position) job.at.flow->arrivals.push_back(duty.success_id());
    return duty.position == position;
  });
}

void Background::release(const Job& job) {
  if (job.at.flow == nullptr) return;
  --job.at.flow->holds;
  if (Entry* entry = book_.find(job.origin)) {
    ORRERY_CHECK(entry->holds > 0, "an entry to be held while its background step runs");
    --entry->holds;
  }
}

Origin Background::ended(BackgroundId id) {
  const Job job = std::move(jobs_.extract(id).mapped());
  const Record act = tracer_.act(job.start.node);
  if (Usual& usual = usual_[job.step]; !has_had_fault_ || (usual.samples < kUsualSamples && job.duties.empty()))
    usual = {std::max(usual.longest, act.time - job.start.time), usual.samples + 1};
  for (const Duty& duty : job.duties) {
    Flow& flow = *job.at.flow;
    if (has_arrived(flow, duty) || is_obligation(flow, duty)) continue;
    flow.add({book_.topology.index_of(act.node), Anomaly::ignored});
    flow.omissions.push_back({{duty.account, Anomaly::ignored},
                              duty.arrival_id(),
                              {.operation = job.origin.operation, .key = job.key},
                              act,
                              true});
  }
  release(job);
  return job.origin;
}

void Background::crashed(const Record& crash) {
  for (auto& [id, job] : jobs_)
    if (job.start.node == crash.node && !job.crash) job.crash = crash;
  std::erase_if(jobs_, [](const auto& one) { return one.second.crash && one.second.at.flow == nullptr; });
}

bool Background::has_arrived(const Flow& flow, const Duty& duty) const {
  const auto is_at = [&](std::uint32_t account) {
    return std::ranges::count(flow.arrivals, idempotency_key(duty.identity, account)) > 0;
  };
  if (std::ranges::count(flow.arrivals, duty.success_id()) > 0) return true;
  const Reach* reach = find_reach(*duty.target, *book_.topology[duty.account].group);
  const auto is_alternative = [&](const GroupSpec* store) { return is_at(book_.topology.index_of(*store)); };
  return is_at(duty.account) || (reach != nullptr && reach->is_forwarded && !reach->is_written_on_success &&
                                 std::ranges::any_of(stores_behind(*duty.target), is_alternative));
}

// Once a dual write is committed, the entry of that write owes its message to the readers.
bool Background::is_obligation(const Flow& flow, const Duty& duty) {
  return std::ranges::any_of(flow.hops, [&](const Hop& hop) {
    const Entry* entry = hop.identity == duty.identity ? book_.find({hop.caller, hop.write.operation}) : nullptr;
    return entry != nullptr && std::ranges::any_of(entry->obligations, [&](const Obligation& one) {
             return book_.topology.index_of(one.reader) == duty.account &&
                    (one.is_published || !entry->applications.empty());
           });
  });
}

bool Background::is_acknowledged_above(const Entry& entry) {
  const auto is_placed = [](const Application& one) { return one.place.has_value(); };
  const auto is_sent = [](const Obligation& one) { return one.is_published || one.handling; };
  const bool has_got_through =
      std::ranges::any_of(entry.applications, is_placed) || std::ranges::any_of(entry.obligations, is_sent);
  if (entry.write.is_acknowledged() || book_.is_open(entry) || !has_got_through) return false;
  const Flows::Position at = tracer_.find({entry.client, entry.write.operation});
  return at.flow != nullptr && at->is_in_background && is_promised(at) &&
         std::ranges::count(at.flow->hops, at->identity, &Hop::identity) == 1;
}

// After a crash, the call can still be on its way, a broker can have its message, or the event can be delivered again.
bool Background::may_arrive(const Findings& findings, const Job& job, const Duty& duty) const {
  const Topology& topology = book_.topology;
  const auto is_coming = [&](OperationNumber operation, NodeId node) {
    return topology.of(node).source != nullptr &&
           findings.prospect(topology, operation, topology.reader_of(node)) == Findings::Prospect::coming;
  };
  return is_coming(job.origin.operation, job.start.node) || std::ranges::any_of(job.at.flow->hops, [&](const Hop& hop) {
           return findings.is_carried(hop.write.operation) ||
                  is_coming(hop.write.operation, topology[duty.account].group->nodes.front());
         });
}

void Background::count(Findings& findings, const Job& job) {
  if (job.duties.empty()) return;
  Flow& flow = *job.at.flow;
  for (const Duty& duty : job.duties) {
    if (has_arrived(flow, duty)) continue;
    DataAccount& account = book_.accounts[duty.account];
    const bool is_pending = !job.crash || may_arrive(findings, job, duty);
    if (is_pending) tracer_.pending(job.origin, duty.account, findings);
    if (book_.topology.of(job.start.node).group->kind->server && !is_promised(job.at)) continue;
    account.in_background += is_pending ? 1 : 0;
    if (is_obligation(flow, duty)) continue;
    flow.arrivals.push_back(duty.arrival_id());  // so that no other attempt counts it
    ++account.acknowledged;
    ++(is_pending ? account.pending : account.lost);
    if (is_pending) continue;
    flow.add({duty.account, Anomaly::lost});
    Write write = job.at->write;
    write.key = job.key;
    if (!write.is_acknowledged()) write.acknowledged = job.start.time;
    book_.losses.add(duty.account, {LossCause::never_written, duty.account, job.start.node, job.crash}, write, 1);
  }
}

void Background::report_if_held_up(const Job& job, Instant end) {
  const Topology::Account& account = book_.topology.of(job.start.node);
  const double usual = std::max(usual_[job.step].longest.seconds(), configured_seconds(*account.group, *job.step));
  if ((end - job.start.time).seconds() <= kHeldUpFactor * usual) return;
  Record overdue = job.start;
  overdue.time += Duration::from_seconds(kHeldUpFactor * usual);
  DataAnomaly* first = book_.add_damage(account.number, Anomaly::held_up, {},
                                        {.operation = job.origin.operation, .key = job.key}, overdue);
  if (first != nullptr)
    first->text = fmt::format("a background step for key {}, begun at {} and still running at the end", job.key,
                              kTurnClock.text(job.start.time));
}

// An attempt that still runs comes first, because it can deliver what an earlier one has lost.
void Background::close(Findings& findings, Instant end) {
  for (const auto& [id, job] : jobs_) {
    if (job.crash) continue;
    count(findings, job);
    if (has_had_fault_) report_if_held_up(job, end);
  }
  for (const auto& [id, job] : jobs_)
    if (job.crash) count(findings, job);
}

}  // namespace orrery::ledger
