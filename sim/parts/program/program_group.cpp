#include "parts/program/program_group.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "base/core/hash.h"
#include "base/core/labels.h"
#include "base/core/value_text.h"
#include "base/text/safe_text.h"
#include "parts/kit/node_kind.h"
#include "parts/program/json_slices.h"
#include "parts/program/program_node.h"

namespace orrery::program {

namespace {

constexpr int kMaxStepsAtInstant = 10'000;
constexpr std::size_t kMaxActionBytes = std::size_t{256} << 20;
constexpr std::size_t kMaxPrintedBytes = std::size_t{16} << 20, kMaxPrintedLines = 100'000;
constexpr std::size_t kMaxNames = 1'000, kMaxTexts = 20'000, kMaxNameLength = 64, kMaxWarnings = 5;
constexpr std::size_t kShownLength = 200, kLineLength = 500;  // of a value, and of a printed line
// Far above the numbers of clients' operations.
constexpr OperationNumber kFirstOwnOperation = 1'000'000'000;

template <class Visit>
void for_each_line(std::string_view text, const Visit& visit) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    visit(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

// Durations become seconds, rates events per second, and percentages fractions.
std::string setting_json(std::string_view text) {
  if (const auto boolean = read_boolean(text)) return *boolean ? "true" : "false";
  if (const auto integer = read_integer(text)) return std::to_string(*integer);
  if (const auto duration = read_duration(text)) return fmt::format("{}", duration->seconds());
  for (const auto read : {read_number, read_percent, read_rate})
    if (const auto number = read(text)) return fmt::format("{}", *number);
  return json_string(text);
}

std::string hello_line(const GroupSpec& group) {
  std::vector<std::string> settings;
  for_each_line(group.values.word("settings"), [&](std::string_view line) {
    if (const std::size_t equals = line.find('='); equals != std::string_view::npos)
      settings.push_back(
          fmt::format("{}:{}", json_string(line.substr(0, equals)), setting_json(line.substr(equals + 1))));
  });
  return fmt::format(R"({{"on":"hello","protocol":{},"group":"{}","settings":{{{}}},"step_cpu_seconds":{}}})"
                     "\n",
                     kProtocolVersion, group.name, fmt::join(settings, ","), kStepCpuSeconds);
}

[[noreturn]] void throw_error(const Action& action) {
  action.expect("SUMMARY, DETAILS, KIND", 2);
  const std::string kind = action.has(3) ? action.text(3) : "";
  throw Mistake{kind == "invalid-action" || kind == "endless-loop" ? kind : "exception", action.text(1),
                action.has(2) ? action.text(2) : ""};
}

}  // namespace

void Body::describe(Description& out) const {
  if (hidden_text() != nullptr) return;
  const std::vector<std::string_view> parts = json_parts(json).value_or(std::vector<std::string_view>());
  constexpr std::size_t kShownMembers = 32;
  for (std::size_t at = 0; at + 1 < std::min(parts.size(), 2 * kShownMembers); at += 2)
    out.add(single_line(shortened(json_text(parts[at]), kMaxNameLength)),
            std::string_view(single_line(shortened(json_text(parts[at + 1]), kLineLength))));
}

ProgramGroup::ProgramGroup(const GroupSpec& spec, const BoundProgram& program)
    : spec_(spec),
      program_(program),
      max_steps_(spec.values.integer("max_steps")),
      hello_(hello_line(spec)),
      use_{.group = spec.name, .digest = program.digest} {}

void ProgramGroup::attach(ProgramWorld& world) {
  world_ = &world;
  if (spec_.values.has("trigger")) trigger_.emplace(world, spec_.name, spec_.values);
  const auto add_nodes = [&](const GroupSpec& group) {
    std::string list;
    for (const NodeId node : group.nodes) {
      nodes_.emplace(node_name(node), node);
      list += fmt::format(R"({}"{}")", list.empty() ? "" : ",", node_name(node));
    }
    return list;
  };
  std::vector<std::string> groups;
  for (const GroupSpec& other : system_of(spec_.values).groups())
    if (&other != &spec_ &&
        (other.kind->make_host != nullptr || std::ranges::count(spec_.values.calls(), other.name, &Call::target) > 0))
      groups.push_back(fmt::format(R"("{}":[{}])", other.name, add_nodes(other)));
  topology_ = fmt::format(R"("peers":[{}],"groups":{{{}}})", add_nodes(spec_), fmt::join(groups, ","));
}

std::unique_ptr<Node> ProgramGroup::make_node() { return std::make_unique<ProgramNode>(*this, lives_++); }

void ProgramGroup::step(Context& ctx, Life& life, std::string_view on, std::string_view members,
                        const std::function<void(const Action&)>& act) {
  if (failure_) return;
  step_.node = ctx.self();
  step_.life = life.number;
  step_.time = world_->now();
  step_.event = world_->current_event();
  step_.number = ++use_.steps;
  step_.line =
      fmt::format(R"({{"on":"{}","node":"{}","now":{},"wall":{},{}}})"
                  "\n",
                  on, node_name(ctx.self()), ctx.clock().nanoseconds(), ctx.wall_clock().nanoseconds(), members);
  try {
    count_step(life);
    const std::string_view answer = exchange(process_of(life), step_.line);
    action_bytes_ += answer.size();
    if (action_bytes_ > kMaxActionBytes)
      throw Mistake{"output", "the program has sent and stored more than 256 MiB in this run",
                    "Does it send or save all its data again in each step?"};
    transcript_.add(step_, answer);
    for (const Action& action : actions_of(answer)) {
      if (action.verb() == "error") throw_error(action);
      if (action.verb() == "warn") {
        action.expect("TEXT");
        warn(action.text(1));
        continue;
      }
      digest_.add(static_cast<std::int64_t>(hash64(action.json())));
      act(action);
    }
  } catch (const Mistake& mistake) {
    fail(step_, mistake);
    if (failure_) world_->print(step_.node, failure_->summary, true);
    world_->stop();
  }
}

void ProgramGroup::count_step(Life& life) {
  life.steps_at_instant = std::exchange(life.latest_step, step_.time) == step_.time ? life.steps_at_instant + 1 : 1;
  if (life.steps_at_instant > kMaxStepsAtInstant)
    throw Mistake{
        "endless-loop",
        fmt::format("simulated time stands still: the node has had {} steps at one instant", kMaxStepsAtInstant),
        "Does a timer or a sleep of 0 seconds repeat itself?"};
  if (use_.steps > max_steps_)
    throw Mistake{"endless-loop", fmt::format("the group has used up its {} steps (max_steps)", max_steps_),
                  "Is a timer very short, or does each message cause further messages without end?"};
}

void ProgramGroup::count_message() {
  if (++messages_ > max_steps_)
    throw Mistake{"endless-loop", fmt::format("the group has sent more than {} messages (max_steps)", max_steps_),
                  "Does each message cause further messages without end?"};
}

void ProgramGroup::count_written(Bytes bytes) {
  written_ += bytes;
  if (spec_.values.has("max_written") && written_ > spec_.values.size("max_written"))
    throw Mistake{"output",
                  fmt::format("the group has written more than {} (max_written)", spec_.values.text("max_written")),
                  "Does it write its whole state, and not only what has changed?"};
}

Process& ProgramGroup::process_of(Life& life) {
  std::unique_ptr<Process>& process = program_.process_per_life ? life.process : shared_process_;
  if (process == nullptr) {
    process = std::make_unique<Process>(program_, cpu_spent_);
    greet(*process);
  }
  return *process;
}

void ProgramGroup::greet(Process& process) {
  const std::vector<Action> actions = actions_of(exchange(process, hello_));
  if (!actions.empty() && actions.front().verb() == "error") throw_error(actions.front());
  if (actions.size() != 1 || actions.front().verb() != "hello")
    throw Mistake{"invalid-action",
                  fmt::format(R"(the answer to the first line must be [["hello", {}, "RUNTIME"]])", kProtocolVersion)};
  const Action& hello = actions.front();
  hello.expect("VERSION, RUNTIME");
  if (hello.integer(1) != kProtocolVersion)
    hello.refuse(fmt::format("the program speaks version {} of the protocol, and this Orrery speaks version {}",
                             hello.integer(1), kProtocolVersion));
  if (hidden_ == nullptr) use_.runtime = single_line(shortened(hello.text(2), kMaxNameLength));
}

std::string_view ProgramGroup::exchange(Process& process, std::string_view line) {
  std::string_view answer;
  try {
    answer = process.exchange(line);
  } catch (const Mistake&) {
    constexpr int kLinesBeforeFailure = 20;
    int lines = 0;
    for_each_line(process.printed(), [&](std::string_view text) {
      if (++lines <= kLinesBeforeFailure) print(text);
    });
    throw;
  }
  printed_bytes_ += process.printed().size();
  printed_lines_ += static_cast<std::size_t>(std::ranges::count(process.printed(), '\n'));
  if (printed_bytes_ > kMaxPrintedBytes || printed_lines_ > kMaxPrintedLines)
    throw Mistake{"output",
                  fmt::format("the program has printed more than {} lines or 16 MiB in this run", kMaxPrintedLines),
                  "Print less, and show the current state as fields."};
  for_each_line(process.printed(), [&](std::string_view text) { print(text); });
  return answer;
}

void ProgramGroup::print(std::string_view text) {
  if (hidden_ == nullptr) world_->print(step_.node, single_line(shortened(text, kLineLength)), false);
}

void ProgramGroup::warn(const std::string& text) {
  const std::string line = single_line(shortened(text, kLineLength));
  if (hidden_ != nullptr || use_.warnings.size() == kMaxWarnings || std::ranges::count(use_.warnings, line) > 0) return;
  use_.warnings.push_back(line);
}

void ProgramGroup::fail(const Step& step, const Mistake& mistake) {
  constexpr std::size_t kDetailsLength = 8'000;
  failure_ = {mistake.kind,
              node_name(step.node),
              step.time,
              step.event,
              step.number,
              handling_text(step.line),
              single_line(shortened(mistake.summary, kLineLength)),
              terminal_text(shortened(mistake.details, kDetailsLength))};
  if (hidden_ == nullptr) return;
  failure_->handling = "hidden";
  failure_->summary = fmt::format("the program fails ({})", mistake.kind);
  failure_->details.clear();
}

void ProgramGroup::replay() {
  shared_process_.reset();
  const auto is_edited = [&] { return program_digest(program_.files) != program_.digest; };
  if (const auto found = transcript_.replay(program_, hello_); found && !is_edited())
    fail(*found->step, found->mistake);
}

NodeId ProgramGroup::node_named(const std::string& name) const {
  if (const auto found = nodes_.find(name); found != nodes_.end()) return found->second;
  throw Mistake{"invalid-action", fmt::format("there is no node {} in `peers` or `groups`", in_quotes(name))};
}

std::optional<Name> ProgramGroup::add_name(std::string_view text, Texts& kept) {
  if (!world_->add_name(Name(text))) return std::nullopt;
  return Name(std::string_view(*kept.emplace(text).first));
}

Name ProgramGroup::name(std::string_view text) {
  if (const auto known = names_.find(text); known != names_.end()) return Name(std::string_view(*known));
  // The names of built-in messages begin with a capital, so a program cannot forge one.
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto is_allowed = [&](char c) {
    return is_letter(c) || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
  };
  if (text.empty() || text.size() > kMaxNameLength || !is_letter(text.front()) ||
      !std::ranges::all_of(text, is_allowed))
    throw Mistake{
        "invalid-action",
        fmt::format(
            "{} is not a valid name: use up to {} letters, digits and _, and begin in lower case, as in request_vote",
            in_quotes(text), kMaxNameLength)};
  return add_or_refuse(text, names_);
}

Name ProgramGroup::operation(std::string_view text) {
  if (const auto known = operations_.find(text); known != operations_.end()) return Name(std::string_view(*known));
  if (const auto label = read_label(text); !label) throw Mistake{"invalid-action", "operation: " + label.error().text};
  return add_or_refuse(text, operations_);
}

Name ProgramGroup::add_or_refuse(std::string_view text, Texts& kept) {
  if (kept.size() >= kMaxNames)
    throw Mistake{"invalid-action", fmt::format("the program uses more than {} names of {}", kMaxNames,
                                                &kept == &names_ ? "messages, timers and fields" : "operations")};
  if (const std::optional<Name> added = add_name(text, kept)) return *added;
  throw Mistake{"invalid-action", fmt::format("the name {} has the same hash as another: rename it", in_quotes(text))};
}

Name ProgramGroup::shown_text(std::string_view text) {
  std::string line = single_line(shortened(text, kShownLength));
  if (texts_.size() >= kMaxTexts && !texts_.contains(line)) line = "(too many different values)";
  for (;; line += ' ')
    if (const std::optional<Name> added = add_name(line, texts_)) return *added;
}

Context::Parcel ProgramGroup::parcel(Name type, std::string_view body) {
  MessageType& renamed = message_types_.try_emplace(type.id(), message_type<Body>).first->second;
  renamed.name = type;
  return {Payload::make(payloads_, Body{std::string(body)}, renamed), kDefaultWireSize + std::ssize(body)};
}

std::string ProgramGroup::id_of(const ServiceCall& request) {
  Origin origin = request.origin;
  std::string id = fmt::format("{}#{}", origin.client == kNoNode ? "" : node_name(origin.client), origin.operation);
  if (request.idempotency_key != idempotency_key(origin))
    id += fmt::format(":{:x}", static_cast<std::uint64_t>(request.idempotency_key));
  // The program may make the call long after the client has moved on, so stores must not forget or expire it.
  if (origin.answered_to != kRedeliverable) origin.answered_to = 0;
  // A call under this id is made for the latest request that had it.
  identities_.try_emplace(id, Identity{origin, request.idempotency_key}).first->second.origin.trace = origin.trace;
  return id;
}

ProgramGroup::Identity ProgramGroup::identity_of(NodeId caller, const std::string& id) {
  const auto hash = static_cast<std::int64_t>(hash64(id));
  if (const auto known = identities_.find(id); known != identities_.end()) return known->second;
  if (const auto parent = identities_.find(std::string_view(id).substr(0, id.find('/'))); parent != identities_.end())
    return {parent->second.origin, idempotency_key(parent->second.key, hash)};
  const Origin own{caller, kFirstOwnOperation + std::ssize(identities_), kRedeliverable};
  return identities_[id] = {own, idempotency_key(static_cast<std::int64_t>(hash64(spec_.name)), hash)};
}

}  // namespace orrery::program
