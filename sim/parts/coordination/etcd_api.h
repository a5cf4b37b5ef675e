// The requests and responses of etcd 3.4: key-value, lease, watch and election services.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "base/core/time.h"

namespace orrery::etcd {

using Revision = std::int64_t;  // an empty store has revision 1
using LeaseId = std::int64_t;   // 0: none
using WatchId = std::int64_t;

struct KeyValue {
  std::string key = {};
  std::string value = {};
  Revision create_revision = 0;
  Revision mod_revision = 0;
  std::int64_t version = 0;  // 1 after the first put
  LeaseId lease = 0;
};

// Without `end`, one key. Otherwise [key, end) by bytes; an `end` of one zero byte has no upper limit.
struct KeyRange {
  std::string key = {};
  std::string end = {};

  // The keys that start with "NAME/".
  static KeyRange directory(const std::string& name) { return {name + '/', name + '0'}; }
  bool is_unbounded() const { return end.size() == 1 && end[0] == '\0'; }
  bool contains(const std::string& other) const {
    return end.empty() ? other == key : other >= key && (is_unbounded() || other < end);
  }
};

enum class Target : std::uint8_t { key, version, create, mod, value, lease };

struct Put {
  std::string key = {};
  std::string value = {};
  LeaseId lease = 0;
  bool wants_previous = false;
  bool keeps_value = false;
  bool keeps_lease = false;
};
struct Get {
  KeyRange range = {};
  Revision revision = 0;   // 0: the current one
  std::int64_t limit = 0;  // 0: none
  Target sort = Target::key;
  bool is_descending = false;
  bool is_count_only = false;
  bool is_keys_only = false;
  Revision min_mod = 0, max_mod = 0, min_create = 0, max_create = 0;  // 0: no filter
};
struct Delete {
  KeyRange range = {};
  bool wants_previous = false;
};

// Holds if it holds for every key of the range. A missing key has the numbers 0, and no comparison of its value holds.
struct Compare {
  enum class Operator : std::uint8_t { equal, not_equal, less, greater };
  Target target = Target::version;
  Operator op = Operator::equal;
  KeyRange range = {};
  std::int64_t number = 0;
  std::string value = {};  // for Target::value
};
struct Txn;
using TxnOperation = std::variant<Put, Get, Delete, Txn>;
struct Txn {
  std::vector<Compare> conditions;
  std::vector<TxnOperation> on_success;
  std::vector<TxnOperation> on_failure;
};
struct Compact {
  Revision revision = 0;
};

struct Grant {
  LeaseId lease = 0;  // 0: the server chooses
  Duration ttl = {};
};
struct Revoke {
  LeaseId lease = 0;
};
struct KeepAlive {
  LeaseId lease = 0;
};
struct DescribeLease {
  LeaseId lease = 0;
};
struct ListLeases {};

struct Watch {
  WatchId id = 0;  // unique within a connection
  KeyRange range = {};
  Revision from = 0;  // 0: the changes after the current revision
  bool wants_puts = true;
  bool wants_deletes = true;
  bool wants_previous = false;
};
struct Unwatch {
  WatchId id = 0;
};

// Creates the key "ELECTION/LEASE-IN-HEX". The key with the lowest create revision leads.
struct Campaign {
  std::string election = {};
  LeaseId lease = 0;
  std::string value = {};
};
// Resumes the wait of a campaign on a new connection.
struct AwaitElection {
  std::string election = {};
  LeaseId lease = 0;
  Revision create_revision = 0;
};
// Changes the value of a candidate's key, if the key still has this create revision.
struct Proclaim {
  std::string election = {};
  LeaseId lease = 0;
  Revision create_revision = 0;
  std::string value = {};
};
// Deletes a candidate's key, if the key still has this create revision.
struct Resign {
  std::string election = {};
  LeaseId lease = 0;
  Revision create_revision = 0;
};
// Cancels a waiting campaign and resigns.
struct Abandon {
  std::string election = {};
  LeaseId lease = 0;
  Revision create_revision = 0;
};
struct GetLeader {
  std::string election = {};
};

using Request = std::variant<Put, Get, Delete, Txn, Compact, Grant, Revoke, KeepAlive, DescribeLease, ListLeases, Watch,
                             Unwatch, Campaign, AwaitElection, Proclaim, Resign, Abandon, GetLeader>;

enum class Error : std::uint8_t {
  none,
  empty_key,
  key_not_found,
  value_provided,
  lease_provided,
  duplicate_key,
  too_many_operations,
  compacted,
  future_revision,
  lease_not_found,
  lease_exists,
  not_leader,
  no_leader,
};
std::string_view text_of(Error error);  // etcd's message

struct Response {
  Error error = Error::none;
  Revision revision = 0;  // of the store afterwards
  // Get: the keys. Put, Delete: the previous keys, if wanted. Campaign: the candidate's key. GetLeader: the leader's.
  // DescribeLease: the attached keys.
  std::vector<KeyValue> keys = {};
  std::int64_t count = 0;  // Get: keys in the range, before limit and filters. Delete: keys deleted
  bool has_more = false;   // Get: the limit cut the result
  bool succeeded = false;  // Txn: the conditions held. Campaign, AwaitElection: elected; otherwise Elected follows
  std::vector<Response> results = {};  // Txn: of the branch that ran
  std::vector<LeaseId> leases = {};    // Grant: the new lease. ListLeases: all
  Duration ttl = {};                   // Grant, KeepAlive, DescribeLease: as granted; 0: no such lease
  Revision compacted = 0;              // Watch with Error::compacted: the oldest revision that can be watched
};

struct Event {
  bool is_delete = false;
  KeyValue current = {};  // of a delete, only key and mod_revision
  std::optional<KeyValue> previous = {};
};

// The events of one or more whole revisions, in order.
struct WatchEvents {
  WatchId watch = 0;
  std::vector<Event> events = {};
};

// No key is left before that of a waiting campaign. As in etcd, the candidate's own key may be gone too.
struct Elected {
  std::string election = {};
  LeaseId lease = 0;
  Revision create_revision = 0;
};

}  // namespace orrery::etcd
