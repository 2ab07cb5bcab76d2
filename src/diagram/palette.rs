//! The colours of the page and of the diagram: light, dark and print. Each meaning has one hue.
//!
//! The build writes them into `static/style/tokens.css` as it copies that file.

/// The meaning of a mark. Colour only repeats what shape, pattern and label already show.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Role {
    /// Neutral lines and text.
    Ink,
    /// Secondary marks: axis, folds, pauses, waiting.
    Muted,
    /// A lock that is held, a write that was accepted.
    Hold,
    /// A belief that is no longer true, or a late but harmless operation.
    Stale,
    /// Overlapping beliefs, and harm.
    Danger,
    /// An operation that was safely rejected.
    Fenced,
}

impl Role {
    /// All roles, in the order of the palettes.
    pub const ALL: [Role; 6] =
        [Role::Ink, Role::Muted, Role::Hold, Role::Stale, Role::Danger, Role::Fenced];

    /// The word that style sheets use.
    pub const fn word(self) -> &'static str {
        match self {
            Role::Ink => "ink",
            Role::Muted => "muted",
            Role::Hold => "hold",
            Role::Stale => "stale",
            Role::Danger => "danger",
            Role::Fenced => "fenced",
        }
    }
}

/// A set of colours, each as 0xRRGGBB.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Palette {
    /// The page background.
    pub ground: u32,
    /// The background of boxes.
    pub surface: u32,
    /// Separator lines.
    pub hairline: u32,
    /// The outlines of controls.
    pub border: u32,
    /// One colour per role, in the order of [`Role::ALL`].
    pub roles: [u32; 6],
    /// The opacity of tinted areas, such as an overlap, in percent below 100.
    pub wash: u32,
}

impl Palette {
    /// The hue of each client, in place of the colours of [`Role::Hold`] and [`Role::Stale`].
    /// None is near the red of damage or the green of a rejection. They also differ in lightness,
    /// because blue, purple and teal are one hue to a red-green blind reader.
    pub const fn clients(&self) -> [u32; 5] {
        if self.ground == DARK.ground {
            [0x72A6FF, 0xEFA437, 0xF5C8F5, 0x62A0A6, 0xF0F07A]
        } else {
            [0x0F4FC4, 0xA04A00, 0x66125F, 0x1F6C84, 0x453500]
        }
    }

    /// The colour of a role.
    pub const fn of(&self, role: Role) -> u32 {
        self.roles[role as usize]
    }
}

/// For a light page.
pub const LIGHT: Palette = Palette {
    ground: 0xFFFFFF,
    surface: 0xF4F6FA,
    hairline: 0xDDE1EA,
    border: 0x8A93A3,
    roles: [0x1B2430, 0x667087, 0x003C83, 0x7F5700, 0xD40850, 0x047F62],
    wash: 8,
};

/// For a dark page.
pub const DARK: Palette = Palette {
    ground: 0x0F1420,
    surface: 0x1A2233,
    hairline: 0x2B3549,
    border: 0x667087,
    roles: [0xEEF2F8, 0x8A93A3, 0x5C9DFA, 0xFFD033, 0xFF4D5E, 0x46F5C8],
    wash: 14,
};

/// For paper: the hues of the light page, with darker lines and no shaded boxes.
pub const PRINT: Palette = {
    let [_, _, hold, stale, danger, fenced] = LIGHT.roles;
    Palette {
        ground: 0xFFFFFF,
        surface: 0xFFFFFF,
        hairline: 0xB9BFCA,
        border: 0x667087,
        roles: [0x000000, 0x4A5263, hold, stale, danger, fenced],
        wash: 10,
    }
};

#[cfg(test)]
mod tests {
    use super::*;

    type Matrix = [[f64; 3]; 3];

    /// Protanopia and deuteranopia on linear RGB, after Machado, Oliveira and Fernandes (2009).
    const RED_GREEN_BLIND: [Matrix; 2] = [
        [[0.1523, 1.0526, -0.2049], [0.1145, 0.7863, 0.0992], [-0.0039, -0.0481, 1.0520]],
        [[0.3673, 0.8606, -0.2280], [0.2801, 0.6725, 0.0474], [-0.0118, 0.0429, 0.9689]],
    ];
    /// The two steps from linear RGB to Oklab, in which equal distances look about equal.
    const TO_CONES: Matrix =
        [[0.4122, 0.5363, 0.0514], [0.2119, 0.6807, 0.1074], [0.0883, 0.2817, 0.6300]];
    const TO_OKLAB: Matrix =
        [[0.2105, 0.7936, -0.0041], [1.9780, -2.4286, 0.4506], [0.0259, 0.7828, -0.8087]];

    fn linear(colour: u32) -> [f64; 3] {
        [16, 8, 0].map(|shift| {
            let c = f64::from(colour >> shift & 0xFF) / 255.0;
            if c <= 0.04045 { c / 12.92 } else { ((c + 0.055) / 1.055).powf(2.4) }
        })
    }

    /// The relative luminance of WCAG 2.2.
    fn luminance(colour: u32) -> f64 {
        let [red, green, blue] = linear(colour);
        0.2126 * red + 0.7152 * green + 0.0722 * blue
    }

    fn times(matrix: Matrix, [x, y, z]: [f64; 3]) -> [f64; 3] {
        matrix.map(|row| row[0] * x + row[1] * y + row[2] * z)
    }

    fn distance(sight: Matrix, colours: [u32; 2]) -> f64 {
        let [one, other] = colours.map(|colour| {
            let seen = times(sight, linear(colour)).map(|channel| channel.clamp(0.0, 1.0));
            times(TO_OKLAB, times(TO_CONES, seen).map(f64::cbrt))
        });
        one.iter().zip(other).map(|(a, b)| (a - b).powi(2)).sum::<f64>().sqrt()
    }

    fn contrast(a: u32, b: u32) -> f64 {
        let (a, b) = (luminance(a), luminance(b));
        (a.max(b) + 0.05) / (a.min(b) + 0.05)
    }

    #[test]
    fn a_red_green_blind_reader_can_tell_the_clients_apart() {
        for hues in [LIGHT.clients(), DARK.clients()] {
            let pairs = (0..hues.len()).flat_map(|i| (0..i).map(move |j| [hues[i], hues[j]]));
            for pair in pairs {
                let found = RED_GREEN_BLIND.map(|sight| distance(sight, pair));
                assert!(found.iter().all(|apart| *apart >= 0.12), "{pair:06X?}: {found:.3?}");
            }
        }
    }

    #[test]
    fn every_role_and_client_may_carry_text_on_both_backgrounds() {
        assert!((contrast(0x000000, 0xFFFFFF) - 21.0).abs() < 1e-9, "the formula itself");
        for palette in [LIGHT, DARK, PRINT] {
            for colour in palette.roles.into_iter().chain(palette.clients()) {
                for behind in [palette.ground, palette.surface] {
                    let found = contrast(colour, behind);
                    assert!(found >= 4.5, "#{colour:06X} on #{behind:06X}: {found:.2}");
                }
            }
        }
    }

    #[test]
    fn ink_keeps_its_contrast_on_the_wash_of_an_overlap() {
        for palette in [LIGHT, DARK, PRINT] {
            let share = palette.wash;
            let (over, under) = (palette.of(Role::Danger), palette.ground);
            let mix = |shift: u32| {
                let (a, b) = (over >> shift & 0xFF, under >> shift & 0xFF);
                ((a * share + b * (100 - share)) / 100) << shift
            };
            let wash = mix(16) | mix(8) | mix(0);
            assert!(contrast(palette.of(Role::Ink), wash) >= 4.5);
        }
    }
}
