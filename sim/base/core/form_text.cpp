// How forms and shares are read from text.
#include <algorithm>
#include <cmath>
#include <map>

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/labels.h"
#include "base/core/value_words.h"
#include "base/text/quoted.h"

namespace orrery {

namespace {

template <class... Parts>
tl::unexpected<ValueError> wrong(fmt::format_string<Parts...> text, Parts&&... parts) {
  return tl::unexpected(ValueError{fmt::format(text, std::forward<Parts>(parts)...)});
}

class FormReader {
 public:
  FormReader(const Form& form, const ValueFiles& files)
      : form_(form),
        expected_(form.arguments.empty() ? fmt::format("{} without arguments", form.name)
                                         : fmt::format("{} with {}", form.name, arguments_text(form))),
        files_(files),
        values_(form.arguments) {}

  Read<FormValue> read(std::span<const std::string_view> words) {
    for (std::size_t at = 0; at < words.size();) {
      const auto taken = read_argument(words.subspan(at));
      if (!taken) return tl::unexpected(taken.error());
      at += *taken;
    }
    if (const auto done = read_trace_file(); !done) return tl::unexpected(done.error());
    for (const std::string_view key : values_.missing()) return missing(key);
    const std::string contradiction = form_.contradiction == nullptr ? std::string() : form_.contradiction(values_);
    if (!contradiction.empty()) return tl::unexpected(ValueError{contradiction});
    return FormValue{form_.name, std::make_shared<const ParameterValues>(std::move(values_))};
  }

 private:
  // How many of the words belong to the argument that the first begins.
  Read<std::size_t> read_argument(std::span<const std::string_view> words) {
    const std::size_t equals = words[0].find('=');
    if (equals == std::string_view::npos)
      return tl::unexpected(unexpected(expected_, words[0], "not of the form key=value"));
    const std::string_view key = split_argument(words[0]).key;
    const Parameter* argument = form_.arguments.find(key);
    if (argument == nullptr) {
      ValueError error = unexpected(expected_, key);
      error.text += suggestion(key, keys());
      return tl::unexpected(std::move(error));
    }
    if (std::find(given_.begin(), given_.end(), key) != given_.end())
      return tl::unexpected(unexpected(expected_, words[0], fmt::format("{} is given twice", key)));
    given_.push_back(key);
    std::string value(split_argument(words[0]).value);
    std::size_t taken = 1;
    if (argument->type == ParameterType::distribution)
      for (; taken < words.size() && goes_on(words[taken]); ++taken) value += fmt::format(" {}", words[taken]);
    if (argument->type == ParameterType::trace)
      trace_file_ = {key, value};
    else if (const auto done = values_.set(key, value, files_); !done)
      return wrong("{}: {}", key, done.error().text);
    return taken;
  }
  // A trace is read last, because the arguments `column` and `unit` say how.
  tl::expected<void, ValueError> read_trace_file() {
    const auto& [key, file] = trace_file_;
    if (key.empty()) return {};
    const auto option = [&](std::string_view name) {
      return values_.has(name) && values_.text(name) != "auto" ? values_.text(name) : "";
    };
    const auto trace = files_.trace({file, option("column"), option("unit")});
    if (!trace) return wrong("{}: {}", key, trace.error().text);
    return values_.set_value(key, *trace, file);
  }
  std::vector<std::string_view> keys() const {
    std::vector<std::string_view> all;
    for (const Parameter& argument : form_.arguments) all.push_back(argument.path);
    return all;
  }
  // Whether the word is a further part of a distribution: no other argument, not even a misspelt one.
  bool goes_on(std::string_view word) const {
    const std::size_t equals = word.find('=');
    if (equals == std::string_view::npos) return true;
    return nearest_name(split_argument(word).key, keys()).empty();
  }
  tl::unexpected<ValueError> missing(std::string_view key) const {
    return wrong("expected {}, {}= is missing", expected_, key);
  }

  const Form& form_;
  const std::string expected_;
  const ValueFiles& files_;
  ParameterValues values_;
  std::vector<std::string_view> given_;
  std::pair<std::string_view, std::string> trace_file_;  // the argument's key and value
};

constexpr double kSumTolerance = 1e-9;  // a share has a rounded last digit; 100% in thirds is still an error

}  // namespace

std::string arguments_text(const Form& form) {
  std::string text;
  for (const Parameter& argument : form.arguments) {
    const bool may_lack = !argument.default_text.empty();
    text += fmt::format("{}{}{}={}", text.empty() ? "" : " ", may_lack ? "[" : "", argument.path, may_lack ? "]" : "");
  }
  return text;
}

Read<FormValue> read_form(const Forms& forms, std::string_view text, const ValueFiles& files) {
  const std::string expected = fmt::format("{} such as {}", forms.name, forms.example);
  const std::vector<std::string_view> parts = value_words(text);
  if (parts.empty()) return tl::unexpected(unexpected(expected, text, "it is empty"));
  std::vector<std::string_view> names;
  for (const Form& form : forms.list) {
    names.push_back(form.name);
    if (form.name == parts[0]) return FormReader(form, files).read(std::span(parts).subspan(1));
  }
  ValueError error = unexpected(fmt::format("one of {}", fmt::join(names, ", ")), parts[0]);
  error.text += suggestion(parts[0], names);
  return tl::unexpected(std::move(error));
}

Read<Shares> read_shares(std::span<const ShareText> given, std::vector<std::string_view> words, bool allows_others) {
  for (const ShareText& one : given) {
    if (!allows_others || std::ranges::count(words, one.word) > 0) continue;
    if (const auto label = read_label(one.word); !label) return tl::unexpected(label.error());
    words.push_back(kept_text(one.word));
  }
  Shares shares;
  for (const std::string_view word : words) shares.emplace_back(word, 0.0);
  std::vector<std::string_view> seen;
  double sum = 0.0;
  for (const ShareText& one : given) {
    const auto known = std::find(words.begin(), words.end(), one.word);
    if (known == words.end()) {
      ValueError error = unexpected(fmt::format("percentages for {}", fmt::join(words, ", ")), one.word);
      error.text += suggestion(one.word, words);
      return tl::unexpected(std::move(error));
    }
    if (std::find(seen.begin(), seen.end(), one.word) != seen.end()) return wrong("{} is given twice", one.word);
    seen.push_back(*known);
    const auto share = read_percent(one.share);
    if (!share) return wrong("{}: {}", one.word, share.error().text);
    shares[static_cast<std::size_t>(known - words.begin())].second = *share;
    sum += *share;
  }
  if (std::fabs(sum - 1.0) > kSumTolerance)
    return wrong("expected percentages that add up to 100%, found {:.6g}%", sum * 100.0);
  return shares;
}

Read<Shares> read_shares(std::string_view text, const std::vector<std::string_view>& words, bool allows_others) {
  const auto trimmed = [](std::string_view part) {
    const std::size_t begin = std::min(part.find_first_not_of(' '), part.size());
    return part.substr(begin, part.find_last_not_of(' ') + 1 - begin);
  };
  constexpr auto kExpectedShares = "percentages such as { get: 80%, put: 20% }";
  std::string_view rest = trimmed(text);
  if (rest.size() < 2 || rest.front() != '{' || rest.back() != '}')
    return tl::unexpected(unexpected(kExpectedShares, text));
  rest = rest.substr(1, rest.size() - 2);
  std::vector<ShareText> given;
  while (!rest.empty()) {
    const std::size_t comma = std::min(find_unquoted(rest, ","), rest.size());
    const std::string_view part = rest.substr(0, comma);
    const std::size_t colon = part.rfind(':');
    if (colon == std::string_view::npos) return tl::unexpected(unexpected(kExpectedShares, text));
    given.push_back({without_double_quotes(trimmed(part.substr(0, colon))),
                     std::string(trimmed(part.substr(colon + 1)))});
    rest.remove_prefix(std::min(comma + 1, rest.size()));
  }
  return read_shares(given, words, allows_others);
}

std::string shares_example(const Parameter& parameter) {
  const std::vector<std::string_view> words = choice_words(parameter);
  if (words.size() < 2) return fmt::format("{{ {}: 100% }}", words.empty() ? "?" : words[0]);
  return fmt::format("{{ {}: 80%, {}: 20% }}", words[0], words[1]);
}

}  // namespace orrery
