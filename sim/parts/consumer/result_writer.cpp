#include "parts/consumer/result_writer.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "parts/clients/client_events.h"
#include "parts/events/failure_policy.h"
#include "parts/kit/node_kind.h"

namespace orrery {

namespace {
constexpr Name kResultDue{"result-due"}, kReplacementDue{"retry-pause"};
}  // namespace

std::unique_ptr<TopicWriter> start_writer(Context& ctx, const ParameterValues& values, LinkType type,
                                          WriterOwner& owner) {
  const Link& link = spec_of(values).link(type);
  auto writer = as_source(*link.to).make_writer({link.to, std::string(link.topic), values}, owner);
  writer->start(ctx);
  return writer;
}

ResultWriter::ResultWriter(Context& ctx, ParameterValues values, Owner& owner)
    : values_(std::move(values)), owner_(owner) {
  if (values_.has("delivery_timeout")) {
    delivery_timeout_ = values_.duration("delivery_timeout");
    values_.set("delivery_timeout", "24h");
  }
  writer_ = start_writer(ctx, values_, LinkType::publishes, *this);
}

void ResultWriter::publish(Context& ctx, const StoredEvent& message, std::uint64_t ticket) {
  open_.push_back({message, ticket});
  if (writer_) send(ctx, open_.size() - 1);
}

void ResultWriter::send(Context& ctx, std::size_t at) {
  open_[at].expires = limit_after(ctx.clock(), delivery_timeout_);
  writer_->publish(ctx, open_[at].message, first_ + at);
}

void ResultWriter::on_written(Context& ctx, std::uint64_t number, Outcome outcome) {
  if (outcome != Outcome::ok) {
    has_failed_ = true;
    return;
  }
  Entry& entry = open_[number - first_];
  entry.is_written = true;
  if (!std::exchange(entry.is_reported, true)) owner_.on_result_written(ctx, entry.ticket);
}

bool ResultWriter::on_timer(Context& ctx, TimerId timer) {
  if (timer == delivery_due_)
    give_up_if_late(ctx);
  else if (timer == replacement_due_)
    republish(ctx);
  else
    return writer_ && writer_->on_timer(ctx, timer);
  return true;
}

void ResultWriter::on_reset(Context& ctx, NodeId peer) {
  if (writer_) writer_->on_reset(ctx, peer);
}

// The timer is not moved when a result is written, so it may be early.
void ResultWriter::give_up_if_late(Context& ctx) {
  delivery_due_ = {};
  if (!writer_ || open_.empty() || open_.front().expires > ctx.clock()) return;
  has_failed_ = true;
  for (const Entry& entry : open_)
    if (!entry.is_written)
      ctx.record(client::kGaveUp, {.operation = entry.message.origin.operation, .attempts = 1, .is_in_doubt = true});
}

// A later result of the same key that was written meanwhile is published again, so that the topic ends with it.
void ResultWriter::republish(Context& ctx) {
  writer_ = start_writer(ctx, values_, LinkType::publishes, *this);
  std::set<std::int64_t> unwritten;
  for (std::size_t at = 0; at < open_.size(); ++at) {
    Entry& entry = open_[at];
    if (!entry.is_written) unwritten.insert(entry.message.key);
    entry.is_written = !unwritten.contains(entry.message.key);
    if (!entry.is_written) send(ctx, at);
  }
}

void ResultWriter::settle(Context& ctx) {
  if (std::exchange(has_failed_, false)) {
    writer_.reset();
    replacement_due_ = ctx.set_timer(kReplacementDue, FailurePolicy::kBackoffMin);
  }
  for (; !open_.empty() && open_.front().is_written; open_.pop_front()) ++first_;
  if (writer_ && !open_.empty() && delivery_due_ == TimerId{} && delivery_timeout_ != Duration::max())
    delivery_due_ = ctx.set_timer(kResultDue, std::max(Duration(), open_.front().expires - ctx.clock()));
}

}  // namespace orrery
