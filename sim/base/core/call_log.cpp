#include "base/core/call_log.h"

#include <algorithm>
#include <utility>

#include "base/core/check.h"

namespace orrery {

namespace {

constexpr std::string_view kSpanRoles[] = {"request", "attempt", "serving", "processing", "wait"};
constexpr std::string_view kSpanEnds[] = {"unfinished", "ok",      "conflict", "redirected", "cancelled", "failed",
                                          "rejected",   "expired", "timeout",  "reset",      "crashed",   "blocked"};
constexpr std::string_view kSpanNeeds[] = {"required", "optional", "background"};
constexpr std::string_view kSpanForms[] = {"plain", "hedge", "redirect", "protocol"};
static_assert(std::size(kSpanRoles) == static_cast<std::size_t>(Span::Role::wait) + 1);
static_assert(std::size(kSpanEnds) == static_cast<std::size_t>(Span::End::blocked) + 1);
static_assert(std::size(kSpanNeeds) == static_cast<std::size_t>(Span::Need::background) + 1);
static_assert(std::size(kSpanForms) == static_cast<std::size_t>(Span::Form::protocol) + 1);

}  // namespace

std::span<const std::string_view> span_role_texts() { return kSpanRoles; }
std::span<const std::string_view> span_end_texts() { return kSpanEnds; }
std::span<const std::string_view> span_need_texts() { return kSpanNeeds; }
std::span<const std::string_view> span_form_texts() { return kSpanForms; }

[[gnu::always_inline]] inline CallLog::Entry& CallLog::add(const Beginning& beginning, NameId name,
                                                           TraceContext parent) {
  Entry* above = beginning.role == Span::Role::processing ? nullptr : entry_of(parent);
  // When a tree is released depends on the batches, so no span may join one that has ended.
  if (above != nullptr && above->root->open == 0) above = nullptr;
  const std::uint32_t slot = entries_.acquire();
  ORRERY_CHECK(slot >> kSlotBits == 0, "a slot that fits into a handle");
  const SpanId id{++count_};
  const bool is_of_call = beginning.role == Span::Role::attempt || beginning.role == Span::Role::wait;
  Entry& entry = entries_[slot];
  static_cast<Span&>(entry) = {.role = beginning.role,
                               .node = beginning.node,
                               .peer = beginning.peer,
                               .name = name,
                               .attempt = beginning.attempt,
                               .call = is_of_call && beginning.call == kNoSpan ? id : beginning.call,
                               .need = beginning.need,
                               .form = beginning.form,
                               .topic = beginning.topic,
                               .id = id,
                               .parent = id_of(parent),
                               .request = parent.request,
                               .began_by = handler_,
                               .began = now()};
  entry.detail = 0;
  entry.above = above;
  entry.last_child = nullptr;
  entry.previous = above != nullptr ? std::exchange(above->last_child, &entry) : nullptr;
  entry.root = above != nullptr ? above->root : &entry;
  entry.slot = slot;
  entry.is_open = true;
  // A free entry has no tree, so both of its counts are 0.
  ++entry.root->open;
  ++entry.root->unreleased;
  return entry;
}

TraceContext CallLog::begin(const Beginning& beginning, TraceContext parent) {
  return context_of(add(beginning, intern(beginning.name), parent));
}

[[gnu::always_inline]] inline void CallLog::close(Entry& entry, Span::End end, RecordId by) {
  entry.is_open = false;
  entry.end = end;
  entry.ended = now();
  entry.ended_by = by;
  --entry.root->open;
  ended_.push_back(&entry);
}

void CallLog::end(TraceContext span, Span::End end, Name reason) {
  Entry* const entry = open_entry(span);
  ORRERY_CHECK(entry != nullptr, "a span to end at most once");
  if (reason != Name()) entry->reason = intern(reason);
  close(*entry, end, handler_);
}

void CallLog::end_attempts(TraceContext parent, NodeId peer, Span::End end, Name reason) {
  const Entry* const above = entry_of(parent);
  for (const SpanNode* one = above != nullptr ? above->last_child : nullptr; one != nullptr; one = one->previous)
    if (const auto& child = static_cast<const Entry&>(*one);
        child.is_open && (child.role == Span::Role::attempt || child.form == Span::Form::protocol) &&
        (peer == kNoNode || child.peer == peer))
      this->end(context_of(child), end, reason);
}

void CallLog::blame(TraceContext span, Name reason, std::int64_t detail) {
  Entry* const entry = open_entry(span);
  if (entry == nullptr) return;
  entry->reason = intern(reason);
  entry->detail = detail;
}

void CallLog::enqueue(TraceContext span, std::int64_t waiting) {
  if (Entry* const entry = open_entry(span)) entry->queued = static_cast<std::int32_t>(waiting);
}

void CallLog::start_work(TraceContext span) {
  if (Entry* const entry = open_entry(span)) entry->started = std::min(entry->started, now());
}

void CallLog::end_work(TraceContext span) {
  if (Entry* const entry = open_entry(span)) entry->worked = std::min(entry->worked, now());
}

void CallLog::begin_request(const Record& invoked) {
  Entry& entry = add({.role = Span::Role::request, .node = invoked.node}, invoked.name,
                     {0, invoked.as<records::Invoked>().operation});
  entry.began_by = invoked.id;
  requests_.set(static_cast<std::uint64_t>(invoked.as<records::Invoked>().operation), context_of(entry));
}

// The operation of a step has no span: its attempts stand for it.
void CallLog::end_request(const Record& ended) {
  if (const auto request = requests_.take(static_cast<std::uint64_t>(ended.as<records::Completed>().operation)))
    close(*open_entry(*request), ended.kind == RecordKind::ok ? Span::End::ok : Span::End::failed, ended.id);
}

TraceContext CallLog::request(std::int64_t operation) const {
  const TraceContext* const open = requests_.find(static_cast<std::uint64_t>(operation));
  return open != nullptr ? *open : TraceContext{0, operation};
}

void CallLog::on_crash(const Record& crashed) { close_all(crashed.node, Span::End::crashed, crashed.id); }

void CallLog::finish(RecordId last) {
  close_all(kNoNode, Span::End::unfinished, last);
  is_finished_ = true;
}

void CallLog::close_all(NodeId node, Span::End end, RecordId by) {
  std::vector<std::pair<SpanId, std::uint32_t>> open;
  entries_.for_each_acquired([&](const Entry& entry) {
    if (entry.is_open && (node == kNoNode || entry.node == node)) open.emplace_back(entry.id, entry.slot);
  });
  std::ranges::sort(open);
  for (const auto& [id, slot] : open) {
    Entry& entry = entries_[slot];
    if (entry.role == Span::Role::request) requests_.take(static_cast<std::uint64_t>(entry.request));
    entry.reason = kNoName;
    close(entry, end, by);
  }
}

std::span<const SpanNode* const> CallLog::ended() const {
  std::size_t count = ended_.size();
  while (!is_finished_ && count > 0 && ended_[count - 1]->ended == now()) --count;
  return std::span(ended_).first(count);
}

void CallLog::release(std::size_t count) {
  for (const SpanNode* span : std::span(ended_).first(count))
    if (Entry& root = *static_cast<const Entry*>(span)->root; --root.unreleased == 0) release_tree(root);
  ended_.erase(ended_.begin(), ended_.begin() + static_cast<std::ptrdiff_t>(count));
}

void CallLog::release_tree(const SpanNode& top) {
  for (const SpanNode* child = top.last_child; child != nullptr; child = child->previous) release_tree(*child);
  const std::uint32_t slot = static_cast<const Entry&>(top).slot;
  entries_[slot].id = kNoSpan;
  entries_.release(slot);
}

}  // namespace orrery
