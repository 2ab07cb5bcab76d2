//! Lockscope simulates distributed locks, judges each run, and shows it as text and diagrams.
//!
//! # Run a scenario, pause a client, and read the verdict
//!
//! A scenario has clients with small programs, a lock service and a storage. An *edit* injects a
//! fault or changes a setting. The same scenario and edits always give the same run.
//!
//! ```
//! use lockscope::narrate::headline;
//! use lockscope::run::{Run, Scenario, compile};
//! use lockscope::systems::Registry;
//!
//! let deposit = ["acquire", "read balance", "work 1s", "write balance = balance + 10", "release"];
//! let scenario: Scenario = serde_json::from_value(serde_json::json!({
//!     "system": "lease",
//!     "settings": { "lease.ttl": "10s" },
//!     "cells": { "balance": 100 },
//!     "clients": { "client-a": { "program": deposit }, "client-b": { "program": deposit } },
//! }))?;
//! let run = |edits: &[&str]| {
//!     let edits = Vec::from_iter(edits.iter().map(ToString::to_string));
//!     let compiled = compile(&scenario, &edits, &Registry::standard());
//!     compiled.map(Run::of).map_err(|mut errors| errors.remove(0))
//! };
//! assert_eq!(headline(&run(&[])?).word, "Safe.");
//!
//! // The lease expires during the pause, so A's write erases B's.
//! let pause = "pause client-a before write#1 for 12s";
//! let paused = run(&[pause])?;
//! assert_eq!(paused.judgement.verdict.lost_updates, 1);
//! assert_eq!(headline(&paused).word, "Lost update.");
//!
//! // A storage that compares fencing tokens rejects that write.
//! let fenced = run(&[pause, "set resource.check token"])?;
//! assert_eq!(fenced.judgement.verdict.lost_updates, 0);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Start the adversary
//!
//! A lesson file has a scenario too. [`attack`] searches for a fault that breaks it.
//!
//! ```
//! use lockscope::run::{Run, compile};
//! use lockscope::systems::Registry;
//! use lockscope::{Attacked, attack};
//!
//! let lesson = lockscope::lesson::read("lessons/05-lease-expiration.md".as_ref())?;
//! let with = |edits: &[String]| {
//!     compile(&lesson.scenario, edits, &Registry::standard()).map_err(|mut errors| errors.remove(0))
//! };
//! let Attacked::Broken(edits) = attack(&with(&[])?, "pause")? else { panic!("a pause breaks it") };
//! assert!(Run::of(with(&edits)?).judgement.verdict.harmed());
//! # Ok::<(), Box<dyn std::error::Error + Send + Sync>>(())
//! ```
//!
//! The modules re-export the packages in `src/`, which `ARCHITECTURE.md` describes. Their paths stay
//! the same in every release. A deprecated item still works, but Lockscope no longer uses it.
#![allow(deprecated, reason = "what was released stays exported")]

// Exports are listed, so that what one package offers another stays out of the library.
// `tests/released/api.txt` holds all that these lists reach.

#[cfg(not(target_arch = "wasm32"))]
mod attack;

#[cfg(not(target_arch = "wasm32"))]
pub use attack::{Attacked, attack};
pub use lockscope_core::{judge, run, search, sim, systems};
pub use lockscope_lesson::{input, sandbox};
pub use lockscope_site::parallel;

/// The command line.
#[cfg(not(target_arch = "wasm32"))]
pub mod cli {
    pub use lockscope_cli::main;
}

/// Replays transcripts of real servers against the simulated ones.
pub mod conformance {
    pub use lockscope_conformance::{
        Malformed, Replayed, Step, Transcript, deviations, event_text, heading, read, replay,
        reply_text, request_text, run_shell, version_text,
    };
}

/// Sequence diagrams and charts.
pub mod diagram {
    pub use lockscope_cluster::{Spot, Topology, topology};
    pub use lockscope_diagram::{
        Anchor, Area, Dash, DurationSlot, Element, Fate, Fill, Frozen, GroupHeader, Ink, Knot,
        Lane, LaneStatus, Layout, Mark, Pen, Picture, Point, Primitive, Role, Scale, Shape, Still,
        StoryLayout, Style, TimelineSign, Words, blank, chart, charts_svg, defs, escape, header,
        help_legend, hit, layout, layout_both, layout_frozen, layout_perspective, layout_story,
        palette, paths, question_mark, ring, still, still_svg, svg, svg_in_theme, timeline_pauses,
        timeline_signs, uncovered,
    };
}

/// Hand-outs, teacher's sheets and static pages.
pub mod documents {
    pub use lockscope_documents::debate::debate;
    pub use lockscope_documents::handout::handout;
    pub use lockscope_documents::{
        Frame, PrintedRun, RaceSheet, RunLinks, WIDTH, evidence_of, figures, heading, patterns,
        race_legend, reported, scoreboard, shell_lines, story, story_handout, sweep_table,
        whereabouts, withstood,
    };
    pub use lockscope_site::pages::{
        BUILD_TAGS, Course, Opening, Recording, Shell, Tool, evidence_page, html, lesson_page,
        navigation, recording_page, start_page, teacher, teacher_page, tools,
    };
}

/// The value that the JSON exports return.
pub mod json {
    pub use lockscope_narrate::Json;
}

/// Reads lesson files, and checks their assertions.
pub mod lesson {
    pub use lockscope_lesson::{
        Answer, Assertion, BASE, Beat, Block, Card, CaseReport, Checked, Class, Cue, DebatePoint,
        Deed, Defence, Design, Draft, EventRef, Evidence, FIGURES, FaultScript, Figure, Finish,
        Inline, Lesson, LessonTask, Level, LinkTarget, Located, MISCONCEPTIONS, NextLesson,
        PictureKind, Pin, PointRun, Predict, RACE_VIEW, Race, RaceSearch, ReadError, RealServer,
        Recall, Ruling, RunOutcome, SkippedFault, SourcePosition, SourceText, Standing, Standings,
        Sweep, SweepLine, TaskStep, Teach, Typed, Variant, anchor, cells_at_end, check, draft,
        draft_of_bytes, earlier_stem, figures, id_of_stem, input, live, misconception, pack, parse,
        plain_toml, read, read_for_page, sandbox, schema, schema_of, unmet, unpack,
    };
    #[doc(hidden)]
    pub use lockscope_lesson::{Detail, mistaken_belief, scenario_without_clients};
}

/// Puts runs into words: the log, the verdict and the exports.
pub mod narrate {
    pub use lockscope_narrate::{
        ClientGroup, Compact, Count, Headline, Json, Missing, NodeReport, PROGRAM, Phase,
        TOO_LONG_FOR_MERMAID, Tone, Why, alike, amount, beliefs, bounds, carried, change, counts,
        differing, divergence, edit_sentence, edit_text, figure, fill, findings, fits_mermaid,
        folded_log, headline, headline_at, holders, isolated, json, knows, lease_used, line_of,
        log, markdown, mermaid, message_words, missing, moment, node_report, ordinal, own_report,
        own_time, own_world, phases, plan_json, reading, seen_sentence, seen_words, sentence,
        sentence_then, short_verdict, span, stopped, summary, sweep, sweep_csv, sweep_json, tally,
        turned, waits, why, why_text, with_article, without_pause, worth_telling,
    };
    #[doc(hidden)]
    pub use lockscope_narrate::{adversary, result, result_at};
}

/// Builds a static site from a folder of lessons, and serves it on this machine.
pub mod site {
    pub use lockscope_site::{
        ChunkFiles, Folder, IMPORTED, Listing, Program, Site, bundle, files, http, preview_file,
        stays_online,
    };
}

/// Varies a setting or a fault over many runs, and measures them.
pub mod sweep {
    pub use lockscope_sweep::{
        Axis, CLIENTS, Distribution, FIGURES, Figure, Line, MOST_RUNS, MOST_VALUES, ONE, Plan,
        Point, Results, Summary, Unit, round_step,
    };
}

/// The lesson page.
pub mod ui {
    #[cfg(target_arch = "wasm32")]
    pub use lockscope_web::{WORKBENCH_CHUNK, WorkbenchChunk, start};

    /// What the lesson page shows, and every change to it.
    pub mod state {
        pub use lockscope_site::pages::first_slide;
        pub use lockscope_state::{
            AHEAD, Action, Destination, MOST_UNDO, SPEEDS, Snapshot, State, action, address,
            announcer, answer, branches, drag, faults, keyboard, live_verdict, main_button, model,
            number_field, other_edition, own_edits, own_file, playhead, progress, race,
            saved_format, saved_key, saved_store, saved_work, script, settings, shown_run, sweep,
            tasks, time_scale, workbench_logic,
        };
        #[doc(hidden)]
        pub use lockscope_state::{adversary, problem, race_lanes};

        pub use super::strings;
    }

    /// The fixed words of the lesson page.
    pub mod strings {
        pub use lockscope_state::strings::{
            A_QUESTION, ABOVE_EQUAL, ADD, ADD_CLIENT, ADD_EDIT, ADD_FAULT, ALL, ALL_CLAIMS,
            ALL_CLAIMS_TITLE, ALL_LESSONS, ALL_PARTS, ALL_RECORDINGS, ALWAYS_HARM, ANSWERED_BY,
            ANSWERS, ASK_AGAIN, ASK_TRAY, ASK_UNCHANGED, ASK_WHY, AT_START, BACK_TO_STORY,
            BACK_TO_SUMMARY, BAD_COUNT, BAD_LENGTH, BECAUSE, BEYOND_THE_END, BRANCHES,
            BUILD_INCIDENT, CANNOT_RUN, CHANGE_THE_RUN, CHECKED, CLEAR, CLOSE, CLUSTER,
            COMMANDS_COPIED, COMPARE, COMPARE_FIXED, COMPARE_UNFIXED, COMPARED, COPIED,
            COPY_COMMANDS, COPY_FRAME, COPY_LINK, COPY_MERMAID, COPY_MOMENT, COPY_REFUSED,
            DECIDES_IT, DECISIONS, DELETE, DELIVER, DESIGN, DIAGRAM, DISCARD, DO_HARM, DOWN, DRAG,
            DRAW_SEED, EARLIER, EARLIER_REMARKS, EDIT_EXAMPLE, EDITS, EDITS_AS_TEXT, EDITS_FULL,
            EDITS_OF_OTHER_VERSION, EMPTY_EDIT, END_BLANK, EVENTS, EVIDENCE_OPENS, EVIDENCE_TITLE,
            EXPORT, FALLEN, FEWER_FAULTS, FIELD_HINT, FIGURE, FIGURES_DIFFER, FILES, FIND,
            FIND_SHORTEST_PAUSE, FIRST_AND_SECOND, FIXES, FOG_LIFTED, FOR_A_CLASS, FORGET, FORGETS,
            FORGOTTEN, FRAME_COPIED, FRAME_IS_LOCAL, FRAME_OF_RUN_COPIED, GAVE_UP, GO, GO_BUTTON,
            GO_DEEPER, GO_ON, GO_THERE, GO_TO_STEP, GOAL_IN_THIS_RUN, GOAL_MET, GOAL_REACHED,
            GOAL_UNSEEN, GOES_ON, HAPPENED, HARM_OPENED, HELP, HINT, HISTORY, HOLDS, HOW_TO_READ,
            IN_AN_INTERVIEW, INCIDENT_OFFER, ITS_CLOCKS, ITS_NEXT, KEEPS_NO_MORE, KEEPS_NOTHING,
            KEYS, KEYS_NOTE, KEYS_TITLE, KINDS_OF_HARM, KNOWS, KNOWS_TABLE, LATER, LATEST, LEAVE,
            LEAVE_TASK, LENGTH, LESSON_CHANGED, LESSON_RUNS, LESSON_SEED, LET_IT_DIE,
            LET_THE_RUN_DECIDE, LETTER_KEYS, LETTERS, LIFT_FOG, LINE_EVENT, LINK_COPIED,
            LINK_DAMAGED, LINK_NOT_COPIED, LINK_TITLE, LOADING, LOCK_SERVICE, LOOSE, MAIN_KEY,
            MORE_FAULTS, MOTION, MOTIONS, MY_INCIDENT, NAME, NAME_IT, NAME_OF_RUN, NO_DIAGRAM_NAME,
            NO_EDITS, NO_FIGURE_DIFFERS, NO_LENGTH, NO_MESSAGE, NO_OCCASION, NO_PROGRAM, NO_READER,
            NO_SUCH_RUN, NO_SWEEPER, NO_VARIANT, NOBODY_LEFT, NOT_COPIED, NOT_IN_THE_STORY,
            NOT_SAVED, NOT_SEEN, NOT_TRIED, NOT_UTF_8, NOT_YET_EXECUTED, NOTHING_MORE_SEEN,
            NOTHING_SELECTED, NOTHING_YET, ON_NOTHING, ON_SCREEN, ONE_EVENT_BACK,
            ONE_EVENT_FORWARD, ONE_TASK, OPEN_BRANCH, OPEN_FILE, OPEN_NEWEST, OPEN_SHARE,
            OPEN_SWEEP, OTHER_FAULTS, OWN_FAULT_AT, PAGE_NOT_LOADED, PART_BACK, PAST_STAYS,
            PAUSE_BEFORE, PERSPECTIVE_ASLEEP, PERSPECTIVE_NOTE, PICTURE, PIN_AGAIN, PLAY_ON,
            PLAY_RUN, PLAY_SPEED, PLAY_STORY, PLAY_THIS_RUN, PLAYBACK, POINT_AT_A_LANE, POSITION,
            PRESENT, PRESENT_KEYS, PRESENT_KEYS_TITLE, PRINT, PROGRAM, PROGRAM_OVER, PROVE,
            PROVE_ABOUT, PROVE_AGAIN, PROVE_BOUNDS, PROVE_CAPTION, PROVE_ON, PROVE_STOP,
            QUESTION_SKIPPED, RACE_AGAIN, RACE_ALL, RACE_FIELD, RACE_MENU_HINT, RACE_NOT_COPIED,
            RACE_OWN_FAULTS, RACE_PRINT, RACE_SCRIPTS, RACE_SINGLE_RUN, RACE_STORY, READ_AS_TEXT,
            REAL_SERVER, RECALL, REDO, REDONE, REMEMBER, REMOVE, RENAME, RESULT, RESUME_STORY,
            REWIND, ROUNDS, RULES_AND_EVIDENCE, RUN_IS_OVER, RUN_SAVED, SAVE, SAVE_JSON,
            SAVE_LESSON_FILE, SAVE_MARKDOWN, SAVE_SVG, SAVE_WORK, SAVED_RUNS, SCOREBOARD, SELECTED,
            SELECTED_EVENT, SEND, SEND_A_TOKEN, SETTINGS, SETUP, SHOW, SHOW_ANSWER, SHOW_ATTACK,
            SHOW_SOLUTION, SHOWN_BY, SHOWS_CLUSTER, SHOWS_DIAGRAM, SOLUTION_SHOWN, SPEED_OF_CLOCKS,
            START_OVER, STARTS_AT, STAYS, STEP_BACK, STEP_BY, STEP_DONE, STEP_FORWARD, STEP_GIVEN,
            STEP_OPEN, STEP_SIZES, STEPS_AND_HINTS, STOP_IT, STOP_PLAYING, STOP_RUN, STORY,
            SUMMARY, SWEEP, SWEEP_ABOUT, SWEEP_CHART, SWEEP_CLIENTS, SWEEP_CSV, SWEEP_GO_ON,
            SWEEP_JSON, SWEEP_MEAN, SWEEP_MEASURE, SWEEP_ONLY_SEED, SWEEP_PROGRESS, SWEEP_RANDOM,
            SWEEP_RUNS, SWEEP_START, SWEEP_STOP, SWEEP_TITLE, SWEEP_VALUES, SWEEP_VARY,
            SWEEP_WORST_RUN, SYSTEM_NOT_LOADED, TAB_CHANGE, TAB_INSPECT, TAB_MORE, TAB_RUNS, TASKS,
            TEACHER, THE_ANSWER, THEME, THEMES, TOKEN_IS_NOT_ALL, TOO_LONG_TO_SEARCH, TOOLS,
            TRY_AGAIN, TWO_SIDES, UNDO, UNDO_CHANGE, UNDONE, UNREADABLE, VALUE_REFUSED,
            VERBOSITIES, VERBOSITY, VERDICT_DETAILS, VERDICT_FIGURES, WAS_RENEWED, WATCH_THIS_RUN,
            WAY_TO, WHICH, WHICH_JOB, WHICH_SERVICE, WHICH_TROUBLE, WHICH_TTL, WHICH_WORK,
            WHOLE_RUN, WHOSE_PROGRAM, WHY_IS_FOG, WHY_NOT, WHY_TITLE, WITH_AND_WITHOUT,
            WITH_CHANGES, WITH_FIX, WITHOUT_FIX, WORK_SAVED, WORK_STAYS, WORKBENCH_KEYS,
            WORKBENCH_KEYS_TITLE, WORKBENCH_NOT_LOADED, WORKBENCH_SWITCH, YET_REJECTED, YET_STALE,
            YOUR_OWN_RUN, act_on, agreed, all_tried, answer_tag, at_character, at_speed, attack_of,
            attack_shown, back_to_value, bad_moment, bad_seconds, basis, borrowed_run, branch_name,
            branch_opened, branches_kept, break_node, cannot_compare, card_of, change_of_run,
            check_word, claims, client, counting, deleted, design, diagram_name, drag_handle,
            edit_left_out, edit_unread, edition, edition_shown, edits_added, event_number,
            events_seen, every_pause_in, feedback, file_has_errors, file_not_opened, fix_holds,
            from_file, go_to, goal_missed, hands_counted, hands_for, harmful_pauses, heard,
            in_line, in_seconds, keeps_foreign, label_came_of, label_pinned, left_out, less,
            lesson, level, longest_time, made, more, more_lines, more_queued, needs_file,
            never_harm, newer_link, next_lesson, next_slide, no_edition, no_node, no_run, no_task,
            not_built, not_imported, not_loaded, not_opened, not_readable, not_runnable, number,
            number_word, numbered_run, of, offered, older_branches, older_link, open_harm,
            open_without_pause, other_rules, page_title, parts_unread, pause_before, pause_client,
            paused_for, perspective_picture, perspective_title, pin_about, pin_it, pin_title,
            point_name, point_of, position, program_of, protected, reading, remove, removed,
            renamed, revived, saved_as, see_as, see_attack, seed_drawn, seed_is, sees_as, selected,
            selected_event, sent, setting_label, setup_changed, show_picture, sorted, speed,
            stale_from, starts_at, step_up_to, stopped_counting, stopped_trying, stopped_until,
            story_picture_name, stumbled, sweep_failed, sweep_runs_wanted, switched,
            threshold_found, time_waits, titled, together_with, too_large, too_many_edits, tray,
            trouble, try_fix, trying, ttl_name, ttl_set, varied, wake, where_from, why_node,
            why_told, with_wakeups,
        };
        #[doc(hidden)]
        pub use lockscope_state::strings::{
            ADD_STEP, ADVERSARY_AGAIN, ADVERSARY_FAILED, ADVERSARY_GOAL, ADVERSARY_MOST,
            ADVERSARY_OFFER, ADVERSARY_SEARCHES, ADVERSARY_STOP, ADVERSARY_WITHSTOOD,
            BACK_TO_ASSIGNMENT, BACK_TO_OWN_RUN, DISCARD_DRAFT, DROP_TYPED, ENLARGE_TOOLS,
            EVERY_MESSAGE, FIRST_DATA, GOAL_HARM, GOAL_MISSED, GOAL_OVERLAP, GOAL_STALL,
            GOAL_TITLE, HAND_OUT, INPUTS, LANE_CORRECT, LANE_INCOMPLETE, LAST_TYPED, LEGEND,
            LINK_IS_LOCAL, LOSE_MESSAGE, MOVE_UP, NO_STEPS, OPEN_HELP, OTHER_RUN, OWN_PROGRAM,
            PRESSES, PRESSES_TITLE, RACE_FIGURES, RACE_LEGEND, RACE_SKIP, RACE_START,
            RACE_WATCH_AGAIN, RUN_DRAFT, RUN_KEYS, SHOWS_TOPOLOGY, SOLVED, START_FROM,
            START_TASK_AGAIN, TOPOLOGY, TRY_TO_BREAK, USE_YOUR_HAND, WAIT_AFTER_PARTS,
            WATCH_ATTACK, adversary_about, allowed_faults, bet_question, bet_result, job_button,
            more_failed_reads, part_number, part_of, problem, program_title, topology_name,
        };
    }
}
