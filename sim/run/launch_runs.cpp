// The functions of launch.h, whose bodies return a RunResult.
#include "run/child_process.h"

namespace orrery {

namespace {

JsonBody run_body_as_json(RunBody body) {
  return [body = std::move(body)] { return body().map([](const RunResult& result) { return to_json(result); }); };
}

nlohmann::ordered_json story_json(const RunResult& result) {
  RunResult part;
  part.variant = result.variant;
  part.story = result.story;
  return to_json(part);
}

}  // namespace

tl::expected<RunResult, RunError> read_run_result(const tl::expected<nlohmann::ordered_json, RunError>& json) {
  if (!json) return tl::unexpected(json.error());
  return result_from_json(*json).map_error(
      [](const std::string& why) { return RunError{RunError::Kind::died, "the run's result cannot be read: " + why}; });
}

tl::expected<RunResult, RunError> launch(const RunBody& body) {
  return read_run_result(launch_json(run_body_as_json(body)));
}

void launch_all(std::size_t count, unsigned jobs, const BodyOf& body_of, const TellRun& tell, Telling telling,
                bool (*is_cancelled)(), Processes processes) {
  nlohmann::ordered_json stories = nlohmann::ordered_json::array();
  const auto take = [&](std::size_t number, const tl::expected<nlohmann::ordered_json, RunError>& json) {
    auto result = read_run_result(json);
    if (telling == Telling::in_turns && result) stories.push_back(story_json(*result));
    return tell(number, std::move(result));
  };
  launch_all_json(count, [&](std::size_t number) { return run_body_as_json(body_of(number)); }, take,
                  {jobs, telling, is_cancelled, processes, &stories});
}

std::vector<RunResult> await_turn() {
  std::vector<RunResult> earlier;
  for (const nlohmann::ordered_json& one : await_turn_json()) earlier.push_back(result_from_json(one).value());
  return earlier;
}

}  // namespace orrery
