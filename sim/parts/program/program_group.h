// The nodes of one `program` group: their processes, the limits of a run, and what they have in common.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/core/context.h"
#include "parts/kit/program_host.h"
#include "parts/kit/system_graph.h"
#include "parts/program/action.h"
#include "parts/program/fault_trigger.h"
#include "parts/program/hidden_text.h"
#include "parts/program/program_process.h"
#include "parts/program/transcript.h"
#include "parts/protocol/digest.h"
#include "parts/protocol/service_call.h"

namespace orrery::program {

inline constexpr int kProtocolVersion = 1;

// A message between programs. It travels under the name that the program chose.
struct Body {
  static constexpr Name name{"ProgramMessage"};
  std::string json;  // an object

  void describe(Description& out) const;
};

class ProgramGroup final : public ProgramHost {
 public:
  // One node from its start to its crash.
  struct Life {
    std::size_t number = 0;
    std::unique_ptr<Process> process = {};  // with ProgramBinding::process_per_life
    Instant latest_step = {};
    int steps_at_instant = 0;
  };
  // On whose behalf a call is made.
  struct Identity {
    Origin origin;
    IdempotencyKey key = 0;
  };

  ProgramGroup(const GroupSpec& spec, const BoundProgram& program);

  void attach(ProgramWorld& world) override;
  std::unique_ptr<Node> make_node() override;
  void replay() override;
  const std::optional<ProgramFailure>& failure() const override { return failure_; }
  ProgramUse use() const override { return use_; }
  std::string actions_digest() const override { return std::to_string(digest_.value()); }

  const GroupSpec& spec() const { return spec_; }
  // Sends the line with these further members to the program, and calls `act` for each action of the answer. A Mistake,
  // also one that `act` throws, ends the run.
  void step(Context& ctx, Life& life, std::string_view on, std::string_view members,
            const std::function<void(const Action&)>& act);

  const std::string& node_name(NodeId node) const { return world_->node_name(node); }
  const std::string& topology_json() const { return topology_; }  // the members `peers` and `groups`
  HiddenText* hidden() const { return hidden_; }                  // null unless the run hides the program's text
  // The name under which the run records one of the program's. `noun` says what it names.
  Name recorded(Name name, std::string_view noun) const {
    return hidden_ == nullptr ? name : Name(hidden_->shown(name.text(), noun));
  }
  // The following throw Mistake.
  NodeId node_named(const std::string& name) const;
  Name name(std::string_view text);  // of a message, timer or field
  Name operation(std::string_view text);
  Name shown_text(std::string_view text);  // the value of a field
  Context::Parcel parcel(Name type, std::string_view body);
  void count_message();
  void count_written(Bytes bytes);

  // As FaultTrigger::reach, if the group has a trigger.
  void reach(NodeId node, std::string_view point) {
    if (trigger_) trigger_->reach(node, point);
  }

  // The `id` of a request, by which any node of the group can later make calls for it.
  std::string id_of(const ServiceCall& request);
  Identity identity_of(NodeId caller, const std::string& id);
  std::int64_t next_call_number() { return ++calls_; }

 private:
  using Texts = std::set<std::string, std::less<>>;

  Process& process_of(Life& life);
  void greet(Process& process);
  std::string_view exchange(Process& process, std::string_view line);
  void print(std::string_view text);
  void count_step(Life& life);
  void warn(const std::string& text);
  void fail(const Step& step, const Mistake& mistake);
  std::optional<Name> add_name(std::string_view text, Texts& kept);
  Name add_or_refuse(std::string_view text, Texts& kept);

  const GroupSpec& spec_;
  const BoundProgram& program_;
  const std::int64_t max_steps_;
  const std::string hello_;
  HiddenText* const hidden_ = hidden_text();
  ProgramWorld* world_ = nullptr;
  std::optional<FaultTrigger> trigger_;
  std::string topology_;
  std::map<std::string, NodeId, std::less<>> nodes_;  // that the program can address

  double cpu_spent_ = 0;
  std::unique_ptr<Process> shared_process_;
  Step step_;  // the current one
  Transcript transcript_;
  Digest digest_;
  ProgramUse use_;
  std::optional<ProgramFailure> failure_;

  Texts names_, operations_, texts_;
  std::map<NameId, MessageType> message_types_;
  PayloadPool payloads_;
  std::map<std::string, Identity, std::less<>> identities_;
  std::size_t lives_ = 0, action_bytes_ = 0, printed_bytes_ = 0, printed_lines_ = 0;
  std::int64_t messages_ = 0, calls_ = 0;
  Bytes written_ = 0;
};

}  // namespace orrery::program
