#include <algorithm>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/quoted.h"
#include "base/text/safe_text.h"
#include "bridges/export/run_formats.h"

namespace orrery {

namespace {

// Jepsen's processes do one thing at a time, and one whose operation ended as :info is never heard of again. A client
// of ours may have several operations open: it is then as many processes.
class JepsenProcesses {
 public:
  int begin(NodeId client, std::int64_t operation) {
    std::vector<int>& free = free_[client];
    int process;
    if (free.empty()) {
      process = count_++;
    } else {
      process = free.back();
      free.pop_back();
    }
    busy_[{client, operation}] = process;
    return process;
  }
  // Nothing where the operation began before the exported part.
  std::optional<int> end(NodeId client, std::int64_t operation, bool goes_on) {
    const auto found = busy_.find({client, operation});
    if (found == busy_.end()) return std::nullopt;
    const int process = found->second;
    busy_.erase(found);
    if (goes_on) free_[client].push_back(process);
    return process;
  }
  // The operations of a client that has crashed.
  std::vector<std::int64_t> open_of(NodeId client) const {
    std::vector<std::int64_t> operations;
    for (const auto& [key, process] : busy_)
      if (key.first == client) operations.push_back(key.second);
    return operations;
  }

 private:
  int count_ = 0;
  std::map<NodeId, std::vector<int>> free_;
  std::map<std::pair<NodeId, std::int64_t>, int> busy_;
};

struct Open {
  NameId name;
  std::int64_t key, value;
};

// Jepsen's models of registers know reads and writes; any other operation keeps its name.
std::string_view function_of(std::string_view operation) {
  return operation == "get" ? "read" : operation == "put" || operation == "delete" ? "write" : operation;
}

// A keyword if the name is a word, and otherwise a string.
std::string edn_name(std::string_view name) {
  const bool is_keyword = !name.empty() && ascii::is_lower(name.front()) && quoted_unless_word(name) == name;
  return is_keyword ? fmt::format(":{}", name) : single_line(double_quoted(name));
}

}  // namespace

void write_edn(const ExportedRun& run, const TextOutput& out) {
  JepsenProcesses processes;
  std::map<std::pair<NodeId, std::int64_t>, Open> open;
  std::size_t index = 0;
  const auto write = [&](const Record& at, std::string_view type, int process, const Open& operation,
                         std::int64_t value) {
    const std::string_view function = function_of(run.file.name(operation.name));
    // Jepsen's registers start as nil where Orrery's read 0, and a deletion writes that again.
    const bool is_register = function == "read" || function == "write";
    const bool is_nil = (function == "read" && type != "ok") || run.file.name(operation.name) == "delete" ||
                        (is_register && value == 0);
    out(fmt::format("{{:index {}, :time {}, :type :{}, :process {}, :f {}, :value [{} {}]}}\n", index++,
                    at.time.nanoseconds(), type, process, edn_name(function), operation.key,
                    is_nil ? "nil" : fmt::format("{}", value)));
  };
  const auto end = [&](const Record& at, std::int64_t number, std::string_view type, bool goes_on) {
    const auto operation = open.find({at.node, number});
    if (operation == open.end()) return;
    if (const auto process = processes.end(at.node, number, goes_on))
      write(at, type, *process, operation->second, type == "ok" ? at.as<records::Completed>().value : operation->second.value);
    open.erase(operation);
  };
  for_each_event(run, [&](const run_file::Event& event) {
    const Record& record = event.record;
    switch (record.kind) {
      case RecordKind::invoked: {
        const auto invoked = record.as<records::Invoked>();
        const Open operation{record.name, invoked.key, invoked.value};
        open[{record.node, invoked.operation}] = operation;
        write(record, "invoke", processes.begin(record.node, invoked.operation), operation, invoked.value);
        break;
      }
      case RecordKind::ok: end(record, record.as<records::Completed>().operation, "ok", true); break;
      case RecordKind::failed: end(record, record.as<records::Completed>().operation, "fail", true); break;
      case RecordKind::info: end(record, record.as<records::Completed>().operation, "info", false); break;
      case RecordKind::crashed:
        for (const std::int64_t number : processes.open_of(record.node)) end(record, number, "info", false);
        break;
      default: break;
    }
  });
}

}  // namespace orrery
