// Names in double quotes inside a longer text, such as the path system.cart.handles."Cart.Get".steps or the measure
// `p99 latency of "GET /cart" of users`. Between the quotes, a backslash escapes the next character.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace orrery {

std::string double_quoted(std::string_view name);
// Quotes the name unless it has only lower-case ASCII letters, digits, '-' and '_'.
std::string quoted_unless_word(std::string_view name);
// The length of the quoted name that begins the text, with its quotes; 0 if there is none.
std::size_t quoted_length(std::string_view text);
// The name, if the whole text is one quoted name. Otherwise the text.
std::string without_double_quotes(std::string_view text);

// As find() and parts_between(), but these skip quoted names. `from` must not be inside one.
std::size_t find_unquoted(std::string_view text, std::string_view wanted, std::size_t from = 0);
std::vector<std::string_view> split_unquoted(std::string_view text, std::string_view separator);
// The brace that closes the one at `open`, or npos. It skips quoted names and inner pairs, as in `GET /cart/{id}`.
std::size_t find_closing_brace(std::string_view text, std::size_t open);

// The path of a setting and its keys. A key is quoted if it contains '.', '=' or '"'.
std::string path_key_text(std::string_view key);
std::string path_from_keys(std::span<const std::string> keys);
std::vector<std::string> keys_from_path(std::string_view path);
// The two sides of PATH=VALUE. Without an '=', the value is empty.
std::pair<std::string, std::string> path_and_value(std::string_view change);

}  // namespace orrery
