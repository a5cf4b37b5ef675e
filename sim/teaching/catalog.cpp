#include "teaching/catalog.h"

#include <algorithm>
#include <optional>
#include <system_error>

#include <fmt/format.h>

#include "base/core/check.h"
#include "scenario/library.h"

namespace orrery::teaching {

namespace {

namespace fs = std::filesystem;

// "lessons"
std::string folder_name(ItemType type) {
  ORRERY_CHECK(type != ItemType::scenario, "a type with one folder in the library");
  return fmt::format("{}s", type_name(type));
}

bool has_yaml_ending(const fs::path& path) { return path.extension() == ".yaml" || path.extension() == ".yml"; }

bool is_file(const fs::path& path) {
  std::error_code error;
  return fs::is_regular_file(path, error);
}

std::optional<ItemFile> item_at(ItemType type, const fs::path& path) {
  if (type == ItemType::exercise && is_file(path / kExerciseFile))
    return ItemFile{path.filename(), path / kExerciseFile};
  const bool is_challenge = path.extension() == ".yaml" && !path.string().ends_with(kSolutionsEnding);
  if ((type == ItemType::challenge && is_challenge) || (type == ItemType::lesson && has_yaml_ending(path)))
    return ItemFile{path.stem(), path};
  return std::nullopt;
}

}  // namespace

std::string_view type_name(ItemType type) {
  constexpr std::string_view kNames[] = {"lesson", "exercise", "challenge", "scenario"};
  return kNames[static_cast<std::size_t>(type)];
}

std::string library_name(ItemType type, std::string_view name) {
  const std::string prefix = type == ItemType::scenario ? "" : folder_name(type) + "/";
  return fmt::format("{}{}", name.starts_with(prefix) ? "" : prefix, name);
}

std::vector<ItemFile> items_in(ItemType type, const fs::path& folder) {
  std::vector<ItemFile> items;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    if (auto item = item_at(type, at->path())) items.push_back(*std::move(item));
  std::ranges::sort(items, {}, &ItemFile::name);
  return items;
}

fs::path shipped_folder(ItemType type) { return fs::path(library_directory()) / folder_name(type); }

std::vector<ItemFile> shipped_items(ItemType type) { return items_in(type, shipped_folder(type)); }

std::vector<std::string> shipped_item_names(ItemType type) {
  std::vector<std::string> names;
  for (ItemFile& item : shipped_items(type)) names.push_back(std::move(item.name));
  return names;
}

fs::path shipped_file(ItemType type, std::string_view name) {
  const fs::path wanted = library_name(type, name);
  for (const ItemFile& item : shipped_items(type))
    if (wanted == library_name(type, item.name)) return item.path;
  return {};
}

fs::path homework_file(const std::string& name_or_path) {
  const fs::path path = name_or_path;
  const auto shipped_unless = [&](ItemType type, const fs::path& own) {
    std::error_code error;
    return path.has_parent_path() && fs::exists(own, error) ? fs::path() : shipped_file(type, name_or_path);
  };
  if (fs::path file = shipped_unless(ItemType::exercise, path); !file.empty()) return file;
  if (fs::path file = shipped_unless(ItemType::challenge, path / kChallengeFile); !file.empty()) return file;
  if (!is_file(path / kExerciseFile) && is_file(path / kChallengeFile)) return path / kChallengeFile;
  if (!has_yaml_ending(path) || !is_file(path)) return path / kExerciseFile;
  return path.has_parent_path() ? path : "." / path;
}

}  // namespace orrery::teaching
