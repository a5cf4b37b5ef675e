// The declaration of a command: its options, the files that it reads and writes, and its progress. Parsing, help,
// completion, the reference and the protection of files derive from it. apps/cli/table.h lists all declarations.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "apps/cli/common/console.h"
#include "apps/cli/common/exit_code.h"
#include "apps/cli/common/file_kind.h"

namespace orrery::cli {

using Words = std::vector<std::string>;
using FileKinds = std::vector<FileKind>;

// What happens if a file is in the way of an output. No rule replaces a file that the command reads.
enum class Writes : std::uint8_t {
  file,      // it is replaced
  picture,   // it is replaced, unless it is of a kind that Orrery reads
  report,    // JUnit XML: like a picture, but an earlier report is withdrawn before anything else happens
  new_file,  // it is replaced only if it is empty
  run_file,  // it is replaced only if it is a run file (run/run_file/target_file.h)
  folder,    // Orrery chooses the names, and replaces only its own unedited files (base/output/output_folder.h)
};

enum class Arity : std::uint8_t {
  flag,
  one,
  repeated,  // one value each time that the option is given
  list,      // like repeated, but it also takes the words that follow, up to the next option
};

// Stores a value. For a wrong one it returns what is needed instead, such as "a duration, found 'x'".
using StoreValue = std::function<std::string(const std::string& value)>;
// What the last word of a command line can become. The first word is the command.
using Complete = std::function<Words(const Words& line)>;

// An option, or an argument if its name has no dash.
struct Option {
  struct Conflict {
    std::string option, reason;
  };

  std::string names;  // "-o,--out,--output"; the first long one is used in messages
  std::string value_name = {};
  std::string help = {};
  Arity arity = Arity::one;
  StoreValue store = {};
  bool is_required = false;
  bool splits_at_commas = false;
  bool binds_programs = false;  // its values are GROUP=FILE
  bool needs_file = false;      // it writes a file, but cannot write standard output
  Words needed = {};
  std::vector<Conflict> conflicts = {};
  // These two may depend on other options. An empty list accepts any kind.
  std::function<FileKinds(const std::string& file)> kinds_read = {};
  std::function<Writes()> rule = {};
  Complete complete = {};                                    // empty: the shipped files of the kinds that it reads
  std::function<std::string(const std::string&)> note = {};  // a remark on a valid value, or an empty text
  Words given = {};                                          // filled by the parser; a flag has one empty word

  std::string name() const;
  Words spellings() const;
  bool is_argument() const { return !names.starts_with('-'); }

  Option& required();
  Option& repeated(Arity how = Arity::repeated);
  Option& comma_separated();
  Option& needs(std::string option);
  Option& excludes(std::string option, std::string reason = {});
  Option& reads(FileKinds kinds = {});
  Option& reads_kinds_of(std::function<FileKinds(const std::string& file)> kinds);
  Option& writes(Writes how);
  Option& writes(std::function<Writes()> how);
  Option& not_streamed();
  Option& completes(Complete candidates);
};

// A terminal shows the progress of a long command on standard error. With --progress it is JSON Lines.
struct ShownProgress {
  bool is_shown = false;
  // Null if the lines count the finished runs. Otherwise --progress sets this, and the body writes the lines.
  bool* writes_own_lines = nullptr;
  std::string help = "Write progress to standard error as JSON Lines, several times a second";
};

// What a user probably wants who types `word`, which the command lacks. An empty word stands for a surplus argument.
struct Hint {
  std::string word, advice;
};

// The headings of the help, in its order.
inline constexpr std::string_view kRunning = "Run and watch", kWriting = "Look up and write",
                                  kReading = "Inspect a recorded run", kTeaching = "Learn and teach",
                                  kBuilding = "Build and test", kHelping = "Get help";

// Its options refer to the struct that it was declared with.
struct Command {
  std::string name;
  std::string_view group;
  std::string about;
  std::string footer = {};  // indented lines are examples, and are not wrapped
  ShownProgress progress = {};
  Words synonyms = {};  // unknown commands that lead to this one
  std::vector<Hint> hints = {};
  std::string_view why_unavailable = {};  // if this installation cannot run it; help and completion then omit it
  bool passes_arguments_on = false;       // to another program, which parses them
  std::deque<Option> options = {};
  // What is wrong with the options as a whole, or an empty text.
  std::function<std::string(const Command&)> check = {};
  // Whether these options need orrery-tools although the body is in `orrery`.
  std::function<bool()> needs_tools = {};
  // Withdraws the earlier report in the command's folder, if the command line is refused. Values may be unchecked, so
  // it reads Option::given. It also gets the words that no option or argument took.
  std::function<void(const Command&, const Words& surplus)> withdraw_report = {};
  std::function<ExitCode()> body = {};  // empty if this program lacks it
  std::shared_ptr<void> storage = {};   // keeps the struct of the options alive

  Option& flag(std::string names, bool& value, std::string help);
  Option& option(std::string names, std::string value_name, StoreValue store, std::string help);
  Option& option(std::string names, std::string value_name, std::string& value, std::string help);
  Option& option(std::string names, std::string value_name, Words& values, std::string help);
  Option& argument(std::string argument_name, std::string& value, std::string help);
  Option& argument(std::string argument_name, Words& values, std::string help);
  // An option or argument whose value is one of these words.
  Option& choice(std::string names, std::string value_name, std::string& value, const Words& words, std::string help);
  Option& choice(std::string names, std::string value_name, const std::function<void(std::size_t position)>& take,
                 const Words& words, std::string help);

  // By any of its spellings; null if there is none.
  const Option* find(std::string_view spelling) const;
  // Whether the command line has this option, which must be declared.
  bool has(std::string_view spelling) const;
  // The first word that the command line gives for it, or an empty text.
  std::string first_given(std::string_view spelling) const;
};

}  // namespace orrery::cli
