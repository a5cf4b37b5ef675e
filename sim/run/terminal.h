// Text for a terminal: colour where it is wanted, and lines of a bearable length.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "base/core/observed.h"
#include "base/text/wrapped_text.h"
#include "run/verdict.h"

namespace orrery {

// How what is written is laid out.
struct Page {
  std::size_t width = 96;  // columns, for text that is wrapped
  bool breaks = false;     // whether lines of figures and of the story are broken too: never where a script reads them
};

// Colours text, or leaves it alone where colour is off. Colour never says what the words do not. Coloured text must
// pass through for_terminal().
class Paint {
 public:
  explicit Paint(bool colored = false) : colored_(colored) {}

  std::string tone(Tone tone, std::string_view text) const;
  std::string verdict(Verdict verdict, std::string_view text) const;
  std::string bold(std::string_view text) const { return with("1", text); }
  std::string faint(std::string_view text) const { return with("2", text); }

 private:
  std::string with(std::string_view codes, std::string_view text) const;
  bool colored_;
};

// What is finally written: Paint's colours take effect, and every other control character becomes visible text.
std::string for_terminal(std::string_view text);

// The parts in which a line that follows `used` columns is written, so that none but a long word exceeds the page; what
// is between them is a space. One part where the page breaks nothing.
// A time stays with its unit, and brackets stay on one line where they can.
std::vector<std::string> broken(std::string_view line, std::size_t used, const Page& page);
// The same as one text, each part but the first on a line of its own behind `used` spaces.
std::string hanging(std::string_view line, std::size_t used, const Page& page);
// `text` and as many spaces as make it `width` columns.
std::string padded(std::string_view text, std::size_t width);

}  // namespace orrery
