// The processors and memory of one supervised process, over all its restarts. Several nodes can share it; the first is
// its owner, whose cores and limits apply. It ends the work timers of these nodes, kills the owner when memory runs
// out, and makes the Records of base/core/resource_events.h.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "base/core/load_sample.h"
#include "base/core/observed.h"
#include "engine/processor.h"

namespace orrery {

class WorldImpl;

class ProcessResources {
 public:
  ProcessResources(WorldImpl& world, NodeId owner) : world_(world), members_{{owner}} {}

  // Adds the node unless it is a member. The specification applies from the node's next start.
  void specify(NodeId node, const ResourceSpec& spec) { member(node).next_spec = spec; }
  const ResourceSpec& next_spec(NodeId node) { return member(node).next_spec; }
  ResourceUse use();
  Instant throttled_until() const { return throttled_until_; }

  void on_start(NodeId node);
  // After the node is marked as down, and before that is recorded.
  void on_end(NodeId node);
  // A member was paused or has resumed.
  void on_pause_changed();

  // The work first computes, and then waits for the part of `time` that needs no processor.
  [[gnu::noinline]] TimerId set_work_timer(NodeId node, Name what, Duration time);
  // Does nothing unless the timer's work is computing.
  [[gnu::noinline]] void cancel_work(TimerId timer);

  // Passes the sample on to the sinks, and counts the requests in memory.
  [[gnu::noinline]] void report_load(NodeId node, const LoadSample& sample);
  void hold_events(NodeId node, std::int64_t count);

 private:
  struct Member {
    NodeId node;
    ResourceSpec spec = {}, next_spec = {};
    std::int64_t requests = 0, events = 0;  // in memory
    std::int64_t finished = 0;              // since the node started
  };
  struct Job {
    NodeId node;
    TimerId timer;
    Duration wait;  // after it has computed
    Processor::Ticket ticket;
  };

  Member& member(NodeId node);
  NodeId owner() const { return members_.front().node; }
  const ResourceSpec& spec() const { return members_.front().spec; }
  // Calls the function at `when`, unless the run ends earlier.
  void call_at(Instant when, void (ProcessResources::*function)());

  // After each change to the processor: releases the timers of finished jobs, and plans the next call.
  void plan();
  void on_wake();

  bool is_out_of_memory() const { return spec().memory_limit > 0 && memory_ > spec().memory_limit; }
  void update_memory();
  void kill_if_out_of_memory();

  void plan_sample();
  void on_sample_due();
  void record_cpu_time();
  void expose_memory();
  void expose(const Field& field, std::int64_t value);

  WorldImpl& world_;
  std::vector<Member> members_;

  Processor processor_;
  std::map<std::uint32_t, Job> jobs_;  // by the timer's slot
  Instant wake_ = Instant::max();
  Instant throttled_until_;

  std::int64_t memory_ = 0;
  Instant memory_since_;
  std::int64_t memory_peak_ = 0;  // since the latest sample

  Instant sampled_at_;
  bool is_sample_planned_ = false;
  Duration sampled_cpu_time_;  // of all samples
};

}  // namespace orrery
