#include "findings/request_tracker.h"

#include "findings/thresholds.h"
#include "services/protocol/service_call.h"

namespace orrery::findings {

void RequestTracker::add_group(const GroupSpec& group, ClientLog* client) {
  const bool has_one_target = group.links.size() == 1 && group.links[0].to->nodes.size() == 1;
  senders_.insert(senders_.end(), group.nodes.size(), {client, has_one_target ? group.links[0].to->nodes[0] : kNoNode});
}

Request* RequestTracker::find(std::int64_t operation) {
  const std::uint32_t* slot = slots_.find(static_cast<std::uint64_t>(operation));
  return slot != nullptr ? &requests_[*slot] : nullptr;
}

void RequestTracker::time_last_step(const Request& request, Instant now) {
  const Step& last = request.steps.back();
  if (last.obstacle != Step::Obstacle::none) faults_.time_call(last.node, last.peer, last.time, now);
}

void RequestTracker::add_step(std::int64_t operation, const Step& step) {
  Request* request = find(operation);
  if (request == nullptr || background_.contains(step)) return;
  // A consumer can retry the event of an ended request for the rest of the run.
  if (request->has_ended && request->steps.size() >= kStragglerSteps) {
    slots_.take(static_cast<std::uint64_t>(operation));
    return;
  }
  time_last_step(*request, step.time);
  request->steps.push_back(step);
  request->is_untroubled &= step.type == Step::Type::attempt;
}

void RequestTracker::begin(const Record& invoked) {
  const Sender& sender = senders_[index(invoked.node)];
  const auto operation = static_cast<std::uint64_t>(invoked.a);
  const std::uint32_t slot = requests_.acquire();
  slots_.set(operation, slot);
  Request& request = requests_[slot];
  request = {invoked, sender.client != nullptr ? sender.client->sent++ : 0, std::move(request.steps)};
  // Not every client records its first attempt.
  request.steps.assign(1, {.node = invoked.node, .peer = sender.only_target, .time = invoked.time});
  if (const auto undone = saga_failures_.find(invoked.cause); undone != saga_failures_.end())
    undone_failures_.set(operation, undone->second);
}

void RequestTracker::end(const Record& ended) {
  const auto operation = static_cast<std::uint64_t>(ended.a);
  const std::uint32_t* slot = slots_.find(operation);
  if (slot == nullptr || requests_[*slot].has_ended) return;
  Request& request = requests_[*slot];
  const bool is_success = ended.kind == RecordKind::ok;
  time_last_step(request, ended.time);
  std::optional<Evidence> failure = undone_failures_.take(operation);
  if (!failure && !is_success) failure = failure_of(request, ended);
  if (ClientLog* client = senders_[index(ended.node)].client) {
    if (!instances_.is_empty()) request.throttled = instances_.throttled(request.steps, ended.time);
    client->end(request, is_success ? Request::Outcome::succeeded : Request::Outcome::failed, ended.time, ended.id,
                failure.value_or(Evidence()));
  } else if (failure) {
    while (!saga_failures_.empty() && info_.recent->find(saga_failures_.begin()->first) == nullptr)
      saga_failures_.erase(saga_failures_.begin());
    saga_failures_.emplace(ended.cause, *failure);
  }
  if (request.is_untroubled) return release(*slot);
  // Calls that fail after their client has given up still open breakers and hold workers.
  request.has_ended = true;
  stragglers_.push_back(*slot);
  if (stragglers_.size() <= kStragglersKept) return;
  release(stragglers_.front());
  stragglers_.pop_front();
}

void RequestTracker::release(std::uint32_t slot) {
  slots_.take(static_cast<std::uint64_t>(requests_[slot].invoked.a));
  requests_.release(slot);
}

Evidence RequestTracker::failure_of(const Request& request, const Record& ended) const {
  const auto is_answer = [](const Record* one) { return one != nullptr && one->name == ServiceAnswer::name.id(); };
  const std::optional<Evidence> own = last_failure(request.steps);
  if (own && own->clue->event != kCallRefused) return *own;
  for (const Record* answer = info_.recent->origin(ended); is_answer(answer); answer = info_.recent->origin(*answer))
    if (const auto step = saga_failures_.find(answer->cause); step != saga_failures_.end()) return step->second;
  if (own) return *own;
  if (is_answer(info_.recent->find(ended.cause)))
    return {clue_named(kDeclined), ended.node, kNoNode, ended.time, ended.time};
  return longest_wait(request.steps, ended.time);
}

void RequestTracker::abandon(NodeId node, Instant time) {
  std::vector<std::uint64_t> operations;
  requests_.for_each_acquired([&](const Request& request) {
    if (request.has_ended || (node != kNoNode && request.invoked.node != node)) return;
    operations.push_back(static_cast<std::uint64_t>(request.invoked.a));
    time_last_step(request, time);
    if (ClientLog* client = senders_[index(request.invoked.node)].client)
      client->end(request, Request::Outcome::open, time);
  });
  for (const std::uint64_t operation : operations) {
    if (const auto slot = slots_.take(operation)) requests_.release(*slot);
    undone_failures_.take(operation);
  }
}

}  // namespace orrery::findings
