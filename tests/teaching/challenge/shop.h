// A challenge with every kind of part and setting.
#pragma once

#include <catch2/catch.hpp>

#include "base/text/replace.h"
#include "teaching/challenge/edits.h"
#include "teaching/challenge/solutions.h"

namespace orrery::challenge::shop {

inline constexpr const char* kText = R"(orrery-challenge: 1
title: Shop
brief: Keep selling.
start:
  run_for: 2s
  system:
    buyers: { kind: client, arrivals: poisson rate=20/s, mix: { get: 100% }, calls: { web: { timeout: 3s } } }
    web: { kind: service, workers: 8, calls: { stock: { timeout: 2s }, ads: { timeout: 2s } } }
    stock: { kind: service, data: key-value, workers: 2, service_time: 5ms }
    ads: { kind: service, workers: 4, service_time: 7ms }
fixed: [ads]
budget: 20
best_price: 2
parts:
  - { id: timeout, price: 0 }
  - { id: circuit-breaker, price: 2 }
  - { id: fallback, price: 1, at: [web -> ads] }
  - { id: cache, price: 5, at: [stock] }
  - { id: more-instances, price: 3 }
  - { id: more-workers, price: 1 }
  - { id: faster, name: Faster machine, price: 7, at: [stock], set: { system.stock.service_time: 2ms } }
settings:
  - { path: system.stock.workers, label: Workers, range: 1..4, price: 2 }
  - { path: system.stock-cache.ttl, label: Lifetime, values: [1s, 30s] }
goals: [{ label: Sales, metric: success_rate, of: buyers, at_least: 99% }]
stages:
  - id: crash
    title: A crash
    points: 100
    seeds: 4..5
    set: { system.buyers.arrivals: poisson rate=50/s }
    faults:
      - { at: 1s, crash: web }
      - { if_group: stock-cache, at: 1s, crash: stock-cache }
)";

inline const Challenge& rules() {
  static const Challenge read = read_challenge_text(kText, "shop.yaml").value();
  return read;
}

inline Design after(std::initializer_list<std::string_view> steps) {
  Design design = design_of(rules(), rules().start);
  for (const std::string_view step : steps) {
    const EditedText text = with_step(rules(), design, step);
    if (!text) FAIL(text.error());
    design = design_of(rules(), *text);
  }
  return design;
}

inline Design edited(const Design& design, const std::string& from, const std::string& to) {
  REQUIRE_THAT(design.text, Catch::Contains(from));
  return design_of(rules(), replaced_all(design.text, from, to));
}

}  // namespace orrery::challenge::shop
