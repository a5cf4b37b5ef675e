#include "parts/consumer/dead_letter_writer.h"

#include "parts/consumer/result_writer.h"
#include "parts/data/journal.h"

namespace orrery {

std::unique_ptr<DeadLetterWriter> DeadLetterWriter::start(Context& ctx, const ParameterValues& values,
                                                          ConsumerLoop& loop) {
  if (spec_of(values).linked(LinkType::dead_letters) == nullptr) return nullptr;
  return std::make_unique<DeadLetterWriter>(ctx, values, loop);
}

DeadLetterWriter::DeadLetterWriter(Context& ctx, const ParameterValues& values, ConsumerLoop& loop)
    : values_(values), loop_(loop), writer_(start_writer(ctx, values, LinkType::dead_letters, *this)) {}

// After a failed write, nobody knows whether the topic has the message.
void DeadLetterWriter::on_written(Context& ctx, std::uint64_t ticket, Outcome outcome) {
  const auto slot = static_cast<ConsumerLoop::Slot>(ticket);
  if (outcome != Outcome::ok) return loop_.retry(ctx, slot, loop_.rules().failure.backoff.low);
  note_published(ctx, values_, LinkType::dead_letters, loop_.taken(slot).event);
  loop_.finish(ctx, slot, WorkQueue::Verdict::dead_letter);
}

}  // namespace orrery
