// What must hold of every circuit breaker (resilience4j's CircuitBreaker documentation; Hystrix' "How it Works"), held
// against the Records of the nodes whose calls hold one.
#pragma once

#include <memory>

#include "patterns/circuit_breaker/breaker_follower.h"

namespace orrery {

// Breakers that are followed, and one judgement on each step.
class BreakerChecker : public Checker {
 public:
  // The checkers of one group get the same Records, so the first follows the breakers, and lets each of them judge.
  struct Shared {
    BreakerFollower follower;
    std::vector<BreakerChecker*> checkers = {};
  };

  explicit BreakerChecker(std::shared_ptr<Shared> shared) : shared_(std::move(shared)) {
    shared_->checkers.push_back(this);
  }
  BreakerChecker(const BreakerChecker&) = delete;
  BreakerChecker& operator=(const BreakerChecker&) = delete;
  ~BreakerChecker() override { std::erase(shared_->checkers, this); }

  bool reads_traffic() const override { return false; }
  void on_start(const RunInfo& info) override;
  void on_batch(const RecordBatch& batch) override;

 protected:
  virtual void judge(const Record& record, const BreakerFollower::Step& step) = 0;
  const BreakerFollower& follower() const { return shared_->follower; }
  void require(bool holds, const Record& record, std::string_view text) {
    if (!holds) violate(record, follower().name(record) + " " + std::string(text));
  }

 private:
  std::shared_ptr<Shared> shared_;
};

// Only the edges of the diagram are taken.
class BreakerEdges final : public BreakerChecker {
 public:
  using BreakerChecker::BreakerChecker;
  std::string name() const override { return "breaker-edges"; }
  std::string claim() const override;

 private:
  void judge(const Record& record, const BreakerFollower::Step& step) override;
};

// Nothing is sent while it is open or forced open, and nothing refused while it admits all.
class BreakerBlocks final : public BreakerChecker {
 public:
  using BreakerChecker::BreakerChecker;
  std::string name() const override { return "breaker-blocks"; }
  std::string claim() const override;

 private:
  void judge(const Record& record, const BreakerFollower::Step& step) override;
};

// In half-open no more than the permitted probes are out, and permits are conserved: none is lost.
class HalfOpenPermits final : public BreakerChecker {
 public:
  using BreakerChecker::BreakerChecker;
  std::string name() const override { return "half-open-permits"; }
  std::string claim() const override;

 private:
  void judge(const Record& record, const BreakerFollower::Step& step) override;
};

// The window counts what a recount of what the caller heard does, and verdicts follow from it, never below the minimum.
class BreakerWindow final : public BreakerChecker {
 public:
  using BreakerChecker::BreakerChecker;
  std::string name() const override { return "breaker-window"; }
  std::string claim() const override;

 private:
  void judge(const Record& record, const BreakerFollower::Step& step) override;
};

}  // namespace orrery
