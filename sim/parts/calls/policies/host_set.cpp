#include "parts/calls/policies/host_set.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "parts/calls/policies/parts.h"

namespace orrery {

namespace {

constexpr Parameter kPanicRows[] = {
    {"panic_threshold", ParameterType::percent, "50%", "",
     "Percentage of healthy hosts below which the load balancer ignores health and uses all hosts; 0% disables this "
     "panic mode (Envoy: healthy_panic_threshold)"},
};

}  // namespace

constinit const PolicyRows panic_rows = kPanicRows;

HostSet::HostSet(double panic_threshold) : panic_billionths_(billionths(panic_threshold)) {
  ORRERY_CHECK(panic_threshold >= 0 && panic_threshold <= 1, "a panic threshold of 0 to 1");
}

HostSet::HostSet(double panic_threshold, std::string_view group, std::size_t count, std::vector<std::int64_t> weights)
    : HostSet(panic_threshold) {
  group_ = group;
  group_size_ = count;
  for (const std::int64_t weight : weights) use_weight(weight);
  weights_ = std::move(weights);
}

HostId HostSet::add(std::string name, std::int64_t weight) {
  use_weight(weight);
  const auto host = static_cast<HostId>(count());
  added_.push_back({std::move(name), weight});
  refresh();
  return host;
}

void HostSet::remove(HostId host) {
  ejected_.erase(host);
  failed_check_.erase(host);
  removed_.insert(host);
  unhealthy_.insert(host);
  refresh();
}

void HostSet::on_call_begin(HostId host) {
  if (std::int64_t* const active = active_.find(index(host)))
    ++*active;
  else
    active_.set(index(host), 1);
}

void HostSet::on_call_end(HostId host) {
  std::int64_t* const active = active_.find(index(host));
  ORRERY_CHECK(active != nullptr, "a call that ends to be under way");
  if (--*active == 0) active_.take(index(host));
}

std::int64_t HostSet::active(HostId host) const {
  const std::int64_t* const active = active_.find(index(host));
  return active == nullptr ? 0 : std::max<std::int64_t>(0, *active - (unconnected_ ? unconnected_(host) : 0));
}

std::int64_t HostSet::assigned(HostId host) const {
  const std::int64_t* const calls = active_.find(index(host));
  return calls == nullptr ? 0 : *calls;
}

std::vector<HostId> HostSet::eligible_except(std::span<const HostId> hosts) const {
  const HostIds omitted(hosts.begin(), hosts.end());
  std::vector<HostId> rest;
  for (const HostId host : eligible())
    if (!omitted.contains(host)) rest.push_back(host);
  return rest;
}

HostHealth HostSet::health(HostId host) const {
  if (failed_check_.contains(host)) return HostHealth::failed_health_check;
  return is_ejected(host) ? HostHealth::ejected : HostHealth::healthy;
}

std::string HostSet::name(HostId host) const {
  const std::size_t place = index(host);
  return place < group_size_ ? fmt::format("{}-{}", group_, place + 1) : added_.at(place - group_size_).name;
}

std::int64_t HostSet::weight(HostId host) const {
  if (const auto set = weights_set_.find(host); set != weights_set_.end()) return set->second;
  const std::size_t place = index(host);
  if (place >= group_size_) return added_[place - group_size_].weight;
  return weights_.empty() ? 1 : weights_[std::min(place, weights_.size() - 1)];
}

void HostSet::set_weight(HostId host, std::int64_t weight) {
  use_weight(weight);
  if (std::exchange(weights_set_[host], weight) != weight) refresh();
}

std::int64_t HostSet::effective_weight(HostId host) const {
  const auto scale = weight_scales_.find(host);
  return weight(host) * (scale == weight_scales_.end() ? kFullWeightScale : scale->second);
}

void HostSet::set_weight_scale(HostId host, std::int64_t scale) {
  ORRERY_CHECK(scale >= 1 && scale <= kFullWeightScale, "a scale of 1 to 16");
  if (std::exchange(weight_scales_[host], scale) != scale) refresh();
}

void HostSet::set_standby(HostIds hosts) {
  if (hosts == standby_) return;
  standby_ = std::move(hosts);
  refresh();
}

void HostSet::use_weight(std::int64_t weight) {
  ORRERY_CHECK(weight >= 1 && weight <= kWeightMax, "a weight of 1 to 1000");
  is_unweighted_ = is_unweighted_ && weight == 1;
}

void HostSet::set_health(HostId host, HostIds& sick, bool is_sick) {
  if (!is_member(host) || sick.contains(host) == is_sick) return;
  if (is_sick)
    sick.insert(host);
  else
    sick.erase(host);
  if (health(host) == HostHealth::healthy)
    unhealthy_.erase(host);
  else
    unhealthy_.insert(host);
  refresh();
}

void HostSet::refresh() {
  const auto all = static_cast<std::int64_t>(members().size());
  mode_ = healthy_count() * kWhole < all * panic_billionths_ ? SetMode::panic : SetMode::normal;
  ++version_;
  if (standby_.empty()) return;
  unhealthy_or_standby_ = unhealthy_;
  unhealthy_or_standby_.insert(standby_.begin(), standby_.end());
}

}  // namespace orrery
