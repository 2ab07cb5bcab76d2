//! Plays the start page's playground as the browser does, frame by frame.

use std::rc::Rc;
use std::sync::LazyLock;

use lockscope_cluster::Act;
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{Micros, ProcId};
use lockscope_lesson as lesson;
use lockscope_lesson::Lesson;
use lockscope_playground::{Mode, Play, Playground, Press, words};
use lockscope_state::Action;
use lockscope_state::action::PlaybackAction;
use lockscope_state::stage::progress::Progress;

use crate::cluster::support::buttons;

pub const FILE: &str = include_str!("../../../lessons/playground.toml");
/// It has no scenarios.
pub const SECOND_EDITION: &str = include_str!("../../../lessons/earlier/playground-2.toml");
pub const SIXTH_EDITION: &str = include_str!("../../../lessons/earlier/playground-6.toml");
pub const TABS: [usize; 3] = [LEASE, ZOOKEEPER, REDLOCK];
pub const LEASE: usize = 0;
pub const ZOOKEEPER: usize = 1;
pub const REDLOCK: usize = 2;
pub const A: ProcId = ProcId(0);
pub const B: ProcId = ProcId(1);
pub const FRAME_MILLIS: f64 = 50.0;

pub fn parsed(text: &str) -> Lesson {
    lesson::draft_of_bytes("playground.toml", text.as_bytes()).runnable().unwrap()
}

pub fn read(text: &str) -> Result<Rc<Playground>, String> {
    let mut file = Playground::of(parsed(text));
    file.add_scenarios(text)?;
    let packed = file.pack();
    Ok(Rc::new(Playground::unpack(&packed).expect("the page can read it")))
}

/// The built-in playground, as the page gets it.
pub fn file() -> Rc<Playground> {
    static PACKED: LazyLock<String> = LazyLock::new(|| read(FILE).unwrap().pack());
    Rc::new(Playground::unpack(&PACKED).unwrap())
}

#[derive(Clone)]
pub struct Learner {
    pub play: Play,
    /// The time on screen. Between two events it is ahead of the playhead.
    pub now: Micros,
    /// The press on the stage that has led here, if it was one.
    pub last_act: Option<Act>,
    /// The clock, which knows how long the caption has stood. A press starts a new one.
    progress: Option<Progress>,
}

impl Learner {
    pub fn of(play: Play) -> Learner {
        Learner { now: play.state.head().at, play, last_act: None, progress: None }
    }

    pub fn guided(tab: usize) -> Learner {
        Learner::of(Play::open(&file(), tab, Mode::Story).unwrap())
    }

    pub fn free(tab: usize) -> Learner {
        Learner::of(Play::open(&file(), tab, Mode::StoryWithControls).unwrap())
    }

    /// Free play on a frozen edition, in which A starts at once and no message is delayed.
    pub fn frozen(tab: usize) -> Learner {
        static PACKED: LazyLock<String> = LazyLock::new(|| read(SIXTH_EDITION).unwrap().pack());
        let file = Rc::new(Playground::unpack(&PACKED).unwrap());
        Learner::of(Play::open(&file, tab, Mode::StoryWithControls).unwrap())
    }

    /// A first story at the stop whose button pauses A.
    pub fn holding(tab: usize) -> Learner {
        let mut stops = Learner::guided(tab).stops().into_iter();
        stops.find(|stop| stop.play.main_label().unwrap().starts_with("Pause")).unwrap()
    }

    /// The rest of the scenario, at each of its stops.
    pub fn stops(mut self) -> Vec<Learner> {
        let mut stops = Vec::new();
        loop {
            self.watch(60_000.0);
            stops.push(self.clone());
            if self.play.is_scenario_over() {
                return stops;
            }
            assert!(stops.len() < 12, "{} leads nowhere", self.play.scenario_name());
            self.press(Press::Main);
        }
    }

    /// Each built-in scenario at its start.
    pub fn in_each_scenario() -> Vec<Learner> {
        let (file, mut learners) = (file(), Vec::new());
        for tab in TABS {
            let play = Learner::guided(tab).play;
            learners.extend(
                file.scenarios_of(tab)
                    .map(|(name, _)| Learner::of(play.in_scenario(name).unwrap())),
            );
        }
        learners
    }

    pub fn run(&self) -> Rc<Run> {
        self.play.state.show().run.clone()
    }

    pub fn is_playing(&self) -> bool {
        self.play.state.playback().playing
    }

    pub fn send(&mut self, action: Action) {
        *self = Learner::of(self.play.after(action));
    }

    pub fn playback(&mut self, action: PlaybackAction) {
        self.send(Action::Playback(action));
    }

    pub fn act(&mut self, act: Act) {
        self.send(Action::Hand(act, self.now));
        self.last_act = Some(act);
    }

    pub fn press(&mut self, press: Press) {
        *self = Learner::of(self.play.press(press, self.now));
    }

    /// The buttons of the cluster, with the menu of this node open.
    pub fn buttons(&self, menu: Option<ProcId>) -> Vec<(String, Act)> {
        let (state, options) = (&self.play.state, self.play.options());
        let options = lockscope_cluster::Options { menu, ..options };
        buttons(&state.show().cluster().picture(state.head().moment(), &options))
    }

    /// Presses the button with this name.
    pub fn click(&mut self, name: &str) {
        let all = self.buttons(None);
        let button = all.iter().find(|(own, _)| own == name);
        self.act(button.unwrap_or_else(|| panic!("no button {name} among {all:?}")).1);
    }

    /// Watches for at most this long. Returns the real time that has passed, in milliseconds.
    pub fn watch(&mut self, most: f64) -> f64 {
        let from_here = |own: &Learner| {
            let mut progress = Progress::with_stop(&own.play.state, own.play.stop());
            progress.at = progress.at.max(own.now.0 as f64);
            progress
        };
        let (mut progress, mut millis) = (self.progress.unwrap_or_else(|| from_here(self)), 0.0);
        while self.is_playing() && millis < most {
            if let Some(action) = progress.advance(&self.play.state, FRAME_MILLIS, false) {
                let stop = self.play.stop();
                self.playback(action);
                if self.play.stop() != stop {
                    progress = from_here(self);
                }
            }
            if self.is_playing() {
                self.now = self.now.max(Micros(progress.at as u64));
            }
            millis += FRAME_MILLIS;
        }
        self.progress = Some(progress);
        millis
    }

    /// Watches until time stops by itself.
    pub fn watch_to_stop(&mut self) -> f64 {
        assert!(self.is_playing(), "time stands: {}", self.words());
        let millis = self.watch(600_000.0);
        assert!(!self.is_playing());
        millis
    }

    /// All words in the panel.
    pub fn words(&self) -> String {
        let words = words(&self.play);
        let parts = [words.action, words.caption.title, words.caption.text, words.prompt];
        Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" ")
    }

    /// What the balance lacks of the deposits that the storage has accepted so far.
    pub fn missing_money(&self) -> i64 {
        let (run, mut missing, mut balance) = (self.run(), 0, 100);
        let count = self.play.state.head().event.map_or(0, |event| event as usize + 1);
        let mut read = vec![0; run.names().nodes.len()];
        for event in &run.record.events[..count] {
            match event.note() {
                Some(Testimony::Serve(op, _, value)) => {
                    read[usize::from(op.section.client.0)] = *value;
                }
                Some(Testimony::Accept(op, write, ..)) => {
                    missing += balance - read[usize::from(op.section.client.0)];
                    balance = write.value;
                }
                _ => {}
            }
        }
        missing
    }
}
