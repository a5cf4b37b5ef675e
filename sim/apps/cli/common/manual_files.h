// Where the manual is. It has two forms: the Markdown in the folder `docs`, and the book that MkDocs builds from it.
#pragma once

#include <filesystem>

namespace orrery::cli {

// The folder with this version's pages. In a source tree it is the Markdown, because a built book can be older.
std::filesystem::path manual_folder();

// The contents page of the book, or of the Markdown if no book was built.
std::filesystem::path manual_contents();

}  // namespace orrery::cli
