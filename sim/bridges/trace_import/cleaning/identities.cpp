// Separates the calls that have one name, but go to different servers or use different methods. A name changes only
// if the recording needs the distinction.
#include <algorithm>

#include <fmt/format.h>

#include "base/text/ascii.h"
#include "base/text/words.h"
#include "bridges/trace_import/cleaning/calls.h"
#include "bridges/trace_import/reading/names.h"

namespace orrery::trace_import::cleaning {

namespace {

// More addresses with one name are probably instances, shards or users' machines.
constexpr std::size_t kServersMax = 10;

// The calls to each address, in the order of the first calls. A call without a port joins another call to its host.
std::vector<std::vector<Index>> by_server(const Calls& calls, std::vector<Index> members) {
  sort_indices(members, [&](Index a, Index b) { return calls[a].at_caller.start < calls[b].at_caller.start; });
  FlatTable<std::uint16_t> ports;
  for (const Index i : members)
    if (const ServerAddress& server = calls[i].view.server; server.port != 0 && !ports.contains(server.host))
      ports.set(server.host, server.port);
  Groups groups;
  for (const Index i : members) {
    const ServerAddress& server = calls[i].view.server;
    groups.add(
        key_of({server.host, server.port == 0 && ports.contains(server.host) ? *ports.find(server.host) : server.port}),
        i);
  }
  return groups.all();
}

void name_servers(const std::vector<std::vector<Index>>& servers, Calls& calls, TextTable& texts) {
  const auto host_of = [&](const std::vector<Index>& members) { return calls[members.front()].view.server.name; };
  for (std::size_t position = 0; position < servers.size(); ++position) {
    const TextId host = host_of(servers[position]);
    const std::string& shared = texts[calls[servers[position].front()].service];
    const bool names_host = std::ranges::count(servers, host, host_of) == 1 && host != 0;
    const TextId name = texts.add(names_host ? fmt::format("{} at {}", shared, texts[host])
                                             : fmt::format("{} ({})", shared, position + 1));
    const TextId peer = calls[servers[position].front()].view.peer;
    const bool has_one_name =
        std::ranges::all_of(servers[position], [&](Index i) { return calls[i].view.peer == peer; });
    for (const Index i : servers[position]) {
      if (has_one_name) calls[i].guesses.remove(Mess::merged_addresses);  // the filter had merged the hosts
      calls[i].service = name;
      calls[i].guesses.add(Mess::split_addresses);
    }
  }
}

bool has_word(std::string_view text, std::string_view word) {
  return std::ranges::any_of(words(text),
                             [&](std::string_view one) { return ascii::lower(one) == ascii::lower(word); });
}

}  // namespace

void separate_addresses(Calls& calls, TextTable& texts) {
  Counts traced;
  for (const Call& call : calls)
    if (call.callee != Callee::unseen) traced.add(call.service);
  Groups namesakes;
  for (Index i = 0; i < calls.size(); ++i) {
    const Call& call = calls[i];
    const bool is_candidate = call.kind == PeerKind::database || texts[call.service].starts_with(kNamelessPeer);
    if (is_candidate && traced[call.service] == 0 && call.view.server.host != 0) namesakes.add(call.service, i);
  }
  for (const std::vector<Index>& members : namesakes.all()) {
    const std::vector<std::vector<Index>> servers = by_server(calls, members);
    if (servers.size() > kServersMax)
      for (const Index i : members) calls[i].guesses.add(Mess::merged_addresses);
    else if (servers.size() > 1)
      name_servers(servers, calls, texts);
  }
}

void separate_methods(Calls& calls, TextTable& texts) {
  const auto has_method = [](const Call& call) { return call.method != 0 && call.kind == PeerKind::service; };
  Counts pairs, methods;
  for (const Call& call : calls)
    if (has_method(call) && pairs.add(key_of({call.operation_key(), call.method})) == 1)
      methods.add(call.operation_key());
  for (Call& call : calls)
    if (has_method(call) && methods[call.operation_key()] > 1 && !has_word(texts[call.operation], texts[call.method]))
      call.operation = texts.add(safe_name(texts[call.method] + " " + texts[call.operation]));
}

}  // namespace orrery::trace_import::cleaning
