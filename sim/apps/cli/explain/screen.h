// Text that must fit a number of terminal rows. Sections appear in the order of their keys, and are filled in the order
// of their importance.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace orrery::cli {

class Screen {
 public:
  using Key = std::pair<int, std::size_t>;

  // A line that is longer than `width` takes several rows.
  Screen(std::size_t rows, std::size_t width) : rows_(rows), width_(width) {}

  // Sets a section whether it fits or not.
  void put(Key key, std::string text) { sections_[key] = std::move(text); }
  // Sets or replaces a section, if at least `spare` rows stay free.
  bool offer(Key key, std::string text, std::size_t spare = 0);
  std::string text() const;

 private:
  std::size_t rows_of(std::string_view text) const;

  std::size_t rows_, width_;
  std::map<Key, std::string> sections_;
};

// The text wrapped to at most `rows` lines. If it is longer, it ends with "...", after a whole sentence if possible.
std::string abridged(std::string text, std::size_t rows, std::size_t width);

}  // namespace orrery::cli
