// The keys of a challenge's file.
#include "teaching/challenge/challenge.h"

namespace orrery::challenge {

namespace {

using language::required_shaped;
using language::required_value;
using language::Shape;
using language::shaped;

constexpr std::string_view kAmounts = "0..1000000";

constexpr language::Key kPartKeys[] = {
    required_value("id", ParameterType::name, "", "The id of a move, or a new name for a part with `set`"),
    required_value("price", ParameterType::integer, kAmounts, "The price of each use"),
    language::value("name", ParameterType::text, "", "", "Its name on the tile; a move has one already"),
    language::value("help", ParameterType::text, "", "", "A few words on what it does; a move has them already"),
    shaped("at", Shape::texts, "The only places where it may go, each written as GROUP or CALLER -> TARGET"),
    shaped("set", Shape::settings, "What the part changes, if it is not a move: paths with values, as in a variant"),
};
constexpr language::Section kPart{
    .name = "part", .help = "A tile of the palette", .keys = kPartKeys, .is_literal = true};

constexpr language::Key kSettingKeys[] = {
    required_value("path", ParameterType::text, "", "The setting, such as system.database.workers"),
    required_value("label", ParameterType::text, "", "Its name for students"),
    language::value("range", ParameterType::text, "", "",
                    "The lowest and the highest value, such as 1..4; in a list, of each number"),
    shaped("values", Shape::values, "In place of `range`: the allowed values"),
    language::value("price", ParameterType::integer, "0", kAmounts,
                    "The price of each unit by which a whole number grows, or else of any change"),
};
constexpr language::Section kSetting{
    .name = "setting", .help = "A setting that students may change", .keys = kSettingKeys, .is_literal = true};

constexpr language::Key kStageKeys[] = {
    required_value("id", ParameterType::name, "", "Its name in results"),
    required_value("title", ParameterType::text, "", "What happens in it"),
    required_value("points", ParameterType::integer, kAmounts, "Awarded if the stage holds at every seed"),
    required_value("seeds", ParameterType::text, "", "The public seeds, such as 1..3"),
    shaped("set", Shape::settings, "Settings that are applied after the design, such as a higher load"),
    shaped("faults", Shape::values, "Faults as in a scenario; each may have `if_group` or `unless_group`"),
    shaped("goals", Shape::values, "Further goals of this stage"),
    shaped("accept", Shape::texts, "Further damage that this stage tolerates"),
};
constexpr language::Section kStage{
    .name = "stage", .help = "A run that judges the design", .keys = kStageKeys, .is_literal = true};

constexpr language::Key kChallengeKeys[] = {
    required_value("orrery-challenge", ParameterType::integer, "0..",
                   "Version of the file format: 2. A file of format 1 is upgraded as it is read"),
    required_value("title", ParameterType::text, "", "Title of the challenge"),
    language::value("minutes", ParameterType::integer, "0", kAmounts, "The time that a student needs"),
    required_value("brief", ParameterType::text, "", "The story and the task, as plain text"),
    required_shaped("start", Shape::settings, "The first design: `run_for`, `system` and other keys of a scenario"),
    shaped("fixed", Shape::texts, "Groups that moves do not change; clients are always fixed"),
    required_value("budget", ParameterType::integer, kAmounts, "The highest price of a design that earns points"),
    required_value("best_price", ParameterType::integer, kAmounts, "The price of the cheapest known solution"),
    shaped("parts", Shape::section_list, "The parts that students may add", &kPart),
    shaped("settings", Shape::section_list, "The settings that students may change without a part", &kSetting),
    shaped("goals", Shape::values,
           "The goals of all stages: expectations with a `label`; each may have `if_group` or `unless_group`"),
    shaped("accept", Shape::texts,
           "Damage that all stages tolerate, as in a scenario: [lost writes at db]. Any other damage fails a stage"),
    required_shaped("stages", Shape::section_list, "The stages", &kStage),
    shaped("hints", Shape::texts, "Hints, which are shown one at a time"),
    language::value("explanation", ParameterType::text, "", "", "Plain text that is shown after passing"),
};
constexpr language::Section kChallenge{
    .name = "challenge", .help = "Top-level keys", .keys = kChallengeKeys, .is_file = true, .is_literal = true};
constexpr const language::Section* kChallengeFormat[] = {&kChallenge, &kPart, &kSetting, &kStage};

}  // namespace

language::Format file_format() { return kChallengeFormat; }

}  // namespace orrery::challenge
