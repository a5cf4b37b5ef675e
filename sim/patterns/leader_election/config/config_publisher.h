// The operator's tool behind `publish-config`, running on the host of one coordination server. It is an ordinary
// client: it reads the key, merges the changes and writes with compare-and-set, until it succeeds or the host crashes.
#pragma once

#include <deque>
#include <span>
#include <string>
#include <vector>

#include "engine/faults/command_offers.h"
#include "engine/faults/fault.h"
#include "parts/coordination/coordination_client.h"

namespace orrery::config {

inline constexpr Name kPublishConfig{"publish-config"};

extern const Parameters publish_options;
FaultUndo strike_publish(FaultEffects& effects, const FaultHit& hit, const ParameterValues& options);
std::string objection_to_publish(const FaultEffects& effects, const FaultHit& hit);

// The groups that watch a key, and the option that names a group's key if it is in the receiver.
std::vector<std::string> watching_groups(const ParameterValues& store);
std::optional<std::string> key_option(const CommandMoment& moment);

inline constexpr CommandOffers kPublishConfigOffers{{.label = "Publish call policies for {name}",
                                                     .subject = CommandSubject::other_group,
                                                     .related = watching_groups,
                                                     .preset_at = key_option}};

inline constexpr FaultVerb kPublishConfigVerb{
    .name = kPublishConfig,
    .target = FaultTarget::nodes,
    .lasting = false,
    .options = &publish_options,
    .help =
        "Writes the call policies in the `set` option to a key in etcd or ZooKeeper (etcdctl put). The groups "
        "that watch the key with `config` apply them",
    .strike = strike_publish,
    .may_draw = runs,
    .objection = objection_to_publish,
    .needs_configuration = true,
    .order = kPublishConfig,
    .example = "etcd",
    .offers = &kPublishConfigOffers};

class Publisher final : private coordination::ClientOwner {
 public:
  Publisher(Context& ctx, const GroupSpec& servers);

  // What the admin command passes to Node::on_configure: the key, then the changes.
  void publish(Context& ctx, std::span<const ConfigurationChange> command);
  coordination::Client& client() { return client_; }

  // For a server that has applied a publisher's request.
  static void record_commit(Context& ctx, const std::string& group, const coordination::Request& request,
                            const decltype(coordination::Response::body)& response);

 private:
  struct Update {
    std::string key;
    std::vector<ConfigurationChange> changes;
  };

  void read(Context& ctx);
  void finish(Context& ctx);
  void on_etcd_response(Context& ctx, std::uint64_t ticket, const etcd::Response& response) override;
  void on_zookeeper_response(Context& ctx, std::uint64_t ticket, const zookeeper::Response& response) override;
  void on_session_expired(Context& ctx) override;
  void begin(Context& ctx);

  const std::string group_;
  const coordination::Api api_;
  coordination::Client client_;
  std::deque<Update> updates_;
  std::int64_t version_ = 0;  // that the write in flight creates
};

}  // namespace orrery::config
