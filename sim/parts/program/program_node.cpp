#include "parts/program/program_node.h"

#include <algorithm>
#include <optional>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/core/value_text.h"
#include "parts/calls/call_events.h"
#include "parts/calls/spans.h"
#include "parts/kit/node_kind.h"
#include "parts/kit/store_operations.h"
#include "parts/program/checks/program_checks.h"
#include "parts/program/json_slices.h"

namespace orrery::program {

namespace {

// Two logs of JSON texts. `saved` is the sum of the objects in the first.
constexpr Name kProgramSaves{"program_saves"}, kProgramLog{"program_log"};
constexpr Name kProgramSeedDraws{"program-seed"};
constexpr std::size_t kMaxPending = 100'000;  // timers, and syncs
constexpr std::int64_t kMaxKeysRead = 10'000;

std::string saved_json(const Storage& disk) {
  std::map<std::string, std::size_t> positions;
  std::vector<std::string> members;  // in the order in which they were first saved
  for (std::size_t i = 0; i < disk.length(kProgramSaves); ++i) {
    const auto parts = json_parts(disk.entry<std::string>(kProgramSaves, i)).value_or(std::vector<std::string_view>());
    for (std::size_t at = 0; at + 1 < parts.size(); at += 2) {
      const std::size_t position = positions.try_emplace(json_text(parts[at]), members.size()).first->second;
      members.resize(positions.size());
      members[position] = fmt::format("{}:{}", parts[at], parts[at + 1]);
    }
  }
  return fmt::format("{{{}}}", fmt::join(members, ","));
}

std::string log_json(const Storage& disk) {
  std::string entries;
  for (std::size_t i = 0; i < disk.length(kProgramLog); ++i)
    entries.append(i == 0 ? "" : ",").append(disk.entry<std::string>(kProgramLog, i));
  return fmt::format("[{}]", entries);
}

std::string integer_or_null(bool is_set, std::int64_t value) { return is_set ? std::to_string(value) : "null"; }

}  // namespace

ProgramNode::ProgramNode(ProgramGroup& group, std::size_t life)
    : group_(group),
      values_(group.spec().values),
      transport_(values_.word("transport") == "stream" ? Transport::stream : Transport::datagram),
      life_{.number = life} {}

void ProgramNode::step(Context& ctx, std::string_view on, std::string_view members) {
  group_.step(ctx, life_, on, members, [&](const Action& action) { act(ctx, action); });
}

void ProgramNode::start(Context& ctx, bool is_restart) {
  constexpr int kBeyondDouble = 11;  // a seed of 53 bits is exact in every language
  const std::uint64_t seed = ctx.random(kProgramSeedDraws).next() >> kBeyondDouble;
  step(ctx, "start",
       fmt::format(R"("seed":{},"restarted":{},{},"saved":{},"log":{})", seed, is_restart, group_.topology_json(),
                   saved_json(ctx.storage()), log_json(ctx.storage())));
}

void ProgramNode::on_message(Context& ctx, const Envelope& envelope) {
  if (const Body* body = envelope.as_renamed<Body>()) {
    const std::string_view type = envelope.name().text();
    step(ctx, "message",
         fmt::format(R"("from":"{}","type":"{}","body":{})", group_.node_name(envelope.from()),
                     group_.hidden() == nullptr ? type : group_.hidden()->original(type), body->json));
  } else if (const auto* answer = envelope.as<ServiceAnswer>()) {
    const bool is_unknown = answer->has_effect && answer->result.status != AnswerStatus::ok;
    end_call(ctx, answer->to.number, spans::end_of(answer->result.status),
             is_unknown ? "unknown" : name_of(answer->result.status).text(), answer->result);
  } else {
    server_.on_message(ctx, envelope, [&](const ServiceCall& request) { on_request(ctx, envelope.from(), request); });
  }
}

void ProgramNode::on_request(Context& ctx, NodeId caller, const ServiceCall& request) {
  requests_.emplace(++handles_, OpenRequest{caller, request.from});
  const Operation& operation = request.operation;
  std::string_view what = operation.what.text();
  if (HiddenText* hidden = group_.hidden()) {
    // Unless it is an alias from another program, the scenario has chosen it.
    if (hidden->original(what) == what) hidden->make_public(what);
    what = hidden->original(what);
  }
  step(ctx, "request",
       fmt::format(
           R"("from":"{}","handle":{},"id":"{}","op":{},"key":{},"value":{},"expected":{},"left":{},"attempt":{})",
           group_.node_name(caller), handles_, group_.id_of(request), json_string(what), operation.key, operation.value,
           integer_or_null(operation.expected != kAnyVersion, operation.expected),
           integer_or_null(request.left != Duration::max(), request.left.nanoseconds()), request.attempt));
  if (requests_.contains(handles_)) group_.reach(ctx.self(), "accept");
}

void ProgramNode::end_call(Context& ctx, std::int64_t call, Span::End end, std::string_view status,
                           const Result& result) {
  const auto open = calls_.extract(call);
  if (!open) return;  // it has timed out, or was made before a crash
  spans::end(ctx, open.mapped().span, end);
  ctx.cancel_timer(open.mapped().timeout);
  timeouts_.erase(open.mapped().timeout.slot);
  const NodeId to = result.redirect.node;
  step(ctx, "answer",
       fmt::format(R"("call":{},"status":"{}","value":{},"version":{},"to":{})", open.mapped().number, status,
                   result.value, result.version, to == kNoNode ? "null" : json_string(group_.node_name(to))));
}

void ProgramNode::on_timer(Context& ctx, TimerId timer) {
  if (const auto name = timer_names_.extract(timer.slot)) {
    timers_.erase(name.mapped());
    step(ctx, "timer", fmt::format(R"("name":{})", json_string(name.mapped())));
  } else {
    end_call(ctx, timeouts_.at(timer.slot), Span::End::timeout, "timeout");
  }
}

void ProgramNode::on_synced(Context& ctx, SyncId) {
  synced_writes_ = covered_writes_.front();
  covered_writes_.pop_front();
  step(ctx, "synced", fmt::format(R"("sync":{})", ++syncs_ended_));
}

void ProgramNode::on_order(Context& ctx, const Order& order) {
  step(ctx, "order", fmt::format(R"("name":{},"value":{})", json_string(order.what.text()), order.value));
}

void ProgramNode::on_reset(Context& ctx, NodeId peer) {
  std::vector<std::int64_t> lost;
  for (const auto& [number, open] : calls_)
    if (open.callee == peer) lost.push_back(number);
  for (const std::int64_t number : lost) end_call(ctx, number, Span::End::reset, "unknown");
  if (transport_ == Transport::stream && system_of(values_).group_of(peer)->kind->make_host != nullptr)
    step(ctx, "reset", fmt::format(R"("peer":"{}")", group_.node_name(peer)));
}

void ProgramNode::act(Context& ctx, const Action& action) {
  const std::string_view verb = action.verb();
  if (verb == "send") return send(ctx, action);
  if (verb == "timer") return set_timer(ctx, action);
  if (verb == "cancel") return cancel_timer(ctx, action);
  if (verb == "reply") return reply(ctx, action);
  if (verb == "call") return call(ctx, action);
  if (verb == "show") return show(ctx, action);
  if (verb == "save" || verb == "append" || verb == "truncate" || verb == "sync") return use_disk(ctx, action);
  action.refuse(fmt::format("unknown action {}{}", in_quotes(verb),
                            suggestion(verb, {"send", "timer", "cancel", "reply", "call", "show", "save", "append",
                                              "truncate", "sync", "warn", "error"})));
}

void ProgramNode::send(Context& ctx, const Action& action) {
  action.expect("NODE, TYPE, BODY");
  const NodeId to = group_.node_named(action.text(1));
  if (system_of(values_).group_of(to)->kind->make_host == nullptr)
    action.refuse(fmt::format("{} is a built-in node, which takes calls and no messages", group_.node_name(to)));
  const Name type = group_.recorded(group_.name(action.text(2)), "message");
  group_.count_message();
  ctx.send(to, group_.parcel(type, action.object(3)), transport_);
  reach_output(ctx, "send");
}

void ProgramNode::reach_output(Context& ctx, std::string_view point) {
  group_.reach(ctx.self(), point);
  if (writes_ > synced_writes_) group_.reach(ctx.self(), "unsynced");
}

void ProgramNode::set_timer(Context& ctx, const Action& action) {
  action.expect("NAME, DELAY");
  const std::string name = action.text(1);
  const Name shown = group_.recorded(group_.name(std::string_view(name).substr(0, name.find('#'))), "timer");
  const Duration delay = action.delay(2);
  if (timers_.size() == kMaxPending) action.refuse(fmt::format("a node may have {} pending timers", kMaxPending));
  TimerId& timer = timers_[name];
  timer_names_.erase(timer.slot);
  ctx.reset_timer(timer, shown, delay);
  timer_names_[timer.slot] = name;
}

void ProgramNode::cancel_timer(Context& ctx, const Action& action) {
  action.expect("NAME");
  if (const auto timer = timers_.extract(action.text(1))) {
    ctx.cancel_timer(timer.mapped());
    timer_names_.erase(timer.mapped().slot);
  }
}

void ProgramNode::reply(Context& ctx, const Action& action) {
  action.expect("HANDLE, STATUS, VALUE, VERSION, NODE", 1);
  const std::int64_t handle = action.integer(1);
  const auto request = requests_.extract(handle);
  if (!request)
    action.refuse(handle >= 1 && handle <= handles_ ? "second reply to one request"
                                                    : "this node has received no request with that handle");
  const std::string status = action.text(2);
  ServiceAnswer answer{request.mapped().address, {AnswerStatus::failed, action.integer(3), action.integer(4)}};
  answer.has_effect = status == "unknown";
  using enum AnswerStatus;
  for (const AnswerStatus known : {ok, rejected, expired, redirected, conflict})
    if (name_of(known).text() == status) answer.result.status = known;
  if (std::ranges::count(kReplyStatuses, status) == 0)
    action.refuse("the status must be ok, failed, unknown, rejected, expired, redirected or conflict");
  if (const auto right = listed_words(values_, "statuses"); !right.empty() && std::ranges::count(right, status) == 0)
    action.refuse(
        fmt::format("it replies \"{}\", but here the right status is \"{}\"", status, fmt::join(right, "\" or \"")));
  if (answer.result.version < 0) action.refuse("a version cannot be negative");
  if (action.has(5)) {
    const NodeId to = group_.node_named(action.text(5));
    if (answer.result.status != redirected || std::ranges::count(ctx.peers(), to) == 0)
      action.refuse("only the status redirected can name a node, and it must be one of the node's own group");
    answer.result.redirect = {to, answer.result.version};
  }
  if (answer.result.status == rejected) ctx.record(kRequestRejected, {.caller = request.mapped().caller});
  server_.respond(ctx, request.mapped().caller, answer);
  if (answer.result.status == ok) reach_output(ctx, "reply");
}

void ProgramNode::call(Context& ctx, const Action& action) {
  action.expect("NUMBER, NODE, ID, OP, KEY, VALUE, EXPECTED, TIMEOUT", 2);
  const NodeId to = group_.node_named(action.text(2));
  const GroupSpec& called = *system_of(values_).group_of(to);
  const auto link = std::ranges::find(values_.calls(), called.name, &Call::target);
  if (link == values_.calls().end())
    action.refuse(fmt::format("the scenario lists no call to '{}'{}", called.name,
                              called.kind->make_host != nullptr ? ": send it a message" : ""));
  Operation operation{group_.operation(action.text(4)), action.integer(5), action.integer(6),
                      action.has(7) ? action.integer(7) : kAnyVersion};
  const std::vector<Name>& supported = called.operations;
  if (!supported.empty() && std::ranges::count(supported, operation.what) == 0) {
    std::vector<std::string_view> names(supported.size());
    std::ranges::transform(supported, names.begin(), &Name::text);
    action.refuse(fmt::format("'{}' does not support the operation {}; it supports {}", called.name,
                              in_quotes(operation.what.text()), fmt::join(names, ", ")));
  }
  if (supported.empty()) operation.what = group_.recorded(operation.what, "operation");
  if (operation.what == store_operations::kGetMany && (operation.value < 1 || operation.value > kMaxKeysRead))
    action.refuse(fmt::format("the value of get-many is its number of keys, from 1 to {}", kMaxKeysRead));
  if (operation.expected < kAnyVersion) action.refuse("an expected version cannot be negative");
  const Duration timeout = action.has(8) ? action.delay(8) : link->policies.duration("timeout");
  const std::int64_t own_number = action.integer(1), number = group_.next_call_number();
  auto [origin, key] = group_.identity_of(ctx.self(), action.text(3));
  origin.trace = spans::begin(ctx, origin.trace, {.peer = to, .name = operation.what});
  group_.count_message();
  ctx.send(to, ServiceCall{{number}, origin, key, operation, is_unlimited(timeout) ? Duration::max() : timeout});
  const TimerId timer = ctx.set_timer(calls::kTimeout, timeout);
  calls_.emplace(number, OpenCall{own_number, to, timer, origin.trace});
  timeouts_[timer.slot] = number;
  reach_output(ctx, "send");
}

void ProgramNode::use_disk(Context& ctx, const Action& action) {
  const std::string_view verb = action.verb();
  if (const std::string& allowed = values_.word("storage"); allowed == "none" || (allowed == "log" && verb == "save"))
    action.refuse(fmt::format("{} is not allowed here: the scenario gives this node {} (storage: {})", verb,
                              allowed == "none" ? "no disk" : "only a log to append to", allowed));
  Storage& disk = ctx.storage();
  if (verb == "sync") {
    action.expect("");
    if (static_cast<std::size_t>(++syncs_begun_ - syncs_ended_) > kMaxPending)
      action.refuse(fmt::format("a node may have {} pending syncs", kMaxPending));
    disk.sync();
    covered_writes_.push_back(writes_);
    group_.reach(ctx.self(), "sync");
  } else if (verb == "truncate") {
    action.expect("LENGTH");
    const auto length = static_cast<std::size_t>(action.integer(1));
    if (length > disk.length(kProgramLog))
      action.refuse(fmt::format("the length must be from 0 to that of the log, {}", disk.length(kProgramLog)));
    disk.truncate(kProgramLog, length);
    ++writes_;
  } else {
    action.expect(verb == "save" ? "OBJECT" : "VALUE");
    const std::string_view json = verb == "save" ? action.object(1) : action.value(1);
    group_.count_written(std::ssize(json));
    ++writes_;
    disk.append(verb == "save" ? kProgramSaves : kProgramLog, std::string(json), std::ssize(json));
  }
}

void ProgramNode::show(Context& ctx, const Action& action) {
  action.expect("FIELD, VALUE");
  const Name field = group_.name(action.text(1));
  const std::string_view value = action.value(2);
  const std::optional<std::int64_t> integer = action.as_integer(2);
  const bool is_word = field == kRoleField || field == kState.name;
  if (field == election::kTerm.name && !integer) action.refuse("the field term must be an integer");
  if (group_.hidden() != nullptr && !group_.hidden()->is_public(field.text())) return;
  if (!is_word && integer)
    ctx.expose(Field{field}, *integer);
  else if (!is_word && (value == "true" || value == "false"))
    ctx.expose(Field{field, ValueType::boolean}, value == "true");
  else
    ctx.expose(Field{field, ValueType::name}, group_.recorded(group_.shown_text(json_text(value)), "value"));
}

}  // namespace orrery::program
