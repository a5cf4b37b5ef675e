#include "scenario/language/setting_argument.h"

#include <algorithm>
#include <vector>

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/value_text.h"
#include "base/core/value_words.h"
#include "scenario/diagnostics.h"

namespace orrery {

namespace {

// Empty for a word that is not `key=value`.
std::string_view argument_key(std::string_view word) {
  return word.find('=') == std::string_view::npos ? std::string_view() : split_argument(word).key;
}

const Form* form_named(const Parameter& parameter, std::string_view name) {
  if (parameter.forms == nullptr) return nullptr;
  const auto form = std::ranges::find(parameter.forms->list, name, &Form::name);
  return form == parameter.forms->list.end() ? nullptr : &*form;
}

}  // namespace

tl::expected<std::string, std::string> with_argument(const Parameter& parameter, std::string_view text,
                                                     std::string_view argument, std::string_view value) {
  const std::vector<std::string_view> parts = value_words(text);
  // A dot leads into an argument, unless it is part of the argument's key, as in p99.9.
  const bool is_point =
      text.starts_with("percentiles ") &&
      (argument == "min" || argument == "max" || (argument.starts_with('p') && read_number(argument.substr(1))));
  const bool is_whole_key = is_point || std::ranges::count(parts, argument, argument_key) > 0;
  const std::string_view key = is_whole_key ? argument : argument.substr(0, argument.find('.'));
  const Form* form = parts.empty() ? nullptr : form_named(parameter, parts.front());
  std::vector<std::string_view> known;
  if (form != nullptr) {
    for (const Parameter& declared : form->arguments) known.push_back(declared.path);
  } else if (!text.starts_with('{')) {
    // Only `empirical` and `percentiles` have optional arguments; the text of another distribution names all of them.
    if (text.starts_with("empirical ")) known = {"file", "column", "unit"};
    if (is_point) known = {argument};
    for (const std::string_view word : parts)
      if (!argument_key(word).empty() && std::ranges::count(known, argument_key(word)) == 0)
        known.push_back(argument_key(word));
  }
  const auto is_argument = [&](std::string_view name) { return std::ranges::count(known, name) > 0; };
  if (!is_argument(key))
    return tl::unexpected(fmt::format(
        "{} is {}, which has no argument {}; {}", parameter.path, in_quotes(text), in_quotes(key),
        known.empty() ? "set the whole value instead" : "expected " + one_of(known) + suggestion(key, known)));

  // A value extends to the next argument, because it may contain spaces.
  const auto begin = std::ranges::find(parts, key, argument_key);
  const auto end = std::find_if(begin + (begin == parts.end() ? 0 : 1), parts.end(),
                                [&](std::string_view word) { return is_argument(argument_key(word)); });
  std::string replacement(value);
  if (key != argument) {
    const Parameter* inner = form != nullptr ? form->arguments.find(key) : nullptr;
    if (inner == nullptr || !has_arguments(*inner))
      return tl::unexpected(fmt::format("{} is a single value and has no key {}", in_quotes(key),
                                        in_quotes(argument.substr(key.size() + 1))));
    const std::string current =
        begin == end ? std::string(inner->default_text)
                     : std::string(split_argument(std::string_view(begin->begin(), (end - 1)->end())).value);
    auto changed = with_argument(*inner, current, argument.substr(key.size() + 1), value);
    if (!changed) return changed;
    replacement = *std::move(changed);
  }
  return fmt::format("{} {}={}{}{}", fmt::join(parts.begin(), begin, " "), key, replacement,
                     end == parts.end() ? "" : " ", fmt::join(end, parts.end(), " "));
}

}  // namespace orrery
