// Reads the files of a folder, or of a zip or tar archive, that a student made, and packs zip files. Nothing is
// extracted here.
#pragma once

#include <cstddef>
#include <filesystem>
#include <map>
#include <set>
#include <string>

#include <tl/expected.hpp>

namespace orrery::exercise {

using Files = std::map<std::string, std::string>;  // contents by relative name
using Names = std::set<std::string>;

// Thrown by the functions below, for a package that is damaged, unsafe or too large. The text is one line.
struct PackagingProblem {
  std::string text;
  bool is_unreadable = false;  // so the grader's disk or download may be at fault
};

// Where `grade` leaves a submission that it had to unpack. Such a folder is never part of a submission.
inline constexpr const char* kUnpackedFolder = "unpacked-submission";

bool is_archive(const std::filesystem::path& name);
// What macOS adds to a folder or an archive.
bool is_system_file(const std::filesystem::path& name);
// The regular files, without hidden ones, caches and Python environments. No name is absolute or contains "..".
// `ignored` gets the other entries except system files, and each folder that is searched, with a final slash. With it,
// a subfolder that cannot be read counts as empty.
Names list_files(const std::filesystem::path& package, Names* ignored = nullptr);
// Each reading of an archive passes over all its entries. For one that many students share, this reads the small files
// in one pass. It leaves out all that read_files() would refuse, and everything in a folder.
Files read_ahead(const std::filesystem::path& package);
// Adds their size to `bytes`, which may not exceed `mebibytes_max`. `ahead` is from read_ahead() of the same package.
Files read_files(const std::filesystem::path& package, const Names& names, std::size_t& bytes,
                 std::size_t mebibytes_max, const Files* ahead = nullptr);

// The bytes of a zip file. It has no dates, so equal files give equal bytes. The error is one line.
tl::expected<std::string, std::string> zip_of(const Files& files);

}  // namespace orrery::exercise
