#include "apps/cli/dispatch/command.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "base/core/check.h"
#include "base/core/value_text.h"
#include "base/text/words.h"
#include "scenario/diagnostics.h"

namespace orrery::cli {

Words Option::spellings() const {
  Words all;
  for (const std::string_view spelling : parts_between(names, ",")) all.emplace_back(spelling);
  return all;
}

std::string Option::name() const {
  const Words all = spellings();
  const auto long_one = std::ranges::find_if(all, [](const std::string& one) { return one.starts_with("--"); });
  return long_one == all.end() ? all.front() : *long_one;
}

Option& Option::required() {
  is_required = true;
  return *this;
}

Option& Option::repeated(Arity how) {
  arity = how;
  return *this;
}

Option& Option::comma_separated() {
  splits_at_commas = true;
  return *this;
}

Option& Option::needs(std::string option) {
  needed.push_back(std::move(option));
  return *this;
}

Option& Option::excludes(std::string option, std::string reason) {
  conflicts.push_back({std::move(option), std::move(reason)});
  return *this;
}

Option& Option::reads(FileKinds kinds) {
  return reads_kinds_of([kinds = std::move(kinds)](const std::string&) { return kinds; });
}

Option& Option::reads_kinds_of(std::function<FileKinds(const std::string&)> kinds) {
  kinds_read = std::move(kinds);
  return *this;
}

Option& Option::writes(Writes how) {
  return writes([how] { return how; });
}

Option& Option::writes(std::function<Writes()> how) {
  rule = std::move(how);
  return *this;
}

Option& Option::not_streamed() {
  needs_file = true;
  return *this;
}

Option& Option::completes(Complete candidates) {
  complete = std::move(candidates);
  return *this;
}

Option& Command::option(std::string names, std::string value_name, StoreValue store, std::string help) {
  return options.emplace_back(
      Option{std::move(names), std::move(value_name), std::move(help), Arity::one, std::move(store)});
}

Option& Command::flag(std::string names, bool& value, std::string help) {
  const auto store = [&value](const std::string&) {
    value = true;
    return std::string();
  };
  return option(std::move(names), {}, store, std::move(help)).repeated(Arity::flag);
}

Option& Command::option(std::string names, std::string value_name, std::string& value, std::string help) {
  const auto store = [&value](const std::string& text) {
    value = text;
    return std::string();
  };
  return option(std::move(names), std::move(value_name), store, std::move(help));
}

Option& Command::option(std::string names, std::string value_name, Words& values, std::string help) {
  const auto store = [&values](const std::string& text) {
    values.push_back(text);
    return std::string();
  };
  return option(std::move(names), std::move(value_name), store, std::move(help)).repeated(Arity::list);
}

Option& Command::argument(std::string argument_name, std::string& value, std::string help) {
  return option(std::move(argument_name), {}, value, std::move(help));
}

Option& Command::argument(std::string argument_name, Words& values, std::string help) {
  return option(std::move(argument_name), {}, values, std::move(help));
}

Option& Command::choice(std::string names, std::string value_name, std::string& value, const Words& words,
                        std::string help) {
  return choice(
      std::move(names), std::move(value_name), [&value, words](std::size_t position) { value = words[position]; },
      words, std::move(help));
}

Option& Command::choice(std::string names, std::string value_name, const std::function<void(std::size_t)>& take,
                        const Words& words, std::string help) {
  const auto store = [take, words](const std::string& text) {
    if (const auto word = std::ranges::find(words, text); word != words.end()) {
      take(static_cast<std::size_t>(word - words.begin()));
      return std::string();
    }
    const std::vector<std::string_view> known(words.begin(), words.end());
    return fmt::format("{}, found {}{}", one_of(known), in_quotes(text), suggestion(text, known));
  };
  return option(std::move(names), std::move(value_name), store, std::move(help)).completes([words](const Words&) {
    return words;
  });
}

const Option* Command::find(std::string_view spelling) const {
  for (const Option& one : options)
    if (std::ranges::count(one.spellings(), spelling) > 0) return &one;
  return nullptr;
}

bool Command::has(std::string_view spelling) const {
  const Option* one = find(spelling);
  ORRERY_CHECK(one != nullptr, "a declared option");
  return !one->given.empty();
}

std::string Command::first_given(std::string_view spelling) const {
  return has(spelling) ? find(spelling)->given.front() : "";
}

}  // namespace orrery::cli
