//! Lockscope simulates distributed locks, judges each run, and shows it as text and diagrams.
//!
//! This library only re-exports the packages in `src/`. Its paths stay the same in every release,
//! and theirs may change. `ARCHITECTURE.md` describes them. Start reading at [`run::Run::of`].

pub use lockscope_cli as cli;
pub use lockscope_conformance as conformance;
pub use lockscope_core::{judge, run, search, sim, systems};
pub use lockscope_lesson::{self as lesson, input, sandbox};
pub use lockscope_narrate as narrate;
pub use lockscope_site::parallel;
pub use lockscope_sweep as sweep;

/// Space-time diagrams and charts.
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

/// Builds a static site from a folder of lessons, and serves it on this machine.
pub mod site {
    pub use lockscope_site::{
        ChunkFiles, Folder, IMPORTED, Listing, Program, Site, bundle, files, http, preview_file,
        stays_online,
    };
}

/// The lesson page.
pub mod ui {
    pub use lockscope_state::strings;
    #[cfg(target_arch = "wasm32")]
    pub use lockscope_web::{WORKBENCH_CHUNK, WorkbenchChunk, start};

    /// What the lesson page shows, and every change to it.
    pub mod state {
        pub use lockscope_site::pages::first_slide;
        pub use lockscope_state::*;
    }
}
