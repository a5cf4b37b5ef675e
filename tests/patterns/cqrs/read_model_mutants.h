// Read models with one rule broken each, shared with tests/study/planted.
#pragma once

#include "patterns/cqrs/read_model.h"

namespace orrery::test {

template <Projector::Checkpoint kWhen>
class WritesItsPositionApart final : public ReadModel {
 public:
  using ReadModel::ReadModel;

 protected:
  Projector::Rules rules(Context& ctx) const override {
    Projector::Rules rules = ReadModel::rules(ctx);
    rules.checkpoint = kWhen;
    return rules;
  }
};

class ServesAnUnfinishedView final : public ReadModel {
 public:
  using ReadModel::ReadModel;

 protected:
  bool has_caught_up(const Projector& rebuilt, const Projector&) const override { return rebuilt.position() > 0; }
};

class AnswersWhateverItHas final : public ReadModel {
 public:
  using ReadModel::ReadModel;

 protected:
  bool is_recent_enough(const View::Row&, const Operation&) const override { return true; }
};

}  // namespace orrery::test
