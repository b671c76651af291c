//! Draws the QR code of a link. A page puts the result into an SVG element.

use std::fmt::Write as _;

use aegis_language::Text;
use axum::Json;
use http::StatusCode;
use qrcode::{Color, EcLevel, QrCode};
use serde::{Deserialize, Serialize};

use crate::refusal::{JoinRefusal, refusal};
use crate::signed::Signed;

/// The width of the light border that scanners need, in modules.
const QUIET_ZONE: usize = 4;
/// A phone cannot scan a longer link from a screen.
const LINK_BYTES_MAX: usize = 1_500;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct QrRequest {
    link: String,
}

/// A QR code with its border.
#[derive(Serialize)]
pub(crate) struct QrDrawing {
    /// The number of modules on each side.
    width: usize,
    /// The dark modules as an SVG path.
    path: String,
}

impl QrDrawing {
    fn of(link: &str) -> Option<Self> {
        if link.len() > LINK_BYTES_MAX {
            return None;
        }
        // A screen has no stains, and the lowest level of error correction gives the largest modules.
        let code = QrCode::with_error_correction_level(link, EcLevel::L).ok()?;
        let mut path = String::new();
        for (y, row) in (QUIET_ZONE..).zip(code.to_colors().chunks(code.width())) {
            let mut x = QUIET_ZONE;
            for run in row.chunk_by(|a, b| a == b) {
                let length = run.len();
                if run.first() == Some(&Color::Dark) {
                    write!(path, "M{x} {y}h{length}v1H{x}z").expect("a string accepts any text");
                }
                x += length;
            }
        }
        let width = code.width() + 2 * QUIET_ZONE;
        Some(Self { width, path })
    }
}

/// Draws a link for a member. The link is a secret, so it comes in the body, and nothing keeps it.
pub(crate) async fn draw(request: Signed<QrRequest>) -> Result<Json<QrDrawing>, JoinRefusal> {
    QrDrawing::of(&request.body.link).map(Json).ok_or_else(|| {
        let detail = format!("the link has more than {LINK_BYTES_MAX} bytes");
        refusal(StatusCode::BAD_REQUEST, "invalid_body", Text::untranslated(detail))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_begins_with_its_border_and_a_finder_pattern() {
        let drawing = QrDrawing::of("https://a.example").unwrap();
        assert_eq!(drawing.width, 21 + 2 * QUIET_ZONE);
        assert!(drawing.path.starts_with("M4 4h7v1H4z"), "{}", drawing.path);
        assert!(QrDrawing::of(&"a".repeat(LINK_BYTES_MAX)).is_some());
        assert!(QrDrawing::of(&"a".repeat(LINK_BYTES_MAX + 1)).is_none());
    }
}
