// The cards of a sharded store: who owns which chunks, the directory's map, and the chunks that move.
#include <algorithm>

#include <fmt/format.h>

#include "parts/election/candidate_events.h"
#include "parts/sharding/leaderless/quorum_events.h"
#include "parts/sharding/sharding_events.h"
#include "view/claim/claim.h"
#include "view/patterns/sharding/shard_scene.h"

namespace orrery::scene::replicas {

namespace {

constexpr std::size_t kMappedChunks = 100;  // more are summed by owner
constexpr std::size_t kShownTransfers = 6;

bool is_numbered(const ShardScene& scene) { return scene.chunks.size() <= picture::kNumberedChunks; }
bool is_moving(const Chunk& chunk) { return chunk.target != kNoNode && chunk.target != chunk.owner; }

std::string placement_text(const ShardModel& model) {
  if (model.keyspace.is_ordered) return "key ranges";
  if (model.placement == "slots") return "hash slots";
  return fmt::format("{} hashing", model.placement == "ring" ? "consistent" : model.placement);
}

Item chunk_item(const ShardScene& scene, std::size_t n) {
  const Chunk& chunk = scene.chunks[n];
  return {.text = is_numbered(scene) ? std::to_string(n) : "",
          .colour = scene.model.colour_of(chunk.owner),
          .style = is_moving(chunk) ? Item::Style::pending : Item::Style::solid,
          .tip = scene.model.tip_of(chunk),
          .subject = scene.model.subject_of(chunk)};
}

Part map_part(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  const std::string all = counted(std::ssize(scene.chunks), model.unit);
  Part part{model.placement == "ring" ? Part::Type::ring : Part::Type::bar, {"", Ink::text}};
  part.label.text = model.is_quorum             ? "token ring"
                    : model.placement == "ring" ? "hash ring"
                                                : fmt::format("{}, {}", placement_text(model), all);
  if (scene.chunks.size() <= kMappedChunks) {
    for (std::size_t n = 0; n < scene.chunks.size(); ++n)
      part.items.emplace_back(chunk_item(scene, n)).share =
          static_cast<double>(scene.chunks[n].range.to - scene.chunks[n].range.from);
    return part;
  }
  part = {Part::Type::bar,
          {model.is_quorum ? "shares of the ring" : fmt::format("shares of {}, by {}", all, placement_text(model)),
           Ink::text}};
  for (std::size_t shard = 0; shard < model.shard_count(); ++shard)
    if (const NodeId node = model.node_of(shard); scene.held[shard].now > 0)
      part.items.push_back({.colour = model.colour_of(node),
                            .share = static_cast<double>(scene.held[shard].now),
                            .tip = scene.name(node),
                            .subject = {"shard", scene.name(node), node}});
  return part;
}

// Its chunks one by one, or else a bar on the scale of `most`.
Part holding_part(const ShardScene& scene, std::size_t shard, std::int64_t most) {
  const ShardModel& model = scene.model;
  const NodeId node = model.node_of(shard);
  const auto [held, before] = scene.held[shard];
  Part part{is_numbered(scene) ? Part::Type::owned : Part::Type::bar,
            {model.is_quorum ? model.percent(held) + " of the ring" : counted(held, model.unit)}};
  if (held != before && !model.rebalance(scene.now).cause.empty())
    part.label.text += ", was " + (model.is_quorum ? model.percent(before) : std::to_string(before));
  if (is_numbered(scene)) {
    for (std::size_t n = 0; n < scene.chunks.size(); ++n)
      if (scene.chunks[n].owner == node || scene.chunks[n].target == node)
        part.items.emplace_back(chunk_item(scene, n)).colour = model.colour_of(node);
    return part;
  }
  // Shares that never change would only draw the eye.
  if (model.rebalance(scene.now).began == RecordId{}) return {.label = part.label};
  part.items = {{.colour = model.colour_of(node),
                 .share = static_cast<double>(held),
                 .subject = {"shard", scene.name(node), node}},
                {.colour = {Ink::hairline, 0, 0.5}, .share = static_cast<double>(most - held)}};
  return part;
}

void add_holdings(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  std::int64_t most = model.is_quorum ? std::ssize(scene.chunks) : 1;
  for (const auto& [held, before] : scene.held) most = std::max({most, held, before});
  for (std::size_t shard = 0; shard < model.shard_count(); ++shard) {
    const std::string_view word = model.membership(shard, scene.now).word;
    const bool is_changing = model.membership(shard, scene.now).is_changing, has_log = can_lead(*model.store.kind);
    for (const NodeId node : model.nodes_of(shard)) {
      std::vector<Part>& parts = scene.card(node).parts;
      // Of a Raft server's parts, only those that tell of an election or a lag need room.
      if (!has_log) parts.clear();
      for (Part& part : parts) part.is_filler = part.label.ink == Ink::quiet;
      parts.insert(parts.begin(),
                   word == "spare" ? Part{.label = {"holds no data"}} : holding_part(scene, shard, most));
      if (!has_log) scene.set_state(node, {std::string(word), is_changing ? Ink::undecided : Ink::quiet});
    }
    const bool is_down =
        std::ranges::none_of(model.nodes_of(shard), [&](NodeId node) { return scene.is_running(node); });
    // A stalled migration has its own sentence.
    if (is_down && std::ranges::count(scene.chunks, model.node_of(shard), &Chunk::target) == 0 && !model.is_quorum &&
        scene.held[shard].now > 0 && scene.frame.time > Instant())
      scene.say(Rank::transition,
                fmt::format("No other node can serve the {} of {}", counted(scene.held[shard].now, model.unit),
                            scene.name(model.node_of(shard))));
  }
}

// Returns a sentence about the migration of these chunks between two shards.
std::string add_transfer(const ShardScene& scene, const std::vector<std::size_t>& moving) {
  const ShardModel& model = scene.model;
  const Chunk& chunk = scene.chunks[moving.front()];
  const NodeId from = scene.server_of(model.number_of(chunk.owner)),
               to = scene.server_of(model.number_of(chunk.target));
  const bool is_stalled = !scene.is_running(from) || scene.reachable(from, {&to, 1}) == 0;
  const bool is_cutover = scene.latest({sharding::kPaused}, from).id > chunk.ordered;
  const std::int64_t copied = model.records().sum(sharding::kBatchSent, from, scene.now) -
                              model.records().sum(sharding::kBatchSent, from, chunk.ordered);
  for (const auto& [node, word] : {std::pair{from, "sending"}, std::pair{to, "receiving"}})
    if (scene.card(node).state.text.empty() && !is_stalled) scene.set_state(node, {word, Ink::undecided});
  const bool is_one = moving.size() == 1 && !model.is_quorum;
  const std::string what = is_one ? fmt::format("{} {}", scene.is_redis() ? "Slot" : "Chunk", moving.front()) : "Data";
  if (is_stalled)
    return fmt::format("{} stays on {}: its migration to {} is stalled", what, scene.name(from), scene.name(to));
  if (scene.content.transfers.size() < kShownTransfers) {
    Item item = chunk_item(scene, moving.front());
    item.style = Item::Style::solid;
    if (is_one) item.text = std::to_string(moving.front());
    scene.content.transfers.push_back({from, to, std::move(item),
                                       is_cutover                        ? "cutover"
                                       : copied > 0                      ? bytes_text(copied) + " sent"
                                       : scene.content.transfers.empty() ? "copying"
                                                                         : "",
                                       chunk.departs, std::min(chunk.arrives, scene.file.info().end)});
  }
  return fmt::format("{} moves from {} to {}{}", what, scene.name(from), scene.name(to),
                     is_cutover ? ", and requests for it wait" : "");
}

// Returns whether any chunk migrates.
bool add_transfers(const ShardScene& scene) {
  std::map<std::pair<NodeId, NodeId>, std::vector<std::size_t>> by_pair;
  for (std::size_t n = 0; n < scene.chunks.size(); ++n)
    if (const Chunk& chunk = scene.chunks[n]; is_moving(chunk)) by_pair[{chunk.owner, chunk.target}].push_back(n);
  for (const auto& [pair, moving] : by_pair)
    if (std::string sentence = add_transfer(scene, moving); by_pair.size() == 1)
      scene.say(Rank::transition, std::move(sentence));
  return !by_pair.empty();
}

// "shard-4 took 4 chunks from shard-3"; empty unless one shard gave and one took.
std::string single_transfer_text(const ShardScene& scene) {
  std::vector<std::size_t> givers, takers;
  for (std::size_t shard = 0; shard < scene.held.size(); ++shard) {
    const auto [held, before] = scene.held[shard];
    if (held != before) (held < before ? givers : takers).push_back(shard);
  }
  if (givers.size() != 1 || takers.size() != 1) return {};
  const auto [held, before] = scene.held[takers[0]];
  return fmt::format("{} took {} from {}", scene.name(scene.model.node_of(takers[0])),
                     counted(held - before, scene.model.unit), scene.name(scene.model.node_of(givers[0])));
}

// The outcome or progress of the latest rebalance, as a condition and as parts of the map's card.
std::vector<Part> add_rebalance(const ShardScene& scene) {
  const ShardModel& model = scene.model;
  const ShardModel::Rebalance rebalance = model.rebalance(scene.now);
  const std::string all = counted(std::ssize(scene.chunks), model.unit);
  if (rebalance.began == RecordId{}) {
    const std::int64_t owners = std::ranges::count_if(scene.held, [](const auto& held) { return held.now > 0; });
    if (owners > 0 &&
        std::ranges::count(scene.file.head().patterns, "sharding") == std::ssize(scene.file.head().patterns))
      scene.say(Rank::routine, model.is_quorum ? fmt::format("Any of {} takes a request and asks the key's replicas",
                                                             counted(owners, "node"))
                                               : fmt::format("The keys lie in {}, assigned to {} by {}", all,
                                                             counted(owners, "shard"), placement_text(model)));
    return {};
  }
  const Rank rank = rebalance.is_running ? Rank::transition : Rank::steady;
  const std::string cause =
      rebalance.cause.empty() ? "Rebalancing" : fmt::format("{} {}", scene.name(rebalance.shard), rebalance.cause);
  if (model.is_quorum) {
    const auto [held, before] = scene.held[model.number_of(rebalance.shard)];
    scene.say(rank, rebalance.is_running ? cause + ": rows are streamed to their new owners"
                                         : fmt::format("{}: {} of the ring changed owner", cause,
                                                       model.percent(std::abs(held - before))));
    return {};
  }
  if (scene.latest({sharding::kShardAbandoned}, model.placer.nodes).id == rebalance.began) return {};
  const bool has_plan = rebalance.is_running && rebalance.planned > 0;
  const std::string moved =
      has_plan ? fmt::format("{} of {} moved so far", rebalance.moved, counted(rebalance.planned, model.unit))
      : rebalance.is_running || rebalance.cause.empty() ? counted(rebalance.moved, model.unit) + " moved so far"
                                                        : fmt::format("{} of all {} moved", rebalance.moved, all);
  scene.say(rank, rebalance.cause.empty() ? fmt::format("{}: {}", cause, moved) : fmt::format("{} ({})", moved, cause));
  if (const std::string transfer = rebalance.is_running || rebalance.cause.empty() ? "" : single_transfer_text(scene);
      !transfer.empty())
    return {Part{.label = {moved, Ink::text}}, Part{.label = {transfer, Ink::text}}};
  if (!has_plan) return {Part{.label = {moved, Ink::text}}};
  return {Part{Part::Type::gauge, {moved, Ink::undecided}, std::min(1.0, ratio(rebalance.moved, rebalance.planned))}};
}

// What the directory cannot or will not move.
void add_obstacles(const ShardScene& scene, Card& map) {
  const ShardModel& model = scene.model;
  if (const auto lost = sharding::kShardAbandoned.in(scene.latest({sharding::kShardAbandoned}, model.placer.nodes))) {
    const std::string chunks = counted(lost->chunks, model.unit);
    scene.card(lost->shard).parts.front() = {Part::Type::bar,
                                             {fmt::format("data of {} lost", chunks), Ink::refusing},
                                             0,
                                             {Item{.style = Item::Style::lost}}};
    scene.say(Rank::loss,
              fmt::format("The {} of {} were reassigned without their data", chunks, scene.name(lost->shard)));
  }
  if (const auto jumbo = sharding::kJumboFound.in(scene.latest({sharding::kJumboFound}, model.placer.nodes))) {
    const std::size_t n = picture::chunk_index(scene.chunks, jumbo->start);
    const Chunk& chunk = scene.chunks[n];
    const bool is_stuck = chunk.owner == jumbo->owner && !is_moving(chunk);
    scene.note(scene.server_of(model.number_of(chunk.owner)),
               fmt::format("chunk {} is jumbo, one key of {} MB", n, jumbo->megabytes),
               is_stuck ? Ink::refusing : Ink::text);
    if (is_stuck)
      scene.say(Rank::failing,
                fmt::format("Jumbo chunk {} is stuck on {}: its single key of {} MB can be neither moved nor split", n,
                            scene.name(chunk.owner), jumbo->megabytes));
    else if (!exists(scene.latest({sharding::kShardAbandoned}, model.placer.nodes)))
      scene.say(Rank::transition,
                fmt::format("Jumbo chunk {}, one key of {} MB, was stuck on {} until an operator forced its move", n,
                            jumbo->megabytes, scene.name(jumbo->owner)));
  }
  const std::int64_t refused = scene.count(sharding::kMoveRefused, model.placer.nodes);
  if (refused == 0 && scene.claimed != "moves_refused") return;
  map.parts.push_back(
      {.label = {counted(refused, "migration") + " rejected", refused > 0 ? Ink::refusing : Ink::quiet}});
  scene.say(Rank::transition,
            fmt::format("{} has started {} and rejected {}{}", model.placer.name,
                        counted(scene.count(sharding::kMoveOrdered, model.placer.nodes), "migration"),
                        refused > 0 ? counted(refused, "further order") : "none",
                        refused > 0 ? " for chunks that had just changed" : ", as no two orders conflict"));
  if (const Record last = scene.latest({sharding::kMoveRefused}, model.placer.nodes); exists(last))
    scene.note(sharding::kMoveRefused.of(last).balancer, "request rejected at " + time_text(last.time), Ink::undecided);
}

std::vector<Name> shard_card_events() {
  std::vector<Name> events = ShardModel::events();
  events.insert(
      events.end(),
      {sharding::kPaused, sharding::kBatchSent, sharding::kJumboFound, sharding::kMoveRefused, sharding::kMisrouted,
       sharding::kCounted, sharding::kPromoted, sharding::kDemoted, sharding::kWritesLost, sharding::kLargeKeyMoves,
       sharding::kStalled, sharding::kClusterDown, sharding::kClusterUp, quorum::kReturned, quorum::kLevelReached,
       quorum::kUnavailable, quorum::kReadRepaired, quorum::kHintStored, quorum::kHintsDelivered});
  return events;
}

class ShardCards final : public GroupCards {
 public:
  ShardCards(const RunInput& input, const GroupSpec& placer, const GroupSpec& store)
      : GroupCards(input, store, shard_card_events(), {RecordKind::invoked}),
        model_(input.file, placer, store, input.scenario.run_for),
        routers_(input.system.linked_to(store, LinkType::calls)),

        claimed_(claimed_figure(input.scenario).subject) {
    std::erase_if(routers_, [](const GroupSpec* caller) { return !is_kind(*caller, "shard-router"); });
    std::map<std::string, std::string> by_host;
    for (const run_file::Host& host : file_.hosts()) by_host[host.name] = host.zone;
    zones_.reserve(file_.info().nodes.size());
    for (const RunInfo::NodeInfo& node : file_.info().nodes) zones_.push_back(by_host[node.host]);
  }

 private:
  void follow(const Record& record) override { model_.follow(record); }

  void describe(const GroupScene& shards) override {
    const ShardScene scene{shards, model_, routers_, zones_, claimed_};
    Card map{.parts = {map_part(scene)}};
    add_holdings(scene);
    if (scene.is_redis()) add_redis_roles(scene);
    (model_.is_quorum ? add_quorum_health : add_shard_load)(scene);
    add_obstacles(scene, map);
    if (add_transfers(scene)) map.state = {"rebalancing", Ink::undecided};
    std::ranges::move(add_rebalance(scene), std::back_inserter(map.parts));
    if (!model_.is_quorum) {
      scene.set_state(model_.placer.nodes.front(), map.state);
      scene.set_parts(model_.placer.nodes.front(), map.parts);
      map.parts.front().type = Part::Type::bar;
    }
    scene.set_summary(group_, std::move(map));
    if (model_.is_quorum) add_ring_quorums(scene);
  }

  ShardModel model_;
  SystemGraph::Groups routers_;
  std::vector<std::string> zones_;
  const std::string claimed_;
};

}  // namespace

NodeId ShardScene::server_of(std::size_t shard) const {
  const NodeSpan nodes = model.nodes_of(shard);
  if (const std::vector<NodeId> leaders = with_role(nodes, election::kLeader); !leaders.empty()) return leaders.front();
  const Record promoted = latest({sharding::kPromoted}, nodes);
  return exists(promoted) ? promoted.node : nodes.front();
}

std::unique_ptr<Contributor> shard_cards(const RunInput& input, const GroupSpec& group) {
  const GroupSpec* store = ShardModel::store_of(group);
  return store == nullptr ? nullptr : std::make_unique<ShardCards>(input, group, *store);
}

}  // namespace orrery::scene::replicas
