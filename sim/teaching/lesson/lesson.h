// A prepared lesson: its runs are recorded, and every stop, text and answer is taken from them. The window and the
// exported page only display this. docs/teach/course.md describes the lesson file.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>
#include <tl/expected.hpp>

namespace orrery::lesson {

struct Run {
  std::string title;  // may be empty
  std::string file;   // the run file's name in the lesson's folder
};

struct Highlight {
  std::vector<std::string> nodes;   // "server-2"
  std::vector<std::string> labels;  // texts of a diagram's shapes
  std::uint64_t event = 0;          // a RecordId; 0: none
};

struct Figure {
  std::string label, value;
};

// A run, played from one time to another. Nothing after `time_ns` may be visible.
struct Scene {
  std::size_t run = 0;       // in Lesson::runs
  std::int64_t from_ns = 0;  // equal to time_ns: no playback
  std::int64_t time_ns = 0;
  std::uint64_t event = 0;  // the last RecordId that has happened; later ones may have the same time
  std::string diagram;      // a diagram's id; empty: the stage with its nodes and messages
  std::string panel;        // a panel's id; empty: none
  Highlight highlight;
  std::vector<Figure> figures;  // shown with the picture once playback has reached the stop
  std::string summary;          // the diagram and panel at the stop, in sentences; may be empty
};

struct Choice {
  std::string text;
  bool is_right = false;
  std::string feedback;  // may be empty
};

struct Question {
  std::string text;
  std::string context;       // the situation, for a reader without the picture and the earlier steps
  bool is_multiple = false;  // any number of choices may be right; otherwise exactly one is
  std::vector<Choice> choices;
  std::vector<Scene> reveal;  // replaces the step's scenes once the answer is shown
};

// A knob, or a command with the options "no" and "yes".
struct Control {
  std::string label;
  std::vector<std::string> options;
  bool is_command = false;
};

struct Attempt {
  std::vector<std::size_t> options;  // one for each control
  Scene scene;
  bool meets_goal = false;
};

struct Task {
  std::vector<Control> controls;
  std::vector<Attempt> attempts;  // every combination; the first has each first option and misses the goal
  std::string hint;               // may be empty
};

struct Reading {
  std::string title;
  std::string url;    // http or https
  std::string about;  // may be empty
};

enum class StepType : std::uint8_t {
  card,     // no scene: `points`, `table` and `readings`
  show,     // one scene
  ask,      // `question`, with up to two scenes
  compare,  // two scenes side by side
  attempt,  // `try` in the file: `task`, with the scene of its first attempt
};

// All texts are plain text.
struct Step {
  StepType type = StepType::card;
  std::string title;  // a step without one repeats that of the step before it
  std::string say, notes;
  std::vector<std::string> points;
  std::vector<std::vector<std::string>> table;  // the first row is the heading
  std::vector<Reading> readings;
  std::vector<Scene> scenes;
  Question question;
  Task task;
  std::string explanation;  // shown with the answer, or once the goal is met
  int line = 0;             // in the lesson file; 0 for the generated steps
};

struct Lesson {
  std::string name;  // "lessons/sharding", or the path of a user's file
  std::string title, summary;
  std::int64_t minutes = 0;
  std::uint64_t seed = 1;
  std::vector<std::string> goals;
  std::vector<std::string> terms;  // of the glossary
  std::vector<Run> runs;
  // The first is a card with the goals. Cards for the exercise and then the readings come last, if the lesson has them.
  std::vector<Step> steps;
};

// The keys are the members' names; a step's type is "card", "show", "ask", "compare" or "try".
nlohmann::json json_of(const Lesson& lesson);

// `orrery export LESSON --to runs -o FOLDER` writes this file and the run files.
inline constexpr const char* kPreparedFile = "lesson.json";
tl::expected<Lesson, std::string> read_prepared(const std::string& folder);

}  // namespace orrery::lesson
