#include "view/requests/request_viewer.h"

#include <algorithm>
#include <set>

#include "run/run_file/closing.h"
#include "view/requests/history_chart.h"
#include "view/requests/request_chart.h"

namespace orrery::requests {
namespace {

// The number of the operation of a finding's first case; 0 if it names none.
std::int64_t first_case_of(const run_file::RunFile& file, const RunFinding& finding) {
  if (const auto result = finding.kind == Harm::lost_data ? file.result() : std::nullopt)
    for (const DataAccount& account : result->data.accounts)
      for (const DataIncident& loss : account.losses)
        if (loss.record == finding.record && account.loser(loss) == finding.subject) return loss.operation;
  const auto event = finding.record == RecordId{} ? std::nullopt : file.event(finding.record);
  return event ? view::operationNamedBy(*event) : 0;
}

Duration wait_of(const Access& request, Instant end) {
  return std::min(request.ended.time, end) - request.invoked.time;
}

}  // namespace

bool has_requests(const run_file::RunFile& file, const RunFinding& finding) {
  return finding.counts_requests() || finding.kind == Harm::stale_reads || first_case_of(file, finding) > 0;
}

RequestViewer::RequestViewer(const run_file::RunFile& file)
    : file_(file), scenario_(run_file::scenario_of(file)), requests_(file, system_in(scenario_)), events_(file) {}

void RequestViewer::list_all(const Access* shown) {
  listed_.clear();
  position_ = 0;
  if (shown == nullptr) return;
  listed_.reserve(requests_.all().size());
  for (const Access& one : requests_.all()) listed_.push_back(&one);
  position_ = static_cast<std::size_t>(shown - listed_.front());
}

void RequestViewer::open(std::optional<RecordId> event) {
  list_all(event ? requests_.find(*event) : nullptr);
  show(false);
}

void RequestViewer::open(const RequestName& name) {
  const auto found = std::ranges::find_if(requests_.all(), [&](const Access& one) {
    return name.matches(file_.node_name(one.invoked.node), one.key(), one.invoked.time);
  });
  list_all(found == requests_.all().end() ? nullptr : &*found);
  show(is_wrong());
}

void RequestViewer::open(const RunFinding& finding) {
  const std::int64_t first = finding.counts_requests() ? 0 : first_case_of(file_, finding);
  std::set<RecordId> cases;
  for (const run_file::StoredViolation& violation : file_.violations())
    if (violation.invariant == finding.evidence) cases.insert(violation.event);
  list_all(nullptr);
  for (const Access& one : requests_.all()) {
    if (one.operation() == first) position_ = listed_.size();
    if (one.operation() == first || cases.contains(one.ended.id) || belongs_to(finding, one)) listed_.push_back(&one);
  }
  // The first failures of an incident are not typical of it, and a finding about waits quotes the longest.
  if (finding.counts_requests() && !listed_.empty()) {
    const auto slowest =
        std::ranges::max_element(listed_, {}, [&](const Access* one) { return wait_of(*one, file_.reached()); });
    position_ = finding.kind == Harm::failed_requests ? listed_.size() / 2
                                                      : static_cast<std::size_t>(slowest - listed_.begin());
  }
  show(!finding.counts_requests() && is_wrong());
}

bool RequestViewer::belongs_to(const RunFinding& finding, const Access& request) const {
  if (file_.info().nodes[index(request.invoked.node)].group != finding.subject) return false;
  if (finding.kind == Harm::stale_reads) {
    const ReadAge* age = requests_.staleness_of(request);
    return age != nullptr && (age->misses_own || finding.evidence != "own_writes_missed");
  }
  const auto overlaps = [&](const Episode& one) {
    return request.invoked.time <= one.last && one.begin <= request.ended.time;
  };
  if (!finding.counts_requests() || std::ranges::none_of(finding.episodes, overlaps)) return false;
  if (finding.kind == Harm::failed_requests) return !request.is_ok() && request.ended.id != kNever;
  const auto limit = finding.overdue_after.find(std::string(file_.name(request.invoked.name)));
  const bool has_limit = finding.kind == Harm::overdue_requests && limit != finding.overdue_after.end();
  const Duration wait = wait_of(request, file_.reached());
  return wait <= finding.longest &&
         wait >= (has_limit ? std::min(limit->second, finding.longest) : finding.longest / 2);
}

bool RequestViewer::is_wrong() const {
  return request() != nullptr && (requests_.is_impossible(*request()) || requests_.staleness_of(*request()) != nullptr);
}

bool RequestViewer::can_step(int direction) const {
  return direction < 0 ? position_ > 0 : position_ + 1 < listed_.size();
}

void RequestViewer::step(int direction) {
  if (!can_step(direction)) return;
  position_ = direction < 0 ? position_ - 1 : position_ + 1;
  show(shows_history_);
}

void RequestViewer::toggle_history() { show(!shows_history_); }

RecordId RequestViewer::moment() const {
  if (request() == nullptr) return {};
  return chart_.harm.value_or(request()->ended.id == kNever ? request()->invoked.id : request()->ended.id);
}

void RequestViewer::show(bool wants_history) {
  chart_ = {"There is no client request to show"};
  trace_ = {};
  has_history_ = shows_history_ = false;
  if (request() == nullptr) return;
  const Record& invoked = request()->invoked;
  const std::vector<Access> history = requests_.history_of(*request());
  has_history_ = is_wrong() || (history.size() > 1 && std::ranges::any_of(history, &Access::is_read));
  shows_history_ = wants_history && has_history_;
  const RequestTree tree(file_, invoked);
  trace_ = view::traceRequest(file_, invoked, tree);
  chart_ = shows_history_ ? history_chart(file_, requests_, *request())
                          : request_chart(file_, *request(), tree, events_.about(invoked), system_in(scenario_));
}

}  // namespace orrery::requests
