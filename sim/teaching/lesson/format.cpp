#include "teaching/lesson/format.h"

namespace orrery::lesson {

// Named, so that the short names below stay out of the other files of this unit.
namespace declared {
namespace {

using enum ParameterType;
using language::Key, language::Section, language::Shape;
using language::required_shaped, language::required_value, language::shaped, language::value;

extern const Section kRun, kMoment, kStep, kAsk, kChoice, kHighlight, kTry, kKnob, kCommand, kNodeChoices, kReading;

constexpr Key kLessonKeys[] = {
    required_value("lesson", integer, "0..",
                   "Version of the file format: 2. A file of format 1 is upgraded as it is read"),
    required_value("title", text, "", "Title of the lesson"),
    value("summary", text, "", "", "One or two sentences for the gallery and the first step"),
    value("pattern", text, "", "", "The pattern that it teaches"),
    value("minutes", integer, "", "0..", "Its length in class"),
    value("order", integer, "", "0..", "Its position in a course"),
    shaped("goals", Shape::texts, "Learning goals"),
    shaped("terms", Shape::texts, "Glossary terms that it uses"),
    value("exercise", text, "", "", "The exercise that a closing step names"),
    shaped("readings", Shape::section_list, "Sources for further reading, which the last step lists", &kReading),
    shaped("runs", Shape::section_map, "Runs by name", &kRun),
    shaped("moments", Shape::section_map, "Moments by name; each can be used in any run", &kMoment),
    required_shaped("steps", Shape::section_list, "The steps, in order", &kStep),
};
constexpr Key kRunKeys[] = {
    required_value("scenario", text, "", "A shipped scenario's name, or a path relative to the lesson"),
    value("title", text, "", "", "Caption of the run"),
    value("variant", text, "", "", "The variant to run"),
    value("seed", integer, "", "0..", "A fixed seed; by default the lesson's"),
    shaped("set", Shape::settings, "Settings to override, as PATH: VALUE"),
    shaped("faults", Shape::faults, "Faults and admin commands to add"),
};
constexpr Key kMomentKeys[] = {
    value("event", text, "", "", "An event's name"),
    value("fault", text, "", "", "A fault's id, or ID.end"),
    value("message", text, "", "", "A message that arrives, or any"),
    value("lost", text, "", "", "A message that is lost, or any"),
    value("timer", text, "", "", "A timer that fires, or any"),
    value("state", text, "", "", "A field that changes"),
    value("request", text, "", "", "A client operation that starts, or any"),
    value("response", text, "", "", "A client operation that ends, or any"),
    shaped("at", Shape::section, "Another moment", &kMoment),
    value("of", text, "", "", "The node or group at which it happens"),
    shaped("where", Shape::text_map, "Properties and their values; a value may start with a comparison, such as > 3"),
    shaped("after", Shape::section, "Only matches after this moment", &kMoment),
    shaped("before", Shape::section, "Only matches before this moment", &kMoment),
    value("nth", text, "", "", "Which match: a number from 1, or last"),
    value("plus", duration, "", "0ns..", "Stop this much later"),
    value("minus", duration, "", "0ns..", "Stop this much earlier"),
};
constexpr Key kStepKeys[] = {
    value("title", text, "", "", "Heading, which later steps keep"),
    value("say", text, "", "", "One or two sentences"),
    value("notes", text, "", "", "Speaker notes"),
    shaped("run", Shape::section, "The run to show; by default that of the step before", &kRun),
    shaped("from", Shape::section, "Where playback starts", &kMoment),
    shaped("stop", Shape::section, "Where playback stops", &kMoment),
    shaped("view", Shape::texts, "stage or a diagram, a panel, or one of each"),
    shaped("highlight", Shape::section, "What to mark in the picture", &kHighlight),
    shaped("figures", Shape::text_map, "Labels and texts shown with the picture"),
    shaped("check", Shape::texts, "Conditions that the step's words rely on"),
    shaped("points", Shape::texts, "A list shown instead of a picture"),
    shaped("table", Shape::table, "Rows shown instead of a picture; the first is the heading"),
    shaped("compare", Shape::section_list, "Two runs side by side", &kRun),
    shaped("ask", Shape::section, "A question, asked while the future is hidden", &kAsk),
    shaped("try", Shape::section, "A goal to reach with knobs or commands", &kTry),
};
constexpr Key kHighlightKeys[] = {
    shaped("nodes", Shape::texts, "Nodes or groups"),
    shaped("labels", Shape::texts, "Texts in the diagram"),
    shaped("event", Shape::section, "An event or message", &kMoment),
};
constexpr Key kAskKeys[] = {
    required_value("question", text, "", "The question"),
    value("context", text, "", "", "The situation, for worksheets and Moodle; by default `say`"),
    {{"choices", text, "", "", "A list of choices, or { nodes: GROUP }"},
     true,
     Shape::section_list,
     &kChoice,
     &kNodeChoices},
    value("answer", text, "", "", "The text of the right choice"),
    value("multiple", boolean, "", "", "Whether several choices can be right"),
    shaped("reveal", Shape::section, "The moment that shows the answer", &kMoment),
    shaped("highlight", Shape::section, "What to mark with the answer", &kHighlight),
    shaped("figures", Shape::text_map, "Labels and texts shown with the answer"),
    required_value("explanation", text, "", "Why the answer is right"),
};
constexpr Key kChoiceKeys[] = {
    required_value("text", text, "", "The choice"),
    shaped("when", Shape::texts, "Conditions under which it is right, or otherwise"),
    value("feedback", text, "", "", "Shown to a student who picks it when it is wrong"),
};
constexpr Key kNodeChoiceKeys[] = {
    required_shaped("nodes", Shape::texts, "Groups or nodes; each node is a choice"),
};
constexpr Key kTryKeys[] = {
    required_shaped("goal", Shape::texts, "Conditions to meet"),
    shaped("knobs", Shape::section_list, "Settings that the student can change", &kKnob),
    shaped("commands", Shape::section_list, "Faults or admin commands that the student can add", &kCommand),
    value("hint", text, "", "", "Shown while the goal is missed"),
    required_value("explanation", text, "", "Shown once the goal is met"),
};
constexpr Key kKnobKeys[] = {
    required_value("path", text, "", "The setting's path"),
    required_value("label", text, "", "Its name on the screen"),
    required_shaped("values", Shape::values, "Its values; the first is the initial one"),
};
constexpr Key kCommandKeys[] = {
    required_value("label", text, "", "Its name on the screen"),
    required_shaped("fault", Shape::settings, "The fault or admin command, as in a scenario"),
};
constexpr Key kReadingKeys[] = {
    required_value("title", text, "", "Its title, with its author or publisher"),
    required_value("url", text, "", "Its address, which starts with https:// or http://"),
    value("about", text, "", "", "What the student finds there"),
};

constexpr Section literal(std::string_view name, std::string_view help, std::span<const Key> keys,
                          bool may_be_text = false) {
  return {.name = name, .help = help, .keys = keys, .is_literal = true, .may_be_text = may_be_text};
}

constexpr Section kLesson{
    .name = "lesson", .help = "Top-level keys of a lesson", .keys = kLessonKeys, .is_file = true, .is_literal = true};
constexpr Section kRun = literal("run", "A run of a scenario, or the name of one", kRunKeys, true);
constexpr Section kMoment = literal("moment", "A point in a run, or the name of one", kMomentKeys, true);
constexpr Section kStep = literal("step", "One screen of the lesson", kStepKeys);
constexpr Section kAsk = literal("ask", "A multiple-choice question", kAskKeys);
constexpr Section kChoice = literal("choice", "A possible answer, or only its text", kChoiceKeys, true);
constexpr Section kHighlight = literal("highlight", "What to mark in the picture", kHighlightKeys);
constexpr Section kTry = literal("try", "A goal to reach with knobs or commands", kTryKeys);
constexpr Section kKnob = literal("knob", "A setting that the student can change", kKnobKeys);
constexpr Section kCommand = literal("command", "A fault or admin command that the student can add", kCommandKeys);
constexpr Section kNodeChoices = literal("choices", "One choice for each node", kNodeChoiceKeys);
constexpr Section kReading = literal("reading", "A source for further reading", kReadingKeys);

constexpr const Section* kFormat[] = {&kLesson,    &kRun, &kMoment, &kStep,    &kAsk,         &kChoice,
                                      &kHighlight, &kTry, &kKnob,   &kCommand, &kNodeChoices, &kReading};

}  // namespace
}  // namespace declared

language::Format file_format() { return declared::kFormat; }

}  // namespace orrery::lesson
