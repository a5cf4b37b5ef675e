#include "teaching/challenge/trees.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_patch.h"
#include "scenario/document/yaml_writer.h"
#include "scenario/language/settings.h"

namespace orrery::challenge {

namespace {

// The distance of two unrelated values.
constexpr std::int64_t kValueDistance = 1000;

ScenarioText text_of_tree(const YamlNode& tree) { return {document_yaml(tree), "design", "design", {}}; }

// `written` is `tree` as it was read back from its text. The last node that begins before the error is the one meant.
void find_place(const YamlNode& written, const YamlNode& tree, Place error, Place& found) {
  const auto visit = [&](Place in_text, Place in_tree) {
    if (in_text <= error && in_tree.line > 0) found = in_tree;
  };
  visit(written.place, tree.place);
  for (std::size_t i = 0; i < std::min(written.items.size(), tree.items.size()); ++i)
    find_place(written.items[i], tree.items[i], error, found);
  for (const YamlEntry& entry : written.entries)
    if (const YamlEntry* original = tree.find(entry.key)) {
      visit(entry.key_place, original->key_place);
      find_place(entry.value, original->value, error, found);
    }
}

void add_differences(const Difference& at, std::vector<Difference>& all) {
  if (at.expected == nullptr || at.found == nullptr) return all.push_back(at);
  if (!at.expected->is_map() || !at.found->is_map()) {
    if (!is_same_tree(*at.expected, *at.found, at.keys)) all.push_back(at);
    return;
  }
  const auto visit = [&](const std::string& key, Place place) {
    YamlPath keys = at.keys;
    keys.push_back(key);
    add_differences({std::move(keys), child(*at.expected, key), child(*at.found, key), place}, all);
  };
  for (const YamlEntry& entry : at.expected->entries)
    if (at.found->find(entry.key) == nullptr) visit(entry.key, at.place);
  for (const YamlEntry& entry : at.found->entries) visit(entry.key, entry.key_place);
}

std::int64_t value_count(const YamlNode* node) {
  if (node == nullptr) return 0;
  std::int64_t count = 1;
  for (const YamlEntry& entry : node->entries) count += value_count(&entry.value);
  return count;
}

double whole_number_of(const YamlNode* node) {
  return node != nullptr ? static_cast<double>(read_integer(node->text).value_or(0)) : 0;
}

}  // namespace

YamlPath keys_of(const Spot& spot) {
  return spot.target.empty() ? YamlPath{"system", spot.group} : YamlPath{"system", spot.group, "calls", spot.target};
}

bool has_spot(const YamlNode& tree, const Spot& spot) { return yaml_at(tree, keys_of(spot)) != nullptr; }

tl::expected<YamlNode, std::string> overridden(YamlNode tree, const Overrides& overrides) {
  for (const auto& [path, text] : overrides)
    if (const auto set = set_path(tree, path, value_node(text)); !set) return tl::unexpected(set.error().text);
  return tree;
}

void copy_value(YamlNode& tree, const YamlNode& source, const YamlPath& keys) {
  ORRERY_CHECK(!keys.empty(), "a value to have a key");
  YamlNode* map = yaml_at(tree, {keys.begin(), keys.end() - 1});
  if (map == nullptr || !map->is_map()) return;
  if (const YamlNode* value = yaml_at(source, keys))
    put(*map, keys.back(), *value);
  else
    erase(*map, keys.back());
}

tl::expected<Scenario, std::string> load_tree(const YamlNode& tree) {
  // A part can leave a setting of the start without an effect, and the student may not remove that setting.
  YamlNode combined = tree;
  put(combined, "x-generated", text_node("true"));
  auto scenario = load_scenario_text(text_of_tree(combined));
  if (!scenario) {
    const Diagnostic& first = scenario.error().front();
    return tl::unexpected(first.note.empty() ? first.text : first.text + "; " + first.note);
  }
  if (!scenario->inputs.empty() || yaml_at(tree, {"network", "platform"}) != nullptr ||
      std::ranges::any_of(scenario->groups, [](const Group& group) { return is_program(*group.kind); }))
    return tl::unexpected(std::string("a challenge cannot use another file or a program"));
  return *std::move(scenario);
}

void report_errors(const YamlNode& tree, Place otherwise, Reporter& reporter) {
  const auto checked = load_tree(tree);
  if (checked) return;
  const ScenarioText text = text_of_tree(tree);
  const auto loaded = load_scenario_text(text);
  if (loaded) return reporter.error(otherwise, checked.error());
  const YamlNode written = parse_map(text.text).value_or(empty_map());
  for (const Diagnostic& error : loaded.error()) {
    Place place = otherwise;
    find_place(written, tree, {0, error.line, error.column}, place);
    reporter.error(place, error.text, error.note);
  }
}

void forget_places(YamlNode& tree) {
  tree.place = {};
  for (YamlNode& item : tree.items) forget_places(item);
  for (YamlEntry& entry : tree.entries) {
    entry.key_place = {};
    forget_places(entry.value);
  }
}

std::string Difference::path() const { return fmt::format("{}", fmt::join(keys, ".")); }

bool overlap(const std::string& a, const std::string& b) {
  return (a + ".").starts_with(b + ".") || b.starts_with(a + ".");
}

std::vector<Difference> differences(const YamlNode& expected, const YamlNode& found) {
  std::vector<Difference> all;
  add_differences({{}, &expected, &found, {0, 1, 1}}, all);
  return all;
}

bool differ_at(const YamlNode& a, const YamlNode& b, const YamlPath& keys) {
  const YamlNode *one = yaml_at(a, keys), *other = yaml_at(b, keys);
  return one == nullptr || other == nullptr ? one != other : distance(*one, *other) > 0;
}

std::int64_t distance(const YamlNode& a, const YamlNode& b) {
  std::int64_t sum = 0;
  for (const Difference& one : differences(a, b)) {
    sum += kValueDistance * std::max(value_count(one.expected), value_count(one.found));
    // A move that doubles a number comes nearer to the result of doubling it twice.
    const double x = whole_number_of(one.expected), y = whole_number_of(one.found);
    if (x > 0 && y > 0) sum -= std::llround(kValueDistance * std::min(x, y) / std::max(x, y) / 2);
  }
  return sum;
}

}  // namespace orrery::challenge
