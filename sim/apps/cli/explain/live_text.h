// Provisional text on a terminal's standard output, which each later text replaces.
#pragma once

#include <cstddef>
#include <string_view>

namespace orrery::cli {

class LiveText {
 public:
  // How many lines can be shown and erased again; 0 if standard output is not a terminal with a movable cursor.
  static std::size_t lines_max();

  // Whole lines. The cursor must be where the previous text left it.
  void show(std::string_view text);
  void clear();

 private:
  std::ptrdiff_t lines_ = 0;
};

}  // namespace orrery::cli
