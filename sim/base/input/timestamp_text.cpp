#include "base/input/timestamp_text.h"

#include <chrono>
#include <optional>

#include "base/text/ascii.h"
#include "base/text/decimal.h"

namespace orrery {
namespace {

constexpr std::int64_t kNanosecondsPerSecond = 1'000'000'000;

// A mistake makes is_valid() false; reading goes on with zeros.
class TimestampScan {
 public:
  explicit TimestampScan(std::string_view text) : rest_(text) {}

  bool is_valid() const { return is_valid_ && rest_.empty(); }

  // Seconds since 1970 of 2024-03-01, 2024/03/01 or 01/Mar/2024.
  std::int64_t date() {
    int year = 0, month = 0, day = 0;
    if (ascii::leading_digits(rest_) == 4) {
      year = number(4, 9999);
      require("-/");
      month = number(2, 12);
      require("-/");
      day = number(2, 31);
    } else {
      day = number(2, 31);
      require("-/");
      month = month_name();
      require("-/");
      year = number(4, 9999);
    }
    const auto calendar = std::chrono::year(year) / month / day;
    // Differences of nanoseconds within these years fit in 64 bits.
    is_valid_ = is_valid_ && calendar.ok() && year >= 1969 && year <= 2200;
    require("Tt :");
    return is_valid_ ? std::chrono::sys_seconds(std::chrono::sys_days(calendar)).time_since_epoch().count() : 0;
  }

  // Nanoseconds since midnight. Without a date, 12:30 could also be minutes and seconds.
  std::int64_t time_of_day(bool needs_seconds) {
    const std::int64_t hour = number(ascii::leading_digits(rest_) == 1 ? 1 : 2, 23);
    require(":");
    const std::int64_t minutes = hour * 60 + number(2, 59);
    if (!take(":")) {
      is_valid_ = is_valid_ && !needs_seconds;
      return minutes * 60 * kNanosecondsPerSecond;
    }
    const std::int64_t whole = (minutes * 60 + number(2, 60)) * kNanosecondsPerSecond;
    if (!take(".,")) return whole;
    const std::string_view fraction = rest_.substr(0, ascii::leading_digits(rest_));
    rest_.remove_prefix(fraction.size());
    return whole + scale_rounded("0." + std::string(fraction), 9).value_or(0);
  }

  // Seconds ahead of UTC; nothing if no zone is given.
  std::optional<std::int64_t> offset() {
    take(" ");
    if (take("Zz") || take_utc()) return 0;
    const bool is_behind = rest_.starts_with('-');
    if (!take("+-")) return std::nullopt;
    std::int64_t minutes = std::int64_t{60} * number(2, 23);
    if (take(":") || ascii::leading_digits(rest_) > 0) minutes += number(2, 59);
    if (take(" ")) take_utc();
    return (is_behind ? -60 : 60) * minutes;
  }

 private:
  bool take(std::string_view one_of) {
    if (rest_.empty() || one_of.find(rest_[0]) == std::string_view::npos) return false;
    rest_.remove_prefix(1);
    return true;
  }
  bool take_utc() {
    if (rest_ != "UTC" && rest_ != "GMT") return false;
    rest_ = {};
    return true;
  }
  void require(std::string_view one_of) { is_valid_ = take(one_of) && is_valid_; }
  int number(std::size_t digits, int most) {
    is_valid_ = is_valid_ && ascii::leading_digits(rest_) >= digits;
    if (!is_valid_) return 0;
    int value = 0;
    for (const char digit : rest_.substr(0, digits)) value = value * 10 + (digit - '0');
    rest_.remove_prefix(digits);
    is_valid_ = value <= most;
    return value;
  }
  int month_name() {
    constexpr std::string_view kMonths = "jan feb mar apr may jun jul aug sep oct nov dec ";
    const std::size_t at = kMonths.find(ascii::lower(rest_.substr(0, 3)) + " ");
    is_valid_ = is_valid_ && rest_.size() >= 3 && at != std::string_view::npos;
    if (!is_valid_) return 0;
    rest_.remove_prefix(3);
    return static_cast<int>(at / 4) + 1;
  }

  std::string_view rest_;
  bool is_valid_ = true;
};

}  // namespace

bool looks_like_timestamp(std::string_view text) {
  if (text.starts_with('[')) text.remove_prefix(1);
  const std::size_t digits = ascii::leading_digits(text);
  return digits > 0 && (text.find_first_of(":/") != std::string_view::npos || text.substr(digits).starts_with('-'));
}

tl::expected<LogTime, std::string> read_timestamp(std::string_view text) {
  if (text.starts_with('[') && text.ends_with(']')) text = text.substr(1, text.size() - 2);
  const std::size_t digits = ascii::leading_digits(text);
  TimestampScan scan(text);
  if (text.substr(digits).starts_with(':')) {
    const std::int64_t nanoseconds = scan.time_of_day(true);
    if (!scan.is_valid()) return because("a time of day has the form 13:05:09.25, on a 24-hour clock");
    return LogTime{LogTime::Kind::time_of_day, nanoseconds};
  }
  if (digits <= 2 && digits < text.size() && ascii::leading_digits(text.substr(digits + 1)) > 0)
    return because("the order of day and month is ambiguous: write dates as 2024-03-01T12:00:00Z");
  const std::int64_t date = scan.date();
  const std::int64_t time = scan.time_of_day(false);
  const std::optional<std::int64_t> offset = scan.offset();
  if (!scan.is_valid()) return because("it is not a valid date and time of the form 2024-03-01T12:00:00.25+01:00");
  return LogTime{offset ? LogTime::Kind::universal : LogTime::Kind::local,
                 (date - offset.value_or(0)) * kNanosecondsPerSecond + time};
}

}  // namespace orrery
