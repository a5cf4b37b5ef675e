#include "bridges/trace_import/model/handlers.h"

#include <algorithm>

#include <fmt/format.h>

#include "bridges/trace_import/model/branches.h"
#include "bridges/trace_import/model/steps.h"

namespace orrery::trace_import::model {

namespace {

// Fewer requests often all reach a dependency by chance.
constexpr std::size_t kRequiringRequestsMin = 10;

Dependencies reached_from(const Site& site) {
  std::vector<const RecordedCall*> requests;
  requests.reserve(site.arrivals.size());
  for (const Arrival& arrival : site.arrivals) requests.push_back(arrival.call);
  return dependencies_of(requests);
}

std::string branch_note(const Branch& branch) {
  const std::string half = branch.speed.empty() ? "" : fmt::format("the {}er half of ", branch.speed);
  return half + (branch.dependency == 0 ? "the requests" : "the requests with this path to a common dependency");
}

Times transit_times(const std::vector<Arrival>& arrivals) {
  Times times;
  for (const Arrival& arrival : arrivals) {
    const RecordedCall& call = *arrival.call;
    if (call.kind == PeerKind::topic || (call.has_callee_span && call.status != Status::timeout))
      times.push_back(transit_of(call));
  }
  return times;
}

// Errors of calls are not counted, because a run passes them up by itself.
void add_own_errors(const std::vector<Request>& requests, DraftHandler& handler) {
  const auto count = [&](Request::Outcome outcome) {
    return static_cast<double>(std::ranges::count(requests, outcome, &Request::outcome));
  };
  handler.error_rate = count(Request::Outcome::failed_before_calls) / requests.size();
  if (const double late = count(Request::Outcome::failed_after_calls); late > 0)
    handler.steps.push_back(
        {.kind = DraftStep::Kind::error, .error_rate = late / (late + count(Request::Outcome::ok))});
}

class HandlerDrafter {
 public:
  HandlerDrafter(const Operations& operations, const Limits& limits, const Detail& detail)
      : operations_(operations), limits_(limits), detail_(detail) {}

  Handlers draft(const std::vector<const RecordedCall*>& roots) {
    for (const RecordedCall* root : roots) add_root(*root);
    result_.entries = result_.sites.size();
    for (Site& entry : result_.sites) {
      entry.reached = reached_from(entry);
      if (detail_.splits > 0 && entry.arrivals.size() >= kRequiringRequestsMin) entry.required = entry.reached;
    }
    for (; !waiting_.empty(); waiting_.erase(waiting_.begin())) {
      const Waiting next = std::move(lists_[waiting_.begin()->second]);
      bool is_variant = false;
      for (const auto& sites : group_sites(result_.sites, next.sites, detail_.variants))
        add_handler(sites, next.level, std::exchange(is_variant, true));
    }
    return std::move(result_);
  }

 private:
  struct Waiting {
    std::size_t level = 0;
    std::vector<std::size_t> sites = {};
  };

  // The key orders all callers of an operation's level before it.
  std::vector<std::size_t>& waiting_for(std::size_t callee, std::size_t level) {
    const Operation& operation = operations_[callee];
    const std::uint64_t key = std::uint64_t{operation.cycle} << 40 | std::uint64_t{level} << 20 | operation.rank;
    const auto [entry, is_new] = waiting_.try_emplace(key, lists_.size());
    if (is_new) lists_.push_back({level});
    return lists_[entry->second].sites;
  }

  std::size_t add_site(Site site, std::size_t level) {
    waiting_for(site.callee, level).push_back(result_.sites.size());
    result_.sites.push_back(std::move(site));
    return result_.sites.size() - 1;
  }

  void add_root(const RecordedCall& root) {
    const std::size_t callee = operations_.position_of(root);
    if (!operations_[callee].is_kept) {
      result_.calls_left_out += calls_in(root);
      return;
    }
    if (waiting_for(callee, 0).empty()) add_site({callee}, 0);
    result_.sites[waiting_for(callee, 0).front()].arrivals.push_back({&root});
  }

  std::size_t level_of(const Handler& caller, std::size_t callee) const {
    const Operation &from = operations_[caller.operation], &to = operations_[callee];
    return from.cycle != to.cycle ? 0 : caller.level + (to.rank <= from.rank ? 1 : 0);
  }

  void add_handler(const std::vector<std::size_t>& sites, std::size_t level, bool is_variant) {
    Handler handler{result_.sites[sites.front()].callee, level, sites.front(), is_variant};
    std::vector<Arrival> arrivals;
    for (const std::size_t position : sites) {
      Site& site = result_.sites[position];
      site.handler = result_.handlers.size();
      handler.required = united(handler.required, site.required);
      arrivals.insert(arrivals.end(), site.arrivals.begin(), site.arrivals.end());
    }
    std::vector<Request> requests = read_requests(arrivals, operations_, limits_, result_.calls_left_out);
    for (Request& request : requests) drop_deep_recursion(handler, request);
    handler.draft.operation = operations_[handler.operation].name;
    handler.draft.requests = std::ssize(requests);
    if (operations_[handler.operation].kind == PeerKind::topic) {
      add_deliveries(requests, handler);
    } else {
      add_work(requests, handler);
      add_own_errors(requests, handler.draft);
    }
    result_.handlers_shortened += limit_calls(handler.draft.steps) ? 1 : 0;
    result_.handlers.push_back(std::move(handler));
  }

  void drop_deep_recursion(const Handler& handler, Request& request) {
    std::erase_if(request.uses, [&](const Use& use) {
      if (level_of(handler, use.callee) <= detail_.recursion) return false;
      for (const RecordedCall* attempt : use.attempts) result_.calls_left_out += calls_in(*attempt);
      return true;
    });
  }

  void add_work(std::vector<Request>& requests, Handler& handler) {
    DraftHandler& draft = handler.draft;
    draft.service_time.basis = Basis::measured;
    DraftStep choice{.kind = DraftStep::Kind::one_of};
    const std::vector<Branch> branches = find_branches(requests, handler.required, detail_.splits);
    for (const Branch& branch : branches) {
      DraftTime own_time = summarise(branch.own_times, branch.latency);
      std::vector<DraftStep> steps = branch_steps(handler, branch);
      if (branches.size() == 1) {
        draft.service_time.value = std::move(own_time);
        draft.steps = std::move(steps);
        return;
      }
      steps.insert(steps.begin(), {.kind = DraftStep::Kind::work, .time = std::move(own_time)});
      choice.steps.push_back(
          {.steps = std::move(steps), .weight = std::ssize(branch.own_times), .note = branch_note(branch)});
    }
    draft.steps.push_back(std::move(choice));
  }

  void add_deliveries(const std::vector<Request>& messages, Handler& handler) {
    std::vector<TextId> consumers;
    for (const Request& message : messages)
      for (const Use& use : message.uses)
        if (std::ranges::count(consumers, operations_[use.callee].service) == 0)
          consumers.push_back(operations_[use.callee].service);
    for (const TextId consumer : consumers) {
      Cases cases;
      for (const Request& message : messages) {
        cases.push_back(message.as_case());
        std::erase_if(cases.back().uses, [&](const Use* use) { return operations_[use->callee].service != consumer; });
      }
      handler.draft.steps.push_back({.steps = branch_steps(handler, {find_shape(std::move(cases), 0), {}, 0, ""})});
    }
  }

  std::vector<DraftStep> branch_steps(const Handler& handler, const Branch& branch) {
    return steps_of(branch.shape,
                    [&](const std::vector<const Use*>& uses) { return call_step(handler, branch, uses); });
  }

  DraftStep call_step(const Handler& handler, const Branch& branch, const std::vector<const Use*>& uses) {
    const Use& first = *uses.front();
    const std::int64_t repetitions = std::max<std::int64_t>(1, uses.size() / branch.shape.durations.size());
    const TextId caller = operations_[handler.operation].service;
    Site site{first.callee, {}, caller, branch.latency / repetitions, branch.speed};
    if (handler.is_variant) site.source = result_.sites[handler.site].source;
    if (handler.is_variant && site.speed.empty()) site.speed = result_.sites[handler.site].speed;
    const bool has_timeout = limits_.of_call(caller, operations_[first.callee].service).timeout.value.has_value();
    Times durations;
    for (const Use* use : uses) {
      durations.push_back(use->attempts.back()->at_caller.length());
      for (const RecordedCall* attempt : use->attempts) site.arrivals.push_back({attempt, has_timeout});
    }
    site.dependency = branch.dependency != 0 ? branch.dependency : result_.sites[handler.site].dependency;
    site.reached = reached_from(site);
    site.required = common_to(site.reached, handler.required);
    site.caller_latency = std::max(site.caller_latency, median(std::move(durations)));
    DraftStep step{
        .kind = DraftStep::Kind::call, .is_awaited = first.is_awaited, .ignores_failure = first.ignores_failure};
    step.time = summarise(transit_times(site.arrivals), site.caller_latency);
    step.site = add_site(std::move(site), level_of(handler, first.callee));
    return step;
  }

  const Operations& operations_;
  const Limits& limits_;
  const Detail& detail_;
  Handlers result_;
  std::vector<Waiting> lists_;
  std::map<std::uint64_t, std::size_t> waiting_;  // positions in `lists_`
};

}  // namespace

Handlers draft_handlers(const std::vector<const RecordedCall*>& roots, const Operations& operations,
                        const Limits& limits, const Detail& detail) {
  return HandlerDrafter(operations, limits, detail).draft(roots);
}

}  // namespace orrery::trace_import::model
