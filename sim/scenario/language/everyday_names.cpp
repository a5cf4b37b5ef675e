#include "scenario/language/everyday_names.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "patterns/presets.h"
#include "patterns/registry.h"
#include "scenario/diagnostics.h"
#include "scenario/system/system.h"
#include "services/calls/policies.h"
#include "text/words.h"

namespace orrery {

namespace {

struct EverydayPart {
  std::string_view words;  // separated by spaces
  std::string_view hint;
};

constexpr auto kEverydayParts = std::to_array<EverydayPart>({
    {"load-balancer balancer lb proxy reverse-proxy sidecar gateway api-gateway ingress",
     "`kind: ambassador` is a proxy that balances requests among the instances that it calls"},
    {"queue message-queue mq message-broker message-bus event-bus bus pub-sub rabbitmq sqs sns",
     "`kind: topic` queues messages until they are acknowledged, and `kind: broker` keeps them in a log like Kafka"},
    {"cache redis memcached cdn", "`kind: shared-cache` is a cache server in front of a store"},
    {"db sql postgres postgresql mysql replica", "`kind: database` is a primary with optional standbys"},
    {"server web web-server app api backend frontend microservice monolith worker",
     "`kind: service` serves requests with a queue and a pool of workers"},
    {"user browser load load-generator", "`kind: client` sends requests"},
    {"producer", "`kind: publisher` sends messages to a topic or a broker"},
    {"worker", "`kind: subscriber` processes the messages of a topic"},
    {"cron cron-job job scheduler", "`kind: scheduled-job` runs a job at a fixed interval"},
    {"outbox cdc", "`kind: relay` publishes the changes of a store"},
    {"projection projector view", "`kind: read-model` answers queries from a copy of the data"},
    {"saga", "`kind: event-handler` sends the next command of a saga"},
});

// Gives one spelling to "LoadBalancer", "load_balancers" and "load-balancer".
std::string plain_spelling(std::string_view word) {
  std::string letters;
  for (const unsigned char letter : word)
    if (std::isalpha(letter) != 0) letters += static_cast<char>(std::tolower(letter));
  if (letters.ends_with('s')) letters.pop_back();
  return letters;
}

}  // namespace

std::string kind_hint(std::string_view word) {
  const std::string spelling = plain_spelling(word);
  std::vector<std::string> hints;
  for (const EverydayPart& part : kEverydayParts)
    if (std::ranges::count(parts_between(part.words, " "), spelling, plain_spelling) > 0) hints.emplace_back(part.hint);
  for (const Preset& preset : presets())
    if (preset.section.empty() && plain_spelling(preset.name) == spelling)
      hints.push_back(fmt::format("`kind: {}, like: {}` has the product's settings",
                                  parts_between(preset.kinds, " ").front(), preset.name));
  if (std::string hint = policy_hint(word); !hint.empty()) hints.push_back(std::move(hint));
  return fmt::format("{}", fmt::join(hints, "; "));
}

std::string policy_hint(std::string_view word) {
  std::string key(word);
  std::ranges::replace(key, '-', '_');
  const std::string_view policy = synonym_among(key, top_keys(call_policies));
  if (policy.empty()) return {};
  return fmt::format("'{0}' is a policy of a call: write `calls: {{ TARGET: {{ {0}: ... }} }}` in the calling group",
                     policy);
}

std::string owner_hint(std::string_view key) {
  std::vector<std::string_view> owners;
  for (const NodeKind& kind : node_kinds())
    if (std::ranges::count(top_keys(*kind.parameters), key) > 0) owners.push_back(kind.name);
  return owners.size() == 1 ? fmt::format("'{}' is a setting of kind {}", key, owners.front()) : "";
}

}  // namespace orrery
