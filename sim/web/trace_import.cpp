// `orrery import` for the page.
#include "commands/common/file_kind.h"
#include "import/import.h"
#include "web/handlers.h"

namespace orrery::web {

Json on_is_traces(const Json& request) { return {{"isTraces", cli::is_trace_file(request.at("trace"))}}; }

Json on_import_traces(const Json& request) {
  const auto on_progress = [](const tracing::ImportProgress& now) {
    report_progress({{"text", now.text}, {"share", now.share}});
  };
  return import_json(required(tracing::import_traces(request.at("paths"), on_progress)));
}

}  // namespace orrery::web
