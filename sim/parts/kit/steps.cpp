#include "parts/kit/steps.h"

#include <algorithm>
#include <map>
#include <set>

#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"

namespace orrery::steps {

namespace {

void visit_calls(const Step& step, std::int64_t times, bool is_certain, const CallVisitor& visit) {
  constexpr std::int64_t kTimesCap = 1'000'000;
  times = std::min(kTimesCap, times * step.times_max);
  is_certain = is_certain && step.is_certain();
  if (step.type == Step::Type::call) visit(step, times, is_certain);
  if (step.type == Step::Type::one_of && step.steps.size() > 1) is_certain = false;
  for (const Step& part : step.steps) visit_calls(part, times, is_certain, visit);
  for (const std::vector<Step>* rare : {&step.on_failure.steps, &step.on_refusal.steps, &step.undo})
    for (const Step& part : *rare) visit_calls(part, times, false, visit);
}

bool has_awaited_call(const Step& step, std::size_t call) {
  if (!step.is_awaited) return false;
  for (const std::vector<Step>* parts : {&step.steps, &step.on_failure.steps, &step.on_refusal.steps, &step.undo})
    for (const Step& part : *parts)
      if (has_awaited_call(part, call)) return true;
  return step.type == Step::Type::call && step.call == call;
}

bool has_error_step(const Step& step) { return step.error_rate > 0 || std::ranges::any_of(step.steps, has_error_step); }

bool only_delays(const Step& step) {
  return step.type == Step::Type::delay || (step.type != Step::Type::call && step.type != Step::Type::error &&
                                            !step.work && std::ranges::all_of(step.steps, only_delays));
}

void separate_outer_delays(Handler& handler) {
  std::vector<Step>& steps = handler.before_commit.steps;
  const auto first = std::ranges::find_if_not(steps, only_delays);
  handler.before_queue.steps.assign(steps.begin(), first);
  steps.erase(steps.begin(), first);
  const auto last = std::find_if_not(steps.rbegin(), steps.rend(), only_delays).base();
  handler.before_response.steps.assign(last, steps.end());
  steps.erase(last, steps.end());
}

bool compensates(const Step& step, bool by_reaction) {
  if (!step.is_awaited) return false;
  return !step.undo.empty() || (by_reaction && !(step.on_failure.steps.empty() && step.on_refusal.steps.empty())) ||
         std::ranges::any_of(step.steps, [&](const Step& part) { return compensates(part, by_reaction); });
}

class HandlerLinker {
 public:
  HandlerLinker(const GroupSpec& group, Handler& handler) : group_(group), handler_(handler) {}

  void link() {
    std::vector<Step>& before = handler_.before_commit.steps;
    handler_.is_saga = compensates(handler_.before_commit, !executes_operations(group_));
    link(handler_.before_commit, {});
    if (group_.kind->server && !executes_operations(group_)) mark_data_calls();
    if (group_.kind->server) separate_outer_delays(handler_);
    if (executes_operations(group_)) {
      const auto first = std::ranges::find_if(before, [&](const Step& step) { return follows_commit(step); });
      handler_.after_commit.steps.assign(first, before.end());
      before.erase(first, before.end());
    }
    for (auto step = before.begin(); step != before.end(); ++step) announce(*step, {step + 1, before.end()});
  }

 private:
  struct Place {
    bool is_repeated = false, is_optional = false;
    bool is_compensation = false;
  };

  const GroupSpec& target_of(const Step& step) const { return *group_.links[step.call].to; }
  bool is_read(const Step& step) const {
    return is_query(step.operation == Name() && group_.kind->server ? handler_.name : step.operation);
  }
  bool follows_commit(const Step& step) const {
    return step.type == Step::Type::call
               ? is_after_commit(*group_.links[step.call].call)
               : std::ranges::any_of(step.steps, [&](const Step& part) { return follows_commit(part); });
  }

  void mark_data_calls() {
    for (Step* step : data_) {
      step->holds_data = handler_.has_data_call = true;
      step->number = 0;  // as in a short form, so that services which share a store derive the same key
    }
  }

  // Only one alternative is made, so each is linked as if the others did not exist.
  void link_alternatives(Step& choice, const Place& place) {
    const std::set<const GroupSpec*> written_before = written_;
    const std::vector<Step*> data_before = data_;
    std::set<const GroupSpec*> written;
    std::vector<Step*> data;
    for (Step& alternative : choice.steps) {
      written_ = written_before;
      data_ = data_before;
      link(alternative, place);
      written.insert(written_.begin(), written_.end());
      if (data_ != data_before) data.insert(data.end(), data_.begin(), data_.end());
    }
    written_ = written;
    data_ = data.empty() ? data_before : data;
  }

  void link(Step& step, Place place) {
    place.is_repeated = place.is_repeated || step.times_max > 1;
    place.is_optional = place.is_optional || step.on_failure.ignores || !step.is_awaited;
    if (step.type == Step::Type::call)
      link_call(step, place);
    else
      step.number = -++others_;
    if (step.type == Step::Type::one_of)
      link_alternatives(step, place);
    else
      for (Step& part : step.steps) link(part, place);
    place.is_compensation = true;
    for (std::vector<Step>* rare : {&step.on_failure.steps, &step.on_refusal.steps, &step.undo})
      for (Step& part : *rare) link(part, place);
  }

  // A request's origin stands for at most one write to each store or broker, which its success implies.
  void link_call(Step& step, const Place& place) {
    const GroupSpec& target = target_of(step);
    step.publishes = leads_to_brokers(target) && !is_program(*target.kind);
    const Name of_call(operation_of(*group_.links[step.call].call));
    if (step.operation == Name()) step.operation = of_call;
    const Name inherited = step.publishes ? store_operations::kPublish : group_.kind->server ? handler_.name : Name();
    // Without a name, the step would send the operation of its call.
    const bool overrides_call = of_call != Name() && !step.publishes && (of_call != inherited || inherited == kOther);
    if (step.operation == inherited && !overrides_call) step.operation = {};
    const bool writes = step.publishes || !is_read(step);
    // A step and the handler that undoes it get the same number for their n-th write to a group.
    constexpr std::int64_t kStepsMax = 1 << 20;
    const auto sort = static_cast<std::int64_t>(2 * step.call) + (writes ? 1 : 2);
    step.number = sort * kStepsMax + uses_[sort]++;
    step.is_of_saga =
        handler_.is_saga && !place.is_compensation && (!step.undo.empty() || (writes && !place.is_optional));

    bool is_stored = false, is_stored_again = false;
    step.is_first_write = written_.empty();
    for (const Reach& reach : target.reach)
      if (writes && (executes_operations(*reach.group) || is_broker(*reach.group->kind))) {
        is_stored = true;
        is_stored_again = !written_.insert(reach.group).second || is_stored_again;
      }
    // A write counts as the client's operation only if it stands for exactly that request. It is the service's own if
    // it is repeated, optional, not awaited or part of a saga, has another key, or writes to one store a second time.
    const bool is_apart = place.is_repeated || (place.is_optional && !step.publishes) || step.key || is_stored_again;
    step.has_own_origin =
        !group_.kind->server || step.is_of_saga || (writes && handler_.is_saga) || (is_stored && is_apart);
    const bool may_hold_data = leads_to_data(target) && !step.key && !place.is_optional && !place.is_compensation;
    const bool has_only_read = std::ranges::all_of(data_, [&](const Step* earlier) { return is_read(*earlier); });
    if (may_hold_data && (data_.empty() || (writes && has_only_read))) data_ = {&step};
  }

  // A write that is followed by nothing but work and messages is a dual write.
  void announce(Step& write, std::span<const Step> later) const {
    if (write.type == Step::Type::one_of)
      for (Step& alternative : write.steps) announce(alternative, later);
    if (write.type != Step::Type::call || write.has_own_origin || is_read(write) || !leads_to_data(target_of(write)))
      return;
    for (const Step& step : later) {
      if (step.type != Step::Type::work && !only_delays(step) && step.is_awaited && !step.publishes) return;
      if (step.publishes && !step.has_own_origin && step.chance == 1 && step.times_min > 0)
        write.announced_by.push_back(step.call);
    }
  }

  const GroupSpec& group_;
  Handler& handler_;
  std::map<std::int64_t, std::int64_t> uses_;
  std::int64_t others_ = 0;
  std::set<const GroupSpec*> written_;
  std::vector<Step*> data_;  // the first write of the request's key, or else the first read; one for each alternative
};

}  // namespace

const Handler* find_handler(std::span<const Handler> handlers, Name name) {
  const Handler* other = nullptr;
  for (const Handler& handler : handlers) {
    if (handler.name == name) return &handler;
    if (handler.name == kOther) other = &handler;
  }
  return other;
}

void for_each_call(const Handler& handler, const CallVisitor& visit) {
  visit_calls(handler.before_commit, 1, true, visit);
  visit_calls(handler.after_commit, 1, false, visit);
}

bool awaits_call(const GroupSpec& group, std::size_t call) {
  return group.handlers.empty() || std::ranges::any_of(group.handlers, [&](const Handler& handler) {
           return has_awaited_call(handler.before_commit, call) || has_awaited_call(handler.after_commit, call);
         });
}

bool has_error_rate(const GroupSpec& group) {
  return (group.values.has("error_rate") && group.values.number("error_rate") > 0) ||
         std::ranges::any_of(group.handlers, [](const Handler& handler) {
           return handler.error_rate > 0.0 || has_error_step(handler.before_commit) ||
                  has_error_step(handler.after_commit);
         });
}

std::vector<Handler> linked_handlers(const GroupSpec& group) {
  if (group.values.handlers() == nullptr) return {};
  std::vector<Handler> handlers = *group.values.handlers();
  for (Handler& handler : handlers) HandlerLinker(group, handler).link();
  return handlers;
}

}  // namespace orrery::steps
