#include "window_command.h"

#include <charconv>
#include <tuple>

#include <fmt/format.h>

#include "apps/cli/common/loading.h"
#include "apps/cli/dispatch/file_rules.h"
#include "apps/cli/dispatch/parser.h"
#include "apps/cli/gui/command_gui.h"
#include "base/core/value_text.h"
#include "models/batch_results.h"
#include "models/file_kind.h"
#include "models/qt_text.h"
#include "parts/kit/program_binding.h"
#include "run/programs.h"
#include "run/run_file/run_file.h"
#include "scenario/document/text_file.h"
#include "scenario/language/language.h"
#include "scenario/picture_name.h"
#include "screens/analysis.h"
#include "study/experiment/planning/experiment_file.h"
#include "teaching/challenge/challenge.h"
#include "teaching/exercise/catalog.h"
#include "teaching/lesson/catalog.h"
#include "views/panels/panel.h"

namespace orrery::gui {

namespace {

using Texts = cli::GuiOptions;

tl::unexpected<CommandError> earlyExit(const cli::EarlyExit& exit) {
  return tl::unexpected(CommandError{exit.text, static_cast<int>(exit.code)});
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
  for (const auto& tab : screens::Analysis::kTabs) known.emplace_back(tab.id);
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

std::string findRunFileError(const std::string& path) {
  const auto file = run_file::RunFile::open(path);
  return file ? "" : fmt::format("orrery gui: {}\n", file.error());
}

// A group without a program is no error: the window asks for it.
std::string findBindingError(const Scenario& scenario) {
  return scenario.variants.empty() || !scenario.variant.empty() ? unused_binding_error(program_groups(scenario)) : "";
}

// What is wrong with the subject; empty where nothing is.
std::string findSubjectError(WindowCommand& command, const Texts& texts) {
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
  if (scenario && !texts.seed) command.seed = scenario->seed;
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
  if (texts.gif.empty()) return {};
  if (!texts.gif.ends_with(".gif"))
    return fmt::format("--gif needs a file that ends with .gif, found {}", in_quotes(texts.gif));
  if (texts.subject.empty() || texts.view == "gallery") return "--gif requires a scenario or a run file";
  if (!command.until) return "--gif needs --until, the end time of the animation";
  if (*command.until <= command.seek.value_or(Instant::start())) return "--until needs a time later than --seek";
  return {};
}

// Reads --step. Returns what is wrong with the options of a lesson; empty where nothing is.
std::string readLessonOptions(const cli::Command& given, const Texts& texts, WindowCommand& command) {
  const bool isOneLesson = command.isLesson && !lesson::is_course(texts.subject);
  for (const char* option : {"--step", "--answer", "--notes"})
    if (!isOneLesson && given.has(option)) return fmt::format("{} requires one lesson", option);
  if (!command.isLesson) return {};
  if (!isOneLesson && texts.seed) return "--seed requires one lesson";
  for (const char* option : {"--variant", "--set", "--compare", "--seek", "--view", "--gif", "--until", "--diagram",
                             "--diagram-only", "--follow", "--request", "--no-narration"})
    if (given.has(option))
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
std::string findChallengeError(const cli::Command& given, const Texts& texts, const WindowCommand& command) {
  if (!command.isChallenge) return texts.design.empty() ? "" : "--design requires a challenge";
  for (const char* option :
       {"--seed", "--seeds", "--variant", "--set", "--program", "--compare", "--seek", "--view", "--gif", "--until",
        "--diagram", "--diagram-only", "--follow", "--request", "--no-narration"})
    if (given.has(option))
      return fmt::format("{} applies to one run, but {} is a challenge", option, in_quotes(texts.subject));
  if (texts.screenshot.ends_with(".svg")) return "--screenshot of a challenge needs a file that ends with .png";
  if (texts.design.empty()) return {};
  const auto text = read_text_file(texts.design);
  return text ? "" : fmt::format("--design {}: {}", texts.design, text.error().text);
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
  command.seed = texts.seed.value_or(command.seed);
  command.isNew = texts.is_new;
  command.isDiagramOnly = texts.is_diagram_only;
  command.isNarrationHidden = texts.hides_narration;
  command.showsAnswer = texts.shows_answer;
  command.showsNotes = texts.shows_notes;
  command.dark = texts.dark;
  command.present = texts.present;
}

// Each of the following functions returns the first mistake in its options, or an empty text.
std::string findRunOptionError(const cli::Command& given, const Texts& texts, const WindowCommand& command) {
  for (const char* option :
       {"--seed", "--seeds", "--variant", "--set", "--compare", "--seek", "--view", "--gif", "--until"})
    if ((command.isBatch || command.isTraces) && given.has(option))
      return fmt::format("{} applies to one run, but {} {}", option, in_quotes(texts.subject),
                         command.isBatch ? "is a batch" : "holds traces");
  for (const char* option : {"--diagram", "--diagram-only", "--follow", "--request", "--no-narration"})
    if (given.has(option) && (command.isBatch || command.isTraces || texts.subject.empty()))
      return fmt::format("{} requires a scenario or a run file", option);
  return {};
}

std::string readRequestOption(const cli::Command& given, const Texts& texts, WindowCommand& command) {
  command.request = read_request_name(texts.request);
  if (given.has("--request") && !command.request)
    return fmt::format("--request needs CLIENT:KEY@TIME, such as client-1:3@1.2s, found {}", in_quotes(texts.request));
  return {};
}

std::string readNumericOptions(const Texts& texts, WindowCommand& command) {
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
  return {};
}

std::string readProgramOptions(const cli::Command& given, const Texts& texts, WindowCommand& command) {
  if (given.has("--program") && (texts.subject.empty() || command.isLesson || command.isTraces))
    return "--node requires a scenario, a run file, an experiment or results";
  for (const BoundProgram& program : bound_programs())
    command.nodes << QString::fromStdString(fmt::format("{}={}", program.group, program.path));
  return {};
}

std::string findScenarioOptionError(const cli::Command& given, const Texts& texts, const WindowCommand& command) {
  for (const char* option : {"--seed", "--seeds", "--variant", "--set"})
    if (given.has(option) && (command.isRunFile || texts.subject.empty()))
      return fmt::format("{} requires a scenario: a run file is already recorded", option);
  return {};
}

std::string readWindowOptions(const cli::Command& given, const Texts& texts, WindowCommand& command) {
  std::string wrong = findChallengeError(given, texts, command);
  if (wrong.empty()) wrong = readLessonOptions(given, texts, command);
  if (wrong.empty()) wrong = findRunOptionError(given, texts, command);
  if (wrong.empty()) wrong = readRequestOption(given, texts, command);
  if (wrong.empty()) wrong = readNumericOptions(texts, command);
  if (wrong.empty() && !texts.view.empty()) wrong = readView(texts.view, command);
  if (wrong.empty()) wrong = findPictureError(texts, command);
  if (wrong.empty()) wrong = readProgramOptions(given, texts, command);
  if (wrong.empty()) wrong = findFilmError(command, texts);
  if (wrong.empty()) wrong = findScenarioOptionError(given, texts, command);
  return wrong;
}

}  // namespace

tl::expected<WindowCommand, CommandError> readCommand(const std::vector<std::string>& arguments) {
  WindowCommand command;
  Texts texts;
  cli::Command given = cli::declare_gui(texts);
  if (const auto parsed = cli::parse_arguments(given, arguments); !parsed) return earlyExit(parsed.error());
  const FileKind kind = texts.subject.empty() ? FileKind::scenario : kindOf(texts.subject);
  copyOptions(texts, kind, command);
  if (const std::string wrong = readWindowOptions(given, texts, command); !wrong.empty())
    return earlyExit(cli::usage_error("gui", wrong));
  if (const auto safe = cli::protect_files(given); !safe)
    return earlyExit({fmt::format("orrery gui: {}\n", safe.error())});
  if (command.isTraces) return command;
  if (const std::string wrong =
          command.isBatch ? findBatchError(kind, texts.subject) : findSubjectError(command, texts);
      !wrong.empty())
    return tl::unexpected(CommandError{wrong, kBadInput});
  return command;
}

}  // namespace orrery::gui
