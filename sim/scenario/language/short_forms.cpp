#include "scenario/language/short_forms.h"

namespace orrery {
namespace {

constexpr ShortForm kSelectors[] = {
    {"server-2", "that instance", ""},
    {"server", "all nodes of the group", "the aggregate: a sum, or a state that all nodes have"},
    {"any server", "one random node among those that the fault would affect",
     "at least one node records the event or has the state"},
    {"each server", "all nodes of the group", "every node individually"},
    {"2 server", "two random nodes", "not allowed"},
    {"leader of server", "all nodes that have the role when the fault starts",
     "the nodes that have the role at the time checked"},
    {"any follower of server", "one random node with the role", "at least one node with the role"},
    {"most term of server", "the node with the highest value of the field; the first in a tie", "not allowed"},
    {"least term of follower of server", "the node with the lowest value of the field among those with the role",
     "not allowed"},
    {"server in eu-west", "all nodes in that region or zone, or on that host", "the aggregate of those nodes"},
    {"any server in eu-west", "one random node in that region", "at least one node in that region"},
    {"zone eu-west", "all nodes there that support the fault; `region` means the same",
     "the aggregate of all nodes there"},
    {"outside eu-west", "the same for all other zones", "the aggregate of all other nodes"},
    {"server-1 and server-4", "both", "the aggregate of both; repeat a quantifier such as `each` before every part"},
    {"leader of server and client in eu-west", "the union of the parts", "the same"},
};

constexpr ShortForm kLinks[] = {
    {"client -> server", "messages from clients to servers, one way", ""},
    {"server-1 <-> server-2", "messages between the two nodes, in both directions", ""},
    {"leader of server <-> follower of server", "each side is a selector, resolved when the fault starts", ""},
    {"server in eu-west <-> server in us-east", "between two regions", ""},
    {"zone eu-west -> zone us-east", "from one whole zone to another; all this traffic shares a bandwidth limit", ""},
    {"zone eu-west", "the zone's uplink: short for `zone eu-west <-> outside eu-west`", ""},
    {"server-1 and server-2 <-> others of server",
     "`others` selects the nodes of the group that are not on the opposite side", ""},
    {"leader of server -> others of server", "messages from the leader to the other servers, one way", ""},
};

constexpr ShortForm kInstants[] = {
    {"2s", "2 s after the start of the run", ""},
    {"leader-dies", "the start of the fault with this id; not allowed for a fault with `every`", ""},
    {"leader-dies.end", "the end of that fault, which must have `for` or `during`", ""},
    {"leader-dies + 500ms", "500 ms after the fault starts", ""},
    {"leader-dies.end - 1s", "1 s before the fault ends; the minus sign needs a space on each side", ""},
};

constexpr ShortForm kWindows[] = {
    {"12s..30s", "from 12 s (inclusive) to 30 s (exclusive)", ""},
    {"leader-dies..leader-dies.end", "while the fault is active", ""},
    {"leader-dies.end..leader-dies.end + 5s", "the five seconds after the fault ends", ""},
};

constexpr ShortForm kFaults[] = {
    {"{ id: leader-dies, at: 2s, crash: leader of server, for: 3s }", "starts at 2 s and is reverted at 5 s", ""},
    {"{ at: 1s..2s, pause: any server, for: 200ms }", "starts at a random time in the window", ""},
    {"{ every: 3s, crash: any server, for: 1s, optional: true }",
     "starts at 3 s, 6 s ...; with `optional` it is not an error if no node matches", ""},
    {"{ during: 4s..6s, partition: server in eu-west <-> others of server }",
     "active during the window; without `for` or `during` a fault lasts to the end of the run", ""},
    {"{ at: leader-dies.end + 500ms, loss: server -> server, probability: 20%, for: 1s }",
     "starts after another fault; options of the fault type go in the same map (orrery describe loss)", ""},
};

constexpr ShortForm kExpectations[] = {
    {"p99 message_delay <= 200ms",
     "a measure in words, with <=, >= or ==; `at most`, `at least` and `is` mean the same", ""},
    {"elections of server during 2s..10s between 1 and 3", "two bounds; each bound includes its own value", ""},
    {"invariants hold", "short for { invariants: all }; one invariant is `NAME holds` or `NAME is violated`", ""},
    {"{ invariants: all }", "no invariant is violated, except those that another expectation marks as violated", ""},
    {"{ invariants: linearizability, is: violated }",
     "this invariant is violated at least once, because the scenario demonstrates the anomaly", ""},
    {"{ metric: leaderless_time, of: server, during: 2s..10s, at_most: 700ms }",
     "the group's metric is within bounds (at_least, at_most, is); `of` cannot have a pick or a role", ""},
    {"{ metric: message_delay, stat: p99, at_most: 200ms }", "the 99th percentile of the samples is within bounds", ""},
    {"{ event: became_leader, of: any server, after: leader-dies, within: 1s }",
     "at least one server records the event within 1 s of the fault", ""},
    {"{ event: became_leader, of: server, during: 2s..9s, at_most: 3 }",
     "the servers record the event at most three times in total", ""},
    {"{ state: role, of: any server in eu-west, during: 8s..9s, is: leader }",
     "at every moment of the window, at least one node has the value", ""},
    {"{ state: term, of: each server, during: 8s..9s, at_least: 1 }",
     "at every moment of the window, every node satisfies the bound", ""},
};

constexpr ShortForm kSentences[] = {
    {"The servers were without a leader for {leaderless_time of server during 2s..10s}.", "the metric in that window",
     ""},
    {"Half of all elections took {p50 election_time of server}.", "a statistic of the samples from the whole run", ""},
    {"While the leader was down there were {elections of server during leader-dies} elections.",
     "while the fault is active", ""},
    {"Elections took {slow: max election_time of server} with long timeouts, {fast: max election_time of server} with "
     "short ones.",
     "values from two variants; a sentence that names no variant is printed for each variant", ""},
};

constexpr ShortForm kDurations[] = {
    {"150ms", "150 milliseconds", ""},
    {"0.5us", "500 nanoseconds; a duration is rounded to whole nanoseconds", ""},
    {"2min", "two minutes; 'm' is not a unit", ""},
};

constexpr ShortForm kRates[] = {
    {"5/s", "five per second, for each instance", ""},
    {"90/min", "1.5 per second", ""},
};

constexpr ShortForm kSizes[] = {
    {"16KiB", "16 * 1024 bytes", ""},
    {"4MB", "four million bytes", ""},
};

constexpr ShortForm kBandwidths[] = {
    {"10Gbit/s", "10^10 bits per second; 10Gbps and 10Gb/s are the same", ""},
    {"500MB/s", "500 million bytes per second", ""},
};

constexpr ShortForm kPercents[] = {
    {"99.9%", "999 in 1000; valid values are 0% to 100%", ""},
};

constexpr ShortForm kDistributions[] = {
    {"5ms", "a constant", ""},
    {"uniform 2ms..3ms", "all values in the range are equally likely", ""},
    {"exponential mean=5ms", "the time between independent (Poisson) arrivals", ""},
    {"normal mean=5ms deviation=1ms", "a normal distribution; negative samples become 0", ""},
    {"lognormal median=5ms sigma=0.3", "a right-skewed distribution; sigma is the standard deviation of the logarithm",
     ""},
    {"lognormal median=40ms p99=120ms",
     "the same shape from two measured percentiles: the median (or p50) and any higher one, such as p95 or p99.9", ""},
    {"pareto scale=2ms shape=3", "never below the scale, and P(X > x) = (scale / x)^shape: a heavy tail", ""},
    {"weibull scale=5ms shape=0.7",
     "P(X > x) = exp(-(x / scale)^shape): a shape below 1 has a longer tail than exponential; mean= can replace scale=",
     ""},
    {"gamma mean=5ms shape=4",
     "the standard deviation is mean / sqrt(shape), and a whole shape gives an Erlang distribution; scale= can replace "
     "mean=",
     ""},
    {"percentiles min=1ms p50=2ms p90=5ms p99=20ms max=31ms",
     "two or more measured percentiles, such as p99.9, with linear interpolation between them; min and max default to "
     "the lowest and the highest value",
     ""},
    {"empirical file=delays.csv",
     "a random value from a table of durations, an access log, or the results of JMeter, k6, Locust, wrk2 or "
     "HdrHistogram, relative to the scenario file; column=NAME chooses a column, and unit=ms the unit of plain numbers",
     ""},
    {"{ mixture: [ { weight: 90%, of: 1ms }, { weight: 10%, of: exponential mean=20ms } ] }",
     "a sample from one component, chosen by weight; the weights must add up to 100%", ""},
};

constexpr Grammar kGrammars[] = {
    {"selector", "Expression that selects nodes",
     "INSTANCE, [PICK] [ROLE of] GROUP [in ZONE], zone ZONE or outside ZONE; combine several with `and` or, except in "
     "a link, as a list [a, b]",
     kSelectors},
    {"link", "Network path between two sets of nodes", "SELECTOR -> SELECTOR one way, SELECTOR <-> SELECTOR both ways",
     kLinks},
    {"instant", "Point in simulated time", "DURATION, ID or ID.end, with + or - DURATION", kInstants},
    {"window", "Time interval that includes its start and excludes its end", "INSTANT..INSTANT", kWindows},
    {"fault", "Scheduled failure or admin command",
     "{ WHEN, TYPE: SELECTOR or LINK, options }; WHEN is one of at, every, during", kFaults},
    {"expectation", "Condition that must hold for the run to pass",
     "[STAT] METRIC [of SELECTOR] [during WINDOW] <= BOUND, or { WHAT, of: SELECTOR, WHEN, BOUND }", kExpectations},
    {"sentence", "Result sentence with placeholders for measured values",
     "text with {[VARIANT:] [STAT] METRIC [of SELECTOR] [during WINDOW]}; before the word `of`, 100% is printed as "
     "`all` and 0% as `none`",
     kSentences},
    {"duration", "Length of time", "NUMBER and a unit: ns, us, ms, s, min or h; a duration range is X..X", kDurations},
    {"rate", "Number of occurrences per unit of time", "NUMBER and /s, /min or /h", kRates},
    {"size", "Amount of data", "NUMBER and B, kB, MB, GB (powers of 1000), KiB, MiB or GiB (powers of 1024)", kSizes},
    {"bandwidth", "Amount of data per second",
     "a size with /s, such as MB/s or MiB/s; or NUMBER and kbit/s, Mbit/s or Gbit/s", kBandwidths},
    {"percent", "Fraction or probability", "NUMBER%", kPercents},
    {"distribution", "Random duration or message size, sampled each time it is used",
     "X, uniform X..X, or NAME key=value ...; NAME is one of exponential, normal, lognormal, pareto, weibull, gamma, "
     "percentiles, empirical. A size distribution has sizes in place of durations, as in `uniform 1kB..9kB`; each "
     "sample is limited to 1B..1GiB",
     kDistributions},
};

}  // namespace

std::span<const Grammar> grammars() { return kGrammars; }

const Grammar* find_grammar(std::string_view name) {
  for (const Grammar& grammar : kGrammars)
    if (grammar.name == name) return &grammar;
  return nullptr;
}

}  // namespace orrery
