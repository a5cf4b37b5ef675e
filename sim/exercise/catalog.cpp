#include "exercise/catalog.h"

#include <algorithm>
#include <system_error>

#include "scenario/library.h"

namespace orrery::exercise {

namespace fs = std::filesystem;

fs::path shipped_folder() { return fs::path(library_directory()) / "exercises"; }

bool is_exercise_folder(const fs::path& folder) {
  std::error_code error;
  return fs::is_regular_file(folder / kExerciseFile, error);
}

std::vector<std::string> shipped_exercises() {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator at(shipped_folder(), error), end; !error && at != end; at.increment(error))
    if (is_exercise_folder(at->path())) names.push_back(at->path().filename().string());
  std::ranges::sort(names);
  return names;
}

}  // namespace orrery::exercise
