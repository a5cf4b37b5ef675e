// The declaration of `orrery gui`. The window reads its own command line with it too.
#pragma once

#include <filesystem>

#include "apps/cli/dispatch/other_programs.h"
#include "apps/cli/dispatch/shared_options.h"
#include "base/input/installation.h"

namespace orrery::cli {

// The window checks the values that depend on its panels or on the subject (gui/window_command.cpp).
struct GuiOptions {
  std::string subject, compare, variant, seek, until, view, screenshot, gif, size, diagram, follow, step, request,
      design;
  std::optional<std::uint64_t> seed;
  Words set;
  bool is_new = false, is_diagram_only = false, hides_narration = false, shows_answer = false, shows_notes = false;
  bool dark = false, present = false;
};

inline FileKinds kinds_opened() {
  using enum FileKind;
  return {scenario, run_file, lesson, course, challenge, experiment, results, traces};
}

inline ExitCode open_window(const GuiOptions&) { return continue_in(window_program()); }

inline constexpr const char* kGuiFooter =
    "F1 lists the keys and explains the symbols and the terms under the pointer. Space plays and pauses, . and , step "
    "by one event, n and p jump to the next and previous line of the story, and w shows the causal chain.\n"
    "\n"
    "To inject a fault, pause, select a node and press x; or press c and draw a network partition. The scenario runs "
    "again with that fault and is identical up to that time. Shift+B lists the runs, k compares two of them, and "
    "Ctrl+S saves the scenario. Shift+A opens Analyse, which finds remedies and weak points.\n"
    "\n"
    "The editor (e) validates as you type. Ctrl+Space completes keys and values, and Settings edits the text. "
    "--view editor also opens a scenario that has errors.\n"
    "\n"
    "In the classroom: F5 is presentation mode and accepts a presenter remote, d switches to dark, b blanks the "
    "screen, Ctrl and + enlarges text, and m slows down around important events.\n"
    "\n"
    "Examples:\n"
    "  orrery gui                                       choose a scenario\n"
    "  orrery gui --new                                 build a system of your own\n"
    "  orrery gui traces.json                           draft a system from its traces\n"
    "  orrery gui lessons/sharding                      give a lesson with Page Down\n"
    "  orrery gui challenges/lunch-rush                 make a system survive, within a budget\n"
    "  orrery gui leader-election/leader-crash          run it and watch\n"
    "  orrery gui crash.orrery --seek 2s                a run recorded with `orrery run --trace`\n"
    "  orrery gui crash.orrery --compare calm.orrery    two runs side by side, and where they diverge\n"
    "  orrery gui results/leader-crash                  the results of a batch; click a point to watch its run\n"
    "  orrery gui timeouts.experiment.yaml              run an experiment and show its results\n"
    "  orrery gui crash.orrery --seek 2.16s --screenshot election.png --size 1920x1080\n"
    "  orrery gui crash.orrery --seek 1.9s --until 2.4s --gif crash.gif --view stage --size 640x400";

// The options that choose what the window shows of a run.
inline void add_run_view(Command& command, GuiOptions& options) {
  command.option("--compare", "RUN", options.compare, "Show this second run file side by side with the first")
      .reads({FileKind::run_file});
  command.option("--seek", "TIME", options.seek, "Show this moment of the run, such as 3.2s");
  command.option("--view", "NAME", options.view, "Bring this panel or diagram, the stage or the editor to the front");
  command.option("--diagram", "NAME", options.diagram, "Show this pattern diagram on the stage, or `nodes` for none");
  command.flag("--diagram-only", options.is_diagram_only, "Give the diagram the whole stage").excludes("--follow");
  command.option("--follow", "NODE", options.follow, "Follow this node's latest request at --seek");
  Option& request = command.option("--request", "CLIENT:KEY@TIME", options.request,
                                   "Open at this request, as `orrery grade` names it");
  for (const char* other : {"--follow", "--seek", "--diagram", "--diagram-only"}) request.excludes(other);
  command.flag("--no-narration", options.hides_narration, "Hide the narration, the story and the side panels")
      .excludes("--compare");
}

inline void add_pictures(Command& command, GuiOptions& options) {
  command
      .option("--screenshot", "FILE", options.screenshot,
              "Write a PNG of the window, or an SVG of the stage, and exit; it needs no display")
      .writes([&options] { return options.step == "all" ? Writes::folder : Writes::picture; })
      .not_streamed();
  command
      .option("--gif", "FILE", options.gif,
              "Write an animation of the window, or of --view, from --seek to --until, and exit")
      .writes(Writes::picture)
      .not_streamed()
      .excludes("--screenshot")
      .excludes("--compare");
  command.option("--until", "TIME", options.until, "End time of the animation, such as 2.4s").needs("--gif");
  command.option("--size", "WxH", options.size, "Size of the window or animation in pixels, such as 1920x1080");
}

inline Command declare_gui(GuiOptions& options) {
  Command command{.name = "gui",
                  .group = kRunning,
                  .about = "Open a scenario, a lesson or a run file in the window",
                  .footer = kGuiFooter,
                  .synonyms = {"open", "window"}};
  if (std::error_code ignored; is_installed() && !std::filesystem::exists(window_program(), ignored))
    command.why_unavailable =
        "the window is not installed: install the package orrery-gui, or run ./orrery install in a clone";
  command
      .argument("subject", options.subject,
                "A lesson, a challenge, a scenario, a run file, an experiment, a results folder, or traces (default: "
                "the start screen)")
      .reads(kinds_opened());
  Option& is_new = command.flag("--new", options.is_new, "Build a system on an empty stage");
  for (const char* other : {"--seek", "--view", "--present"}) is_new.excludes(other);
  add_one_seed(
      command, [&options](std::uint64_t seed) { options.seed = seed; },
      "Random seed of the scenario or lesson (default: the scenario's, or 1)");
  add_variant(command, options.variant, "Variant of the scenario to run (default: the first)");
  add_set(command, options.set, "Change a value of the scenario first; may be repeated");
  add_programs(command);
  add_run_view(command, options);
  add_pictures(command, options);
  command.option("--step", "N", options.step,
                 "Open a lesson at this step; `all` with --screenshot writes FILE-01.png and so on");
  command.flag("--answer", options.shows_answer, "Show the answer or a solution of the lesson's --step");
  command.flag("--notes", options.shows_notes, "Open the lesson's speaker notes; --screenshot then shows those");
  command.option("--design", "FILE", options.design, "Open this design in the challenge, and check it").reads();
  command.flag("--dark", options.dark, "Use the dark theme");
  command.flag("--present", options.present, "Start in presentation mode: larger text and fewer panels");
  command.check = [&options](const Command&) {
    return options.is_new && !options.subject.empty() ? "--new takes no scenario or other subject" : "";
  };
  return command;
}

}  // namespace orrery::cli
