#include "run/run_file/bulk_insert.h"

#include <string>

#include <fmt/format.h>
#include <sqlite3.h>

namespace orrery::run_file {

namespace {

using Rows = BulkInsert::Rows;

// What SQLite knows of the rows, and of a place among them. It sees the first member alone.
struct RowsTable {
  sqlite3_vtab base = {};
  const Rows* rows = nullptr;
};
struct RowsCursor {
  sqlite3_vtab_cursor base = {};
  const Rows* rows = nullptr;
  std::size_t next = 0;  // where its row begins among the values
};

// The calls by which SQLite reads them. Without xCreate the table is there by its name.
struct RowsModule {
  static RowsCursor& cursor_of(sqlite3_vtab_cursor* cursor) { return *reinterpret_cast<RowsCursor*>(cursor); }

  static int connect(sqlite3* handle, void* rows, int, const char* const*, sqlite3_vtab** table, char**) {
    const auto* all = static_cast<const Rows*>(rows);
    std::string columns = "c0";
    for (std::size_t i = 1; i < all->columns; ++i) columns += fmt::format(",c{}", i);
    *table = &(new RowsTable{{}, all})->base;
    return sqlite3_declare_vtab(handle, fmt::format("CREATE TABLE rows({})", columns).c_str());
  }
  static int disconnect(sqlite3_vtab* table) {
    delete reinterpret_cast<RowsTable*>(table);
    return SQLITE_OK;
  }
  static int plan(sqlite3_vtab*, sqlite3_index_info*) { return SQLITE_OK; }
  static int open(sqlite3_vtab* table, sqlite3_vtab_cursor** cursor) {
    *cursor = &(new RowsCursor{{}, reinterpret_cast<RowsTable*>(table)->rows})->base;
    return SQLITE_OK;
  }
  static int close(sqlite3_vtab_cursor* cursor) {
    delete &cursor_of(cursor);
    return SQLITE_OK;
  }
  static int go_to_first(sqlite3_vtab_cursor* cursor, int, const char*, int, sqlite3_value**) {
    cursor_of(cursor).next = 0;
    return SQLITE_OK;
  }
  static int go_on(sqlite3_vtab_cursor* cursor) {
    cursor_of(cursor).next += cursor_of(cursor).rows->columns;
    return SQLITE_OK;
  }
  static int is_at_end(sqlite3_vtab_cursor* cursor) {
    return cursor_of(cursor).next >= cursor_of(cursor).rows->size ? 1 : 0;
  }
  static int column(sqlite3_vtab_cursor* cursor, sqlite3_context* result, int number) {
    const RowsCursor& here = cursor_of(cursor);
    const BulkInsert::Value& value = here.rows->values[here.next + static_cast<std::size_t>(number)];
    if (value.text != nullptr)
      sqlite3_result_text64(result, value.text, static_cast<sqlite3_uint64>(value.number), SQLITE_STATIC, SQLITE_UTF8);
    else if (!value.is_null)  // otherwise it is NULL already
      sqlite3_result_int64(result, value.number);
    return SQLITE_OK;
  }
  static int row_id(sqlite3_vtab_cursor* cursor, sqlite3_int64* id) {
    *id = static_cast<sqlite3_int64>(cursor_of(cursor).next);
    return SQLITE_OK;
  }

  static constexpr sqlite3_module all() {
    sqlite3_module module = {};
    module.xConnect = connect;
    module.xDisconnect = disconnect;
    module.xBestIndex = plan;
    module.xOpen = open;
    module.xClose = close;
    module.xFilter = go_to_first;
    module.xNext = go_on;
    module.xEof = is_at_end;
    module.xColumn = column;
    module.xRowid = row_id;
    return module;
  }
};
constexpr sqlite3_module kRowsModule = RowsModule::all();

Statement insert_all(const Database& database, std::string_view table, std::string_view verb, Rows& rows) {
  const std::string source = fmt::format("rows_of_{}", table.substr(0, table.find('(')));
  sqlite3_create_module(database.handle(), source.c_str(), &kRowsModule, &rows);
  return {database, fmt::format("{} INTO {} SELECT * FROM {}", verb, table, source)};
}

}  // namespace

BulkInsert::BulkInsert(const Database& database, std::string_view table, std::size_t columns, std::string_view verb)
    : rows_{columns}, insert_(insert_all(database, table, verb, rows_)) {}

void BulkInsert::flush() {
  if (rows_.size > 0) insert_.run();
  rows_.size = 0;
}

}  // namespace orrery::run_file
