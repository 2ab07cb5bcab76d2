//! The lanes of a race: how each design stands at a moment of the clock that they share.

use std::rc::Rc;

use lockscope_cluster::Cluster;
use lockscope_core::judge::Testimony;
use lockscope_core::run::Run;
use lockscope_core::sim::{EventId, Micros};
use lockscope_lesson::{Finish, Race, Standing};
use lockscope_narrate::{self as narrate, Tone};

use crate::strings;

/// One design's run.
#[derive(Debug)]
pub struct RaceLane {
    /// The design's title.
    pub title: String,
    /// How its run ends.
    pub finish: Finish,
    /// The time of its last news.
    pub end: Micros,
    /// What happens on the way, in order.
    pub news: Vec<LaneNews>,
    /// The race's cell from the start, and after each write.
    amounts: Vec<(Micros, String)>,
    result: String,
}

/// Something that happens in a lane.
#[derive(Debug)]
pub struct LaneNews {
    /// When it happens.
    pub at: Micros,
    /// How much it matters.
    pub tone: Tone,
    /// One short sentence.
    pub words: String,
}

impl RaceLane {
    /// Reads a design's run.
    pub fn of(race: &Race, standing: &Standing) -> RaceLane {
        let cluster = Cluster::of(Rc::new(Run::of(standing.run.compiled.clone())));
        let run = cluster.run();
        let news = Vec::from_iter(cluster.remarks().iter().map(|remark| LaneNews {
            at: run.record.event(EventId(remark.event)).at,
            tone: remark.tone,
            words: remark.title.clone(),
        }));
        let first = cluster.scene(Default::default());
        let is_raced = |cell| run.names().cell(cell) == race.cell;
        let mut values = first.servers.iter().flat_map(|server| &server.values);
        let first = values.find(|value| is_raced(value.cell)).map(|value| value.value);
        let writes = run.record.events.iter().filter_map(|event| match event.note()? {
            Testimony::Accept(op, write, ..) if is_raced(op.cell) => Some((event.at, write.value)),
            _ => None,
        });
        let amounts = first.map(|value| (Micros::ZERO, value)).into_iter().chain(writes);
        let amounts = Vec::from_iter(amounts.map(|(at, value)| (at, narrate::amount(run, value))));
        let times = news.iter().map(|news| news.at).chain(amounts.iter().map(|(at, _)| *at));
        let result = match standing.finish {
            Finish::Correct => strings::LANE_CORRECT.into(),
            Finish::Incomplete if !run.judgement.decides_harm() => strings::LANE_UNDECIDED.into(),
            Finish::Incomplete => {
                strings::lane_incomplete(&race.cell, &narrate::amount(run, race.expected))
            }
            Finish::Harmed => narrate::headline(run).word,
        };
        let (title, finish) = (standing.title.clone(), standing.finish);
        RaceLane { title, finish, end: times.max().unwrap_or_default(), news, amounts, result }
    }

    /// What the race's cell holds at a time.
    pub fn amount(&self, now: Micros) -> &str {
        self.amounts.iter().rfind(|(at, _)| *at <= now).map_or("", |(_, amount)| amount)
    }

    /// The latest news at a time. After the lane's end, its result.
    pub fn words(&self, now: Micros) -> &str {
        let latest = self.news.iter().rfind(|news| news.at <= now);
        if now > self.end { &self.result } else { latest.map_or("", |news| &news.words) }
    }
}
