#include "base/core/value_text.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <span>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/text_encoding.h"

namespace orrery {

namespace {

template <class T>
using Reasoned = tl::expected<T, std::string>;  // an error is only the reason: "a unit is missing: ..."

struct Unit {
  std::string_view symbol;
  std::int64_t factor;  // of the least unit of its kind
};

constexpr std::array kDurationUnits = {Unit{"ns", 1},
                                       Unit{"us", 1'000},
                                       Unit{"ms", 1'000'000},
                                       Unit{"s", 1'000'000'000},
                                       Unit{"min", 60'000'000'000},
                                       Unit{"h", 3'600'000'000'000}};
constexpr std::array kRateUnits = {Unit{"/s", 1}, Unit{"/min", 60}, Unit{"/h", 3600}};
constexpr std::array kSizeUnits = {
    Unit{"B", 1},      Unit{"kB", 1'000},    Unit{"MB", 1'000'000}, Unit{"GB", 1'000'000'000},
    Unit{"KiB", 1024}, Unit{"MiB", 1 << 20}, Unit{"GiB", 1 << 30}};
// The suffixes of a quantity in Kubernetes.
constexpr std::array kMemoryUnits = {Unit{"Ki", 1 << 10},      Unit{"Mi", 1 << 20},         Unit{"Gi", 1 << 30},
                                     Unit{"Ti", 1LL << 40},    Unit{"k", 1'000},            Unit{"M", 1'000'000},
                                     Unit{"G", 1'000'000'000}, Unit{"T", 1'000'000'000'000}};

// Bandwidth is decimal steps and a factor that is exact in binary, so that it is rounded once.
struct BandwidthUnit {
  std::string_view symbol;
  int exponent;
  double factor;
};
constexpr std::array kBandwidthUnits = {
    BandwidthUnit{"B/s", 0, 1.0},      BandwidthUnit{"kB/s", 3, 1.0},      BandwidthUnit{"MB/s", 6, 1.0},
    BandwidthUnit{"GB/s", 9, 1.0},     BandwidthUnit{"KiB/s", 0, 0x1p10},  BandwidthUnit{"MiB/s", 0, 0x1p20},
    BandwidthUnit{"GiB/s", 0, 0x1p30}, BandwidthUnit{"kbit/s", 3, 0.125},  BandwidthUnit{"Mbit/s", 6, 0.125},
    BandwidthUnit{"Gbit/s", 9, 0.125}, BandwidthUnit{"Tbit/s", 12, 0.125}, BandwidthUnit{"bit/s", 0, 0.125}};

constexpr auto kDuration = "a duration such as 150ms";
constexpr auto kDurationRange = "a duration range such as 150ms..300ms";
constexpr auto kRate = "a rate such as 5/s";
constexpr auto kSize = "a size such as 16KiB";
constexpr auto kBandwidth = "a bandwidth such as 10Gbit/s";
constexpr auto kPercent = "a percentage such as 99.9%";
constexpr auto kRatio = "a percentage such as 70%";
constexpr auto kCores = "a number of cores such as 500m or 0.5";
constexpr auto kMemory = "a memory size such as 256Mi";
constexpr auto kInteger = "a whole number such as 5";
constexpr auto kNumber = "a number such as 0.99";

template <class Units>
std::vector<std::string_view> symbols(const Units& units) {
  std::vector<std::string_view> all;
  for (const auto& unit : units) all.push_back(unit.symbol);
  return all;
}

// Other spellings that have one meaning. A small b is a bit.
constexpr std::pair<std::string_view, std::string_view> kUnitSpellings[] = {
    {"µs", "us"},       {"μs", "us"},       {"kbps", "kbit/s"}, {"Kbps", "kbit/s"}, {"Mbps", "Mbit/s"},
    {"Gbps", "Gbit/s"}, {"Tbps", "Tbit/s"}, {"bps", "bit/s"},   {"kb/s", "kbit/s"}, {"Kb/s", "kbit/s"},
    {"Mb/s", "Mbit/s"}, {"Gb/s", "Gbit/s"}, {"Tb/s", "Tbit/s"}, {"b/s", "bit/s"},   {"Kbit/s", "kbit/s"},
    {"Bps", "B/s"},     {"kBps", "kB/s"},   {"MBps", "MB/s"},   {"GBps", "GB/s"},   {"KiBps", "KiB/s"},
    {"MiBps", "MiB/s"}, {"GiBps", "GiB/s"}};

// Why an unknown unit has several readings, among which a spelling hint must not choose; empty if it has not.
std::string unit_ambiguity(std::string_view symbol, const std::vector<std::string_view>& known) {
  const auto has = [&](std::string_view unit) { return std::ranges::count(known, unit) > 0; };
  const std::string small = ascii::lower(symbol);
  if (has("min") && small == "m") return "write 'min' for minutes or 'ms' for milliseconds";
  if (has("/min") && small == "/m") return "write '/min' for a rate per minute";
  const std::size_t prefix = small.empty() ? std::string_view::npos : std::string_view("kmg").find(small[0]);
  if (prefix == std::string_view::npos) return {};
  const char decimal = "kMG"[prefix], binary = "KMG"[prefix];
  if (has("B") && symbol == "KB") return "write 'kB' for 1000 bytes or 'KiB' for 1024";
  if (has("B") && (small.size() == 1 || small.substr(1).starts_with('b')))
    return fmt::format("sizes are in bytes, with a capital B: write '{}B' or '{}iB'", decimal, binary);
  if (has("B/s")) return fmt::format("write '{0}bit/s' for bits or '{0}B/s' for bytes", decimal);
  return {};
}

// The unit that `symbol` names, or why there is none.
template <class Units>
Reasoned<typename Units::value_type> find_unit(const Units& units, std::string_view symbol) {
  std::string_view declared = symbol;
  for (const auto& [spelling, meaning] : kUnitSpellings)
    if (symbol == spelling) declared = meaning;
  for (const auto& unit : units)
    if (unit.symbol == declared) return unit;
  const std::vector<std::string_view> known = symbols(units);
  const std::string list = fmt::format("{}", fmt::join(known, ", "));
  if (symbol.empty()) return because(fmt::format("a unit is missing: {}", list));
  if (const std::string readings = unit_ambiguity(symbol, known); !readings.empty())
    return because(fmt::format("{} is ambiguous: {}", in_quotes(symbol), readings));
  // "1h30min", "10k/s": a hint would drop a part of the value.
  if (std::ranges::any_of(symbol, ascii::is_digit)) return because("write one number with one unit");
  if (symbol.find('/') == 1 && known.front() == "/s") return because("write the number in full, without a prefix");
  std::string nearest = nearest_name(symbol, known);
  // Many misspelt units are a longer form of the right one: "sec", "msec", "minutes".
  for (const std::string_view candidate : known)
    if (nearest.size() < candidate.size() && symbol.starts_with(candidate)) nearest = candidate;
  // A unit that differs in its first letter has another magnitude.
  if (ascii::lower(nearest.substr(0, 1)) != ascii::lower(symbol.substr(0, 1))) nearest.clear();
  if (known.front() == "B/s") nearest.clear();
  const std::string hint = nearest.empty() ? "" : fmt::format("; did you mean '{}'?", nearest);
  return because(fmt::format("{} is not one of {}{}", in_quotes(symbol), list, hint));
}

// A number without unit: what follows it is a mistake.
Reasoned<std::string_view> bare_number(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  if (split->rest.size() == 1 && std::string_view("kKmMG").find(split->rest) != std::string_view::npos)
    return because(fmt::format("{} follows the number: write the number in full", in_quotes(split->rest)));
  if (!split->rest.empty()) return because(fmt::format("{} follows the number", in_quotes(split->rest)));
  return split->number;
}

// True if floating-point arithmetic explains the difference, as in 0.1 * 3 * 10 = 3.0000000000000004.
bool is_rounding_error(std::string_view number, std::int64_t whole) {
  const auto value = nearest_double(number, 0);
  return value && std::fabs(*value - static_cast<double>(whole)) <= 1e-14 * std::clamp(std::fabs(*value), 1.0, 1e10);
}

// Rounds, because scripts compute values such as 33.333333333333336ms. Less than one unit suggests a wrong unit.
Reasoned<std::int64_t> in_least_units(std::string_view number, std::int64_t factor, std::string_view least_unit) {
  const auto scaled = scale_to_whole(number, factor);
  if (!scaled) return because(scaled.error());
  if (scaled->is_exact || is_rounding_error(number, 0)) return scaled->nearest;
  if (factor == 1 && could_be_grouped(number, '.')) return because(two_readings(number));
  if (std::fabs(nearest_double(number, 0).value_or(0)) * static_cast<double>(factor) < 1.0 - 1e-14)
    return because(fmt::format("it is less than one {}", least_unit));
  return scaled->nearest;
}

Reasoned<Duration> parse_duration(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  const auto unit = find_unit(kDurationUnits, split->rest);
  if (!unit) return because(unit.error());
  const auto nanoseconds = in_least_units(split->number, unit->factor, "nanosecond");
  if (!nanoseconds) return because(nanoseconds.error());
  return Duration::nanoseconds(*nanoseconds);
}

Reasoned<DurationRange> parse_duration_range(std::string_view text) {
  const std::size_t dots = text.find("..");
  if (dots == std::string_view::npos || text.substr(dots).starts_with("..."))
    return because("separate the two bounds with '..'");
  const auto low = parse_duration(ascii::trimmed(text.substr(0, dots)));
  if (!low) return because(fmt::format("lower bound: {}", low.error()));
  const auto high = parse_duration(ascii::trimmed(text.substr(dots + 2)));
  if (!high) return because(fmt::format("upper bound: {}", high.error()));
  if (*low > *high) return because("the lower bound exceeds the upper bound");
  return DurationRange{*low, *high};
}

Reasoned<double> parse_fraction(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  if (split->rest.empty()) return because("'%' is missing");
  if (split->rest != "%") return because(fmt::format("{} is not '%'", in_quotes(split->rest)));
  return nearest_double(split->number, -2);
}

Reasoned<double> parse_ratio(std::string_view text) {
  const auto fraction = parse_fraction(text);
  if (fraction && *fraction < 0.0) return because("it must not be negative");
  return fraction;
}

Reasoned<double> parse_percent(std::string_view text) {
  const auto fraction = parse_fraction(text);
  if (!fraction) return because(fraction.error());
  if (*fraction < 0.0 || *fraction > 1.0) return because("it must be between 0% and 100%");
  return *fraction;
}

Reasoned<double> parse_rate(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  const auto unit = find_unit(kRateUnits, split->rest);
  if (!unit) return because(unit.error());
  const auto number = nearest_double(split->number, 0);
  if (!number) return because(number.error());
  if (*number < 0.0) return because("it must not be negative");
  return *number / static_cast<double>(unit->factor);
}

Reasoned<std::int64_t> parse_size(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  const auto unit = find_unit(kSizeUnits, split->rest);
  if (!unit) return because(unit.error());
  const auto bytes = in_least_units(split->number, unit->factor, "byte");
  if (bytes && *bytes < 0) return because("it must not be negative");
  return bytes;
}

Reasoned<std::int64_t> parse_memory(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  if (split->rest.ends_with('B')) return parse_size(text);
  if (split->rest == "m") return because("'m' means thousandths of a byte: write 'Mi' or 'M'");
  const auto unit = split->rest.empty() ? kSizeUnits.front() : find_unit(kMemoryUnits, split->rest);
  if (!unit) return because(unit.error());
  const auto bytes = in_least_units(split->number, unit->factor, "byte");
  if (bytes && *bytes < 0) return because("it must not be negative");
  return bytes;
}

Reasoned<double> parse_cores(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  if (!split->rest.empty() && split->rest != "m") return because("the only unit is 'm', a thousandth of a core");
  const auto millicores = in_least_units(split->number, split->rest.empty() ? 1000 : 1, "millicore");
  if (!millicores) return because(millicores.error());
  if (*millicores < 0) return because("it must not be negative");
  return static_cast<double>(*millicores) / 1000;
}

Reasoned<double> parse_bandwidth(std::string_view text) {
  const auto split = split_number(text);
  if (!split) return because(split.error());
  const auto unit = find_unit(kBandwidthUnits, split->rest);
  if (!unit) return because(unit.error());
  const auto number = nearest_double(split->number, unit->exponent);
  if (!number) return because(number.error());
  if (*number < 0.0) return because("it must not be negative");
  return *number * unit->factor;
}

Reasoned<std::int64_t> parse_integer(std::string_view text) {
  const auto number = bare_number(text);
  if (!number) return because(number.error());
  if (could_be_grouped(*number, '.')) return because(two_readings(*number));
  const auto whole = scale_to_whole(*number, 1);
  if (!whole) return because(whole.error());
  if (!whole->is_exact && !is_rounding_error(*number, whole->nearest)) return because("it has a fraction");
  return whole->nearest;
}

Reasoned<double> parse_number(std::string_view text) {
  const auto number = bare_number(text);
  if (!number) return because(number.error());
  return nearest_double(*number, 0);
}

Reasoned<std::string> parse_name(std::string_view text) {
  const auto letter = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto digit = [](char c) { return c >= '0' && c <= '9'; };
  if (text.empty()) return because("it is empty");
  if (!letter(text[0])) return because("it must start with a lower-case letter");
  for (const char c : text)
    if (!letter(c) && !digit(c) && c != '-') return because("only lower-case letters, digits and '-' are allowed");
  const std::size_t dash = text.find_last_not_of("0123456789");
  if (dash + 1 < text.size() && text[dash] == '-')
    return because("names that end in '-' and a number are reserved for instances");
  return std::string(text);
}

template <class T>
Read<T> explained(Reasoned<T> parsed, std::string_view expected, std::string_view text) {
  if (parsed) return std::move(*parsed);
  return tl::unexpected(unexpected(expected, text, parsed.error()));
}

}  // namespace

Read<bool> read_boolean(std::string_view text) {
  if (text == "true" || text == "True" || text == "TRUE") return true;
  if (text == "false" || text == "False" || text == "FALSE") return false;
  const std::string word = ascii::lower(text);
  const std::string_view hint = word == "yes" || word == "on"   ? "did you mean 'true'?"
                                : word == "no" || word == "off" ? "did you mean 'false'?"
                                                                : "";
  return tl::unexpected(unexpected("true or false", text, hint));
}

Read<std::int64_t> read_integer(std::string_view text) { return explained(parse_integer(text), kInteger, text); }
Read<double> read_number(std::string_view text) { return explained(parse_number(text), kNumber, text); }
Read<double> read_percent(std::string_view text) { return explained(parse_percent(text), kPercent, text); }
Read<double> read_ratio(std::string_view text) { return explained(parse_ratio(text), kRatio, text); }
Read<double> read_cores(std::string_view text) { return explained(parse_cores(text), kCores, text); }
Read<std::int64_t> read_memory(std::string_view text) { return explained(parse_memory(text), kMemory, text); }
Read<Duration> read_duration(std::string_view text) { return explained(parse_duration(text), kDuration, text); }
Read<DurationRange> read_duration_range(std::string_view text) {
  return explained(parse_duration_range(text), kDurationRange, text);
}
Read<double> read_rate(std::string_view text) { return explained(parse_rate(text), kRate, text); }
Read<std::int64_t> read_size(std::string_view text) { return explained(parse_size(text), kSize, text); }
Read<double> read_bandwidth(std::string_view text) { return explained(parse_bandwidth(text), kBandwidth, text); }
Read<std::string> read_name(std::string_view text) {
  return explained(parse_name(text), "a name such as server", text);
}

namespace {

std::string exact(Duration duration, std::string_view between) {
  const std::int64_t count = duration.nanoseconds();
  // Unsigned, so that the least Duration has a magnitude too.
  const std::uint64_t magnitude = count < 0 ? -static_cast<std::uint64_t>(count) : static_cast<std::uint64_t>(count);
  Unit unit = kDurationUnits[magnitude == 0 ? 3 : 0];
  for (const Unit& larger : std::span(kDurationUnits).first(4))
    if (magnitude >= static_cast<std::uint64_t>(larger.factor)) unit = larger;
  const auto factor = static_cast<std::uint64_t>(unit.factor);
  std::string text = fmt::format("{}{}", count < 0 ? "-" : "", magnitude / factor);
  if (const std::uint64_t rest = magnitude % factor; rest != 0) {
    std::string fraction = fmt::format("{}", factor + rest);  // the leading 1 keeps the zeros behind the point
    fraction.erase(fraction.find_last_not_of('0') + 1);
    text.append(".").append(fraction, 1);
  }
  return text.append(between).append(unit.symbol);
}

}  // namespace

std::string duration_text(Duration duration) { return exact(duration, ""); }
std::string exact_text(Duration duration) { return exact(duration, " "); }

std::string in_prose(std::string_view text) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  std::string prose;
  std::size_t at = 0;
  bool in_number = false;
  bool may_begin = true;  // a digit within a name begins no number
  for (const char c : text) {
    const std::string_view rest = text.substr(at++);
    const bool is_exponent = in_number && std::string_view("eE+-").find(c) != std::string_view::npos &&
                             (is_letter(c) ? begins_with_number(rest.substr(1)) : is_letter(prose.back()));
    if (in_number && is_letter(c) && !is_exponent) prose += ' ';
    in_number = in_number ? is_digit(c) || c == '.' || is_exponent : is_digit(c) && may_begin;
    may_begin = c == ' ' || c == '=' || c == '.' || (c == '-' && may_begin);
    prose += c;
  }
  return prose;
}

std::string in_quotes(std::string_view text) {
  constexpr std::size_t kShownMax = 60;
  std::string shown = "'";
  std::size_t at = 0;
  while (at < text.size() && at < kShownMax) {
    const auto code = static_cast<unsigned char>(text[at]);
    const std::size_t length = utf8_length(text.substr(at));
    const std::string_view character = text.substr(at, std::max<std::size_t>(length, 1));
    at += character.size();
    if (length == 0 || code < 0x20 || code == 0x7f) {
      shown += fmt::format("\\x{:02x}", code);
    } else if (character == kNoBreakSpace) {
      shown += "<no-break space>";
    } else if (character == "\u200B" || character == "\uFEFF") {
      shown += "<zero-width space>";
    } else {
      shown += character;
    }
  }
  if (at < text.size()) shown += "...";
  return shown + "'";
}

ValueError unexpected(std::string_view expected, std::string_view found, std::string_view why) {
  std::string text = fmt::format("expected {}, found {}", expected, in_quotes(found));
  if (!why.empty()) text += fmt::format(" ({})", why);
  return {std::move(text)};
}

}  // namespace orrery
