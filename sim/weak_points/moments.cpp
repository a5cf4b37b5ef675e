#include "weak_points/moments.h"

#include <algorithm>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "core/check.h"
#include "engine/world.h"
#include "fuzz/draft.h"
#include "fuzz/live_nemesis.h"
#include "kit/store_operations.h"
#include "run/run.h"

namespace orrery::weak_points {

namespace {

// Each moment costs a run.
constexpr std::size_t kMomentsMax = 8;

// It takes the names from RunInfo, and the Records from the tap.
class MomentWatch final : public Sink {
 public:
  MomentWatch(const Scenario& scenario, Duration from)
      : system_(system_of(scenario.groups.front().values)), kinds_(scenario), from_(Instant::at(from)) {}

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch&) override {}

  void on_record(const Record& record) {
    const bool is_of_read = follow_reads(record);
    follow_leaders(record);
    if (record.time < from_ || is_of_read) return;
    if (record.kind == RecordKind::event) {
      add(record.node, record);
    } else if (record.kind == RecordKind::delivered && is_response(record)) {
      add(record.node, record);
      add(record.peer, record);
    }
  }

  const Moments& moments() const { return moments_; }

 private:
  // Whether a read has caused the Record. A read commits nothing.
  bool follow_reads(const Record& record) {
    const auto id = static_cast<std::size_t>(record.id), cause = static_cast<std::size_t>(record.cause);
    is_of_read_.resize(id + 1);
    if (record.kind != RecordKind::invoked) return is_of_read_[id] = is_of_read_[cause];
    // The request has the same cause as its operation.
    return is_of_read_[id] = is_of_read_[cause] = is_query(record.name);
  }

  void follow_leaders(const Record& record) {
    if (record.kind != RecordKind::state || record.name != kRoleField.id()) return;
    leaders_.erase(record.node);
    for (const Field& field : system_.group_of(record.node)->kind->fields)
      if (field.name == kRoleField && standing_of(field, record.a) == Standing::in_charge) leaders_.insert(record.node);
  }

  // It goes against a link that carries work. That leaves out replication, and the heartbeats of a coordinator.
  bool is_response(const Record& delivery) const {
    const GroupSpec *receiver = system_.group_of(delivery.node), *sender = system_.group_of(delivery.peer);
    return receiver != nullptr && sender != nullptr && std::ranges::any_of(receiver->links, [&](const Link& link) {
             return link.to == sender && link.type != LinkType::uses;
           });
  }

  void add(NodeId node, const Record& record) {
    const GroupSpec* group = system_.group_of(node);
    if (group == nullptr || (group->kind->leadership != nullptr && !leaders_.contains(node) && leadership_of(*group)))
      return;
    const bool is_message = record.kind == RecordKind::delivered;
    const GroupSpec* sender = is_message ? system_.group_of(record.peer) : nullptr;
    if (!seen_.emplace(group, kinds_.of(record), sender).second) return;

    const Moment moment{
        fmt::format("{}-{}", group->name, index(node) - index(group->nodes.front()) + 1),
        fuzz::rounded_up(record.time.since_start() + Duration::nanoseconds(1), Duration::microseconds(1)),
        !is_message       ? fmt::format("it recorded the event {}", info_.names->text(record.name))
        : sender == group ? fmt::format("its response reached {}", system_.group_of(record.node)->name)
                          : fmt::format("it got a response from {}", sender->name)};
    std::vector<Moment>& known = moments_[group->name];
    const auto is_same = [&](const Moment& one) { return one.node == moment.node && one.at == moment.at; };
    if (known.size() < kMomentsMax && std::ranges::none_of(known, is_same)) known.push_back(moment);
  }

  const SystemGraph& system_;
  const fuzz::EventKinds kinds_;
  const Instant from_;
  RunInfo info_;
  std::vector<bool> is_of_read_;  // by RecordId
  std::set<NodeId> leaders_;
  std::set<std::tuple<const GroupSpec*, std::uint64_t, const GroupSpec*>> seen_;  // the group, the kind and the sender
  Moments moments_;
};

}  // namespace

void to_json(nlohmann::ordered_json& json, const Moment& moment) {
  json = {moment.node, moment.at.nanoseconds(), moment.after};
}

void from_json(const nlohmann::ordered_json& json, Moment& moment) {
  moment = {json.at(0).get<std::string>(), Duration::nanoseconds(json.at(1).get<std::int64_t>()),
            json.at(2).get<std::string>()};
}

tl::expected<Moments, std::string> find_moments(const Scenario& scenario, std::uint64_t seed, Duration from) {
  ORRERY_CHECK(from < scenario.run_for, "a run that goes on after the first possible moment");
  MomentWatch watch(scenario, from);
  RunRequest request;
  request.seed = seed;
  request.measures = false;
  request.sinks = {&watch};
  request.before_run = [&](World& world, FaultInjector&) {
    world.set_tap([&](const Record& record) { watch.on_record(record); });
  };
  return run_scenario(scenario, request).map([&](const RunResult&) { return watch.moments(); });
}

}  // namespace orrery::weak_points
