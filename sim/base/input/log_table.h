// A table together with the format of the server or load generator that wrote it. The format says which rows are
// requests, which columns hold their times, durations and sizes, and in which unit.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/trace.h"
#include "base/input/input_report.h"
#include "base/input/log_syntax.h"
#include "base/input/table_values.h"

namespace orrery {

class LogTable;

// Lists of columns are separated by spaces, in order of preference. Each name is a heading or its
// ColumnHeading::name().
struct LogFormat {
  std::string_view name;
  LogSyntax syntax = LogSyntax::table;
  std::vector<std::string_view> signatures = {""};  // a file has all columns of one of these lists
  std::string_view time = {}, durations = {}, size = {}, operation = {};
  std::string_view unit = {};   // of the columns in `durations`; of all columns if that list is empty
  bool needs_fraction = false;  // whole numbers in these columns come from another server, in an unknown unit
  bool time_is_end = false;     // of the request
  bool has_metrics = false;     // one row for each metric of a request; column= may name a metric
  // Confirms a signature that another table could have too.
  bool (*confirms)(const LogTable&) = nullptr;
  // Which rows to use; all if it is null.
  Read<std::vector<bool>> (*select_rows)(LogTable&) = nullptr;
  // For a file whose rows are statistics, not requests.
  Read<Trace> (*read_arrivals)(LogTable&) = nullptr;
  Read<std::vector<double>> (*read_samples)(LogTable&, std::optional<TimeUnit>) = nullptr;
  // If not empty, the reason why the file has none, and the fix.
  std::string_view no_arrivals = {}, no_samples = {};
};

// The first that fits a file is its format. The last is the plain table.
std::span<const LogFormat> log_formats();

class LogTable {
 public:
  // `bytes` may be compressed with gzip. `use` is as in RecognisedInput. `column` is the user's column=, or empty.
  static Read<LogTable> open(const std::string& name, std::string bytes, std::string_view use, std::string_view column,
                             const Table::IsKnown& is_known);

  bool is_plain() const { return format == &log_formats().back(); }
  // The first of a list of columns that the table has.
  std::optional<std::size_t> find(std::string_view names) const;
  // The column that column= names, by heading or by number from 1. Nothing without column=, or if it names a metric.
  Read<std::optional<std::size_t>> chosen_column() const;
  // These columns in all rows. One that the table lacks has empty cells.
  Read<std::vector<TableColumn>> read_all(std::initializer_list<std::string_view> names) const;
  // These columns in the rows that the format selects.
  Read<std::vector<TableColumn>> read(std::span<const std::size_t> columns);
  // The format's unit for the plain numbers of a column of durations, if it has one.
  std::string_view unit_of(std::size_t column, const TableColumn& values) const;
  // "FILE:LINE: FORMAT: reason"
  tl::unexpected<ValueError> refuse(std::string_view reason) const;

  Table table;
  const LogFormat* format = nullptr;
  std::string column = {};    // from column=
  std::string metric = {};    // from column=, if the format has metrics
  bool has_durations = true;  // false if the values of the selected metric are not the durations of its rows
  InputReport report = {};
};

// True if the user's column= means this heading.
bool is_named(const ColumnHeading& heading, std::string_view column);
// True for a heading such as "count", which suggests that a row stands for several samples.
bool names_weights(const ColumnHeading& heading);
// "the columns are 'a', 'b'"
std::string columns_text(const Table& table);

}  // namespace orrery
