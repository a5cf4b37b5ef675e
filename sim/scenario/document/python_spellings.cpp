#include "scenario/document/python_spellings.h"

#include <algorithm>
#include <cstdint>

#include "base/text/words.h"

namespace orrery {
namespace {

// What the keys above a node say about it. A map in the scope `with_on` can have the key `on`.
enum class KeyScope : std::uint8_t { outside, settings, groups, with_on, literal };

KeyScope scope_below_key(KeyScope scope, std::string_view key) {
  static const auto kSettingKeys =
      words("network call_defaults faults nemesis warm_up variants knobs expect show set vary");
  // `settings` belongs to a student's program.
  static const auto kLiteralKeys = words("id variant title label hint result because settings");
  if (scope == KeyScope::groups) return KeyScope::with_on;
  if (scope == KeyScope::literal || std::ranges::count(kLiteralKeys, key) > 0) return KeyScope::literal;
  if (key == "retry" || key == "breaker") return KeyScope::with_on;
  if (key == "system") return KeyScope::groups;
  return scope != KeyScope::outside || std::ranges::count(kSettingKeys, key) > 0 ? KeyScope::settings : scope;
}

KeyScope scope_below(KeyScope scope, std::string_view path) {
  for (std::size_t dot = path.find('.'); dot != std::string_view::npos; dot = path.find('.')) {
    scope = scope_below_key(scope, path.substr(0, dot));
    path.remove_prefix(dot + 1);
  }
  return scope_below_key(scope, path);
}

void restore_in_scope(YamlNode& node, KeyScope scope, bool is_json) {
  if (scope != KeyScope::outside && node.text.ends_with('\n')) node.text.pop_back();
  if (scope == KeyScope::literal) return;
  if (scope != KeyScope::outside && node.is_text()) {
    if (is_json && node.text == "none") node.is_quoted = false;
    if (!node.is_quoted && (node.text == "None" || node.text == "null")) node.text = "none";
  }
  for (YamlNode& item : node.items) restore_in_scope(item, scope, is_json);
  for (YamlEntry& entry : node.entries) {
    if (scope == KeyScope::with_on && (entry.key == "true" || entry.key == "True") && node.find("on") == nullptr)
      entry.key = "on";
    restore_in_scope(entry.value, scope_below(scope, entry.key), is_json);
  }
}

}  // namespace

void restore_python_spellings(YamlNode& root, bool is_json) { restore_in_scope(root, KeyScope::outside, is_json); }

void restore_python_spellings(YamlNode& value, std::string_view path, bool is_json) {
  restore_in_scope(value, scope_below(KeyScope::outside, path), is_json);
}

void warn_of_sorted_keys(const YamlNode& root, Reporter& reporter) {
  const auto is_sorted = [](const YamlNode& map) {
    return map.entries.size() > 1 && std::ranges::is_sorted(map.entries, {}, &YamlEntry::key);
  };
  const YamlEntry* system = root.find("system");
  if (system == nullptr || root.find("title") == nullptr || !is_sorted(root) || !is_sorted(system->value)) return;
  for (const YamlEntry& group : system->value.entries)
    if (const YamlEntry* calls = group.value.find("calls"); calls != nullptr && is_sorted(calls->value))
      return reporter.warning(
          calls->key_place,
          "the keys of this file are in alphabetical order, but the order of calls can change the result",
          "if a script sorted them, save the file with sort_keys=False");
}

bool looks_like_json(std::string_view text) {
  const std::size_t first = text.find_first_not_of("{[ \t\r\n");
  return first != std::string_view::npos && text.find_first_of("{[") < first &&
         (text[first] == '"' || text[first] == '\'');
}

}  // namespace orrery
