#include "core/critical_path.h"

#include <algorithm>
#include <utility>

namespace orrery {

namespace {

void add_own_stretches(const SpanNode& span, Instant from, Instant to, std::vector<PathStretch>& path) {
  for (const Instant border : {span.worked, span.started, from})
    if (from <= border && border < to) path.push_back({&span, border, std::exchange(to, border)});
}

void add_stretches(const SpanNode& span, Instant until, std::vector<PathStretch>& path) {
  std::vector<const SpanNode*> awaited;
  for (const SpanNode* child = span.last_child; child != nullptr; child = child->previous)
    if (child->need != Span::Need::background && child->role != Span::Role::processing && child->began < until)
      awaited.push_back(child);
  // Of children that end together, the one with an outcome has ended the wait. The others were no longer needed.
  std::ranges::stable_sort(awaited, std::greater(), [&](const SpanNode* child) {
    return std::pair(std::min(child->ended, until), child->ended <= until && child->end != Span::End::cancelled);
  });
  for (const SpanNode* child : awaited) {
    if (child->began >= until) continue;
    const Instant resumed = std::min(child->ended, until);
    add_own_stretches(span, resumed, until, path);
    add_stretches(*child, resumed, path);
    until = child->began;
  }
  add_own_stretches(span, span.began, until, path);
}

}  // namespace

std::vector<PathStretch> critical_path(const SpanNode& top) {
  std::vector<PathStretch> path;
  add_stretches(top, top.ended, path);
  return path;
}

}  // namespace orrery
