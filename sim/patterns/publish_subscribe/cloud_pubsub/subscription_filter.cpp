#include "patterns/publish_subscribe/cloud_pubsub/subscription_filter.h"

#include <algorithm>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "parts/kit/node_kind.h"
#include "patterns/publish_subscribe/attributes.h"

namespace orrery::pubsub {

namespace {

// Recursive descent. The first error is kept and ends the input.
class FilterParser {
 public:
  explicit FilterParser(std::string_view text) : rest_(text) {}

  Read<SubscriptionFilter> parse() {
    SubscriptionFilter filter = expression();
    if (!at_end()) fail("AND, OR or the end of the filter");
    if (error_) return tl::unexpected(*error_);
    return filter;
  }

 private:
  using Test = SubscriptionFilter::Test;

  SubscriptionFilter expression() {
    SubscriptionFilter list{.operands = {term()}};
    while (take_word("AND")) list.operands.push_back(term());
    if (list.operands.size() == 1) list.test = Test::any;
    while (list.test == Test::any && take_word("OR")) list.operands.push_back(term());
    if (next_word() == "AND" || next_word() == "OR") fail("parentheses where AND and OR are mixed");
    return list;
  }

  SubscriptionFilter term() {
    if (take_word("NOT") || take("-")) return {.test = Test::negation, .operands = {term()}};
    if (take("(")) {
      SubscriptionFilter inner = expression();
      require(")");
      return inner;
    }
    if (take_word("hasPrefix")) return prefix_test();
    if (!take_word("attributes")) fail("a condition such as attributes.type = \"order\"");
    if (take(":")) return {.test = Test::exists, .attribute = name()};
    require(".");
    SubscriptionFilter comparison{.test = Test::equals, .attribute = name()};
    const bool is_negated = take("!=");
    if (!is_negated && !take("=")) fail("= or !=");
    comparison.value = quoted();
    return is_negated ? SubscriptionFilter{.test = Test::negation, .operands = {comparison}} : comparison;
  }

  SubscriptionFilter prefix_test() {
    for (const std::string_view token : {"(", "attributes", "."}) require(token);
    SubscriptionFilter test{.test = Test::has_prefix, .attribute = name()};
    require(",");
    test.value = quoted();
    require(")");
    return test;
  }

  std::string name() {
    const std::string_view word = next_word();
    if (rest_.starts_with('"')) return quoted();
    if (word.empty()) fail("the name of an attribute");
    rest_.remove_prefix(word.size());
    return std::string(word);
  }

  std::string quoted() {
    if (!take("\"")) fail("a value in double quotes");
    std::string text;
    for (; !rest_.empty() && rest_.front() != '"'; rest_.remove_prefix(1)) {
      if (rest_.starts_with("\\\"") || rest_.starts_with("\\\\")) {
        rest_.remove_prefix(1);
      } else if (rest_.front() == '\\') {
        fail("\\\" or \\\\ as an escape");
        break;
      }
      text += rest_.front();
    }
    require("\"");
    return text;
  }

  bool at_end() {
    rest_.remove_prefix(std::min(rest_.size(), rest_.find_first_not_of(" \t\n")));
    return rest_.empty();
  }
  std::string_view next_word() {
    constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
    return at_end() ? rest_ : rest_.substr(0, rest_.find_first_not_of(kLetters));
  }
  bool take(std::string_view token) {
    if (at_end() || !rest_.starts_with(token)) return false;
    rest_.remove_prefix(token.size());
    return true;
  }
  bool take_word(std::string_view word) { return next_word() == word && take(word); }
  void require(std::string_view token) {
    if (!take(token)) fail(in_quotes(token));
  }
  void fail(std::string_view expected) {
    if (!error_) error_ = unexpected(expected, rest_);
    rest_ = {};
  }

  std::string_view rest_;
  std::optional<ValueError> error_;
};

// Empty if the filter uses only known attributes.
std::string unknown_attribute(const SubscriptionFilter& filter, const std::vector<std::string_view>& known) {
  for (const SubscriptionFilter& operand : filter.operands)
    if (std::string error = unknown_attribute(operand, known); !error.empty()) return error;
  if (!filter.operands.empty() || std::ranges::count(known, filter.attribute) > 0) return {};
  return fmt::format("filter: no publisher sets the attribute {}{}; messages have: {}", in_quotes(filter.attribute),
                     suggestion(filter.attribute, known), fmt::join(known, ", "));
}

}  // namespace

Read<SubscriptionFilter> SubscriptionFilter::read(std::string_view text) {
  // Cloud Pub/Sub's limit. It also bounds the recursion.
  constexpr std::size_t kBytesMax = 256;
  if (text.size() > kBytesMax)
    return tl::unexpected(ValueError{fmt::format("expected at most {} bytes, found {}", kBytesMax, text.size())});
  return FilterParser(text).parse();
}

bool SubscriptionFilter::matches(const StoredEvent& message) const {
  const auto holds = [&](const SubscriptionFilter& operand) { return operand.matches(message); };
  if (test == Test::negation) return std::ranges::none_of(operands, holds);
  if (test == Test::all) return std::ranges::all_of(operands, holds);
  if (test == Test::any) return std::ranges::any_of(operands, holds);
  const std::optional<std::string> found = attribute_of(message, attribute);
  return found && (test == Test::equals ? *found == value : found->starts_with(value));
}

std::string misfit_of_filter(const GroupSpec& subscribers) {
  const std::string& text = subscribers.values.word("filter");
  if (text == "none") return {};
  const auto filter = SubscriptionFilter::read(text);
  if (!filter) return "filter: " + filter.error().text;
  // Dead letters and republished messages keep their attributes, so those of any publisher can arrive.
  std::set<std::string> names(std::begin(kBuiltInAttributes), std::end(kBuiltInAttributes));
  for (const GroupSpec& group : system_of(subscribers.values).groups())
    if (group.kind->name == "publisher")
      for (const std::string& name : AttributeMix::read(group.values.word("attributes")).value().names())
        names.insert(name);
  return unknown_attribute(*filter, {names.begin(), names.end()});
}

}  // namespace orrery::pubsub
