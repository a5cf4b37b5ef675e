// Finds the files of lessons, exercises and challenges by name, without reading them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::teaching {

inline constexpr const char* kExerciseFile = "exercise.yaml";
// In its place, in the folder of a frozen challenge.
inline constexpr const char* kChallengeFile = "challenge.yaml";
inline constexpr const char* kFrozenFile = "frozen.txt";
inline constexpr std::string_view kSolutionsEnding = ".solutions.yaml";

// What a course can list.
enum class ItemType : std::uint8_t { lesson, exercise, challenge, scenario };
inline constexpr ItemType kItemTypes[] = {ItemType::lesson, ItemType::exercise, ItemType::challenge,
                                          ItemType::scenario};

// Its key in a course file, such as "lesson".
std::string_view type_name(ItemType type);

struct ItemFile {
  std::string name;  // "lunch-rush"
  std::filesystem::path path;
};

// The name that commands take for a shipped item: "challenges/lunch-rush", also for "lunch-rush". A scenario's name
// stays as it is.
std::string library_name(ItemType type, std::string_view name);

// scenario/library.h finds scenarios, so the following functions take the other three types.

// The files of a folder that may be items of this type, in the order of their names.
std::vector<ItemFile> items_in(ItemType type, const std::filesystem::path& folder);
std::filesystem::path shipped_folder(ItemType type);
std::vector<ItemFile> shipped_items(ItemType type);
std::vector<std::string> shipped_item_names(ItemType type);
// Takes "lunch-rush" or "challenges/lunch-rush". Empty if the library lacks that item.
std::filesystem::path shipped_file(ItemType type, std::string_view name);

// The file of the exercise or challenge that a shipped name, a folder or a file stands for. It need not exist. A bare
// shipped name comes first: a submission's folder of the same name must not replace the stages.
std::filesystem::path homework_file(const std::string& name_or_path);

}  // namespace orrery::teaching
