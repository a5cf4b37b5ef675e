#include "lesson/format.h"

namespace orrery::lesson {

namespace {

using key_table::FormatKey;
using key_table::FormatSection;
using enum key_table::KeyForm;

constexpr FormatKey kLessonKeys[] = {
    {"lesson", whole, "Version of the file format; must be 1", {}, true},
    {"title", text, "Title of the lesson", {}, true},
    {"summary", text, "One or two sentences for the gallery and the first step"},
    {"pattern", text, "The pattern that it teaches"},
    {"minutes", whole, "Its length in class"},
    {"order", whole, "Its position in a course"},
    {"goals", texts, "Learning goals"},
    {"terms", texts, "Glossary terms that it uses"},
    {"exercise", text, "The exercise that the closing step names"},
    {"runs", named, "Runs by name", "run"},
    {"moments", named, "Moments by name; each can be used in any run", "moment"},
    {"steps", list, "The steps, in order", "step", true},
};
constexpr FormatKey kRunKeys[] = {
    {"scenario", text, "A shipped scenario's name, or a path relative to the lesson", {}, true},
    {"title", text, "Caption of the run"},
    {"variant", text, "The variant to run"},
    {"seed", whole, "A fixed seed; by default the lesson's"},
    {"set", settings, "Settings to override, as PATH: VALUE"},
    {"faults", values, "Faults and admin commands to add"},
};
constexpr FormatKey kMomentKeys[] = {
    {"event", text, "An event's name"},
    {"fault", text, "A fault's id, or ID.end"},
    {"message", text, "A message that arrives, or any"},
    {"lost", text, "A message that is lost, or any"},
    {"timer", text, "A timer that fires, or any"},
    {"state", text, "A field that changes"},
    {"request", text, "A client operation that starts, or any"},
    {"response", text, "A client operation that ends, or any"},
    {"at", one, "Another moment", "moment"},
    {"of", text, "The node or group at which it happens"},
    {"where", labelled, "Properties and their values; a value may start with a comparison, such as > 3"},
    {"after", one, "Only matches after this moment", "moment"},
    {"before", one, "Only matches before this moment", "moment"},
    {"nth", text, "Which match: a number from 1, or last"},
    {"plus", duration, "Stop this much later"},
    {"minus", duration, "Stop this much earlier"},
};
constexpr FormatKey kStepKeys[] = {
    {"title", text, "Heading, which later steps keep"},
    {"say", text, "One or two sentences"},
    {"notes", text, "Speaker notes"},
    {"run", one, "The run to show; by default that of the step before", "run"},
    {"from", one, "Where playback starts", "moment"},
    {"stop", one, "Where playback stops", "moment"},
    {"view", texts, "stage or a diagram, a panel, or one of each"},
    {"highlight", one, "What to mark in the picture", "highlight"},
    {"figures", labelled, "Labels and texts shown with the picture"},
    {"check", texts, "Conditions that the step's words rely on"},
    {"points", texts, "A list shown instead of a picture"},
    {"table", rows, "Rows shown instead of a picture; the first is the heading"},
    {"compare", list, "Two runs side by side", "run"},
    {"ask", one, "A question, asked while the future is hidden", "ask"},
    {"try", one, "A goal to reach with knobs or commands", "try"},
};
constexpr FormatKey kHighlightKeys[] = {
    {"nodes", texts, "Nodes or groups"},
    {"labels", texts, "Texts in the diagram"},
    {"event", one, "An event or message", "moment"},
};
constexpr FormatKey kAskKeys[] = {
    {"question", text, "The question", {}, true},
    {"context", text, "The situation, for worksheets and Moodle; by default `say`"},
    {"choices", choices, "A list of choices, or { nodes: GROUP }", "choice", true},
    {"answer", text, "The text of the right choice"},
    {"multiple", flag, "Whether several choices can be right"},
    {"reveal", one, "The moment that shows the answer", "moment"},
    {"highlight", one, "What to mark with the answer", "highlight"},
    {"figures", labelled, "Labels and texts shown with the answer"},
    {"explanation", text, "Why the answer is right", {}, true},
};
constexpr FormatKey kChoiceKeys[] = {
    {"text", text, "The choice", {}, true},
    {"when", texts, "Conditions under which it is right, or otherwise"},
    {"feedback", text, "Shown to a student who picks it when it is wrong"},
};
constexpr FormatKey kNodeChoiceKeys[] = {{"nodes", texts, "Groups or nodes; each node is a choice", {}, true}};
constexpr FormatKey kTryKeys[] = {
    {"goal", texts, "Conditions to meet", {}, true},
    {"knobs", list, "Settings that the student can change", "knob"},
    {"commands", list, "Faults or admin commands that the student can add", "command"},
    {"hint", text, "Shown while the goal is missed"},
    {"explanation", text, "Shown once the goal is met", {}, true},
};
constexpr FormatKey kKnobKeys[] = {
    {"path", text, "The setting's path", {}, true},
    {"label", text, "Its name on the screen", {}, true},
    {"values", values, "Its values; the first is the initial one", {}, true},
};
constexpr FormatKey kCommandKeys[] = {
    {"label", text, "Its name on the screen", {}, true},
    {"fault", settings, "The fault or admin command, as in a scenario", {}, true},
};

constexpr FormatSection kFormatSections[] = {
    {"lesson", kLessonKeys}, {"run", kRunKeys, true},       {"moment", kMomentKeys, true}, {"step", kStepKeys},
    {"ask", kAskKeys},       {"choice", kChoiceKeys, true}, {"highlight", kHighlightKeys}, {"try", kTryKeys},
    {"knob", kKnobKeys},     {"command", kCommandKeys},     {"choices", kNodeChoiceKeys},
};

}  // namespace

void check_format(const YamlNode& root, Reporter& reporter) { key_table::check(root, kFormatSections, reporter); }

key_table::Format file_format() { return kFormatSections; }

}  // namespace orrery::lesson
