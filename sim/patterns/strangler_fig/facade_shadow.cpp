// The shadow copies of a facade: which requests it copies, and how it compares the responses.
#include <bit>
#include <utility>

#include "patterns/strangler_fig/facade.h"
#include "patterns/strangler_fig/strangler_events.h"

namespace orrery::strangler {

bool Facade::wants_copy(Context& ctx, const Request& request) {
  const ServiceCall& call = request.call;
  if (map_[request.route].step.stage != Stage::shadow || !may_copy(call.operation)) return false;
  ++seen_[request.route].by_size[std::bit_width(static_cast<std::uint64_t>(call.size))].served;
  if (!ctx.random(kSampleDraws).chance(sample_)) return false;
  if (copied_size_max_ && call.size > *copied_size_max_) {
    tell(ctx, kTooLargeToCopy, request, call.size);
    return false;
  }
  if (copies_ >= copies_max_) {
    tell(ctx, kShadowSkipped, request, copies_);
    return false;
  }
  return true;
}

void Facade::copy(Context& ctx, std::uint32_t slot) {
  Request& request = requests_[slot];
  ++copies_;
  request.awaited = static_cast<std::uint8_t>(request.awaited + (request.has_control ? 2 : 1));
  if (copy_way() == CopyWay::next_on_connection) ++busy_[connection_of(request)].copies;
  begin(ctx, slot, kCopy, stretched_draw(ctx, translation_time_));
  if (request.has_control) begin(ctx, slot, kControl, Duration());
}

void Facade::end_copy(Context& ctx, const Request& request) {
  --copies_;
  if (!request.is_outdated) compare(ctx, request);
  const auto busy = busy_.find(connection_of(request));
  if (busy == busy_.end() || --busy->second.copies > 0) return;
  const auto waiting = std::move(busy->second.waiting);
  busy_.erase(busy);
  for (const auto& [next, since] : waiting) {
    tell(ctx, kDelayedByShadow, requests_[next], ctx.clock() - since);
    take(ctx, next);
  }
}

// NOLINTBEGIN(bugprone-unchecked-optional-access): all calls of the request have ended.
void Facade::compare(Context& ctx, const Request& request) {
  RouteFigures& seen = seen_[request.route];
  const CallEnd& answered = *request.ends[kMain];
  const auto differ = [&](const CallEnd& other) {
    if (answered.is_ok != other.is_ok || (answered.is_ok && answered.result.value != other.result.value)) return true;
    return ctx.random(kNoiseDraws).chance(noise_);
  };
  // An error is an answer, silence is none.
  const auto is_silent = [](const CallEnd& end) { return !end.is_ok && !kErrorResponses.has(end.failure); };
  if (is_silent(answered) || is_silent(*request.ends[kCopy])) return;
  const bool is_different = differ(*request.ends[kCopy]);
  seen.raw.add(is_different);
  ++seen.by_size[std::bit_width(static_cast<std::uint64_t>(request.call.size))].compared;
  tell(ctx, kCompared, request, is_different);
  if (!request.has_control || is_silent(*request.ends[kControl])) return;
  const bool is_noisy = differ(*request.ends[kControl]);
  seen.noise.add(is_noisy);
  tell(ctx, kNoiseCompared, request, is_noisy);
}
// NOLINTEND(bugprone-unchecked-optional-access)

}  // namespace orrery::strangler
