#include "engine/congestion_window.h"

#include <algorithm>
#include <cmath>

#include <sleef.h>

#include "base/core/check.h"

namespace orrery {
namespace {

// RFC 9438, sections 4.1 and 4.3.
constexpr double kCubicScale = 0.4, kCubicDecrease = 0.7;
constexpr double kRenoIncrease = 3 * (1 - kCubicDecrease) / (1 + kCubicDecrease);
constexpr double kLeastThreshold = 2;
constexpr double kFlightsPerRoundTrip = 8;
constexpr double kDelayedAckTime = 40e6;  // Linux's minimum

double nanoseconds_in(Duration duration) { return static_cast<double>(duration.nanoseconds()); }

}  // namespace

// The value of the cubic curve one round trip from now.
double Cubic::target(double now, double round_trip) {
  if (!plateau_at_) {
    const double gap = std::max(0.0, plateau_ - segments_);
    plateau_at_ = now + 1e9 * Sleef_cinz_powd1_u10purec(gap / kCubicScale, 1.0 / 3);
  }
  const double seconds = (now + round_trip - *plateau_at_) / 1e9;
  return std::max(plateau_, threshold_) + std::trunc(kCubicScale * seconds * seconds * seconds);
}

void Cubic::on_acknowledged(double acknowledged, double now, double round_trip, double limit) {
  if (segments_ >= limit) return;
  credit_ += acknowledged;
  if (segments_ < threshold_) {
    const double growth = std::floor(std::min({credit_, threshold_ - segments_, limit + 1 - segments_}));
    segments_ += growth;
    credit_ = segments_ < limit ? credit_ - growth : 0;
    return;
  }
  reno_segments_ += kRenoIncrease * acknowledged / segments_;
  const double goal = std::max(target(now, round_trip), is_reno_friendly_ ? std::floor(reno_segments_) : 0);
  while (segments_ < limit) {
    // In one round trip, the window grows by at most a half, and at least by a hundredth of a segment.
    double cost = goal > segments_ ? std::max(2.0, std::floor(segments_ / (goal - segments_))) : 100 * segments_;
    // Without a known plateau, Linux grows it by at least 5%.
    if (plateau_ == 0) cost = std::min(cost, 20.0);
    if (credit_ < cost) return;
    credit_ -= cost;
    ++segments_;
  }
  credit_ = 0;
}

void Cubic::on_loss() {
  // Links are shared fairly anyway, so there is no fast convergence (section 4.7).
  plateau_ = segments_;
  plateau_at_.reset();
  reno_segments_ = std::max(kLeastThreshold, segments_ * kCubicDecrease);
  segments_ = threshold_ = std::floor(reno_segments_);
}

// Further timeouts in a row leave the threshold as it is (RFC 5681, section 3.1).
void Cubic::on_timeout() {
  if (segments_ > 1) on_loss();
  segments_ = 1;
  plateau_ = credit_ = 0;
}

// RFC 2861, section 3.2, as in Linux's tcp_cwnd_restart. The cubic curve does not advance while the sender is idle.
void Cubic::on_idle(double idle, double timeout) {
  threshold_ = std::max(threshold_, std::floor(0.75 * segments_));
  const double least = std::min(segments_, static_cast<double>(kInitialWindowBytes) / kSegmentBytes);
  for (double left = idle - timeout; left > 0 && segments_ > least; left -= timeout)
    segments_ = std::max(least, std::floor(segments_ / 2));
  credit_ = 0;
  if (plateau_at_) *plateau_at_ += idle;
}

// A receiver acknowledges every second segment. On a short route, an odd one therefore waits for the next flight.
double CongestionWindow::size() const {
  const double segments = cubic_.segments();
  const double usable = path_.round_trip < kDelayedAckTime && segments > 1 ? 2 * std::floor(segments / 2) : segments;
  return usable * connections_ * kSegmentBytes;
}

double CongestionWindow::total(double Flight::* amount) const {
  double sum = 0;
  for (const Flight& flight : flights_) sum += flight.*amount;
  return sum;
}

double CongestionWindow::available(double now, const Path& path, std::size_t messages) {
  while (!flights_.empty() && now >= opens_at()) {
    if (is_silent()) {
      end_silence(now);
    } else {
      land(flights_.front());
      flights_.erase(flights_.begin());
    }
  }
  path_ = path;
  const double concurrent = std::max(1.0, static_cast<double>(messages)) + total(&Flight::messages);
  connections_ = std::min(concurrent, static_cast<double>(stream_->parallel_connections));
  return std::max(0.0, size() - total(&Flight::bytes));
}

void CongestionWindow::charge(double now, double bytes, bool ends_message) {
  if (bytes == 0) return;
  if (flights_.empty() || now > flights_.back().start + path_.round_trip / kFlightsPerRoundTrip)
    flights_.push_back({.start = now});
  flights_.back().bytes += bytes;
  flights_.back().messages += ends_message ? 1 : 0;
  flights_.back().connections = connections_;
}

void CongestionWindow::refund(double bytes) {
  if (!flights_.empty()) flights_.back().bytes = std::max(0.0, flights_.back().bytes - bytes);
}

void CongestionWindow::on_sent(double now, double delivered, double lost) {
  last_sent_ = now;
  if (delivered > 0) silence_ = backoff_ = 0;
  if (flights_.empty()) return;
  flights_.back().delivered += delivered;
  flights_.back().lost += lost;
}

// The timeout of one among several connections counts only as its loss.
void CongestionWindow::on_timeout(double now) {
  if (connections_ > 1) return;
  cubic_.on_timeout();
  reduced_at_ = now;
}

// Linux adds its minimum timeout to the round trip.
double CongestionWindow::idle_timeout() const { return path_.round_trip + nanoseconds_in(stream_->retransmit_after); }

void CongestionWindow::restart(double now) {
  ORRERY_CHECK(is_idle(now), "a window that restarts to be idle");
  cubic_.on_idle(now - last_sent_.value_or(now), idle_timeout());
  last_sent_ = now;
}

bool CongestionWindow::is_silent() const { return total(&Flight::delivered) == 0 && total(&Flight::lost) >= size(); }

// A tail loss probe precedes the first timeout, unless only one segment is in flight (RFC 8985, section 7.2).
double CongestionWindow::timeout() const {
  const double first = nanoseconds_in(stream_->retransmit_after);
  if (silence_ == 0 && size() > kSegmentBytes) return std::min(2 * path_.round_trip, first);
  return backoff_ < first ? first : std::min(2 * backoff_, nanoseconds_in(stream_->retransmit_limit));
}

double CongestionWindow::opens_at() const {
  ORRERY_CHECK(!flights_.empty(), "a full window to have data in flight");
  const double wait = is_silent() ? std::min(timeout(), path_.reset_after - silence_) : 0;
  return flights_.front().start + std::ceil(std::max(wait, path_.round_trip));
}

bool CongestionWindow::has_given_up() const { return silence_ >= path_.reset_after; }

void CongestionWindow::end_silence(double now) {
  const double end = opens_at();
  backoff_ = timeout();
  silence_ == 0 && cubic_.segments() > 1 ? cubic_.on_loss() : cubic_.on_timeout();
  silence_ += end - flights_.front().start;
  // If nothing waited for the window, the timers of the lost messages have done the counting.
  if (now > end) silence_ = backoff_ = 0;
  reduced_at_ = now;
  flights_.clear();
}

void CongestionWindow::land(const Flight& flight) {
  if (flight.start < reduced_at_ && flight.connections == 1) return;
  const double now = flight.start + path_.round_trip;
  // Several losses of one connection count once.
  const double losses = std::ceil(flight.lost / kSegmentBytes);
  if (losses > 0) loss_share_ += losses / (flight.connections + losses - 1);
  // Only the segments before a connection's first loss enlarge its window.
  const double acknowledged = flight.delivered / kSegmentBytes / (flight.connections + losses);
  cubic_.on_acknowledged(acknowledged, now, path_.round_trip, path_.capacity / kSegmentBytes);
  if (loss_share_ < 1) return;
  loss_share_ -= 1;
  cubic_.on_loss();
  reduced_at_ = now;
}

}  // namespace orrery
