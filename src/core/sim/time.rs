//! Virtual time: integer microseconds, the three clocks of each process, and parsing and printing
//! of durations.

use std::fmt;

/// A moment or a span of virtual time, in microseconds since the start of the run.
///
/// No float and no wall clock ever decides anything in a run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Micros(pub u64);

impl Micros {
    /// The start of every run.
    pub const ZERO: Micros = Micros(0);

    /// A span of whole milliseconds.
    pub const fn from_millis(ms: u64) -> Micros {
        Micros(ms * 1_000)
    }

    /// A span of whole seconds.
    pub const fn from_secs(s: u64) -> Micros {
        Micros(s * 1_000_000)
    }

    /// Adds `span`, saturating at the maximum time.
    pub const fn plus(self, span: Micros) -> Micros {
        Micros(self.0.saturating_add(span.0))
    }

    /// The span from `earlier` to this moment, zero where `earlier` is later.
    pub const fn since(self, earlier: Micros) -> Micros {
        Micros(self.0.saturating_sub(earlier.0))
    }

    /// Reads `250us`, `250ms`, `3s`, `1.5s`, `2m` or `1h`; `None` for anything else, a negative span
    /// included.
    ///
    /// Digits finer than a microsecond are refused rather than rounded.
    pub fn parse(text: &str) -> Option<Micros> {
        let split = text.find(|c: char| c.is_ascii_alphabetic())?;
        let (number, unit) = text.split_at(split);
        let scale: u64 = match unit {
            "us" => 1,
            "ms" => 1_000,
            "s" => 1_000_000,
            "m" => 60_000_000,
            "h" => 3_600_000_000,
            _ => return None,
        };
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        if whole.is_empty() || (number.contains('.') && fraction.is_empty()) {
            return None;
        }
        let digits = |s: &str| s.bytes().all(|b| b.is_ascii_digit());
        if !digits(whole) || !digits(fraction) || fraction.len() > 9 {
            return None;
        }
        let mut total = whole.parse::<u64>().ok()?.checked_mul(scale)?;
        if !fraction.is_empty() {
            let numerator = fraction.parse::<u64>().ok()?.checked_mul(scale)?;
            let denominator = 10u64.pow(fraction.len() as u32);
            if numerator % denominator != 0 {
                return None;
            }
            total = total.checked_add(numerator / denominator)?;
        }
        Some(Micros(total))
    }

    /// Parses a duration as [`Micros::parse`] does.
    ///
    /// # Errors
    /// A message with the text found and the form expected.
    pub fn read(text: &str) -> Result<Micros, String> {
        let wrong = || format!("found `{text}`, expected {}", Micros::wanted(text));
        Micros::parse(text).ok_or_else(wrong)
    }

    /// The "expected" part of the error for an invalid duration. Suggests the intended duration if
    /// that is clear.
    pub fn wanted(text: &str) -> String {
        match meant(text) {
            Some((span, why)) => format!("`{span}`: {why}"),
            None => "a duration such as `250ms`, `3s`, `2m` or `1h`, not negative".into(),
        }
    }
}

/// Guesses the intended duration from a misspelt one, and explains the mistake.
pub(super) fn meant(text: &str) -> Option<(String, &'static str)> {
    let end = text.find(|c: char| !c.is_ascii_digit() && c != '.' && c != ',')?;
    let (number, unit) = text.split_at(end);
    // A comma before three digits could also be a thousands separator.
    if number.split_once(',').is_some_and(|(_, rest)| rest.len() == 3) {
        return None;
    }
    let unit = match unit.trim().to_ascii_lowercase().as_str() {
        "us" | "µs" => "us",
        "ms" | "msec" | "millis" => "ms",
        "s" | "sec" | "secs" | "second" | "seconds" => "s",
        "m" | "min" | "mins" | "minute" | "minutes" => "m",
        "h" | "hr" | "hrs" | "hour" | "hours" => "h",
        _ => return None,
    };
    let span = format!("{}{unit}", number.replace(',', "."));
    Micros::parse(&span)?;
    let why = if number.contains(',') {
        "decimals follow a point"
    } else if text.contains(char::is_whitespace) {
        "the unit follows its number without a space"
    } else {
        "the units are `us`, `ms`, `s`, `m` and `h`"
    };
    Some((span, why))
}

/// The shortest of the forms that [`Micros::parse`] reads back to the same value.
impl fmt::Display for Micros {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            0 => write!(f, "0s"),
            n if n % 1_000_000 == 0 => write!(f, "{}s", n / 1_000_000),
            n if n % 1_000 == 0 => write!(f, "{}ms", n / 1_000),
            n => write!(f, "{n}us"),
        }
    }
}

/// A rate as a fraction: `4/5` runs at four fifths of true speed. Both parts are positive.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ratio {
    /// The local time that passes in `den` units of true time.
    pub num: u32,
    /// The true time that passes in `num` units of local time.
    pub den: u32,
}

impl Ratio {
    /// True speed.
    pub const ONE: Ratio = Ratio { num: 1, den: 1 };
}

impl fmt::Display for Ratio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}", self.num, self.den)
    }
}

/// A reading of a process's clock, in microseconds. It may be negative after a backward step.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct Local(pub i64);

impl Local {
    /// The reading `span` later on the same clock.
    pub const fn plus(self, span: Micros) -> Local {
        Local(self.0.saturating_add_unsigned(span.0))
    }

    /// The span from this reading to `later`, zero where it has passed.
    pub const fn until(self, later: Local) -> Micros {
        Micros(if later.0 > self.0 { later.0.abs_diff(self.0) } else { 0 })
    }
}

/// Selects one of a process's clocks for a reading or a timer.
///
/// Source: the clocks of Linux (`clock_gettime(2)`). The wall clock can be stepped. The monotonic
/// clock never steps, and stops while the host sleeps. The boot-time clock counts that sleep.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ClockKind {
    /// The time of day: can be stepped either way.
    Wall,
    /// Never steps; stands still while the host is suspended.
    Mono,
    /// Like the monotonic clock, but counts a suspended host's time.
    Boot,
}

/// A clock: a linear map from true time to local time, with a rational slope. A clock can also be
/// stopped.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Clock {
    anchor: Micros,
    shown: Local,
    rate: Ratio,
    /// A stopped clock keeps its reading and its rate until it restarts.
    stopped: bool,
}

impl Clock {
    /// A clock that is `offset` ahead at the start and runs at `rate`.
    pub const fn new(offset: Local, rate: Ratio) -> Clock {
        Clock { anchor: Micros::ZERO, shown: offset, rate, stopped: false }
    }

    /// The clock's reading at true time `now`, rounded down to a microsecond.
    pub fn read(&self, now: Micros) -> Local {
        if self.stopped {
            return self.shown;
        }
        if self.rate.num == self.rate.den {
            return self.shown.plus(now.since(self.anchor));
        }
        let passed = u128::from(now.since(self.anchor).0);
        let local = passed * u128::from(self.rate.num) / u128::from(self.rate.den);
        Local(self.shown.0.saturating_add(i64::try_from(local).unwrap_or(i64::MAX)))
    }

    /// The first true moment, not before `now`, at which the clock shows `deadline` or more. A clock
    /// that stands still reaches no later reading.
    pub fn when(&self, now: Micros, deadline: Local) -> Option<Micros> {
        if self.read(now) >= deadline {
            return Some(now);
        }
        if self.stopped {
            return None;
        }
        if self.rate.num == self.rate.den {
            return Some(self.anchor.plus(self.shown.until(deadline)).max(now));
        }
        // The clock is linear, so a coming reading is computed like a past one.
        Some(self.passed(deadline).max(now))
    }

    /// The true time at which the clock reached a past `reading`. If the clock's last change jumped
    /// over the reading, this is the time of that change.
    ///
    /// For a reading reached before that change, ask the clock as it was then.
    pub fn passed(&self, reading: Local) -> Micros {
        if self.stopped {
            return self.anchor;
        }
        let behind = u128::from(self.shown.until(reading).0);
        let span = (behind * u128::from(self.rate.den)).div_ceil(u128::from(self.rate.num));
        self.anchor.plus(Micros(u64::try_from(span).unwrap_or(u64::MAX)))
    }

    /// Steps the clock by `delta` microseconds at true time `now`.
    pub fn step(&mut self, now: Micros, delta: i64) {
        let shown = Local(self.read(now).0.saturating_add(delta));
        *self = Clock { anchor: now, shown, ..*self };
    }

    /// Lets the clock run at `rate` from true time `now` on.
    pub fn set_rate(&mut self, now: Micros, rate: Ratio) {
        *self = Clock { anchor: now, shown: self.read(now), rate, ..*self };
    }

    /// Stops the clock, or restarts it from its current reading.
    pub fn stop(&mut self, now: Micros, stopped: bool) {
        if self.stopped != stopped {
            *self = Clock { anchor: now, shown: self.read(now), stopped, ..*self };
        }
    }

    /// The clock's rate. A stopped clock restarts at this rate.
    pub fn rate(&self) -> Ratio {
        self.rate
    }

    /// Whether the clock is stopped.
    pub fn is_stopped(&self) -> bool {
        self.stopped
    }
}

/// The three clocks of one process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Clocks {
    /// The time of day.
    pub wall: Clock,
    /// Time since some start, without steps.
    pub mono: Clock,
    /// Time since boot, sleep included.
    pub boot: Clock,
}

impl Clocks {
    /// Clocks that show true time.
    pub const TRUE: Clocks = {
        let clock = Clock::new(Local(0), Ratio::ONE);
        Clocks { wall: clock, mono: clock, boot: clock }
    };

    /// The clock of that kind.
    pub fn get(&self, kind: ClockKind) -> &Clock {
        match kind {
            ClockKind::Wall => &self.wall,
            ClockKind::Mono => &self.mono,
            ClockKind::Boot => &self.boot,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_print_as_they_parse() {
        for n in [0, 1, 999, 1_000, 1_500, 250_000, 1_000_000, 90_000_000, u64::MAX] {
            assert_eq!(Micros::parse(&Micros(n).to_string()), Some(Micros(n)));
        }
        assert_eq!(Micros::parse("1.5s"), Some(Micros(1_500_000)));
        assert_eq!(Micros::parse("2m"), Some(Micros(120_000_000)));
        for bad in ["", "3", "s", "-3s", "3 s", "1.s", ".5s", "1.0000001s", "3d", "9e9s"] {
            assert_eq!(Micros::parse(bad), None, "{bad}");
        }
        assert_eq!(Micros::parse("1.5h"), Some(Micros::from_secs(5_400)));
    }

    #[test]
    fn a_span_in_other_words_is_told_its_own() {
        for (text, said) in [
            ("1,5s", "`1.5s`: decimals"),
            ("3 s", "`3s`: the unit follows"),
            ("2 Hours", "`2h`: the unit follows"),
            ("10min", "`10m`: the units are"),
            ("1,000ms", "a duration such as"),
            ("10", "a duration such as"),
            ("-3s", "a duration such as"),
            ("3 shared", "a duration such as"),
        ] {
            assert!(Micros::wanted(text).starts_with(said), "{text}: {}", Micros::wanted(text));
        }
    }

    #[test]
    fn a_deadline_is_the_first_moment_at_which_the_clock_shows_it() {
        for (num, den) in [(1, 1), (4, 5), (5, 4), (1, 3), (1001, 1000)] {
            let clock = Clock::new(Local(17), Ratio { num, den });
            for deadline in [18, 100, 12_345, 10_000_000] {
                let when = clock.when(Micros::ZERO, Local(deadline)).expect("it runs");
                assert!(clock.read(when) >= Local(deadline));
                assert!(clock.read(Micros(when.0 - 1)) < Local(deadline));
            }
        }
    }

    #[test]
    fn a_step_moves_the_reading_and_a_rate_keeps_it() {
        let mut clock = Clock::new(Local(0), Ratio::ONE);
        clock.step(Micros(100), -40);
        assert_eq!(clock.read(Micros(100)), Local(60));
        clock.set_rate(Micros(200), Ratio { num: 1, den: 2 });
        assert_eq!(clock.read(Micros(200)), Local(160));
        assert_eq!(clock.read(Micros(300)), Local(210));
    }

    #[test]
    fn a_clock_that_stands_still_reaches_no_later_reading_and_goes_on_where_it_stopped() {
        let mut clock = Clock::new(Local(0), Ratio { num: 1, den: 2 });
        clock.stop(Micros(100), true);
        assert_eq!((clock.read(Micros(100)), clock.read(Micros(900))), (Local(50), Local(50)));
        assert_eq!(clock.when(Micros(200), Local(51)), None);
        assert_eq!(clock.when(Micros(200), Local(50)), Some(Micros(200)));
        clock.step(Micros(300), 10);
        clock.set_rate(Micros(400), Ratio::ONE);
        assert_eq!(clock.read(Micros(500)), Local(60));
        clock.stop(Micros(500), false);
        clock.stop(Micros(600), false);
        assert_eq!(clock.when(Micros(600), Local(260)), Some(Micros(700)));
        assert_eq!(clock.passed(Local(160)), Micros(600));
    }
}
