// Chooses the request whose chart the page shows. on_frame() draws it.
#include "apps/web/open_run.h"

namespace orrery::web {
namespace {

bool is_listed_as(const RunFinding& finding, const Json& listed) {
  return listed.at("kind") == std::string(kHarmNames[static_cast<int>(finding.kind)]) &&
         listed.at("subject") == finding.subject && listed.at("evidence") == finding.evidence &&
         listed.at("part") == finding.part;
}

void open_finding(requests::RequestViewer& viewer, const std::function<bool(const RunFinding&)>& is_wanted) {
  if (const auto result = shown_run().file.result())
    for (const RunFinding& finding : result->findings)
      if (is_wanted(finding)) return viewer.open(finding);
  viewer.open(std::nullopt);
}

// A violation can concern a response without naming its request.
void open_reason(requests::RequestViewer& viewer, const std::string& reason) {
  if (const auto name = request_named_in(reason)) return viewer.open(*name);
  open_finding(viewer,
               [](const RunFinding& one) { return one.source == RunFinding::Source::invariant && !one.is_expected; });
}

}  // namespace

Json on_follow(const Json& request) {
  OpenRun& run = shown_run();
  if (run.followed == nullptr) run.followed = std::make_unique<requests::RequestViewer>(run.file);
  requests::RequestViewer& viewer = *run.followed;
  if (request.contains("step")) {
    viewer.step(request["step"]);
  } else if (request.contains("togglesHistory")) {
    viewer.toggle_history();
  } else if (request.contains("finding")) {
    open_finding(viewer, [&](const RunFinding& one) { return is_listed_as(one, request["finding"]); });
  } else if (request.contains("reason")) {
    open_reason(viewer, request["reason"]);
  } else {
    const auto node = request.contains("node") ? std::optional(request["node"].get<NodeId>()) : std::nullopt;
    viewer.open(view::requestNear(run.file, request.at("near").get<RecordId>(), node));
  }
  return {{"title", viewer.chart().title},      {"event", viewer.moment()},
          {"hasPrevious", viewer.can_step(-1)}, {"hasNext", viewer.can_step(1)},
          {"hasHistory", viewer.has_history()}, {"showsHistory", viewer.shows_history()}};
}

}  // namespace orrery::web
