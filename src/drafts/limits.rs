//! The limits of drafts and shared state. Each node applies them to the requests that it accepts, so an object can
//! exceed them after a partition.

pub const TEXT_BYTES_MAX: usize = 32 << 10;
pub const COMMENT_BYTES_MAX: usize = 4 << 10;
/// The limit for the name of a kept copy, and for the id of a request.
pub const LABEL_BYTES_MAX: usize = 200;
/// Deleted characters count too, since they keep their place in the text.
pub const CHARACTERS_TYPED_MAX: usize = 200_000;
/// A character counts once for each edit that deletes it.
pub const CHARACTERS_DELETED_MAX: usize = 250_000;
/// Only deletions are accepted after this many edits.
pub const EDITS_MAX: usize = 100_000;
/// Comments and suggestions count together.
pub const COMMENTS_MAX: usize = 1_000;
/// The id of a deleted comment, suggestion or copy stays, so no more are accepted after this many.
pub const NOTES_DELETED_MAX: usize = 10_000;
pub const KEPT_COPIES_MAX: usize = 20;
pub const EDITORS_MAX: usize = 100;
pub const SET_ITEMS_MAX: usize = 10_000;
pub const SET_ITEM_BYTES_MAX: usize = 512;
/// The limit for all comments, suggestions and copies of an object. With the other limits, it keeps a whole object
/// within one message between nodes.
pub const MAP_BYTES_MAX: usize = 4 << 20;
/// A version names at most this many edits apart from its version vector.
pub const SINGLE_TAGS_MAX: usize = 256;
/// A shared object recognises a retry of one of this many latest changes.
pub const REQUESTS_REMEMBERED: usize = 256;
pub const DRAFTS_PER_OWNER_MAX: usize = 20;
pub const SHARED_PER_SPACE_MAX: usize = 1_000;

pub(crate) const DAY_MS: u64 = 24 * 60 * 60 * 1_000;
pub const KEPT_AFTER_SUBMISSION_MS: u64 = 30 * DAY_MS;
/// In a space with a retention rule, an unsubmitted draft is kept at least this long after its last change.
pub const KEPT_WHILE_IDLE_MS: u64 = 180 * DAY_MS;

/// A merge may exceed a limit on characters by this factor. Honest nodes stay below it, even if each of them has filled
/// the draft on its own.
pub(crate) const MERGE_FACTOR: usize = 16;
