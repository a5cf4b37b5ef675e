#include "parts/sharding/cassandra/replication.h"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/text/words.h"

namespace orrery::cassandra {

namespace {

constexpr std::int64_t kFactorMax = 1000;

std::int64_t majority_of(std::int64_t replicas) { return replicas / 2 + 1; }

std::int64_t sum_of(const Demand& demand) {
  std::int64_t sum = 0;
  for (const Need& need : demand) sum += need.count;
  return sum;
}

}  // namespace

tl::expected<Replication, std::string> Replication::read(const ParameterValues& values) {
  Replication out;
  out.reads_ = values.integer("reads");
  out.writes_ = values.integer("writes");
  if (values.word("replication") == "none") {
    out.total_ = values.integer("replication_factor");
    return out;
  }
  const auto malformed = [](std::string_view found) {
    return tl::unexpected(fmt::format(
        "replication: expected regions with 1 to {} replicas each, such as [us-east=3, eu-west=3], found {}",
        kFactorMax, in_quotes(found)));
  };
  for (const std::string_view entry : words(values.word("replication"))) {
    const std::size_t equals = entry.find('=');
    if (equals == 0 || equals == std::string_view::npos) return malformed(entry);
    const auto factor = read_integer(entry.substr(equals + 1));
    if (!factor || *factor < 1 || *factor > kFactorMax) return malformed(entry);
    const std::string name(entry.substr(0, equals));
    if (std::ranges::count(out.names_, name) > 0)
      return tl::unexpected(fmt::format("replication: region {} is listed twice", in_quotes(name)));
    out.names_.push_back(name);
    out.factors_.push_back(*factor);
    out.total_ += *factor;
  }
  if (out.names_.empty()) return malformed("");
  return out;
}

std::string Replication::misfit(std::span<const std::string_view> zones) const {
  if (names_.empty()) return {};
  const std::set<std::string_view> known(zones.begin(), zones.end());
  if (known.contains("")) return "replication: the zones of a platform file cannot be named: use replication_factor";
  for (std::size_t i = 0; i < names_.size(); ++i) {
    const std::int64_t nodes = std::ranges::count(zones, names_[i]);
    if (nodes == 0)
      return fmt::format("replication: the group has no node in {}; its nodes are in: {}", in_quotes(names_[i]),
                         fmt::join(known, ", "));
    if (nodes < factors_[i])
      return fmt::format("replication: {} replicas in '{}' need as many nodes there, but the group has {}", factors_[i],
                         names_[i], nodes);
  }
  return {};
}

void Replication::locate(NodeId first, std::span<const std::string_view> zones) {
  first_ = first;
  std::vector<std::string_view> known(names_.begin(), names_.end());
  datacenters_.reserve(zones.size());
  for (const std::string_view zone : zones) {
    const auto found = std::ranges::find(known, zone);
    datacenters_.push_back(static_cast<Datacenter>(found - known.begin()));
    if (found == known.end()) known.push_back(zone);
  }
}

std::int64_t Replication::factor_in(Datacenter datacenter) const {
  if (names_.empty() || datacenter == kAnywhere) return total_;
  return datacenter < std::ssize(factors_) ? factors_[static_cast<std::size_t>(datacenter)] : 0;
}

Need Replication::share_of(NodeId node) const {
  const Datacenter datacenter = names_.empty() ? kAnywhere : datacenter_of(node);
  return {datacenter, factor_in(datacenter)};
}

std::vector<NodeId> Replication::replicas(const TokenRing& ring, std::uint64_t hash) const {
  std::vector<NodeId> replicas;
  ring.walk(hash, [&](NodeId node) {
    const Need share = share_of(node);
    const auto placed = std::ranges::count_if(replicas, [&](NodeId other) { return counts(share, other); });
    if (placed < share.count && std::ranges::count(replicas, node) == 0) replicas.push_back(node);
    return std::ssize(replicas) < total_;
  });
  return replicas;
}

Demand Replication::demand(Consistency level, bool is_write, Datacenter local) const {
  switch (level) {
    case Consistency::unset: return {{kAnywhere, is_write ? writes_ : reads_}};
    case Consistency::any: return {};
    case Consistency::one: return {{kAnywhere, 1}};
    case Consistency::two: return {{kAnywhere, 2}};
    case Consistency::three: return {{kAnywhere, 3}};
    case Consistency::all: return {{kAnywhere, total_}};
    case Consistency::local_one: return {{local, 1}};
    case Consistency::local_quorum: return {{local, majority_of(factor_in(local))}};
    case Consistency::quorum:
    case Consistency::each_quorum: break;
  }
  if (level == Consistency::quorum || names_.empty()) return {{kAnywhere, majority_of(total_)}};
  Demand each;
  each.reserve(factors_.size());
  for (Datacenter at = 0; at < std::ssize(factors_); ++at) each.push_back({at, majority_of(factor_in(at))});
  return each;
}

bool Replication::is_met(const Demand& demand, std::span<const NodeId> nodes) const {
  return std::ranges::all_of(demand, [&](const Need& need) {
    return std::ranges::count_if(nodes, [&](NodeId node) { return counts(need, node); }) >= need.count;
  });
}

bool Replication::overlap(const Demand& a, const Demand& b) const {
  for (const Need& x : a)
    for (const Need& y : b)
      if (x.datacenter == y.datacenter && x.count + y.count > factor_in(x.datacenter)) return true;
  return sum_of(a) + sum_of(b) > total_;
}

}  // namespace orrery::cassandra
