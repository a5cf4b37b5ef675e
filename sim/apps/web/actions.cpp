// What a click on the scene offers, and the text that each offer makes.
#include <algorithm>
#include <iterator>

#include "editing/action_time.h"
#include "editing/admin_commands.h"
#include "editing/branch_scenario.h"
#include "editing/breaks.h"
#include "editing/changed_example.h"
#include "web/open_run.h"

namespace orrery::web {
namespace {

struct Offers {
  explicit Offers(const Json& request) : frame(run.frame_at(request)) {
    const Json& given = request.at("subject");
    subject = {given.value("type", ""), given.value("name", ""), given.value("node", kNoNode),
               given.value("peer", kNoNode)};
    const std::optional<Scenario>& scenario = run.source.scenario;
    if (!scenario) throw std::runtime_error("the run's scenario cannot be read");
    const gui::RunMoment moment{*scenario, run.file, frame, run.source.marks};
    if (subject.peer != kNoNode) {
      const auto [from, to] = gui::endsOf(run.file, subject);
      title = from + " ↔ " + to;
      usual = gui::usualDuration(run.file, {from, to});
      faults = gui::breaksOfLink(from, to);
      commands = gui::commandsToEndFaults(moment, {subject.node, subject.peer});
      return;
    }
    title = subject.name;
    commands = gui::commandsFor(moment, subject);
    if (subject.node == kNoNode) return;
    title = run.scene.reader().at(frame).nodes.at(index(subject.node)).state.text;
    usual = gui::usualDuration(run.file, {std::string(run.file.node_name(subject.node))});
    faults = gui::breaksOf(run.file, frame, subject.node);
    why = gui::latestChangeOf(subject.node, run.source.marks, frame).value_or(RecordId{});
    if (commands.empty()) commands = gui::commandsFor(moment, {.node = subject.node});
    std::ranges::move(gui::commandsToEndFaults(moment, {subject.node}), std::inserter(commands, commands.begin()));
  }

  OpenRun& run = shown_run();
  const run_file::Frame& frame;
  Duration usual = gui::whileOf(run.source.end.since_start());
  picture::Subject subject;
  std::string title;
  RecordId why{};
  std::vector<gui::Break> faults;
  std::vector<gui::AdminCommand> commands;
};

gui::AdminCommand chosen_command(const Offers& offers, const Json& request) {
  if (request.contains("fault")) {
    const auto duration = gui::durationsAround(offers.usual).at(request.at("duration"));
    const gui::Break fault = gui::lastingFor(offers.faults.at(request.at("fault")), duration);
    return {fault.told, {}, fault.faults};
  }
  const gui::AdminCommand& command = offers.commands.at(request.at("command"));
  std::vector<gui::SettingChange> answers(command.asks.size());
  for (std::size_t i = 0; i < answers.size(); ++i)
    answers[i] = gui::changeOf(command.asks[i], request.at("answers").at(i).get<std::string>());
  if (command.asksPolicies && std::ranges::all_of(answers, [](const auto& one) { return one.yaml.empty(); }))
    throw std::runtime_error("Enter a new value for at least one setting.");
  return answers.empty() ? command : command.answered(answers);
}

}  // namespace

Json on_offers(const Json& request) {
  Offers offers(request);
  Json faults = Json::array(), commands = Json::array(), durations = Json::array();
  for (gui::Break& fault : offers.faults) {
    std::erase(fault.title, '&');
    faults.push_back(fault.title);
  }
  if (std::ranges::any_of(offers.faults, &gui::Break::takesDuration))
    for (const auto& duration : gui::durationsAround(offers.usual)) durations.push_back(gui::lastingText(duration));
  for (const gui::AdminCommand& command : offers.commands) {
    Json fields = Json::array();
    for (const gui::SettingField& field : command.asks)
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
          {"duration", gui::lastingText(offers.usual)}};
}

Json on_act(const Json& request) {
  const Offers offers(request);
  const run_file::RunFile& file = offers.run.file;
  const gui::AdminCommand command = chosen_command(offers, request);
  const Instant at = gui::breakTime(file, offers.frame);
  run_file::Head head = file.head();
  for (const std::string& change : gui::overridesOfAction(file, command.settings, command.faults, at))
    head.overrides.push_back(required(parse_override(change).map_error(&Diagnostic::str)));
  const std::string text =
      gui::withOriginalSetAside(scenario_text_as(required(gui::scenarioOfBranch(head)), head.scenario));
  const auto loaded = load_scenario_text(scenario_text_as(text, head.scenario), {head.variant, {}});
  if (!loaded) throw std::runtime_error(loaded.error().front().text);
  return {{"text", text}, {"label", command.label}, {"at", at.nanoseconds()}};
}

}  // namespace orrery::web
