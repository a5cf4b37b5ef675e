// Reads the text of a challenge.
#include "teaching/challenge/challenge.h"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "base/input/installation.h"
#include "base/text/ascii.h"
#include "scenario/document/check_form.h"
#include "scenario/document/yaml_edit.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/migration/migration.h"
#include "scenario/stored_text.h"
#include "study/moves/catalogue.h"
#include "teaching/catalog.h"
#include "teaching/challenge/offers.h"
#include "teaching/challenge/stage.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

std::int64_t integer_at(const YamlNode& map, std::string_view key) {
  return read_integer(text_at(map, key)).value_or(0);
}

// The number of the version that froze the challenge; empty unless that is another version than this one.
std::string earlier_version_of(const YamlNode& root, const std::string& path) {
  if (child(root, kFrozenByKey) != nullptr) return text_at(root, kFrozenByKey);
  const std::filesystem::path file = path;
  if (file.filename() != teaching::kChallengeFile) return {};
  const auto number_of = [](std::string_view version) { return std::string(version.substr(0, version.find(' '))); };
  const std::string frozen = file_text((file.parent_path() / teaching::kFrozenFile).string()).value_or("");
  const std::string number = number_of(text_at(parse_map(frozen).value_or(empty_map()), "orrery_version"));
  return number == number_of(program_version()) ? "" : number;
}

// A frozen challenge cannot be corrected, so it keeps the settings that are now refused.
void mark_if_stored(YamlNode& start, const Challenge& challenge, const YamlNode& root) {
  if (std::error_code error;
      child(root, kFrozenByKey) != nullptr ||
      std::filesystem::exists(std::filesystem::path(challenge.path).replace_filename(teaching::kFrozenFile), error))
    if (const auto marked = parse_map(stored_text(document_yaml(start)));
        marked && child(*marked, kStoredKey) != nullptr)
      put(start, kStoredKey, *child(*marked, kStoredKey));
}

YamlNode read_start(const Challenge& challenge, const YamlNode& root, Reporter& reporter) {
  const std::vector<std::string_view> allowed{"run_for", "warm_up", "network", "call_defaults", "system", "show"};
  const YamlNode& given = *child(root, "start");
  YamlNode start = empty_map();
  put(start, "orrery", text_node(std::to_string(language::kVersion)));
  put(start, "title", *child(root, "title"));
  for (const YamlEntry& entry : given.entries) {
    if (std::ranges::count(allowed, entry.key) > 0)
      start.entries.push_back(entry);
    else
      reporter.error(entry.key_place,
                     fmt::format("start: expected {}, found {}", one_of(allowed), in_quotes(entry.key)),
                     "faults and goals belong to the stages");
  }
  mark_if_stored(start, challenge, root);
  report_errors(start, given.place, reporter);
  return start;
}

// Each call gets its own line, so that it has room for policies, and a line's number points at one thing.
std::string start_text(const YamlNode& map, const YamlPath& path = {}) {
  std::string text;
  for (const YamlEntry& entry : map.entries) {
    YamlPath inner = path;
    inner.push_back(entry.key);
    const bool is_block = !entry.value.entries.empty() && inner.front() == "system" &&
                          (inner.size() < 3 || (inner.size() == 3 && (entry.key == "calls" || entry.key == "handles")));
    text += fmt::format("{:{}}{}:", "", 2 * path.size(), scalar_yaml(entry.key));
    text +=
        is_block ? fmt::format("\n{}", start_text(entry.value, inner)) : fmt::format(" {}\n", flow_yaml(entry.value));
  }
  return text;
}

std::vector<std::string> read_fixed(const YamlNode& root, const Scenario& start) {
  std::vector<std::string> fixed;
  for (const YamlNode* name : items_at(root, "fixed")) fixed.push_back(name->text);
  for (const Group& group : start.groups)
    if (group.kind->has_operations && std::ranges::count(fixed, group.name) == 0) fixed.push_back(group.name);
  return fixed;
}

void read_move(Part& part, const YamlNode& node, Reporter& reporter) {
  part.move = moves::find_move(part.id);
  if (part.move == nullptr) {
    std::vector<std::string_view> ids;
    for (const moves::Move& move : moves::catalogue()) ids.push_back(move.id);
    return reporter.error(child(node, "id")->place,
                          fmt::format("there is no move {}, and this part has no `set`", in_quotes(part.id)),
                          did_you_mean(part.id, ids));
  }
  if (part.name.empty()) part.name = part.move->name;
  if (part.help.empty()) part.help = part.move->purpose;
  const bool is_on_call = part.move->place == moves::Move::Place::call;
  for (const YamlNode* spot : items_at(node, "at"))
    if (read_spot(spot->text).target.empty() == is_on_call)
      reporter.error(spot->place, is_on_call ? "this move goes on a call: write CALLER -> TARGET"
                                             : "this move goes at a group: write its name");
}

// A design must not decide how it is judged.
void check_design_path(const std::string& path, Place place, Reporter& reporter) {
  for (const char* key : {"accept", "faults", "nemesis"})
    if (overlap(path, key))
      reporter.error(place, fmt::format("a design cannot change {}", in_quotes(key)), "it belongs to the stages");
}

Part read_part(const YamlNode& node, Reporter& reporter) {
  Part part{text_at(node, "id"), text_at(node, "name"), text_at(node, "help"), integer_at(node, "price")};
  part.place = node.place;
  for (const YamlNode* spot : items_at(node, "at")) part.spots.push_back(read_spot(spot->text));
  if (const YamlNode* set = child(node, "set")) {
    for (const YamlEntry& change : set->entries) {
      check_design_path(change.key, change.key_place, reporter);
      part.overrides.emplace_back(change.key, override_text(change.value));
    }
    if (part.name.empty() || part.spots.empty() || part.overrides.empty())
      reporter.error(node.place, "a part with `set` needs a `name`, a place under `at`, and at least one setting");
  } else {
    read_move(part, node, reporter);
  }
  return part;
}

OpenSetting read_open_setting(const YamlNode& node, Reporter& reporter) {
  OpenSetting open{.path = text_at(node, "path"),
                   .label = text_at(node, "label"),
                   .price = integer_at(node, "price"),
                   .place = node.place};
  check_design_path(open.path, child(node, "path")->place, reporter);
  for (const YamlNode* value : items_at(node, "values")) open.values.push_back(override_text(*value));
  const std::string range = text_at(node, "range");
  if (const std::size_t dots = range.find(".."); dots != std::string::npos) {
    open.low = ascii::trimmed(std::string_view(range).substr(0, dots));
    open.high = ascii::trimmed(std::string_view(range).substr(dots + 2));
  }
  if (open.values.empty() ? open.low.empty() || open.high.empty() : !range.empty())
    reporter.error(node.place, "a setting needs either `values` or a `range` such as 1..4");
  return open;
}

Stage read_stage(const YamlNode& node, const YamlNode& root, Reporter& reporter) {
  Stage stage{text_at(node, "id"), text_at(node, "title"), integer_at(node, "points"), {}, node};
  if (const auto seeds = experiment::read_seeds(text_at(node, "seeds")))
    stage.seeds = *seeds;
  else
    reporter.error(child(node, "seeds")->place, fmt::format("expected {}", experiment::kSeedsForm));
  std::vector<YamlNode> goals;
  for (const YamlNode* owner : {&node, &root})
    for (const YamlNode* goal : items_at(*owner, "goals")) {
      if (text_at(*goal, "label").empty())
        reporter.error(
            goal->place, "a goal needs a `label`, which students see",
            goal->is_text() ? "write it as a map, such as { label: Success, metric: success_rate, ... }" : "");
      goals.push_back(*goal);
    }
  put(stage.node, "goals", list_node(std::move(goals)));
  std::vector<YamlNode> harms;
  for (const YamlNode* owner : {&node, &root})
    for (const YamlNode* harm : items_at(*owner, "accept")) harms.push_back(*harm);
  if (!harms.empty()) put(stage.node, "accept", list_node(std::move(harms)));
  return stage;
}

void check_unique(const YamlNode& root, std::string_view list, std::string_view key, Reporter& reporter) {
  std::vector<std::string> seen;
  for (const YamlNode* item : items_at(root, list)) {
    if (std::ranges::count(seen, text_at(*item, key)) > 0)
      reporter.error(child(*item, key)->place, fmt::format("{}: an earlier one has this {}", list, key));
    seen.push_back(text_at(*item, key));
  }
}

void read_rules(Challenge& challenge, const YamlNode& root, Reporter& reporter) {
  challenge.budget = integer_at(root, "budget");
  challenge.best_price = integer_at(root, "best_price");
  for (const YamlNode* node : items_at(root, "parts")) challenge.parts.push_back(read_part(*node, reporter));
  for (const YamlNode* node : items_at(root, "settings"))
    challenge.settings.push_back(read_open_setting(*node, reporter));
  for (const YamlNode* node : items_at(root, "stages")) challenge.stages.push_back(read_stage(*node, root, reporter));
  check_unique(root, "parts", "id", reporter);
  check_unique(root, "settings", "path", reporter);
  check_unique(root, "stages", "id", reporter);
  const YamlNode start = read_start(challenge, root, reporter);
  if (reporter.has_errors()) return;
  challenge.start = start_text(start);
  challenge.start_tree = parse_map(challenge.start).value_or(empty_map());
  challenge.fixed = read_fixed(root, system_from(start).scenario);
  for (const Stage& stage : challenge.stages) check_stage(challenge, stage, {challenge.start, start}, reporter);
}

}  // namespace

std::string Spot::text() const { return target.empty() ? group : fmt::format("{} → {}", group, target); }

Spot read_spot(std::string_view text) {
  for (const std::string_view arrow : {"->", "→"})
    if (const std::size_t at = text.find(arrow); at != std::string_view::npos)
      return {std::string(ascii::trimmed(text.substr(0, at))),
              std::string(ascii::trimmed(text.substr(at + arrow.size())))};
  return {std::string(ascii::trimmed(text))};
}

std::string OpenSetting::allowed_text() const {
  if (values.empty()) return fmt::format("{} to {}", low, high);
  std::vector<std::string> shown = values;
  if (std::ranges::any_of(values, [](const std::string& value) { return value.find(',') != std::string::npos; }))
    for (std::string& value : shown) value = fmt::format("“{}”", value);
  return one_of({shown.begin(), shown.end()});
}

tl::expected<Challenge, std::string> read_challenge_text(const std::string& text, const std::string& path) {
  Reporter reporter;
  reporter.add_source(path, text);
  auto root = parse_yaml(text, reporter);
  if (root) migration::migrate(*root);
  if (root) check_form(*root, *file_format().front(), reporter);
  if (!root || reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  Challenge challenge;
  challenge.name = std::filesystem::path(path).stem().string();
  challenge.path = path;
  const std::string frozen_by = earlier_version_of(*root, path);
  challenge.source = text;
  if (!frozen_by.empty()) challenge.source = with_text_at(text, {kFrozenByKey}, frozen_by).value_or(text);
  challenge.has_fixed_parts = frozen_by.starts_with("0.4.");
  challenge.title = text_at(*root, "title");
  challenge.brief = text_at(*root, "brief");
  challenge.explanation = text_at(*root, "explanation");
  challenge.minutes = integer_at(*root, "minutes");
  for (const YamlNode* hint : items_at(*root, "hints")) challenge.hints.emplace_back(ascii::trimmed(hint->text));
  read_rules(challenge, *root, reporter);
  if (reporter.has_errors()) return tl::unexpected(reporter.errors().str());
  return challenge;
}

}  // namespace orrery::challenge
