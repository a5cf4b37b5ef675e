#include "respelling.h"

#include <algorithm>
#include <map>
#include <regex>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/text/quoted.h"
#include "base/text/replace.h"
#include "run/launch.h"
#include "run/run.h"
#include "scenario/document/yaml_nodes.h"
#include "scenario/document/yaml_writer.h"
#include "teaching/challenge/trees.h"

namespace orrery::challenge {

namespace {

// The text of each setting of a group or a call, given or not, by its path.
using LoadedTexts = std::map<std::string, std::string>;

void add_texts(LoadedTexts& texts, const std::string& prefix, const ParameterValues& values) {
  for (const Parameter& one : values.declared())
    if (!values.is_left_out(one.path))
      texts[prefix + std::string(one.path)] = values.has(one.path) ? values.text(one.path) : "none";
}

LoadedTexts loaded_texts(const YamlNode& tree) {
  const auto scenario = load_tree(tree);
  if (!scenario) return {};
  LoadedTexts texts{{"warm_up", "0s"}, {"seed", "1"}, {"network.latency", "50us"}};
  for (const Group& group : scenario->groups) {
    const std::string prefix = fmt::format("system.{}.", group.name);
    texts[prefix + "count"] = std::to_string(group.count);
    add_texts(texts, prefix, group.values);
    for (const Call& call : group.values.calls()) {
      const std::string of_call = fmt::format("{}calls.{}.", prefix, call.target);
      add_texts(texts, of_call, call.policies);
      // It matters whether this policy is written at all.
      texts[of_call + "when"] += call.has_when ? " as written" : "";
    }
  }
  return texts;
}

// Returns null if the maps on the way are missing.
YamlNode* parent_of(YamlNode& tree, const YamlPath& keys) {
  YamlNode* map = &tree;
  for (std::size_t i = 0; i + 1 < keys.size() && map != nullptr; ++i)
    map = map->find(keys[i]) != nullptr ? &map->find(keys[i])->value : nullptr;
  return map;
}

class Respeller {
 public:
  Respeller(YamlNode design, RandomStream& random)
      : tree_(std::move(design)), texts_(loaded_texts(tree_)), random_(random) {}

  std::string text() && {
    for (int i = 0; i < 8; ++i) write_out_a_default();
    for (int i = 0; i < 4; ++i) leave_out_a_setting();
    if (is_chosen()) share_a_timeout();
    for (YamlEntry& group : tree_.find("system")->value.entries) use_manifest_names(group.value);
    // Some kinds refuse a default in another spelling where the setting does not apply.
    const YamlNode valid = tree_;
    do {
      tree_ = valid;
      respell(tree_, {});
    } while (!load_tree(tree_));
    if (random_.below(4) == 0) return json_of(tree_);
    const std::string anchors = is_chosen() ? "x-kind: &service service\n" : "";
    has_anchor_ = !anchors.empty();
    return anchors + block_of(tree_, 0);
  }

 private:
  bool is_chosen() { return random_.below(2) == 0; }
  template <class Items>
  auto any_of(const Items& items) {
    return *std::next(items.begin(), static_cast<std::ptrdiff_t>(random_.below(items.size())));
  }

  void take_if_equal(const YamlNode& tried) {
    if (loaded_texts(tried) == texts_) tree_ = tried;
  }

  void write_out_a_default() {
    const auto [path, text] = any_of(texts_);
    YamlNode tried = tree_;
    YamlNode* node = &tried;
    for (const std::string& key : keys_from_path(path)) {
      if (node->find(key) == nullptr) put(*node, key, empty_map());
      node = &node->find(key)->value;
    }
    if (!node->is_map() || !node->entries.empty()) return;
    *node = value_node(text);
    take_if_equal(tried);
  }

  void leave_out_a_setting() {
    std::vector<YamlPath> given;
    for (const auto& [path, text] : texts_)
      if (path.starts_with("system.") && yaml_at(tree_, keys_from_path(path)) != nullptr)
        given.push_back(keys_from_path(path));
    const YamlPath keys = any_of(given);
    YamlNode tried = tree_;
    erase(*parent_of(tried, keys), keys.back());
    take_if_equal(tried);
  }

  void share_a_timeout() {
    YamlNode tried = tree_;
    std::string shared;
    for (const auto& [path, text] : texts_) {
      const YamlPath keys = keys_from_path(path);
      if (keys.size() != 5 || keys[2] != "calls" || keys[4] != "timeout") continue;
      if (shared.empty() && is_chosen()) shared = text;
      if (YamlNode* call = parent_of(tried, keys); call != nullptr && text == shared) erase(*call, "timeout");
    }
    if (!shared.empty()) put(tried, "call_defaults", value_node(fmt::format("{{ timeout: {} }}", shared)));
    take_if_equal(tried);
  }

  void use_manifest_names(YamlNode& group) {
    YamlEntry* deployment = group.find("deployment");
    if (deployment == nullptr) return;
    for (YamlEntry& entry : deployment->value.entries)
      if (entry.key == "readiness_probe" && is_chosen()) entry.key = "readinessProbe";
  }

  std::string quantity(double number, const std::string& unit) {
    if (unit == "%") return fmt::format("{:.3f}%", number);
    if (unit == "/s") return fmt::format("{}/min", number * 60);
    const std::map<std::string, double> microseconds{{"us", 1}, {"ms", 1e3}, {"s", 1e6}};
    const auto [other, size] = any_of(microseconds);
    const double amount = number * (unit == "min" ? 6e7 : microseconds.at(unit)) / size;
    return fmt::format("{:.6f}{}{}", amount, is_chosen() ? " " : "", other);
  }

  std::string scalar(std::string text) {
    if (text == "true" || text == "false") return text == "true" ? "True" : "FALSE";
    static const std::regex number_and_unit(R"((\d+(?:\.\d+)?)(us|ms|s|min|%|/s))");
    std::string done;
    for (std::smatch found; std::regex_search(text, found, number_and_unit); text = found.suffix())
      done += found.prefix().str() + quantity(std::stod(found[1]), found[2]);
    return done + text;
  }

  void respell(YamlNode& node, const std::string& key) {
    // The loader keeps these as text.
    if (key == "title" || key == "like" || key == "on" || !is_free(key, node)) return;
    if (node.is_text() && is_chosen()) node.text = scalar(node.text);
    for (YamlNode& item : node.items) {
      if (key == "steps" && item.is_text()) item = value_node(fmt::format("{{ call: {} }}", item.text));
      if (key == "steps" && is_chosen()) put(item, is_chosen() ? "wait" : "on_refusal", text_node("none"));
      if (key == "steps" && is_chosen()) put(item, "chance", text_node("100%"));
      respell(item, {});
    }
    for (YamlEntry& entry : node.entries) respell(entry.value, entry.key);
    // The order of these can change a run.
    if (key == "system" || key == "calls" || key == "mix" || key == "handles") return;
    for (std::size_t i = node.entries.size(); i > 1; --i)
      std::swap(node.entries[i - 1], node.entries[random_.below(i)]);
  }

  // A plan is a text of several items, so only its commas are free.
  bool is_free(const std::string& key, YamlNode& node) {
    if (key != "plan") return true;
    node = is_chosen() ? value_node(fmt::format("[{}]", node.text)) : text_node(replaced_all(node.text, ", ", " , "));
    return false;
  }

  std::string json_of(const YamlNode& node) {
    if (node.is_text()) return double_quoted(node.text);
    std::vector<std::string> parts;
    parts.reserve(node.items.size() + node.entries.size());
    for (const YamlNode& item : node.items) parts.push_back(json_of(item));
    for (const YamlEntry& entry : node.entries) parts.push_back(double_quoted(entry.key) + ": " + json_of(entry.value));
    return fmt::format("{}{}{}", node.is_list() ? '[' : '{', fmt::join(parts, ", "), node.is_list() ? ']' : '}');
  }

  std::string block_of(const YamlNode& map, std::size_t depth) {
    std::string text;
    for (const auto& [key, place, value] : map.entries) {
      text += fmt::format("{:{}}{}:", "", 2 * depth, is_chosen() ? double_quoted(key) : scalar_yaml(key));
      if (!value.entries.empty() && random_.below(4) > 0)
        text += "\n" + block_of(value, depth + 1);
      else if (has_anchor_ && value.text == "service")
        text += " *service\n";
      else if (value.is_text() && !value.is_none() && is_chosen())
        text += fmt::format(" {}  # a comment\n", double_quoted(value.text));
      else
        text += fmt::format("   {}\n", flow_yaml(value));
    }
    return text;
  }

  YamlNode tree_;
  LoadedTexts texts_;
  RandomStream& random_;
  bool has_anchor_ = false;
};

}  // namespace

std::string respelt(const YamlNode& design, RandomStream& random) { return Respeller(design, random).text(); }

std::string fingerprint_of(const std::string& text, Duration length) {
  // Another spelling can write out a default that has no effect, which a design may have.
  const auto scenario = load_tree(parse_map(text).value_or(empty_map()));
  if (!scenario) return {};
  const auto result = launch([&] {
    return run_scenario(*scenario, {.seed = 1, .until = Instant() + length, .sinks = {}, .measures = false});
  });
  return result ? result->fingerprint : "";
}

}  // namespace orrery::challenge
