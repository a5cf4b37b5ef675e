#include "patterns/publish_subscribe/attributes.h"

#include <algorithm>

#include <fmt/format.h>

#include "base/text/words.h"

namespace orrery::pubsub {

namespace {

using AttributeValues = std::map<std::string, std::string, std::less<>>;

}  // namespace

std::optional<std::string> attribute_of(const StoredEvent& message, std::string_view name) {
  if (name == "key") return std::to_string(message.key);
  if (name == "event") return std::string(message.what.text());
  if (!message.body.holds<AttributeValues>()) return std::nullopt;
  const AttributeValues& values = *message.body.as<AttributeValues>();
  const auto found = values.find(name);
  return found == values.end() ? std::nullopt : std::optional(found->second);
}

Read<AttributeMix> AttributeMix::read(std::string_view text) {
  AttributeMix mix;
  if (text == "none") return mix;
  for (const std::string_view entry : words(text)) {
    const std::size_t equals = entry.find('=');
    if (equals == 0 || equals == std::string_view::npos || entry.find(',') != std::string_view::npos)
      return tl::unexpected(
          unexpected("a list of NAME=VALUES, such as [region=eu|us, type=order:90%|refund:10%]", entry));
    const std::string_view name = entry.substr(0, equals);
    if (std::ranges::count(kBuiltInAttributes, name) > 0)
      return tl::unexpected(ValueError{fmt::format("every message already has the attribute {}", in_quotes(name))});
    auto choices = read_choices(entry.substr(equals + 1));
    if (!choices) return tl::unexpected(ValueError{fmt::format("{}: {}", name, choices.error().text)});
    if (!mix.choices_.emplace(name, std::move(*choices)).second)
      return tl::unexpected(ValueError{fmt::format("{} is listed twice", in_quotes(name))});
  }
  return mix;
}

// Values without a percentage divide the remainder equally.
Read<std::vector<AttributeMix::Choice>> AttributeMix::read_choices(std::string_view text) {
  constexpr double kRoundingError = 1e-9;
  std::vector<Choice> choices;
  std::vector<std::size_t> unweighted;
  double remainder = 1;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::string_view choice = text.substr(begin, text.find('|', begin) - begin);
    begin += choice.size() + 1;
    const std::size_t colon = choice.find(':');
    if (choice.empty() || colon == 0) return tl::unexpected(unexpected("values separated by |", text));
    const Read<double> share = colon == std::string_view::npos ? 0.0 : read_percent(choice.substr(colon + 1));
    if (!share) return tl::unexpected(share.error());
    if (colon == std::string_view::npos) unweighted.push_back(choices.size());
    choices.push_back({std::string(choice.substr(0, colon)), *share});
    remainder -= *share;
  }
  if (remainder < -kRoundingError) return tl::unexpected(ValueError{"the percentages add up to more than 100%"});
  if (remainder < kRoundingError && !unweighted.empty())
    return tl::unexpected(ValueError{"the percentages leave nothing for the values without one"});
  for (const std::size_t n : unweighted) choices[n].share = remainder / static_cast<double>(unweighted.size());
  return choices;
}

std::vector<std::string> AttributeMix::names() const {
  std::vector<std::string> names;
  names.reserve(choices_.size());
  for (const auto& [name, choices] : choices_) names.push_back(name);
  return names;
}

StoredValue AttributeMix::draw(RandomStream& random) const {
  AttributeValues values;
  for (const auto& [name, choices] : choices_) {
    double point = random.uniform();
    for (const Choice& choice : choices) {
      point -= choice.share;
      if (point >= 0) continue;
      values.emplace(name, choice.value);
      break;
    }
  }
  return StoredValue::of(std::move(values));
}

}  // namespace orrery::pubsub
