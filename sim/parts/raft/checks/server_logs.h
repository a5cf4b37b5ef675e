// The logs of a group's servers, followed through appends, truncations, crashes and snapshots.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/core/record.h"
#include "parts/raft/checks/log_tree.h"
#include "parts/raft/log_events.h"

namespace orrery {

// The history of one replica set's logs, from the events of log_events.h. Checkers and pictures read it.
class ServerLogs {
 public:
  // `uncompacted` forgets the entries that every server with a log has in a snapshot, so that memory stays flat. A
  // server that is down holds back that point. `all` keeps each earlier LogEntry readable.
  enum class Keep : std::uint8_t { uncompacted, all };

  explicit ServerLogs(std::size_t servers, Keep keep = Keep::uncompacted) : keep_(keep), logs_(servers) {}

  enum class Clash : std::uint8_t {
    other_content,      // an entry of this index and term holds something else in another log
    other_predecessor,  // an entry of this index and term follows upon other entries in another log
    not_next,           // an entry was appended that does not follow upon the log's last
    never_appended,     // a snapshot or a disk ends with an entry that no log has held
  };
  // What the Record says of the server's log. Where it contradicts what is known of the logs, it says how.
  std::optional<Clash> take(const Record& record, std::size_t server);

  const LogTree& tree() const { return tree_; }
  LogEntry last(std::size_t server) const { return logs_[server].last; }

 private:
  struct Log {
    LogEntry last;
    std::int64_t snapshot = 0;  // last index that its snapshot covers
  };
  std::optional<Clash> append(Log& log, const replicated_log::LoggedEntry& entry);
  void recall(Log& log, const replicated_log::LogRecalled& recalled);
  std::optional<Clash> recall_entry(Log& log, const replicated_log::LoggedEntry& entry);
  std::optional<Clash> install(Log& log, const replicated_log::LoggedEntry& entry);
  void forget();

  Keep keep_;
  LogTree tree_;
  std::vector<Log> logs_;  // by server
};

}  // namespace orrery
