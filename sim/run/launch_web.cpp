// A browser has no processes. launch_web.js isolates a run instead, by restoring the module's memory after it.
#include <cstdlib>
#include <exception>
#include <memory>
#include <new>

#include <nlohmann/json.hpp>

#include "base/text/json.h"
#include "run/child_process.h"

// Returns a copy of the JSON text that `function` returned, or of {"died": reason}. The caller frees it.
extern "C" char* orrery_isolated(const char* (*function)(const void*), const void* argument);

namespace orrery {
namespace {

nlohmann::ordered_json outcome_json(const JsonBody& body) try {
  const auto result = body();
  if (!result) return {{"error", result.error()}};
  return {{"result", *result}};
} catch (const std::bad_alloc&) {
  return {{"error", "orrery: there is not enough memory for this run\n"}};
} catch (const std::exception& error) {
  return {{"died", error.what()}};
}

const char* outcome_text(const void* body) {
  static std::string text;
  text = dump_json(outcome_json(*static_cast<const JsonBody*>(body)));
  return text.c_str();
}

}  // namespace

tl::expected<nlohmann::ordered_json, RunError> launch_json(const JsonBody& body) {
  const std::unique_ptr<char, void (*)(void*)> text(orrery_isolated(outcome_text, &body), std::free);
  const nlohmann::ordered_json json = parse_json(text.get());
  const auto died = [](const std::string& why) { return RunError{RunError::Kind::died, "the run aborted: " + why}; };
  if (json.contains("error")) return tl::unexpected(RunError{RunError::Kind::input, json["error"]});
  if (json.contains("died")) return tl::unexpected(died(json["died"]));
  return json.at("result");
}

unsigned available_processors() { return 1; }

void launch_all_json(std::size_t count, const std::function<JsonBody(std::size_t)>& body_of,
                     const TellResult<nlohmann::ordered_json>& tell, const LaunchOptions& options) {
  for (std::size_t number = 0; number < count && (options.is_cancelled == nullptr || !options.is_cancelled()); ++number)
    if (!tell(number, launch_json(body_of(number)))) return;
}

std::size_t share_start(std::size_t own, const std::function<bool(std::size_t)>&) { return own; }

// Runs never overlap here, so no run has to wait.
nlohmann::ordered_json await_turn_json() { return nlohmann::ordered_json::array(); }

}  // namespace orrery
