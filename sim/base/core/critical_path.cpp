#include "base/core/critical_path.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace orrery {

namespace {

void add_own_stretches(const SpanNode& span, Instant from, Instant to, std::vector<PathStretch>& path) {
  for (const Instant border : {span.worked, span.started, from})
    if (from <= border && border < to) path.push_back({&span, border, std::exchange(to, border)});
}

void add_stretches(const SpanNode& span, Instant until, std::vector<PathStretch>& path);

// Returns when the child began.
Instant add_wait_for(const SpanNode& child, const SpanNode& span, Instant until, std::vector<PathStretch>& path) {
  if (child.need == Span::Need::background || child.role == Span::Role::processing || child.began >= until)
    return until;
  const Instant resumed = std::min(child.ended, until);
  add_own_stretches(span, resumed, until, path);
  add_stretches(child, resumed, path);
  return child.began;
}

// Of children that end together, the one with an outcome has ended the wait. The others were no longer needed.
std::vector<const SpanNode*> children_by_end(const SpanNode& span, Instant until) {
  std::vector<const SpanNode*> children;
  for (const SpanNode* child = span.last_child; child != nullptr; child = child->previous) children.push_back(child);
  std::ranges::sort(children, std::greater(), [&](const SpanNode* child) {
    return std::tuple(std::min(child->ended, until), child->ended <= until && child->end != Span::End::cancelled,
                      child->id);
  });
  return children;
}

void add_stretches(const SpanNode& span, Instant until, std::vector<PathStretch>& path) {
  if (span.last_child != nullptr && span.last_child->previous == nullptr)
    until = add_wait_for(*span.last_child, span, until, path);
  else
    for (const SpanNode* child : children_by_end(span, until)) until = add_wait_for(*child, span, until, path);
  add_own_stretches(span, span.began, until, path);
}

}  // namespace

std::vector<PathStretch> critical_path(const SpanNode& top) {
  constexpr std::size_t kUsualLength = 16;
  std::vector<PathStretch> path;
  path.reserve(kUsualLength);
  add_stretches(top, top.ended, path);
  return path;
}

}  // namespace orrery
