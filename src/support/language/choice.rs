//! Chooses the language of a reader.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::catalogue::Language;

/// The beginning of the query parameter with which a reader chooses a language.
const PARAMETER: &str = "language=";
const COOKIE: &str = "aegis-language";
/// Browsers keep no cookie for longer than 400 days.
const COOKIE_LIFETIME_S: u32 = 400 * 86_400;
/// Further languages in `Accept-Language` are ignored.
const ACCEPTED_MAX: usize = 32;

impl Language {
    /// Returns the language for a tag like `de` or `de-AT`, if there is a catalogue for it.
    pub fn of_tag(tag: &str) -> Option<Self> {
        let primary = |tag: &str| tag.split(['-', '_']).next().map(str::to_ascii_lowercase);
        let tag = tag.trim();
        let mut exact = Self::all().chain([Self::PSEUDO]);
        (exact.find(|it| it.tag().eq_ignore_ascii_case(tag)))
            .or_else(|| Self::all().find(|it| Some(it.tag().to_owned()) == primary(tag)))
            .or_else(|| Self::all().find(|it| primary(it.tag()) == primary(tag)))
    }

    /// Returns the language of a request: the reader's own choice, or else the browser's, or else English. `headers` has
    /// the name of each header in lower case, and its value.
    pub fn of_request<'h>(headers: impl IntoIterator<Item = (&'h str, &'h [u8])>) -> Self {
        let (mut chosen, mut accepted) = (None, None);
        for (name, value) in headers {
            match name {
                "cookie" => chosen = chosen.or_else(|| Self::in_cookies(&String::from_utf8_lossy(value))),
                "accept-language" => accepted = accepted.or_else(|| Self::preferred(&String::from_utf8_lossy(value))),
                _ => {}
            }
        }
        chosen.or(accepted).unwrap_or_default()
    }

    /// Returns the relative address that chooses this language, and then shows the page with this query again.
    pub fn address(self, query: &str) -> String {
        let between = if query.is_empty() { "" } else { "&" };
        format!("?{query}{between}{PARAMETER}{}", self.tag())
    }

    /// Answers a request for an [`address`](Self::address). Returns the headers of a redirect that keeps the choice in a
    /// cookie, or `None` for any other request.
    pub fn redirect(path: &str, query: &str) -> Option<[(&'static str, String); 3]> {
        let (rest, choice) = query.rsplit_once('&').unwrap_or(("", query));
        let tag = Self::of_tag(choice.strip_prefix(PARAMETER)?)?.tag();
        // A relative address also works behind a proxy, and cannot lead to another site.
        let page = path.rsplit(['/', '\\']).next().unwrap_or_default();
        let mark = if rest.is_empty() { "" } else { "?" };
        let cookie = format!("{COOKIE}={tag}; Path=/; Max-Age={COOKIE_LIFETIME_S}; HttpOnly; SameSite=Lax");
        Some([
            ("location", format!("./{page}{mark}{rest}")),
            ("set-cookie", cookie),
            ("cache-control", "no-store".to_owned()),
        ])
    }

    fn in_cookies(cookies: &str) -> Option<Self> {
        let mut cookies = cookies.split(';').filter_map(|it| it.trim().split_once('='));
        Self::of_tag(cookies.find(|(name, _)| *name == COOKIE)?.1)
    }

    /// Reads `Accept-Language`. Of languages with equal weights, the first one wins.
    fn preferred(accepted: &str) -> Option<Self> {
        let weighted = accepted.split(',').take(ACCEPTED_MAX).filter_map(|range| {
            let (tag, weight) = range.split_once(';').unwrap_or((range, "q=1"));
            let weight: f32 = weight.split_once('=')?.1.trim().parse().ok()?;
            Some((Self::of_tag(tag).filter(|_| weight > 0.0)?, weight))
        });
        let best = weighted.reduce(|best, next| if next.1 > best.1 { next } else { best });
        Some(best?.0)
    }
}

impl Serialize for Language {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.tag())
    }
}

/// A file can be from a version with other catalogues, so an unknown tag stands for English.
impl<'de> Deserialize<'de> for Language {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Self::of_tag(&String::deserialize(deserializer)?).unwrap_or_default())
    }
}
