// The spans of trace files, in one form for all formats. Of a span's attributes only names are kept.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::trace_import {

// A position in the `texts` of a SpanSet or a Recording. The text at position 0 is empty.
using TextId = std::uint32_t;

enum class SpanKind : std::uint8_t { unknown, internal, server, client, producer, consumer };
enum class PeerKind : std::uint8_t { service, database, topic };
enum class Status : std::uint8_t { ok, error, timeout };

// Where the name of an operation comes from, from worst to best.
enum class NameSource : std::uint8_t {
  generic,   // it fits any request, as "GET" does
  url,       // the path of one request
  span,      // the span's own name
  declared,  // a route, an RPC method or a table
};

enum class Purpose : std::uint8_t { request, health_check, telemetry, stream, poll, settlement };

inline constexpr std::int64_t kNoTime = -1;

// The server that a client has addressed. A socket's address does not count, since it can be one replica of many.
struct ServerAddress {
  TextId name = 0;         // of its host; 0 for an IP address
  std::uint32_t host = 0;  // a hash; 0: unknown
  std::uint16_t port = 0;  // 0: unknown
};

struct Span {
  std::uint64_t trace = 0, id = 0, parent = 0;    // 0: it has no parent
  std::uint64_t linked_trace = 0, linked_id = 0;  // its first link
  std::int64_t start = 0, duration = 0;           // in nanoseconds, by the clock of its own process; or kNoTime
  TextId service = 0, name = 0;
  TextId service_namespace = 0, peer_namespace = 0;
  TextId method = 0;           // of HTTP
  TextId url_name = 0;         // replaces a name that turns out to be only that of the service
  TextId peer = 0;             // the service, database or topic that the span names
  std::uint32_t address = 0;   // a hash of the host and port to which the request went; 0: unknown
  std::uint32_t instance = 0;  // a hash that distinguishes the processes of a service; 0: unknown
  std::uint32_t file = 0;      // a position in the `files` of its SpanSet
  float sampling = 1;          // the probability with which its trace was recorded; 0: sampled at an unknown rate
  ServerAddress server;        // only of a peer that the span gives no name of its own
  SpanKind kind = SpanKind::unknown;
  PeerKind peer_kind = PeerKind::service;
  Status status = Status::ok;
  NameSource name_source = NameSource::span;
  Purpose purpose = Purpose::request;
  bool has_placeholder = false;  // an id was removed from its name
  bool has_response = false;     // it has an HTTP or RPC status code
  bool is_client_error = false;  // that code blames the request, as 404 does
  bool creates_message = false;  // another span sends that message
  bool is_batch = false;         // it covers several messages

  bool is_timed() const { return start != kNoTime && duration != kNoTime; }
  bool is_incoming() const { return kind == SpanKind::server || kind == SpanKind::consumer; }
  bool is_outgoing() const { return kind == SpanKind::client || kind == SpanKind::producer; }
};

// The share of a tally that concerns one call or operation.
struct TallyPart {
  std::string name;  // such as "web → cart: List"
  std::int64_t count = 0;
};

// Something that was left out, guessed or corrected, and how often.
struct Tally {
  std::string key;   // for JSON, such as "health_checks"
  std::string text;  // for people, with the count: "12 spans of health checks"
  std::int64_t count = 0;
  bool is_left_out = true;            // otherwise it was corrected
  bool is_guess = false;              // the correction can be wrong, and the draft's calls depend on it
  std::vector<TallyPart> parts = {};  // the largest first

  std::int64_t named() const {
    std::int64_t sum = 0;
    for (const TallyPart& part : parts) sum += part.count;
    return sum;
  }
};

struct SpanSet {
  std::vector<std::string> texts = {""};
  std::vector<Span> spans;
  std::int64_t spans_left_out = 0;  // read, but not in `spans`
  std::vector<std::string> files;
  std::vector<Tally> tallies;
};

}  // namespace orrery::trace_import
