#include "base/input/table.h"

#include <csv.h>

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "base/input/table_values.h"
#include "base/text/ascii.h"
#include "base/text/decimal.h"
#include "base/text/text_encoding.h"

namespace orrery {
namespace {

constexpr char kNoSeparator = '\0';     // one column: a comma in it belongs to the number
constexpr std::size_t kHeadRows = 200;  // the header and the first data must be among these

// Splits a text into rows with libcsv, one line at a time so that each row knows its line.
class CsvRows {
 public:
  CsvRows(std::string_view text, char separator, unsigned char options = 0) : rest_(text), separator_(separator) {
    csv_init(&parser_, options | CSV_REPALL_NL);
    csv_set_delim(&parser_, static_cast<unsigned char>(separator));
    csv_set_blk_size(&parser_, 1 << 16);
  }
  ~CsvRows() { csv_free(&parser_); }
  CsvRows(const CsvRows&) = delete;
  CsvRows& operator=(const CsvRows&) = delete;

  // The next row that has a value. False at the end of the text, and at a quote that is not closed.
  bool next() {
    while (!rest_.empty()) {
      if (!read_record()) return false;
      if (separator_ == ' ') std::erase(row_.cells, "");
      if (!std::ranges::all_of(row_.cells, &std::string::empty)) return true;
    }
    return false;
  }
  const TableRow& row() const { return row_; }
  bool has_open_quote() const { return has_open_quote_; }

 private:
  static void on_cell(void* text, std::size_t size, void* self) {
    const std::string_view cell(static_cast<const char*>(text), size);
    static_cast<CsvRows*>(self)->row_.cells.emplace_back(ascii::trimmed(cell));
  }
  static void on_row(int, void* self) { static_cast<CsvRows*>(self)->is_row_complete_ = true; }

  bool feed(std::string_view text) {
    return csv_parse(&parser_, text.data(), text.size(), on_cell, on_row, this) == text.size();
  }

  bool read_record() {
    const std::string_view start = rest_;
    row_.cells.clear();
    row_.line = line_ + 1;
    for (is_row_complete_ = false; !is_row_complete_ && !rest_.empty(); ++line_) {
      std::string_view line = rest_.substr(0, rest_.find('\n'));
      rest_.remove_prefix(std::min(line.size() + 1, rest_.size()));
      if (line.ends_with('\r')) line.remove_suffix(1);
      if (!feed(line) || !feed("\n")) break;
    }
    // A stray quote within one line is harmless. Across lines it would hide rows, so such a record must be well-formed.
    const bool must_be_strict = line_ > row_.line && (csv_get_opts(&parser_) & CSV_STRICT) == 0;
    const std::string_view record = start.substr(0, start.size() - rest_.size());
    has_open_quote_ = !is_row_complete_ || (must_be_strict && !CsvRows(record, separator_, CSV_STRICT).read_record());
    return !has_open_quote_;
  }

  csv_parser parser_{};
  std::string_view rest_;
  const char separator_;
  TableRow row_;
  int line_ = 0;
  bool is_row_complete_ = false;
  bool has_open_quote_ = false;
};

std::vector<TableRow> head_rows(std::string_view text, char separator) {
  std::vector<TableRow> rows;
  for (CsvRows reader(text, separator); rows.size() < kHeadRows && reader.next();) rows.push_back(reader.row());
  return rows;
}

// Without the empty cells that a separator at the end of the line leaves.
std::size_t width_of(const TableRow& row) {
  std::size_t width = row.cells.size();
  while (width > 0 && row.cells[width - 1].empty()) --width;
  return width;
}

// A spreadsheet error such as #DIV/0! is a value.
bool is_comment_row(const TableRow& row) {
  const std::string& first = row.cells.front();
  return first.starts_with("```") || (first.starts_with('#') && !is_missing_value(first));
}

// A number with or without a unit, a date or a time; not a heading such as "95th percentile", "50%" or "5xx".
bool looks_like_data(std::string_view cell) {
  if (cell.starts_with('[')) cell.remove_prefix(1);
  if (!begins_with_number(cell)) return false;
  const std::string_view rest =
      ascii::trimmed(cell.substr(std::min(cell.find_first_not_of("0123456789."), cell.size())));
  if (rest.starts_with('%') || rest.starts_with("th") || rest.starts_with("xx")) return false;
  constexpr std::ptrdiff_t kLettersMax = 8;
  return std::ranges::count_if(cell, ascii::is_letter) <= kLettersMax;
}

bool has_data(const TableRow& row) { return !is_comment_row(row) && std::ranges::any_of(row.cells, looks_like_data); }

bool is_units_row(const TableRow& row) {
  return !has_data(row) && std::ranges::any_of(row.cells, [](const std::string& cell) {
    const ColumnHeading heading(cell);
    return heading.is_bracketed ? heading.words.empty() : is_unit_word(cell);
  });
}

// The row after `header` that should hold the first data; rows.size() if there is none.
std::size_t row_below(const std::vector<TableRow>& rows, std::size_t header) {
  std::size_t at = header + 1;
  if (at < rows.size() && is_units_row(rows[at])) ++at;
  while (at < rows.size() && is_comment_row(rows[at])) ++at;
  return at;
}

// In "time,200,404", the numbers are headings too, because the column of the known heading has data below it.
bool has_numbers_as_headings(const TableRow& row, std::size_t known, const TableRow& below) {
  const auto may_be_heading = [](const std::string& cell) { return !looks_like_data(cell) || is_plain_number(cell); };
  return row.cells.size() > 2 && below.cells.size() == row.cells.size() && !looks_like_data(row.cells[known]) &&
         looks_like_data(below.cells[known]) && std::ranges::all_of(row.cells, may_be_heading);
}

// A row with a known heading, best one that has data of its own width below it; a title may look like a heading too.
std::optional<std::size_t> find_known_header(const std::vector<TableRow>& rows, const Table::IsKnown& is_known) {
  std::optional<std::size_t> first;
  for (std::size_t at = 0; at < rows.size(); ++at) {
    // Below a row that begins with a number, a heading is a stray line in the data.
    const auto number = split_number(rows[at].cells.front());
    if (number && (number->rest.empty() || is_unit_word(number->rest))) break;
    const auto names_column = [&](const std::string& cell) { return is_known(ColumnHeading(cell)); };
    const auto known = std::ranges::find_if(rows[at].cells, names_column);
    if (known == rows[at].cells.end()) continue;
    const std::size_t below = row_below(rows, at);
    const auto column = static_cast<std::size_t>(known - rows[at].cells.begin());
    if (has_data(rows[at]) && (below == rows.size() || !has_numbers_as_headings(rows[at], column, rows[below])))
      continue;
    const bool is_above_data = below < rows.size() && has_data(rows[below]);
    if (is_above_data && width_of(rows[below]) <= width_of(rows[at])) return at;
    if (!first && !is_comment_row(rows[at])) first = at;
  }
  return first;
}

// "NaN" or "about 0.5" above the numbers is a bad value, and must not pass for a title.
bool looks_like_bad_value(const TableRow& row) {
  if (is_comment_row(row) || width_of(row) != 1) return false;
  const std::string& cell = row.cells.front();
  const std::string last = ascii::lower(cell.substr(cell.rfind(' ') + 1));
  const bool has_letter = std::ranges::any_of(cell, ascii::is_letter);
  const bool is_full_width = cell.starts_with("\xEF\xBC");
  const bool is_marked_number = !has_letter && std::ranges::any_of(cell, ascii::is_digit);
  const bool ends_in_decimal = begins_with_number(last) && std::ranges::count(last, '.') == 1;
  return is_missing_value(cell) || is_full_width || is_marked_number || ends_in_decimal || last == "inf" ||
         last == "infinity" || last == "timeout" || last == "error";
}

// The first row of data in a table without a known heading; "Exported,2024-03-01" above a header is not one.
std::size_t find_first_data(const std::vector<TableRow>& rows) {
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (!has_data(rows[at]) && !looks_like_bad_value(rows[at])) continue;
    const auto is_text = [](const TableRow& row) { return !has_data(row) && !is_comment_row(row); };
    const bool is_labelled = width_of(rows[at]) > 1 && !looks_like_data(rows[at].cells.front());
    const auto rest = std::span(rows).subspan(at);
    const auto text = std::ranges::find_if(rest, is_text);
    const bool is_above_header = is_labelled && text != rest.end() && text + 1 != rest.end() && has_data(*(text + 1));
    if (!is_above_header) return at;
  }
  return rows.size();
}

std::optional<std::size_t> find_any_header(const std::vector<TableRow>& rows) {
  const std::size_t data = find_first_data(rows);
  if (data == rows.size())
    return rows.empty() || is_comment_row(rows.front()) ? std::nullopt : std::optional<std::size_t>(0);
  // pandas names an unnamed series 0, next to the unnamed index.
  if (rows[data].cells == std::vector<std::string>{"", "0"}) return data;
  if (data == 0) return std::nullopt;
  const std::size_t header =
      data > 1 && is_units_row(rows[data - 1]) && !has_data(rows[data - 2]) ? data - 2 : data - 1;
  if (is_comment_row(rows[header])) return std::nullopt;
  return header;
}

// Columns aligned with spaces count only if nothing else explains the spaces: "5 ms" is one value.
bool is_aligned_with_spaces(const std::vector<TableRow>& rows, std::size_t header) {
  const std::size_t below = row_below(rows, header);
  if (below == rows.size() || std::ranges::any_of(rows[below].cells, is_unit_word)) return false;
  const std::vector<std::string>& headings = rows[header].cells;
  const std::size_t width = headings.size() - (headings.front() == "#" ? 1 : 0);
  const auto is_plain = [](const std::string& cell) { return cell.find_first_of(",;:") == std::string::npos; };
  const auto is_unit = [](const std::string& cell) { return is_units_row({0, {cell}}); };
  return width > 1 && width == rows[below].cells.size() && std::ranges::all_of(headings, is_plain) &&
         std::ranges::none_of(headings, is_unit);
}

// Lines such as 0,005 without a header are decimal numbers if they cannot be an index and a value.
bool has_decimal_commas(std::span<const TableRow> rows) {
  const auto is_pair = [](const TableRow& row) {
    return row.cells.size() == 1 ||
           (row.cells.size() == 2 && ascii::leading_digits(row.cells[1]) > 0 &&
            ascii::leading_digits(row.cells[0]) == row.cells[0].size() && row.cells[1].find('.') == std::string::npos);
  };
  const auto has_padded_fraction = [](const TableRow& row) {
    return row.cells.size() == 2 && row.cells[1].starts_with('0') && ascii::leading_digits(row.cells[1]) > 1;
  };
  const auto is_below_one = [](const TableRow& row) { return row.cells[0] == "0"; };
  const auto is_whole = [](const TableRow& row) { return row.cells.size() == 1; };
  return std::ranges::all_of(rows, is_pair) &&
         (std::ranges::any_of(rows, has_padded_fraction) || std::ranges::count_if(rows, is_below_one) > 1 ||
          std::ranges::any_of(rows, is_whole));
}

struct TableLayout {
  char separator = ',';
  std::vector<TableRow> rows = {};
  std::optional<std::size_t> header = {};

  std::size_t header_width() const { return header ? rows[*header].cells.size() : 0; }
};

// The separator that splits a known header into the most columns.
TableLayout layout_by_header(std::string_view text, std::string_view separators, const Table::IsKnown& is_known) {
  TableLayout best;
  for (const char separator : separators) {
    if (separator == ' ' && best.header_width() > 1) break;
    TableLayout layout{separator, head_rows(text, separator)};
    layout.header = find_known_header(layout.rows, is_known);
    if (!layout.header || (separator == ' ' && !is_aligned_with_spaces(layout.rows, *layout.header))) continue;
    if (layout.header_width() > best.header_width()) best = std::move(layout);
  }
  return best;
}

// The first separator that splits the data. The comma comes last, because it may be part of a number.
TableLayout layout_by_data(std::string_view text, std::string_view separators) {
  TableLayout layout;
  for (const char separator : separators) {
    layout = {separator, head_rows(text, separator)};
    layout.header = find_any_header(layout.rows);
    const std::size_t data = find_first_data(layout.rows);
    if (data < layout.rows.size() && layout.rows[data].cells.size() > 1) break;
  }
  return layout;
}

std::string why_not_text(std::string_view bytes) {
  if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xD0\xCF\x11\xE0"))
    return "this is a spreadsheet or an archive, not a text file: save it as CSV";
  for (const std::string_view magic : {"\x1F\x8B", "\x28\xB5\x2F\xFD", "\xFD\x37zXZ", "BZh91AY"})
    if (bytes.starts_with(magic)) return "this file is compressed, and not by one pass of gzip: unpack it first";
  if (bytes.starts_with("<?xml") || bytes.starts_with("<!DOCTYPE"))
    return "this is XML or HTML, but not a results file of JMeter: save the requests as CSV";
  if (bytes.substr(0, 4).find('\0') != std::string_view::npos || bytes.starts_with("PAR1") ||
      bytes.starts_with("\x93NUMPY") || bytes.starts_with("SQLite format"))
    return "this is not a text file: save it as CSV in UTF-8";
  if (bytes.starts_with('{') || bytes.starts_with("[{") || bytes.starts_with("[\n"))
    return "this is JSON, not a table: save it as CSV, or with one object for each request on a line (k6: --out json)";
  return {};
}

// "latencyms" becomes "latency ms".
std::string with_unit_apart(std::string_view heading) {
  const std::string small = ascii::lower(heading);
  for (const std::string_view stem : {"latency", "duration", "elapsed", "delay", "rtt", "stamp", "time", "lat"}) {
    const std::size_t at = small.rfind(stem);
    if (at == std::string::npos) continue;
    const std::string_view rest = heading.substr(at + stem.size());
    if (rest.size() > 1 && find_time_unit(rest)) return fmt::format("{} {}", heading.substr(0, at + stem.size()), rest);
  }
  return std::string(heading);
}

bool is_summary_label(const std::string& cell) {
  constexpr std::array<std::string_view, 7> kLabels = {"total", "totals",  "grand total", "sum",
                                                       "mean",  "average", "median"};
  return std::ranges::count(kLabels, ascii::lower(cell)) > 0;
}

}  // namespace

ColumnHeading::ColumnHeading(std::string_view heading) : text(heading) {
  const std::size_t open = heading.find_first_of("([");
  if (open != std::string_view::npos) {
    unit = ascii::trimmed(heading.substr(open + 1, heading.find_first_of(")]", open) - open - 1));
    if (unit.starts_with("in ")) unit.erase(0, 3);
    is_bracketed = true;
    heading = heading.substr(0, open);
  }
  std::vector<std::string> parts(1);
  for (const char c : with_unit_apart(heading)) {
    const bool is_in_word = ascii::is_letter(c) || ascii::is_digit(c) || !ascii::is_ascii(c);
    const std::string& part = parts.back();
    // "sizeKiB" has two words, "kB" and "KiB" are one.
    const bool begins_word = ascii::is_upper(c) && part.size() > 2 && ascii::is_lower(part.back());
    if (!part.empty() && (!is_in_word || begins_word)) parts.emplace_back();
    if (is_in_word) parts.back() += c;
  }
  std::erase(parts, "");
  for (const std::string& part : parts) {
    if (is_unit_word(part) && (unit.empty() || !is_unit_word(unit))) {
      unit = part;
      is_bracketed = false;
      if (!words.empty() && words.back() == "in") words.pop_back();
    } else {
      words.push_back(ascii::lower(part));
    }
  }
}

std::string ColumnHeading::name() const {
  std::string joined;
  for (const std::string& word : words) joined += word;
  return joined;
}

bool is_missing_value(std::string_view cell) {
  constexpr std::array<std::string_view, 11> kMarks = {"",    "-",    "NA",   "N/A",  "n/a", "NaN",
                                                       "nan", "NULL", "null", "None", "#N/A"};
  const bool is_spreadsheet_error = cell.size() > 2 && cell[0] == '#' && ascii::is_upper(cell[1]) &&
                                    (cell.ends_with('!') || cell.ends_with('?')) &&
                                    cell.find(' ') == std::string_view::npos;
  return is_spreadsheet_error || std::ranges::count(kMarks, cell) > 0;
}

Read<Table> Table::open(std::string name, std::string bytes, const IsKnown& is_known, std::string separators) {
  Table table;
  table.name_ = std::move(name);
  bytes = decode_text(std::move(bytes));
  if (const std::string reason = why_not_text(bytes); !reason.empty()) return table.error(1, reason);
  table.text_ = with_plain_spaces(utf8_or_latin1(std::move(bytes)));

  if (separators.empty()) separators = "\t;|,";
  // Excel's first line `sep=;` names the separator.
  if (const std::size_t at = table.text_.starts_with('"') ? 1 : 0; table.text_.compare(at, 4, "sep=") == 0) {
    separators = table.text_.substr(at + 4, 1);
    table.text_.erase(0, table.text_.find('\n'));
  }
  TableLayout layout = layout_by_header(table.text_, separators + ' ', is_known);
  if (!layout.header) layout = layout_by_data(table.text_, separators);

  // A single column may have decimal commas, unless its rows end in a comma as its header does.
  const std::size_t data = std::min(find_first_data(layout.rows), layout.rows.size());
  const bool is_single = layout.header
                             ? layout.rows[*layout.header].cells.size() == 1
                             : layout.separator == ',' && has_decimal_commas(std::span(layout.rows).subspan(data));
  if (is_single) layout.separator = kNoSeparator;
  table.separator_ = layout.separator;
  if (is_single) {
    const int header_line = layout.header ? layout.rows[*layout.header].line : 0;
    layout.rows = head_rows(table.text_, kNoSeparator);
    const auto header = std::ranges::find(layout.rows, header_line, &TableRow::line);
    layout.header =
        header == layout.rows.end() ? std::nullopt : std::optional<std::size_t>(header - layout.rows.begin());
  }
  table.set_layout(layout.rows, layout.header);
  return table;
}

Table Table::of_entries(std::string name, const std::vector<std::string>& headings, std::string text) {
  Table table;
  table.name_ = std::move(name);
  table.text_ = std::move(text);
  table.separator_ = '\t';
  table.holds_entries_ = true;
  for (const std::string& heading : headings) table.headings_.emplace_back(heading);
  if (CsvRows reader(table.text_, '\t'); reader.next()) table.first_row_ = reader.row();
  table.header_line_ = std::max(table.first_row_.line, 1);
  return table;
}

void Table::name_columns(const std::vector<std::string_view>& names) {
  for (std::size_t i = 0; i < std::min(names.size(), headings_.size()); ++i) headings_[i] = ColumnHeading(names[i]);
}

void Table::set_layout(const std::vector<TableRow>& rows, std::optional<std::size_t> header) {
  const std::size_t data = header ? row_below(rows, *header) : find_first_data(rows);
  if (data < rows.size()) first_row_ = rows[data];
  has_header_ = header.has_value();
  header_line_ = header ? rows[*header].line : std::max(first_row_.line, 1);
  for (int line = 1; line < header_line_; ++line) titles_size_ = text_.find('\n', titles_size_) + 1;
  if (!header) {
    headings_.assign(width_of(first_row_), ColumnHeading(""));
    return;
  }
  TableRow names = rows[*header];
  if (separator_ == ' ' && names.cells.front() == "#") names.cells.erase(names.cells.begin());
  const std::size_t width = width_of(names);
  headings_.reserve(width);
  for (std::size_t i = 0; i < width; ++i) headings_.emplace_back(names.cells[i]);
  if (*header + 1 == rows.size() || !is_units_row(rows[*header + 1])) return;
  const std::vector<std::string>& units = rows[*header + 1].cells;
  for (std::size_t i = 0; i < std::min(width, units.size()); ++i) {
    if (is_missing_value(units[i])) continue;
    const ColumnHeading unit(units[i]);
    headings_[i].unit = unit.is_bracketed ? unit.unit : units[i];
    headings_[i].is_bracketed = true;
  }
}

Read<std::vector<TableColumn>> Table::read(std::span<const std::size_t> columns,
                                           const std::vector<bool>& selected) const {
  std::vector<TableColumn> out(columns.size());
  std::size_t rows = 0;
  const auto add = [&](const TableRow& row) {
    const std::size_t position = rows++;
    if (position < selected.size() && !selected[position]) return;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      out[i].cells.push_back(columns[i] < row.cells.size() ? row.cells[columns[i]] : "");
      out[i].lines.push_back(row.line);
    }
  };
  const auto is_header = [&](const TableRow& row) {
    return has_header_ && std::ranges::equal(row.cells, headings_, {}, {}, &ColumnHeading::text);
  };
  CsvRows reader(text_, separator_);
  TableRow summary;
  while (reader.next()) {
    const TableRow& row = reader.row();
    if (holds_entries_) {
      add(row);
      continue;
    }
    if (first_row_.cells.empty() || row.line < first_row_.line || is_header(row)) continue;
    // "#12,0.5" is a row with a label.
    if (is_comment_row(row) && (headings_.size() == 1 || row.cells.size() != headings_.size() ||
                                row.cells.front().starts_with("# ") || std::ranges::count(columns, 0) > 0))
      continue;
    if (row.cells.size() < headings_.size() || width_of(row) > headings_.size()) {
      const bool may_be_number = separator_ == ',' && width_of(row) > headings_.size();
      return error(row.line, fmt::format("expected {} values, one for each {}column, found {}{}", headings_.size(),
                                         has_header_ ? "header " : "", row.cells.size(),
                                         may_be_number ? "; a value that contains a comma needs quotes" : ""));
    }
    const bool is_summary = is_summary_label(row.cells.front()) && std::ranges::count(columns, 0) == 0;
    summary = is_summary && !is_summary_label(first_row_.cells.front()) ? row : TableRow();
    add(row);
  }
  if (reader.has_open_quote()) return error(reader.row().line, "a quote in this line is never closed");
  if (!summary.cells.empty())
    return error(summary.line,
                 fmt::format("the row {} is a summary, not data: remove it", in_quotes(summary.cells[0])));
  return out;
}

tl::unexpected<ValueError> Table::error(int line, std::string_view text) const {
  return tl::unexpected(ValueError{fmt::format("{}:{}: {}", name_, line, text)});
}

std::string Table::headings_text() const {
  constexpr std::size_t kShown = 20;
  std::string text;
  for (std::size_t i = 0; i < std::min(headings_.size(), kShown); ++i)
    text += (i == 0 ? "" : ", ") + in_quotes(headings_[i].text);
  return headings_.size() > kShown ? text + " ..." : text;
}

}  // namespace orrery
