//! Sweeps in the page: the one that a part shows, and the workbench's form for one's own.

use lockscope_core::run::{Edit, EditNumber};
use lockscope_core::sim::Micros;
use lockscope_core::systems::SettingKind;
use lockscope_lesson::{SourceText, Sweep, SweepLine};
use lockscope_narrate::sweep::distribution;
use lockscope_sweep::{CLIENTS, Distribution};

use crate::current_run::Number;
use crate::{State, strings};

/// A time that no edit has. It keeps a number's place while the edit is printed.
const PLACE: Micros = Micros(86_399_999_999);

/// What the workbench can vary.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Varied {
    /// A setting that is a duration.
    Setting(&'static str),
    /// The moment or the length of a fault.
    Fault(Number),
    /// The number of clients.
    Clients,
}

/// The workbench's form.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SweepForm {
    /// What varies.
    pub varied: Varied,
    /// Its values, as typed.
    pub values: String,
    /// The time of a fault that each run draws anew.
    pub random: Option<Number>,
    /// The key of the figure.
    pub figure: String,
    /// The runs of each value, as typed.
    pub runs: String,
}

impl State {
    /// The sweep that stands in place of the picture.
    pub fn shown_sweep(&self) -> Option<&Sweep> {
        let sweep = self.lesson().sweep_of(self.slide().content.part(self.lesson())?);
        sweep.filter(|_| self.shows_story() && !self.shows_full_picture())
    }

    /// The moments and lengths of the run's faults.
    fn fault_times(&self) -> Vec<(Number, Micros)> {
        let edits = self.show().run.compiled.edits.iter().enumerate();
        let faults = edits.filter(|(_, edit)| edit.setting().is_none());
        let times = |(edit, fault): (usize, &Edit)| {
            fault.spans().into_iter().map(move |(span, time)| (Number { edit, span }, time))
        };
        faults.flat_map(times).collect()
    }

    /// All that can vary, with its label. The TTL comes first.
    pub fn variables(&self) -> Vec<(Varied, String)> {
        let (settings, ttl) = (&self.show().run.compiled.settings, self.ttl().map(|ttl| ttl.0));
        let is_span =
            |kind| matches!(kind, SettingKind::Span | SettingKind::Term | SettingKind::Least(_));
        let others =
            settings.specs().iter().filter(|spec| is_span(spec.kind) && Some(spec.key) != ttl);
        let faults =
            self.fault_times().into_iter().map(|(time, _)| (Varied::Fault(time), self.label(time)));
        let ttl = ttl.map(|key| (Varied::Setting(key), strings::setting_label(key).to_string()));
        let first =
            ttl.into_iter().chain(faults).chain([(Varied::Clients, strings::SWEEP_CLIENTS.into())]);
        first.chain(others.map(|spec| (Varied::Setting(spec.key), spec.key.into()))).collect()
    }

    /// Each time that can be random, with its distribution around the present value, and its label.
    pub fn random_times(&self) -> Vec<(Number, String, String)> {
        let times = self.fault_times().into_iter().filter(|(_, time)| *time > Micros::ZERO);
        let drawn = times.filter_map(|(number, time)| {
            let draw = match number.span {
                EditNumber::Moment => format!("uniform(0s, {})", time.plus(time)),
                _ => format!("exponential({time})"),
            };
            let words = distribution(Distribution::parse(&draw).ok()?);
            Some((number, draw, format!("{}, {words}", self.label(number))))
        });
        drawn.collect()
    }

    /// A form that varies this over a range around its present value.
    pub fn sweep_form(&self, varied: Varied) -> SweepForm {
        let around = |time: Micros| {
            let step = Micros((time.0 / 10).max(1_000));
            format!("{step}..{}", Micros(step.0 * 60))
        };
        let (values, figure, runs) = match varied {
            Varied::Setting(key) => {
                let span = Micros::parse(&self.show().run.compiled.settings.text(key))
                    .filter(|span| span.0 > 0);
                (around(span.unwrap_or(Micros::from_secs(1))), "harm", "200")
            }
            Varied::Fault(time) => {
                (around(self.show().number(time).unwrap_or_default()), "harm", "200")
            }
            Varied::Clients => ("2..20:2".into(), "longest_wait", "10"),
        };
        let mut times = self.random_times().into_iter().map(|time| time.0);
        let random =
            times.find(|time| time.span == EditNumber::Length && varied != Varied::Fault(*time));
        SweepForm { varied, values, random, figure: figure.into(), runs: runs.into() }
    }

    /// The sweep of the run on screen that a form asks for.
    ///
    /// # Errors
    /// The number of runs is no number.
    pub fn own_sweep(&self, form: &SweepForm) -> Result<Sweep, String> {
        let (edits, values) = (&self.show().run.compiled.edits, form.values.replace(' ', ""));
        let draw = self.random_times().into_iter().find(|time| Some(time.0) == form.random);
        let mut changes = Vec::new();
        if let Varied::Fault(time) = form.varied {
            changes.push((time, values.clone()));
        }
        changes
            .extend(draw.filter(|draw| form.varied != Varied::Fault(draw.0)).map(|d| (d.0, d.1)));
        let mut texts: Vec<_> =
            edits.iter().enumerate().map(|(i, edit)| respelled(edit, i, &changes)).collect();
        let text = match form.varied {
            Varied::Setting(key) => format!("{key}={values}"),
            Varied::Clients => format!("{CLIENTS}={values}"),
            Varied::Fault(time) => texts.remove(time.edit),
        };
        let line = SweepLine {
            title: strings::SWEEP_MEAN.into(),
            variant: self.lesson().variants[self.variant()].name.clone(),
            edits: texts,
            figures: vec![form.figure.clone()],
        };
        let runs = form
            .runs
            .replace([' ', ','], "")
            .parse()
            .map_err(|_| strings::sweep_runs_wanted(&form.runs))?;
        let label = self
            .variables()
            .into_iter()
            .find(|v| v.0 == form.varied)
            .map(|v| v.1)
            .unwrap_or_default();
        let vary = SourceText { text, ..SourceText::default() };
        Ok(Sweep { label, vary, runs, lines: vec![line], ..Sweep::default() })
    }
}

/// The text of the edit with this index, with other words in place of some of its times.
fn respelled(edit: &Edit, index: usize, changes: &[(Number, String)]) -> String {
    let own = || changes.iter().filter(|(number, _)| number.edit == index).zip(0..);
    let place = |ordinal: u64| Micros(PLACE.0 - ordinal);
    let marked =
        own().fold(edit.clone(), |edit, ((number, _), n)| edit.with(number.span, place(n)));
    own().fold(marked.to_string(), |text, ((_, words), n)| {
        text.replace(&place(n).to_string(), words)
    })
}
