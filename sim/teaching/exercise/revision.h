// What a grade depends on, as digests of 16 hexadecimal digits. Tables and frozen exercises store them, so the way in
// which they are computed must not change.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>

#include <tl/expected.hpp>

#include "teaching/catalog.h"
#include "teaching/exercise/unpack.h"

namespace orrery::exercise {

using teaching::kFrozenFile;

// The digest of a challenge covers all of its file except the prose and the best price.
struct Revision {
  std::string digest;          // of the groups, and of each stage's id, points, seeds, scenario and input files
  std::string frozen_by = {};  // the version of Orrery; empty unless the exercise is frozen
};

// Fails, with one line, if a frozen exercise has changed.
tl::expected<Revision, std::string> revision_of(const Exercise& exercise);
// The digest of an exercise covers the comments of its stages, which the students' copy lacks. So that copy records the
// digest of its original, and has that digest for as long as it is unchanged. `copy` is the text of its main file.
// `copy_of` gives the content of the other files that differ.
using CopyOf = std::function<std::optional<std::string>(const std::filesystem::path&)>;
std::string with_original_digest(const std::string& copy, const Exercise& original, const CopyOf& copy_of);
std::string with_original_digest(const std::string& copy, const challenge::Challenge& original);

// Of what decides the points, without any prose, and in the current format. A student's check counts only while it
// stays the same.
std::string stages_digest(const challenge::Challenge& challenge);
tl::expected<std::string, std::string> stages_digest(const Exercise& exercise);

std::string frozen_file_text(const Revision& revision);
// Nothing unless the folder has a kFrozenFile.
std::optional<Revision> frozen_revision(const std::filesystem::path& folder);
std::optional<Revision> frozen_revision(const Exercise& exercise);

std::string short_digest(std::string_view text);
// Includes a random key from the user's configuration folder, so that nobody can find the text by trying candidates.
std::string keyed_digest(std::string_view text);
// Of the files that are graded, whatever their package. Empty if there are none.
std::string submission_digest(const Unpacked& unpacked);

}  // namespace orrery::exercise
