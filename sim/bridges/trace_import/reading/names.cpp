#include "bridges/trace_import/reading/names.h"

#include <algorithm>

#include "base/text/ascii.h"
#include "base/text/text_encoding.h"
#include "base/text/words.h"

namespace orrery::trace_import {

namespace {

constexpr std::size_t kNameSizeMax = 80;
// The rest of a longer name is not examined, and never copied.
constexpr std::size_t kExaminedSizeMax = 1000;
constexpr std::size_t kNowhere = std::string_view::npos;
constexpr std::string_view kPersonWords =
    "account author customer employee guest member owner patient person profile tenant user username";

bool is_alphanumeric(char c) { return ascii::is_letter(c) || ascii::is_digit(c); }
bool is_hex_digit(char c) { return ascii::is_digit(c) || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F'); }
bool is_word_part(char c) { return is_alphanumeric(c) || c == '-' || c == '_' || !ascii::is_ascii(c); }
bool is_mail_part(char c) { return is_word_part(c) || c == '.' || c == '+' || c == '%' || c == '@' || c == '\''; }

std::string_view leading(std::string_view text, bool (*belongs)(char)) {
  return {text.begin(), std::find_if_not(text.begin(), text.end(), belongs)};
}

// Each of the next four gives the length of what the text starts with, or 0.
std::size_t uuid_size(std::string_view text) {
  constexpr std::string_view kShape = "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx";
  if (text.size() < kShape.size()) return 0;
  for (std::size_t i = 0; i < kShape.size(); ++i)
    if (kShape[i] == 'x' ? !is_hex_digit(text[i]) : text[i] != '-' && text[i] != '_') return 0;
  return kShape.size();
}

// Host names such as ip-10-0-0-1 have dashes instead of dots.
std::size_t ipv4_size(std::string_view text) {
  std::size_t size = 0;
  for (int part = 0; part < 4; ++part) {
    if (part > 0 && (size == text.size() || (text[size] != '.' && text[size] != '-'))) return 0;
    if (part > 0) ++size;
    const std::size_t digits = ascii::leading_digits(text.substr(size));
    if (digits == 0 || digits > 3) return 0;
    size += digits;
  }
  return size;
}

std::size_t ipv6_size(std::string_view text) {
  const std::string_view run = leading(text, [](char c) { return is_hex_digit(c) || c == ':' || c == '.'; });
  if (run.size() < text.size() && is_alphanumeric(text[run.size()])) return 0;
  const bool has_groups = run.find("::") != kNowhere || std::ranges::count(run, ':') >= 5;
  return has_groups && std::ranges::any_of(run, ascii::is_digit) ? run.size() : 0;
}

std::size_t mail_address_size(std::string_view text) {
  const std::string_view run = leading(text, is_mail_part);
  const std::size_t at = std::min(run.find('@'), run.find("%40"));
  return at != kNowhere && run.find('.', at) != kNowhere ? run.size() : 0;
}

std::string without_addresses(std::string_view text) {
  if (text.size() > kExaminedSizeMax) text = text.substr(0, text.find_last_of(" /?", kExaminedSizeMax) + 1);
  std::string out;
  while (!text.empty()) {
    std::size_t size = std::max({uuid_size(text), ipv4_size(text), ipv6_size(text), mail_address_size(text)});
    if (size > 0) {
      out += kIdPlaceholder;
    } else {
      size = std::max<std::size_t>(1, leading(text, is_alphanumeric).size());
      const bool is_blank = static_cast<unsigned char>(text[0]) <= ' ' || text[0] == '\x7F';
      out += !is_blank ? text.substr(0, size) : out.ends_with(' ') ? "" : " ";
    }
    text.remove_prefix(size);
  }
  return out;
}

std::string shortened(std::string_view text) {
  text = ascii::trimmed(text);
  std::size_t size = 0;
  while (size < text.size()) {
    const std::size_t next = utf8_length(text.substr(size));
    if (next == 0 || size + next > kNameSizeMax) break;
    size += next;
  }
  return std::string(ascii::trimmed(text.substr(0, size)));
}

// Judges a run of letters and digits. Names such as v2, oauth2, sha256 and GetS3Object are not ids.
bool is_id_run(std::string_view run) {
  std::size_t digits = 0, groups = 0;
  for (std::size_t i = 0; i < run.size(); ++i) {
    if (!ascii::is_digit(run[i])) continue;
    ++digits;
    if (i == 0 || !ascii::is_digit(run[i - 1])) ++groups;
  }
  if (digits >= 4 || groups >= 3 || (digits == 3 && run.size() == 3)) return true;
  if (run.size() < 8) return false;
  if (std::ranges::all_of(run, is_hex_digit)) return true;
  const auto capitals = static_cast<std::size_t>(std::ranges::count_if(run, ascii::is_upper));
  if (capitals + digits == run.size()) return digits > 0;
  // Over half of a random token is capitals and digits. A name in camel case has far fewer.
  return run.size() >= 12 && (capitals + digits) * 100 >= run.size() * (digits > 0 ? 40 : 50) &&
         (digits > 0 || run.size() >= 20);
}

// The position of the first id in a word such as order-12345 or user7.
std::size_t find_id(std::string_view word) {
  if (word.find_first_not_of("0123456789-_.,+") == kNowhere && std::ranges::any_of(word, ascii::is_digit)) return 0;
  for (std::size_t at = 0; at < word.size();) {
    const std::string_view run = leading(word.substr(at), is_alphanumeric);
    if (is_id_run(run)) return at;
    const std::string_view letters = leading(run, ascii::is_letter);
    const std::size_t number = word.find_first_not_of("-_", at + letters.size());
    if (number != kNowhere && ascii::is_digit(word[number]) && is_one_of(letters, kPersonWords)) return number;
    at += run.size() + 1;
  }
  return kNowhere;
}

std::string_view segment_without_id(std::string_view segment) {
  segment = segment.substr(0, segment.find(';'));
  const std::size_t dot = segment.rfind('.');
  if (dot != kNowhere &&
      is_one_of(
          segment.substr(dot + 1),
          "avif css csv doc docx gif ico jpeg jpg js map mp3 mp4 pdf png svg ttf txt webp woff woff2 xls xlsx zip"))
    return "{file}";
  const bool has_data = segment.find_first_of("%=@~,+'\"") != kNowhere || segment.find(kIdPlaceholder) != kNowhere;
  return has_data || find_id(segment) != kNowhere ? kIdPlaceholder : segment;
}

std::string path_without_ids(std::string_view path) {
  // Proxies also write "host:port/path".
  const UrlParts url = split_url(path);
  if (path.find("://") < path.find('/') || ascii::leading_digits(url.port) > 0) path = url.path;
  std::string out;
  for (const std::string_view segment : parts_between(path.substr(0, path.find('#')), "/"))
    out.append(segment_without_id(segment)).push_back('/');
  out.pop_back();
  return out;
}

std::string word_without_ids(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view word = text.substr(0, std::max<std::size_t>(1, leading(text, is_word_part).size()));
    const std::size_t id = find_id(word);
    out += word.substr(0, id);
    if (id != kNowhere) out += kIdPlaceholder;
    text.remove_prefix(word.size());
  }
  return out;
}

std::string upper_case(std::string_view text) {
  std::string out(text);
  for (char& c : out)
    if (ascii::is_lower(c)) c = static_cast<char>(c - 'a' + 'A');
  return out;
}

// Skips comments. It stops at the first string, since the dialects disagree on where a string ends.
std::string_view take_sql_word(std::string_view& text) {
  const auto is_part = [](char c) {
    return is_alphanumeric(c) || !ascii::is_ascii(c) || std::string_view("_.\"`[]").find(c) != kNowhere;
  };
  while (!text.empty() && text[0] != '\'' && !(text[0] == '$' && ascii::leading_digits(text.substr(1)) == 0)) {
    const std::string_view word = leading(text, is_part);
    text.remove_prefix(word.size());
    if (std::ranges::count(word, '"') % 2 == 1) break;
    if (!word.empty()) return word;
    const bool is_comment = text.starts_with("--") || text[0] == '#';
    const std::size_t skipped = text.starts_with("/*") ? text.find("*/") : is_comment ? text.find('\n') : 1;
    text.remove_prefix(std::min(skipped, text.size()));
  }
  text = {};
  return {};
}

}  // namespace

bool is_one_of(std::string_view text, std::string_view list) {
  if (text.empty() || text.find(' ') != kNowhere) return false;
  const std::string word = ascii::lower(text);
  for (std::size_t at = list.find(word); at != kNowhere; at = list.find(word, at + 1)) {
    const std::size_t end = at + word.size();
    if ((at == 0 || list[at - 1] == ' ') && (end == list.size() || list[end] == ' ')) return true;
  }
  return false;
}

bool contains_one_of(std::string_view text, std::string_view list) {
  if (text.empty()) return false;
  const std::string lower = ascii::lower(text);
  while (!list.empty()) {
    const std::string_view word = list.substr(0, list.find(' '));
    if (lower.find(word) != kNowhere) return true;
    list.remove_prefix(std::min(list.size(), word.size() + 1));
  }
  return false;
}

UrlParts split_url(std::string_view url) {
  // A password can contain the characters that end a host. It shows as a port that is not a number.
  if (const std::size_t scheme = url.find("://"); scheme < url.find('/') && url.find('@') != kNowhere) {
    const std::size_t end = url.find_first_of("/?#@[", scheme + 3), colon = url.find(':', scheme + 3);
    if (colon < end && end != kNowhere && url[end] != '@' &&
        colon + 1 + ascii::leading_digits(url.substr(colon + 1)) < end)
      url.remove_prefix(url.rfind('@') + 1);
  }
  url = url.substr(0, std::min(url.find('?'), url.find('#')));
  const bool has_scheme = url.find("://") < url.find('/');
  if (has_scheme) url.remove_prefix(url.find("://") + 3);
  UrlParts parts;
  parts.host = url.substr(0, url.find('/'));
  parts.path = has_scheme && parts.host == url ? "/" : url.substr(parts.host.size());
  parts.host.remove_prefix(parts.host.rfind('@') + 1);
  const std::size_t colon = parts.host.rfind(':');
  if (colon != kNowhere && (parts.host.find(':') == colon || parts.host[colon - 1] == ']')) {
    parts.port = parts.host.substr(colon + 1);
    parts.host = parts.host.substr(0, colon);
  }
  return parts;
}

bool is_ip_address(std::string_view text) { return text.starts_with('[') || ipv4_size(text) + ipv6_size(text) > 0; }

std::string safe_name(std::string_view name) { return shortened(without_addresses(name)); }

std::string without_ids(std::string_view name) {
  const std::string text = without_addresses(name.substr(0, name.find('?')));
  std::string out;
  for (const std::string_view word : words(text)) {
    if (!out.empty()) out += ' ';
    // A value can contain spaces, so the placeholder stands for all that follows.
    const std::size_t value = word.find_first_of("='\"");
    if (value < word.find('/')) {
      out.append(word_without_ids(word.substr(0, value + (word[value] == '=' ? 1 : 0)))).append(kIdPlaceholder);
      break;
    }
    out += word.find('/') != kNowhere ? path_without_ids(word) : word_without_ids(word);
    if (value != kNowhere) break;
  }
  return shortened(out);
}

std::string sql_summary(std::string_view statement) {
  std::string_view word = take_sql_word(statement);
  std::string verb = upper_case(word);
  if (is_one_of(verb, "alter begin commit create drop grant rollback show truncate")) return verb;
  if (!is_one_of(verb, "call delete exec execute insert merge replace select update upsert with")) return {};
  while (!word.empty() && !is_one_of(word, "call exec execute from into update")) word = take_sql_word(statement);
  std::string table(take_sql_word(statement));
  std::erase_if(table, [](char c) { return c == '"' || c == '`' || c == '[' || c == ']'; });
  return table.empty() || is_one_of(table, "select") ? verb : verb + " " + ascii::lower(table);
}

bool is_store(std::string_view word) {
  return is_one_of(word, kKeyValueStores) ||
         is_one_of(word, "cassandra mariadb mongo mongodb mysql postgres postgresql");
}

std::string store_in_name(std::string_view name) {
  if (name.find_first_of(" :/") != kNowhere) return {};
  constexpr std::size_t kShortest = 5, kLongest = 10;
  const auto is_boundary = [&](std::size_t at) {
    return at == 0 || at == name.size() || !ascii::is_lower(name[at]) || !ascii::is_letter(name[at - 1]);
  };
  for (std::size_t at = 0; at < name.size(); ++at)
    for (std::size_t size = kShortest; is_boundary(at) && size <= std::min(kLongest, name.size() - at); ++size)
      if (is_boundary(at + size) && is_store(name.substr(at, size))) return ascii::lower(name.substr(at, size));
  return {};
}

bool is_version(std::string_view word) { return word.size() > 1 && word[0] == 'v' && ascii::is_digit(word[1]); }

bool is_word_for_people(std::string_view word) {
  return word.ends_with('s') ? is_one_of(word.substr(0, word.size() - 1), kPersonWords) : is_one_of(word, "people u");
}

bool is_http_method(std::string_view word) {
  return is_one_of(word, "connect delete get head options patch post put trace");
}

bool is_generic_name(std::string_view name) {
  return std::ranges::all_of(words(name), [](std::string_view word) {
    const std::string_view path = word.substr(std::min(word.find('/'), word.size()));
    return is_http_method(word) || path == "/*" || path == "/**" ||
           is_one_of(word,
                     "* client egress http http.client http.request http.server https ingress request server unknown");
  });
}

}  // namespace orrery::trace_import
