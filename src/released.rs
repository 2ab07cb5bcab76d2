//! The paths that earlier releases have published, beyond those that `lib.rs` documents.
//!
//! They keep working, but rustdoc does not show them, and this list gets no new entries. An item that
//! is `#[doc(hidden)]` here was hidden when it was released.
#![allow(missing_docs, reason = "rustdoc does not show these modules")]

pub mod conformance {
    pub use lockscope_conformance::{
        Malformed, Replayed, Step, Transcript, deviations, event_text, heading, read, replay,
        reply_text, request_text, run_shell, version_text,
    };
}

pub mod diagram {
    pub use lockscope_cluster::{Spot, Topology, topology};
    pub use lockscope_diagram::{
        Anchor, Area, Dash, DurationSlot, Element, Fate, Fill, Frozen, GroupHeader, Ink, Knot,
        Lane, LaneStatus, Layout, Mark, Pen, Point, Primitive, Role, Scale, Shape, Still, Style,
        TimelineSign, Words, blank, chart, charts_svg, defs, escape, header, help_legend, hit,
        layout, layout_both, layout_frozen, layout_perspective, paths, question_mark, ring, still,
        still_svg, timeline_pauses, timeline_signs, uncovered,
    };

    pub mod palette {
        pub use lockscope_diagram::palette::{DARK, LIGHT, PRINT, Palette, Role};
    }
}

pub mod documents {
    pub use lockscope_documents::debate::debate;
    pub use lockscope_documents::handout::handout;
    pub use lockscope_documents::{
        Frame, PrintedRun, RaceSheet, RunLinks, WIDTH, evidence_of, figures, heading, patterns,
        race_legend, reported, shell_lines, story, story_handout, sweep_table, whereabouts,
        withstood,
    };
    pub use lockscope_site::pages::{
        BUILD_TAGS, Course, Opening, Recording, Shell, Tool, evidence_page, html, lesson_page,
        navigation, recording_page, start_page, teacher, teacher_page,
    };

    pub mod scoreboard {
        pub use lockscope_documents::scoreboard::{
            COLUMNS, Column, LEGEND, SEARCHES, Unit, finish_word, headings, invalid, result, share,
            skipped, summary,
        };
    }

    pub mod tools {
        #[doc(hidden)]
        pub use lockscope_site::pages::tools::Claim;
        pub use lockscope_site::pages::tools::{
            Advisor, Answer, Interview, Question, advisor_page, cheat_sheet, interview_page,
            sandbox_page,
        };
    }
}

pub mod json {
    pub use lockscope_narrate::Json;
}

pub mod lesson {
    pub use lockscope_lesson::{
        Answer, Assertion, BASE, Beat, Block, Card, CaseReport, Class, Cue, DebatePoint, Deed,
        Defence, Design, Draft, EventRef, Evidence, FIGURES, FaultScript, Figure, Finish, Inline,
        LessonTask, Level, LinkTarget, MISCONCEPTIONS, NextLesson, PictureKind, Pin, PointRun,
        Predict, RACE_VIEW, Race, RaceSearch, RealServer, Recall, Ruling, RunOutcome, SkippedFault,
        SourcePosition, SourceText, Standing, Standings, Sweep, SweepLine, TaskStep, Teach, Typed,
        anchor, cells_at_end, draft, draft_of_bytes, earlier_stem, figures, id_of_stem,
        misconception, pack, plain_toml, read_for_page, schema, schema_of, unmet, unpack,
    };
    #[doc(hidden)]
    pub use lockscope_lesson::{Detail, mistaken_belief, scenario_without_clients};

    pub mod input {
        pub use lockscope_lesson::input::{
            MOST_BYTES, Undecoded, begins_as_json, bytes, is_exported_run, text,
        };
    }

    pub mod live {
        pub use lockscope_lesson::live::{LiveValue, edit_index, value, with_value};
    }

    pub mod sandbox {
        pub use lockscope_lesson::sandbox::{
            Client, Incident, Job, LESSON_FILE_NAME, LONGEST_STEP, MOST_CLIENTS, MOST_STEPS,
            PIECES, Piece, SANDBOX, Setup, Step, Trouble, lesson_file, systems,
        };
        #[doc(hidden)]
        pub use lockscope_lesson::sandbox::{
            Example, LONGEST_SETUP, Mistakes, ProgramClient, ProgramSetup, data_words,
            line_in_text, program_words, service_for, services,
        };
    }
}

pub mod narrate {
    pub use lockscope_narrate::{
        ClientGroup, Compact, Count, Json, Missing, NodeReport, PROGRAM, Phase,
        TOO_LONG_FOR_MERMAID, Why, alike, amount, beliefs, bounds, carried, change, counts,
        differing, divergence, edit_sentence, edit_text, figure, fill, findings, fits_mermaid,
        folded_log, headline_at, holders, isolated, knows, lease_used, line_of, message_words,
        missing, moment, node_report, ordinal, own_report, own_time, own_world, phases, plan_json,
        reading, seen_sentence, seen_words, sentence_then, short_verdict, span, stopped, summary,
        sweep_csv, sweep_json, tally, turned, waits, why, why_text, with_article, without_pause,
        worth_telling,
    };
    #[doc(hidden)]
    pub use lockscope_narrate::{result, result_at};

    pub mod sweep {
        pub use lockscope_narrate::sweep::{
            against_limits, axis_value, distribution, fill_in, mean, method, quantity,
        };
    }

    #[doc(hidden)]
    pub mod adversary {
        pub use lockscope_narrate::adversary::{
            allowance_name, and, answer, answer_with_kinds, attack_sentence, blind_write, bounds,
            capital, clause, fault_count, kind_name, outcome, progress, request_of,
        };
        #[doc(hidden)]
        pub use lockscope_narrate::adversary::{
            blind_spots, cause_words, extra_name, no_own_flaw, or, pass_bounds, pass_goal,
        };
    }
}

pub mod site {
    pub use lockscope_site::{
        ChunkFiles, Folder, IMPORTED, Listing, Program, Site, preview_file, stays_online,
    };

    pub mod bundle {
        pub use lockscope_site::bundle::{BASE, DOCS, IN_A_CLONE, LESSONS, folder, join};
    }

    pub mod files {
        pub use lockscope_site::files::{
            Files, about, content_hash, read_folder, versioned, write_files, write_folder,
        };
    }

    pub mod http {
        pub use lockscope_site::http::{Lookup, listen, serve};
    }
}

pub mod sweep {
    pub use lockscope_sweep::{
        Axis, CLIENTS, Distribution, FIGURES, Figure, Line, MOST_RUNS, MOST_VALUES, ONE, Plan,
        Point, Results, Summary, Unit, round_step,
    };
}

pub mod ui {
    pub mod state {
        pub use lockscope_state::{
            AHEAD, Action, Destination, MOST_UNDO, SPEEDS, Snapshot, State, own_edits,
        };

        pub mod first_slide {
            pub use lockscope_site::pages::first_slide::{first_slide, preview_svg};
        }

        pub mod action {
            pub use lockscope_state::action::{
                Action, Against, AnswerAction, DebateAction, DragAction, EditAction, PageAction,
                PlaybackAction, PresentAction, SearchAction, SelectAction, StoryAction, TaskAction,
                WorkAction,
            };
        }

        pub mod address {
            pub use lockscope_state::address::{Route, is_local};
        }

        pub mod announcer {
            pub use lockscope_state::announcer::{
                Announcement, Announcer, DueAnnouncement, PACE, STILL,
            };
        }

        pub mod answer {
            pub use lockscope_state::answer::{CommittedAnswer, ResourceOutcome};
        }

        pub mod branches {
            pub use lockscope_state::branches::name_of;
        }

        pub mod drag {
            pub use lockscope_state::drag::DragHandle;
        }

        pub mod faults {
            pub use lockscope_state::faults::{Injection, MenuChoice, OCCASIONS};
        }

        pub mod keyboard {
            pub use lockscope_state::keyboard::{KeyCommand, Press, command_for, step};
        }

        pub mod live_verdict {
            pub use lockscope_state::live_verdict::LiveVerdict;
        }

        pub mod main_button {
            #[doc(hidden)]
            pub use lockscope_state::main_button::ASSIGNMENT_ROUTE;
            pub use lockscope_state::main_button::{MainButton, MainEffect};
        }

        pub mod model {
            pub use lockscope_state::model::{
                Act, Answers, ComparedRun, Comparison, DebatePosition, DialogKind, Drag, Editing,
                Explanation, Field, Fit, Hands, Notices, Number, Pace, Panel, Playback, Presenter,
                Selection, Stage, State, Story, Stride, Tab, Tasks, ThresholdResult, Tools, Trial,
                Verdicts, View, Work,
            };
        }

        pub mod number_field {
            pub use lockscope_state::number_field::{in_seconds, seconds};
        }

        pub mod other_edition {
            pub use lockscope_state::other_edition::EditionBranch;
        }

        pub mod own_file {
            #[doc(hidden)]
            pub use lockscope_state::own_file::packed_lesson;
            pub use lockscope_state::own_file::{OwnFile, is_saved_work};
        }

        pub mod playhead {
            pub use lockscope_state::playhead::{Playhead, StepSize};
        }

        pub mod progress {
            pub use lockscope_state::progress::{Progress, time_at, y_at};
        }

        pub mod race {
            pub use lockscope_state::race::{OpenRace, typed_faults};
        }

        pub mod saved_format {
            pub use lockscope_state::saved_format::{read, write};
        }

        pub mod saved_key {
            pub use lockscope_state::saved_key::{Origin, SavedKey};
        }

        pub mod saved_store {
            pub use lockscope_state::saved_store::{
                Imported, KEY, OLD_KEY, SavedStore, StorageStatus, TextStorage, import_summary,
            };
        }

        pub mod saved_work {
            pub use lockscope_state::saved_work::{SavedAnswer, SavedWork, Snapshot, Solved, Undo};
        }

        pub mod script {
            pub use lockscope_state::script::{
                Content, Script, Slide, first_harm, plain_text, variant_index,
            };
        }

        pub mod settings {
            pub use lockscope_state::settings::{
                Motion, NamedValues, PageSettings, Theme, Verbosity,
            };
        }

        pub mod shown_run {
            #[doc(hidden)]
            pub use lockscope_state::shown_run::simulated;
            pub use lockscope_state::shown_run::{PictureLayout, ShownRun, own_edits};
        }

        pub mod sweep {
            pub use lockscope_state::sweep::{SweepForm, Varied};
        }

        pub mod tasks {
            #[doc(hidden)]
            pub use lockscope_state::tasks::HOMEWORK_PAGE;
            pub use lockscope_state::tasks::StepStatus;
        }

        pub mod time_scale {
            pub use lockscope_state::time_scale::{TimeScale, percent};
        }

        pub mod workbench_logic {
            pub use lockscope_state::workbench_logic::WorkbenchLogic;
        }

        #[doc(hidden)]
        pub mod adversary {
            pub use lockscope_state::adversary::{Choices, goals, worst_first};
        }

        #[doc(hidden)]
        pub mod problem {
            pub use lockscope_state::problem::{
                PackedProblem, ProblemLink, client_marks, page_id, stage_of,
            };
        }

        #[doc(hidden)]
        pub mod race_lanes {
            pub use lockscope_state::race_lanes::{LaneNews, RaceLane};
        }

        pub mod strings {
            pub use lockscope_state::strings::{
                A_QUESTION, ABOVE_EQUAL, ADD, ADD_CLIENT, ADD_EDIT, ADD_FAULT, ALL, ALL_CLAIMS,
                ALL_CLAIMS_TITLE, ALL_LESSONS, ALL_PARTS, ALL_RECORDINGS, ALWAYS_HARM, ANSWERED_BY,
                ANSWERS, ASK_AGAIN, ASK_TRAY, ASK_UNCHANGED, ASK_WHY, AT_START, BACK_TO_STORY,
                BACK_TO_SUMMARY, BAD_COUNT, BAD_LENGTH, BECAUSE, BEYOND_THE_END, BRANCHES,
                BUILD_INCIDENT, CANNOT_RUN, CHANGE_THE_RUN, CHECKED, CLEAR, CLOSE, CLUSTER,
                COMMANDS_COPIED, COMPARE, COMPARE_FIXED, COMPARE_UNFIXED, COMPARED, COPIED,
                COPY_COMMANDS, COPY_FRAME, COPY_LINK, COPY_MERMAID, COPY_MOMENT, COPY_REFUSED,
                DECIDES_IT, DECISIONS, DELETE, DELIVER, DESIGN, DIAGRAM, DISCARD, DO_HARM, DOWN,
                DRAG, DRAW_SEED, EARLIER, EARLIER_REMARKS, EDIT_EXAMPLE, EDITS, EDITS_AS_TEXT,
                EDITS_FULL, EDITS_OF_OTHER_VERSION, EMPTY_EDIT, END_BLANK, EVENTS, EVIDENCE_OPENS,
                EVIDENCE_TITLE, EXPORT, FALLEN, FEWER_FAULTS, FIELD_HINT, FIGURE, FIGURES_DIFFER,
                FILES, FIND, FIND_SHORTEST_PAUSE, FIRST_AND_SECOND, FIXES, FOG_LIFTED, FOR_A_CLASS,
                FORGET, FORGETS, FORGOTTEN, FRAME_COPIED, FRAME_IS_LOCAL, FRAME_OF_RUN_COPIED,
                GAVE_UP, GO, GO_BUTTON, GO_DEEPER, GO_ON, GO_THERE, GO_TO_STEP, GOAL_IN_THIS_RUN,
                GOAL_MET, GOAL_REACHED, GOAL_UNSEEN, GOES_ON, HAPPENED, HARM_OPENED, HELP, HINT,
                HISTORY, HOLDS, HOW_TO_READ, IN_AN_INTERVIEW, INCIDENT_OFFER, ITS_CLOCKS, ITS_NEXT,
                KEEPS_NO_MORE, KEEPS_NOTHING, KEYS, KEYS_NOTE, KEYS_TITLE, KINDS_OF_HARM, KNOWS,
                KNOWS_TABLE, LATER, LATEST, LEAVE, LEAVE_TASK, LENGTH, LESSON_CHANGED, LESSON_RUNS,
                LESSON_SEED, LET_IT_DIE, LET_THE_RUN_DECIDE, LETTER_KEYS, LETTERS, LIFT_FOG,
                LINE_EVENT, LINK_COPIED, LINK_DAMAGED, LINK_NOT_COPIED, LINK_TITLE, LOADING,
                LOCK_SERVICE, LOOSE, MAIN_KEY, MORE_FAULTS, MOTION, MOTIONS, MY_INCIDENT, NAME,
                NAME_IT, NAME_OF_RUN, NO_DIAGRAM_NAME, NO_EDITS, NO_FIGURE_DIFFERS, NO_LENGTH,
                NO_MESSAGE, NO_OCCASION, NO_PROGRAM, NO_READER, NO_SUCH_RUN, NO_SWEEPER,
                NO_VARIANT, NOBODY_LEFT, NOT_COPIED, NOT_IN_THE_STORY, NOT_SAVED, NOT_SEEN,
                NOT_TRIED, NOT_UTF_8, NOT_YET_EXECUTED, NOTHING_MORE_SEEN, NOTHING_SELECTED,
                NOTHING_YET, ON_NOTHING, ON_SCREEN, ONE_EVENT_BACK, ONE_EVENT_FORWARD, ONE_TASK,
                OPEN_BRANCH, OPEN_FILE, OPEN_NEWEST, OPEN_SHARE, OPEN_SWEEP, OTHER_FAULTS,
                OWN_FAULT_AT, PAGE_NOT_LOADED, PART_BACK, PAST_STAYS, PAUSE_BEFORE,
                PERSPECTIVE_ASLEEP, PERSPECTIVE_NOTE, PICTURE, PIN_AGAIN, PLAY_ON, PLAY_RUN,
                PLAY_SPEED, PLAY_STORY, PLAY_THIS_RUN, PLAYBACK, POINT_AT_A_LANE, POSITION,
                PRESENT, PRESENT_KEYS, PRESENT_KEYS_TITLE, PRINT, PROGRAM, PROGRAM_OVER, PROVE,
                PROVE_ABOUT, PROVE_AGAIN, PROVE_BOUNDS, PROVE_CAPTION, PROVE_ON, PROVE_STOP,
                QUESTION_SKIPPED, RACE_AGAIN, RACE_ALL, RACE_FIELD, RACE_MENU_HINT,
                RACE_NOT_COPIED, RACE_OWN_FAULTS, RACE_PRINT, RACE_SCRIPTS, RACE_SINGLE_RUN,
                RACE_STORY, READ_AS_TEXT, REAL_SERVER, RECALL, REDO, REDONE, REMEMBER, REMOVE,
                RENAME, RESULT, RESUME_STORY, REWIND, ROUNDS, RULES_AND_EVIDENCE, RUN_IS_OVER,
                RUN_SAVED, SAVE, SAVE_JSON, SAVE_LESSON_FILE, SAVE_MARKDOWN, SAVE_SVG, SAVE_WORK,
                SAVED_RUNS, SCOREBOARD, SELECTED, SELECTED_EVENT, SEND, SEND_A_TOKEN, SETTINGS,
                SETUP, SHOW, SHOW_ANSWER, SHOW_ATTACK, SHOW_SOLUTION, SHOWN_BY, SHOWS_CLUSTER,
                SHOWS_DIAGRAM, SOLUTION_SHOWN, SPEED_OF_CLOCKS, START_OVER, STARTS_AT, STAYS,
                STEP_BACK, STEP_BY, STEP_DONE, STEP_FORWARD, STEP_GIVEN, STEP_OPEN, STEP_SIZES,
                STEPS_AND_HINTS, STOP_IT, STOP_PLAYING, STOP_RUN, STORY, SUMMARY, SWEEP,
                SWEEP_ABOUT, SWEEP_CHART, SWEEP_CLIENTS, SWEEP_CSV, SWEEP_GO_ON, SWEEP_JSON,
                SWEEP_MEAN, SWEEP_MEASURE, SWEEP_ONLY_SEED, SWEEP_PROGRESS, SWEEP_RANDOM,
                SWEEP_RUNS, SWEEP_START, SWEEP_STOP, SWEEP_TITLE, SWEEP_VALUES, SWEEP_VARY,
                SWEEP_WORST_RUN, SYSTEM_NOT_LOADED, TAB_CHANGE, TAB_INSPECT, TAB_MORE, TAB_RUNS,
                TASKS, TEACHER, THE_ANSWER, THEME, THEMES, TOKEN_IS_NOT_ALL, TOO_LONG_TO_SEARCH,
                TOOLS, TRY_AGAIN, TWO_SIDES, UNDO, UNDO_CHANGE, UNDONE, UNREADABLE, VALUE_REFUSED,
                VERBOSITIES, VERBOSITY, VERDICT_DETAILS, VERDICT_FIGURES, WAS_RENEWED,
                WATCH_THIS_RUN, WAY_TO, WHICH, WHICH_JOB, WHICH_SERVICE, WHICH_TROUBLE, WHICH_TTL,
                WHICH_WORK, WHOLE_RUN, WHOSE_PROGRAM, WHY_IS_FOG, WHY_NOT, WHY_TITLE,
                WITH_AND_WITHOUT, WITH_CHANGES, WITH_FIX, WITHOUT_FIX, WORK_SAVED, WORK_STAYS,
                WORKBENCH_KEYS, WORKBENCH_KEYS_TITLE, WORKBENCH_NOT_LOADED, WORKBENCH_SWITCH,
                YET_REJECTED, YET_STALE, YOUR_OWN_RUN, act_on, agreed, all_tried, answer_tag,
                at_character, at_speed, attack_of, attack_shown, back_to_value, bad_moment,
                bad_seconds, basis, borrowed_run, branch_name, branch_opened, branches_kept,
                break_node, cannot_compare, card_of, change_of_run, check_word, claims, client,
                counting, deleted, design, diagram_name, drag_handle, edit_left_out, edit_unread,
                edition, edition_shown, edits_added, event_number, events_seen, every_pause_in,
                feedback, file_has_errors, file_not_opened, fix_holds, from_file, go_to,
                goal_missed, hands_counted, hands_for, harmful_pauses, heard, in_line, in_seconds,
                keeps_foreign, label_came_of, label_pinned, left_out, less, lesson, level,
                longest_time, made, more, more_lines, more_queued, needs_file, never_harm,
                newer_link, next_lesson, next_slide, no_edition, no_node, no_run, no_task,
                not_built, not_imported, not_loaded, not_opened, not_readable, not_runnable,
                number, number_word, numbered_run, of, offered, older_branches, older_link,
                open_harm, open_without_pause, other_rules, page_title, parts_unread, pause_before,
                pause_client, paused_for, perspective_picture, perspective_title, pin_about,
                pin_it, pin_title, point_name, point_of, position, program_of, protected, reading,
                remove, removed, renamed, revived, saved_as, see_as, see_attack, seed_drawn,
                seed_is, sees_as, selected, selected_event, sent, setting_label, setup_changed,
                show_picture, sorted, speed, stale_from, starts_at, step_up_to, stopped_counting,
                stopped_trying, stopped_until, story_picture_name, stumbled, sweep_failed,
                sweep_runs_wanted, switched, threshold_found, time_waits, titled, together_with,
                too_large, too_many_edits, tray, trouble, try_fix, trying, ttl_name, ttl_set,
                varied, wake, where_from, why_node, why_told, with_wakeups,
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
                WATCH_ATTACK, adversary_about, allowed_faults, bet_question, bet_result,
                job_button, more_failed_reads, part_number, part_of, program_title, topology_name,
            };

            #[doc(hidden)]
            pub mod problem {
                #[doc(hidden)]
                pub use lockscope_state::strings::problem::DATA_SETS;
                pub use lockscope_state::strings::problem::{
                    ATTACK, ATTACKING, BEFORE_PLAYING, BOUNDS, BRING_BACK, COPY_BY_HAND, COPY_LINK,
                    COPY_RUN_LINK, ENDED, FAULTS, FIX_FIRST, FROM_LINK, GOAL, LADDER, LINK_CUT_OFF,
                    NOT_KEPT, OPEN_MY_OWN, OUTDATED, PLAY, REPLAY, SOLVED, START_AGAIN,
                    STILL_BREAKS, STOP_ATTACK, TASK, THE_PROBLEM, TO_MODEL_ANSWER, TO_PROGRAM,
                    TO_SANDBOX, UNDO_MY_FAULTS, WITHSTOOD, WORLD, WRITE_IT, editor_title,
                    lesson_link, link_refused, mend_first, next_hint, next_problem, step,
                };
            }
        }
    }

    pub use crate::released::ui::state::strings;
}

pub mod judge {
    pub use lockscope_core::judge::{
        Ask, Ballot, BeliefEnd, CellId, Cells, Effect, EventMark, EventSpec, Grant, Harm, Hearing,
        History, Interval, IntervalKind, Judge, LockId, MarkIcon, MarkTone, Mode, Operation,
        Orphaned, OwnEvent, Reason, Rejection, Repeat, RowId, Seat, Section, SectionEnd,
        ServerRole, SessionState, Setup, Span, Stall, Subject, Targets, Testimony, Token, TruthEnd,
        Unmet, Weight, Work, Write, judge, total, union, without,
    };
    #[doc(hidden)]
    pub use lockscope_core::judge::{Measure, SealedReport, WaitFor};
}

pub mod run {
    pub use lockscope_core::run::{
        Branch, Branches, Divergence, Edit, EditArgument, EditError, EditForm, EditNumber,
        EditTarget, FAULTS, FaultEvent, FaultSpec, Firsts, KEYFRAME_EVERY, LONGEST, LONGEST_NAME,
        Link, MOST_CELLS, MOST_EDITS, MOST_NODES, MOST_STEP, MOST_UNNAMED, MenuButton, MenuSlot,
        RuleRef, RunKey, SyntaxDoc, Ways, When, fault_offers, lengthen, node_ids, parse_edit,
        rules_behind, shorten, tidy,
    };

    pub mod event {
        pub use lockscope_core::run::event::{
            Weight, client, common_kinds, concerns, first_redelivery, grant, grantee, kind, kinds,
            lock, token, token_of, value, weight,
        };
        #[doc(hidden)]
        pub use lockscope_core::run::event::{is_declared, is_overwrite};
    }

    pub mod link {
        pub use lockscope_core::run::link::{
            FIRST_EDITION, Integrity, Link, ParsedLink, RULES, VERSION, decode, encode, run_mark,
        };
    }

    pub mod perspective {
        pub use lockscope_core::run::perspective::{
            Observation, ObservationKind, Perspective, alike,
        };
    }

    pub mod why {
        pub use lockscope_core::run::why::{
            CauseChain, Lag, MisreadQueue, answer, ended, forgotten, is_deleted_by_hand,
            is_presumed, known, lag, look, observed, put_off, reasons, refused, refuser, steps,
            thread,
        };
    }
}

pub mod search {
    pub use lockscope_core::search::{
        CHECKS, CheckResult, Compile, CrashMoment, CrashPoint, CrashSearch, DOWNTIME,
        ExhaustiveSearch, Goal, HarmCount, HarmCounter, HarmCounts, MOST_WORK, Mix, NoThreshold,
        PauseOutcome, ScannedPlace, Schedule, SearchGoal, Swap, Threshold, TriedSchedule,
        find_threshold, find_threshold_between,
    };
}

pub mod sim {
    pub use lockscope_core::sim::{
        Actor, Binary, Causes, Clock, ClockKind, Clocks, ConnId, CrashKind, Cx, Discard, Disk,
        Domain, Event, Execution, Expr, Fault, Flow, Halt, Instr, LONGEST_LINE, Lexeme, Limit,
        Line, LineError, Local, LocalNames, MOST_AT_ONCE, MOST_EVENTS, MOST_INSTRUCTIONS,
        MOST_LINES, MOST_NESTED, MOST_STEPS, MessageFault, MessageInfo, MsgId, Outcome, Pc,
        Pending, Plan, ProcPlan, Purpose, RUN_BUDGET, Ratio, Record, Scanner, Set, Sink, Stop,
        StopEffect, Table, TableEntry, Task, TaskState, TimerId, Trigger, Waiting, What, World,
        instead, keyed, list, local_name, meant, parse, reference, sort, sort_by, sort_by_key,
        up_to,
    };
    #[doc(hidden)]
    pub use lockscope_core::sim::{Cut, Language, Statement, narrow_form, statements};
}

pub mod systems {
    pub use lockscope_core::systems::{
        AdminCommand, Basis, Body, COMMON, CellAccess, CellCall, Client, ClientCx, ClientState,
        Condition, Content, Deployment, Example, Fact, Gateway, Group, Inquiry, JobSubject,
        KEY_COLUMN, LockCall, LockClient, LockStep, Locks, NotLoaded, NumberFormat, ON_DISK, Op,
        OwnOp, OwnWord, ParseWord, Piece, Preset, RESOURCE_RULES, Requests, Resource, Rule, Rules,
        ServerSpec, Setting, SettingKind, Settings, SettingsError, Spell, Stored, System, TableRow,
        TableSpec, TranscriptSteps, UNNUMBERED, UNORDERED, Vocabulary, WordDoc, Wording, WorkRole,
        asks, by_hand, is_unordered, link_origins, link_writes, lock_to_delete, parse_word,
        report_deletion,
    };

    pub mod consensus {
        pub use lockscope_core::systems::consensus::{
            ElectionState, LeaderLink, LogEntry, Member, MemberEffect, MemberRole, Message,
            Notification, Peer, QuorumPacket, RaftEffect, RaftEntry, RaftMember, RaftMessage, Rpc,
            Stamp, Timing, Vote,
        };
    }

    pub mod etcd {
        pub use lockscope_core::systems::etcd::{
            Compare, Config, Error, Etcd, Event, Field, Key, KeyValue, Keys, LeaseId, Op, Packet,
            Put, Range, Reply, Request, Response, Server, Txn, Version, Watch,
        };
    }

    pub mod postgres {
        pub use lockscope_core::systems::postgres::Postgres;

        pub mod engine {
            pub use lockscope_core::systems::postgres::engine::{
                AdvisoryKey, Answer, Context, Database, Expr, Function, Interrupt, Isolation,
                LockEntry, LockTag, OnConflict, Order, Progress, Query, Row, RowAction, RowState,
                Scan, Scope, SequenceId, SessionId, SqlState, Statement, TableDef, TableId,
                TransactionStatus, TryRule, Value, WaitPolicy,
            };
        }
    }

    pub mod redis {
        #[doc(hidden)]
        pub use lockscope_core::systems::redis::key_command;
        pub use lockscope_core::systems::redis::{
            Bounds, Command, ConfigParameter, DEFAULT_FSYNC, Engine, Fsync, KeyEntry, KeyEvent,
            KeyValue, Keyspace, Lifetime, LockKeys, Notify, PROFILES, Packet, Persistence, Policy,
            REDLOCK_RULES, Redis, Redlock, Refusal, ReplicationMessage, Reply, SERVER_RULES,
            Script, ScriptCall, Server, SetCommand, SetCondition, SetReply, Start, Text, Version,
            Witness, default_save,
        };

        pub mod redlock {
            pub use lockscope_core::systems::redis::redlock::{drift, quorum, validity};
        }
    }

    pub mod zookeeper {
        pub use lockscope_core::systems::zookeeper::{
            AddWatch, Change, Code, CreateMode, PROFILES, Packet, Password, Path, Reply, Request,
            Server, SessionId, Start, Stat, WatchKind, ZooKeeper, Zxid, number_of,
        };
    }
}

pub use crate::released::lesson::input;

pub use crate::released::lesson::sandbox;

pub mod parallel {
    pub use lockscope_site::parallel::{in_order, map};
}
