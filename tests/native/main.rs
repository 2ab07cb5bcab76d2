//! The native tests, in one folder for each room. They form one program, so cargo links them once.

mod sim {
    mod clocks;
    mod faults;
    mod shorter_delays;
}
mod editor {
    mod rewrites;
    mod typing;
    mod warnings;
}
mod judge {
    mod brute_force;
    mod causes;
    mod conditions;
    mod deposits;
    mod hand_made_locks;
    mod messages;
    mod progress;
    mod promises;
    mod reports;
    mod rounds;
    mod rows;
    mod sections;
    mod serial_orders;
    mod verdicts;
    mod work;
}
mod systems {
    mod conditional_writes;
    mod deletion;
    mod etcd;
    mod evidence;
    mod fence;
    mod handover;
    mod interface;
    mod kafka;
    mod postgres;
    mod postgres_designs;
    mod postgres_engine;
    mod postgres_isolation;
    mod pretend_system;
    mod records;
    mod redis;
    pub mod redis_commands;
    mod redis_failover;
    mod redis_libraries;
    mod redlock;
    mod redlock_commands;
    mod redlock_validity;
    mod refusals;
    mod renewal;
    mod resource;
    mod saga;
    mod sent_tokens;
    mod shutdown;
    mod zookeeper;
    mod zookeeper_calls;
    mod zookeeper_ensemble;
    mod zookeeper_lock;
    mod zookeeper_mistakes;
    mod zookeeper_places;
    mod zookeeper_sessions;
    mod zookeeper_words;
}
mod run {
    pub mod blocks;
    mod budget;
    mod computing;
    mod fault_table;
    pub mod given;
    mod language;
    mod links;
    mod perspective;
    mod properties;
    pub mod random_scripts;
    mod real_languages;
}
mod adversary {
    mod advisor;
    mod cases;
    mod causes;
    mod checks;
    mod grid;
    mod planted;
    mod planting;
    mod reductions;
    mod replays;
    mod rounds;
    mod search;
}
mod homework {
    mod files;
    mod grading;
    mod students;
    pub mod support;
}
mod problem {
    mod attempts;
    mod mutants;
    mod page;
    mod redlock;
    mod reports;
}
mod search {
    mod crash_points;
    mod exhaustive;
}
mod narrate {
    mod causes;
    mod claims;
    mod durations;
    mod equivalent_programs;
    mod evidence;
    mod exports;
    mod headline;
    mod incidents;
    mod live_verdict;
    mod lock_designs;
    mod origins;
    mod own_calls;
    mod phases;
    mod planted_lines;
    mod sentences;
    mod sessions;
    mod short_verdict;
    mod stalls;
    mod why;
    mod why_not;
    mod why_sessions;
}
mod diagram {
    mod consensus;
    mod crop;
    mod disconnects;
    mod layout;
    mod lesson_words;
    pub mod rows;
    mod story;
    mod timing;
    mod timing_stalls;
    mod truth;
}
mod cluster {
    mod agreement;
    mod hand;
    mod insides;
    mod program_text;
    pub mod scenes;
    mod sessions;
    pub mod story_terms;
    pub mod support;
    mod timing_lanes;
}
mod lesson {
    mod claims;
    mod course;
    mod files;
    mod languages;
    mod manual;
    mod manual_links;
    mod race;
    mod story;
    mod tasks;
}
mod conformance {
    mod etcd;
    mod postgres;
    mod real_server;
    mod redis;
    mod zookeeper;
}
mod ui {
    mod address;
    mod announcer;
    mod branches;
    mod cards;
    mod client_letters;
    mod debate;
    mod designs;
    mod drag;
    mod editions;
    mod goals;
    mod hand;
    mod number_field;
    mod own_file;
    mod page;
    mod sandbox;
    mod saved_work;
    mod settings;
    mod stage;
    mod story;
    pub mod support;
    mod tasks;
    mod without_workbench;
    mod work_file;
    mod workbench;
}

mod architecture;
mod article;
mod cli;
mod documents;
mod fuzz;
mod out_folder;
mod playground {
    mod claims;
    mod controls;
    mod current_captions;
    mod dead_ends;
    mod first_stories;
    mod folded_rows;
    mod free_captions;
    mod free_play;
    mod guided_round;
    pub mod learner;
    mod links;
    mod pace;
    mod random_presses;
    mod row_faults;
    mod scenarios;
    mod steps;
    mod surfaces;
    mod timing;
    mod timing_labels;
}
mod quiz;
mod released;
mod search_index;
mod start_page;
mod support;
mod sweep;
mod tools;
