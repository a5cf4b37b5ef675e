// What a click on the scene offers, and the text that each offer makes.
#include <algorithm>
#include <iterator>

#include "apps/web/open_run.h"
#include "view/actions/action_time.h"
#include "view/actions/admin_commands.h"
#include "view/actions/branch_scenario.h"
#include "view/actions/breaks.h"
#include "view/comparison/changed_example.h"

namespace orrery::web {
namespace {

struct Offers {
  explicit Offers(const Json& request) : frame(run.frame_at(request)) {
    const Json& given = request.at("subject");
    subject = {given.value("type", ""), given.value("name", ""), given.value("node", kNoNode),
               given.value("peer", kNoNode)};
    const std::optional<Scenario>& scenario = run.source.scenario;
    if (!scenario) throw std::runtime_error("the run's scenario cannot be read");
    const view::RunMoment moment{*scenario, run.file, frame, run.source.marks};
    if (subject.peer != kNoNode) {
      const auto [from, to] = view::endsOf(run.file, subject);
      title = from + " ↔ " + to;
      usual = view::usualDuration(run.file, {from, to});
      faults = view::breaksOfLink(from, to);
      commands = view::commandsToEndFaults(moment, {subject.node, subject.peer});
      return;
    }
    title = subject.name;
    commands = view::commandsFor(moment, subject);
    if (subject.node == kNoNode) return;
    title = run.scene.reader().at(frame).nodes.at(index(subject.node)).state.text;
    usual = view::usualDuration(run.file, {std::string(run.file.node_name(subject.node))});
    faults = view::breaksOf(run.file, frame, subject.node);
    why = view::latestChangeOf(subject.node, run.source.marks, frame).value_or(RecordId{});
    if (commands.empty()) commands = view::commandsFor(moment, {.node = subject.node});
    std::ranges::move(view::commandsToEndFaults(moment, {subject.node}), std::inserter(commands, commands.begin()));
  }

  OpenRun& run = shown_run();
  const run_file::Frame& frame;
  Duration usual = view::whileOf(run.source.end.since_start());
  picture::Subject subject;
  std::string title;
  RecordId why{};
  std::vector<view::Break> faults;
  std::vector<view::AdminCommand> commands;
};

view::AdminCommand chosen_command(const Offers& offers, const Json& request) {
  if (request.contains("fault")) {
    const auto duration = view::durationsAround(offers.usual).at(request.at("duration"));
    const view::Break fault = view::lastingFor(offers.faults.at(request.at("fault")), duration);
    return {fault.told, {}, fault.faults};
  }
  const view::AdminCommand& command = offers.commands.at(request.at("command"));
  std::vector<editing::SettingChange> answers(command.asks.size());
  for (std::size_t i = 0; i < answers.size(); ++i)
    answers[i] = editing::changeOf(command.asks[i], request.at("answers").at(i).get<std::string>());
  if (command.asksPolicies && std::ranges::all_of(answers, [](const auto& one) { return one.yaml.empty(); }))
    throw std::runtime_error("Enter a new value for at least one setting.");
  return answers.empty() ? command : command.answered(answers);
}

}  // namespace

Json on_offers(const Json& request) {
  Offers offers(request);
  Json faults = Json::array(), commands = Json::array(), durations = Json::array();
  for (view::Break& fault : offers.faults) {
    std::erase(fault.title, '&');
    faults.push_back(fault.title);
  }
  if (std::ranges::any_of(offers.faults, &view::Break::takesDuration))
    for (const auto& duration : view::durationsAround(offers.usual)) durations.push_back(view::lastingText(duration));
  for (const view::AdminCommand& command : offers.commands) {
    Json fields = Json::array();
    for (const editing::SettingField& field : command.asks)
      fields.push_back({{"path", field.path},
                        {"value", field.value},
                        {"choices", field.choices},
                        {"fallback", field.parameter.default_text},
                        {"help", field.parameter.help}});
    commands.push_back({{"label", command.label}, {"heading", command.heading}, {"fields", std::move(fields)}});
  }
  return {{"title", offers.title},
          {"why", offers.why},
          {"faults", std::move(faults)},
          {"commands", std::move(commands)},
          {"durations", std::move(durations)},
          {"duration", view::lastingText(offers.usual)}};
}

Json on_act(const Json& request) {
  const Offers offers(request);
  const run_file::RunFile& file = offers.run.file;
  const view::AdminCommand command = chosen_command(offers, request);
  const Instant at = view::breakTime(file, offers.frame);
  run_file::Head head = file.head();
  for (const std::string& change : view::overridesOfAction(file, command.settings, command.faults, at))
    head.overrides.push_back(required(parse_override(change).map_error(&Diagnostic::str)));
  const std::string text =
      view::withOriginalSetAside(scenario_text_as(required(view::scenarioOfBranch(head)), head.scenario));
  const auto loaded = load_scenario_text(scenario_text_as(text, head.scenario), {head.variant, {}});
  if (!loaded) throw std::runtime_error(loaded.error().front().text);
  return {{"text", text}, {"label", command.label}, {"at", at.nanoseconds()}};
}

}  // namespace orrery::web
