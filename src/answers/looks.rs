//! The looks of the cluster and of spaces: how their pages appear.

use aegis_crypto::Digest;
use aegis_ledger::{Colour, LookRecord, Name};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::{ApiPath, Raw};
use crate::values::Text;

pub const READ: ApiPath<Looks> = ApiPath::new("/looks/{id}");
pub const LOGO: ApiPath<Raw> = ApiPath::new("/logos/{id}");

/// The looks that apply to the pages of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Looks {
    /// The cluster's look. A space without a colour or a logo has those of the cluster.
    pub cluster: Look,
    /// The space's own look, or null for the space `default`.
    pub space: Option<Look>,
}

/// The look of the cluster or of a space.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct Look {
    /// The name of the space, or `default` for the cluster.
    #[schema(value_type = String)]
    pub space: Name,
    /// The name that people read, or null if pages show the name of the space or the cluster.
    pub title: Option<String>,
    /// The colour of links and buttons on light pages. Dark pages use a lighter tint.
    #[schema(value_type = Option<String>, example = "#1d4f91")]
    pub colour: Option<Text<Colour>>,
    /// One line of plain text at the end of each page.
    pub footer: Option<String>,
    /// The logo, or null if there is none.
    pub logo: Option<Logo>,
    /// The host name that leads to the space, or null if there is none.
    pub host_name: Option<String>,
}

/// A logo. `GET /logos/{id}` returns its file.
#[derive(Clone, Copy, Debug, Serialize, Deserialize, ToSchema)]
pub struct Logo {
    /// The logo's id. Another file has another id.
    #[schema(value_type = String)]
    pub id: Digest,
    /// The width in pixels.
    pub width: u32,
    /// The height in pixels.
    pub height: u32,
}

impl Looks {
    /// Returns the space's own look, which for `default` is the cluster's.
    pub fn into_own(self) -> Look {
        self.space.unwrap_or(self.cluster)
    }
}

impl Look {
    pub fn new(space: Name, record: LookRecord) -> Self {
        Self {
            space,
            title: record.title,
            colour: record.colour.map(Text),
            footer: record.footer,
            logo: record.logo.map(|logo| Logo { id: logo.id, width: logo.image.width, height: logo.image.height }),
            host_name: record.host_name,
        }
    }
}
