// The sentences of findings.
#include "run/findings/text.h"

#include <fmt/format.h>
#include <catch2/catch.hpp>

#include "base/text/words.h"
#include "patterns/registry.h"

namespace orrery {
namespace {

RunFinding outage_finding() {
  return {.kind = Harm::failed_requests,
          .source = RunFinding::Source::requests,
          .subject = "user",
          .amount = 1200,
          .episodes = {{Instant::at(Duration::milliseconds(2010)), Instant::at(Duration::milliseconds(4010)), 1200}},
          .basis = RunFinding::Basis::evidence,
          .faults = {"crash"},
          .occasion = "the crash of db",
          .cause = "db crashed at 2 s"};
}

TEST_CASE("a headline claims a cause only on evidence, and says what is special about the failures") {
  RunFinding finding = outage_finding();
  CHECK(headline_text(finding) == "db crashed at 2 s, and 1,200 requests from user failed from 2 s to 4 s.");
  finding.basis = RunFinding::Basis::timing;
  finding.spares_reads = true;
  CHECK_THAT(headline_text(finding),
             Catch::Contains("After db crashed at 2 s, 1,200 writes") && Catch::Contains("but no reads"));
  finding.is_ongoing = true;
  CHECK_THAT(headline_text(finding), Catch::Contains("without recovery"));
}

TEST_CASE("a time is rounded to the nearest, and is kept apart from a duration") {
  CHECK(when_text(Instant::at(Duration::milliseconds(14'502))) == "14.5 s");
  CHECK(when_text(Instant::at(Duration::milliseconds(996))) == "1 s");
  RunFinding finding = outage_finding();
  finding.kind = Harm::overdue_requests;
  finding.longest = Duration::milliseconds(522);
  CHECK_THAT(headline_text(finding), Catch::Matchers::EndsWith("waited up to 522 ms; this ended at 4 s."));
}

TEST_CASE("every harm after every fault has a headline of at most twenty words, without an id") {
  RunFinding finding = outage_finding();
  finding.source = RunFinding::Source::metric;
  finding.is_ongoing = GENERATE(false, true);
  for (const MetricFamily* family : metric_families())
    for (const Metric& metric : family->metrics)
      for (const FaultVerb& verb : general_verbs()) {
        if (metric.harm == Harm::none && metric.finding.empty()) continue;
        finding.evidence = metric.name;
        finding.cause = fmt::format(fmt::runtime(verb.told.past), "2 db nodes") + " at 2 s";
        const std::string headline = headline_text(finding);
        INFO(metric.name << ": " << headline);
        CHECK(!verb.told.past.empty());
        CHECK(words(headline).size() <= 20);
        CHECK_THAT(headline, Catch::Contains(amount_text(finding)) && !Catch::Contains("_"));
      }
}

}  // namespace
}  // namespace orrery
