// Removes ids and other users' data from one name. Cleaning hides the words that it does not know.
#pragma once

#include <string>
#include <string_view>

namespace orrery::trace_import {

inline constexpr std::string_view kIdPlaceholder = "{id}";
inline constexpr std::string_view kKeyValueStores = "memcache memcached redis valkey";

// Both take a list of lower-case words with spaces between them, and ignore the case of the text.
bool is_one_of(std::string_view text, std::string_view list);
bool contains_one_of(std::string_view text, std::string_view list);

struct UrlParts {
  std::string_view host, port, path;  // without the user, the query and the fragment
};
// Also takes "host:port" and "/path".
UrlParts split_url(std::string_view url);
bool is_ip_address(std::string_view text);

// One line of at most 80 bytes, with placeholders for e-mail addresses, IP addresses and UUIDs.
std::string safe_name(std::string_view name);
// Also replaces numbers, hashes, quoted text, assigned values and file names, and reduces a URL to its path.
std::string without_ids(std::string_view name);

// The verb and the first table, such as "SELECT orders". Empty if the text does not start with a verb of SQL.
std::string sql_summary(std::string_view statement);

// True for the name of a database product.
bool is_store(std::string_view word);
// "mongo" for "post_mongo_insert" and "MongoInsert". Empty if there is none, or if the name could hold a key.
std::string store_in_name(std::string_view name);

// True for "v1" and "v2beta".
bool is_version(std::string_view word);
// True for a plural such as "users", which the name of a person follows in a path.
bool is_word_for_people(std::string_view word);
bool is_http_method(std::string_view word);
// True for a name such as "GET", "HTTP POST" or "/*".
bool is_generic_name(std::string_view name);

}  // namespace orrery::trace_import
