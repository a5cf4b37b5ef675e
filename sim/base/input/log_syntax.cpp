#include "base/input/log_syntax.h"

#include <algorithm>
#include <map>
#include <utility>

#include <nlohmann/json.hpp>

#include "base/input/access_log.h"
#include "base/input/xml_document.h"
#include "base/text/ascii.h"
#include "base/text/words.h"

namespace orrery {
namespace {

// Writes entries as CSV, each on the line that it has in the log, so that errors name the right line.
class EntryWriter {
 public:
  void add(int line, const std::vector<LogField>& fields) {
    constexpr std::size_t kColumnsMax = 200, kCellMax = 256;  // enough for the durations of 30 attempts
    std::vector<std::string_view> cells(headings.size());
    for (const LogField& field : fields) {
      auto column = columns_.find(field.name);
      if (column == columns_.end()) {
        if (headings.size() == kColumnsMax) continue;
        column = columns_.emplace(field.name, headings.size()).first;
        headings.push_back(field.name);
        cells.emplace_back();
      }
      if (cells[column->second].empty()) cells[column->second] = std::string_view(field.value).substr(0, kCellMax);
    }
    for (; line_ < line; ++line_) text_ += '\n';
    for (const std::string_view cell : cells) {
      for (const char c : cell) text_ += c == '\t' || c == '"' || c == '\n' || c == '\r' ? ' ' : c;
      text_ += '\t';
    }
    text_ += '\n';
    ++line_;
  }
  Table table(const std::string& name) && { return Table::of_entries(name, headings, std::move(text_)); }

  std::vector<std::string> headings;

 private:
  std::map<std::string, std::size_t> columns_;
  std::string text_;
  int line_ = 1;
};

// The scalars of a JSON object under paths such as data.tags.method. Numbers keep their digits; arrays are left out.
class JsonFields {
 public:
  using Json = nlohmann::ordered_json;

  static std::vector<LogField> of(std::string_view line) {
    JsonFields reader;
    if (!line.starts_with('{') || !Json::sax_parse(line, &reader)) return {};
    return std::move(reader.fields_);
  }

  bool null() { return add({}); }
  bool boolean(bool value) { return add(value ? "true" : "false"); }
  bool number_integer(std::int64_t value) { return add(std::to_string(value)); }
  bool number_unsigned(std::uint64_t value) { return add(std::to_string(value)); }
  bool number_float(double, std::string text) {
    std::ranges::replace(text, ',', '.');  // the parser writes the locale's decimal mark
    return add(std::move(text));
  }
  bool string(const std::string& value) { return add(value); }
  static bool binary(const Json::binary_t&) { return false; }
  bool start_object(std::size_t) {
    if (!path_.empty()) path_ += '.';
    prefixes_.push_back(path_.size());
    return true;
  }
  bool key(const std::string& name) {
    path_.resize(prefixes_.back());
    path_ += name;
    return true;
  }
  bool end_object() {
    prefixes_.pop_back();
    return true;
  }
  bool start_array(std::size_t) { return ++open_arrays_ > 0; }
  bool end_array() { return open_arrays_-- > 0; }
  static bool parse_error(std::size_t, const std::string&, const Json::exception&) { return false; }

 private:
  bool add(std::string value) {
    constexpr std::size_t kPathMax = 200;
    if (open_arrays_ == 0 && path_.size() <= kPathMax) fields_.push_back({path_, std::move(value)});
    return true;
  }

  std::vector<LogField> fields_;
  std::string path_;
  std::vector<std::size_t> prefixes_;
  int open_arrays_ = 0;
};

// Calls `visit(number, line)` for each line that is not blank, until it returns false.
template <class Visit>
void visit_log_lines(std::string_view text, Visit visit) {
  for (int number = 1; !text.empty(); ++number) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line = ascii::trimmed(line); !line.empty() && !visit(number, line)) return;
  }
}

bool is_percentile_header(std::string_view line) {
  const std::vector<std::string_view> names = words(line);
  return names.size() > 2 && names[0] == "Value" && names[1] == "Percentile" && names[2] == "TotalCount";
}

// A container's output may begin with other messages. A cell of a CSV file may hold a line of JSON.
LogSyntax line_syntax(std::string_view text) {
  constexpr int kHeadLines = 1000;
  int lines = 0, objects = 0, requests = 0, proxied = 0;
  bool has_percentiles = false;
  visit_log_lines(text, [&](int, std::string_view line) {
    if (!JsonFields::of(line).empty())
      ++objects;
    else if (!read_haproxy_line(line).empty())
      ++proxied;
    else if (!read_access_line(line).empty())
      ++requests;
    else if (is_percentile_header(line) || line.starts_with("Thread Stats ") ||
             line.starts_with("Latency Distribution (Hdr"))
      has_percentiles = true;
    ++lines;
    return lines < kHeadLines && objects < lines;
  });
  if (2 * objects > lines) return LogSyntax::json_lines;
  if (proxied > requests) return LogSyntax::haproxy_log;
  return requests > 0 ? LogSyntax::access_log : has_percentiles ? LogSyntax::percentiles : LogSyntax::table;
}

// The rows between each header and its footer. Only wrk2's values have a known unit.
Table percentile_table(const std::string& name, std::string_view text) {
  const bool is_wrk2 = text.find("Detailed Percentile spectrum") != std::string_view::npos;
  EntryWriter writer;
  bool is_inside = false;
  visit_log_lines(text, [&](int number, std::string_view line) {
    if (is_percentile_header(line) || line.starts_with("#[")) {
      is_inside = !line.starts_with('#');
    } else if (is_inside && !line.starts_with('#')) {
      std::vector<std::string_view> cells = words(line);
      cells.resize(3);
      writer.add(number, {{is_wrk2 ? "Value (ms)" : "Value", std::string(cells[0])},
                          {"Percentile", std::string(cells[1])},
                          {"TotalCount", std::string(cells[2])}});
    }
    return true;
  });
  return std::move(writer).table(name);
}

// The columns have the names that JMeter gives them in CSV. A sub-sample has a greater depth than its parent.
Read<std::optional<ConvertedLog>> convert_jmeter_xml(const std::string& name, std::string_view text) {
  constexpr std::pair<const char*, const char*> kAttributes[] = {
      {"ts", "timeStamp"}, {"t", "elapsed"},  {"lb", "label"},       {"rm", "responseMessage"}, {"sby", "sentBytes"},
      {"lt", "Latency"},   {"ct", "Connect"}, {"sc", "SampleCount"}, {"tn", "threadName"}};
  // The file of an unfinished test lacks its end tags, and can end within a tag.
  text = text.substr(0, text.rfind('>') + 1);
  const XmlDocument document(text);
  if (std::string_view(document.root().name()) != "testResults") return std::nullopt;
  EntryWriter writer;
  std::vector<pugi::xml_node> open_samples;
  int line = 1;
  auto counted = text.begin();
  for (const pugi::xml_node element : document.elements()) {
    if (const std::string_view kind = element.name(); kind != "httpSample" && kind != "sample") continue;
    while (!open_samples.empty() && open_samples.back() != element.parent()) open_samples.pop_back();
    std::vector<LogField> fields;
    for (const auto& [attribute, heading] : kAttributes)
      fields.push_back({heading, element.attribute(attribute).value()});
    fields.push_back({"depth", std::to_string(open_samples.size())});
    const auto start = document.start_tag(element).begin();
    line += static_cast<int>(std::count(std::exchange(counted, start), start, '\n'));
    writer.add(line, fields);
    open_samples.push_back(element);
  }
  Table table = std::move(writer).table(name);
  const pugi::xml_parse_result& result = document.result();
  if (!result && result.offset + 1 < std::ssize(text))
    return table.error(document.line_of(text.substr(result.offset)),
                       std::string("this is not well-formed XML (") + result.description() + ")");
  return ConvertedLog{LogSyntax::xml, std::move(table)};
}

}  // namespace

Read<std::optional<ConvertedLog>> convert_log(const std::string& name, std::string_view text) {
  if (ascii::trimmed(text).starts_with('<'))
    if (auto converted = convert_jmeter_xml(name, text); !converted || *converted) return converted;
  const LogSyntax syntax = line_syntax(text);
  if (syntax == LogSyntax::table) return std::nullopt;
  if (syntax == LogSyntax::percentiles) return ConvertedLog{syntax, percentile_table(name, text)};
  EntryWriter writer;
  ExtraFields extras;
  std::vector<int> skipped;
  visit_log_lines(text, [&](int number, std::string_view line) {
    const std::vector<LogField> fields = syntax == LogSyntax::json_lines    ? JsonFields::of(line)
                                         : syntax == LogSyntax::haproxy_log ? read_haproxy_line(line)
                                                                            : read_access_line(line);
    if (syntax == LogSyntax::access_log) extras.observe(fields);
    if (!fields.empty())
      writer.add(number, fields);
    else if (!line.starts_with('#'))
      skipped.push_back(number);
    return true;
  });
  extras.rename(writer.headings);
  return ConvertedLog{syntax, std::move(writer).table(name), std::move(skipped)};
}

}  // namespace orrery
