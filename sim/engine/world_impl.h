// The World's insides. world.cpp: creation, the run, what happens to a node; world_context.cpp: what a node asks for;
// world_life_cycle.cpp: how processes end and start, and admin commands; world_faults.cpp: what other faults do;
// world_audit.cpp: what a witness may inspect; world_supervision.cpp: what a supervisor may do.
#pragma once

#include <array>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/core/call_log.h"
#include "base/core/log_holds.h"
#include "base/core/slab.h"
#include "base/core/supervised_process.h"
#include "engine/connection_table.h"
#include "engine/disk.h"
#include "engine/fabric.h"
#include "engine/request_hangs.h"
#include "engine/network.h"
#include "engine/node_clock.h"
#include "engine/platform.h"
#include "engine/process_resources.h"
#include "engine/record_log.h"
#include "engine/timers.h"
#include "engine/world.h"

namespace orrery {

class WorldContext;

class WorldImpl final : public World,
                        public LogHolds,
                        public RequestHangs,
                        FabricHandler,
                        NetworkClient,
                        PlatformListener {
 public:
  WorldImpl(WorldConfig config, std::unique_ptr<Platform> platform, std::vector<HostIndex> hosts);
  ~WorldImpl() override;

  void add_sink(Sink& sink) override;
  [[gnu::noinline]] void report_load(NodeId node, const LoadSample& sample) override {
    log_.add_load(sample, node, now());
  }
  void set_tap(std::function<void(const Record&)> tap) override {
    expect_everywhere(kAnyHazard);  // a tap can add any fault
    log_.set_tap(std::move(tap));
  }
  void set_witness(Witness& witness) override;
  bool audit(NodeId node, Audit& audit) override;
  void report_lag(NodeId node, LagSurvey& survey) override;
  void for_each_message(const std::function<void(NodeId to, const Envelope&)>& visit) const override;
  void for_each_undelivered(const std::function<void(NodeId to, const Envelope&)>& visit) const override;
  void set_resources(NodeId node, const ResourceSpec& spec) override;
  void share_resources(NodeId node, NodeId owner) override;
  ResourceUse resource_use(NodeId node) override;
  RunEnd run() override;
  std::vector<std::string> caveats() const override { return network_.caveats().texts(); }
  void stop() override {
    fabric_.stop();
    platform_->stop();
  }
  void supervise(NodeId node, SupervisedProcess& process) override;
  void set_rollouts(RolloutControl* rollouts) override { rollouts_ = rollouts; }
  void set_cold_start(NodeId node, double factor, Duration time) override;
  void limit_connections(NodeId server, std::int64_t limit) override { connection_table_.set_limit(server, limit); }
  Context& context_of(NodeId node) override;
  RecordId pause_of(NodeId node) override { return nodes_[index(node)].paused > 0 ? extras(node).last_pause : kNoCause; }
  void set_cause(RecordId cause) override { cause_ = cause; }
  void record_words(NodeId node, Name event, const RecordWords& words) override {
    cause_ = emit_words(node, event, words);
  }
  void end_process(NodeId node, life_cycle::End how) override;

  // ProgramWorld
  RecordId current_event() const override { return cause_; }
  void print(NodeId node, std::string text, bool is_error) override {
    log_.print({cause_, now(), node, std::move(text), is_error});
  }
  bool add_name(Name name) override {
    if (names_.collides(name)) return false;
    names_.intern_text(name.text());
    return true;
  }

  // WorldControl
  Instant now() const override { return fabric_.now(); }
  Instant end() const override { return info_.end; }
  std::uint64_t seed() const override { return info_.seed; }
  void schedule(Instant when, std::function<void()> action) override;
  std::size_t node_count() const override { return nodes_.size(); }
  const std::string& node_name(NodeId node) const override { return info_.nodes[index(node)].name; }
  std::optional<NodeId> find_node(std::string_view name) const override;
  std::span<const NodeId> group(std::string_view name) const override;
  bool is_up(NodeId node) const override { return nodes_[index(node)].up; }
  bool awaits_restart(NodeId node) const override {
    return nodes_[index(node)].extras != nullptr && nodes_[index(node)].extras->restart_after;
  }
  SupervisedProcess* supervised(NodeId node) const override {
    return nodes_[index(node)].extras != nullptr ? nodes_[index(node)].extras->process : nullptr;
  }
  bool is_vacant(NodeId node) const override { return supervised(node) != nullptr && supervised(node)->is_vacant(); }
  RolloutControl* rollouts() override { return rollouts_; }
  std::optional<std::int64_t> field(NodeId node, NameId field) const override;
  void hold_back(NodeId node) override;
  void crash(NodeId node) override;
  void kill(NodeId node) override;
  void shut_down(NodeId node, Duration grace) override;
  void restart(NodeId node, bool keep_disk) override;
  void condemn_disk(NodeId node) override { extras(node).is_disk_condemned = true; }
  void condemn_unsynced(NodeId node) override;
  bool is_disk_condemned(NodeId node) const override {
    return nodes_[index(node)].extras != nullptr && nodes_[index(node)].extras->is_disk_condemned;
  }
  void pause(NodeId node) override;
  void resume(NodeId node) override;
  void set_slowness(NodeId node, Resource resource, double factor) override;
  void set_drift(NodeId node, std::int64_t parts_per_billion) override;
  std::int64_t drift(NodeId node) const override;
  void set_skew(NodeId node, Duration skew) override;
  Duration skew(NodeId node) const override;
  void stall_disk(NodeId node, bool stalled) override;
  void set_load(NodeId node, double factor) override;
  void set_outage(NodeId node, double share, int status) override {
    extras(node).outage = share;
    extras(node).outage_status = status;
  }
  std::function<void()> hang_requests(NodeId node, std::function<bool()> selects) override;
  bool order(NodeId node, const Order& order) override;
  bool offer(NodeId node, const Order& order) override;
  bool configure(NodeId node, std::span<const ConfigurationChange> changes) override;
  ConditionId add_condition(std::string_view owner, std::vector<NodeId> from, std::vector<NodeId> to,
                            LinkCondition condition) override;
  void remove_condition(ConditionId condition) override;
  std::int64_t contacts(NodeId node, Contact contact) const override;
  std::int64_t contacts(ConditionId condition) const override { return network_.conditions().contacts(condition); }
  std::int64_t accepted_commands() const override { return accepted_commands_; }
  void record_fault(RecordKind kind, Name fault, Name verb, std::span<const NodeId> hit, Description whom) override;

 private:
  friend class ProcessResources;
  friend class WorldContext;

  // An event that met its node paused. EventType::control is the signal to stop, EventType::stream a reset.
  struct Deferred {
    EventType type;
    std::optional<Letter> letter;
    Timers::Due timer{};
    Disk::Sync sync{};
    NodeId peer = kNoNode;
    RecordId cause = kNoCause;
  };
  // What most nodes never need.
  struct Extras {
    struct Exposed {
      NameId field;
      std::int64_t value;
      ValueType type;
    };
    struct Hang {
      std::uint64_t id;
      std::function<bool()> selects;
    };
    struct Hung {
      Letter request;
      std::vector<std::uint64_t> hangs;  // the ids of those that hold it
    };
    NodeClock clock;
    bool is_suspended = false;  // its clock has stood still during the current pause
    std::vector<std::pair<NameId, std::unique_ptr<RandomStream>>> streams;
    std::vector<Exposed> exposed;
    std::vector<Deferred> deferred;
    std::unique_ptr<Disk> disk;
    bool is_disk_condemned = false;
    double service_slowness = 1;
    Instant cold_until;
    double outage = 0;
    int outage_status = 500;
    double compute_slowness = 1;
    double disk_slowness = 1;
    double load = 1;
    std::vector<Hang> hangs;
    std::list<Hung> hung;
    bool lags = false;                                  // the engine applies a slowdown of its service
    std::list<std::pair<Instant, Letter>> lagging;      // messages that a slowdown holds back, and when each arrived
    Instant lag_wake = Instant::max();                  // when the first of them is due
    std::vector<std::pair<Order, RecordId>> postponed;  // admin commands that wait for the node, and their causes
    Name command;                                       // the latest admin command that it received
    bool is_signalled = false;                          // to stop; a paused process has not noticed yet
    bool is_stopping = false;
    std::optional<Duration>
        restart_after;  // it has exited with an error, or is about to, and its supervisor restarts it
    std::vector<std::vector<ConfigurationChange>> configuration;  // the updates that the supervisor applies again
    SupervisedProcess* process = nullptr;
    RecordId last_end = kNoCause, last_pause = kNoCause, last_signal = kNoCause;  // used only with `process`
    // Without those that the disk, the clock and the network count.
    std::array<std::int64_t, static_cast<std::size_t>(Contact::clock) + 1> contacts = {};

    void meet(Contact contact) { ++contacts[static_cast<std::size_t>(contact)]; }
  };
  struct alignas(64) NodeSlot {
    std::unique_ptr<Node> node;  // none while it is down
    std::unique_ptr<Extras> extras;
    const std::vector<NodeId>* peers = nullptr;  // its group, itself included
    ProcessResources* resources = nullptr;       // only if it is supervised
    HostIndex host{};
    std::uint32_t timers = Timers::kNone;
    std::uint32_t epoch = 0;  // counts the crashes
    std::uint16_t paused = 0;
    bool up = false;
    bool alone_on_host = false;    // then a crash turns the host off
    bool host_turned_off = false;  // by such a crash
    bool down_with_host = false;   // a profile of the platform turned the host off
    bool started = false;
    bool starts_late = false;
    bool holds_messages = false;  // it lags, or has a hang
  };
  // Heavy work under way as a SimGrid activity.
  struct HeavyWork {
    ActivityId activity;
    WorkId id;
    NodeId node;
    std::uint32_t epoch;
    Work work;
    Instant asked;
    RecordId cause;
  };

  static std::vector<NodeSlot> place(const std::vector<HostIndex>& hosts);

  // FabricHandler, NetworkClient, PlatformListener
  void on_event(const Event& event) override;
  void on_endless_instant() override { platform_->stop(); }
  void drop(const Letter& letter, Name reason) override;
  void reset(NodeId node, NodeId peer, RecordId cause) override;
  void on_saturation(const std::string& link, NodeId from, NodeId to, double utilisation) override;
  RecordId cause() const override { return cause_; }
  HostIndex host_of(NodeId node) const override { return nodes_[index(node)].host; }
  const std::string& name_of(NodeId node) const override { return node_name(node); }
  void on_activity_done(ActivityId activity, bool done) override;
  void on_transfer_rate(ActivityId activity, double rate) override { network_.queues().on_rate(activity, rate); }
  void on_links_changed() override { network_.queues().reroute(); }
  void on_host_state(HostIndex host, bool on) override;

  RecordId emit(RecordKind kind, NodeId node, Name name = {}, NodeId peer = kNoNode, std::int64_t a = 0,
                std::int64_t b = 0, std::int64_t c = 0);
  RecordId emit_words(NodeId node, Name event, const RecordWords& words) {
    return emit(RecordKind::event, node, event, static_cast<NodeId>(words[0]), words[1], words[2], words[3]);
  }
  template <class Fields>
  RecordId emit_event(NodeId node, const EventOf<Fields>& event, const std::type_identity_t<Fields>& fields = {}) {
    return emit_words(node, event, fields.words());
  }
  [[gnu::always_inline]] RecordId emit_caused(RecordId cause, RecordKind kind, NodeId node, NameId name, NodeId peer,
                                              std::int64_t a, std::int64_t b, std::int64_t c) {
    return log_.add(now(), cause, kind, node, name, peer, a, b, c);
  }
  void start_node(NodeId node, bool again);
  void take_down(NodeId node, life_cycle::End end);
  void begin_stop(NodeId node);
  void exit_if_drained(NodeId node);
  void exit_with_error(NodeId node, Duration restart_after);
  void supervise(NodeId node, Duration restart_after);
  void on_supervised_host_state(NodeId node, bool on);
  void cancel_restart(NodeId node);
  // Whether the node can receive an admin command now. Records it if not.
  bool hears(NodeId node, Name command);
  void report_command(NodeId node, const EventOf<>& event, Name command, std::string_view reason);
  void give_postponed(NodeId node);
  void deliver(Letter& letter);
  void time_silence(const Letter& unacknowledged);
  // For a node that holds messages.
  void hold_or_hand_over(Letter& letter);
  void lag_or_hand_over(Letter& letter);
  void end_hang(NodeId node, std::uint64_t id);
  // Hands over the lagging messages that are due, and waits for the next.
  void release_lagging(NodeId node);
  void hand_over(Letter& letter);
  void handle_reset(NodeId node, NodeId peer, RecordId cause, ResetCause why);
  void handle_letter(const Letter& letter);
  void handle_timer(const Timers::Due& due);
  void handle_sync(NodeId node, const Disk::Sync& sync);
  void defer(NodeId node, Deferred deferred);
  void replay(NodeId node, Deferred deferred);
  void on_disk_event(const Event& event);
  std::string check_routes() const;

  Extras& extras(NodeId node) {
    Extras* const known = nodes_[index(node)].extras.get();
    return known != nullptr ? *known : add_extras(node);
  }
  Extras& add_extras(NodeId node);
  ProcessResources& add_resources(NodeId node);
  Instant throttled_until(NodeId node) const override {
    const ProcessResources* const process = nodes_[index(node)].resources;
    return process != nullptr ? process->throttled_until() : Instant();
  }
  const NodeClock& clock(NodeId node) const;
  Disk& disk(NodeId node);

  RunInfo info_;
  NameTable names_;
  std::map<NodeId, std::int64_t> feed_marks_;
  PayloadPool payloads_;  // before all that holds a message
  WorldConfig config_;
  std::unique_ptr<Platform> platform_;
  Fabric fabric_;
  Timers timers_;
  RecordLog log_;
  std::optional<CallLog> calls_;  // if a sink wants spans
  std::vector<NodeSlot> nodes_;
  std::map<std::string, std::vector<NodeId>, std::less<>> groups_;
  Network network_;
  std::unique_ptr<WorldContext> context_;
  Slab<std::function<void()>> actions_;
  std::list<ProcessResources> processes_;
  std::vector<HeavyWork> work_;
  std::uint64_t work_count_ = 0;
  std::int64_t operation_count_ = 0;
  std::int64_t accepted_commands_ = 0;
  std::uint64_t hang_count_ = 0;
  RecordId cause_ = kNoCause;
  std::uint32_t stopping_count_ = 0;
  RolloutControl* rollouts_ = nullptr;
  Witness* witness_ = nullptr;
  Journal* journal_ = nullptr;
  bool is_over_ = false;     // nodes that recover for the audit reach neither the network nor SimGrid
  ConnectionTable connection_table_;
  ResetCause reset_cause_ = ResetCause::closed;  // of the reset that a node is handling
};

}  // namespace orrery
