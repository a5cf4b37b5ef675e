// Replays streams through the running kernel's TCP in real time, for links.py. Input and output are as in
// ns3_links.cpp.
//
// The program needs root. It enters a network namespace of its own, and changes nothing outside it. The senders connect
// to an address behind a TUN device. Each packet comes back with its addresses swapped, which keeps its checksums.
#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <deque>
#include <fstream>
#include <iostream>
#include <random>
#include <string>
#include <vector>

#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

namespace {

constexpr int kSegmentBytes = 1460, kPacketBytes = kSegmentBytes + 52, kUnlimitedBytes = 1 << 26;
constexpr std::uint32_t kOwnAddress = 0x0a000001, kPeerAddress = 0x0a000002, kFirstPort = 1000;
constexpr double kHandshakeSeconds = 1;

struct Setup {
  std::string transport, queue;
  std::uint32_t senders = 0, buffer = 0, seed = 0;
  double uplink_bandwidth = 0, uplink_latency = 0, bandwidth = 0, latency = 0, loss = 0, duration = 0;
};

struct Message {
  std::size_t sender = 0, missing_bytes = 0;
  double sent = 0, delay = -1;
};

void require(bool is_done, const char* what) {
  if (is_done) return;
  std::perror(what);
  std::exit(1);
}

// Negative during the handshakes.
double now() {
  static const auto start = std::chrono::steady_clock::now();
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count() - kHandshakeSeconds;
}

sockaddr address(std::uint32_t host, std::uint32_t port = 0) {
  return std::bit_cast<sockaddr>(sockaddr_in{AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(host)}, {}});
}

int open_private_device() {
  require(unshare(CLONE_NEWNET) == 0, "create a network namespace");
  require((std::ofstream("/proc/sys/net/ipv4/tcp_slow_start_after_idle") << 0).flush().good(), "keep idle windows");
  const int device = open("/dev/net/tun", O_RDWR | O_NONBLOCK), control = socket(AF_INET, SOCK_DGRAM, 0);
  ifreq request{};
  request.ifr_flags = IFF_TUN | IFF_NO_PI;
  require(ioctl(device, TUNSETIFF, &request) == 0, "create a TUN device");
  const auto configure = [&]<class Value>(unsigned long command, Value& field, std::type_identity_t<Value> value) {
    field = value;
    require(ioctl(control, command, &request) == 0, "configure the TUN device");
  };
  configure(SIOCSIFADDR, request.ifr_addr, address(kOwnAddress));
  configure(SIOCSIFDSTADDR, request.ifr_dstaddr, address(kPeerAddress));
  configure(SIOCSIFMTU, request.ifr_mtu, kPacketBytes);
  configure(SIOCSIFTXQLEN, request.ifr_qlen, 10000);
  configure(SIOCSIFFLAGS, request.ifr_flags, IFF_UP);
  return device;
}

// CUBIC, without Nagle's algorithm and without limits from socket buffers.
int open_socket() {
  const int result = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  const auto set = [&](int level, int option, const auto& value) {
    require(setsockopt(result, level, option, &value, sizeof value) == 0, "configure a socket");
  };
  set(IPPROTO_TCP, TCP_CONGESTION, "cubic");
  set(IPPROTO_TCP, TCP_NODELAY, 1);
  set(SOL_SOCKET, SO_SNDBUFFORCE, kUnlimitedBytes);
  set(SOL_SOCKET, SO_RCVBUFFORCE, kUnlimitedBytes);
  return result;
}

class Connection {
 public:
  explicit Connection(std::uint32_t port) {
    const sockaddr own = address(kOwnAddress, port), peer = address(kPeerAddress, port);
    require(bind(listener_, &own, sizeof own) == 0 && listen(listener_, 1) == 0, "listen");
    require(connect(sender_, &peer, sizeof peer) == 0 || errno == EINPROGRESS, "connect");
  }

  void send(Message& message) {
    if (receiver_ < 0) receiver_ = accept(listener_, nullptr, nullptr);
    const std::vector<char> bytes(message.missing_bytes);
    require(receiver_ >= 0 && write(sender_, bytes.data(), bytes.size()) == std::ssize(bytes), "send");
    messages_.push_back(&message);
  }

  // Returns the number of messages that have become complete.
  std::size_t receive() {
    std::size_t complete = 0;
    for (; !messages_.empty(); messages_.pop_front(), ++complete) {
      Message& message = *messages_.front();
      const ssize_t bytes = recv(receiver_, nullptr, message.missing_bytes, MSG_TRUNC | MSG_DONTWAIT);
      if (bytes > 0) message.missing_bytes -= static_cast<std::size_t>(bytes);
      if (message.missing_bytes > 0) break;
      message.delay = now() - message.sent;
    }
    return complete;
  }

 private:
  int sender_ = open_socket(), listener_ = open_socket(), receiver_ = -1;
  std::deque<Message*> messages_;
};

// Data passes a deficit round robin, the loss and the latency. Acknowledgements only have the latency.
class Link {
 public:
  explicit Link(const Setup& setup) : setup_(setup), random_(setup.seed), queues_(setup.senders) {}

  void relay() {
    transmit();
    for (Packets* wire : {&forward_, &backward_})
      for (; !wire->empty() && wire->front().time <= now(); wire->pop_front())
        require(write(device_, wire->front().bytes.data(), wire->front().size) > 0, "deliver a packet");
    Packet packet;
    for (ssize_t size = 0; (size = read(device_, packet.bytes.data(), kPacketBytes)) > 0;) {
      packet.size = static_cast<std::size_t>(size);
      reflect(packet);
    }
  }

  void wait(double until) const {
    if (queued_ > 0) until = std::min(until, free_at_ + latency());
    for (const Packets* wire : {&forward_, &backward_})
      if (!wire->empty()) until = std::min(until, wire->front().time);
    const timespec timeout{0, std::lround(1e9 * std::clamp(until - now(), 0.0, 0.5))};
    pollfd readable{device_, POLLIN, 0};
    ppoll(&readable, 1, &timeout, nullptr);
  }

 private:
  struct Packet {
    std::array<std::uint8_t, kPacketBytes> bytes{};
    std::size_t size = 0;
    double time = 0;  // of its delivery
  };
  using Packets = std::deque<Packet>;
  struct Queue {
    Packets packets;
    int credit = 0;
  };

  double latency() const { return setup_.latency + 2 * setup_.uplink_latency; }

  void reflect(Packet& packet) {
    constexpr int kSource = 12, kDestination = 16, kDestinationPort = 22;
    std::uint8_t* const header = packet.bytes.data();
    if (header[0] >> 4 != 4) return;  // not IPv4
    std::swap_ranges(header + kSource, header + kDestination, header + kDestination);
    const std::size_t sender = 256u * header[kDestinationPort] + header[kDestinationPort + 1] - kFirstPort;
    packet.time = now() + latency();
    if (sender >= queues_.size()) return backward_.push_back(packet);
    if (queued_ == 0) free_at_ = std::max(free_at_, now());
    queues_[sender].packets.push_back(packet);
    if (queued_ < setup_.buffer / kSegmentBytes)
      ++queued_;
    else  // as in FQ-CoDel
      std::ranges::max_element(queues_, {}, [](const Queue& one) { return one.packets.size(); })->packets.pop_front();
    transmit();
  }

  void transmit() {
    while (queued_ > 0 && free_at_ <= now()) {
      auto& [packets, credit] = queues_[turn_];
      if (packets.empty() || credit <= 0) {
        credit = std::min(credit, 0) + kPacketBytes;
        turn_ = (turn_ + 1) % queues_.size();
        continue;
      }
      Packet& packet = packets.front();
      credit -= static_cast<int>(packet.size);
      free_at_ += static_cast<double>(packet.size) / setup_.bandwidth;
      packet.time = free_at_ + latency();
      if (free_at_ < 0 || !std::bernoulli_distribution(setup_.loss)(random_)) forward_.push_back(packet);
      packets.pop_front();
      --queued_;
    }
  }

  const Setup& setup_;
  int device_ = open_private_device();
  std::mt19937 random_;
  std::vector<Queue> queues_;
  Packets forward_, backward_;
  std::size_t turn_ = 0, queued_ = 0;
  double free_at_ = -kHandshakeSeconds;
};

void replay(const Setup& setup, std::vector<Message>& messages) {
  Link link(setup);
  const sched_param priority{1};
  require(sched_setscheduler(0, SCHED_FIFO, &priority) == 0, "get real-time priority");
  std::vector<Connection> connections;
  connections.reserve(setup.senders);
  for (std::uint32_t i = 0; i < setup.senders; ++i) connections.emplace_back(kFirstPort + i);
  auto next = messages.begin();
  for (std::size_t arrived = 0; arrived < messages.size() && now() < setup.duration;) {
    link.wait(next == messages.end() ? setup.duration : next->sent);
    for (; next != messages.end() && next->sent <= now(); ++next) connections.at(next->sender).send(*next);
    link.relay();
    for (Connection& connection : connections) arrived += connection.receive();
  }
}

}  // namespace

int main() {
  Setup setup;
  std::cin >> setup.transport >> setup.queue >> setup.senders >> setup.buffer >> setup.seed >> setup.uplink_bandwidth >>
      setup.uplink_latency >> setup.bandwidth >> setup.latency >> setup.loss >> setup.duration;
  if (!std::cin || setup.transport != "stream" || setup.queue != "fair") {
    std::cerr << "expected the fields of Setup on standard input, for streams and a fair queue\n";
    return 1;
  }
  std::vector<Message> messages;
  for (Message message; std::cin >> message.sender >> message.sent >> message.missing_bytes;)
    messages.push_back(message);
  replay(setup, messages);
  for (const Message& message : messages) std::cout << message.delay << '\n';
}
