// Reads a table that a scenario names. A batch loads its scenario once for each level and variant, so the result is
// cached by the file's content.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "base/core/value_text.h"
#include "base/input/input_files.h"
#include "base/text/text_encoding.h"

namespace orrery {

inline constexpr std::size_t kTableBytesMax = std::size_t{256} << 20;

// `parse` gets the file's name for errors, and its bytes. `options` is whatever else decides its result. T is cheap to
// copy.
template <class T>
Read<T> read_table_file(std::string_view directory, std::string_view file, std::string_view options,
                        const std::function<Read<T>(const std::string& name, std::string bytes)>& parse) {
  const std::filesystem::path path = input_file(directory, file);
  const std::string name = path.generic_string();
  std::error_code error;
  if (const std::uintmax_t size = std::filesystem::file_size(path, error); !error && size > kTableBytesMax)
    return tl::unexpected(ValueError{fmt::format("{}: the file is larger than {} MiB", name, kTableBytesMax >> 20)});
  std::optional<std::string> bytes = read_file_start(path, kTableBytesMax);
  if (!bytes) return tl::unexpected(ValueError{fmt::format("cannot read {}", in_quotes(name))});

  constexpr std::size_t kCached = 16;
  using Entry = std::pair<std::string, Read<T>>;
  thread_local std::deque<Entry> cache;
  std::string key = fmt::format("{} {} {} {}", bytes->size(), std::hash<std::string>()(*bytes), options, name);
  if (const auto hit = std::ranges::find(cache, key, &Entry::first); hit != cache.end()) return hit->second;
  if (cache.size() == kCached) cache.pop_front();
  return cache.emplace_back(std::move(key), parse(name, *std::move(bytes))).second;
}

}  // namespace orrery
