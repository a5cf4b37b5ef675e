// The presenters of sim/screens. This instance holds their state, and the page carries out their requests.
#include <array>
#include <memory>
#include <optional>
#include <stdexcept>

#include "apps/web/handlers.h"
#include "base/text/json.h"
#include "screens/analysis.h"
#include "screens/run_list.h"

namespace orrery::web {
namespace {

// The page writes each seed and override into the text. Only a challenge's stage and seed stand beside it.
screens::Source source_of_order(const Json& order) {
  screens::Source source{order.at("scenario"), order.at("text"), order.at("variant")};
  if (order.contains("challenge"))
    source.context =
        dump_json({{"challenge", order.at("challenge")}, {"stage", order.at("stage")}, {"seed", order.at("seed")}});
  return source;
}

Json order_of_source(const screens::Source& source) {
  Json order{{"scenario", source.name}, {"variant", source.variant}, {"text", source.text}};
  if (!source.context.empty()) order.update(parse_json(source.context));
  return order;
}

// The members of each request, as page/types.js declares them.
struct RequestWriter {
  Json operator()(const screens::StartJob& job) const {
    constexpr std::array kCommands{"remedies", "causes", "weakPoints", "randomFaults", "seeds"};
    return {{"type", "startJob"},
            {"job", job.job},
            {"command", kCommands.at(static_cast<std::size_t>(job.command))},
            {"order", order_of_source(job.source)},
            {"firstSeed", job.first_seed},
            {"runs", job.runs},
            {"expectations", job.checks_expectations}};
  }
  Json operator()(const screens::CancelJob& cancel) const { return {{"type", "cancelJob"}, {"job", cancel.job}}; }
  Json operator()(const screens::EditText& edit) const {
    constexpr std::array kSteps{"apply", "replace", "undo"};
    return {{"type", "editText"},
            {"text", edit.text},
            {"name", edit.name},
            {"beforeId", edit.before_id},
            {"step", kSteps.at(static_cast<std::size_t>(edit.step))}};
  }
  Json operator()(const screens::OpenCopy& copy) const {
    Json json{{"type", "openCopy"},
              {"order", order_of_source(copy.source)},
              {"name", copy.name},
              {"plays", copy.plays_from.has_value()}};
    if (const auto at = copy.plays_from ? copy.plays_from : copy.violation) json["at"] = at->nanoseconds();
    return json;
  }
  Json operator()(const screens::CompareRuns& runs) const {
    return {{"type", "compareRuns"},
            {"order", order_of_source(runs.is_after_shown ? runs.before : runs.after)},
            {"name", runs.name.empty() ? "With the tested change" : runs.name},
            {"isAfter", !runs.is_after_shown}};
  }
  Json operator()(const screens::OpenLesson& lesson) const { return {{"type", "openLesson"}, {"name", lesson.name}}; }
  Json operator()(const screens::SaveFile& file) const {
    return {{"type", "saveFile"}, {"name", file.name}, {"text", file.text}};
  }
  Json operator()(const screens::OpenBatch&) const { throw std::logic_error("the page cannot run experiments"); }
  Json operator()(const screens::ShowError& error) const { return {{"type", "showError"}, {"text", error.text}}; }
};

screens::ShownRun shown_run_of(const Json& run) {
  const screens::Source source = source_of_order(run.at("order"));
  return {run.at("id"), run.at("document"), source, source, run.at("isTextAhead"), run.at("hasHarm")};
}

void tell_presenter(screens::Analysis& analysis, const Json& request) {
  if (request.contains("show")) analysis.show(shown_run_of(request["show"]));
  if (request.contains("open")) analysis.open(screens::Analysis::tab_named(request["open"].get<std::string>()));
  if (request.contains("close")) analysis.close();
  if (request.contains("act")) analysis.act(request["act"].get<std::string>());
  if (request.contains("progress")) analysis.on_progress(request.at("job"), request["progress"]);
  if (request.contains("report")) analysis.on_report(request.at("job"), request["report"]);
  if (request.contains("failure")) analysis.on_error(request.at("job"), request["failure"]);
}

screens::RunList::Run listed_run_of(const Json& json) {
  screens::RunList::Run run{.id = json.at("id"),
                            .source = source_of_order(json.at("order")),
                            .document = json.at("document"),
                            .title = json.value("title", "")};
  if (json.contains("parent")) run.parent = json["parent"].get<int>();
  return run;
}

}  // namespace

Json on_analysis(const Json& request) {
  using screens::Analysis;
  static std::unique_ptr<Analysis> analysis;
  if (request.contains("use"))
    analysis =
        std::make_unique<Analysis>(request["use"] == "challenge" ? Analysis::Use::challenge : Analysis::Use::page);
  if (analysis == nullptr) throw std::logic_error("the first request must name its use");
  tell_presenter(*analysis, request);
  Json requests = Json::array();
  for (const screens::Request& one : analysis->take_requests()) requests.push_back(std::visit(RequestWriter(), one));
  return {{"view", screens::to_json(analysis->view())},
          {"tab", Analysis::kTabs.at(static_cast<std::size_t>(analysis->tab())).id},
          {"isRunning", analysis->is_running()},
          {"requests", std::move(requests)}};
}

Json on_run_list(const Json& request) {
  static screens::RunList list;
  if (request.at("isNew")) list = {};
  for (const Json& run : request.at("added")) list.add(listed_run_of(run));
  const int shown = request.at("shown");
  const std::optional<int> origin = list.origin_of(shown);
  const std::string origin_name = origin ? list.name_of(*origin) : "";
  Json entries = Json::array();
  for (const screens::RunList::Entry& entry : list.entries(shown))
    entries.push_back({{"name", entry.name},
                       {"order", order_of_source(entry.source)},
                       {"document", entry.document},
                       {"isShown", entry.is_shown},
                       {"isOrigin", entry.name == origin_name}});
  return {{"entries", std::move(entries)}};
}

}  // namespace orrery::web
