#include "apps/cli/explain/live_text.h"

#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "apps/cli/common/console.h"

namespace orrery::cli {

std::size_t LiveText::lines_max() {
  constexpr std::size_t kUsualRows = 24;
  const char* terminal = std::getenv("TERM");
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || (terminal != nullptr && std::string_view(terminal) == "dumb"))
    return 0;
  return (size.ws_row > 0 ? size.ws_row : kUsualRows) - 1;
}

void LiveText::show(std::string_view text) {
  clear();
  // With automatic wrapping off, each line takes exactly one row.
  std::fputs("\033[?7l", stdout);
  print(text);
  std::fputs("\033[?7h", stdout);
  std::fflush(stdout);
  lines_ = std::ranges::count(text, '\n');
}

void LiveText::clear() {
  if (lines_ > 0) std::printf("\r\033[%tdA\033[J", lines_);
  lines_ = 0;
}

}  // namespace orrery::cli
