// Replays messages over ns-3's point-to-point links, for links.py.
//
//   each sender --uplink-- switch --bottleneck-- switch --uplink-- receiver
//
// Standard input has the fields of Setup, then "SENDER TIME BYTES" for each message in order of time. Standard output
// has each message's delay, or -1 if it did not arrive. The units are seconds, bytes and bytes per second.
// The option --like-linux selects RenoFriendlyCubic and Linux's retransmission timeout.
#include <algorithm>
#include <cstdint>
#include <deque>
#include <iostream>
#include <string>
#include <vector>

#include <ns3/core-module.h>
#include <ns3/internet-stack-helper.h>
#include <ns3/ipv4-address-helper.h>
#include <ns3/ipv4-global-routing-helper.h>
#include <ns3/network-module.h>
#include <ns3/point-to-point-helper.h>
#include <ns3/tcp-cubic.h>
#include <ns3/traffic-control-helper.h>

namespace {

using namespace ns3;

constexpr std::uint32_t kSegmentBytes = 1460, kUnlimitedBytes = 1 << 26;
constexpr double kHandshakeSeconds = 2;

struct Setup {
  std::string transport;  // stream or datagram
  std::string queue;      // fifo or fair
  std::uint32_t senders = 0, buffer = 0, seed = 0;
  double uplink_bandwidth = 0, uplink_latency = 0, bandwidth = 0, latency = 0, loss = 0, duration = 0;
};

struct Message {
  std::uint32_t sender = 0, missing_bytes = 0;
  double sent = 0, delay = -1;

  void receive(std::uint32_t bytes) {
    missing_bytes -= bytes;
    if (missing_bytes == 0) delay = Simulator::Now().GetSeconds() - kHandshakeSeconds - sent;
  }
};

class Connection {
 public:
  Connection(bool is_stream, Ptr<Node> from, Ptr<Node> to, const InetSocketAddress& address) : is_stream_(is_stream) {
    const TypeId factory = TypeId::LookupByName(is_stream ? "ns3::TcpSocketFactory" : "ns3::UdpSocketFactory");
    listener_ = Socket::CreateSocket(to, factory);
    listener_->Bind(address);
    if (is_stream) {
      listener_->Listen();
      listener_->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address&>(),
                                   MakeCallback(&Connection::on_accept, this));
    } else {
      listener_->SetRecvCallback(MakeCallback(&Connection::on_datagram, this));
    }
    socket_ = Socket::CreateSocket(from, factory);
    Simulator::Schedule(MilliSeconds(1), [this, address] { socket_->Connect(address); });
  }

  void send(Message* message) {
    for (std::uint32_t left = message->missing_bytes; left > 0;) {
      const Ptr<Packet> packet = Create<Packet>(is_stream_ ? left : std::min(left, kSegmentBytes));
      left -= packet->GetSize();
      if (!is_stream_) packet->AddPacketTag(FlowIdTag(messages_.size()));
      NS_ABORT_IF(socket_->Send(packet) < 0);
    }
    messages_.push_back(message);
  }

 private:
  void on_accept(Ptr<Socket> socket, const Address&) {
    socket->SetRecvCallback(MakeCallback(&Connection::on_stream_data, this));
  }

  void on_datagram(Ptr<Socket> socket) {
    const Ptr<Packet> packet = socket->Recv();
    FlowIdTag index;
    packet->PeekPacketTag(index);
    messages_.at(index.GetFlowId())->receive(packet->GetSize());
  }

  void on_stream_data(Ptr<Socket> socket) {
    while (socket->GetRxAvailable() > 0) {
      Message& message = *messages_.front();
      message.receive(socket->Recv(message.missing_bytes, 0)->GetSize());
      if (message.missing_bytes == 0) messages_.pop_front();
    }
  }

  bool is_stream_;
  Ptr<Socket> socket_, listener_;
  std::deque<Message*> messages_;
};

// The CUBIC of ns-3 3.37 lacks the Reno-friendly region (RFC 9438, section 4.3). On a short lossy route, its window
// therefore falls to a few segments. This class adds the region.
class RenoFriendlyCubic final : public TcpCubic {
 public:
  static TypeId GetTypeId() {
    static const TypeId id = TypeId("RenoFriendlyCubic").SetParent<TcpCubic>().AddConstructor<RenoFriendlyCubic>();
    return id;
  }

  Ptr<TcpCongestionOps> Fork() override { return CopyObject<RenoFriendlyCubic>(this); }

  std::uint32_t GetSsThresh(Ptr<const TcpSocketState> state, std::uint32_t in_flight) override {
    reno_segments_ = 0;
    return TcpCubic::GetSsThresh(state, in_flight);
  }

  void IncreaseWindow(Ptr<TcpSocketState> state, std::uint32_t acknowledged) override {
    constexpr double kAlpha = 3 * (1 - 0.7) / (1 + 0.7);
    if (state->m_cWnd >= state->m_ssThresh) {
      if (reno_segments_ == 0) reno_segments_ = state->GetCwndInSegments();
      reno_segments_ += kAlpha * acknowledged / state->GetCwndInSegments();
    }
    TcpCubic::IncreaseWindow(state, acknowledged);
    state->m_cWnd = std::max(state->m_cWnd.Get(), static_cast<std::uint32_t>(reno_segments_) * kSegmentBytes);
  }

 private:
  double reno_segments_ = 0;
};

// CUBIC with Linux's minimum timers, without Nagle's algorithm and without limits from socket buffers.
void configure_tcp(bool is_like_linux) {
  Config::SetDefault("ns3::TcpL4Protocol::SocketType",
                     TypeIdValue(is_like_linux ? RenoFriendlyCubic::GetTypeId() : TcpCubic::GetTypeId()));
  Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(kSegmentBytes));
  Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(kUnlimitedBytes));
  Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(kUnlimitedBytes));
  Config::SetDefault("ns3::TcpSocket::TcpNoDelay", BooleanValue(true));
  Config::SetDefault("ns3::TcpSocket::DelAckTimeout", TimeValue(MilliSeconds(40)));
  Config::SetDefault("ns3::TcpSocketBase::MinRto", TimeValue(MilliSeconds(200)));
  // Linux adds at least 200 ms to the round trip. In ns-3, that lower bound is the clock's granularity.
  if (is_like_linux) Config::SetDefault("ns3::TcpSocketBase::ClockGranularity", TimeValue(MilliSeconds(200)));
}

NetDeviceContainer join(Ptr<Node> from, Ptr<Node> to, double bandwidth, double latency, TrafficControlHelper queue) {
  PointToPointHelper link;
  link.SetDeviceAttribute("DataRate", DataRateValue(DataRate(static_cast<std::uint64_t>(8 * bandwidth))));
  link.SetDeviceAttribute("Mtu", UintegerValue(1600));  // room for TCP's options
  link.SetChannelAttribute("Delay", TimeValue(Seconds(latency)));
  link.SetQueue("ns3::DropTailQueue", "MaxSize", StringValue("1p"));
  const NetDeviceContainer devices = link.Install(from, to);
  queue.Install(devices);
  return devices;
}

TrafficControlHelper make_queue(const std::string& discipline, std::uint32_t bytes) {
  TrafficControlHelper queue;
  if (discipline == "fair") {
    // A target that is never reached leaves only the round robin of FQ-CoDel. Its limit is in packets.
    queue.SetRootQueueDisc("ns3::FqCoDelQueueDisc", "Target", StringValue("100s"), "DropBatchSize", UintegerValue(1),
                           "MaxSize", QueueSizeValue(QueueSize(PACKETS, bytes / kSegmentBytes)));
  } else {
    queue.SetRootQueueDisc("ns3::FifoQueueDisc", "MaxSize", QueueSizeValue(QueueSize(BYTES, bytes)));
  }
  return queue;
}

void replay(const Setup& setup, std::vector<Message>& messages) {
  RngSeedManager::SetRun(setup.seed);
  const NodeContainer senders(setup.senders), switches(2), receiver(1);
  InternetStackHelper().InstallAll();
  Ipv4AddressHelper addresses("10.0.0.0", "255.255.255.0");
  const auto add_uplink = [&](Ptr<Node> host, Ptr<Node> its_switch) {
    addresses.NewNetwork();
    const TrafficControlHelper queue = make_queue("fifo", kUnlimitedBytes);
    return addresses.Assign(join(host, its_switch, setup.uplink_bandwidth, setup.uplink_latency, queue)).GetAddress(0);
  };

  const NetDeviceContainer bottleneck =
      join(switches.Get(0), switches.Get(1), setup.bandwidth, setup.latency, make_queue(setup.queue, setup.buffer));
  addresses.Assign(bottleneck);
  const Ptr<RateErrorModel> loss = CreateObject<RateErrorModel>();
  loss->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
  bottleneck.Get(1)->SetAttribute("ReceiveErrorModel", PointerValue(loss));
  Simulator::Schedule(Seconds(kHandshakeSeconds), &RateErrorModel::SetRate, loss, setup.loss);

  const Ipv4Address destination = add_uplink(receiver.Get(0), switches.Get(1));
  std::deque<Connection> connections;
  for (std::uint32_t i = 0; i < setup.senders; ++i) {
    add_uplink(senders.Get(i), switches.Get(0));
    connections.emplace_back(setup.transport == "stream", senders.Get(i), receiver.Get(0),
                             InetSocketAddress(destination, 1000 + i));
  }
  Ipv4GlobalRoutingHelper::PopulateRoutingTables();
  for (Message& message : messages) {
    Simulator::Schedule(Seconds(kHandshakeSeconds + message.sent), &Connection::send, &connections.at(message.sender),
                        &message);
  }
  Simulator::Stop(Seconds(kHandshakeSeconds + setup.duration));
  Simulator::Run();
  Simulator::Destroy();
}

}  // namespace

int main(int argc, char** argv) {
  configure_tcp(argc > 1 && std::string(argv[1]) == "--like-linux");
  Setup setup;
  std::cin >> setup.transport >> setup.queue >> setup.senders >> setup.buffer >> setup.seed >> setup.uplink_bandwidth >>
      setup.uplink_latency >> setup.bandwidth >> setup.latency >> setup.loss >> setup.duration;
  NS_ABORT_MSG_IF(!std::cin, "expected the fields of Setup on standard input");
  std::vector<Message> messages;
  for (Message message; std::cin >> message.sender >> message.sent >> message.missing_bytes;) {
    messages.push_back(message);
  }
  replay(setup, messages);
  for (const Message& message : messages) std::cout << message.delay << '\n';
}
