#include "window_command.h"

#include <charconv>
#include <limits>
#include <tuple>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "challenge/challenge.h"
#include "commands/common/loading.h"
#include "commands/parser/help_formatter.h"
#include "commands/parser/usage_error.h"
#include "core/value_text.h"
#include "exercise/catalog.h"
#include "experiment/planning/experiment_file.h"
#include "kit/program_binding.h"
#include "lesson/catalog.h"
#include "models/batch_results.h"
#include "models/file_kind.h"
#include "models/qt_text.h"
#include "patterns/aliases.h"
#include "run/programs.h"
#include "run_file/run_file.h"
#include "scenario/document/text_file.h"
#include "scenario/language/language.h"
#include "scenario/picture_name.h"
#include "views/panels/panel.h"

namespace orrery::gui {

namespace {

constexpr const char* kAbout = "Opens the gallery, a lesson, a challenge, a scenario, a run file, an experiment or its results in the window.";
constexpr const char* kExamples =
    "Examples:\n"
    "  orrery gui                                       choose a scenario\n"
    "  orrery gui --new                                 build a system of your own\n"
    "  orrery gui traces.json                           draft a system from its traces\n"
    "  orrery gui lessons/sharding                      give a lesson with Page Down\n"
    "  orrery gui challenges/lunch-rush                 make a system survive, within a budget\n"
    "  orrery gui leader-election/leader-crash          run it and watch\n"
    "  orrery gui crash.orrery --seek 2s                a run recorded with `orrery run --trace`\n"
    "  orrery gui crash.orrery --compare calm.orrery    two runs side by side, and where they diverge\n"
    "  orrery gui results/leader-crash                  the results of a batch; click a point to watch its run\n"
    "  orrery gui timeouts.experiment.yaml              run an experiment and show its results\n"
    "  orrery gui crash.orrery --seek 2.16s --screenshot election.png --size 1920x1080\n"
    "  orrery gui crash.orrery --seek 1.9s --until 2.4s --gif crash.gif --view stage --size 640x400";

tl::unexpected<CommandError> refusal(const std::string& text) {
  return tl::unexpected(CommandError{fmt::format("orrery gui: {}\nsee `orrery help gui`\n", text), kBadInput});
}

bool readWhole(const std::string& text, std::uint64_t& value) {
  const auto [end, failure] = std::from_chars(text.data(), text.data() + text.size(), value);
  return failure == std::errc() && end == text.data() + text.size();
}

// Of width and height.
constexpr std::uint64_t kLeastPixels = 320, kMostPixels = 16'384;

// "1920x1080"; empty where it is none.
QSize readSize(const std::string& text) {
  const std::size_t cross = text.find('x');
  std::uint64_t width = 0, height = 0;
  if (cross == std::string::npos || !readWhole(text.substr(0, cross), width) ||
      !readWhole(text.substr(cross + 1), height))
    return {};
  if (width < kLeastPixels || height < kLeastPixels || width > kMostPixels || height > kMostPixels) return {};
  return {static_cast<int>(width), static_cast<int>(height)};
}

// A diagram is shown on the stage. Returns what is wrong with the name; empty where nothing is.
std::string readView(const std::string& name, WindowCommand& command) {
  std::vector<std::string> known{"stage", "gallery", "editor"};
  for (const Panel& panel : panels()) known.push_back(panel_name(panel.id.toStdString()));
  known.insert(known.end(), {"remedies", "weak-points"});
  if (std::ranges::count(known, panel_name(name)) > 0) {
    command.view = qt(panel_id(name));
    return {};
  }
  for (const QString& picture : qt(language::show.find("picture")->parameter.range).split(u'|'))
    if (const std::string one = diagram_name(picture.toStdString()); std::ranges::count(known, one) == 0)
      known.push_back(one);
  // "sharding:orders" is one of several diagrams of a pattern.
  if (std::ranges::count(known, diagram_name(name.substr(0, name.find(':')))) == 0) {
    const std::vector<std::string_view> names(known.begin(), known.end());
    return fmt::format("--view needs {}, found {}{}", one_of(names, names.size()), in_quotes(name),
                       suggestion(name, names));
  }
  if (command.subject.isEmpty()) return fmt::format("--view {} requires a scenario or a run file", name);
  if (!command.diagram.isEmpty()) return fmt::format("--view {} and --diagram cannot be combined", name);
  command.view = QStringLiteral("stage");
  command.diagram = qt(diagram_id(name));
  return {};
}

struct Texts {
  std::string subject, compare, seed = "1", variant, seek, until, view, screenshot, gif, size, diagram, follow, step;
  std::string request, design;
  std::vector<std::string> set, nodes;
};

void declare(CLI::App& app, Texts& texts, WindowCommand& command) {
  app.add_option("subject", texts.subject, "A lesson, a challenge, a scenario, a run file, an experiment, a results folder, or traces (default: the gallery)");
  app.add_flag("--new", command.isNew, "Build a system on an empty stage");
  app.add_option("--seed", texts.seed, "Random seed of the scenario or lesson (default: the scenario's, or 1)")
      ->type_name("N");
  app.add_option("--variant", texts.variant, "Variant of the scenario to run (default: the first)")->type_name("ID");
  app.add_option("--set", texts.set, "Change a value of the scenario first; may be repeated")
      ->type_name("PATH=VALUE")
      ->expected(1)
      ->take_all();
  app.add_option("--program,--node", texts.nodes,
                 "Run your program as the nodes of a group of kind program; may be repeated")
      ->type_name("GROUP=FILE")
      ->expected(1)
      ->take_all();
  app.add_option("--compare", texts.compare, "Show this second run file side by side with the first")->type_name("RUN");
  app.add_option("--seek", texts.seek, "Show this moment of the run, such as 3.2s")->type_name("TIME");
  app.add_option("--view", texts.view, "Bring this panel or diagram, the stage or the editor to the front")
      ->type_name("NAME");
  app.add_option("--screenshot", texts.screenshot, "Write a PNG of the window, or an SVG of the stage, and exit")
      ->type_name("FILE");
  app.add_option("--gif", texts.gif, "Write an animation of the window, or of --view, from --seek to --until, and exit")
      ->type_name("FILE");
  app.add_option("--until", texts.until, "End time of the animation, such as 2.4s")->type_name("TIME");
  app.add_option("--size", texts.size, "Size of the window or animation in pixels, such as 1920x1080")
      ->type_name("WxH");
  app.add_option("--diagram", texts.diagram, "Show this pattern diagram on the stage, or `nodes` for none")
      ->type_name("NAME");
  app.add_flag("--diagram-only", command.isDiagramOnly, "Give the diagram the whole stage");
  app.add_option("--follow", texts.follow, "Follow this node's latest request at --seek")->type_name("NODE");
  app.add_option("--request", texts.request, "Open at this request, as `orrery grade` names it")
      ->type_name("CLIENT:KEY@TIME");
  app.add_flag("--no-narration", command.isNarrationHidden, "Hide the narration, the story and the side panels");
  app.add_option("--step", texts.step, "Open a lesson at this step; `all` with --screenshot writes FILE-01.png and so on")
      ->type_name("N");
  app.add_flag("--answer", command.showsAnswer, "Show the answer or a solution of the lesson's --step");
  app.add_flag("--notes", command.showsNotes, "Open the lesson's speaker notes; --screenshot then shows those");
  app.add_option("--design", texts.design, "Open this design in the challenge, and check it")->type_name("FILE");
  app.add_flag("--dark", command.dark, "Use the dark theme");
  app.add_flag("--present", command.present, "Start in presentation mode: larger text and fewer panels");
  app.footer(kExamples);
  app.formatter(std::make_shared<cli::HelpFormatter>());
  app.set_help_flag("-h,--help", "Print this help and exit");
}

std::string findRunFileError(const std::string& path) {
  const auto file = run_file::RunFile::open(path);
  return file ? "" : fmt::format("orrery gui: {}\n", file.error());
}

// A group without a program is no error: the window asks for it.
std::string findBindingError(const Scenario& scenario) {
  return scenario.variants.empty() || !scenario.variant.empty() ? unused_binding_error(program_groups(scenario)) : "";
}

// What is wrong with the subject; empty where nothing is.
std::string findSubjectError(WindowCommand& command, const Texts& texts, bool hasSeed) {
  if (texts.subject.empty() || command.isLesson) return {};
  if (command.isChallenge) {
    const auto task = challenge::read_challenge(exercise::exercise_file(texts.subject).string());
    return task ? "" : task.error();
  }
  if (command.isRunFile) {
    const std::string wrong = findRunFileError(texts.subject);
    return wrong.empty() && !texts.compare.empty() ? findRunFileError(texts.compare) : wrong;
  }
  const auto scenario = cli::load(texts.subject, texts.variant, texts.set);
  if (scenario && !hasSeed) command.seed = scenario->seed;
  if (scenario) return findBindingError(*scenario);
  // What is wrong with the text is shown by the editor, to be mended; only what is wrong with the options is not.
  const bool isToBeMended =
      texts.view == "editor" && !command.isPicture() && cli::read_text(texts.subject) && !cli::load(texts.subject);
  return isToBeMended ? "" : scenario.error();
}

// What is wrong with an experiment or results; empty where nothing is. The batch itself checks an experiment's levels.
std::string findBatchError(FileKind kind, const std::string& subject) {
  if (kind == FileKind::experiment) {
    const auto question = experiment::read_experiment(experiment::find_experiment(subject));
    return question ? "" : question.error();
  }
  const auto results = readResults(subject);
  return results ? "" : fmt::format("orrery gui: {}\n", results.error());
}

// What is wrong with what is said of a film; empty where nothing is.
std::string findFilmError(const WindowCommand& command, const Texts& texts) {
  if (texts.gif.empty()) return texts.until.empty() ? "" : "--until requires --gif";
  if (!texts.gif.ends_with(".gif"))
    return fmt::format("--gif needs a file that ends with .gif, found {}", in_quotes(texts.gif));
  if (!texts.screenshot.empty()) return "--gif and --screenshot cannot be combined";
  if (texts.subject.empty() || texts.view == "gallery") return "--gif requires a scenario or a run file";
  if (!command.until) return "--gif needs --until, the end time of the animation";
  if (*command.until <= command.seek.value_or(Instant::start())) return "--until needs a time later than --seek";
  return {};
}

// Reads --step. Returns what is wrong with the options of a lesson; empty where nothing is.
std::string readLessonOptions(const CLI::App& app, const Texts& texts, WindowCommand& command) {
  const bool isOneLesson = command.isLesson && !lesson::is_course(texts.subject);
  for (const char* option : {"--step", "--answer", "--notes"})
    if (!isOneLesson && app.count(option) > 0) return fmt::format("{} requires one lesson", option);
  if (!command.isLesson) return {};
  if (!isOneLesson && app.count("--seed") > 0) return "--seed requires one lesson";
  for (const char* option : {"--variant", "--set", "--compare", "--seek", "--view", "--gif", "--until", "--diagram",
                             "--diagram-only", "--follow", "--request", "--no-narration"})
    if (app.count(option) > 0)
      return fmt::format("{} applies to one run, but {} is a lesson", option, in_quotes(texts.subject));
  if (texts.screenshot.ends_with(".svg")) return "--screenshot of a lesson needs a file that ends with .png";
  command.showsAllSteps = texts.step == "all";
  if (command.showsAllSteps && texts.screenshot.empty()) return "--step all requires --screenshot";
  if (command.showsAllSteps) return command.showsAnswer ? "--step all includes the answers: omit --answer" : "";
  if (!texts.step.empty() && (!readWhole(texts.step, command.step) || command.step == 0))
    return fmt::format("--step needs a step's number from 1, or `all`, found {}", in_quotes(texts.step));
  return {};
}

// Returns what is wrong with the options of a challenge, or an empty text.
std::string findChallengeError(const CLI::App& app, const Texts& texts, const WindowCommand& command) {
  if (!command.isChallenge) return texts.design.empty() ? "" : "--design requires a challenge";
  for (const char* option : {"--seed", "--variant", "--set", "--program", "--compare", "--seek", "--view", "--gif",
                             "--until", "--diagram", "--diagram-only", "--follow", "--request", "--no-narration"})
    if (app.count(option) > 0)
      return fmt::format("{} applies to one run, but {} is a challenge", option, in_quotes(texts.subject));
  if (texts.screenshot.ends_with(".svg")) return "--screenshot of a challenge needs a file that ends with .png";
  if (texts.design.empty()) return {};
  const auto text = read_text_file(texts.design);
  return text ? "" : fmt::format("--design {}: {}", texts.design, text.error().text);
}

tl::expected<void, CommandError> parseArguments(CLI::App& app, const std::vector<std::string>& arguments) {
  try {
    std::vector<std::string> words = arguments;
    words.insert(words.begin(), "gui");
    words = declared_arguments(std::move(words));
    std::vector<std::string> reversed(words.rbegin(), words.rend() - 1);
    app.parse(reversed);
  } catch (const CLI::CallForHelp&) {
    return tl::unexpected(CommandError{app.help(), 0});
  } catch (const CLI::ExtrasError&) {
    const std::vector<std::string> left = app.remaining(true);
    return refusal(fmt::format("unexpected argument {}", in_quotes(left.empty() ? "" : left.front())));
  } catch (const CLI::ParseError& wrong) {
    return refusal(cli::usage_error(app, wrong));
  }
  if (const std::string empty = cli::find_empty_value(app); !empty.empty()) return refusal(empty);
  return {};
}

// Copies the options that need no check.
void copyOptions(const Texts& texts, FileKind kind, WindowCommand& command) {
  command.subject = QString::fromStdString(texts.subject);
  command.isRunFile = kind == FileKind::run_file;
  command.isBatch = kind == FileKind::results || kind == FileKind::experiment;
  command.isLesson = kind == FileKind::lesson;
  command.isChallenge = kind == FileKind::challenge;
  command.isTraces = kind == FileKind::traces;
  command.design = qt(texts.design);
  command.diagram = qt(diagram_id(texts.diagram));
  command.follow = QString::fromStdString(texts.follow);
  command.compare = QString::fromStdString(texts.compare);
  command.variant = QString::fromStdString(texts.variant);
  for (const std::string& change : texts.set) command.set << QString::fromStdString(change);
  command.screenshot = QString::fromStdString(texts.screenshot);
  command.gif = QString::fromStdString(texts.gif);
}

// Each of the following functions returns the first mistake in its options, or an empty text.
std::string findNewSystemError(const CLI::App& app, const Texts& texts, const WindowCommand& command) {
  if (command.isNew && !texts.subject.empty()) return "--new takes no scenario or other subject";
  for (const char* option : {"--seek", "--view", "--present"})
    if (command.isNew && app.count(option) > 0) return fmt::format("{} and --new cannot be combined", option);
  return {};
}

std::string findRunOptionError(const CLI::App& app, const Texts& texts, const WindowCommand& command) {
  for (const char* option : {"--seed", "--variant", "--set", "--compare", "--seek", "--view", "--gif", "--until"})
    if ((command.isBatch || command.isTraces) && app.count(option) > 0)
      return fmt::format("{} applies to one run, but {} {}", option, in_quotes(texts.subject),
                         command.isBatch ? "is a batch" : "holds traces");
  for (const char* option : {"--diagram", "--diagram-only", "--follow", "--request", "--no-narration"})
    if (app.count(option) > 0 && (command.isBatch || command.isTraces || texts.subject.empty()))
      return fmt::format("{} requires a scenario or a run file", option);
  if (command.isDiagramOnly && !texts.follow.empty()) return "--diagram-only and --follow cannot be combined";
  if (command.isNarrationHidden && !texts.compare.empty()) return "--no-narration and --compare cannot be combined";
  return {};
}

std::string readRequestOption(const CLI::App& app, const Texts& texts, WindowCommand& command) {
  command.request = read_request_name(texts.request);
  if (app.count("--request") > 0 && !command.request)
    return fmt::format("--request needs CLIENT:KEY@TIME, such as client-1:3@1.2s, found {}", in_quotes(texts.request));
  for (const char* option : {"--follow", "--seek", "--diagram", "--diagram-only"})
    if (command.request && app.count(option) > 0) return fmt::format("--request and {} cannot be combined", option);
  return {};
}

std::string readNumericOptions(const Texts& texts, WindowCommand& command) {
  if (!readWhole(texts.seed, command.seed))
    return fmt::format("--seed needs a whole number from 0 to {}, found {}", std::numeric_limits<std::uint64_t>::max(),
                       in_quotes(texts.seed));
  for (const auto& [option, text, instant] :
       {std::tuple("--seek", &texts.seek, &command.seek), std::tuple("--until", &texts.until, &command.until)}) {
    if (text->empty()) continue;
    const auto read = read_duration(*text);
    if (!read || *read < Duration())
      return fmt::format("{} needs a time of the run such as 3.2s, found {}", option, in_quotes(*text));
    *instant = Instant::at(*read);
  }
  if (!texts.size.empty()) {
    command.size = readSize(texts.size);
    if (command.size.isEmpty())
      return fmt::format("--size needs WIDTHxHEIGHT such as 1920x1080, each from {} to {}, found {}", kLeastPixels,
                         kMostPixels, in_quotes(texts.size));
  }
  return {};
}

std::string findPictureError(const Texts& texts, const WindowCommand& command) {
  const bool isPicture = texts.screenshot.ends_with(".png") || texts.screenshot.ends_with(".svg");
  if (!texts.screenshot.empty() && !isPicture)
    return fmt::format("--screenshot needs a file that ends with .png or .svg, found {}", in_quotes(texts.screenshot));
  if (!texts.compare.empty() && !command.isRunFile)
    return "--compare requires two run files: record them with `orrery run --trace FILE`";
  if (!texts.compare.empty() && !texts.gif.empty()) return "--gif and --compare cannot be combined";
  return {};
}

std::string readProgramOptions(const Texts& texts, WindowCommand& command) {
  if (!texts.nodes.empty() && (texts.subject.empty() || command.isLesson || command.isTraces))
    return "--node requires a scenario, a run file, an experiment or results";
  if (const auto bound = read_bindings(texts.nodes).and_then(bind_programs); !bound) return bound.error();
  for (const BoundProgram& program : bound_programs())
    command.nodes << QString::fromStdString(fmt::format("{}={}", program.group, program.path));
  return {};
}

std::string findScenarioOptionError(const CLI::App& app, const Texts& texts, const WindowCommand& command) {
  for (const char* option : {"--seed", "--variant", "--set"})
    if (app.count(option) > 0 && (command.isRunFile || texts.subject.empty()))
      return fmt::format("{} requires a scenario: a run file is already recorded", option);
  return {};
}

std::string readWindowOptions(const CLI::App& app, const Texts& texts, WindowCommand& command) {
  std::string wrong = findChallengeError(app, texts, command);
  if (wrong.empty()) wrong = readLessonOptions(app, texts, command);
  if (wrong.empty()) wrong = findRunOptionError(app, texts, command);
  if (wrong.empty()) wrong = readRequestOption(app, texts, command);
  if (wrong.empty()) wrong = readNumericOptions(texts, command);
  if (wrong.empty() && !texts.view.empty()) wrong = readView(texts.view, command);
  if (wrong.empty()) wrong = findPictureError(texts, command);
  if (wrong.empty()) wrong = readProgramOptions(texts, command);
  if (wrong.empty()) wrong = findFilmError(command, texts);
  if (wrong.empty()) wrong = findScenarioOptionError(app, texts, command);
  return wrong;
}

}  // namespace

tl::expected<WindowCommand, CommandError> readCommand(const std::vector<std::string>& arguments) {
  WindowCommand command;
  Texts texts;
  CLI::App app{kAbout, "orrery gui"};
  declare(app, texts, command);
  if (const auto parsed = parseArguments(app, arguments); !parsed) return tl::unexpected(parsed.error());
  if (const std::string wrong = findNewSystemError(app, texts, command); !wrong.empty()) return refusal(wrong);
  for (const std::string& wrong :
       {wrongKindError(texts.subject), cli::wrong_kind_error(texts.compare, {FileKind::run_file})})
    if (!wrong.empty()) return tl::unexpected(CommandError{fmt::format("orrery gui: {}\n", wrong), kBadInput});
  const FileKind kind = texts.subject.empty() ? FileKind::scenario : kindOf(texts.subject);
  copyOptions(texts, kind, command);
  if (const std::string wrong = readWindowOptions(app, texts, command); !wrong.empty()) return refusal(wrong);
  if (command.isTraces) return command;
  if (const std::string wrong = command.isBatch ? findBatchError(kind, texts.subject)
                                                : findSubjectError(command, texts, app.count("--seed") > 0);
      !wrong.empty())
    return tl::unexpected(CommandError{wrong, kBadInput});
  return command;
}

}  // namespace orrery::gui
