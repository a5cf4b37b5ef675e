#include "apps/cli/help/manual.h"

#include <fcntl.h>
#include <spawn.h>
#include <unistd.h>

#include <array>
#include <cctype>
#include <cstdlib>
#include <fstream>
#include <set>
#include <tuple>

#include <fmt/format.h>

#include "apps/cli/common/console.h"
#include "apps/cli/common/manual_files.h"

namespace orrery::cli {

namespace {

// As GitHub names the anchor of a heading: "Exit codes" is "exit-codes".
std::string anchor_of(std::string_view heading) {
  std::string anchor;
  for (const unsigned char letter : heading) {
    if (letter == ' ' || letter == '-') anchor += '-';
    if (std::isalnum(letter) != 0 || letter == '_') anchor += static_cast<char>(std::tolower(letter));
  }
  return anchor;
}

// The anchor of a line that is a heading, in Markdown or in the book's HTML. Empty for any other line.
std::string anchor_in_line(std::string_view line) {
  for (const std::string_view start : {"# ", "## ", "### "})
    if (line.starts_with(start)) return anchor_of(line.substr(start.size()));
  for (const std::string_view start : {"<h1 id=\"", "<h2 id=\"", "<h3 id=\""})
    if (line.starts_with(start)) return std::string(line.substr(start.size(), line.find("\">") - start.size()));
  return {};
}

// A terminal makes a link of an address, and a browser takes an anchor only from one.
std::string address_of(const std::filesystem::path& page) {
  if (page.extension() != ".html") return page.string();
  std::string address = "file://";
  for (const unsigned char letter : page.string()) {
    const bool is_plain = std::isalnum(letter) != 0 || std::string_view("/-._").find(letter) != std::string_view::npos;
    address += is_plain ? std::string(1, static_cast<char>(letter)) : fmt::format("%{:02X}", letter);
  }
  return address;
}

bool is_user_at_desktop() {
  const auto is_set = [](const char* name) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0';
  };
  return ::isatty(STDOUT_FILENO) != 0 && (is_set("DISPLAY") || is_set("WAYLAND_DISPLAY"));
}

// The browser gets a session of its own and no terminal, so it outlives this command and prints nothing into the shell.
// A failure needs no message, because the user has just seen the address.
void start_browser(std::string address) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    ::posix_spawn_file_actions_addopen(&files, stream, "/dev/null", O_RDWR, 0);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
  std::string opener = "xdg-open";
  const std::array<char*, 3> arguments{opener.data(), address.data(), nullptr};
  pid_t child = 0;
  ::posix_spawnp(&child, opener.c_str(), &files, &attributes, arguments.data(), environ);
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
}

}  // namespace

void open_manual() {
  const std::filesystem::path contents = manual_contents();
  print(fmt::format("The manual begins at {}\n", address_of(contents)));
  if (contents.extension() == ".html" && is_user_at_desktop()) start_browser(address_of(contents));
}

std::string manual_hint(std::string_view phrase) {
  const std::string wanted = "-" + anchor_of(phrase);
  // Whether the page is in the reference, which comes last; the length of the heading; and the link.
  std::set<std::tuple<bool, std::size_t, std::string>> sections;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator page(manual_folder(), error), end; page != end;
       page.increment(error)) {
    const std::filesystem::path& path = page->path();
    // The book's copies of other files are no chapters.
    if (path.filename() == "source") page.disable_recursion_pending();
    if (path.extension() != ".md" && path.extension() != ".html") continue;
    std::ifstream text(path);
    bool is_code = false;
    for (std::string line; std::getline(text, line);) {
      if (line.starts_with("```")) is_code = !is_code;
      if (is_code) continue;
      const std::string anchor = anchor_in_line(line), padded = "-" + anchor + "-";
      if (padded.find(wanted + "-") != std::string::npos || padded.find(wanted + "s-") != std::string::npos)
        sections.emplace(path.parent_path().filename() == "reference", anchor.size(), address_of(path) + "#" + anchor);
    }
  }
  if (sections.empty() || wanted == "-") return {};
  return "; the manual explains it in " + std::get<std::string>(*sections.begin());
}

}  // namespace orrery::cli
