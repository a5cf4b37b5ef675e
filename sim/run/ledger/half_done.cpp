#include "run/ledger/half_done.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "parts/kit/carried.h"
#include "parts/kit/story_clock.h"

namespace orrery::ledger {

void HalfDone::opened(const Record& invoked) {
  if (!book_.topology.has_several_effects()) return;
  const std::int64_t operation = invoked.as<records::Invoked>().operation;
  requests_.set(static_cast<std::uint64_t>(operation),
                {invoked.node, invoked.node, invoked.time, operation, {{invoked.node, operation}}});
}

void HalfDone::step_began(const StepOperation& step) {
  Request* own = find(step.operation);
  if (own == nullptr) return;
  const HandlerId handler = id_of(step.caller, step.cause, step.saga);
  own->target = step.target;
  own->identity = idempotency_key(handler, step.position);
  own->is_in_saga = step.step != 0;
  own->is_undo = step.is_undo;
  if (!book_.topology.of(step.caller).group->kind->server) {
    own->cause = {step.cause, book_.topology.reader_of(step.caller)};
    attach(handler, step.operation);
    if (!own->handlers.empty()) forwarders_[step.effect] = step.operation;
  } else if (const Request* served = find(step.cause.operation)) {
    own->cause = served->cause;
    own->is_in_saga |= served->is_in_saga;
    own->is_undo |= served->is_undo;
    for (const HandlerId above : served->handlers) attach(above, step.operation);
  }
}

// A request with an unknown outcome stays, because it can still arrive.
void HalfDone::closed(const Record& outcome) {
  const std::int64_t operation = outcome.as<records::Completed>().operation;
  Request* request = find(operation);
  if (request == nullptr) return;
  request->is_open = false;
  if (outcome.kind != RecordKind::info && request->handlers.empty())
    requests_.take(static_cast<std::uint64_t>(operation));
}

// A retry can have a new idempotency key, so the key counts only where one operation makes several requests.
HandlerId HalfDone::id_of(NodeId node, const Origin& origin, IdempotencyKey key) {
  const Request* served = book_.topology.of(node).group->kind->server ? find(origin.operation) : nullptr;
  const bool is_single = served != nullptr && book_.topology.writes_between(served->target, node) == 1;
  return idempotency_key(is_single ? served->identity : key, book_.topology.index_of(node));
}

std::vector<HalfDone::Part> HalfDone::parts_of(const HandlerPlan& plan) {
  const Topology::Account& account = book_.topology.of(plan.node);
  std::vector<Part> parts;
  for (const HandlerPlan::Call& call : plan.calls) {
    const Link& link = account.group->links[call.call];
    // The steps of a service already lack the calls that it skips.
    if (account.has_limited_calls && !account.group->kind->server && !takes_link(link, plan.operation)) continue;
    const Name named = call.operation != Name() ? call.operation : account.named_operations[call.call];
    const auto accounts = book_.topology.affected_by(*link.to, named != Name() ? named : plan.operation);
    if (!accounts.empty()) parts.push_back({accounts, call.position});
  }
  if (Topology::is_affected(*account.group, plan.operation)) parts.push_back({{&account.number, 1}});
  return parts;
}

HandlerId HalfDone::began(const HandlerPlan& plan, const Record& act) {
  const bool is_server = book_.topology.of(plan.node).group->kind->server.has_value();
  const Request* served = is_server ? find(plan.origin.operation) : nullptr;
  if (is_server && (served == nullptr || served->is_in_saga)) return kNoHandler;
  const HandlerId handler = id_of(plan.node, plan.origin, plan.key);
  std::vector<Part> parts = parts_of(plan);
  if (parts.size() < 2 || succeeded_.find(handler) != nullptr) return kNoHandler;
  Attempts& attempts = unfinished_[handler];
  if (attempts.parts.empty()) {
    attempts.account = book_.topology.index_of(plan.node);
    attempts.operation = plan.operation;
    attempts.write = {.operation = plan.origin.operation, .key = plan.entity};
    attempts.parts = std::move(parts);
    attempts.latest = act;
  }
  attempts.cause = is_server ? served->cause : Cause{plan.origin, book_.topology.reader_of(plan.node)};
  attempts.running_at = plan.node;
  if (is_server) attach(handler, plan.origin.operation);
  return handler;
}

void HalfDone::attach(HandlerId handler, OperationNumber operation) {
  const auto attempts = unfinished_.find(handler);
  Request& request = *find(operation);
  if (attempts == unfinished_.end() || std::ranges::count(request.handlers, handler) > 0) return;
  request.handlers.push_back(handler);
  attempts->second.operations.push_back(operation);
  book_.nodes[index(request.sender)].has_written = true;
}

void HalfDone::call_done(HandlerId handler, std::int64_t position) {
  if (const auto attempts = unfinished_.find(handler); attempts != unfinished_.end())
    for (Part& part : attempts->second.parts) part.is_done |= part.position == position;
}

void HalfDone::fail(Attempts& attempts, const Record& act) {
  attempts.running_at = kNoNode;
  if (!std::exchange(attempts.has_failed, true)) attempts.latest = act;
}

void HalfDone::ended(HandlerId handler, bool has_succeeded, const Record& act) {
  const auto attempts = unfinished_.find(handler);
  if (attempts == unfinished_.end()) return;
  if (!has_succeeded) return fail(attempts->second, act);
  for (const OperationNumber operation : attempts->second.operations) {
    Request* request = find(operation);
    ORRERY_CHECK(request != nullptr, "a request to be kept while it belongs to a handler");
    request->handlers.erase(std::ranges::find(request->handlers, handler));
    if (!request->is_open && request->handlers.empty()) requests_.take(static_cast<std::uint64_t>(operation));
  }
  unfinished_.erase(attempts);
  succeeded_[handler] = true;
}

void HalfDone::crashed(const Record& crash) {
  for (auto& [handler, attempts] : unfinished_)
    if (attempts.running_at == crash.node) fail(attempts, crash);
}

void HalfDone::took_effect(OperationNumber operation, const Effect& effect) {
  const OperationNumber* forwarder = forwarders_.find(effect.key);
  const Request* request = find(forwarder != nullptr ? *forwarder : operation);
  if (request == nullptr) return;
  for (const HandlerId handler : request->handlers) {
    Attempts& attempts = unfinished_.at(handler);
    // The undo of a saga further down takes back any one effect in its account.
    const auto known = std::ranges::find_if(attempts.effects, [&](const Effect& one) {
      return one.account == effect.account && (request->is_undo || one.key == effect.key);
    });
    if (known != attempts.effects.end())
      attempts.effects.erase(known);
    else if (effect.act.time >= attempts.latest.time)
      attempts.latest = effect.act;
    if (!request->is_undo) attempts.effects.push_back(effect);
  }
}

bool HalfDone::is_in_progress(const Findings& findings, OperationNumber operation) {
  const Request* request = find(operation);
  return findings.is_carried(operation) ||
         (request != nullptr && request->is_open && request->sent >= book_.nodes[index(request->sender)].crash.time);
}

// Whoever reads a dead letter takes the event over.
bool HalfDone::is_delivered_again(const Findings& findings, const Cause& cause) {
  const Entry* entry = book_.find(cause.origin);
  if (entry == nullptr) return false;
  const auto owed = std::ranges::find(entry->obligations, cause.reader, &Obligation::reader);
  if (owed == entry->obligations.end()) return false;
  const Link& letters = book_.topology.of(cause.reader).group->link(LinkType::dead_letters);
  if (owed->handling == Handling::set_aside)
    return letters.to != nullptr && !book_.topology.readers_of(*letters.to, letters.topic).empty();
  return !owed->handling &&
         findings.prospect(book_.topology, cause.origin.operation, cause.reader) == Findings::Prospect::coming;
}

bool HalfDone::may_go_on(const Findings& findings, const Attempts& attempts) {
  if (attempts.running_at != kNoNode) return true;
  for (const OperationNumber operation : attempts.operations)
    if (is_in_progress(findings, operation)) return true;
  return attempts.cause.reader == kNoNode ? is_in_progress(findings, attempts.cause.origin.operation)
                                          : is_delivered_again(findings, attempts.cause);
}

// Several parts can write to one account. Its effects belong first to those that are known to be done.
std::optional<HalfDone::Gap> HalfDone::gap_of(const Attempts& attempts) const {
  std::map<std::uint32_t, std::int64_t> unassigned;
  for (const Effect& effect : attempts.effects)
    if (!effect.place || book_.holds(*effect.place)) ++unassigned[effect.account];
  std::vector<Part> parts = attempts.parts;
  std::ranges::stable_partition(parts, &Part::is_done);
  std::vector<std::uint32_t> having, lacking;
  for (const Part& part : parts) {
    const std::size_t before = having.size();
    for (const std::uint32_t account : part.accounts)
      if (unassigned[account]-- > 0) having.push_back(account);
    if (!part.is_done && having.size() == before) lacking.push_back(part.accounts.front());
  }
  if (having.empty() || lacking.empty()) return std::nullopt;
  return Gap{having.front(), lacking.front()};
}

void HalfDone::report(const Attempts& attempts, const Gap& gap) {
  const std::string &having = book_.accounts[gap.having].group, &lacking = book_.accounts[gap.lacking].group;
  DataAnomaly* first = book_.add_damage(attempts.account, Anomaly::half_done, lacking, attempts.write, attempts.latest);
  if (first == nullptr) return;
  first->text =
      fmt::format("{} key {} took effect in {} but {} at {}", attempts.operation.text(), attempts.write.key, having,
                  having == lacking ? "only in part" : "not in " + lacking, kTurnClock.text(first->time));
  first->blame(first->place, fmt::format("does not undo its effect in {} if {} misses its part", having, lacking));
}

void HalfDone::close(const Findings& findings) {
  // A broker can hold a message that it has neither confirmed nor delivered.
  for (const auto& [operation, found] : findings.operations)
    for (const Findings::Offer& offer : found.offers)
      if (is_broker(*book_.topology[offer.source].group->kind))
        took_effect(operation, {offer.source, offer.effect, {}});
  for (const auto& [handler, attempts] : unfinished_)
    if (const std::optional<Gap> gap = gap_of(attempts); gap && !may_go_on(findings, attempts)) report(attempts, *gap);
}

}  // namespace orrery::ledger
