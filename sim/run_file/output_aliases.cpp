#include "run_file/output_aliases.h"

#include <algorithm>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "patterns/aliases.h"
#include "text/json.h"

namespace orrery {

namespace {

void add_key_aliases(nlohmann::ordered_json& json, std::string_view scope) {
  if (json.is_array())
    for (auto& item : json) add_key_aliases(item, scope);
  if (!json.is_object()) return;
  for (const auto& item : json.items()) add_key_aliases(item.value(), item.key());
  for (const Alias& alias : aliases()) {
    if (alias.category != NameCategory::json_key || alias.scope != scope) continue;
    const auto found = json.find(std::string(alias.declared));
    if (found != json.end()) json[std::string(alias.spelling)] = nlohmann::ordered_json(*found);
  }
}

bool has_column(const Database& database, std::string_view table, std::string_view column) {
  return Statement(database, "SELECT 1 FROM pragma_table_xinfo(?) WHERE name = ?")
      .bind(1, table)
      .bind(2, column)
      .step();
}

}  // namespace

std::string with_key_aliases(std::string json) {
  static const bool has_aliases = std::ranges::count(aliases(), NameCategory::json_key, &Alias::category) > 0;
  if (!has_aliases) return json;
  auto document = parse_json(json);
  add_key_aliases(document, {});
  return dump_json(document, json.find('\n') == std::string::npos ? -1 : 2);
}

void add_column_aliases(Database& database) {
  for (const Alias& alias : aliases()) {
    if (alias.category != NameCategory::column || !has_column(database, alias.scope, alias.declared) ||
        has_column(database, alias.scope, alias.spelling))
      continue;
    const std::string select = database.text(
        fmt::format("SELECT substr(sql, instr(sql, 'SELECT')) FROM sqlite_master WHERE type = 'view' AND name = '{}'",
                    alias.scope));
    if (select.empty())
      database.execute(
          fmt::format(R"(ALTER TABLE {} ADD "{}" AS ("{}"))", alias.scope, alias.spelling, alias.declared));
    else
      database.execute(fmt::format(R"(DROP VIEW {0}; CREATE VIEW {0} AS SELECT *, "{1}" AS "{2}" FROM ({3}))",
                                   alias.scope, alias.declared, alias.spelling, select));
  }
}

std::string CsvAliases::operator()(std::string_view rows) {
  if (repeated_ && repeated_->empty()) return std::string(rows);
  std::string out;
  std::vector<std::string_view> fields;
  bool is_quoted = false;
  for (std::size_t at = 0, begin = 0; at < rows.size(); ++at) {
    if (rows[at] == '"') is_quoted = !is_quoted;
    if (!is_quoted && (rows[at] == ',' || rows[at] == '\n')) {
      fields.push_back(rows.substr(begin, at - begin));
      begin = at + 1;
    }
    if (!is_quoted && rows[at] == '\n') {
      out += extra_fields(fields);
      fields.clear();
    }
    out += rows[at];
  }
  return out;
}

std::string CsvAliases::extra_fields(const std::vector<std::string_view>& fields) {
  std::string extra;
  if (repeated_) {
    for (const std::size_t column : *repeated_) extra += fmt::format(",{}", fields.at(column));
    return extra;
  }
  auto& repeated = repeated_.emplace();
  for (std::size_t column = 0; column < fields.size(); ++column)
    for (const Alias* alias : aliases_of(NameCategory::column, fields[column], file_)) {
      repeated.push_back(column);
      extra += fmt::format(",{}", alias->spelling);
    }
  return extra;
}

}  // namespace orrery
