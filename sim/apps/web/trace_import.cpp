// `orrery import` for the page.
#include "screens/trace_import.h"
#include "apps/web/handlers.h"
#include "bridges/trace_import/catalog.h"
#include "bridges/trace_import/import.h"

namespace orrery::web {

Json on_is_traces(const Json& request) { return {{"isTraces", trace_import::is_trace_file(request.at("trace"))}}; }

Json on_import_traces(const Json& request) {
  const auto on_progress = [](const trace_import::ImportProgress& now) {
    report_progress({{"text", now.text}, {"share", now.share}});
  };
  const auto words =
      request.value("keepsNames", false) ? trace_import::UnknownWords::kept : trace_import::UnknownWords::hidden;
  return import_json(required(trace_import::import_traces(request.at("paths"), words, on_progress)));
}

// The presenter's state is in this instance. Another one runs each import.
Json on_import_screen(const Json& request) {
  using Wish = screens::TraceImport::Wish;
  static screens::TraceImport screen(false);
  if (request.contains("start")) screen.on_start();
  if (request.contains("progress")) screen.on_progress(request["progress"]);
  if (request.contains("report")) screen.on_report(request["report"]);
  if (request.contains("failure")) screen.on_error(request["failure"]);
  if (request.contains("cancel")) screen.on_cancel();
  const std::optional<Wish> wish = screen.act(request.value("act", ""));
  Json answer{{"view", screens::to_json(screen.view())},
              {"keepsNames", screen.keeps_names()},
              {"wish", wish == Wish::choose_files   ? "chooseFiles"
                       : wish == Wish::import_again ? "importAgain"
                       : wish == Wish::close        ? "close"
                                                    : ""}};
  if (wish == Wish::open_draft) answer["draft"] = {{"name", screen.file_name()}, {"text", screen.scenario()}};
  return answer;
}

}  // namespace orrery::web
