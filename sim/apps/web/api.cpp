#include "apps/web/api.h"

#include <cstdio>
#include <map>
#include <new>

#include "apps/web/handlers.h"
#include "base/text/json.h"

namespace orrery::web {

void report_progress(const Json& progress) {
  std::puts(dump_json(progress).c_str());
  std::fflush(stdout);
}

std::string answer(std::string_view request) try {
  static const std::map<std::string, Json (*)(const Json&)> kHandlers{{"gallery", on_gallery},
                                                                      {"search", on_search},
                                                                      {"thumbnail", on_thumbnail},
                                                                      {"read", on_read},
                                                                      {"check", on_check},
                                                                      {"complete", on_complete},
                                                                      {"edit", on_edit},
                                                                      {"editor", on_editor},
                                                                      {"sketch", on_sketch},
                                                                      {"run", on_run},
                                                                      {"verdict", on_verdict},
                                                                      {"analysis", on_analysis},
                                                                      {"fuzz", on_fuzz},
                                                                      {"shrink", on_shrink},
                                                                      {"open", on_open},
                                                                      {"frame", on_frame},
                                                                      {"rival", on_rival},
                                                                      {"compare", on_compare},
                                                                      {"offers", on_offers},
                                                                      {"act", on_act},
                                                                      {"explain", on_explain},
                                                                      {"exercise", on_exercise},
                                                                      {"grade", on_grade},
                                                                      {"challenge", on_challenge},
                                                                      {"checkDesign", on_check_design},
                                                                      {"gradeDesign", on_grade_design},
                                                                      {"bind", on_bind},
                                                                      {"program", on_program},
                                                                      {"follow", on_follow},
                                                                      {"weakPoints", on_weak_points},
                                                                      {"isTraces", on_is_traces},
                                                                      {"importTraces", on_import_traces},
                                                                      {"importScreen", on_import_screen},
                                                                      {"runList", on_run_list}};
  const Json json = parse_json(request);
  if (!json.is_object()) throw std::runtime_error("the text is not valid Unicode");
  return dump_json(kHandlers.at(json.at("do"))(json));
} catch (const std::bad_alloc&) {
  return R"({"error":"the browser has too little memory for this run"})";
} catch (const std::exception& error) {
  return dump_json({{"error", error.what()}});
}

}  // namespace orrery::web
