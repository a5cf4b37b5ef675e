#include "parts/program/process_tree.h"

#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace orrery::program {

namespace {

struct ProcessStatus {
  pid_t id = 0, parent = 0;
  char state = '?';
  double ticks = 0;
};

// See proc_pid_stat(5). The id is 0 if the process has ended.
ProcessStatus read_status(const std::filesystem::path& folder) {
  std::string line;
  std::getline(std::ifstream(folder / "stat"), line, '\0');
  const std::size_t name_end = line.rfind(')');
  ProcessStatus status;
  if (name_end == std::string::npos) return status;
  std::istringstream(line) >> status.id;
  std::istringstream fields(line.substr(name_end + 1));
  fields >> status.state >> status.parent;
  constexpr int kUserTime = 14, kChildrenSystemTime = 17;
  double value = 0;
  for (int field = 5; field <= kChildrenSystemTime && fields >> value; ++field)
    if (field >= kUserTime) status.ticks += value;
  return status;
}

}  // namespace

ProcessTree process_tree(pid_t root) {
  std::multimap<pid_t, ProcessStatus> by_parent;
  std::vector<ProcessStatus> members;
  std::error_code error;
  for (std::filesystem::directory_iterator entry("/proc", error), end; entry != end; entry.increment(error)) {
    if (entry->path().filename().native().find_first_not_of("0123456789") != std::string::npos) continue;
    if (const ProcessStatus status = read_status(entry->path()); status.id == root)
      members.push_back(status);
    else if (status.id != 0)
      by_parent.emplace(status.parent, status);
  }
  ProcessTree tree;
  while (!members.empty()) {
    const ProcessStatus member = members.back();
    members.pop_back();
    tree.cpu_seconds += member.ticks / static_cast<double>(::sysconf(_SC_CLK_TCK));
    tree.is_busy = tree.is_busy || member.state == 'R' || member.state == 'D' || member.state == 't';
    while (auto child = by_parent.extract(member.id)) members.push_back(child.mapped());
  }
  return tree;
}

}  // namespace orrery::program
