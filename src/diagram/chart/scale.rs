//! The scales of a chart: where a value stands, and which values get a tick.

use lockscope_sweep::round_step;

/// A scale from its least to its greatest value.
pub struct Scale {
    least: u64,
    most: u64,
    pub is_logarithmic: bool,
}

impl Scale {
    /// An even scale.
    pub fn linear(least: u64, most: u64) -> Scale {
        Scale { least, most: most.max(least + 1), is_logarithmic: false }
    }

    /// An even scale from 0 to a round value that is at least `most`.
    pub fn up_to(most: u64, ticks: u64) -> Scale {
        Scale::linear(0, most.next_multiple_of(round_step(most, ticks)))
    }

    /// A scale of whole powers of ten around these values. Anything below them stands at its foot.
    pub fn logarithmic(least: u64, most: u64) -> Scale {
        let least = 10_u64.pow(least.max(1).ilog10());
        let most = 10_u64.pow(most.max(least + 1).saturating_sub(1).ilog10() + 1);
        Scale { least, most, is_logarithmic: true }
    }

    /// Where a value stands between the pixels `from` and `to`.
    pub fn place(&self, value: u64, from: i32, to: i32) -> i32 {
        let along = |value: u64| match self.is_logarithmic {
            true => (value as f64).log10(),
            false => value as f64,
        };
        let (least, most) = (along(self.least), along(self.most));
        let part = (along(value.clamp(self.least, self.most)) - least) / (most - least);
        from + (part * f64::from(to - from)).round() as i32
    }

    /// Round values, at most about `count` of them.
    pub fn ticks(&self, count: u64) -> Vec<u64> {
        if self.is_logarithmic {
            return (self.least.ilog10()..=self.most.ilog10())
                .map(|power| 10_u64.pow(power))
                .collect();
        }
        let step = round_step(self.most - self.least, count);
        (self.least.div_ceil(step)..=self.most / step).map(|multiple| multiple * step).collect()
    }
}
