#include "engine/bulk.h"

#include <algorithm>
#include <cmath>
#include <simgrid/kernel/resource/Model.hpp>
#include <simgrid/s4u.hpp>
#include <utility>

#include "base/core/check.h"

namespace orrery {
namespace {

namespace s4u = simgrid::s4u;

Bulk* current_bulk = nullptr;  // SimGrid's signals cannot be disconnected: they look here

// SimGrid counts whole bytes, up to what a double holds exactly.
std::uint64_t whole_bytes(double bytes) {
  ORRERY_CHECK(bytes >= 0 && bytes <= 9007199254740992.0, "an amount of bytes from 0 to 2^53");
  return static_cast<std::uint64_t>(std::llround(bytes));
}

// The activity carries its id in its user data, so that no address is ever compared.
void* as_data(ActivityId id) { return reinterpret_cast<void*>(static_cast<std::uintptr_t>(id)); }
ActivityId as_id(const void* data) { return ActivityId{reinterpret_cast<std::uintptr_t>(data)}; }

}  // namespace

Bulk::Bulk(const std::vector<s4u::Host*>& hosts) : hosts_(hosts) {
  ORRERY_CHECK(current_bulk == nullptr, "one set of bulk activities per process");
  current_bulk = this;
  static bool listening = false;
  if (std::exchange(listening, true)) return;
  const auto on_completion = [](const s4u::Activity& activity) {
    if (current_bulk != nullptr)
      current_bulk->end(as_id(activity.get_data<void>()), activity.get_state() == s4u::Activity::State::FINISHED);
  };
  // One signal for all three in SimGrid 3, which then tells each end three times: end() heeds the first.
  s4u::Comm::on_completion_cb(on_completion);
  s4u::Exec::on_completion_cb(on_completion);
  s4u::Io::on_completion_cb(on_completion);
}

Bulk::~Bulk() { current_bulk = nullptr; }

// A Comm to or from a host that is off would abort the process, one over a link that is off would never end.
void Bulk::transfer(ActivityId id, HostIndex from, HostIndex to, double bytes, bool route_is_on) {
  if (!host(from).is_on() || !host(to).is_on() || !route_is_on) return end_at_once(id, false);
  s4u::CommPtr comm = s4u::Comm::sendto_init(&host(from), &host(to));
  comm->set_payload_size(whole_bytes(bytes));
  begin(id, {comm, from, to});
  // A Comm neither tells its rate nor takes a new bound. Its action does, and is the latest of the network model.
  for (simgrid::kernel::resource::Model* model : s4u::Engine::get_instance()->get_all_models()) {
    auto& started = *model->get_started_action_set();
    if (!started.empty() && started.back().get_activity() == comm->get_impl()) live_.at(id).flow = &started.back();
  }
  ORRERY_CHECK(live_.at(id).flow != nullptr, "a transfer to have an action once it has started");
}

void Bulk::limit(ActivityId id, double bytes_per_second) {
  if (const auto found = live_.find(id); found != live_.end()) found->second.flow->set_bound(bytes_per_second);
}

void Bulk::report_rates(PlatformListener& listener) {
  for (auto& [id, live] : live_) {
    const double rate = live.flow == nullptr ? 0 : live.flow->get_rate();
    if (std::exchange(live.rate, rate) != rate) listener.on_transfer_rate(id, rate);
  }
}

void Bulk::compute(ActivityId id, HostIndex on, double flop) {
  ORRERY_CHECK(std::isfinite(flop) && flop >= 0, "an amount of flop of 0 or more");
  if (!host(on).is_on()) return end_at_once(id, false);
  if (flop == 0) return end_at_once(id, true);
  s4u::ExecPtr exec = s4u::Exec::init();
  exec->set_flops_amount(flop)->set_host(&host(on));
  begin(id, {exec, on, on});
}

void Bulk::access_disk(ActivityId id, HostIndex on, double bytes, bool write) {
  if (!host(on).is_on()) return end_at_once(id, false);
  const std::uint64_t size = whole_bytes(bytes);
  const std::vector<s4u::Disk*> disks = host(on).get_disks();
  if (disks.empty() || size == 0) return end_at_once(id, true);
  begin(id, {disks.front()->io_init(size, write ? s4u::Io::OpType::WRITE : s4u::Io::OpType::READ), on, on});
}

void Bulk::begin(ActivityId id, Live live) {
  live.activity->set_data(as_data(id));
  s4u::Activity& activity = *live.activity;
  live_.emplace(id, std::move(live));
  activity.start();
}

void Bulk::cancel(ActivityId id) {
  const auto found = live_.find(id);
  if (found == live_.end()) return;
  found->second.activity->cancel();
  end(id, false);
}

void Bulk::cancel_on(HostIndex host) {
  std::vector<ActivityId> concerned;
  for (const auto& [id, live] : live_)
    if (live.host == host || live.peer == host) concerned.push_back(id);
  for (const ActivityId id : concerned) cancel(id);
}

void Bulk::cancel_all() {
  while (!live_.empty()) cancel(live_.begin()->first);
}

// SimGrid tells some ends twice (a cancel, then the failure that it causes): only the first finds the activity.
void Bulk::end(ActivityId id, bool done) {
  const auto found = live_.find(id);
  if (found == live_.end()) return;
  // The last pointer must not go while SimGrid is in the activity's callback.
  over_.push_back(std::move(found->second.activity));
  live_.erase(found);
  completions_.push_back({id, done});
}

// SimGrid ends what ends together in the order of its models.
std::vector<Bulk::Completion> Bulk::take_completions() {
  std::vector<Completion> taken = std::exchange(completions_, {});
  std::sort(taken.begin(), taken.end(),
            [](const Completion& a, const Completion& b) { return a.activity < b.activity; });
  return taken;
}

}  // namespace orrery
