// A thread that does one portion of work after the other, so that whoever gives them can go on.
// On a platform without threads, give() does the work itself.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <exception>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

#include "base/input/operating_system.h"

namespace orrery::run_file {

template <class Portion>
class Background {
 public:
  explicit Background(std::function<void(const Portion&)> work) : work_(std::move(work)) {
    if (os::has_concurrency()) thread_ = std::thread([this] { work_off(); });
  }
  // What was given is done first.
  ~Background() {
    {
      const std::lock_guard lock(mutex_);
      is_closing_ = true;
    }
    changed_.notify_all();
    if (thread_.joinable()) thread_.join();
  }
  Background(const Background&) = delete;
  Background& operator=(const Background&) = delete;

  // Throws what the work threw, which is then over: nothing that was given later is done.
  void give(Portion portion) {
    if (!thread_.joinable()) return work_(portion);
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return failure_ || pending_.size() < kMostPending; });
    check();
    pending_.push_back(std::move(portion));
    lock.unlock();
    changed_.notify_all();
  }
  // Until all is done; throws likewise. Afterwards what the work uses is free for others.
  void wait() {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return failure_ || pending_.empty(); });
    check();
  }

 private:
  static constexpr std::size_t kMostPending = 8;

  void check() const {
    if (failure_) std::rethrow_exception(failure_);
  }

  void work_off() {
    std::unique_lock lock(mutex_);
    for (;;) {
      changed_.wait(lock, [&] { return is_closing_ || !pending_.empty(); });
      if (pending_.empty()) return;
      // It counts as pending until it is done. Its address stays while others are added behind it.
      const Portion& portion = pending_.front();
      lock.unlock();
      std::exception_ptr failure;
      try {
        work_(portion);
      } catch (...) {
        failure = std::current_exception();
      }
      lock.lock();
      if (failure) {
        failure_ = failure;
        changed_.notify_all();
        return;
      }
      pending_.pop_front();
      changed_.notify_all();
    }
  }

  std::function<void(const Portion&)> work_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Portion> pending_;
  std::exception_ptr failure_;
  bool is_closing_ = false;
  std::thread thread_;
};

}  // namespace orrery::run_file
