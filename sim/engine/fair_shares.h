// Max-min fair rates for many flows. SimGrid computes the same rates, but visits every flow whenever one begins or
// ends.
//
// Flows with the same constraints form a class and have the same rate. A class counts the bytes that each member has
// sent (virtual time), so a change of rate touches no flow. A link with few flows only caps each at an equal share,
// until that cap binds. So clients with their own uplinks and a common bottleneck are in one class.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace orrery {

// Any units of amount and time will do.
class FairShares {
 public:
  using FlowId = std::uint32_t;
  struct Hop {
    std::uint32_t link;
    double bandwidth;
  };
  struct End {
    double time;
    FlowId flow;
  };
  using RateListener = std::function<void(FlowId, double rate)>;
  // Smaller relative changes of a rate are not reported. The ends of flows are exact nevertheless.
  static constexpr double kRateTolerance = 0.002;

  bool empty() const { return flows_.empty(); }
  bool contains(FlowId flow) const { return flows_.contains(flow); }

  // After add() or remove(), call solve() before time moves on.
  void add(double now, FlowId id, const std::vector<Hop>& route, double rate_max, double amount);
  // Returns the amount that is left.
  double remove(double now, FlowId id);
  // Returns the flow that ends next, if there is any.
  std::optional<End> solve(double now, const RateListener& listener);

 private:
  struct Constraints {
    std::vector<std::uint32_t> contended_links;
    double cap = 0;
    bool is_cap_shared = false;  // other flows may leave more of the link that causes the cap
    auto operator<=>(const Constraints&) const = default;
  };
  struct Class {
    std::set<std::pair<double, FlowId>> members;  // by the value of `sent` at which each ends
    double sent = 0, rate = 0, reported_rate = 0;
    bool is_rising = false;  // in fill()
  };
  using Classes = std::map<Constraints, Class>;
  struct Flow {
    std::vector<std::uint32_t> links;
    double rate_max = 0, end = 0;
    Classes::iterator its_class;
  };
  struct Link {
    double bandwidth = 0;
    std::multiset<FlowId> flows;  // a route can cross a link twice
    bool is_contended = false;
    double equal_share() const { return bandwidth / static_cast<double>(flows.size()); }
  };

  void advance(double now);
  void classify(FlowId id, double left);
  double declassify(FlowId id);
  void reclassify(const std::set<FlowId>& ids);
  void fill();
  // Marks the links whose equal share limits a flow as contended. False if there is none.
  bool lift_shared_caps();

  std::map<FlowId, Flow> flows_;
  std::vector<Link> links_;
  Classes classes_;
  std::set<FlowId> unreported_;  // flows that have entered a class since solve()
  double now_ = 0;
};

}  // namespace orrery
