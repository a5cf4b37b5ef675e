#include "bench/peers.h"

#include <array>
#include <cmath>
#include <deque>
#include <random>

#include <ns3/simulator.h>

#include "base/core/check.h"
#include "bench/side_by_side.h"
#include "run/run.h"
#include "scenario/loader.h"
#include "support/locations.h"

namespace orrery::bench {

namespace {

using ns3::Seconds;
using ns3::Simulator;

constexpr double kQueueSeconds = 2e6, kArrivalRate = 0.9;
constexpr double kHeartbeatSeconds = 600, kHeartbeatInterval = 0.002;
constexpr int kFollowers = 4;
constexpr double kNetworkDelay = 1e-4;

class Ns3Queue {
 public:
  void arrive() {
    Simulator::Schedule(Seconds(std::exponential_distribution(kArrivalRate)(random_)), &Ns3Queue::arrive, this);
    const Request request{Simulator::Now(), Simulator::Schedule(ns3::Hours(24), &Ns3Queue::time_out, this)};
    Simulator::Schedule(Seconds(kNetworkDelay), &Ns3Queue::receive, this, request);
  }
  double completed() const { return completed_; }
  double mean_latency() const { return latency_ / completed_; }

 private:
  struct Request {
    ns3::Time sent;
    ns3::EventId timeout;
  };

  void receive(const Request& request) {
    queue_.push_back(request);
    if (queue_.size() == 1) serve();
  }
  void serve() { Simulator::Schedule(Seconds(std::exponential_distribution(1.0)(random_)), &Ns3Queue::reply, this); }
  void reply() {
    Simulator::Schedule(Seconds(kNetworkDelay), &Ns3Queue::complete, this, queue_.front());
    queue_.pop_front();
    if (!queue_.empty()) serve();
  }
  // Remove, unlike Cancel, takes the event out of the scheduler, which is faster here.
  void complete(const Request& request) {
    Simulator::Remove(request.timeout);
    latency_ += (Simulator::Now() - request.sent).GetSeconds();
    ++completed_;
  }
  void time_out() { latency_ = NAN; }

  std::mt19937_64 random_;
  std::deque<Request> queue_;
  double completed_ = 0, latency_ = 0;
};

class Ns3Heartbeats {
 public:
  void beat() {
    for (int follower = 0; follower < kFollowers; ++follower)
      Simulator::Schedule(Seconds(kNetworkDelay), &Ns3Heartbeats::follow, this, follower);
    Simulator::Schedule(Seconds(kHeartbeatInterval), &Ns3Heartbeats::beat, this);
  }
  double delivered() const { return delivered_; }

 private:
  void follow(int follower) {
    ++delivered_;
    ns3::EventId& timer = election_timers_.at(static_cast<std::size_t>(follower));
    Simulator::Remove(timer);
    timer = Simulator::Schedule(Seconds(std::uniform_real_distribution(0.15, 0.3)(random_)), &Ns3Heartbeats::campaign,
                                this);
    Simulator::Schedule(Seconds(kNetworkDelay), &Ns3Heartbeats::acknowledge, this);
  }
  void acknowledge() { ++delivered_; }
  void campaign() { delivered_ = NAN; }

  std::mt19937_64 random_;
  std::array<ns3::EventId, kFollowers> election_timers_;
  double delivered_ = 0;
};

double seconds_on_ns3(double simulated) {
  Simulator::Stop(Seconds(simulated));
  return seconds_of([] { Simulator::Run(); });
}

// As `orrery run --quiet` does it: with the fingerprint, the checkers, the expectations and the ledger.
double seconds_on_orrery(const std::string& file, double simulated) {
  auto scenario = load_scenario(std::string(ORRERY_SOURCE_DIR) + "/" + file, {});
  ORRERY_CHECK(scenario.has_value(), "a scenario of the benchmarks to be valid");
  scenario->run_for = Duration::from_seconds(simulated);
  RunRequest request;
  request.detail = RunDetail::verdict;
  return seconds_of([&] {
    const auto result = run_scenario(*scenario, request);
    ORRERY_CHECK(result && verdict_of(*result) == Verdict::held, "a benchmark's run to hold");
  });
}

}  // namespace

double queue_on_ns3() {
  Ns3Queue queue;
  queue.arrive();
  const double seconds = seconds_on_ns3(kQueueSeconds);
  ORRERY_CHECK(std::fabs(queue.mean_latency() - 1 / (1 - kArrivalRate)) < 1, "the latency of queueing theory");
  return seconds / queue.completed();
}

double queue_on_orrery() {
  return seconds_on_orrery("scenarios/experiments/m-m-1.yaml", kQueueSeconds) / (kArrivalRate * kQueueSeconds);
}

double heartbeats_on_ns3() {
  Ns3Heartbeats group;
  group.beat();
  const double seconds = seconds_on_ns3(kHeartbeatSeconds);
  ORRERY_CHECK(group.delivered() > 0, "no election");
  return seconds / group.delivered();
}

double heartbeats_on_orrery() {
  constexpr double kMessages = 2 * kFollowers * kHeartbeatSeconds / kHeartbeatInterval;
  return seconds_on_orrery("tests/bench/five-nodes.yaml", kHeartbeatSeconds) / kMessages;
}

}  // namespace orrery::bench
