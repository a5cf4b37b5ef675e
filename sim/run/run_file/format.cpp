#include "run/run_file/format.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

namespace orrery::run_file {

namespace {

// A kind's code is its position here, from 1. A new kind goes to the end: files keep their meaning.
constexpr std::array kKinds = {
    RecordKind::delivered, RecordKind::dropped,     RecordKind::timer_fired, RecordKind::synced,    RecordKind::worked,
    RecordKind::state,     RecordKind::event,       RecordKind::invoked,     RecordKind::ok,        RecordKind::failed,
    RecordKind::info,      RecordKind::started,     RecordKind::crashed,     RecordKind::restarted, RecordKind::paused,
    RecordKind::resumed,   RecordKind::fault_began, RecordKind::fault_ended, RecordKind::ordered,   RecordKind::reset};
constexpr std::int64_t kFirstApart = 6;
static_assert(is_traffic(kKinds[kFirstApart - 2]) && !is_traffic(kKinds[kFirstApart - 1]));

// The codes by a perfect hash of the kind: a search would be mispredicted at most events.
constexpr std::size_t kSlots = 85;
constexpr std::size_t slot_of(RecordKind kind) { return static_cast<std::uint32_t>(kind) % kSlots; }
constexpr auto kCodes = [] {
  std::array<std::uint8_t, kSlots> codes{};
  for (std::size_t i = 0; i < kKinds.size(); ++i) codes[slot_of(kKinds[i])] = static_cast<std::uint8_t>(i + 1);
  return codes;
}();
static_assert(std::ranges::count(kCodes, 0) == kSlots - kKinds.size(), "two kinds share a slot: change kSlots");

constexpr Table kTables[] = {
    {"meta", "Run metadata and recording state, as key-value pairs",
     R"(  key TEXT PRIMARY KEY, -- scenario, title, story, source, variant, seed, overrides, planned_end, end, records,
                        -- fingerprint, state (recording, complete, broken off), why, result, version
  value)",
     "WITHOUT ROWID"},
    {"kinds", "Event kinds",
     R"(  id INTEGER PRIMARY KEY,
  text TEXT NOT NULL -- delivered, timer_fired, state ...)",
     ""},
    {"names", "Names of messages, timers, fields, events and faults",
     R"(  id INTEGER PRIMARY KEY,
  text TEXT NOT NULL)",
     ""},
    {"event_fields", "What the columns peer, a, b and c of each event hold",
     R"(  name INTEGER NOT NULL, -- of the event
  word TEXT NOT NULL,    -- peer, a, b or c
  field TEXT NOT NULL,   -- term
  type TEXT NOT NULL,    -- integer, boolean, node, name, duration, time or place
  PRIMARY KEY (name, field))",
     "WITHOUT ROWID"},
    {"nodes", "Nodes of the run",
     R"(  id INTEGER PRIMARY KEY, -- from 0
  name TEXT NOT NULL,       -- server-1
  "group" TEXT NOT NULL,    -- server
  kind TEXT NOT NULL,       -- raft
  host TEXT NOT NULL        -- host on which the node runs)",
     ""},
    {"hosts", "Hosts of the network that the scenario defines",
     R"(  name TEXT PRIMARY KEY,
  zone TEXT NOT NULL,
  latency INTEGER NOT NULL, -- one-way uplink latency in ns
  bandwidth REAL NOT NULL   -- uplink bandwidth in bytes per second)",
     "WITHOUT ROWID"},
    {"links", "Connections between groups, and network links between zones",
     R"(  "from" TEXT NOT NULL,
  "to" TEXT NOT NULL,
  what TEXT NOT NULL, -- calls, peers, peers of N (replica sets of N nodes), zones
  PRIMARY KEY ("from", "to", what))",
     "WITHOUT ROWID"},
    {"faults", "Faults of the scenario",
     R"(  id TEXT PRIMARY KEY,
  target TEXT NOT NULL,  -- selector of a node fault: leader of server
  link TEXT NOT NULL,    -- link of a network fault: client -> server
  options TEXT NOT NULL  -- options that differ from their defaults)",
     "WITHOUT ROWID"},
    {"events", "Every event of the run, in order",
     R"(  id INTEGER PRIMARY KEY, -- from 1
  time INTEGER NOT NULL,    -- ns since the start of the run
  kind INTEGER NOT NULL,    -- kinds.id; determines the meaning of the following columns (sim/base/core/record.h)
  node INTEGER,             -- nodes.id
  name INTEGER,             -- names.id
  peer INTEGER,             -- nodes.id
  cause INTEGER,            -- events.id: the event whose handler caused this one
  a INTEGER NOT NULL,
  b INTEGER NOT NULL,
  c INTEGER NOT NULL,
  details TEXT              -- message contents or fault targets, as a JSON object)",
     "", EventForm::rows},
    {"operations", "Client operations and their outcomes",
     R"(  invoked INTEGER PRIMARY KEY, -- events.id
  ended INTEGER,                 -- events.id; NULL if still in flight when the run ends
  node INTEGER NOT NULL,         -- nodes.id: the client
  number INTEGER NOT NULL,
  name INTEGER NOT NULL,         -- names.id
  key INTEGER NOT NULL,
  value INTEGER NOT NULL,        -- argument of the operation
  began INTEGER NOT NULL,        -- ns
  took INTEGER,                  -- ns
  outcome TEXT NOT NULL,         -- ok, failed, info, open
  result INTEGER                 -- value returned)",
     ""},
    {"spans", "The call log: what each node did or waited for, in the order of the ends. The view calls joins its rows",
     R"(  id INTEGER NOT NULL,      -- from 1, in the order of the beginnings
  parent INTEGER,           -- spans.id: what this was done for
  call INTEGER,             -- spans.id: the first attempt or wait of the same call
  request INTEGER,          -- operations.number; -1 for the calls of a health probe
  role INTEGER NOT NULL,    -- 0 request, 1 attempt, 2 serving, 3 processing of an event, 4 wait
  node INTEGER NOT NULL,    -- nodes.id
  peer INTEGER,             -- nodes.id: the callee of an attempt, or the caller of a serving
  name INTEGER,             -- names.id: the operation, event or message, or what is waited for
  topic INTEGER,            -- names.id
  attempt INTEGER NOT NULL, -- from 1
  form INTEGER NOT NULL,    -- 0 plain, 1 hedge, 2 redirect, 3 protocol
  need INTEGER NOT NULL,    -- 0 required, 1 optional, 2 background
  began_by INTEGER,         -- events.id
  ended_by INTEGER,         -- events.id
  began INTEGER NOT NULL,   -- ns
  started INTEGER,          -- ns: when a worker began the serving
  worked INTEGER,           -- ns: when its service time was over
  ended INTEGER NOT NULL,   -- ns
  queued INTEGER NOT NULL,  -- requests that the serving found waiting
  outcome INTEGER NOT NULL, -- the view calls has its names
  reason INTEGER            -- names.id)",
     "", EventForm::rows},
    {"span_blocks", "The index of the call log. With --packed, it also replaces the table spans",
     R"(  id INTEGER PRIMARY KEY,          -- from 1
  count INTEGER NOT NULL,          -- of consecutive spans
  began INTEGER NOT NULL,          -- ns: the earliest beginning among them
  ended INTEGER NOT NULL,          -- ns: their latest end
  first_request INTEGER NOT NULL,
  last_request INTEGER NOT NULL,
  spans BLOB                       -- with --packed; encoded (sim/run/run_file/span_rows.cpp))",
     ""},
    {"notes", "Narration of the run, one sentence per row",
     R"(  id INTEGER PRIMARY KEY,
  event INTEGER NOT NULL, -- events.id at which the sentence is narrated
  time INTEGER NOT NULL,  -- ns; can be slightly earlier than that event
  who TEXT NOT NULL,      -- a node, a group, or "fault"
  tone TEXT NOT NULL,     -- plain, in-charge, serving, undecided, failing, down, paused, slow, fault
  text TEXT NOT NULL)",
     ""},
    {"timers",
     "Timers that were set or cancelled; a timer that fires is a timer_fired event with the timer number in column c",
     R"(  event INTEGER NOT NULL,  -- events.id: the event whose handler set or cancelled the timer
  number INTEGER NOT NULL, -- timer number
  node INTEGER NOT NULL,   -- nodes.id
  name INTEGER NOT NULL,   -- names.id
  due INTEGER,             -- ns; NULL if the timer is cancelled
  replaces INTEGER,        -- number of the timer that this one replaces
  PRIMARY KEY (event, number))",
     "WITHOUT ROWID", EventForm::rows},
    {"blocks", "With --packed, this table replaces the tables events and timers, and the views",
     R"(  id INTEGER PRIMARY KEY,             -- from 1
  last INTEGER NOT NULL,              -- id of the last event in this or an earlier block
  first_timer_event INTEGER NOT NULL, -- no timer in this block belongs to an earlier event
  "begin" INTEGER NOT NULL,           -- ns
  ends BLOB NOT NULL,                 -- these three are encoded (sim/run/run_file/blocks.cpp)
  events BLOB NOT NULL,
  timers BLOB NOT NULL)",
     "", EventForm::packed},
    {"keyframes", "Events after which a snapshot of the whole state is stored",
     R"(  event INTEGER PRIMARY KEY, -- events.id
  time INTEGER NOT NULL)",
     ""},
    {"keyframe_nodes", "Node status at each keyframe. An instance that does not exist at that time has no row",
     R"(  keyframe INTEGER NOT NULL,
  node INTEGER NOT NULL,
  up INTEGER NOT NULL,     -- 1 or 0
  paused INTEGER NOT NULL, -- 1 or 0
  since INTEGER NOT NULL,  -- ns: time of the last start or crash
  PRIMARY KEY (keyframe, node))",
     "WITHOUT ROWID"},
    {"keyframe_fields", "Node state fields at each keyframe",
     R"(  keyframe INTEGER NOT NULL,
  node INTEGER NOT NULL,
  field INTEGER NOT NULL, -- names.id
  value INTEGER NOT NULL,
  type INTEGER NOT NULL,  -- value type, as in column c of a state event
  event INTEGER NOT NULL, -- events.id: the event that set the value
  since INTEGER NOT NULL, -- ns
  PRIMARY KEY (keyframe, node, field))",
     "WITHOUT ROWID"},
    {"keyframe_timers", "Pending timers at each keyframe",
     R"(  keyframe INTEGER NOT NULL,
  number INTEGER NOT NULL,
  node INTEGER NOT NULL,
  name INTEGER NOT NULL,
  set_at INTEGER NOT NULL, -- ns
  due INTEGER NOT NULL,    -- ns
  PRIMARY KEY (keyframe, number))",
     "WITHOUT ROWID"},
    {"keyframe_messages", "Messages in flight at each keyframe",
     R"(  keyframe INTEGER NOT NULL,
  event INTEGER NOT NULL, -- events.id of its arrival or its loss, which comes later
  PRIMARY KEY (keyframe, event))",
     "WITHOUT ROWID"},
    {"metrics", "Metric values for the run after its warm-up, if any",
     R"(  name TEXT NOT NULL,
  statistic TEXT NOT NULL,
  "of" TEXT NOT NULL, -- a group; empty: the whole system
  figure REAL,        -- in ns, bytes, 1, 1/s; percentages as fractions
  PRIMARY KEY (name, statistic, "of"))",
     "WITHOUT ROWID"},
    {"expectations", "Expectations and their verdicts",
     R"(  id INTEGER PRIMARY KEY,
  claim TEXT NOT NULL,
  verdict TEXT NOT NULL, -- held, failed, undecided
  figure TEXT NOT NULL,
  line INTEGER NOT NULL  -- line in the scenario file)",
     ""},
    {"invariants", "Invariants, with counts of checks and violations",
     R"(  name TEXT PRIMARY KEY,
  claim TEXT NOT NULL,
  exercised INTEGER NOT NULL, -- number of times the invariant was checked
  violations INTEGER NOT NULL,
  doubts INTEGER NOT NULL)",
     "WITHOUT ROWID"},
    {"violations", "The first violations of each invariant",
     R"(  id INTEGER PRIMARY KEY,
  event INTEGER NOT NULL, -- events.id
  time INTEGER NOT NULL,  -- ns
  invariant TEXT NOT NULL,
  node TEXT NOT NULL,     -- empty: no node in particular
  text TEXT NOT NULL)",
     ""},
};

constexpr View kViews[] = {
    {"log", "Events with names resolved and times in seconds",
     R"(SELECT e.id, e.time / 1e9 AS seconds, k.text AS kind, n.name AS node, w.text AS name, p.name AS peer, e.cause,
       e.a, e.b, e.c, e.details
FROM events e JOIN kinds k ON k.id = e.kind LEFT JOIN nodes n ON n.id = e.node LEFT JOIN names w ON w.id = e.name
     LEFT JOIN nodes p ON p.id = e.peer)"},
    {"fields", "The named fields of the nodes' events, one in each row",
     R"(SELECT v.id, v.seconds, v.node, v.name, v.field,
       CASE v.type WHEN 'node' THEN (SELECT name FROM nodes WHERE id = v.word)
                   WHEN 'name' THEN (SELECT text FROM names WHERE id = v.word)
                   WHEN 'place' THEN CASE v.field WHEN 'offset' THEN v.word / 1000 ELSE v.word % 1000 END
                   ELSE v.word END AS value
FROM (SELECT e.id, e.time / 1e9 AS seconds, n.name AS node, w.text AS name, f.field, f.type,
             CASE f.word WHEN 'a' THEN e.a WHEN 'b' THEN e.b WHEN 'c' THEN e.c ELSE e.peer END AS word
      FROM events e JOIN kinds k ON k.id = e.kind AND k.text = 'event' JOIN event_fields f ON f.name = e.name
           JOIN names w ON w.id = e.name JOIN nodes n ON n.id = e.node) v)"},
    {"messages", "Messages that were delivered or lost",
     R"(SELECT e.id, e.a / 1e9 AS sent, e.time / 1e9 AS ended, p.name AS "from", n.name AS "to", w.text AS name,
       e.b AS bytes, CASE WHEN k.text = 'dropped' THEN r.text END AS lost, e.details
FROM events e JOIN kinds k ON k.id = e.kind AND k.text IN ('delivered', 'dropped') JOIN nodes n ON n.id = e.node
     JOIN nodes p ON p.id = e.peer JOIN names w ON w.id = e.name LEFT JOIN names r ON r.id = e.c)"},
    {"states", "Changes of node state fields",
     R"(SELECT e.id, e.time / 1e9 AS seconds, n.name AS node, f.text AS field,
       CASE e.c WHEN 1 THEN v.text WHEN 2 THEN m.name WHEN 3 THEN (e.a / 1e9) || ' s'
                WHEN 5 THEN CASE e.a WHEN 1 THEN 'yes' ELSE 'no' END ELSE e.a END AS value, e.cause
FROM events e JOIN kinds k ON k.id = e.kind AND k.text = 'state' JOIN nodes n ON n.id = e.node
     JOIN names f ON f.id = e.name LEFT JOIN names v ON e.c = 1 AND v.id = e.a
     LEFT JOIN nodes m ON e.c = 2 AND m.id = e.a)"},
    {"calls", "Each attempt of a call, with both of its ends. Times are in seconds",
     R"(SELECT a.id, a.request, p.parent, a.call, a.attempt, n.name AS caller, m.name AS callee, w.text AS name,
       a.began / 1e9 AS sent, s.began / 1e9 AS arrived, (s.started - s.began) / 1e9 AS in_queue,
       (s.worked - s.started) / 1e9 AS at_work,
       CASE WHEN s.outcome NOT IN (0, 4, 10) THEN s.ended / 1e9 END AS answered, a.ended / 1e9 AS ended,
       CASE a.outcome WHEN 0 THEN 'unfinished' WHEN 1 THEN 'ok' WHEN 2 THEN 'conflict' WHEN 3 THEN 'redirected'
                      WHEN 4 THEN 'cancelled' WHEN 5 THEN 'failed' WHEN 6 THEN 'rejected' WHEN 7 THEN 'expired'
                      WHEN 8 THEN 'timeout' WHEN 9 THEN 'reset' WHEN 10 THEN 'crashed' WHEN 11 THEN 'blocked'
       END AS outcome, r.text AS reason
FROM spans a JOIN nodes n ON n.id = a.node JOIN nodes m ON m.id = a.peer LEFT JOIN names w ON w.id = a.name
     LEFT JOIN spans p ON p.id = a.parent AND p.role = 2
     LEFT JOIN (SELECT min(id), * FROM spans WHERE role = 2 GROUP BY parent) s ON s.parent = a.id
     LEFT JOIN names r ON r.id = coalesce(a.reason, CASE WHEN s.outcome = a.outcome THEN s.reason END)
WHERE a.role = 1)"},
};

constexpr ExampleQuery kExamples[] = {
    {"Which scenario was run, and is the recording complete?", "SELECT key, value FROM meta WHERE key <> 'source'"},
    {"Who became leader, and when?", "SELECT seconds, node FROM states WHERE field = 'role' AND value = 'leader'"},
    {"Which messages were lost, and why?",
     "SELECT name, lost, count(*) FROM messages WHERE lost IS NOT NULL GROUP BY 1, 2"},
    {"Which tenth of a second was slowest for clients?",
     "SELECT began / 100000000 / 10.0 AS seconds, max(took) / 1e6 AS ms FROM operations GROUP BY 1 ORDER BY 2 DESC "
     "LIMIT 1"},
    {"How did the attempts of each caller end, and why?",
     "SELECT caller, outcome, reason, count(*) FROM calls GROUP BY 1, 2, 3"},
    {"What led to event 4711?",
     R"(WITH RECURSIVE chain(id) AS (VALUES (4711) UNION SELECT cause FROM events JOIN chain USING (id))
SELECT log.* FROM log JOIN chain USING (id) ORDER BY id)"},
};

}  // namespace

std::int64_t code_of(RecordKind kind) { return kCodes[slot_of(kind)]; }

std::optional<RecordKind> kind_of(std::int64_t code) {
  if (code < 1 || code > static_cast<std::int64_t>(kKinds.size())) return std::nullopt;
  return kKinds[static_cast<std::size_t>(code - 1)];
}

std::int64_t first_code_apart_from_traffic() { return kFirstApart; }

std::span<const Table> tables() { return kTables; }
std::span<const View> views() { return kViews; }
std::span<const ExampleQuery> example_queries() { return kExamples; }

std::string schema_sql(EventForm form) {
  std::string sql;
  for (const Table& table : kTables)
    if (table.only_in.value_or(form) == form)
      sql += fmt::format("CREATE TABLE {} (\n{}\n) {};\n", table.name, table.columns, table.options);
  sql += "CREATE INDEX notes_by_event ON notes(event);\n";
  if (form == EventForm::rows)
    for (const View& view : kViews) sql += fmt::format("CREATE VIEW {} AS\n{};\n", view.name, view.select);
  for (const RecordKind kind : kKinds)
    sql += fmt::format("INSERT INTO kinds VALUES ({}, '{}');\n", code_of(kind), record_kind_text(kind));
  sql += fmt::format("PRAGMA application_id = {};\nPRAGMA user_version = {};\n", kApplicationId,
                     form == EventForm::rows ? kRowsVersion : kPackedVersion);
  return sql;
}

}  // namespace orrery::run_file
