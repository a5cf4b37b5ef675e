// Chooses the relatives of the user's fault, and lets a remedy meet them.
#pragma once

#include <optional>
#include <vector>

#include "study/explain/holding.h"
#include "study/explain/inquiry.h"
#include "study/explain/trial_runs.h"

namespace orrery::explain {

// The hardest relatives have these factors. The map of limits ends at them too.
inline constexpr double kLongerFault = 4, kHigherLoad = 4.0 / 3;

class Family {
 public:
  Family(const std::vector<Inquiry>& inquiries, Reruns& reruns);

  // The whole trial of the user's fault, and one harder relative. They refute most remedies that only suit this fault.
  // `lead` is the position of the inquiry whose harm the remedy is meant for. Empty if the runs are used up.
  std::vector<Meeting> meet_first(const Overrides& design, std::size_t lead);
  // Adds all others. A relative that cannot run, such as one whose fault finds no leader, is left out.
  void meet_rest(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings);

 private:
  struct Member {
    Meeting::Kind kind;
    trials::Relative relative;
  };

  std::vector<Member> harder_members() const;
  Member chance_member(std::uint64_t number) const;
  std::optional<Duration> recovery_for(const Member& member, std::size_t lead) const;
  void meet(const Overrides& design, std::size_t lead, const std::vector<Member>& members,
            std::vector<Meeting>& meetings);
  void meet_by_chance(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings);
  void meet_aimed(const Overrides& design, std::size_t lead, std::vector<Meeting>& meetings);
  Meeting meeting_of(const Member& member, const Trial& first, const Trial& before, const Trial& after,
                     std::size_t lead) const;
  Effect whole_effect(const Trial& trial) const;

  const std::vector<Inquiry>& inquiries_;
  Reruns& reruns_;
  const trials::Script script_;
  const std::optional<Duration> recovery_;  // in the user's run
};

}  // namespace orrery::explain
