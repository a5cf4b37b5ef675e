// Folds repetition in a story: "crash of bank-3 (and 14 more times until 30.000 s, across bank-1 to bank-3)".
//
// Two lines are similar if they differ only in their numbers and in which nodes of a group they name. The first line of
// each kind is passed on as soon as its instant is over; later ones wait for the next new kind of line. Among those
// that waited, the rare kinds stay in place, and between two rare lines each kind that occurs three times or more
// becomes one line. Cycles therefore fold whatever their length, also if they are irregular or interleaved.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "run/story.h"

namespace orrery {

class StoryFolder {
 public:
  // `count`: how many lines of the story this one stands for.
  using Listener = std::function<void(const StoryLine& line, std::size_t count)>;

  explicit StoryFolder(Listener listener) : listener_(std::move(listener)) {}

  // Warnings and the output of programs are never folded.
  void add(const StoryLine& line);
  // No line from before `now` will follow.
  void advance(Instant now);
  void flush();

 private:
  // A line, and the similar ones that were folded into it.
  struct Entry {
    StoryLine line;
    std::string kind;                // equal for similar lines
    std::vector<std::string> nodes;  // that the line names, its speaker first
    std::set<std::string> varied;    // the nodes in which the folded lines differ
    std::size_t count = 1;
    Instant last;

    void absorb(const Entry& later);
  };

  static Entry entry_of(const StoryLine& line);
  void close_instant();
  void release();
  void fold(std::span<Entry> entries) const;
  void emit(const Entry& entry) const;

  Listener listener_;
  std::optional<Entry> open_;  // other nodes may still say the same at its instant
  std::vector<Entry> held_;
  std::set<std::string> known_kinds_;
};

}  // namespace orrery
