// A migration in the scene: routes as rows in the facade and the legacy system, and measured shares on the links.
#include <fmt/format.h>

#include "parts/election/candidate_events.h"
#include "patterns/strangler_fig/guards.h"
#include "patterns/strangler_fig/strangler_events.h"
#include "patterns/strangler_fig/strangler_messages.h"
#include "view/patterns/call_cards.h"
#include "view/patterns/strangler_fig/route_history.h"

namespace orrery::scene {
namespace call_cards {
namespace {

using strangler::Stage;

Text stage_text(const strangler::Step& step) {
  switch (step.stage) {
    case Stage::legacy: return {"legacy"};
    case Stage::shadow: return {"shadow", Ink::undecided};
    case Stage::canary: return {"canary " + strangler::to_text(step), Ink::undecided};
    case Stage::primary: return {"cut over", Ink::good};
    case Stage::retired: break;
  }
  return {"migrated", Ink::good};
}

std::string percent_of(std::uint32_t part, std::uint32_t whole) {
  return phrase::percent(static_cast<double>(part) / std::max(1U, whole));
}

// One route at one moment.
struct RouteView {
  static constexpr std::uint32_t kFewCalls = 10;

  const view::RouteLane& lane;
  const GroupSpec& service;
  const view::RoutePiece& piece;
  view::RouteCounts recent, in_stage, total;
  view::RouteData data;
  bool has_longer_window;  // for `recent`, than the rates have

  Stage stage() const { return piece.step.stage; }
  Text state() const { return piece.isRollback ? Text{"rolled back", Ink::refusing} : stage_text(piece.step); }
  Item row() const { return {.text = "/" + lane.name, .subject = {"route", lane.name, lane.service}}; }
  // A percentage of very few requests would mislead, so the configured share is shown then.
  bool has_few_calls() const { return stage() == Stage::canary && recent.requests() < kFewCalls; }
  double new_share() const {
    return has_few_calls() ? static_cast<double>(piece.step.share) / strangler::kAll : recent.new_share();
  }
  std::string share_text(double share) const {
    return has_few_calls() ? fmt::format("{:g}% of users", 100 * share) : phrase::percent(share);
  }
  bool is_troubled() const { return piece.isRollback || in_stage.differed + in_stage.wrong + in_stage.failed > 0; }
  bool is_backfilling() const { return data.copied > 0 && data.copied < 1; }
};

class FacadeCards {
 public:
  FacadeCards(const RunInput& input, const GroupSpec& facade, std::size_t number)
      : input_(input), facade_(facade), legacy_(*facade.linked(LinkType::calls)), history_(input.file, number) {}

  void refresh() {
    constexpr std::size_t kBatch = 16'384;
    while (history_.readOn(kBatch)) {
    }
  }

  void add(const run_file::Frame& frame, Content& content) const {
    const Activity& activity = input_.activity->at(frame);
    std::vector<RouteView> routes;
    routes.reserve(history_.lanes().size());
    for (const view::RouteLane& lane : history_.lanes()) {
      const view::RoutePiece& piece = lane.piecesUntil(frame.event).back();
      // Figures advance in the steps of all other rates.
      const RecordId counted = activity.last > piece.event ? activity.last : frame.event;
      // Shares have the window of those rates too, unless it has too few requests.
      const view::RouteCounts windowed =
          lane.totals.at(counted).counts - lane.totals.at(std::max(activity.after, piece.event)).counts;
      const view::RouteCounts recent = history_.recent(lane, counted, frame.time);
      const bool is_longer = windowed.requests() < RouteView::kFewCalls;
      routes.push_back({lane, *input_.system.find(lane.name), piece,
                        is_longer || recent.requests() == 0 ? recent : windowed, lane.inStage(counted),
                        lane.totals.at(frame.event).counts, lane.dataAt(frame.time), is_longer});
    }
    const std::int64_t in_transit = changes_in_transit(frame, activity);
    for (RouteView& route : routes)
      if (route.data.differing <= in_transit) route.data.differing = 0;
    // The controller repeats the routes at every interval.
    for (const run_file::MessageUnderWay& message : frame.messages)
      if (message.name == strangler::RouteNews::name.id() || message.name == strangler::RouteReport::name.id())
        for (Flight& flight : content.flights) flight.is_hidden |= flight.ends == message.ends;
    // The controller's own words, such as "held" or "finished", would compete with the routes' stages.
    for (const GroupSpec& group : input_.system.groups())
      if (group.kind->name == "migration")
        for_each_card(group, frame, content, [&](Card& card, auto) {
          card.state = {"controller"};
          card.parts.push_back({.label = {"sets the stage of each route"}, .is_filler = true});
        });
    show_facades(routes, frame, content);
    show_legacy(routes, frame, content);
    show_waiting_users(activity, frame, content);
    show_throttle(routes, frame, content);
    // Only one route has its check and its progress shown, preferably one that is in trouble.
    for (const RouteView& route : routes)
      if (route.is_troubled() || std::ranges::none_of(routes, &RouteView::is_troubled))
        show_check(route, frame, content);
    for (const RouteView& route : routes) {
      show_service(route, frame, content);
      show_shares(route, activity, content);
      say_harm(route, frame.event, activity, content);
    }
    if (any_runs(frame, facade_.nodes)) say_progress(routes, frame, content);
    if (in_transit > 0 && std::ranges::none_of(routes, has_drift))
      say(content, Condition::Rank::steady, "Replication copies changes between the stores");
    if (facade_.values.has("captures") && facade_.values.boolean("fencing") && input_.scenario.variants.empty() &&
        std::ranges::none_of(routes, has_drift))
      say(content, Condition::Rank::averted, "Epochs let only one store at a time accept a user's writes");
  }

 private:
  void say(Content& content, Condition::Rank rank, std::string text) const {
    content.conditions.push_back({rank, std::move(text), facade_.name});
  }

  // An upper bound on the rows that differ only because a working change capture lags.
  std::int64_t changes_in_transit(const run_file::Frame& frame, const Activity& activity) const {
    std::int64_t changes = 0;
    for (const GroupSpec& group : input_.system.groups()) {
      const std::int64_t copied = activity.count(strangler::kChangeCopied, group.nodes);
      if (copied == 0) continue;
      changes += copied / 10 + 1;
      for (const NodeId node : group.nodes)
        if (const auto* open = frame.state.nodes[index(node)].field(strangler::kChangesOpen.id()))
          changes += open->value;
    }
    return changes;
  }

  void show_facades(const std::vector<RouteView>& routes, const run_file::Frame& frame, Content& content) const {
    constexpr Duration kAdoption = Duration::milliseconds(200);
    for_each_card(facade_, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
      Part rows{Part::Type::rows};
      for (const RouteView& route : routes) {
        const strangler::Step own = nodes.size() > 1
                                        ? route.piece.step
                                        : picture::diagrams::value_at(route.lane.adopted, nodes[0], frame.event);
        const bool is_stale = own != route.piece.step && frame.time - route.piece.from > kAdoption;
        const Text state = own == route.piece.step ? route.state() : stage_text(own);
        Item& row = rows.items.emplace_back(route.row());
        row.note = state.text;
        row.colour = {is_stale ? Ink::refusing : state.ink};
        if (!is_stale || card.state.ink == Ink::refusing) continue;
        card.state = {"stale routes", Ink::refusing};
        say(content, Condition::Rank::transition,
            fmt::format(
                "{} has stale routes{}", phrase::node(input_.file, nodes[0]),
                !input_.file.latest_of(RecordKind::event, strangler::kEpochRefused.id(), nodes[0], frame.event, 1)
                        .empty()
                    ? ", so the stores fence it"
                    : ""));
      }
      put_first(card, std::move(rows));
    });
  }

  void show_legacy(const std::vector<RouteView>& routes, const run_file::Frame& frame, Content& content) const {
    Part rows{Part::Type::rows};
    for (const RouteView& route : routes) {
      Item& row = rows.items.emplace_back(route.row());
      const bool has_left = route.stage() >= Stage::primary && route.recent.to_old == 0;
      const bool is_idle = route.recent.requests() == 0 && !route.has_few_calls();
      row.share = is_idle ? 0 : 1 - route.new_share();
      row.colour = {row.share == 0 ? Ink::quiet : Ink::in_charge};
      row.style = has_left ? Item::Style::pending : Item::Style::solid;
      row.note = is_idle ? "idle" : route.share_text(row.share);
      if (has_left) row.note = route.stage() == Stage::retired ? "retired" : "standby";
    }
    for_each_card(legacy_, frame, content, [&](Card& card, auto) {
      if (card.state.text.empty()) card.state = {"legacy"};
      put_after_warnings(card, rows);
    });
    if (std::ranges::count(routes, Stage::retired, &RouteView::stage) < std::ssize(routes)) return;
    for (const GroupSpec* caller : input_.system.linked_to(legacy_, LinkType::calls)) {
      if (!caller->kind->has_operations || input_.activity->at(frame).between(caller->nodes, legacy_.nodes).sent == 0)
        continue;
      content.links.push_back({caller->name, legacy_.name, {"bypasses the facade", Ink::refusing}});
      say(content, Condition::Rank::failing,
          fmt::format("{} still uses the retired {}, to which {} sends no updates", caller->name, legacy_.name,
                      facade_.name));
    }
  }

  void show_waiting_users(const Activity& activity, const run_file::Frame& frame, Content& content) const {
    if (activity.count(strangler::kDelayedByShadow, facade_.nodes) == 0) return;
    const std::string wait = phrase::duration(activity.mean_duration(strangler::kDelayedByShadow, facade_.nodes));
    for_each_card(facade_, frame, content, [&](Card& card, auto) {
      put_after_warnings(card, {.label = {fmt::format("users wait {} for copies", wait), Ink::slow}});
    });
    say(content, Condition::Rank::fault, fmt::format("Users wait {} for the shadow copies", wait));
  }

  void show_throttle(const std::vector<RouteView>& routes, const run_file::Frame& frame, Content& content) const {
    // By strangler::ThrottleReason.
    constexpr std::pair<std::string_view, std::string_view> kReasons[] = {
        {"paced by lag", "The backfill is throttled, so that the standbys keep up"},
        {"waits for a standby", "The backfill is suspended, because a standby does not respond"},
        {"lag unknown", "The backfill is suspended, because no primary reports the lag"}};
    const GroupSpec* capture = facade_.linked(LinkType::synced_by);
    if (capture == nullptr || !capture->values.has("backfill.max_lag")) return;
    const std::optional<Record> throttle = latest_throttle(*capture, frame);
    if (!throttle) return;
    const auto [standby, why, route] = strangler::kBackfillThrottled.of(*throttle);
    if (route >= routes.size() || routes[route].data.copied == 1) return;
    const auto& reason = kReasons[std::clamp<std::int64_t>(std::to_underlying(why), 0, 2)];
    for_each_card(*capture, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
      if (std::ranges::count(nodes, throttle->node) == 0) return;
      card.state = {"throttled", Ink::slow};
      const double copied = routes[route].data.copied;
      put_after_warnings(card, {Part::Type::gauge, {phrase::percent(copied) + " backfilled"}, copied});
      put_after_warnings(card, {.label = {std::string(reason.first), Ink::slow}});
    });
    say(content, Condition::Rank::transition, std::string(reason.second));
  }

  // With an election only a leader backfills. Each start and each new leadership begins another backfill.
  std::optional<Record> latest_throttle(const GroupSpec& capture, const run_file::Frame& frame) const {
    std::optional<Record> latest;
    for (const NodeId node : capture.nodes) {
      const run_file::NodeState& state = frame.state.nodes[index(node)];
      const auto* token = state.field(election::kFencingToken.id());
      if (!runs(frame, node) || (token != nullptr && token->value == 0)) continue;
      const Instant since = token != nullptr ? token->since : state.since;
      for (const auto& event :
           input_.file.latest_of(RecordKind::event, strangler::kBackfillThrottled.id(), node, frame.event, 1))
        if (event.record.time >= since && (!latest || event.record.id > latest->id)) latest = event.record;
    }
    return latest;
  }

  static void show_service(const RouteView& route, const run_file::Frame& frame, Content& content) {
    std::vector<Part> parts;
    const auto warn = [&](std::string text) { parts.push_back({.label = {std::move(text), Ink::refusing}}); };
    if (route.total.wrong > 0) warn(phrase::count(route.total.wrong, "wrong response"));
    if (has_drift(route)) warn(phrase::count(route.data.differing, "row") + " out of sync");
    if (route.is_backfilling())
      parts.push_back({Part::Type::gauge, {phrase::percent(route.data.copied) + " backfilled"}, route.data.copied});
    if (const view::RouteCounts& seen = route.in_stage; route.stage() == Stage::shadow && seen.compared > 0) {
      std::string text = fmt::format("{} of {} differ", seen.differed, phrase::count(seen.compared, "response"));
      if (seen.noisy > 0) text += fmt::format(" (noise {})", percent_of(seen.noisy, seen.controls));
      parts.push_back({.label = {text, seen.differed > 0 ? Ink::undecided : Ink::quiet}});
    }
    if (parts.empty() && route.recent.requests() > 0)
      parts.push_back({.label = {route.stage() == Stage::legacy   ? "gets no users"
                                 : route.stage() == Stage::shadow ? "gets copies, but answers no user"
                                 : route.stage() == Stage::canary
                                     ? fmt::format("gets {} of the users", strangler::to_text(route.piece.step))
                                     : "gets all users"}});
    for_each_card(route.service, frame, content, [&](Card& card, std::span<const NodeId> nodes) {
      // The stage is that of the whole service. A standby or follower keeps its role.
      if (nodes.size() < route.service.nodes.size() && card.state.ink != Ink::in_charge &&
          frame.state.nodes[index(nodes[0])].field(kRoleField.id()) != nullptr)
        return;
      if (card.state.ink == Ink::quiet || card.state.ink == Ink::serving)
        card.state = route.stage() == Stage::legacy && !route.piece.isRollback ? Text{"new, unused"} : route.state();
      card.parts.insert(card.parts.begin(), parts.begin(), parts.end());
    });
  }

  static bool has_drift(const RouteView& route) { return route.data.differing > 0; }

  void show_check(const RouteView& route, const run_file::Frame& frame, Content& content) const {
    constexpr std::pair<std::string_view, Ink> kDecisions[] = {
        {"undecided", Ink::undecided}, {"passed", Ink::good}, {"failed", Ink::refusing}};
    constexpr std::size_t kChecksShown = 7;
    constexpr Duration kCheckIsCurrent = Duration::seconds(5);
    const auto checks = route.lane.checks.last(kChecksShown, frame.event);
    if (checks.empty() || (route.stage() >= Stage::primary && !route.piece.isRollback)) return;
    const Record& last = checks.back().value;
    const auto verdict_of = [](const Record& check) {
      return std::clamp<std::int64_t>(std::to_underlying(strangler::kJudged.of(check).verdict), 0, 2);
    };
    if (verdict_of(last) == 0 && last.id < route.piece.event) return;  // an operator has set the stage since
    if ((!is_small(input_.system) || route.piece.isRollback) && verdict_of(last) != 2) return;
    if (!runs(frame, last.node) || content.nodes[index(last.node)].parts.size() > 1) return;
    Part part{Part::Type::log};
    for (const auto& [event, check] : checks) {
      const auto& [decision, ink] = kDecisions[verdict_of(check)];
      const Duration age = frame.time - check.time;
      part.label.text =
          age > kCheckIsCurrent
              ? fmt::format("/{} checked {} ago: {}", route.lane.name, phrase::duration(age), decision)
              : fmt::format("check of /{} at {}: {}", route.lane.name, phrase::instant(check.time), decision);
      part.items.push_back({.text = std::array{"?", "✓", "✗"}[static_cast<std::size_t>(verdict_of(check))],
                            .colour = {ink},
                            .style = verdict_of(check) == 0 ? Item::Style::pending : Item::Style::solid,
                            .tip = fmt::format("{} on {}", decision,
                                               phrase::count(strangler::kJudged.of(check).responses, "response"))});
    }
    content.nodes[index(last.node)].parts.push_back(std::move(part));
    if (checks.size() == kChecksShown && history_.lanes().size() == 1 &&
        std::ranges::all_of(checks, [&](const auto& check) { return verdict_of(check.value) == 0; }))
      say(content, Condition::Rank::transition,
          strangler::kJudged.of(last).reason == strangler::Reason::coverage
              ? "Requests of one size are untested, so the coverage check moves no user"
          : route.stage() == Stage::canary
              ? fmt::format("The check is still undecided, with only {}",
                            phrase::count(strangler::kJudged.of(last).responses, "response"))
              : "The check stays undecided, so no user moves");
  }

  void show_shares(const RouteView& route, const Activity& activity, Content& content) const {
    const bool is_only = history_.lanes().size() == 1;
    const auto note = [&](const GroupSpec& target, std::string text, Ink ink) {
      const LinkActivity link = activity.between(facade_.nodes, target.nodes);
      if (link.sent == 0 && !route.has_few_calls()) return;
      const double failing = link.endings.failing();
      if (failing > 0.02)
        text += failing == 1 ? ", all fail" : fmt::format(", of which {} fail", phrase::percent(failing));
      content.links.push_back({facade_.name, target.name, {std::move(text), failing > 0.02 ? Ink::refusing : ink}});
    };
    if (route.recent.requests() == 0) return;
    const double share = route.new_share();
    if (route.stage() == Stage::shadow) note(route.service, "copies", Ink::undecided);
    // The configured share is one of users.
    const bool is_sampled = route.stage() == Stage::canary && !route.has_few_calls();
    std::string whole = !is_only && !route.has_few_calls() ? " of /" + route.lane.name : is_sampled ? " of calls" : "";
    if (is_sampled && route.has_longer_window) whole += fmt::format(" (last {})", route.recent.requests());
    if (share > 0) note(route.service, route.share_text(share) + whole, Ink::good);
    if (share < 1 && is_only) note(legacy_, route.share_text(1 - share), Ink::in_charge);
    if (share == 0 && route.stage() == Stage::legacy)
      std::erase_if(content.traffic, [&](const Traffic& one) {
        return std::ranges::binary_search(facade_.nodes, one.from) &&
               std::ranges::binary_search(route.service.nodes, one.to);
      });
  }

  void say_harm(const RouteView& route, RecordId now, const Activity& activity, Content& content) const {
    using enum Condition::Rank;
    const std::string& name = route.lane.name;
    if (route.recent.wrong > 0) say(content, failing, name + " gives users wrong responses");
    if (const std::int64_t large = route.lane.tooLargeToCopy.at(now); large > 0)
      say(content, fault, phrase::count(large, "request") + (large == 1 ? " was" : " were") + " too large to mirror");
    if (route.stage() == Stage::shadow && activity.count(strangler::kShadowSkipped, facade_.nodes) > 2)
      say(content, fault, fmt::format("{} does not keep up with the copies, so {} skips some", name, facade_.name));
    if (activity.operations.contains({facade_.nodes[0], route.lane.service, client_history::kCreate.id()}) &&
        activity.between(facade_.nodes, route.service.nodes).endings.of(Ending::conflict) > 0)
      say(content, fault, name + " assigns ids that are already taken");
    if (!has_drift(route)) return;
    if (const std::int64_t halves = route.lane.halfWritten.at(now); halves > 0)
      say(content, fault, phrase::count(halves, "dual write") + " reached only one system");
    std::string text =
        fmt::format("{} and {} disagree on {}", legacy_.name, name, phrase::count(route.data.differing, "row"));
    for (const GroupSpec* scanner : input_.system.linked_to(route.service, LinkType::calls))
      if (activity.count(strangler::kDriftFound, scanner->nodes) > 2 &&
          activity.count(strangler::kDriftRepaired, scanner->nodes) == 0)
        text += fmt::format(", which {} does not repair", scanner->name);
    say(content, transition, text);
  }

  // Empty if the route is at rest.
  std::string progress_of(const RouteView& route, std::int64_t alike) const {
    const std::string& name = route.lane.name;
    const std::string subject = alike > 1 ? fmt::format("{} routes are", alike) : fmt::format("/{} is", name);
    if (route.piece.isRollback && route.total.to_new == 0 && route.total.differed > 0)
      return fmt::format("{} rolled back before any user reached it: {} of its shadow responses differed", subject,
                         route.total.differed);
    if (route.piece.isRollback)
      return fmt::format("{} rolled back{}{}{}", subject,
                         alike > 1 && !route.piece.reasonText().empty() ? " because of " + name : "",
                         route.piece.reasonText().empty() ? "" : ": ", route.piece.reasonText());
    if (route.is_backfilling()) return fmt::format("The data of {} is being copied to {}", legacy_.name, name);
    if (route.stage() == Stage::shadow)
      return route.in_stage.differed == 0
                 ? fmt::format("{} gets shadow copies, while users stay on {}", name, legacy_.name)
                 : fmt::format("{} gets shadow copies, and {} of its responses differed so far", name,
                               percent_of(route.in_stage.differed, route.in_stage.compared));
    if (route.stage() == Stage::canary)
      return fmt::format("{} in canary: {} of users get the new service", subject,
                         strangler::to_text(route.piece.step));
    return {};
  }

  void say_progress(const std::vector<RouteView>& routes, const run_file::Frame& frame, Content& content) const {
    // The latest change, but of routes that were rolled back together the one that caused it.
    const RouteView& latest = *std::ranges::max_element(routes, {}, [&](const RouteView& route) {
      return std::tuple(!progress_of(route, 1).empty(), route.piece.reason != strangler::Reason::together,
                        route.is_troubled() && !route.piece.isRollback, route.piece.from);
    });
    const auto alike = std::ranges::count_if(routes, [&](const RouteView& route) {
      if (latest.piece.isRollback && &route != &latest && route.piece.reason != strangler::Reason::together)
        return false;
      return route.piece.step == latest.piece.step && route.piece.isRollback == latest.piece.isRollback;
    });
    std::string progress = progress_of(latest, alike);
    if (const auto gone = std::ranges::find(routes, Stage::retired, &RouteView::stage);
        routes.size() == 2 && latest.piece.isRollback && gone != routes.end())
      progress += fmt::format(", while /{} stays migrated", gone->lane.name);
    const bool is_news = input_.scenario.patterns.size() <= 3 || frame.time - latest.piece.from < Duration::seconds(2);
    if (!progress.empty()) say(content, is_news ? Condition::Rank::transition : Condition::Rank::steady, progress);
    const auto moved =
        std::ranges::count_if(routes, [](const RouteView& route) { return route.stage() >= Stage::primary; });
    if (moved == 0 && progress.empty() && any_runs(frame, legacy_.nodes))
      say(content, Condition::Rank::routine, legacy_.name + " still serves every route");
    else if (moved > 0)
      say(content, Condition::Rank::steady,
          routes.size() == 1 ? fmt::format("All users have moved from {} to {}", legacy_.name, routes[0].lane.name)
                             : fmt::format("{} of {} routes {} left {}", moved, routes.size(),
                                           moved == 1 ? "has" : "have", legacy_.name));
  }

  const RunInput input_;
  const GroupSpec &facade_, &legacy_;
  view::RouteHistory history_;
};

class MigrationCards final : public Contributor {
 public:
  explicit MigrationCards(const RunInput& input) {
    std::size_t number = 0;
    for (const GroupSpec& group : input.system.groups()) {
      if (!splits_traffic(group)) continue;
      if (group.values.calls().size() > 1) facades_.emplace_back(input, group, number);
      ++number;
    }
  }

  void refresh() override {
    for (FacadeCards& facade : facades_) facade.refresh();
  }
  void add(const run_file::Frame& frame, Content& content) override {
    for (const FacadeCards& facade : facades_) facade.add(frame, content);
  }

 private:
  std::vector<FacadeCards> facades_;
};

}  // namespace
}  // namespace call_cards

std::unique_ptr<Contributor> migration_cards(const RunInput& input) {
  return std::make_unique<call_cards::MigrationCards>(input);
}

}  // namespace orrery::scene
