// Dates the events that end a request, a call or a wait by when that began, so that each belongs to the period in which
// it began. A sliding window keeps each event's own time.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/core/flat_table.h"
#include "parts/kit/measure_events.h"
#include "parts/metrics/open_requests.h"

namespace orrery {

// The date of an event that ends something of this length.
Instant date_of_ending(const Window& window, const Record& event, Duration length);

// The range of a statistic if it included unfinished work, which takes at least its age, and `failed` endless samples.
// Nothing if they do not raise it.
std::optional<FigureRange> range_of_unfinished(const Histogram& samples, std::string_view statistic,
                                               std::span<const std::int64_t> ages, std::int64_t failed);

// on_event gets each event with its date as its time.
class RequestEventMeasure : public EventMeasure {
 public:
  using EventMeasure::EventMeasure;

  void on_record(const Record& record) final;

 protected:
  // For an event that says how long it has taken.
  virtual std::optional<Duration> length_of(const Record& /*event*/) const { return std::nullopt; }
  // For events that only name their operation, as records::OfOperation does. An ending belongs to the latest beginning
  // of that operation at its node. The measure must read both.
  virtual bool is_beginning(const Record& /*event*/) const { return false; }
  virtual bool is_ending(const Record& /*event*/) const { return false; }

 private:
  // One bit for each of 64 consecutive operations at one node. A success has no event, so none can be forgotten.
  struct Beginnings {
    std::uint64_t inside = 0, outside = 0;  // of the window
  };

  Instant date_of(const Record& event);

  FlatTable<Beginnings> beginnings_;
};

}  // namespace orrery
