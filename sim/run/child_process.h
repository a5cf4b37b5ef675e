// Like launch.h, for bodies that return another type than RunResult. The type needs to_json() and from_json() for
// nlohmann::ordered_json.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>
#include <tl/expected.hpp>

#include "run/launch.h"

namespace orrery {

template <class Result>
using ChildBody = std::function<tl::expected<Result, std::string>()>;
template <class Result>
using TellResult = std::function<bool(std::size_t number, tl::expected<Result, RunError> result)>;

using JsonBody = ChildBody<nlohmann::ordered_json>;

struct LaunchOptions {
  unsigned jobs = 1;
  Telling telling = Telling::in_order;
  bool (*is_cancelled)() = nullptr;
  Processes processes = Processes::one_each;
  const nlohmann::ordered_json* turn = nullptr;  // with Telling::in_turns, what a child receives when its turn comes
};

// Every launch goes through these two.
tl::expected<nlohmann::ordered_json, RunError> launch_json(const JsonBody& body);
void launch_all_json(std::size_t count, const std::function<JsonBody(std::size_t number)>& body_of,
                     const TellResult<nlohmann::ordered_json>& tell, const LaunchOptions& options);
// In a child: blocks until its turn, and returns LaunchOptions::turn as it then is.
nlohmann::ordered_json await_turn_json();

template <class Result>
JsonBody json_body(ChildBody<Result> body) {
  return [body = std::move(body)] {
    return body().map([](const Result& result) { return nlohmann::ordered_json(result); });
  };
}

tl::expected<RunResult, RunError> read_run_result(const tl::expected<nlohmann::ordered_json, RunError>& json);

template <class Result>
tl::expected<Result, RunError> result_as(const tl::expected<nlohmann::ordered_json, RunError>& json) {
  return json.map([](const nlohmann::ordered_json& value) { return value.get<Result>(); });
}

template <class Result>
tl::expected<Result, RunError> launch_as(ChildBody<Result> body) {
  return result_as<Result>(launch_json(json_body(std::move(body))));
}

// Of all launches of this process so far.
struct LaunchProgress {
  std::size_t launches = 0;
  std::size_t started = 0, done = 0;  // runs; a launch of several counts them all as started
};
// While this process waits for its children, it calls the observer several times a second. Not in the browser.
void observe_launches(void (*observer)(const LaunchProgress& progress));

}  // namespace orrery
