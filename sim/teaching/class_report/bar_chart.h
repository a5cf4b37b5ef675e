// Horizontal stacked bars of counts, as SVG in the style of a batch's charts.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "view/picture.h"

namespace orrery::class_report {

// Colour-blind readers can tell these apart.
inline constexpr picture::Colour kGoodColor{picture::Ink::term, 5}, kBadColor{picture::Ink::refusing},
    kRefusedColor{picture::Ink::slow}, kNeutralColor{picture::Ink::quiet};

struct BarSeries {
  std::string name;
  picture::Colour color;
};

struct Bar {
  std::string label;
  std::vector<std::size_t> counts;  // by series
  std::string note = {};            // a few characters after the bar
};

struct BarChart {
  std::string title;
  std::vector<BarSeries> series;  // the legend has those that occur
  std::size_t count_max = 0;      // of a bar of full length; 0: that of the longest
  std::vector<Bar> bars = {};
};

// Empty without bars. If a label is too long to stand beside its bar, all labels stand above their bars.
std::string svg_of(const BarChart& chart);

}  // namespace orrery::class_report
