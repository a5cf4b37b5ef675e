// The congestion window of a TCP sender, computed for flights of data rather than for packets.
//
// A flight is what the sender releases within an eighth of a round trip. It occupies the window for one round trip.
// Then its acknowledgements and losses resize the window, by slow start (RFC 5681) and CUBIC (RFC 9438). There is no
// HyStart, and only an idle window shrinks, not a partly used one (RFC 2861).
// Amounts are bytes, and times are nanoseconds as in links.h.
#pragma once

#include <limits>
#include <optional>
#include <vector>

#include "base/core/network_spec.h"

namespace orrery {

// RFC 6928.
inline constexpr std::int64_t kInitialWindowBytes = 10 * kSegmentBytes;

// The size of the window, in whole segments.
class Cubic {
 public:
  explicit Cubic(bool is_reno_friendly) : is_reno_friendly_(is_reno_friendly) {}

  double segments() const { return segments_; }

  // The window does not grow beyond `limit`.
  void on_acknowledged(double acknowledged, double now, double round_trip, double limit);
  void on_loss();
  void on_timeout();
  // Slow start after idle, for a sender that has been silent for longer than its retransmission `timeout`.
  void on_idle(double idle, double timeout);

 private:
  double target(double now, double round_trip);

  bool is_reno_friendly_;
  double segments_ = static_cast<double>(kInitialWindowBytes) / kSegmentBytes;
  double threshold_ = std::numeric_limits<double>::infinity();  // where slow start ends
  double credit_ = 0;                 // acknowledged segments that have not enlarged the window yet
  double plateau_ = 0;                // W_max
  std::optional<double> plateau_at_;  // set by the first acknowledgement after a reduction
  double reno_segments_ = 0;          // W_est
};

class CongestionWindow {
 public:
  struct Path {
    double round_trip = 0;
    double capacity = 0;  // the bytes that its links and its buffer hold
    double reset_after = std::numeric_limits<double>::infinity();
  };

  explicit CongestionWindow(const StreamSpec& stream) : stream_(&stream), cubic_(stream.tcp_friendliness) {}

  double size() const;
  // Handles the acknowledgements that are due, and returns what may be sent now. Each of the `messages` that wait, and
  // each in flight, has a connection of its own, up to StreamSpec::parallel_connections.
  double available(double now, const Path& path, std::size_t messages);
  void charge(double now, double bytes, bool ends_message);
  // Returns bytes that were not sent after all.
  void refund(double bytes);
  // The fate of the latest bytes.
  void on_sent(double now, double delivered, double lost);
  void on_timeout(double now);

  bool has_sent() const { return last_sent_.has_value(); }
  // Whether nothing has been sent for longer than a retransmission timeout.
  bool is_idle(double now) const { return last_sent_ && now - *last_sent_ > idle_timeout(); }
  // Shrinks an idle window.
  void restart(double now);

  // When a full window opens again. If all of it was lost, that takes a probe or a timeout.
  double opens_at() const;
  // Whole windows have been lost for Path::reset_after.
  bool has_given_up() const;

 private:
  struct Flight {
    double start = 0, connections = 1;
    double messages = 0;  // whose last bytes it carries
    double bytes = 0, delivered = 0, lost = 0;
  };

  double total(double Flight::* amount) const;
  bool is_silent() const;
  double timeout() const;
  double idle_timeout() const;
  void end_silence(double now);
  void land(const Flight& flight);

  const StreamSpec* stream_;
  Cubic cubic_;  // of a typical one of the parallel connections
  Path path_;
  std::vector<Flight> flights_;  // oldest first
  std::optional<double> last_sent_;
  double connections_ = 1;
  double reduced_at_ = -1;  // losses of earlier flights belong to the same congestion event
  double loss_share_ = 0;   // the share of the parallel connections that have had a loss since then
  double silence_ = 0;      // for how long whole windows have been lost
  double backoff_ = 0;      // the last timeout of that silence
};

}  // namespace orrery
