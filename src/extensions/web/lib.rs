//! The pages that people open in a browser.
//!
//! A page is rendered from answers of the API, which an [`Api`] provides: a node reads them from itself, and `aegis ui`
//! from all nodes. Pages can be read without JavaScript. Their scripts only do what needs a browser: keep the voter's
//! key, sign, verify, and show times in the reader's time zone.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod act_form;
mod api;
mod chart;
mod following;
mod invisible;
mod look;
mod moment;
mod numbers;
mod page;
mod pages;
mod people;
mod picker;
mod policies;
mod possibly_old;
mod replacement;
mod request;
mod scripts;
mod shell;
mod spreadsheet;
mod words;

pub use api::{Api, ApiError, RecountVerdict};
pub use following::NewsSubject;
pub use look::LogoFile;
pub use page::HtmlPage;
pub use pages::{FormRefusal, SignedForm, refused, respond};
pub use pages::{MirrorFacts, MirrorNotice, MirrorShell, MirroredClosing, ProvenResult};
pub use request::BrowserRequest;
use words::t;
