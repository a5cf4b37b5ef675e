#include "bridges/trace_import/limits/limits.h"

#include <algorithm>
#include <functional>
#include <random>

#include <catch2/catch.hpp>
#include "bridges/trace_import/limits/backoff.h"
#include "bridges/trace_import/limits/bursts.h"
#include "bridges/trace_import/limits/statistics.h"

namespace orrery::trace_import::limits_test {
namespace {

constexpr TextId kFront = 1, kBack = 2, kStore = 3;

// The times of these tests are in milliseconds.
Interval between(double start, double end) { return {std::llround(start * 1e6), std::llround(end * 1e6)}; }

RecordedCall call_to(TextId service, double start, double end, Status status = Status::ok) {
  RecordedCall call;
  call.service = service;
  call.status = status;
  call.at_caller = between(start, end);
  call.at_callee = between(start + 0.01, end - 0.01);
  call.has_caller_span = call.has_callee_span = true;
  return call;
}

RecordedCall unanswered(double start, double end, Status status) {
  RecordedCall call = call_to(kBack, start, end, status);
  call.at_callee = call.at_caller;
  call.has_callee_span = false;
  return call;
}

RecordedTrace request(double start, std::vector<RecordedCall> calls, Status status = Status::ok) {
  RecordedTrace trace = {call_to(kFront, start - 0.1, calls.back().at_caller.end / 1e6 + 5, status)};
  trace.root.children = std::move(calls);
  return trace;
}

Recording recording_of(int requests, const std::function<RecordedTrace(int)>& make) {
  Recording recording;
  recording.periods.emplace_back();
  for (int i = 0; i < requests; ++i) recording.periods[0].traces.push_back(make(i));
  return recording;
}

struct Job {
  double arrival, start, end;
};

// Each job takes 10 to 30 ms.
std::vector<Job> jobs_of(int servers, double mean_gap, int count = 400) {
  std::mt19937 random(7);
  const auto uniform = [&] { return random() / 0x1p32; };
  std::vector<double> free_at(servers);
  std::vector<Job> jobs;
  double now = 1;
  for (int i = 0; i < count; ++i) {
    now += 2 * mean_gap * uniform();
    double& server = *std::min_element(free_at.begin(), free_at.end());
    const double start = std::max(now, server) + 0.02;
    server = start + 10 + 20 * uniform();
    jobs.push_back({now, start, server});
  }
  return jobs;
}

Recording served(const std::vector<Job>& jobs, const std::function<void(RecordedCall&, const Job&)>& change = {}) {
  return recording_of(jobs.size(), [&](int i) {
    RecordedCall call = call_to(kBack, jobs[i].arrival, jobs[i].end);
    if (change) change(call, jobs[i]);
    return request(jobs[i].arrival, {call});
  });
}

std::int64_t workers_of(Recording& recording, TextId service = kBack) {
  return infer_limits(recording).of_service(service).workers.value.value_or(0);
}

CallLimits policies_of(Recording& recording) { return infer_limits(recording).of_call(kFront, kBack); }

const RecordedCall& call_of(const Recording& recording, std::size_t trace, std::size_t child = 0) {
  return recording.periods[0].traces[trace].root.children[child];
}

double worst_error(const Recording& recording, const std::vector<Job>& jobs, std::int64_t RecordedCall::* wait) {
  double worst = 0;
  for (std::size_t i = 0; i < jobs.size(); ++i)
    worst = std::max(worst, std::abs(call_of(recording, i).*wait / 1e6 - (jobs[i].start - jobs[i].arrival)));
  return worst;
}

RecordedPeriod sample_of(const std::vector<Job>& jobs) {
  const Recording all = served(jobs);
  RecordedPeriod sample;
  for (std::size_t i = 0; i < jobs.size(); i += 5) sample.traces.push_back({all.periods[0].traces[i].root, 5});
  return sample;
}

// Each request makes `steps` calls in turn, and a third of the attempts fail.
Recording loops(int steps, int attempts) {
  std::mt19937 random(3);
  return recording_of(300, [&](int i) {
    std::vector<RecordedCall> calls;
    double now = i * 1000;
    for (int step = 0; step < steps; ++step) {
      for (int attempt = 0; attempt < attempts; ++attempt) {
        now += attempt * 20;
        calls.push_back(call_to(kBack, now, now + 2, random() % 3 == 0 ? Status::error : Status::ok));
        now += 2;
        if (calls.back().status == Status::ok) break;
      }
    }
    return request(i * 1000, calls);
  });
}

// Of 100 requests, those from 30 to `last` make the special call.
Recording with_incident(int last, Status outcome, const std::function<RecordedCall(double)>& special) {
  return recording_of(100, [&](int i) {
    const double now = i * 2000;
    return i >= 30 && i <= last ? request(now, {special(now)}, outcome) : request(now, {call_to(kBack, now, now + 20)});
  });
}

}  // namespace

TEST_CASE("limits: a queue gives the workers and each wait, wherever the wait lies") {
  for (const int servers : {1, 3, 8}) {
    for (const double utilisation : {0.95, 1.5}) {
      CAPTURE(servers, utilisation);
      const std::vector<Job> jobs = jobs_of(servers, 20 / utilisation / servers);
      Recording inside = served(jobs);
      CHECK(workers_of(inside) == servers);
      CHECK(worst_error(inside, jobs, &RecordedCall::queued) < 0.5);
      CHECK(workers_of(inside, kFront) == 0);

      Recording before =
          served(jobs, [](RecordedCall& call, const Job& job) { call.at_callee = between(job.start, job.end); });
      CHECK(workers_of(before) == servers);
      CHECK(worst_error(before, jobs, &RecordedCall::queued_before) < 0.5);

      Recording inner = served(jobs, [](RecordedCall& call, const Job& job) {
        call.children = {call_to(kStore, job.start + 1, job.end - 1)};
      });
      CHECK(workers_of(inner) == servers);
      CHECK(workers_of(inner, kStore) == 0);
    }
  }
}

TEST_CASE("limits: each instance has its own workers") {
  const std::vector<Job> jobs = jobs_of(2, 12);
  Recording recording = recording_of(800, [&](int i) {
    RecordedCall call = call_to(kBack, jobs[i / 2].arrival, jobs[i / 2].end);
    call.instance = 1 + i % 2;
    return request(jobs[i / 2].arrival, {call});
  });
  CHECK(workers_of(recording) == 2);
}

TEST_CASE("limits: neither overlap nor a slowdown is a limit") {
  std::vector<Job> jobs = jobs_of(100, 10);
  Recording overlapping = served(jobs);
  CHECK(workers_of(overlapping) == 0);
  for (std::size_t i = 200; i < 300; ++i) jobs[i].end += 60;
  Recording slowed = served(jobs);
  CHECK(workers_of(slowed) == 0);
}

TEST_CASE("limits: sampled traces give workers only with a calm and a saturated period") {
  Recording recording;
  recording.periods = {sample_of(jobs_of(6, 2, 2000))};
  CHECK(workers_of(recording) == 0);
  recording.periods.push_back(sample_of(jobs_of(6, 20, 2000)));
  CHECK(workers_of(recording) == 6);
  CHECK(workers_of(recording, kFront) == 0);
  recording.periods[0] = sample_of(jobs_of(100, 2, 2000));
  CHECK(workers_of(recording) == 0);
}

TEST_CASE("limits: calls that wait for other requests show a pool") {
  const std::vector<Job> jobs = jobs_of(3, 8);
  Recording recording =
      served(jobs, [](RecordedCall& call, const Job& job) { call = call_to(kBack, job.start, job.end); });
  const Limits limits = infer_limits(recording);
  CHECK(limits.of_call(kFront, kBack).bulkhead.value == 3);
  CHECK_FALSE(limits.of_service(kFront).workers.value);
  CHECK_FALSE(limits.of_service(kBack).workers.value);
  CHECK(worst_error(recording, jobs, &RecordedCall::held) < 0.5);
}

TEST_CASE("limits: a limit on the fan-out of each request is no pool") {
  for (const double gap : {37, 1000}) {
    Recording recording = recording_of(100, [&](int i) {
      std::vector<RecordedCall> calls;
      for (const Job& job : jobs_of(3, 0, 10)) calls.push_back(call_to(kBack, i * gap + job.start, i * gap + job.end));
      return request(i * gap, calls);
    });
    const auto pool = policies_of(recording).bulkhead;
    CHECK_FALSE(pool.value);
    CHECK((pool.reason == "each request has its own limit") == (gap == 37));
  }
}

TEST_CASE("limits: retries differ from a loop that ignores failures") {
  for (const int steps : {1, 4}) {
    Recording ignoring = loops(steps, 1), retrying = loops(steps, 3);
    CHECK_FALSE(policies_of(ignoring).retry);
    const InferredRetry retry = policies_of(retrying).retry.value_or(InferredRetry());
    CHECK(retry.max_attempts.value == 3);
    CHECK(retry.max_attempts.basis == Basis::inferred);
    CHECK(retry.backoff_base == Duration::milliseconds(20));
    CHECK(retry.backoff_cap == Duration::milliseconds(40));
    for (const RecordedTrace& trace : retrying.periods[0].traces)
      REQUIRE(std::ranges::count(trace.root.children, false, &RecordedCall::is_retry) == steps);
  }
}

TEST_CASE("limits: the attempts are assumed if no call gave up") {
  Recording recording = loops(1, 100);
  const InferredRetry retry = policies_of(recording).retry.value_or(InferredRetry());
  CHECK(retry.max_attempts.value >= 5);
  CHECK(retry.max_attempts.basis == Basis::assumed);
}

TEST_CASE("limits: the spread of the pauses gives the jitter") {
  for (const auto& [jitter, low, high] :
       {std::tuple{"none", 100, 101}, {"grpc", 80, 120}, {"equal", 50, 100}, {"full", 0, 100}}) {
    std::vector<double> pauses;
    for (int pause = low; pause <= high; ++pause) pauses.push_back(pause * 1e6);
    CHECK(fit_backoff({pauses}).jitter == jitter);
    CHECK(fit_backoff({pauses}).backoff_base == Duration::milliseconds(100));
  }
}

TEST_CASE("limits: unanswered calls that fail after the same time show a timeout") {
  Recording recording =
      with_incident(40, Status::error, [](double now) { return unanswered(now, now + 752, Status::error); });
  const CallLimits call = policies_of(recording);
  CHECK(call.timeout.value == Duration::milliseconds(750));
  CHECK(call_of(recording, 30).status == Status::timeout);
  CHECK_FALSE(call.is_optional.value);
  CHECK(call.is_optional.basis == Basis::inferred);

  for (const int i : {1, 2}) recording.periods[0].traces[i] = request(i, {call_to(kBack, i, 900)});
  CHECK_FALSE(policies_of(recording).timeout.value);
}

TEST_CASE("limits: a timeout and an incident belong to the call at which they began") {
  Recording recording = with_incident(60, Status::error, [](double now) {
    RecordedCall call = call_to(kBack, now, now + 1002, Status::error);
    call.children = {unanswered(now + 1, now + 1001, Status::error)};
    call.children[0].service = kStore;
    return call;
  });
  for (int i = 0; i < 30; ++i)
    recording.periods[0].traces[i].root.children[0].children = {call_to(kStore, i * 2000 + 1, i * 2000 + 9)};
  const Limits limits = infer_limits(recording);
  CHECK_FALSE(limits.of_call(kFront, kBack).timeout.value);
  CHECK(limits.of_call(kBack, kStore).timeout.value == Duration::seconds(1));
  REQUIRE(limits.incidents.size() == 1);
  CHECK(limits.incidents[0].service == kStore);
}

TEST_CASE("limits: a call is optional if requests survive its failure, but not if a retry repairs it") {
  Recording ignored = with_incident(50, Status::ok, [](double now) { return unanswered(now, now + 1, Status::error); });
  CHECK(policies_of(ignored).is_optional.value);
  Recording repaired = loops(1, 100);
  CHECK_FALSE(policies_of(repaired).is_optional.value);
}

TEST_CASE("limits: a loop with a fixed number of successes retries, although its last call never fails") {
  Recording recording = recording_of(60, [](int i) {
    std::vector<RecordedCall> calls;
    for (int n = 0; n < 6 + i % 2; ++n) {
      const double start = i * 100 + n * 5;
      calls.push_back(call_to(kBack, start, start + 5, n == 1 && i % 2 == 1 ? Status::error : Status::ok));
    }
    return request(i * 100, calls);
  });
  CHECK(policies_of(recording).retry);
  CHECK(call_of(recording, 1, 2).is_retry);
}

TEST_CASE("limits: spans that a coarse clock makes simultaneous show no queue") {
  Recording recording = served(jobs_of(100, 1), [](RecordedCall& call, const Job& job) {
    const double tick = std::ceil(job.arrival);
    call.at_callee = between(tick, tick);
  });
  CHECK(workers_of(recording) == 0);
}

TEST_CASE("limits: exactly the traces of an incident are disturbed, even if they are the majority") {
  for (const int last : {45, 95}) {
    for (const bool hangs : {false, true}) {
      Recording recording = with_incident(last, Status::ok, [&](double now) {
        return hangs ? call_to(kBack, now, last * 2000 + 1900) : call_to(kBack, now, now + 1, Status::error);
      });
      CAPTURE(last, hangs);
      CHECK(infer_limits(recording).incidents.size() == 1);
      for (int i = 0; i < 100; ++i) REQUIRE(recording.periods[0].traces[i].is_disturbed == (i >= 30 && i <= last));
    }
  }
}

TEST_CASE("limits: a steady error rate has no bursts") {
  std::mt19937 random(5);
  for (const unsigned percent : {0, 1, 20, 60, 100}) {
    std::vector<bool> is_bad(5000);
    std::generate(is_bad.begin(), is_bad.end(), [&] { return random() % 100 < percent; });
    CHECK(find_bursts(is_bad).empty());
    if (percent > 20) continue;
    for (const int first : {1000, 3000}) std::fill_n(is_bad.begin() + first, 50, true);
    CHECK(find_bursts(is_bad).size() == 2);
  }
}

TEST_CASE("limits: equal values share their rank") {
  CHECK(rank_correlation({1, 2, 3}, {90, 5, 1}) == -1);
  CHECK(rank_correlation({0, 0, 1, 1}, {1, 2, 1, 2}) == 0);
  CHECK(rank_correlation({1, 1, 1}, {1, 2, 3}) == 0);
}

}  // namespace orrery::trace_import::limits_test
