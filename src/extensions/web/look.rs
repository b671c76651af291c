//! The title, logo, colour and footers with which a page is shown.

use aegis_answers::looks::{self, Logo, Look, Looks};
use aegis_ledger::{Colour, Image, Name, SpaceId};
use bytes::Bytes;

use crate::api::{Api, ApiError};

/// The look of one page.
#[derive(Clone, Debug, Default)]
pub(crate) struct PageLook {
    /// The space whose look this is. `None` stands for the cluster.
    pub(crate) space: Option<SpaceId>,
    pub(crate) space_name: Option<Name>,
    /// The title of the space, or else its name. `None` if the page belongs to the cluster.
    pub(crate) space_title: Option<String>,
    colour: Option<Colour>,
    pub(crate) logo: Option<Logo>,
    pub(crate) space_footer: Option<String>,
    pub(crate) cluster_footer: Option<String>,
}

impl PageLook {
    pub(crate) fn new(space: Option<&SpaceId>, looks: Looks) -> Self {
        let (own, cluster) = (looks.space.as_ref(), looks.cluster);
        let title = |own: &Look| own.title.clone().unwrap_or_else(|| own.space.to_string());
        let colour = own.and_then(|own| own.colour).or(cluster.colour);
        Self {
            space: space.cloned(),
            space_name: own.map(|own| own.space.clone()),
            space_title: own.map(title),
            colour: colour.map(|colour| *colour),
            logo: own.and_then(|own| own.logo).or(cluster.logo),
            space_footer: own.and_then(|own| own.footer.clone()),
            cluster_footer: cluster.footer,
        }
    }

    /// The style sheet with the colour. It leaves alone the colours that stand for results, proofs and warnings.
    pub(crate) fn style(&self) -> Option<String> {
        // A node that lies could send a colour that hides links and buttons.
        let light = self.colour?.on_light_pages();
        let dark = light.on_dark_pages();
        Some(format!(":root{{--brand:{light}}}@media (prefers-color-scheme:dark){{:root{{--brand:{dark}}}}}"))
    }
}

/// The file of a logo.
#[derive(Clone, Debug)]
pub struct LogoFile {
    content_type: &'static str,
    pub bytes: Bytes,
}

impl LogoFile {
    /// The headers of the answer.
    pub const fn headers(&self) -> [(&'static str, &'static str); 5] {
        [
            ("content-type", self.content_type),
            // The file at an address never changes. Shared caches must not keep it, since its space can be private.
            ("cache-control", "private, max-age=31536000, immutable"),
            ("content-security-policy", "default-src 'none'"),
            ("cross-origin-resource-policy", "same-origin"),
            ("x-content-type-options", "nosniff"),
        ]
    }

    /// Reads the logo at a path like `logo/<id>`. Returns `None` if it is not the path of a logo.
    pub async fn at(api: &dyn Api, path: &str) -> Option<Result<Self, ApiError>> {
        let target = looks::LOGO.of(path.strip_prefix("logo/")?);
        // A page must not wait for a leader because of its logo, but a new logo may not have reached this node yet.
        let file = match api.get(&target.clone().stale()).await {
            Err(error) if error.is_hidden() => api.get(&target).await,
            file => file,
        };
        Some(file.and_then(|bytes| {
            // `aegis ui` does not trust the node, so the type comes from the content.
            let image = Image::of_logo(&bytes).map_err(|error| ApiError::unreadable(target.as_str(), &error))?;
            let content_type = image.format.media_type();
            Ok(Self { content_type, bytes })
        }))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn look(cluster: &Value, space: &Value) -> PageLook {
        let looks = json!({"cluster": cluster, "space": space});
        PageLook::new(None, serde_json::from_value(looks).unwrap())
    }

    #[test]
    fn a_space_has_the_colour_of_the_cluster_unless_it_has_its_own() {
        let cluster = json!({"space": "default", "colour": "#1d4f91"});
        let plain = look(&cluster, &json!({"space": "club"}));
        assert_eq!(plain.space_title.as_deref(), Some("club"));
        assert!(plain.style().unwrap().starts_with(":root{--brand:#1d4f91}"));
        let own = look(&cluster, &json!({"space": "club", "title": "Süd", "colour": "#800000"}));
        assert_eq!(own.space_title.as_deref(), Some("Süd"));
        assert!(own.style().unwrap().starts_with(":root{--brand:#800000}"));
    }

    /// The ledger knows only the two backgrounds with the least contrast.
    #[test]
    fn every_colour_is_readable_on_the_backgrounds_of_the_style_sheet() {
        let values = |name: &str| {
            let (screens, _) = include_str!("style.css").split_once("@media print").unwrap();
            let after = screens.split(name).skip(1);
            let colours = after.map(|rest| match rest.split_once(';').unwrap().0 {
                "#fff" => Colour([255; 3]),
                text => text.parse().unwrap(),
            });
            <[Colour; 2]>::try_from(colours.collect::<Vec<_>>()).unwrap()
        };
        for name in ["--paper: ", "--sheet: ", "--teal-wash: ", "--ochre-wash: ", "--on-brand: "] {
            let [light, dark] = values(name);
            for colour in (0..=255).flat_map(|it| [[it; 3], [it, 0, 255], [255, it, 0]]).map(Colour) {
                assert!(colour.on_light_pages().is_readable_on(light), "{colour} on {name}");
                assert!(colour.on_dark_pages().is_readable_on(dark), "{colour} on {name}");
            }
        }
    }
}
