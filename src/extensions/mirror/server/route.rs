//! Finds out what a request asks for.

use std::str::FromStr;

use aegis_answers::{BASE, PAGE_ITEMS_MAX};
use aegis_crypto::Digest;
use aegis_ledger::ProposalNo;

use crate::tiles::LogTile;

/// The number of items in a page of a list, unless the request has a `limit`.
const ITEMS_DEFAULT: usize = 100;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum MirrorRoute {
    Page(PageRoute),
    Data(DataRoute),
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum PageRoute {
    /// The decisions below an ordinal.
    Decisions(Option<u64>),
    /// A closing of a proposal, by default the last.
    Result(ProposalNo, Option<u64>),
    About,
    Unknown,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum DataRoute {
    Genesis,
    Checkpoint,
    /// The checkpoint for other tools, as a node serves it.
    Head,
    Decisions(ListRange),
    Erasures(ListRange),
    Consistency {
        from: u64,
        to: Option<u64>,
    },
    /// The last closing of a proposal, or of one of its rounds.
    OfProposal(ProposalNo, Option<u32>, ClosingFile),
    Verdict(ProposalNo),
    OfClosing {
        incarnation: u64,
        ordinal: u64,
        file: ClosingFile,
    },
    /// The checkpoint of the log with this origin hash, which the mirror has cosigned.
    Cosigned(Digest),
    Tile(Digest, LogTile),
    Fork(String),
    Status,
    Metrics,
    Live,
    Ready,
    /// The value is the name of a parameter that is missing or not valid.
    InvalidQuery(&'static str),
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ClosingFile {
    Certificate,
    Bundle,
}

/// A page of a list. The cursor is the number of the last item of the page before.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ListRange {
    pub(super) cursor: Option<u64>,
    pub(super) limit: usize,
}

/// The parameters of a request. Unknown ones are ignored, such as `consistency`.
struct Parameters<'q>(&'q str);

impl Parameters<'_> {
    /// The error is the name.
    fn get<T: FromStr>(&self, name: &'static str) -> Result<Option<T>, &'static str> {
        let found = form_urlencoded::parse(self.0.as_bytes()).find(|(found, _)| found == name);
        found.map(|(_, value)| value.parse().map_err(|_| name)).transpose()
    }

    fn range(&self) -> Result<ListRange, &'static str> {
        let limit = self.get("limit")?.unwrap_or(ITEMS_DEFAULT);
        Ok(ListRange {
            cursor: self.get("cursor")?,
            limit: Some(limit).filter(|it| (1..=PAGE_ITEMS_MAX).contains(it)).ok_or("limit")?,
        })
    }
}

impl MirrorRoute {
    pub(super) fn parse(path: &str, query: &str) -> Self {
        let parameters = Parameters(query);
        if let Some(path) = path.strip_prefix(BASE) {
            let route = api_route(path, &parameters);
            return Self::Data(route.map_or_else(DataRoute::InvalidQuery, |it| it.unwrap_or(DataRoute::Unknown)));
        }
        let data = match path {
            "/metrics" => Some(DataRoute::Metrics),
            "/livez" => Some(DataRoute::Live),
            "/readyz" => Some(DataRoute::Ready),
            _ => match path.strip_prefix("/mirror/forks/") {
                Some(id) => Some(DataRoute::Fork(id.to_owned())),
                None => log_route(path),
            },
        };
        data.map_or_else(|| Self::Page(page_route(path, &parameters).unwrap_or(PageRoute::Unknown)), Self::Data)
    }
}

fn page_route(path: &str, parameters: &Parameters<'_>) -> Option<PageRoute> {
    Some(match path.strip_prefix('/')? {
        "" | "decisions" => PageRoute::Decisions(parameters.get("cursor").ok()?),
        "mirror" => PageRoute::About,
        id => PageRoute::Result(id.parse().ok()?, parameters.get("closing").ok()?),
    })
}

/// Reads a path that begins with the hash of a log's origin.
fn log_route(path: &str) -> Option<DataRoute> {
    let (origin, rest) = path.strip_prefix('/')?.split_once('/')?;
    let origin = origin.parse().ok()?;
    Some(match rest {
        "checkpoint" => DataRoute::Cosigned(origin),
        tile => LogTile::parse(tile).map_or(DataRoute::Unknown, |it| DataRoute::Tile(origin, it)),
    })
}

fn api_route(path: &str, parameters: &Parameters<'_>) -> Result<Option<DataRoute>, &'static str> {
    let file = |name| match name {
        "certificate" => Some(ClosingFile::Certificate),
        "bundle" => Some(ClosingFile::Bundle),
        _ => None,
    };
    Ok(match path.split('/').collect::<Vec<_>>()[..] {
        ["", "genesis"] => Some(DataRoute::Genesis),
        ["", "checkpoint"] => Some(DataRoute::Checkpoint),
        ["", "tlog", "checkpoint"] => Some(DataRoute::Head),
        ["", "tlog", ..] => path.strip_prefix("/tlog").and_then(log_route),
        ["", "decisions"] => Some(DataRoute::Decisions(parameters.range()?)),
        ["", "erasures"] => Some(DataRoute::Erasures(parameters.range()?)),
        ["", "audit", "consistency"] => {
            Some(DataRoute::Consistency { from: parameters.get("from")?.ok_or("from")?, to: parameters.get("to")? })
        }
        ["", "proposals", id, "verdict"] => id.parse().ok().map(DataRoute::Verdict),
        ["", "proposals", id, name] => {
            let round = parameters.get("round")?;
            let found = id.parse().ok().zip(file(name));
            found.map(|(id, file)| DataRoute::OfProposal(id, round, file))
        }
        ["", "mirror", "status"] => Some(DataRoute::Status),
        ["", "mirror", "closings", incarnation, ordinal, name] => {
            let numbers = incarnation.parse().ok().zip(ordinal.parse().ok());
            let found = numbers.zip(file(name));
            found.map(|((incarnation, ordinal), file)| DataRoute::OfClosing { incarnation, ordinal, file })
        }
        _ => None,
    })
}

#[cfg(test)]
mod tests {
    use aegis_answers::{Raw, Target, audit, committee, erasures, node, results};

    use super::*;
    use crate::{paths, status};

    fn route(target: Target<Raw>) -> DataRoute {
        let text = paths::from_root(&target.stale());
        let (path, query) = text.split_once('?').unwrap();
        match MirrorRoute::parse(path, query) {
            MirrorRoute::Data(route) => route,
            page => panic!("{text} is {page:?}"),
        }
    }

    #[test]
    fn a_mirror_has_the_paths_that_clients_ask_for() {
        let (no, file) = (ProposalNo(7), ClosingFile::Bundle);
        let range = |cursor, limit| ListRange { cursor, limit };
        let decisions = || results::DECISIONS.target().unparsed();
        let consistency = || audit::CONSISTENCY.target().unparsed();
        for (target, expected) in [
            (node::GENESIS.target().unparsed(), DataRoute::Genesis),
            (committee::CHECKPOINT.target(), DataRoute::Checkpoint),
            (committee::HEAD.target(), DataRoute::Head),
            (decisions().with("cursor", 9), DataRoute::Decisions(range(Some(9), 100))),
            (decisions().with("limit", 0), DataRoute::InvalidQuery("limit")),
            (erasures::LIST.target().largest_pages().unparsed(), DataRoute::Erasures(range(None, 1_000))),
            (consistency().with("from", 1), DataRoute::Consistency { from: 1, to: None }),
            (consistency(), DataRoute::InvalidQuery("from")),
            (results::BUNDLE.of(no).with("round", 2), DataRoute::OfProposal(no, Some(2), file)),
            (results::CERTIFICATE.of(no), DataRoute::OfProposal(no, None, ClosingFile::Certificate)),
            (results::VERDICT.of(no), DataRoute::Verdict(no)),
            (paths::closing_file(3, 4, "bundle"), DataRoute::OfClosing { incarnation: 3, ordinal: 4, file }),
            (status::STATUS.target().unparsed(), DataRoute::Status),
            (node::STATUS.target().unparsed(), DataRoute::Unknown),
            (results::BUNDLE.of("../cosigner.pem"), DataRoute::Unknown),
        ] {
            assert_eq!(route(target), expected);
        }
    }

    proptest::proptest! {
        #[test]
        fn only_numbers_of_a_path_lead_to_a_file(
            path in "(/api/v1/consensus)?(/(mirror|closings|proposals|tlog|tile|bundle|prop_1|\\.\\.|[0-9]{1,21}|[0-9a-f]{64}|\\PC{0,4})){0,6}",
            query in "((limit|cursor|round|from|closing)=[-+%0-9]{0,22}&){0,3}",
        ) {
            if let MirrorRoute::Data(DataRoute::OfClosing { .. } | DataRoute::OfProposal(..)) = MirrorRoute::parse(&path, &query) {
                proptest::prop_assert!(!path.contains('.'), "{path}");
            }
        }
    }
}
