// Rows for one table, all of them in one statement: SQLite reads them as a virtual table (sqlite.org/vtab.html), which
// costs half of what binding each value does.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "run/run_file/sqlite.h"

namespace orrery::run_file {

class BulkInsert {
 public:
  // The table has so many columns; the database must outlive this. Unlike a plain INSERT, the default verb needs no
  // statement journal.
  BulkInsert(const Database& database, std::string_view table, std::size_t columns,
             std::string_view verb = "INSERT OR FAIL");
  // SQLite knows its address.
  BulkInsert(const BulkInsert&) = delete;
  BulkInsert& operator=(const BulkInsert&) = delete;

  // The value of the next column; after that of the last one the next row begins. A text must live until the flush.
  BulkInsert& add(std::int64_t value) { return push({value, nullptr, false}); }
  BulkInsert& add(std::string_view text) { return push({static_cast<std::int64_t>(text.size()), text.data(), false}); }
  BulkInsert& add_null() { return push({0, nullptr, true}); }
  BulkInsert& add(std::optional<std::int64_t> value) { return value ? add(*value) : add_null(); }
  BulkInsert& add_unless(std::int64_t nothing, std::int64_t value) {
    return value == nothing ? add_null() : add(value);
  }

  // Carries out what is not yet in the table.
  void flush();

  struct Value {
    std::int64_t number;  // of a text its length
    const char* text;
    bool is_null;
  };
  struct Rows {
    std::size_t columns;
    std::vector<Value> values = {};  // row by row; what lies behind `size` waits to be used again
    std::size_t size = 0;
  };

 private:
  [[gnu::noinline]] void grow() { rows_.values.resize(2 * rows_.size + rows_.columns); }
  [[gnu::always_inline]] BulkInsert& push(Value value) {
    if (rows_.size == rows_.values.size()) grow();
    rows_.values[rows_.size++] = value;
    return *this;
  }

  Rows rows_;
  Statement insert_;
};

}  // namespace orrery::run_file
