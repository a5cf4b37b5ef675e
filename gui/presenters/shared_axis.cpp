#include "presenters/shared_axis.h"

namespace orrery::gui {

SharedAxis& SharedAxis::of(RunSession& session) {
  if (auto* known = session.findChild<SharedAxis*>(QString(), Qt::FindDirectChildrenOnly)) return *known;
  return *new SharedAxis(session);
}

SharedAxis::SharedAxis(RunSession& session) : QObject(&session), session_(session) {
  fitRun();
  connect(&session_, &RunSession::moved, this, [this] { set(view::following(span_, session_.time(), session_.end())); });
  connect(&session_, &RunSession::grew, this, [this] {
    if (showsAll_ && !before_) fitRun();
  });
}

void SharedAxis::show(view::TimeSpan span) {
  span = view::clampedTo(span, session_.end());
  showsAll_ = span == view::clampedTo({Instant::start(), session_.end().since_start()}, session_.end());
  isPassageLeft_ = before_.has_value();
  before_.reset();
  set(span);
}

void SharedAxis::set(view::TimeSpan span) {
  if (span == span_) return;
  span_ = span;
  emit changed();
}

void SharedAxis::setFollowsPassages(bool follows) {
  followsPassages_ = follows;
  follow(passage_, false);
}

void SharedAxis::follow(const std::optional<view::TimeSpan>& played, bool glides) {
  passage_ = played;
  const std::optional<view::TimeSpan> passage = followsPassages_ ? played : std::nullopt;
  if (!passage) isPassageLeft_ = false;
  if (isPassageLeft_ || (!passage && !before_)) return;
  if (!before_) before_ = span_;
  const view::TimeSpan to = passage ? view::around(passage->from, passage->to(), session_.end()) : *before_;
  constexpr double kShare = 0.2;
  const view::TimeSpan next = glides ? view::between(span_, to, kShare) : to;
  if (!passage && next == to) before_.reset();
  set(next);
}

void SharedAxis::zoom(double factor, Instant fixed) { show(view::zoomed(span_, factor, fixed, session_.end())); }

void SharedAxis::pan(Duration by) { show(view::panned(span_, by, session_.end())); }

void SharedAxis::fitRun() { show({Instant::start(), session_.end().since_start()}); }

void SharedAxis::fitEvents() {
  const auto& causes = session_.chain().causes;
  if (!causes.empty()) {
    show(view::around(causes.front().event.record.time, causes.back().event.record.time, session_.end()));
    return;
  }
  const Duration side = session_.end().since_start() / 100;
  show(view::around(session_.time() - side, session_.time() + side, session_.end()));
}

}  // namespace orrery::gui
