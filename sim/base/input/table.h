// Tables as people and their tools save them: the one reader behind files of samples and of recorded arrivals.
// docs/model/traces.md lists the accepted forms.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/value_text.h"

namespace orrery {

struct TableRow {
  int line = 0;  // from 1
  std::vector<std::string> cells = {};
};

// A column's heading in parts: "Response Time (ms)" and "responseTimeMs" have the words response, time and the unit ms.
struct ColumnHeading {
  explicit ColumnHeading(std::string_view heading);

  std::string text;
  std::vector<std::string> words;  // in lower case, without the unit
  std::string unit;                // as written; also whatever else stands in brackets
  bool is_bracketed = false;       // the unit stands in brackets or in a row of units

  // The words without separators: "responsetime".
  std::string name() const;
};

// The cells of one column, with the line of each.
struct TableColumn {
  std::vector<std::string> cells;
  std::vector<int> lines;
};

class Table {
 public:
  using IsKnown = std::function<bool(const ColumnHeading&)>;

  // Finds the separator and the header, which is the first row with a heading that `is_known` accepts, or else the last
  // row above the numbers. `name` is the file's name in errors. `separators` are the candidates, if the caller knows
  // better.
  static Read<Table> open(std::string name, std::string bytes, const IsKnown& is_known, std::string separators = {});
  // The entries of a log, as tab-separated text without a header. A row may lack the last columns.
  static Table of_entries(std::string name, const std::vector<std::string>& headings, std::string text);
  // Names the first columns of a table that has no header.
  void name_columns(const std::vector<std::string_view>& names);

  // One for each column. Without a header their texts are empty.
  const std::vector<ColumnHeading>& headings() const { return headings_; }
  bool has_header() const { return has_header_; }
  int header_line() const { return header_line_; }
  // No cells if the table has no data.
  const TableRow& first_row() const { return first_row_; }
  // The lines above the header.
  std::string_view titles() const { return std::string_view(text_).substr(0, titles_size_); }
  char separator() const { return separator_; }

  // The data of these columns. Empty rows, comments and repeated headers are skipped; any other row must fit the
  // header. `selected`, unless it is empty, says for each row of data whether to return it.
  Read<std::vector<TableColumn>> read(std::span<const std::size_t> columns,
                                      const std::vector<bool>& selected = {}) const;

  // "FILE:LINE: text"
  tl::unexpected<ValueError> error(int line, std::string_view text) const;
  // "'time', 'size'"
  std::string headings_text() const;

 private:
  Table() = default;
  void set_layout(const std::vector<TableRow>& rows, std::optional<std::size_t> header);

  std::string name_, text_;
  char separator_ = ',';
  std::vector<ColumnHeading> headings_;
  bool has_header_ = false;
  bool holds_entries_ = false;
  int header_line_ = 1;
  std::size_t titles_size_ = 0;
  TableRow first_row_;
};

// True for what tools write in place of a missing value: nothing, -, NA, NaN, NULL, #N/A ...
bool is_missing_value(std::string_view cell);

}  // namespace orrery
