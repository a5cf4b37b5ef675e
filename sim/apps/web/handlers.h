// The handlers of the page's requests, and what they share. A handler throws an exception to answer with an error.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "scenario/loader.h"
#include "teaching/challenge/challenge.h"

namespace orrery::web {

using Json = nlohmann::ordered_json;

template <class Value>
Value required(tl::expected<Value, std::string> result) {
  if (!result) throw std::runtime_error(result.error());
  return *std::move(result);
}

// A request names its document by `scenario`, and gives its `text` unless that is the library's.
ScenarioText text_of(const Json& request);
// The document with its `variant`, or the first if it has no such variant, and with any `seed` and `overrides`.
Scenario scenario_of(const Json& request);

// gallery.cpp
Json on_gallery(const Json& request);
Json on_thumbnail(const Json& request);
Json on_search(const Json& request);

// document.cpp
Json on_read(const Json& request);
Json on_check(const Json& request);
Json on_complete(const Json& request);
Json on_edit(const Json& request);

// editor.cpp. It keeps its presenter between requests.
Json on_editor(const Json& request);
Json on_sketch(const Json& request);

// runs.cpp
Json on_run(const Json& request);
Json on_verdict(const Json& request);

// screens.cpp. Each keeps its presenter between requests.
Json on_analysis(const Json& request);
Json on_run_list(const Json& request);

// searches.cpp
Json on_explain(const Json& request);
Json on_weak_points(const Json& request);

// failure_search.cpp
Json on_fuzz(const Json& request);
Json on_shrink(const Json& request);

// stage.cpp. The others concern the run file that on_open() has opened.
Json on_open(const Json& request);
Json on_frame(const Json& request);
Json on_rival(const Json& request);
Json on_compare(const Json& request);

// homework.cpp. After on_bind(), this instance runs the document with the student's programs.
Json on_exercise(const Json& request);
Json on_grade(const Json& request);
Json on_bind(const Json& request);
Json on_program(const Json& request);
// Writes the seeds of grade_json() as strings, because a number in JavaScript has only 53 bits.
Json with_text_seeds(Json grade);

// challenge.cpp. The document of a request with a `challenge` is the scenario of its design in its `stage`.
challenge::Challenge challenge_of(const Json& request);
ScenarioText stage_text_of(const Json& request);
Json on_challenge(const Json& request);
Json on_check_design(const Json& request);
Json on_grade_design(const Json& request);

// trace_import.cpp
Json on_is_traces(const Json& request);
Json on_import_traces(const Json& request);
Json on_import_screen(const Json& request);

// follow.cpp
Json on_follow(const Json& request);

// actions.cpp
Json on_offers(const Json& request);
Json on_act(const Json& request);

// Tells the page that a long request is still advancing: by the share that is done, or by a partial answer.
void report_progress(const Json& progress);

}  // namespace orrery::web
