#include "study/trials/moments.h"

#include <algorithm>
#include <set>
#include <tuple>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/core/check.h"
#include "engine/world.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/metrics/leader_watch.h"
#include "run/run.h"
#include "study/fuzz/draft.h"
#include "study/fuzz/live_nemesis.h"

namespace orrery::trials {

namespace {

// Each moment costs a run.
constexpr std::size_t kMomentsMax = 8;

// It takes the names from RunInfo, and the Records from the tap.
class MomentWatch final : public Sink {
 public:
  MomentWatch(const Scenario& scenario, Duration from)
      : system_(system_of(scenario.groups.front().values)), kinds_(scenario), from_(Instant::at(from)) {
    for (const GroupSpec& group : system_.groups())
      if (const auto leadership = leadership_of(group)) leaders_.try_emplace(&group, group, *leadership);
  }

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override { info_ = info; }
  void on_batch(const RecordBatch&) override {}

  void on_record(const Record& record) {
    follow_leaders(record);
    const Source source = follow_source(record);
    if (record.time < from_ || source == Source::read) return;
    if (record.kind == RecordKind::event) {
      add(record.node, record, source);
    } else if (record.kind == RecordKind::delivered && is_response(record)) {
      add(record.node, record, source);
      add(record.as<records::Delivered>().sender, record, source);
    }
  }

  Moments moments() const {
    Moments all;
    for (const auto& [key, moments] : found_) {
      std::vector<Moment>& kept = all[key.second];
      for (const Moment& moment : moments) {
        const auto is_same = [&](const Moment& one) { return one.node == moment.node && one.at == moment.at; };
        if (kept.size() < kMomentsMax && std::ranges::none_of(kept, is_same)) kept.push_back(moment);
      }
    }
    return all;
  }

 private:
  // What a Record goes back to, in the order of preference. A read commits nothing. A job or a poll is `other`.
  enum class Source : std::uint8_t { write, other, read };

  Source follow_source(const Record& record) {
    const auto id = static_cast<std::size_t>(record.id), cause = static_cast<std::size_t>(record.cause);
    sources_.resize(id + 1, Source::other);
    // A request has the same cause as its operation.
    if (record.kind == RecordKind::invoked && record.time >= from_)
      sources_[cause] = is_query(record.name) ? Source::read : Source::write;
    return sources_[id] = sources_[cause];
  }

  void follow_leaders(const Record& record) {
    const auto watch = leaders_.find(system_.group_of(record.node));
    if (watch != leaders_.end() && watch->second.reads(record.kind, record.name)) watch->second.take(record);
  }

  bool is_follower(NodeId node) const {
    const auto watch = leaders_.find(system_.group_of(node));
    return watch != leaders_.end() && std::ranges::count(watch->second.working_leaders(), node) == 0;
  }

  // It goes against a link that carries work. That leaves out replication, and the heartbeats of a coordinator.
  bool is_response(const Record& delivery) const {
    const GroupSpec* receiver = system_.group_of(delivery.node);
    const GroupSpec* sender = system_.group_of(delivery.as<records::Delivered>().sender);
    return receiver != nullptr && sender != nullptr && std::ranges::any_of(receiver->links, [&](const Link& link) {
             return link.to == sender && !is_for_coordination(link);
           });
  }

  void add(NodeId node, const Record& record, Source source) {
    const GroupSpec* group = system_.group_of(node);
    if (group == nullptr || is_follower(node)) return;
    const bool is_message = record.kind == RecordKind::delivered;
    const GroupSpec* sender = is_message ? system_.group_of(record.as<records::Delivered>().sender) : nullptr;
    if (!seen_.emplace(group, source, kinds_.of(record), sender).second) return;

    found_[{source, group->name}].push_back(
        {fmt::format("{}-{}", group->name, index(node) - index(group->nodes.front()) + 1),
         fuzz::rounded_up(record.time.since_start() + Duration::nanoseconds(1), Duration::microseconds(1)),
         !is_message       ? fmt::format("recorded the event {}", info_.names->text(record.name))
         : sender == group ? fmt::format("responded to {}", system_.group_of(record.node)->name)
                           : fmt::format("got a response from {}", sender->name)});
  }

  const SystemGraph& system_;
  const fuzz::EventKinds kinds_;
  const Instant from_;
  RunInfo info_;
  std::vector<Source> sources_;  // by RecordId
  std::map<const GroupSpec*, LeaderWatch> leaders_;
  std::set<std::tuple<const GroupSpec*, Source, std::uint64_t, const GroupSpec*>> seen_;  // the last is the sender
  std::map<std::pair<Source, std::string>, std::vector<Moment>> found_;                   // by source and group
};

}  // namespace

void to_json(nlohmann::ordered_json& json, const Moment& moment) {
  json = {moment.node, moment.at.nanoseconds(), moment.after};
}

void from_json(const nlohmann::ordered_json& json, Moment& moment) {
  moment = {json.at(0).get<std::string>(), Duration::nanoseconds(json.at(1).get<std::int64_t>()),
            json.at(2).get<std::string>()};
}

bool is_for_coordination(const Link& link) {
  return link.type == LinkType::uses || (link.type == LinkType::calls && routing_of(*link.from) == Routing::internal);
}

Question moments_question(Duration from) {
  const auto answer = [from](const Scenario& scenario, RunRequest request) {
    ORRERY_CHECK(from < scenario.run_for, "a run that goes on after the first possible moment");
    MomentWatch watch(scenario, from);
    request.measures = false;
    request.sinks = {&watch};
    request.before_run = [&](World& world, FaultInjector&) {
      world.set_tap([&](const Record& record) { watch.on_record(record); });
    };
    return run_scenario(scenario, request).map([&](const RunResult&) {
      return nlohmann::ordered_json(watch.moments());
    });
  };
  return {fmt::format("moments from {}", from.nanoseconds()), answer};
}

}  // namespace orrery::trials
