// The rules of WorkerPool, and a comparison with a naive model on random arrivals.
#include "parts/server/worker_pool.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "parts/server/service.h"
#include "parts/services/component_fixture.h"

namespace orrery::test::worker_pool_rules {

using namespace literals;
using Job = WorkerPool::Job;
using Jobs = std::vector<Job>;

constexpr NodeId kProxy{1}, kUser{2};

// Drives the pool as its owners do.
struct PoolFixture : ComponentFixture {
  explicit PoolFixture(SettingTexts settings) : pool(ParameterValues(Service::parameters, settings)) {}

  // False if the job is rejected. Without a time, it takes the pool's `service_time`.
  bool arrive(Job job, Instant deadline = Instant::max(), std::optional<Duration> time = {}) {
    if (pool.rejects(ctx, kProxy, {.from = {}, .origin = {kUser, job}})) return false;
    times[job] = time;
    pool.push(ctx, job, {}, deadline);
    start_jobs();
    return true;
  }
  void start_jobs() {
    while (const auto job = pool.next(ctx, [&](const WorkerPool::Dropped& one) { dropped.push_back(one); })) {
      started.push_back(*job);
      const std::optional<Duration> time = times[*job];
      time ? pool.start(ctx, *job, *time) : pool.start(ctx, *job);
    }
  }
  Job finish_next() {
    const std::optional<Job> job = pool.on_timer(ctx, expire_timer());
    REQUIRE(job.has_value());
    pool.release();
    start_jobs();
    return job.value_or(0);
  }
  Jobs finish_all() {
    Jobs finished;
    while (!ctx.timers.empty()) finished.push_back(finish_next());
    return finished;
  }

  WorkerPool pool;
  std::map<Job, std::optional<Duration>> times;
  Jobs started;
  std::vector<WorkerPool::Dropped> dropped;
};

TEST_CASE("a queued probe takes a place in the queue, but no worker, and does not count as waiting") {
  PoolFixture node({{"queue.limit", "1"}});
  node.arrive(1);
  CHECK_FALSE(node.pool.on_probe(node.ctx, envelope_of(kProxy, HealthProbe{6})));
  CHECK(node.pool.on_probe(node.ctx, envelope_of(kProxy, HealthProbe{7, true})));
  CHECK(node.take_sent<HealthReport>().empty());
  CHECK(node.pool.waiting() == 0);
  CHECK_FALSE(node.arrive(2));
  node.pool.on_probe(node.ctx, envelope_of(kProxy, HealthProbe{8, true}));
  CHECK_FALSE(node.take_one<HealthReport>().message.is_well);
  node.finish_next();
  const HealthReport report = node.take_one<HealthReport>().message;
  CHECK(report.number == 7);
  CHECK(report.is_well);
  CHECK(node.pool.is_idle());
}

TEST_CASE("a pool that drops expired requests fails an expired probe") {
  PoolFixture node({{"queue.drop_expired", "true"}});
  node.arrive(1);
  node.pool.on_probe(node.ctx, envelope_of(kProxy, HealthProbe{7, true, {}, Duration::milliseconds(1)}));
  node.finish_next();
  CHECK_FALSE(node.take_one<HealthReport>().message.is_well);
  CHECK(node.dropped.empty());
}

TEST_CASE("a pool runs as many jobs as it has workers, and starts the others in order of arrival") {
  PoolFixture node({{"workers", "2"}, {"service_time", "10ms"}});
  CHECK(node.pool.is_idle());
  for (const Job job : Jobs{1, 2, 3, 4, 5}) node.arrive(job);
  CHECK(node.started == Jobs{1, 2});
  node.pool.expose(node.ctx);
  CHECK(node.ctx.fields.at(service::kBusyWorkers.id()) == 2);
  CHECK(node.ctx.fields.at(service::kQueueLength.id()) == 3);
  CHECK(node.finish_all() == Jobs{1, 2, 3, 4, 5});
  CHECK(node.run.now == Instant::at(30_ms));
  CHECK(node.pool.is_idle());
}

TEST_CASE("a lifo pool starts the newest waiting job") {
  PoolFixture node({{"queue.discipline", "lifo"}});
  for (const Job job : Jobs{1, 2, 3, 4}) node.arrive(job);
  CHECK(node.finish_all() == Jobs{1, 4, 3, 2});
}

TEST_CASE("a pool rejects a job only if all workers are busy and the queue is full") {
  PoolFixture node({{"workers", "2"}, {"queue.limit", "1"}});
  for (const Job job : Jobs{1, 2, 3}) CHECK(node.arrive(job));
  CHECK(node.events(service::kQueueFull).empty());
  CHECK_FALSE(node.arrive(4));
  const std::vector<Record> full = node.events(service::kQueueFull);
  REQUIRE(full.size() == 1);
  CHECK(full[0].peer == kProxy);
  CHECK(full[0].a == 4);
  CHECK(full[0].b == 1);
  CHECK(full[0].c == index(kUser));
  node.finish_next();
  CHECK(node.arrive(5));
}

TEST_CASE("a pool without room to queue accepts a job for a free worker") {
  PoolFixture node({{"queue.limit", "0"}});
  CHECK(node.arrive(1));
  CHECK_FALSE(node.arrive(2));
}

TEST_CASE("a pool drops a job whose deadline has come when its turn comes, if it is set to") {
  const bool drops = GENERATE(false, true);
  PoolFixture node({{"service_time", "10ms"}, {"queue.drop_expired", drops ? "true" : "false"}});
  node.arrive(1);
  node.run.now += 3_ms;
  node.arrive(2, Instant::at(10_ms));
  node.arrive(3, Instant::at(10_ms + Duration::nanoseconds(1)));
  CHECK(node.finish_all() == (drops ? Jobs{1, 3} : Jobs{1, 2, 3}));
  REQUIRE(node.dropped.size() == (drops ? 1 : 0));
  for (const WorkerPool::Dropped& dropped : node.dropped) {
    CHECK(dropped.job == 2);
    CHECK(dropped.event == service::kRequestExpired.name);
    CHECK(dropped.status == AnswerStatus::expired);
    CHECK(dropped.waited == 7_ms);
  }
}

TEST_CASE("a request's deadline is its remaining time on the server's clock") {
  ComponentFixture node;
  node.run.now = Instant::at(1_s);
  CHECK(limit_after(node.ctx.clock(), 50_ms) == Instant::at(1050_ms));
  CHECK(limit_after(node.ctx.clock(), ServiceCall{}.left) == Instant::max());
}

TEST_CASE("a CoDel pool rejects a job after one interval of long waits, and starts the next in its place") {
  PoolFixture node(
      {{"service_time", "10ms"}, {"queue.discipline", "codel"}, {"queue.target", "5ms"}, {"queue.interval", "20ms"}});
  for (const Job job : Jobs{1, 2, 3, 4, 5, 6}) node.arrive(job);
  // The wait is first above the target at 10 ms, so the job whose turn comes at 30 ms is dropped.
  CHECK(node.finish_all() == Jobs{1, 2, 3, 5, 6});
  REQUIRE(node.dropped.size() == 1);
  CHECK(node.dropped[0].job == 4);
  CHECK(node.dropped[0].event == service::kCodelDropped.name);
  CHECK(node.dropped[0].status == AnswerStatus::rejected);
  CHECK(node.dropped[0].waited == 30_ms);
}

TEST_CASE("a pool's worker stays occupied after the service time, until it is released") {
  PoolFixture node({});
  node.arrive(1);
  node.arrive(2);
  const TimerId timer = node.expire_timer();
  CHECK(node.pool.on_timer(node.ctx, timer) == Job{1});
  CHECK_FALSE(node.pool.on_timer(node.ctx, timer).has_value());
  CHECK_FALSE(node.pool.next(node.ctx).has_value());
  node.pool.release();
  CHECK_FALSE(node.pool.is_idle());
  CHECK(node.pool.next(node.ctx) == Job{2});
}

TEST_CASE("a pool's held worker takes no job") {
  PoolFixture node({});
  node.pool.hold();
  CHECK_FALSE(node.pool.is_idle());
  node.arrive(1);
  CHECK(node.started.empty());
  node.pool.release();
  node.start_jobs();
  CHECK(node.started == Jobs{1});
}

TEST_CASE("a pool ignores its owner's timers") {
  PoolFixture node({});
  node.arrive(1);
  CHECK_FALSE(node.pool.on_timer(node.ctx, node.ctx.set_timer(service::kServed, 1_ms)).has_value());
  CHECK(node.pool.busy() == 1);
}

TEST_CASE("a pool can skip jobs that may not start yet, which keep their place") {
  PoolFixture node({});
  for (const Job job : Jobs{1, 2, 3, 4}) node.pool.push(node.ctx, job);
  CHECK_FALSE(node.pool.next_if(node.ctx, [](Job) { return false; }).has_value());
  CHECK(node.pool.next_if(node.ctx, [](Job job) { return job % 2 == 0; }) == Job{2});
  node.start_jobs();
  CHECK(node.finish_all() == Jobs{1, 3, 4});
}

TEST_CASE("the slow fault stretches the jobs that a pool starts while it lasts") {
  PoolFixture node({{"workers", "3"}, {"service_time", "10ms"}});
  node.arrive(1);
  node.ctx.slowness = 2.5;
  CHECK(node.pool.draw_time(node.ctx) == 10_ms);
  node.arrive(2);
  node.arrive(3, Instant::max(), 2_ms);
  for (const Duration end : {5_ms, 10_ms, 25_ms}) {
    node.finish_next();
    CHECK(node.run.now == Instant::at(end));
  }
}

TEST_CASE("a pool whose kind declares only service_time has one worker and keeps every job") {
  PoolFixture node({});
  node.pool = WorkerPool(ParameterValues(Parameters{*Service::parameters.find("service_time")}), "applied");
  for (const Job job : Jobs{1, 2, 3}) CHECK(node.arrive(job, Instant::start()));
  REQUIRE(node.ctx.timers.size() == 1);
  CHECK(node.ctx.timers[0].what == Name("applied"));
  CHECK(node.finish_all() == Jobs{1, 2, 3});
}

// Times are whole milliseconds, so that many events coincide.
struct Arrival {
  std::int64_t time, work, deadline;
};
struct Workload {
  std::size_t workers, limit;
  bool is_lifo, drops_expired;
  std::vector<Arrival> arrivals = {};  // by job, in order of time
};
using Fates = std::map<Job, std::string>;

Workload random_workload(std::uint64_t seed) {
  RandomStream random(seed, "test", "workload");
  Workload load{1 + random.below(4), random.below(8), random.chance(0.5), random.chance(0.5)};
  const std::int64_t gap_max = random.between(1, 8);
  for (std::int64_t time = 0; load.arrivals.size() < 60; time += random.between(0, gap_max))
    load.arrivals.push_back({time, random.between(1, 12), time + random.between(0, 20)});
  return load;
}

// Steps through every millisecond and counts each worker's remaining work down. Completions precede arrivals.
Fates naive_fates(const Workload& load) {
  Fates fates;
  std::vector<std::int64_t> work_left(load.workers, 0);
  Jobs queue;
  Job arriving = 0;
  for (std::int64_t now = 0; fates.size() < load.arrivals.size(); ++now) {
    const auto assign = [&] {
      for (std::int64_t& left : work_left)
        while (left == 0 && !queue.empty()) {
          const Job job = load.is_lifo ? queue.back() : queue.front();
          std::erase(queue, job);
          const Arrival& arrival = load.arrivals[job];
          const bool is_expired = load.drops_expired && arrival.deadline <= now;
          if (!is_expired) left = arrival.work;
          fates[job] = is_expired ? fmt::format("expired after {}", now - arrival.time)
                                  : fmt::format("done at {}", now + arrival.work);
        }
    };
    for (std::int64_t& left : work_left) left = std::max<std::int64_t>(left - 1, 0);
    assign();
    for (; arriving < load.arrivals.size() && load.arrivals[arriving].time == now; ++arriving) {
      const auto free = static_cast<std::size_t>(std::ranges::count(work_left, 0));
      if (queue.size() < load.limit + free)
        queue.push_back(arriving);
      else
        fates[arriving] = "rejected";
      assign();
    }
  }
  return fates;
}

Fates pool_fates(const Workload& load) {
  PoolFixture node({{"workers", std::to_string(load.workers)},
                    {"queue.limit", std::to_string(load.limit)},
                    {"queue.discipline", load.is_lifo ? "lifo" : "fifo"},
                    {"queue.drop_expired", load.drops_expired ? "true" : "false"}});
  const auto at = [](std::int64_t time) { return Instant::at(Duration::milliseconds(time)); };
  const auto milliseconds = [](Duration time) { return time.nanoseconds() / 1'000'000; };
  Fates fates;
  const auto finish_until = [&](Instant time) {
    while (std::ranges::any_of(node.ctx.timers, [&](const auto& timer) { return timer.due <= time; })) {
      const Job job = node.finish_next();
      fates[job] += fmt::format("done at {}", milliseconds(node.run.now.since_start()));
    }
  };
  for (Job job = 0; job < load.arrivals.size(); ++job) {
    const Arrival& arrival = load.arrivals[job];
    finish_until(at(arrival.time));
    node.run.now = at(arrival.time);
    if (!node.arrive(job, at(arrival.deadline), Duration::milliseconds(arrival.work))) fates[job] += "rejected";
  }
  finish_until(Instant::max());
  for (const WorkerPool::Dropped& dropped : node.dropped)
    fates[dropped.job] += fmt::format("expired after {}", milliseconds(dropped.waited));
  CHECK(node.pool.is_idle());
  return fates;
}

TEST_CASE("a pool gives each of many random jobs the same fate as a naive model") {
  std::map<std::string, int> counts;
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    const Workload load = random_workload(seed);
    const Fates actual = pool_fates(load), expected = naive_fates(load);
    REQUIRE(actual.size() == expected.size());
    for (const auto& [job, fate] : expected) {
      if (actual.at(job) != fate) FAIL("job " << job << ": " << actual.at(job) << ", expected " << fate);
      ++counts[fate.substr(0, fate.find(' '))];
    }
  }
  for (const char* fate : {"done", "rejected", "expired"}) CHECK(counts[fate] > 200);
}

}  // namespace orrery::test::worker_pool_rules
