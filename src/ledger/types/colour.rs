//! Colours, and whether text in them is readable. The contrast is that of WCAG 2.2, computed with integers.
//!
//! No colour is readable on both a white and a black page. So a look has one colour for light pages, and dark pages use
//! a lighter tint of it.

use std::fmt;
use std::str::FromStr;

use num_integer::Roots as _;
use serde::{Deserialize, Serialize};

/// The backgrounds with the least contrast in the two themes of the pages. A test of the pages compares them with the
/// style sheet. The first one is part of the rules.
const LIGHT_BACKGROUND: Colour = Colour([0xf6, 0xe6, 0xcc]);
const DARK_BACKGROUND: Colour = Colour([0x17, 0x33, 0x2f]);
/// The contrast that WCAG demands for text, in hundredths.
const CONTRAST_MIN: u128 = 450;
/// The number of steps from a colour to black or white.
const STEPS: u8 = 40;
/// Intensities and luminances are in millionths.
const ONE: u128 = 1_000_000;

/// An sRGB colour, written like `#1d4f91`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Colour(pub [u8; 3]);

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a colour is # and six hexadecimal digits, like #1d4f91")]
pub struct ColourError;

impl Colour {
    /// Returns this colour if it is readable in the light theme, and otherwise the nearest darker shade that is.
    #[must_use]
    pub fn on_light_pages(self) -> Self {
        self.readable_on(LIGHT_BACKGROUND, u8::MIN)
    }

    /// Returns this colour if it is readable in the dark theme, and otherwise the nearest lighter tint that is.
    #[must_use]
    pub fn on_dark_pages(self) -> Self {
        self.readable_on(DARK_BACKGROUND, u8::MAX)
    }

    /// Returns true if text in this colour is readable on a background.
    #[expect(clippy::arithmetic_side_effects, reason = "luminances are at most `ONE`")]
    pub fn is_readable_on(self, background: Self) -> bool {
        let [one, other] = [self, background].map(|colour| colour.luminance() + ONE / 20);
        one.max(other) * 100 >= one.min(other) * CONTRAST_MIN
    }

    /// Moves all channels towards `end` until the colour is readable.
    fn readable_on(self, background: Self, end: u8) -> Self {
        let mixes = (0..STEPS).map(|step| Self(self.0.map(|channel| mix(channel, end, step))));
        let mut readable = mixes.filter(|colour| colour.is_readable_on(background));
        readable.next().unwrap_or(Self([end; 3]))
    }

    #[expect(clippy::arithmetic_side_effects, reason = "intensities are at most `ONE`")]
    fn luminance(self) -> u128 {
        let [red, green, blue] = self.0.map(intensity);
        (2_126 * red + 7_152 * green + 722 * blue) / 10_000
    }
}

#[expect(clippy::arithmetic_side_effects, reason = "`step` is below `STEPS`")]
fn mix(from: u8, to: u8, step: u8) -> u8 {
    let sum = u32::from(from) * u32::from(STEPS - step) + u32::from(to) * u32::from(step);
    u8::try_from(sum / u32::from(STEPS)).expect("a mean of two bytes is a byte")
}

/// Converts a channel of sRGB to its linear intensity.
#[expect(clippy::arithmetic_side_effects, reason = "no value exceeds the fifth power of `ONE`")]
fn intensity(channel: u8) -> u128 {
    let channel = u128::from(channel);
    if channel <= 10 {
        return channel * ONE * 100 / (255 * 1_292);
    }
    let base = (channel * 1_000 + 255 * 55) * ONE / (255 * 1_055);
    // The power 2.4 is the square times the fifth root of the square.
    let square = base * base;
    square * (square * ONE.pow(3)).nth_root(5) / ONE.pow(2)
}

impl fmt::Display for Colour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [red, green, blue] = self.0;
        write!(f, "#{red:02x}{green:02x}{blue:02x}")
    }
}

impl FromStr for Colour {
    type Err = ColourError;

    fn from_str(text: &str) -> Result<Self, ColourError> {
        let is_hex = |digits: &&str| digits.len() == 6 && digits.bytes().all(|it| it.is_ascii_hexdigit());
        let digits = text.strip_prefix('#').filter(is_hex).ok_or(ColourError)?;
        let number = u32::from_str_radix(digits, 16).map_err(|_| ColourError)?;
        let [_, channels @ ..] = number.to_be_bytes();
        Ok(Self(channels))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The contrast by the formula of WCAG.
    fn contrast(one: Colour, other: Colour) -> f64 {
        let [one, other] = [one, other].map(|Colour(channels)| {
            let [red, green, blue] = channels.map(|channel| match f64::from(channel) / 255.0 {
                low if low <= 0.04045 => low / 12.92,
                high => ((high + 0.055) / 1.055).powf(2.4),
            });
            0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05
        });
        one.max(other) / one.min(other)
    }

    #[test]
    fn a_colour_has_six_hexadecimal_digits() {
        assert_eq!("#1D4f91".parse(), Ok(Colour([0x1d, 0x4f, 0x91])));
        assert_eq!(Colour([0, 10, 255]).to_string(), "#000aff");
        for text in ["", "red", "1d4f91", "#fff", "#+d4f91", "#1d4f91ff", "#éé11"] {
            assert_eq!(text.parse::<Colour>(), Err(ColourError), "{text}");
        }
    }

    proptest::proptest! {
        #[test]
        fn readability_follows_the_formula_of_wcag(one: [u8; 3], other: [u8; 3]) {
            let (one, other) = (Colour(one), Colour(other));
            let contrast = contrast(one, other);
            proptest::prop_assume!((contrast - 4.5).abs() > 0.001);
            proptest::prop_assert_eq!(one.is_readable_on(other), contrast >= 4.5);
        }

        #[test]
        fn every_colour_has_a_readable_form_for_each_theme(channels: [u8; 3]) {
            let light = Colour(channels).on_light_pages();
            proptest::prop_assert!(contrast(light, LIGHT_BACKGROUND) > 4.499);
            proptest::prop_assert_eq!(light.on_light_pages(), light);
            proptest::prop_assert!(contrast(light.on_dark_pages(), DARK_BACKGROUND) > 4.499);
        }
    }
}
