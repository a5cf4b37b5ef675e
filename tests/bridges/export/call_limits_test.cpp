// An export never loosens a limit: each file is read as its product reads it, and compared with random settings.
#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <random>

#include <fmt/format.h>
#include <yaml-cpp/yaml.h>
#include <catch2/catch.hpp>

#include "bridges/export/call_settings.h"
#include "parts/calls/policies.h"
#include "patterns/ambassador/ambassador.h"
#include "patterns/strangler_fig/facade.h"

namespace orrery {
namespace {

constexpr double kNoLimit = std::numeric_limits<double>::infinity();

// The most that a scenario or a file allows. Times are in seconds.
struct Allowed {
  double attempt_time = kNoLimit, call_time = kNoLimit, last_retry_start = kNoLimit, attempts = 1;
  double concurrent_retries = kNoLimit, concurrent_calls = kNoLimit, calls_per_host = kNoLimit, waiting = kNoLimit;
  double rate = kNoLimit, burst = kNoLimit;
};

struct DrawnCall {
  ParameterValues policies{call_policies}, own{Ambassador::parameters};
  Allowed allowed;
};

void lower_to(double& limit, double value) { limit = std::min(limit, value); }

class CallDrawer {
 public:
  explicit CallDrawer(unsigned seed) : random_(seed) {}

  DrawnCall draw() {
    Allowed& allowed = call_.allowed;
    REQUIRE(call_.policies.set("timeout", "none"));
    if (number(4) > 1) allowed.attempt_time = set_time("timeout", 0);
    if (number(2) == 1)
      allowed.call_time = set_time("deadline", std::isinf(allowed.attempt_time) ? 0 : allowed.attempt_time);
    if (number(4) > 1) draw_retry();
    if (number(2) == 1) {
      allowed.concurrent_calls = set_count(call_.policies, "bulkhead.max_concurrent");
      if (number(2) == 1) allowed.waiting = set_count(call_.policies, "bulkhead.max_pending");
      if (number(2) == 1) set_time("bulkhead.max_wait", 0);
    }
    for (const char* path : {"limits.connections", "limits.requests"})
      if (number(3) == 1) lower_to(allowed.concurrent_calls, set_count(call_.own, path));
    // A call that the bulkhead admits can still wait for a connection.
    if (call_.policies.has("bulkhead"))
      allowed.waiting +=
          static_cast<double>(call_.policies.integer("bulkhead.max_concurrent")) - allowed.concurrent_calls;
    if (number(3) == 1) allowed.calls_per_host = set_count(call_.policies, "host_limit.requests");
    if (number(2) == 1) {
      allowed.rate = number(9000) / 10;
      allowed.burst = 1 + number(20);
      set("rate_limit", fmt::format("token-bucket rate={}/s burst={}", allowed.rate, allowed.burst));
    }
    return call_;
  }

 private:
  void draw_retry() {
    Allowed& allowed = call_.allowed;
    allowed.attempts = set_count(call_.policies, "retry.max_attempts");
    if (number(3) == 1) allowed.last_retry_start = set_time("retry.within", 0);
    const double cap = number(6), limit = 3 + number(9);
    if (cap <= 3) allowed.concurrent_retries = limit;
    if (cap == 1) REQUIRE(call_.own.set("limits.retries", fmt::format("{}", limit)));
    if (cap == 2) set("retry_budget", fmt::format("limit max={}", limit));
    if (cap == 3) set("retry_budget", fmt::format("tokens max={}", 2 * limit));
  }

  double number(unsigned most) { return static_cast<double>(1 + random_() % most); }
  void set(const char* path, const std::string& text) { REQUIRE(call_.policies.set(path, text)); }
  double set_time(const char* path, double least) {
    const double microseconds = std::round(least * 1e6) + 1000 + number(3'000'000);
    set(path, fmt::format("{}us", microseconds));
    return microseconds / 1e6;
  }
  double set_count(ParameterValues& values, const char* path) {
    const double count = number(40);
    REQUIRE(values.set(path, fmt::format("{}", count)));
    return count;
  }

  std::mt19937 random_;
  DrawnCall call_;
};

double seconds_in(const std::string& text) {
  const std::map<std::string, double> units{{"s", 1}, {"ms", 1e-3}, {"us", 1e-6}, {"ns", 1e-9}};
  std::size_t digits = 0;
  const double number = std::stod(text, &digits);
  return number * units.at(text.substr(digits));
}

double seconds_in(const YAML::Node& node) { return seconds_in(node.as<std::string>()); }

Allowed allowed_by_envoy(const std::string& text) {
  const YAML::Node resources = YAML::Load(text)["static_resources"];
  const YAML::Node manager = resources["listeners"][0]["filter_chains"][0]["filters"][0]["typed_config"];
  const YAML::Node route = manager["route_config"]["virtual_hosts"][0]["routes"][0]["route"];
  const YAML::Node breakers = resources["clusters"][0]["circuit_breakers"], threshold = breakers["thresholds"][0];
  Allowed allowed;
  if (const double timeout = seconds_in(route["timeout"]); timeout > 0)
    allowed.attempt_time = allowed.call_time = allowed.last_retry_start = timeout;
  if (const YAML::Node retry = route["retry_policy"]) {
    allowed.attempts += retry["num_retries"].as<double>();
    if (retry["per_try_timeout"]) lower_to(allowed.attempt_time, seconds_in(retry["per_try_timeout"]));
  }
  allowed.concurrent_retries = threshold["max_retries"].as<double>();
  const auto connections = threshold["max_connections"].as<double>(), requests = threshold["max_requests"].as<double>();
  allowed.concurrent_calls = std::min(connections, requests);
  allowed.waiting = requests <= connections ? 0 : threshold["max_pending_requests"].as<double>();
  if (const YAML::Node hosts = breakers["per_host_thresholds"])
    allowed.calls_per_host = hosts[0]["max_connections"].as<double>();
  if (const YAML::Node bucket = manager["http_filters"][0]["typed_config"]["token_bucket"]) {
    allowed.rate = bucket["tokens_per_fill"].as<double>() / seconds_in(bucket["fill_interval"]);
    allowed.burst = bucket["max_tokens"].as<double>();
  }
  return allowed;
}

Allowed allowed_by_nginx(const std::string& text) {
  const auto number_after = [body = text.substr(text.find("events {}"))](std::string_view words, double otherwise) {
    const std::size_t at = body.find(words);
    return at == std::string::npos ? otherwise : std::stod(body.substr(at + words.size()));
  };
  Allowed allowed;
  allowed.attempt_time = number_after("proxy_read_timeout", kNoLimit) / 1000;
  allowed.attempts = number_after("proxy_next_upstream_tries", 1);
  allowed.last_retry_start = allowed.attempts == 1 ? 0 : number_after("proxy_next_upstream_timeout", kNoLimit) / 1000;
  allowed.call_time = allowed.last_retry_start + allowed.attempt_time;
  allowed.concurrent_calls = number_after("limit_conn calls_to_db", kNoLimit);
  allowed.calls_per_host = number_after("max_conns=", kNoLimit);
  allowed.waiting = 0;
  allowed.rate = number_after(" rate=", kNoLimit) / 60;
  allowed.burst = 1 + number_after("burst=", text.contains("limit_req zone=") ? 0 : kNoLimit);
  return allowed;
}

Allowed allowed_by_resilience4j(const std::string& text) {
  const YAML::Node modules = YAML::Load(text)["resilience4j"];
  const auto instance = [&](const char* module) { return modules[module]["instances"]["db"]; };
  Allowed allowed;
  if (modules["timelimiter"]) allowed.attempt_time = seconds_in(instance("timelimiter")["timeoutDuration"]);
  allowed.last_retry_start = 0;
  if (modules["retry"]) {
    const YAML::Node retry = instance("retry");
    allowed.attempts = retry["maxAttempts"].as<double>();
    double pause = seconds_in(retry["waitDuration"]) * (1 + retry["randomizedWaitFactor"].as<double>());
    for (int attempt = 1; attempt < allowed.attempts; ++attempt) {
      allowed.last_retry_start +=
          allowed.attempt_time + std::min(pause, seconds_in(retry["exponentialMaxWaitDuration"]));
      pause *= retry["exponentialBackoffMultiplier"].as<double>();
    }
  }
  allowed.call_time = allowed.last_retry_start + allowed.attempt_time;
  if (modules["bulkhead"]) {
    allowed.concurrent_calls = allowed.calls_per_host = instance("bulkhead")["maxConcurrentCalls"].as<double>();
    if (seconds_in(instance("bulkhead")["maxWaitDuration"]) == 0) allowed.waiting = 0;
  }
  if (modules["ratelimiter"]) {
    const auto limit = instance("ratelimiter")["limitForPeriod"].as<double>();
    allowed.rate = limit / seconds_in(instance("ratelimiter")["limitRefreshPeriod"]);
    allowed.burst = 2 * limit;
  }
  return allowed;
}

}  // namespace

TEST_CASE("no exported file allows more than the scenario does") {
  const std::map<std::string_view, Allowed (*)(const std::string&)> readers{
      {"envoy", allowed_by_envoy}, {"nginx", allowed_by_nginx}, {"resilience4j", allowed_by_resilience4j}};
  for (unsigned seed = 1; seed <= 150; ++seed) {
    const DrawnCall drawn = CallDrawer(seed).draw();
    for (const SettingsFormat& format : settings_formats()) {
      const std::string text =
          format.text({"a/b", "proxy", "db", {"db-1", "db-2"}, &drawn.policies, &drawn.own, {}, {}, "ambassador"});
      INFO("seed " << seed << "\n" << text);
      Allowed file = readers.at(format.name)(text);
      if (file.attempts == 1) file.concurrent_retries = 0;
      int position = 0;
      for (const auto limit : {&Allowed::attempt_time, &Allowed::call_time, &Allowed::last_retry_start,
                               &Allowed::attempts, &Allowed::concurrent_retries, &Allowed::concurrent_calls,
                               &Allowed::calls_per_host, &Allowed::waiting, &Allowed::rate, &Allowed::burst}) {
        CAPTURE(++position);
        CHECK(file.*limit <= drawn.allowed.*limit * (1 + 1e-9));
      }
    }
  }
}

TEST_CASE("a retry budget never raises Envoy's max_retries") {
  const ParameterValues own(Ambassador::parameters);
  const auto exported = [&](std::string_view budget) {
    const ParameterValues policies(call_policies,
                                   {{"timeout", "1s"}, {"retry.max_attempts", "4"}, {"retry_budget", budget}});
    return envoy_settings({"a/b", "proxy", "db", {"db-1"}, &policies, &own, {}, {}, "ambassador"});
  };
  CHECK_THAT(exported("tokens"), Catch::Contains("max_retries: 3\n"));
  CHECK_THAT(exported("share"), Catch::Contains("budget_percent") && !Catch::Contains("max_retries"));
}

TEST_CASE("Envoy repeats a call that is not idempotent only where that is safe") {
  const auto exported = [](std::string_view path, std::string_view value) {
    const ParameterValues policies(
        call_policies, {{"timeout", "1s"}, {"idempotent", "false"}, {"retry.max_attempts", "2"}, {path, value}});
    return envoy_settings({"a/b", "web", "db", {"db-1"}, &policies});
  };
  CHECK_THAT(exported("retry.non_idempotent", "unsent"), Catch::Contains("retry_on: connect-failure\n"));
  CHECK_THAT(exported("retry.non_idempotent", "always"), Catch::Contains("retry_on: 5xx\n"));
  CHECK_THAT(exported("idempotent_reads", "true"), Catch::Contains("exact: GET"));
}

TEST_CASE("nginx mirrors no more requests than the facade does") {
  ParameterValues facade(strangler::Facade::parameters, {{"shadow.sample", "10%"}, {"shadow.max_in_flight", "5"}});
  const ParameterValues policies(call_policies, {{"timeout", "500ms"}});
  for (const char* target : {"shop", "cart"}) facade.add_call({target, policies});
  CHECK_THAT(nginx_settings(
                 {"a/b", "facade", "cart", {"cart-1", "cart-2"}, &policies, &facade, {"shadow"}, {"shop"}, "facade"}),
             Catch::Contains("$is_copied_to_cart {\n    10% 1;") && Catch::Contains("if ($is_copied_to_cart = 0)") &&
                 Catch::Contains("max_conns=2;  # cart-2") && Catch::Contains("proxy_pass http://copies_for_cart$"));
}

}  // namespace orrery
