#include "scenario/language/language.h"

#include "parts/clients/keys.h"

namespace orrery::language {
namespace {

using enum ParameterType;

constexpr Key kStream[] = {
    value("retransmit_after", duration, "200ms", "1us..1h",
          "Initial retransmission timeout; doubles after each consecutive loss (RFC 6298, with Linux's minimum)"),
    value("retransmit_limit", duration, "120s", "1us..1h",
          "Maximum retransmission timeout; a stream can stay silent this long after a long partition heals"),
    value("reset_after", duration, "15min", "1ms..24h",
          "Time without a successful delivery after which a stream is reset (Linux: tcp_retries2)"),
    value("parallel_connections", integer, "1", "1..1000000",
          "Number of congestion windows that concurrent messages from one node to another can use on their shared "
          "connection; raise it for a client that stands for many users. A pool's connections each have their own"),
    value("tcp_friendliness", boolean, "true", "",
          "After a loss, the congestion window grows at least as fast as Reno's, as in Linux; false gives only "
          "CUBIC's curve, as in ns-3 3.37"),
    value("slow_start_after_idle", boolean, "true", "",
          "The congestion window of an idle connection halves for each retransmission timeout, down to 10 segments "
          "(Linux: tcp_slow_start_after_idle)"),
};

constexpr Key kCondition[] = {
    required_shaped("link", Shape::link,
                    "Affected link, between groups or instances, optionally restricted to a region or zone"),
    value("loss", percent, "", "",
          "Probability that a segment of 1460 bytes is lost. A datagram is lost with any of its segments; a stream "
          "sends them again"),
    value("duplicate", percent, "", "", "Probability that a datagram is delivered twice"),
    value("reorder", percent, "", "", "Probability that a datagram is delayed, so that later ones can overtake it"),
    value("reorder_by", distribution, "uniform 1ms..10ms", "0ns..", "Extra delay of a reordered datagram"),
    value("delay", distribution, "", "0ns..", "Extra latency added to every message"),
    value("bandwidth", bandwidth, "", "1B/s..",
          "Bandwidth limit in each direction: for each pair of nodes, or for all together if the link names a whole "
          "zone. Messages of every size queue for it"),
    value("cut", boolean, "false", "", "Block all messages on the link"),
};

constexpr std::string_view kUplinkLatency =
    "One-way latency between a host and its switch; a message between hosts crosses two such uplinks";
constexpr std::string_view kUplinkBandwidth = "Bandwidth of a host's uplink in each direction";
constexpr std::string_view kSpeed = "Processor speed of a host, in Gflop/s";
constexpr std::string_view kDisk = "Read and write bandwidth of a host's disk";

constexpr Key kZone[] = {
    value("hosts", integer, "", "0..100000",
          "Number of hosts, named ZONE-1, ZONE-2 ...; by default one for each node placed in the zone"),
    value("latency", duration, "", "0ns..1h", kUplinkLatency),
    value("bandwidth", bandwidth, "", "1B/s..", kUplinkBandwidth),
    value("speed", number, "", "0.000001..1000000", kSpeed),
    value("disk", bandwidth, "", "1B/s..", kDisk),
};

constexpr Key kHost[] = {
    value("zone", name, "", "", "Zone of the host; optional if there is only one zone"),
    value("latency", duration, "", "0ns..1h", kUplinkLatency),
    value("bandwidth", bandwidth, "", "1B/s..", kUplinkBandwidth),
    value("speed", number, "", "0.000001..1000000", kSpeed),
    value("disk", bandwidth, "", "1B/s..", kDisk),
};

constexpr Key kZoneLink[] = {
    required_shaped("between", Shape::zone_pair, "The two zones that the link connects"),
    required_value("latency", duration, "0ns..1h", "One-way latency of the link"),
    required_value("bandwidth", bandwidth, "1B/s..", "Bandwidth in each direction, shared by all traffic on the link"),
};

constexpr Key kNetwork[] = {
    value("preset", choice, "", "lan|wan",
          "Built-in topology. lan: all hosts on one switch; wan: distant cloud regions"),
    shaped("regions", Shape::words, "Regions of the wan preset; by default us-east, us-west and eu-west"),
    value("platform", text, "", "", "SimGrid platform file (XML), relative to the scenario file"),
    shaped("zones", Shape::section_map, "Zones of a custom network, by name; each zone has one switch", &zone),
    shaped("links", Shape::section_list, "Links between the zones", &zone_link),
    shaped("hosts", Shape::section_map, "Hosts of a custom network, by name", &host),
    value("latency", duration, "50us", "0ns..1h", kUplinkLatency),
    value("bandwidth", bandwidth, "10Gbit/s", "1B/s..", kUplinkBandwidth),
    value("speed", number, "10", "0.000001..1000000", kSpeed),
    value("disk", bandwidth, "500MB/s", "1B/s..", kDisk),
    value("messages", choice, "fabric", "fabric|flow",
          "How transfers are computed; the network model is the same. fabric: small messages use Orrery's faster event "
          "queue; flow: every message is a SimGrid flow"),
    value("buffer", size, "256KiB", "",
          "Bytes of datagrams that can wait for each link. Further datagrams are dropped; a stream waits instead"),
    shaped("stream", Shape::section, "Timeouts of the ordered, reliable (TCP-like) transport", &stream),
    shaped("conditions", Shape::section_list,
           "Loss, delay and other link conditions that apply from the start of the run", &condition),
};

constexpr Key kGroup[] = {
    required_value("kind", name, "", "Node kind of the group's instances; `orrery list kinds` shows the choices"),
    value("label", label, "", "", "Text that the group's card shows in place of its name, such as cart.default"),
    value("count", integer, "1", "1..100000", "Number of instances, named GROUP-1, GROUP-2 ..."),
    shaped("on", Shape::words,
           "Zones, regions or hosts on which instances are placed round-robin; by default all of them"),
    value("beside", name, "", "",
          "Group whose hosts this group shares, instance by instance, like a sidecar. This group takes its `count`"),
    value("per_host", integer, "1", "1..100000", "Number of instances per host, when hosts are created automatically"),
    shaped("calls", Shape::section_map,
           "Groups that this group calls, each with its call policies (timeout, retry, breaker ...)", &call),
    shaped("handles", Shape::section_map,
           "Steps for each operation of a service, or each event of a consumer, by name; `other` stands for the rest",
           &handler),
    shaped("left_out", Shape::words,
           "Settings of the group's product or manifest that are not modelled, and that the run knowingly ignores"),
};

constexpr Key kHandler[] = {
    value("service_time", distribution, "", "0ns..24h",
          "Processing time before the first step; by default the group's service_time"),
    value("error_rate", percent, "", "",
          "Percentage of requests or events that fail after the service time, before any call; by default the group's "
          "error_rate"),
    shaped("steps", Shape::section_list, "Steps in order. The name of a group is short for a call to it", &step),
    shaped(
        "undo_on", Shape::words,
        "Outcomes of a step after which the earlier steps are undone: refusal, failure, timeout; by default all three"),
};

constexpr Key kStep[] = {
    value("call", name, "", "", "Group to call, with the policies that it has under `calls`"),
    shaped("parallel", Shape::section_list, "Steps that begin together; the next step waits for all of them", &step),
    shaped("steps", Shape::section_list, "Steps in order, as one step", &step),
    shaped("one_of", Shape::section_list, "Alternative steps, of which exactly one is drawn by `weight`", &step),
    value("work", distribution, "", "0ns..24h", "Processing time between two calls"),
    value("error_rate", percent, "", "", "As a step of its own: probability that the handler fails at this point"),
    value("delay", distribution, "", "0ns..24h",
          "Time that holds no worker of a service. On a call, it is the time in transit of each attempt, and counts "
          "towards the timeout"),
    value("operation", text, "", "",
          "Operation to send, or the name of the event to publish; by default that of the request"),
    {{"key", form, "", "", "Distribution from which the call's key is drawn; by default it is the request's key",
      kNoEffects, &key_forms}},
    value(
        "key_by", choice, "request", "request|key",
        "What the drawn key depends on. request: it is drawn anew for each; key: the request's key always leads to the "
        "same one, as an order has one customer"),
    value("value", integer, "", "0..1000000000", "Value to send, such as an amount; by default that of the request"),
    value("times", text, "", "",
          "Number of repetitions, or a range such as 1..5 to draw it from. Directly within `parallel`, they are "
          "parallel too"),
    value("at_once", integer, "", "1..100000",
          "Runs the repetitions concurrently, at most so many at a time. On `parallel`, it limits the steps instead"),
    value("chance", percent, "", "", "Probability that the step is made; by default always"),
    value("weight", number, "1", "0..1000000000", "Relative frequency of an alternative directly within `one_of`"),
    value("wait", boolean, "true", "",
          "If false, the step runs in the background. The handler goes on at once, and never learns of a failure"),
    shaped("on_failure", Shape::reaction,
           "After an error or a timeout: `ignore` to go on, or steps to make instead of the remaining ones", &step),
    shaped("on_refusal", Shape::reaction,
           "The same after a refusal, such as a withdrawal from an empty account or a version conflict", &step),
    shaped(
        "undo", Shape::undo,
        "Operation, or steps, that compensate this call if the handler does not succeed. This makes the handler a saga",
        &step),
};

constexpr Key kSelector[] = {
    required_value("group", text, "", "Name of a group or of one instance"),
    value("role", text, "", "", "Select only nodes in this role"),
    value("region", text, "", "", "Select only instances in this region of the wan preset"),
    value("zone", text, "", "", "Select only instances in this zone, or on this host, of a custom network"),
    value("pick", text, "", "",
          "Which of the matching nodes to select: any, each, a number, most FIELD or least FIELD"),
};

constexpr Key kFault[] = {
    shaped("id", Shape::fault_id,
           "Name of the fault in results and in time expressions; by default fault-1, fault-2 ..."),
    shaped("at", Shape::moment,
           "Time at which the fault starts; a window such as 1s..2s gives a random time within it"),
    value("every", duration, "", "1ns..",
          "Interval at which the fault repeats; the first occurrence is after one interval"),
    shaped("during", Shape::window, "Time window in which the fault is active"),
    value("for", duration, "", "1ns..", "Duration of the fault; by default until the end of the run"),
    shaped("set", Shape::settings,
           "Call policies that a configure fault changes, as calls.TARGET.POLICY: VALUE, or the settings of a "
           "rolling-update's new version"),
    value("optional", boolean, "false", "",
          "Allow the fault to do nothing. Otherwise it is an error if it matches no node, and the run is undecided if "
          "it never strikes or meets nothing"),
    value("enabled", boolean, "true", "", "If false, the fault does not happen, but its id still names its times"),
};

constexpr Key kNemesis[] = {
    value("profile", choice, "rough", "calm|rough|hostile",
          "Preset for the types, frequency and severity of the random faults, from calm (mildest) to hostile"),
    required_shaped("during", Shape::window,
                    "Time window in which faults are injected; all of them are reverted at its end"),
    required_shaped("of", Shape::selector, "Target groups or instances, optionally restricted to a region or zone"),
    shaped("kinds", Shape::words, "Fault types to choose from with equal probability; by default those of the profile"),
    value("down", integer, "", "0..100000",
          "Maximum number of nodes per group that the nemesis takes down at the same time; by default a minority"),
    value("optional", boolean, "false", "", "Allow the nemesis to inject no fault; otherwise such a run is undecided"),
};

constexpr Key kVariant[] = {
    required_value("id", name, "", "Name of the variant; --variant ID runs only this variant"),
    value("title", text, "", "", "One-line description of the variant"),
    shaped("set", Shape::settings,
           "Settings that the variant overrides, as PATH: VALUE; the value none removes an optional setting"),
};

constexpr Key kKnob[] = {
    required_shaped("path", Shape::path, "Path of the setting that the knob changes"),
    value("label", text, "", "", "Label of the knob in the window; by default the path"),
    shaped("values", Shape::values, "Values that the knob offers"),
    shaped("range", Shape::range, "Minimum and maximum value of the knob"),
};

constexpr Key kExpectation[] = {
    value("invariants", text, "", "",
          "Invariant that must never be violated, or all; with `is: violated`, the run must violate it. "
          "`of` limits one invariant to some groups"),
    value("metric", text, "", "", "Metric whose value must be within the bounds"),
    value("event", text, "", "", "Event that the selected nodes must record"),
    value("state", text, "", "", "State field that must satisfy the bounds throughout the window"),
    shaped("of", Shape::selector,
           "Nodes to check. any GROUP: at least one node; each GROUP: every node; GROUP: the aggregate. For a metric "
           "of links, one link, such as office -> cloud. OPERATION of GROUP: one operation of clients"),
    shaped("during", Shape::window,
           "Time window to check; by default the whole run, or for a metric the part after `warm_up`"),
    shaped("after", Shape::instant, "Start of the period in which the event must occur; requires `within`"),
    value("within", duration, "", "1ns..", "Length of the period in which the event must occur; requires `after`"),
    value("stat", statistic, "", "", "Statistic to check, for a metric with many samples such as latency"),
    shaped("at_least", Shape::bound,
           "Lower bound; for a metric, `3 times VARIANT` means three times its value in that variant"),
    shaped("at_most", Shape::bound,
           "Upper bound; for a metric, `0.5 times VARIANT` means half its value in that variant"),
    shaped("is", Shape::bound, "Exact value required"),
    value("for", choice, "", "successes",
          "Let a bound on a latency cover only the successful requests; otherwise a failed request counts as too slow"),
    value("variant", name, "", "", "Check the expectation only in this variant"),
    value("goal", boolean, "", "",
          "Whether this is a goal of the system. The window removes the other expectations of a shipped scenario when "
          "you change it. By default, the goals are the invariants and the bounds that only ask for a good value"),
    value("hint", text, "", "", "Explanation that is shown with the result unless the expectation holds"),
};

constexpr Key kShow[] = {
    value("layout", choice, "", "ring|row|grid|layers|map", "Arrangement of the nodes in the window"),
    shaped("places", Shape::text_map,
           "Centre of each group's cards, from the left and the top of the stage: `api: 40% 25%`. Dragging a card "
           "sets it; it does not affect the run"),
    shaped("hide", Shape::words, "Groups and message types that the window does not draw"),
    shaped("slow_motion", Shape::words, "Events at which playback slows down"),
    value("picture", choice, "",
          "nodes|ambassador|cqrs|event-sourcing|publish-subscribe|sharding|strangler-fig|ambassador-panel|cqrs-panel|"
          "sharding-panel|breaker|election|events|migration|topics|spacetime|states|charts|circuit-breaker|"
          "leader-election|ambassador-diagram|cqrs-diagram|sharding-diagram|instances",
          "Pattern diagram or panel that the window and a presentation open with; `nodes` shows no diagram"),
    value("claim", text, "", "",
          "Figure that the timeline draws, written as in `result` but without braces, variant or window: `p99 latency "
          "of client`. By default the first figure of `result` or `expect`, or else the success rate; lost or repeated "
          "data takes the place of a count of work"),
};

constexpr Key kScenario[] = {
    required_value("orrery", integer, "",
                   "Version of the file format: 2. A file of format 1 is upgraded as it is read"),
    required_value("title", text, "", "One-line title of the scenario"),
    shaped("patterns", Shape::words, "Patterns that the scenario demonstrates"),
    shaped("terms", Shape::words, "Glossary terms that the scenario teaches; search finds it by them"),
    value("story", text, "", "", "Introduction for the reader: what happens in the scenario and what to watch"),
    shaped("result", Shape::sentence,
           "Sentence printed after the run; each {METRIC of GROUP} is replaced by the measured value. Without any "
           "words, each value gets the name of its metric"),
    required_value("run_for", duration, "1ns..2222h", "Length of the run in simulated time"),
    value("warm_up", duration, "0s", "0s..2222h",
          "Initial part of the run that every metric without `during` excludes. Invariants, findings and metrics of "
          "lost, wrong or repeated data still cover it"),
    value("seed", integer, "1", "0..", "Seed that `orrery run`, `shrink` and `gui` use unless --seed names another"),
    shaped("network", Shape::section, "Network topology and link conditions; by default the lan preset", &network),
    shaped("call_defaults", Shape::section,
           "Policies for every entry under `calls`. A call overrides them key by key, or switches one off with `none`",
           &call),
    required_shaped("system", Shape::section_map, "Groups of nodes, by name", &group),
    shaped("faults", Shape::section_list, "Scheduled faults and admin commands", &fault),
    shaped("nemesis", Shape::section, "Random fault injection", &nemesis),
    shaped("variants", Shape::section_list, "Alternative settings that are run and compared side by side", &variant),
    shaped("knobs", Shape::section_list, "Settings that the window offers as controls", &knob),
    shaped("expect", Shape::section_list,
           "Conditions that must hold for the run to pass, each as a map or in words: p99 latency of user <= 200ms",
           &expectation),
    shaped("accept", Shape::words,
           "Harms that the scenario shows or tolerates, such as [lost writes at db]. Any other damage or outage fails "
           "the run. The harms are: lost writes, repeated effects, half-done operations, wrong data, stale writes, "
           "failed requests, failed job runs and leader outages, each optionally `at GROUP`; violations of INVARIANT; "
           "weak point NAME"),
    value("stage", boolean, "false", "",
          "Judge the run as a stage of an exercise or challenge. Only the expectations say how much service must "
          "remain, and a fault may meet nothing. Damage still fails the run"),
    shaped("show", Shape::section, "Display options for the window; they do not affect the run", &show),
};

constexpr Key kPublished[] = {
    value("level", text, "", "", "Name of the level that the published value applies to; by default the first level"),
    value("measure", text, "", "", "Measure that the published value applies to; by default the first measure"),
    value("stat", statistic, "mean", "", "Statistic over all runs that is compared with the published value"),
    required_shaped("is", Shape::bound,
                    "Published value, or a bound such as 'at most 5%', 'at least 10s' or 'at most 0.1 times LEVEL'"),
    shaped("within", Shape::bound,
           "Tolerance, as a percentage or an absolute value; by default the values must be equal"),
    value("because", text, "", "", "Explanation of a known miss; the miss is reported but does not fail the batch"),
};

constexpr Key kTarget[] = {
    value("metric", text, "", "", "Metric whose mean over the seeds must be within the bounds"),
    value("invariants", text, "", "", "Invariant that no run may violate, or all; `of` limits one invariant to some groups"),
    value("of", text, "", "", "Nodes or link to measure; by default all"),
    value("during", text, "", "", "Time window to measure; by default the run after `warm_up`"),
    value("stat", statistic, "", "", "Statistic of a metric with many samples, such as p99"),
    shaped("at_least", Shape::bound, "Lower bound"),
    shaped("at_most", Shape::bound, "Upper bound"),
    shaped("is", Shape::bound, "Exact value required"),
    value("for", choice, "", "successes",
          "Let a bound on a latency cover only the successful requests; otherwise a failed request counts as too slow"),
};

constexpr Key kExperiment[] = {
    required_value("experiment", integer, "",
                   "Version of the file format: 2. A file of format 1 is upgraded as it is read"),
    value("title", text, "", "", "One-line title of the experiment; by default the scenario's title"),
    value("story", text, "", "", "Introduction for the reader: what the experiment compares and why"),
    required_value("scenario", text, "",
                   "Scenario to run: a shipped scenario's name, or a path relative to the experiment file"),
    shaped("set", Shape::settings, "Settings overridden at every level, as PATH: VALUE"),
    value("variant", name, "", "", "Run only this variant of the scenario"),
    shaped("vary", Shape::factors,
           "Factors to vary: values for settings, `variant` or `scenario`. Each combination is one level; paths in the "
           "same list item change together. `PATH as NAME (UNIT)` labels a factor in text and charts. By default the "
           "scenario's variants are compared"),
    value("baseline", text, "", "", "Level that the tables compare the others with; by default the first"),
    shaped("seeds", Shape::seeds,
           "Seeds, such as 1..300, 1 to 300 or [1, 5, 10..20]; every level is run once per seed. By default 1..100"),
    value("every", duration, "", "1ns..", "Also plot each measure over time, in windows of this length"),
    value("warm_up", duration, "", "0s..2222h", "Overrides the scenario's `warm_up` at every level"),
    value("precision", percent, "", "",
          "Stop adding seeds when, at every level, the 95% confidence interval of the first measure is within this "
          "percentage of its mean"),
    shaped(
        "measures", Shape::words,
        "Values to measure in each run, such as 'p99 latency of client during 3s..10s' or 'requests of database per "
        "operations of client'; append 'as NAME' for a label. By default the values in the scenario's result sentence"),
    shaped("histograms", Shape::words,
           "Metrics whose distribution is kept for each run, such as 'latency of client during 3s..10s as delay'"),
    shaped("target", Shape::section_list, "Conditions that a level must meet; the results mark the levels that do",
           &target),
    value("find", choice, "", "largest|smallest",
          "Search the values of the one varied setting for the largest or smallest that meets the target, instead of "
          "running them all"),
    shaped("minimise", Shape::words,
           "Search the combinations of `vary` for the lowest mean of this measure that meets the target. It can also "
           "be a varied setting, or a cost such as 'system.web.count + 3 * system.db.count'. Two objectives give a "
           "Pareto front"),
    shaped("maximise", Shape::words, "Like `minimise`, but for the highest value"),
    shaped("minimize", Shape::words, "The same as `minimise`"),
    shaped("maximize", Shape::words, "The same as `maximise`"),
    value("budget", integer, "", "20..100000", "The most runs that `minimise` or `maximise` may use; by default 500"),
    value("judged", boolean, "true", "",
          "Judge every run; false skips all checks and is faster. A batch with a target or an objective is always "
          "judged"),
    value("source", text, "", "", "Citation for the published values"),
    shaped("published", Shape::section_list, "Published values to compare the results with", &published),
};

}  // namespace

constinit const Section experiment{
    "experiment", "Experiment file: runs a scenario with several configurations (levels), each with many seeds",
    kExperiment, true};
constinit const Section published{"published", "Published value to compare with one level of an experiment",
                                  kPublished};
constinit const Section target{
    "target",
    "Condition on a measure or on invariants that a level of an experiment must meet, as a map or in words: p99 "
    "latency of user <= 200ms",
    kTarget};
constinit const Section scenario{"scenario", "Top-level keys of a scenario file", kScenario, true};
constinit const Section network{"network", "Network topology and link conditions", kNetwork};
constinit const Section zone{"zone", "Hosts connected to one switch", kZone};
constinit const Section zone_link{"link", "Bidirectional link between two zones", kZoneLink};
constinit const Section host{"host", "Machine on which nodes run", kHost};
constinit const Section stream{"stream", "Ordered, reliable (TCP-like) transport", kStream};
constinit const Section condition{"condition", "Loss, duplication, reordering or extra delay on a link", kCondition};
constinit const Section group{"group", "Nodes of one kind; the kind's own settings go in the same map as these keys",
                              kGroup};
constinit const Section call{"call", "Policies for calls from one group to another, listed outermost first", {}};
constinit const Section handler{"handler", "What a service does for one operation, or a consumer for one event",
                                kHandler};
constinit const Section step{.name = "step",
                             .help = "One step of a handler: a call, work, a delay, or several steps",
                             .keys = kStep,
                             .may_be_text = true};
constinit const Section selector{"selector", "Node selector written as a map", kSelector};
constinit const Section fault{
    "fault", "Fault: a schedule, one fault type with its target, and the options of that type", kFault};
constinit const Section nemesis{
    "nemesis", "Random fault injection; settings that override the profile go in the same map as these keys", kNemesis};
constinit const Section variant{"variant", "Named set of overrides, run and compared with the other variants",
                                kVariant};
constinit const Section knob{"knob", "Setting that the window offers as a control", kKnob};
constinit const Section expectation{"expectation", "Condition that must hold for the run to pass", kExpectation};
constinit const Section show{"show", "Display options for the window; they do not affect the run", kShow};

const Key* Section::find(std::string_view key) const {
  for (const Key& known : keys)
    if (known.name() == key) return &known;
  return nullptr;
}

std::span<const Section* const> sections() {
  static constexpr const Section* kAll[] = {&scenario,   &network,   &zone,    &zone_link, &host,        &stream,
                                            &condition,  &group,     &call,    &handler,   &step,        &selector,
                                            &fault,      &nemesis,   &variant, &knob,      &expectation, &show,
                                            &experiment, &published, &target};
  return kAll;
}

const Section* find_section(std::string_view name) {
  for (const Section* known : sections())
    if (known->name == name) return known;
  return nullptr;
}

}  // namespace orrery::language
