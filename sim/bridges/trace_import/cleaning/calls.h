// The calls of all traces in one list, and the passes that clean() applies to it, in their order.
#pragma once

#include <deque>
#include <optional>

#include "bridges/trace_import/cleaning/span_forest.h"
#include "bridges/trace_import/recording.h"

namespace orrery::trace_import::cleaning {

// Precedes the name of the caller, for a callee that has no name.
inline constexpr std::string_view kNamelessPeer = "peer of ";

// What shows the callee's side of a call.
enum class Callee : std::uint8_t {
  unseen,
  server,    // a server or consumer span
  internal,  // another span without a parent in its service
  implied,   // only a call that the callee makes
};

// What a client span says about the call.
struct CallerView {
  TextId name = 0, peer = 0;
  TextId wrapper = 0;  // the name of its parent span
  ServerAddress server;
  NameSource name_source = NameSource::generic;
  bool has_response = false, is_client_error = false;
};

struct Call {
  Interval at_caller, at_callee;
  std::uint64_t trace = 0;
  Index parent = kNone;
  TextId service = 0, operation = 0;
  TextId method = 0;
  CallerView view;
  std::uint32_t address = 0;  // as in Span: the caller's, or else the callee's
  std::uint32_t instance = 0, file = 0;
  std::uint32_t spans = 0, doubled_spans = 0, internal_spans = 0;  // the first includes the others
  std::uint32_t counted = 0;  // the calls that its spans count as, by their SpanEvidence; 1 if all is well
  Guesses guesses;
  float sampling = 1;
  PeerKind kind = PeerKind::service;
  Status status = Status::ok;
  NameSource name_source = NameSource::generic;
  Purpose purpose = Purpose::request;
  Callee callee = Callee::unseen;
  std::optional<Mess> left_out;  // it also applies to all calls below
  bool has_caller_span = false;
  bool has_placeholder = false;
  bool is_orphan = false;  // its first span names a parent that is missing

  bool is_root() const { return parent == kNone && !left_out; }
  bool is_unanswered() const { return callee == Callee::unseen && kind == PeerKind::service && !left_out; }
  // Of a root: the number of requests that its trace stands for.
  double weight() const { return sampling > 0 ? 1 / sampling : 1; }
  bool can_have_method_of(const Call& other) const {
    return method == other.method || method == 0 || other.method == 0;
  }
  Key operation_key() const { return key_of({service, operation}); }
  // Takes over the spans of a call that turned out to be a part of this one.
  void absorb(Call& part) {
    spans += std::exchange(part.spans, 0);
    doubled_spans += part.doubled_spans;
    internal_spans += part.internal_spans;
    part.left_out = Mess::doubled;
    guesses.add(std::exchange(part.guesses, {}));
  }
};

using Calls = std::deque<Call>;

inline std::vector<Index> top_down(const Calls& calls) {
  std::vector<Index> parents;
  parents.reserve(calls.size());
  for (const Call& call : calls) parents.push_back(call.parent);
  return top_down(parents);
}

// Pairs client and server spans, and merges internal and doubled spans into their calls.
Calls pair_spans(SpanForest forest);
// Gives a service and an operation to each call that only its caller recorded.
void name_callees(Calls& calls, TextTable& texts);
// Replaces the parts of names that are ids. Later passes only combine the resulting names.
void remove_ids(Calls& calls, const Vocabulary& vocabulary, TextTable& texts, Pseudonyms& pseudonyms);
// Gives each address its own name, among the databases with one name and the callees without any.
void separate_addresses(Calls& calls, TextTable& texts);
// Renames a database or a topic that has the name of a service, so that each name has one kind.
void separate_kinds(Calls& calls, TextTable& texts);
// Names a proxy's generic operation after the one that it forwards to.
void name_forwarded_requests(Calls& calls, TextTable& texts);
// Reattaches the parts of broken traces, keeps them as entry points, or leaves them out.
void repair_traces(Calls& calls, const TextTable& texts);
// Puts the HTTP method before the name of an operation that has several.
void separate_methods(Calls& calls, TextTable& texts);
// Leaves out health checks, telemetry, polls and streams.
void leave_out_background(Calls& calls, const TextTable& texts);
void correct_skew(Calls& calls, Tallies& tallies);
// Hides the unknown words of all services and operations. It is the last pass, so no other depends on it.
void hide_names(Calls& calls, TextTable& texts, Pseudonyms& pseudonyms);

struct CallPeriod {
  std::vector<Index> roots;  // in the order of their starts
  std::vector<Index> files;
};
// Takes the roots in the order of their starts. The main period of the first file comes first.
std::vector<CallPeriod> find_periods(const Calls& calls, const std::vector<Index>& roots);

// Counts the tallies of the calls that are kept or left out, and names them.
void tally_calls(const Calls& calls, const TextTable& texts, Tallies& tallies);
// Adds up the evidence of the traces that start within `time`, or of all traces without it.
std::vector<CountedCall> counted_calls(const Calls& calls, std::optional<Interval> time);

}  // namespace orrery::trace_import::cleaning
