#include "base/core/parameters.h"

#include <algorithm>
#include <atomic>
#include <cmath>
#include <limits>
#include <mutex>
#include <set>

#include <fmt/format.h>

#include "base/core/form.h"
#include "base/core/labels.h"
#include "base/core/statistic.h"
#include "base/core/value_text.h"

namespace orrery {

std::string_view type_text(ParameterType type) {
  switch (type) {
    case ParameterType::boolean: return "boolean";
    case ParameterType::integer: return "integer";
    case ParameterType::number: return "number";
    case ParameterType::percent: return "percent";
    case ParameterType::duration: return "duration";
    case ParameterType::duration_range: return "duration range";
    case ParameterType::rate: return "rate";
    case ParameterType::size: return "size";
    case ParameterType::bandwidth: return "bandwidth";
    case ParameterType::choice: return "choice";
    case ParameterType::name: return "name";
    case ParameterType::group_name: return "group";
    case ParameterType::text: return "text";
    case ParameterType::distribution: return "distribution";
    case ParameterType::form: return "form";
    case ParameterType::trace: return "trace";
    case ParameterType::shares: return "shares";
    case ParameterType::section: return "section";
    case ParameterType::size_distribution: return "size distribution";
    case ParameterType::statistic: return "statistic";
    case ParameterType::cores: return "number of cores";
    case ParameterType::memory: return "memory size";
    case ParameterType::ratio: return "ratio";
    case ParameterType::count_or_percent: return "count or percent";
    case ParameterType::label: return "label";
  }
  return "?";
}

std::string a_type_text(ParameterType type) {
  const std::string_view text = type_text(type);
  return (text.starts_with('i') ? "an " : "a ") + std::string(text);
}

bool is_optional(const Parameter& parameter) {
  const bool is_word = parameter.type == ParameterType::choice || parameter.type == ParameterType::name ||
                       parameter.type == ParameterType::label || parameter.type == ParameterType::text;
  return !is_word && parameter.default_text == "none";
}

std::string expected_text(const Parameter& parameter) {
  if (parameter.forms != nullptr) return fmt::format("{} such as {}", parameter.forms->name, parameter.forms->example);
  if (parameter.type == ParameterType::shares) return fmt::format("percentages such as {}", shares_example(parameter));
  if (parameter.type == ParameterType::section) return "a map";
  return a_type_text(parameter.type);
}

std::vector<std::string_view> choice_words(const Parameter& parameter) {
  std::vector<std::string_view> all;
  for (std::string_view rest = parameter.range; !rest.empty();) {
    const std::size_t bar = std::min(rest.find('|'), rest.size());
    all.push_back(rest.substr(0, bar));
    rest.remove_prefix(std::min(bar + 1, rest.size()));
  }
  if (allows_other_words(parameter)) all.pop_back();
  return all;
}

bool allows_other_words(const Parameter& parameter) { return parameter.range.ends_with("|..."); }

std::string_view kept_text(std::string_view text) {
  static std::mutex mutex;
  static auto& texts = *new std::set<std::string>;
  const std::lock_guard lock(mutex);
  return *texts.emplace(text).first;
}

namespace {

using Checked = tl::expected<void, ValueError>;

Read<std::string> read_choice(const Parameter& parameter, std::string_view text) {
  const std::vector<std::string_view> allowed = choice_words(parameter);
  if (std::find(allowed.begin(), allowed.end(), text) != allowed.end()) return std::string(text);
  ValueError error = unexpected(fmt::format("one of {}", fmt::join(allowed, ", ")), text);
  error.text += suggestion(text, allowed);
  return tl::unexpected(std::move(error));
}

tl::expected<ParameterValue, ValueError> read_count_or_percent(std::string_view text) {
  if (text.ends_with('%')) return read_ratio(text);
  if (const auto count = read_integer(text)) return *count;
  return tl::unexpected(unexpected("a whole number such as 1, or a percentage such as 25%", text));
}

tl::expected<ParameterValue, ValueError> read_value(const Parameter& parameter, std::string_view text,
                                                    const ValueFiles& files) {
  switch (parameter.type) {
    case ParameterType::boolean: return read_boolean(text);
    case ParameterType::integer: return read_integer(text);
    case ParameterType::number: return read_number(text);
    case ParameterType::percent: return read_percent(text);
    case ParameterType::duration: return read_duration(text);
    case ParameterType::duration_range: return read_duration_range(text);
    case ParameterType::rate: return read_rate(text);
    case ParameterType::size: return read_size(text);
    case ParameterType::bandwidth: return read_bandwidth(text);
    case ParameterType::cores: return read_cores(text);
    case ParameterType::memory: return read_memory(text);
    case ParameterType::ratio: return read_ratio(text);
    case ParameterType::count_or_percent: return read_count_or_percent(text);
    case ParameterType::choice: return read_choice(parameter, text);
    case ParameterType::name: return read_name(text);
    case ParameterType::label: return read_label(text);
    // A topic may follow the slash; it stays in the parameter's text.
    case ParameterType::group_name: return read_name(text.substr(0, text.find('/')));
    case ParameterType::text: return std::string(text);
    case ParameterType::distribution:
    case ParameterType::size_distribution: return read_distribution(text, files, sample_kind(parameter.type));
    case ParameterType::statistic: return read_statistic(text).map(&Statistic::name);
    case ParameterType::form:
      ORRERY_CHECK(parameter.forms != nullptr, "a parameter of forms to say which");
      return read_form(*parameter.forms, text, files);
    case ParameterType::trace: return files.trace({text});
    case ParameterType::shares: return read_shares(text, choice_words(parameter), allows_other_words(parameter));
    case ParameterType::section: return tl::unexpected(unexpected(expected_text(parameter), text));
  }
  return tl::unexpected(ValueError{"unknown type"});
}

bool lifts_limit(const Parameter& parameter, std::string_view text) {
  return !parameter.no_limit.empty() && text == parameter.no_limit;
}

// The ends of a declared range; either text may be empty.
struct Bounds {
  std::string_view low, high;
};

Bounds bounds_of(const Parameter& parameter) {
  const std::size_t dots = parameter.range.find("..");
  if (parameter.range.empty()) return {};
  ORRERY_CHECK(dots != std::string_view::npos, fmt::format("the range of '{}' to have two ends", parameter.path));
  return {parameter.range.substr(0, dots), parameter.range.substr(dots + 2)};
}

// Holds `value` against the bounds, which are read as `Reader` reads them. `subject` begins the error: "its mean ".
template <class T, class Reader>
Checked check_bounds(const Parameter& parameter, const T& value, Reader read, std::string_view subject,
                     std::string_view found) {
  const auto bound = [&](std::string_view text) {
    const auto value_of_bound = read(text);
    ORRERY_CHECK(value_of_bound.has_value(), fmt::format("the range of '{}' to be of its type", parameter.path));
    return *value_of_bound;
  };
  const auto [low, high] = bounds_of(parameter);
  const auto breaks = [&](std::string_view rule, std::string_view end) {
    return tl::unexpected(ValueError{fmt::format("{}must be {} {}, found {}", subject, rule, end, found)});
  };
  if (!low.empty() && value < bound(low)) return breaks("at least", low);
  if (!high.empty() && value > bound(high)) return breaks("at most", high);
  return {};
}

Checked check_distribution(const Parameter& parameter, const Distribution& value, std::string_view text) {
  const auto seconds = [](std::string_view bound) {
    return read_duration(bound).map([](Duration duration) { return duration.seconds(); });
  };
  // A sample below 0 becomes the duration 0.
  const double least = std::max(0.0, value.minimum());
  return check_bounds(parameter, least, seconds, "the minimum ", text).and_then([&] {
    return check_bounds(parameter, value.mean(), seconds, "the mean ", text);
  });
}

// MessageSize limits each sample, so only the mean must be in range.
Checked check_sizes(const Parameter& parameter, const Distribution& value, std::string_view text) {
  const auto bytes = [](std::string_view bound) {
    return read_size(bound).map([](Bytes size) { return static_cast<double>(size); });
  };
  return check_bounds(parameter, value.mean(), bytes, value.is_constant() ? "" : "the mean ", text);
}

}  // namespace

Parameters::Parameters(std::vector<Parameter> list) {
  const auto section = std::ranges::find(list, kSharedSection, &Parameter::range);
  own_count_ = section == list.end() ? list.size() : static_cast<std::size_t>(section - list.begin()) + 1;
  storage_ = std::make_shared<const std::vector<Parameter>>(std::move(list));
  list_ = *storage_;
  for (const Parameter& parameter : shared())
    ORRERY_CHECK(parameter.path.starts_with(own().back().path), "a shared section to be declared last");
}

const Parameter* Parameters::find(std::string_view path) const {
  for (const Parameter& parameter : !shared().empty() && path.starts_with(own().back().path) ? list_ : own())
    if (parameter.path == path) return &parameter;
  return nullptr;
}

const Parameter* Parameters::section_above(std::string_view path) const {
  const std::size_t dot = path.rfind('.');
  if (dot == std::string_view::npos) return nullptr;
  const Parameter* outer = find(path.substr(0, dot));
  return outer != nullptr && outer->type == ParameterType::section ? outer : section_above(path.substr(0, dot));
}

tl::expected<void, ValueError> check_range(const Parameter& parameter, const ParameterValue& value,
                                           std::string_view text) {
  if (lifts_limit(parameter, text)) return {};
  const auto number = [&](auto read) { return check_bounds(parameter, std::get<double>(value), read, "", text); };
  const auto whole = [&](auto read) { return check_bounds(parameter, std::get<std::int64_t>(value), read, "", text); };
  switch (parameter.type) {
    case ParameterType::integer: return whole(read_integer);
    case ParameterType::size: return whole(read_size);
    case ParameterType::number: return number(read_number);
    case ParameterType::percent: return number(read_percent);
    case ParameterType::cores: return number(read_cores);
    case ParameterType::memory: return whole(read_memory);
    case ParameterType::ratio: return number(read_ratio);
    case ParameterType::count_or_percent:  // the range is that of the number, with or without '%'
      if (const double* fraction = std::get_if<double>(&value))
        return check_bounds(parameter, *fraction * 100, read_number, "the percentage ", text);
      return whole(read_integer);
    case ParameterType::rate: return number(read_rate);
    case ParameterType::bandwidth: return number(read_bandwidth);
    case ParameterType::duration: return check_bounds(parameter, std::get<Duration>(value), read_duration, "", text);
    case ParameterType::duration_range: {
      const auto& range = std::get<DurationRange>(value);
      return check_bounds(parameter, range.low, read_duration, "the lower bound ", text).and_then([&] {
        return check_bounds(parameter, range.high, read_duration, "the upper bound ", text);
      });
    }
    case ParameterType::distribution: return check_distribution(parameter, std::get<Distribution>(value), text);
    case ParameterType::size_distribution: return check_sizes(parameter, std::get<Distribution>(value), text);
    case ParameterType::statistic:
    case ParameterType::boolean:
    case ParameterType::choice:
    case ParameterType::name:
    case ParameterType::label:
    case ParameterType::group_name:  // the scenario knows which there are
    case ParameterType::text:
    case ParameterType::form:  // its arguments have ranges of their own
    case ParameterType::trace:
    case ParameterType::shares:
    case ParameterType::section: return {};
  }
  return {};
}

tl::expected<ParameterValue, ValueError> read_parameter(const Parameter& parameter, std::string_view text,
                                                        const ValueFiles& files) {
  if (lifts_limit(parameter, text))
    return parameter.type == ParameterType::duration ? ParameterValue(kNoTimeLimit) : ParameterValue(kNoCountLimit);
  auto value = read_value(parameter, text, files);
  if (!value && !parameter.no_limit.empty() && text.find_first_of("0123456789") == std::string_view::npos)
    value.error().text += fmt::format("; for no limit, write {}", parameter.no_limit);
  if (!value) return value;
  if (auto in_range = check_range(parameter, *value, text); !in_range) return tl::unexpected(in_range.error());
  return value;
}

ParameterValues::ParameterValues(const Parameters& declared)
    : content_(std::make_shared<Content>(Content{declared, {}, {}})) {
  store_defaults(declared.own());
}

void ParameterValues::store_defaults(std::span<const Parameter> parameters) {
  for (const Parameter& parameter : parameters) {
    if (parameter.default_text.empty() || is_optional(parameter)) continue;
    auto value = read_parameter(parameter, parameter.default_text);
    ORRERY_CHECK(value.has_value(), fmt::format("a valid default of '{}' ({})", parameter.path, value.error().text));
    store(parameter.path, std::move(*value), parameter.default_text);
  }
}

ParameterValues::ParameterValues(const Parameters& declared,
                                 std::initializer_list<std::pair<std::string_view, std::string_view>> texts)
    : ParameterValues(declared) {
  for (const auto& [path, text] : texts) {
    const auto done = set(path, text);
    ORRERY_CHECK(done.has_value(), fmt::format("a valid value of '{}' ({})", path, done.error().text));
  }
}

tl::expected<void, ValueError> ParameterValues::set(std::string_view path, std::string_view text,
                                                    const ValueFiles& files) {
  const Parameter* parameter = content_->declared.find(path);
  if (parameter == nullptr) {
    std::vector<std::string_view> known;
    for (const Parameter& other : content_->declared) known.push_back(other.path);
    return tl::unexpected(ValueError{fmt::format("no parameter {}{}", in_quotes(path), suggestion(path, known))});
  }
  if (is_optional(*parameter) && text == "none") {
    std::erase_if(own().entries, [&](const Entry& known) { return known.path == path; });
    return {};
  }
  auto value = read_parameter(*parameter, text, files);
  if (!value) return tl::unexpected(value.error());
  include_section_of(path);
  store(path, std::move(*value), text);
  return {};
}

tl::expected<void, ValueError> ParameterValues::set_value(std::string_view path, ParameterValue value,
                                                          std::string_view text) {
  const Parameter* parameter = content_->declared.find(path);
  ORRERY_CHECK(parameter != nullptr, "a parameter that is declared");
  if (auto in_range = check_range(*parameter, value, text); !in_range) return in_range;
  include_section_of(path);
  store(path, std::move(value), text);
  return {};
}

// Another thread may have let go of the last other copy just now: what it had read of the content is behind the fence.
ParameterValues::Content& ParameterValues::own() {
  if (content_.use_count() > 1) content_ = std::make_shared<Content>(*content_);
  std::atomic_thread_fence(std::memory_order_acquire);
  return *content_;
}

void ParameterValues::include(std::string_view section) {
  const Parameter* parameter = content_->declared.find(section);
  ORRERY_CHECK(parameter != nullptr && parameter->type == ParameterType::section, "a section that is declared");
  include_section_of(section);
  if (parameter->range == kSharedSection && !has(section)) store_defaults(content_->declared.shared());
  store(section, true, "{}");
}

void ParameterValues::include_section_of(std::string_view path) {
  if (const Parameter* section = content_->declared.section_above(path)) include(section->path);
}

bool ParameterValues::is_left_out(std::string_view path) const {
  const Parameter* section = content_->declared.section_above(path);
  return section != nullptr && (!has(section->path) || is_left_out(section->path));
}

std::int64_t ParameterValues::count_of(std::string_view path, std::int64_t total, Rounding rounding) const {
  const double* fraction = std::get_if<double>(&entry(path).value);
  if (fraction == nullptr) return integer(path);
  constexpr std::int64_t kWhole = 1'000'000;  // in integers, 7% of 100 is exactly 7
  return (std::llround(*fraction * kWhole) * total + (rounding == Rounding::up ? kWhole - 1 : 0)) / kWhole;
}

void ParameterValues::store(std::string_view path, ParameterValue value, std::string_view text) {
  std::vector<Entry>& entries = own().entries;
  for (Entry& known : entries) {
    if (known.path != path) continue;
    known.value = std::move(value);
    known.text = text;
    return;
  }
  entries.push_back({std::string(path), std::string(text), std::move(value)});
}

bool ParameterValues::has(std::string_view path) const {
  const std::vector<Entry>& entries = content_->entries;
  return std::any_of(entries.begin(), entries.end(), [&](const Entry& known) { return known.path == path; });
}

std::vector<std::string_view> ParameterValues::missing() const {
  std::vector<std::string_view> unset;
  for (const Parameter& parameter : content_->declared)
    if (parameter.default_text.empty() && !has(parameter.path) && !is_left_out(parameter.path))
      unset.push_back(parameter.path);
  return unset;
}

std::string_view ParameterValues::text(std::string_view path) const { return entry(path).text; }

const ParameterValues::Entry& ParameterValues::entry(std::string_view path) const {
  const std::vector<Entry>& entries = content_->entries;
  const auto found =
      std::find_if(entries.begin(), entries.end(), [&](const Entry& known) { return known.path == path; });
  ORRERY_CHECK(found != entries.end(), fmt::format("the parameter '{}' to be declared and set", path));
  return *found;
}

}  // namespace orrery
