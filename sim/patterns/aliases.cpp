#include "patterns/aliases.h"

#include <utility>

#include <fmt/format.h>

#include "core/value_text.h"
#include "text/words.h"

namespace orrery {

namespace {

std::string without_unit(std::string_view value) {
  // Duration::seconds() multiplies, and so gives 60.00000000000001 for a minute.
  if (const auto duration = read_duration(value))
    return fmt::format("{}", static_cast<double>(duration->nanoseconds()) / 1e9);
  return std::string(value.substr(0, value.find('%')));
}

std::string convert_value(const Alias& alias, std::string_view value, bool is_reverse) {
  for (const std::string_view pair : words(alias.words)) {
    std::string_view from = pair.substr(0, pair.find('='));
    std::string_view to = pair.substr(from.size() + 1);
    if (is_reverse) std::swap(from, to);
    if (value == from) return std::string(to);
  }
  if (!alias.unit.empty() && is_reverse) return without_unit(value);
  if (!alias.unit.empty() && read_number(value)) return std::string(value).append(alias.unit);
  const auto number = read_integer(value);
  std::int64_t sum = 0;
  if (alias.offset == 0 || !number || __builtin_add_overflow(*number, is_reverse ? -alias.offset : alias.offset, &sum))
    return std::string(value);
  return std::to_string(sum);
}

}  // namespace

std::string Alias::to_declared(std::string_view value) const { return convert_value(*this, value, false); }
std::string Alias::from_declared(std::string_view value) const { return convert_value(*this, value, true); }

const Alias* find_alias(NameCategory category, std::string_view spelling, std::string_view scope) {
  for (const Alias& alias : aliases())
    if (alias.category == category && alias.scope == scope && alias.spelling == spelling) return &alias;
  return nullptr;
}

std::string_view declared_name(NameCategory category, std::string_view name, std::string_view scope) {
  const Alias* alias = find_alias(category, name, scope);
  return alias != nullptr ? alias->declared : name;
}

std::vector<const Alias*> aliases_of(NameCategory category, std::string_view declared, std::string_view scope) {
  std::vector<const Alias*> found;
  for (const Alias& alias : aliases())
    if (alias.category == category && alias.scope == scope && alias.declared == declared) found.push_back(&alias);
  return found;
}

std::vector<std::string> declared_arguments(std::vector<std::string> arguments) {
  if (arguments.empty()) return arguments;
  std::string& command = arguments.front();
  command = declared_name(NameCategory::command, command);
  for (std::string& argument : std::span(arguments).subspan(1)) {
    if (argument == "--") break;
    if (command == "help") argument = declared_name(NameCategory::command, argument);
    if (const Alias* alias = find_alias(NameCategory::flag, argument.substr(0, argument.find('=')), command))
      argument.replace(0, alias->spelling.size(), alias->declared);
  }
  return arguments;
}

}  // namespace orrery
