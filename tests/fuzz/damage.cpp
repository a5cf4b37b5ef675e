#include "damage.h"

#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "run/run_file/sqlite.h"

namespace orrery::fuzz {

namespace {

constexpr std::string_view kOddNumbers[] = {"0",
                                            "1",
                                            "-1",
                                            "2",
                                            "7",
                                            "255",
                                            "65536",
                                            "2147483648",
                                            "4294967295",
                                            "1000000000000000",
                                            "4611686018427387904",
                                            "9223372036854775807",
                                            "-9223372036854775808",
                                            "0.5",
                                            "1e308",
                                            "-1e308",
                                            "1e999"};
constexpr std::string_view kOddTexts[] = {"NULL",
                                          "''",
                                          "'text'",
                                          "'{}'",
                                          "'[]'",
                                          "'null'",
                                          "'../x'",
                                          "x'ff00'",
                                          "char(27, 10, 34)",
                                          "printf('%.9000c', '[')"};

template <class List>
auto pick(const List& list, std::uint64_t choice) {
  return list[choice % std::size(list)];
}

std::vector<std::string> texts_of(const Database& database, const std::string& query) {
  std::vector<std::string> texts;
  for (Statement rows(database, query); rows.step();) texts.emplace_back(rows.text(0));
  return texts;
}

// Replaces the first number or word after an offset, so that JSON and YAML mostly stay well-formed.
std::string with_token_replaced(const std::string& column, const std::string& text, std::uint64_t choice) {
  constexpr std::string_view kToken = "abcdefghijklmnopqrstuvwxyz0123456789_.-";
  const std::size_t inside = std::min(text.find_first_of(kToken, (choice >> 8) % (text.size() + 1)), text.size());
  const std::size_t begin = text.find_last_not_of(kToken, inside) + 1;
  const std::size_t end = std::min(text.find_first_not_of(kToken, inside), text.size());
  return fmt::format("substr({0}, 1, {1}) || '{2}' || substr({0}, {3})", column, begin, pick(kOddNumbers, choice),
                     end + 1);
}

std::string edit_sql(Database& database, std::string_view& edits) {
  const std::string table =
      pick(texts_of(database, "SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name"), take(edits, 1));
  const std::string columns = fmt::format(R"(SELECT '"' || name || '"' FROM pragma_table_info('{}'))", table);
  const std::string column = pick(texts_of(database, columns), take(edits, 1));
  const std::vector<std::string> keys = texts_of(database, columns + " WHERE pk > 0");
  const std::string key = keys.empty() ? "rowid" : fmt::format("{}", fmt::join(keys, ", "));
  const std::uint64_t rows = std::max<std::int64_t>(database.number("SELECT count(*) FROM " + table), 1);
  const auto select = [&](const std::string& what, std::uint64_t row, std::uint64_t count = 1) {
    return fmt::format("SELECT {} FROM {} ORDER BY {} LIMIT {} OFFSET {}", what, table, key, count, row % rows);
  };
  const std::uint64_t row = take(edits, 2);
  const std::uint64_t action = take(edits, 1);
  const std::uint64_t choice = take(edits, 8);
  const std::string where = fmt::format("WHERE ({}) IN ({})", key, select(key, row, action >= 192 ? 64 : 1));
  std::string value;
  switch (action % 8) {
    case 0: value = pick(kOddNumbers, choice); break;
    case 1: value = pick(kOddTexts, choice); break;
    case 2: value = fmt::format("{}", static_cast<std::int64_t>(choice)); break;
    case 3: value = fmt::format("{} + {}", column, static_cast<int>(choice % 17) - 8); break;
    case 4: value = fmt::format("({})", select(column, choice)); break;
    case 5: value = fmt::format("substr({}, 1, {})", column, choice % 4096); break;
    case 6: value = with_token_replaced(column, database.text(select(column, row)), choice); break;
    default: return fmt::format("DELETE FROM {} {}", table, where);
  }
  return fmt::format("UPDATE OR IGNORE {} SET {} = {} {}", table, column, value, where);
}

}  // namespace

std::uint64_t take(std::string_view& input, std::size_t bytes) {
  std::uint64_t number = 0;
  for (std::size_t i = 0; i < bytes && !input.empty(); ++i, input.remove_prefix(1))
    number |= std::uint64_t{static_cast<unsigned char>(input.front())} << (8 * i);
  return number;
}

std::filesystem::path copy_original(std::string_view& input, const std::filesystem::path& copy) {
  std::vector<std::filesystem::path> originals(std::filesystem::directory_iterator("originals"), {});
  std::sort(originals.begin(), originals.end());
  std::filesystem::path original = pick(originals, take(input, 1));
  std::filesystem::copy_file(original, copy, std::filesystem::copy_options::overwrite_existing);
  fmt::print(stderr, "-- {}\n", original.string());
  return original;
}

void damage(const std::filesystem::path& file, std::string_view edits) {
  Database database(file.string(), Database::Mode::create);
  database.execute("PRAGMA synchronous = OFF");
  while (!edits.empty()) {
    const std::string sql = edit_sql(database, edits);
    try {
      database.execute(sql);
      fmt::print(stderr, "{};\n", sql);
    } catch (const SqliteError& error) {
      fmt::print(stderr, "-- skipped: {}\n", error.what());
    }
  }
}

}  // namespace orrery::fuzz
