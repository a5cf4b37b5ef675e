#include "teaching/lesson/catalog.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <tuple>

#include "base/core/value_text.h"
#include "scenario/document/text_file.h"
#include "scenario/document/yaml_nodes.h"
#include "teaching/catalog.h"

namespace orrery::lesson {

namespace {

namespace fs = std::filesystem;
using teaching::ItemType;

// Also true of a file with a syntax error, which must be reported as a lesson's.
bool has_lesson_key(const std::string& source) {
  return source.starts_with("lesson:") || source.find("\nlesson:") != std::string::npos;
}

std::optional<Entry> read_entry(const fs::path& path, const std::string& name) {
  std::error_code error;
  if (!fs::is_regular_file(path, error)) return std::nullopt;
  const auto source = read_text_file(path.string());
  if (!source || source->find("lesson") == std::string::npos) return std::nullopt;
  const auto root = parse_map(*source);
  if (!root) return has_lesson_key(*source) ? std::optional(Entry{name, path.string()}) : std::nullopt;
  if (child(*root, "lesson") == nullptr && (child(*root, "steps") == nullptr || child(*root, "orrery") != nullptr))
    return std::nullopt;
  return Entry{name,
               path.string(),
               text_at(*root, "title"),
               text_at(*root, "summary"),
               text_at(*root, "pattern"),
               read_integer(text_at(*root, "minutes")).value_or(0),
               read_integer(text_at(*root, "order")).value_or(0),
               text_at(*root, "exercise")};
}

// Leaves out the files that are not lessons.
std::vector<Entry> entries_in_order(const std::vector<teaching::ItemFile>& files, bool is_shipped) {
  std::vector<Entry> entries;
  for (const auto& [name, path] : files)
    if (auto entry = read_entry(path, is_shipped ? teaching::library_name(ItemType::lesson, name) : path.string()))
      entries.push_back(*std::move(entry));
  std::ranges::sort(entries, {}, [](const Entry& entry) { return std::tie(entry.order, entry.name); });
  return entries;
}

// A bare name such as "sharding" is a pattern's.
bool is_shipped_name(std::string_view name) {
  return name.substr(0, name.find('/')) == "lessons" && name.find("..") == std::string_view::npos;
}

}  // namespace

std::vector<Entry> shipped_lessons() { return entries_in_order(teaching::shipped_items(ItemType::lesson), true); }

std::vector<Entry> find_lessons(std::string_view path_or_name) {
  if (auto entry = read_entry(path_or_name, std::string(path_or_name))) return {*std::move(entry)};
  std::vector<Entry> own = entries_in_order(teaching::items_in(ItemType::lesson, path_or_name), false);
  if (!own.empty() || !is_shipped_name(path_or_name)) return own;
  if (is_course(path_or_name)) return shipped_lessons();
  if (path_or_name.ends_with(".yaml")) path_or_name.remove_suffix(5);
  const fs::path file = teaching::shipped_file(ItemType::lesson, path_or_name);
  return entries_in_order({{file.stem(), file}}, true);
}

bool names_lessons(const std::string& what) {
  std::error_code error;
  return !find_lessons(what).empty() || (what.starts_with("lessons/") && !fs::exists(what, error));
}

bool is_course(std::string_view path_or_name) {
  std::error_code error;
  return fs::is_directory(path_or_name, error) || path_or_name == "lessons" || path_or_name == "lessons/";
}

}  // namespace orrery::lesson
