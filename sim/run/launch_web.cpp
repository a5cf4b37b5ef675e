// A browser has no processes. launch_web.js isolates a run instead, by restoring the module's memory after it.
#include <cstdlib>
#include <exception>
#include <memory>
#include <new>

#include <nlohmann/json.hpp>

#include "run/launch.h"
#include "text/json.h"

// Returns a copy of the JSON text that `function` returned, or of {"died": reason}. The caller frees it.
extern "C" char* orrery_isolated(const char* (*function)(const void*), const void* argument);

namespace orrery {
namespace {

nlohmann::ordered_json outcome_json(const RunBody& body) try {
  const auto result = body();
  if (!result) return {{"error", result.error()}};
  return {{"result", to_json(*result)}};
} catch (const std::bad_alloc&) {
  return {{"error", "orrery: there is not enough memory for this run\n"}};
} catch (const std::exception& error) {
  return {{"died", error.what()}};
}

const char* outcome_text(const void* body) {
  static std::string text;
  text = dump_json(outcome_json(*static_cast<const RunBody*>(body)));
  return text.c_str();
}

}  // namespace

tl::expected<RunResult, RunError> launch(const RunBody& body) {
  const std::unique_ptr<char, void (*)(void*)> text(orrery_isolated(outcome_text, &body), std::free);
  const nlohmann::ordered_json json = parse_json(text.get());
  const auto died = [](const std::string& why) { return RunError{RunError::Kind::died, "the run aborted: " + why}; };
  if (json.contains("error")) return tl::unexpected(RunError{RunError::Kind::input, json["error"]});
  if (json.contains("died")) return tl::unexpected(died(json["died"]));
  return result_from_json(json.at("result")).map_error(died);
}

unsigned available_processors() { return 1; }

void launch_all(std::size_t count, unsigned, const BodyOf& body_of, const TellRun& tell, Telling,
                bool (*is_cancelled)(), Processes) {
  for (std::size_t number = 0; number < count && (is_cancelled == nullptr || !is_cancelled()); ++number)
    if (!tell(number, launch(body_of(number)))) return;
}

}  // namespace orrery
