// The allowed changes of a system, each with the values and the names that the goal has for it.
#pragma once

#include <map>

#include "teaching/challenge/freedom.h"
#include "teaching/challenge/goal.h"
#include "teaching/challenge/offers.h"

namespace orrery::challenge {

// Its tree may be invalid.
struct Step {
  // Groups and their sizes decide which policies fit. No part may be charged for what an open setting gives for free.
  enum class Turn : std::uint8_t { free_setting, structure, policy };

  YamlNode tree, normal;
  std::shared_ptr<const Goal> goal;  // with the names of the groups that it adds
  Placed placed;                     // without a part for an open setting
  Turn turn = Turn::structure;
  std::int64_t retuning = 0;   // the distance from the values that the part suggests
  std::int64_t remaining = 0;  // the distance from the goal
};

class StepMaker {
 public:
  using Refusals = std::map<std::string, std::string>;  // by path: why a setting cannot have the goal's value

  StepMaker(const Challenge& challenge, const System& system, const YamlNode& normal, const std::vector<Placed>& placed,
            std::shared_ptr<const Goal> goal, Refusals& refusals)
      : challenge_(challenge),
        system_(system),
        normal_(normal),
        placed_(placed),
        goal_(std::move(goal)),
        refusals_(refusals) {}

  // `chooses_names`: a group that the part adds can stand for one with another name.
  void add_part(const Part& part, const Choice& offer, bool chooses_names);
  void add_capacity(const Part& part, Choice offer);
  void add_setting(const OpenSetting& open);
  std::vector<Step> steps() && { return std::move(steps_); }

 private:
  bool touches_difference(const Choice& offer) const;
  bool is_asked_for(const Choice& offer, const std::vector<std::string>& tunable) const;
  void choose_value(Step& step, const FreeValue& free);
  void apply_open_settings(Step& step, const Step& suggested) const;

  const Challenge& challenge_;
  const System& system_;
  const YamlNode& normal_;
  const std::vector<Placed>& placed_;  // the parts of the system
  std::shared_ptr<const Goal> goal_;
  Refusals& refusals_;
  std::vector<Step> steps_;
};

}  // namespace orrery::challenge
