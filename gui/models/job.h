// Work on another thread, whose results arrive on the window's thread.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <thread>
#include <utility>

#include <QCoreApplication>

namespace orrery::gui {

// Declare it after the members that its work uses: the destructor waits for the thread.
class Job {
 public:
  ~Job() { cancel(); }

  // Cancels earlier work. `onDone` gets what `work` returns, and may start the job again.
  template <class Work, class Done>
  void start(Work work, Done onDone) {
    cancel();
    isWanted_ = true;
    isRunning_ = true;
    thread_ = std::thread([this, run = std::move(work), deliver = std::move(onDone)] {
      post([this, deliver, result = std::make_shared<decltype(run())>(run())] {
        isRunning_ = false;
        deliver(std::move(*result));
      });
    });
  }
  // Waits for the thread, and drops what it has posted.
  void cancel() {
    isWanted_ = false;
    isRunning_ = false;
    if (thread_.joinable()) thread_.join();
    QCoreApplication::removePostedEvents(&receiver_);
  }
  // Waits for the thread, and delivers its result.
  void finish() {
    if (thread_.joinable()) thread_.join();
    QCoreApplication::sendPostedEvents(&receiver_);
  }
  bool isRunning() const { return isRunning_; }

  // For the work: whether to continue, and a call on the window's thread.
  bool isWanted() const { return isWanted_; }
  void post(std::function<void()> call) {
    QMetaObject::invokeMethod(&receiver_, std::move(call), Qt::QueuedConnection);
  }

 private:
  QObject receiver_;
  std::thread thread_;
  std::atomic<bool> isWanted_ = false;
  bool isRunning_ = false;
};

}  // namespace orrery::gui
