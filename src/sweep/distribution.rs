//! Random durations. An edit of a sweep may name one in place of a time.

use std::f64::consts::{LN_2, TAU};

use libm::{cos, exp, log, sqrt};
use lockscope_core::run::LONGEST;
use lockscope_core::sim::{Micros, Purpose, keyed};

/// One draw in a hundred exceeds the mean of a normal distribution by this many deviations.
const NORMAL_99: f64 = 2.326_347_874;
const FORMS: &str =
    "uniform(LEAST, MOST), exponential(MEAN), lognormal(MEDIAN, P99) or pareto(MEDIAN, P99)";

/// A distribution of durations. All its parameters are durations that one can measure.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Distribution {
    /// The least and the greatest value.
    Uniform(Micros, Micros),
    /// The mean.
    Exponential(Micros),
    /// The median and the 99th percentile.
    LogNormal(Micros, Micros),
    /// The median and the 99th percentile. Its tail is the heaviest.
    Pareto(Micros, Micros),
}

impl Distribution {
    /// Parses a text such as `lognormal(1s, 8s)`.
    ///
    /// # Errors
    /// What was found, and what was expected.
    pub fn parse(text: &str) -> Result<Distribution, String> {
        let wrong =
            || format!("found `{text}`, expected {FORMS}, each number above the one before");
        let (name, rest) = text.trim().split_once('(').ok_or_else(wrong)?;
        let spans = rest.strip_suffix(')').ok_or_else(wrong)?.split(',');
        let spans: Vec<Micros> =
            spans.map(|span| Micros::read(span.trim())).collect::<Result<_, _>>()?;
        match (name, &spans[..]) {
            ("uniform", &[least, most]) if least < most => Ok(Self::Uniform(least, most)),
            ("exponential", &[mean]) if mean.0 > 0 => Ok(Self::Exponential(mean)),
            ("lognormal", &[half, rare]) if 0 < half.0 && half < rare => {
                Ok(Self::LogNormal(half, rare))
            }
            ("pareto", &[half, rare]) if 0 < half.0 && half < rare => Ok(Self::Pareto(half, rare)),
            _ => Err(wrong()),
        }
    }

    /// The draw with this ordinal in the run with this seed, in whole milliseconds from 1 ms to 24 h.
    pub fn draw(self, seed: u64, ordinal: u64) -> Micros {
        // Strictly between 0 and 1.
        let uniform = |part| {
            ((keyed(seed, Purpose::Draw, ordinal, part) >> 12) as f64 + 0.5) / 2_f64.powi(52)
        };
        let us = |span: Micros| span.0 as f64;
        let micros = match self {
            Self::Uniform(least, most) => us(least) + uniform(0) * us(most.since(least)),
            Self::Exponential(mean) => -us(mean) * log(uniform(0)),
            Self::LogNormal(half, rare) => {
                let normal = sqrt(-2.0 * log(uniform(0))) * cos(TAU * uniform(1));
                us(half) * exp(normal * log(us(rare) / us(half)) / NORMAL_99)
            }
            // The tail falls from one half to one hundredth between the two parameters.
            Self::Pareto(half, rare) => {
                us(half) * exp(-(log(uniform(0)) + LN_2) * log(us(rare) / us(half)) / log(50.0))
            }
        };
        Micros::from_millis(((micros / 1e3 + 0.5) as u64).clamp(1, LONGEST.0 / 1_000))
    }
}
