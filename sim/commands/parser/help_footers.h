// The examples and notes that follow the options in `orrery help`.
#pragma once

namespace orrery::cli {

inline constexpr const char* kFirstSteps =
    R"(Start here:
  orrery list                                 the patterns, and a first scenario of each
  orrery run leader-election/first-election   one run, with its story and verdict
  orrery help COMMAND                         its options; `orrery help --all` has examples)";

// An example of a command that may be unavailable takes one line: available_examples() filters by line.
inline constexpr const char* kExamples =
    R"(To run and watch
  orrery run leader-election/leader-crash           a Raft failover: narration, results and verdict
  orrery run circuit-breaker/cascade                a slow database with and without a circuit breaker
  orrery run leader-election/first-election -v      every message of an election
  orrery gui                                        choose a scenario, play, pause and rewind
  orrery gui cqrs/my-own-order --view editor        edit a scenario beside its run

To look something up
  orrery describe saga                              a term, and the scenarios that show it
  orrery describe min.insync.replicas               Orrery's equivalent of a product's setting
  orrery list --search "consumer lag"               everything that matches these words
  orrery describe circuit-breaker                   an introduction to a pattern

To change settings and inject faults
  orrery run leader-election/leader-crash --seed 7 --set system.server.count=7
  orrery run leader-election/leader-crash --set 'faults.more={ at: 2.2s, crash: server-4 }'
  orrery run leader-election/hostile --seed 3       Raft under random faults
  orrery describe nemesis                           the settings of random fault injection

To run many times
  orrery explain ambassador/slow-replica            which fault did the harm, and which patterns help
  orrery weak-points composed/online-boutique       which failures spread further than they should
  orrery run leader-election/hostile --seeds 1..99  which seeds fail, and how to reproduce them
  orrery fuzz cqrs/write-and-publish --drop-faults  find what breaks a design, as a small scenario
  orrery batch leader-election/leader-crash --vary system.server.count=3,5,7
                                                    compare values, with confidence intervals and a report
  orrery batch experiments/election-timeouts        repeat an experiment of the Raft paper
  orrery published                                  compare with all published results (minutes)

To record and inspect a run
  orrery run leader-election/leader-crash --trace run.orrery
  orrery why run.orrery became_leader               the causal chain of an event
  orrery state run.orrery --at 2.1s                 the state of every node at one time
  orrery log run.orrery --node server-4 --all       every message, timer and state change of a node
  orrery diff run.orrery other.orrery               where two runs diverge
  orrery replay bank.orrery 7 --at 12s              event sourcing: rebuild account 7 from its events
  orrery export run.orrery --to html -o run.html    one page that plays the run in any browser
  orrery describe run-file                          the SQLite tables of a run file

To learn and teach
  orrery list lessons                               guided lessons, with questions
  orrery gui lessons/sharding                       present or follow a lesson
  orrery export lessons --to html -o course         all lessons as pages for any browser
  orrery exercise circuit-breaker my-breaker        a programming task and its skeleton
  orrery grade circuit-breaker my-breaker           points for each stage

To write a scenario
  orrery import traces/hotrod -o hotrod.yaml        draft one from the traces of a real system
  orrery describe scenario                          the keys of a scenario file
  orrery describe raft                              a node kind and its settings
  orrery describe call                              call policies: timeout, retry, breaker and others
  orrery validate my-scenario.yaml                  every error, with its line and a suggestion
  orrery schema > orrery.schema.json                a JSON Schema for your editor
  orrery export circuit-breaker/cascade --call payments.database --to resilience4j
                                                    a call's policies as the real product's configuration

)"
    "Exit codes: 0 all held, 1 an expectation or invariant failed, 2 bad input or usage, 3 a bug in Orrery, 4 could "
    "not be decided.";

inline constexpr const char* kRunExamples =
    "Examples:\n"
    "  orrery run leader-election/leader-crash\n"
    "  orrery run leader-election/leader-crash --set system.server.count=7\n"
    "  orrery run ./mine.yaml --until 2s --verbose\n"
    "  orrery run ./mine.yaml --seeds 1..300\n"
    "  orrery run designs/*.yaml --junit report.xml\n"
    "  orrery run - --as ./mine.yaml < draft.yaml\n"
    "  orrery run leader-election/leader-crash --json | jq .verdict\n"
    "\n"
    "A run that was changed with --set or --until, or in which a check did not hold, ends with figures instead of the "
    "scenario's result sentence.\n"
    "\n"
    "--metrics covers the run after its warm_up, if any; an expectation can have its own time window. \"Exercised 9 "
    "times\" counts the occasions on which an invariant could have been violated.";

inline constexpr const char* kExplainExamples = R"(Examples:
  orrery explain ambassador/slow-replica
  orrery explain my-design.yaml --seed 17 --runs 500 --all
  orrery explain my-design.yaml --apply 1 -o repaired.yaml)";

inline constexpr const char* kImportExamples = R"(Examples:
  orrery import traces/hotrod -o hotrod.yaml
  orrery import my-traces.json my-load-test.json.gz -o my-system.yaml

traces/hotrod is a shipped recording. The first file gives the draft its load. Traces of a load
test or an incident add limits and timeouts. Nothing leaves this machine.)";

inline constexpr const char* kWeakPointsExamples = R"(Examples:
  orrery weak-points composed/online-boutique
  orrery weak-points my-design.yaml --all

The scenario needs no faults or expectations. Ctrl-C prints what was found.)";

inline constexpr const char* kBatchExamples =
    "Examples:\n"
    "  orrery batch leader-election/leader-crash --vary system.server.election_timeout=75ms..150ms,150ms..300ms\n"
    "  orrery batch circuit-breaker/cascade --seeds 1..1000\n"
    "  orrery batch circuit-breaker/cascade --measure 'success_rate of browser' --every 1s\n"
    "  orrery batch circuit-breaker/first-trip --vary 'system.caller.calls.database.breaker.wait_open=500ms to 2s by "
    "500ms' --baseline 1s\n"
    "\n"
    "A level is one combination of the varied values. All levels use the same seeds, so differences are paired. "
    "Finished runs are stored: repeating the command resumes the batch, and more seeds or levels extend it.";

inline constexpr const char* kGuiArguments =
    "Arguments: a scenario, a challenge or a run file (default: the gallery), --seed N, --variant ID, "
    "--set PATH=VALUE, "
    "--program GROUP=FILE (or --node), --seek TIME, --view NAME, --size WxH, --dark, --present, --compare RUN (a "
    "second run file, side by side), --new (build a system), --diagram NAME, --diagram-only, --follow NODE and "
    "--no-narration. A lesson takes --step N, --answer and --notes, and a challenge --design FILE. --screenshot "
    "FILE and --gif FILE --until TIME write an image or an animation and exit; they need no display.\n"
    "\n"
    "F1 lists the keys and explains the symbols and the terms under the pointer. Space plays and pauses, . and , step "
    "by one event, n and p jump to the next and previous line of the story, and w shows the causal chain.\n"
    "\n"
    "To inject a fault, pause, select a node and press x; or press c and draw a network partition. The scenario runs "
    "again with that fault and is identical up to that time. Each such run is a branch: k compares two branches, and "
    "Ctrl+B saves one as a scenario file.\n"
    "\n"
    "The editor (e) validates as you type. Ctrl+Space completes keys and values, and the knobs edit the text. "
    "--view editor also opens a scenario that has errors.\n"
    "\n"
    "In the classroom: F5 is presentation mode and accepts a presenter remote, d switches to dark, b blanks the "
    "screen, Ctrl and + enlarges text, and m slows down around important events.\n"
    "\n"
    "Examples:\n"
    "  orrery gui leader-election/leader-crash\n"
    "  orrery gui mine.yaml --view editor\n"
    "  orrery gui run.orrery --compare other.orrery\n"
    "  orrery gui run.orrery --seek 2.16s --screenshot election.png --size 1920x1080\n"
    "  orrery gui run.orrery --seek 1.9s --until 2.4s --gif crash.gif --view stage";

}  // namespace orrery::cli
