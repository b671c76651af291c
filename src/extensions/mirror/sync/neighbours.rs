//! Fetches tiles and bundles from neighbours, which spares the cluster. A neighbour can only deliver what the source's
//! certificates and checkpoints name, and it gets only as much time as that should take.

use std::cell::Cell;
use std::io::{self, Read};
use std::rc::Rc;
use std::time::Duration;

use aegis_answers::{BASE, committee};
use aegis_client::others::read_within;
use aegis_crypto::Hasher;
use aegis_crypto::note::NOTE_BYTES_MAX;
use aegis_ledger::Statement;
use aegis_verify::SignedHistory;
use bytes::{Buf as _, Bytes};
use futures::{StreamExt as _, stream};
use reqwest::{Response, StatusCode};
use tokio::time::{Instant, timeout_at};

use super::error::SyncResult;
use super::follower::Follower;
use crate::gossip::MirrorUrl;
use crate::paths;
use crate::store::tree::LogTree;
use crate::tiles::{LogTile, origin_hash};

/// A neighbour has this long for an answer, and the times below for each item in it.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(10);
const TILE_TIMEOUT: Duration = Duration::from_millis(250);
const BALLOT_TIMEOUT: Duration = Duration::from_millis(5);
const ELECTOR_TIMEOUT: Duration = Duration::from_micros(250);
const TILES_AT_A_TIME: usize = 8;
/// For each neighbour whose turn it is to fetch a bundle from the cluster first, the mirror waits this long, and the time
/// below for each ballot.
const TURN: Duration = Duration::from_secs(3);
const BALLOT_TURN: Duration = Duration::from_micros(500);
/// The mirror whose turn is first may hear of the closing this much later than others.
const NEWS_DELAY: Duration = Duration::from_secs(7);
/// The pause before the neighbours are asked for a bundle again.
const RETRY_PAUSE: Duration = Duration::from_millis(500);
/// A neighbour that takes longer to refuse a bundle is not asked again in this sync, since it would delay every closing.
const REFUSAL_TIME_MAX: Duration = Duration::from_secs(2);
/// On average, a neighbour has this long to answer a request for a bundle, and the times above for each item in it.
const USUAL_ANSWER_TIME: Duration = Duration::from_millis(500);
/// A neighbour may exceed these times by this much in all. Then it is not asked again in this sync.
const DELAY_MAX: Duration = Duration::from_secs(30);

/// The time by which a neighbour's answers have been slower than usual. Timeouts alone would let it delay each of
/// thousands of bundles by seconds.
#[derive(Default)]
struct NeighbourDelay(Cell<Duration>);

impl NeighbourDelay {
    fn add(&self, waited: Duration, usual: Duration) {
        self.0.set((self.0.get() + waited).saturating_sub(usual));
    }

    fn is_too_long(&self) -> bool {
        self.0.get() > DELAY_MAX
    }
}

#[derive(Clone)]
struct NeighbourClient {
    url: MirrorUrl,
    http: reqwest::Client,
    delay: Rc<NeighbourDelay>,
}

impl NeighbourClient {
    async fn get(&self, path: &str) -> Option<Response> {
        let sent = self.http.get(format!("{}{path}", self.url)).send();
        tokio::time::timeout(ANSWER_TIMEOUT, sent).await.ok()?.ok()
    }

    /// Returns `None` unless the neighbour serves the path in time, with at most `bytes_max` bytes.
    async fn read(&self, path: &str, bytes_max: usize, deadline: Instant) -> Option<Bytes> {
        let response = self.get(path).await?.error_for_status().ok()?;
        let body = timeout_at(deadline, read_within(response, bytes_max)).await;
        body.ok()?.ok()?
    }
}

fn times(duration: Duration, count: u64) -> Duration {
    duration.saturating_mul(count.try_into().unwrap_or(u32::MAX))
}

/// Reads an answer that arrives in pieces.
pub(super) struct PieceReader {
    next: Box<dyn FnMut() -> io::Result<Option<Bytes>>>,
    piece: Bytes,
}

impl PieceReader {
    pub(super) fn new(next: impl FnMut() -> io::Result<Option<Bytes>> + 'static) -> Self {
        Self { next: Box::new(next), piece: Bytes::new() }
    }
}

impl Read for PieceReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        while self.piece.is_empty() {
            match (self.next)()? {
                Some(piece) => self.piece = piece,
                None => return Ok(0),
            }
        }
        (&mut self.piece).reader().read(buffer)
    }
}

/// The neighbours that one sync asks for bundles.
pub(super) struct BundleOffers {
    /// A neighbour that fails is not asked again in this sync.
    neighbours: Vec<NeighbourClient>,
    /// How many of them have been asked for the present bundle since the last pause.
    asked: usize,
    /// All waits count from here, so that a backlog is waited for once.
    started: Instant,
    /// The neighbours whose copy of the present bundle was invalid.
    suspects: Vec<MirrorUrl>,
}

impl BundleOffers {
    pub(super) const fn is_empty(&self) -> bool {
        self.neighbours.is_empty()
    }

    pub(super) const fn begin(&mut self) {
        self.asked = 0;
    }

    pub(super) fn drop_neighbour(&mut self, url: MirrorUrl, is_suspect: bool) {
        self.neighbours.retain(|neighbour| neighbour.url != url);
        self.asked = self.asked.saturating_sub(1);
        self.suspects.extend(is_suspect.then_some(url));
    }

    /// They have lied if another copy is valid. Otherwise the bundle may be of a kind that this version cannot count.
    pub(super) fn take_suspects(&mut self) -> Vec<MirrorUrl> {
        std::mem::take(&mut self.suspects)
    }
}

/// Counts the neighbours that fetch a closing's bundle from the cluster before this mirror does. All mirrors compute the
/// same order, which is another one for each closing. Nobody can fetch from a mirror without an address, so it is last.
fn turns_before<'u>(own: Option<&str>, neighbours: impl Iterator<Item = &'u str>, ordinal: u64) -> u64 {
    let place = |url: &str| {
        let hasher = Hasher::tagged("aegis/mirror/turn/1").u64(ordinal);
        hasher.bytes(url.as_bytes()).finish()
    };
    let own = own.map(place);
    let before = neighbours.filter(|url| own.is_none_or(|own| place(url) < own));
    before.count() as u64
}

impl Follower {
    fn answering_neighbours(&self) -> Vec<NeighbourClient> {
        let status = self.gossip.status();
        let answering = status.neighbours.iter().filter(|it| it.is_answering);
        let clients =
            answering.map(|it| NeighbourClient { url: it.url.clone(), http: it.http.clone(), delay: Rc::default() });
        clients.collect()
    }

    pub(super) fn bundle_offers(&self) -> BundleOffers {
        BundleOffers {
            neighbours: self.answering_neighbours(),
            asked: 0,
            started: Instant::now(),
            suspects: Vec::new(),
        }
    }

    /// Returns the next neighbour that serves the bundle, or `None` once it is this mirror's turn to ask the source.
    pub(super) fn next_offer(
        &self,
        offers: &mut BundleOffers,
        statement: &Statement,
    ) -> SyncResult<Option<(MirrorUrl, PieceReader)>> {
        let target = paths::closing_file(self.state.current.number, statement.ordinal.0, "bundle");
        loop {
            while let Some(neighbour) = offers.neighbours.get(offers.asked).cloned() {
                offers.asked += 1;
                if neighbour.delay.is_too_long() {
                    offers.drop_neighbour(neighbour.url, false);
                    continue;
                }
                let (path, asked_at) = (paths::from_root(&target), Instant::now());
                let response = self.network.wait(neighbour.get(&path))?;
                neighbour.delay.add(asked_at.elapsed(), USUAL_ANSWER_TIME);
                match response {
                    Some(response) if response.status() == StatusCode::OK => {
                        let download = self.download(response, statement, neighbour.delay);
                        return Ok(Some((neighbour.url, download)));
                    }
                    Some(_) if asked_at.elapsed() < REFUSAL_TIME_MAX => {}
                    _ => offers.drop_neighbour(neighbour.url, false),
                }
            }
            let own = self.public_url.as_ref().map(MirrorUrl::as_str);
            let urls = offers.neighbours.iter().map(|it| it.url.as_str());
            let turn = TURN + times(BALLOT_TURN, statement.ballots_count);
            let wait = match turns_before(own, urls, statement.ordinal.0) {
                0 => Duration::ZERO,
                turns => NEWS_DELAY + times(turn, turns),
            };
            if !self.is_patient || offers.started.elapsed() >= wait {
                return Ok(None);
            }
            self.network.wait(async { tokio::time::sleep(RETRY_PAUSE).await })?;
            offers.begin();
        }
    }

    fn download(&self, mut response: Response, statement: &Statement, delay: Rc<NeighbourDelay>) -> PieceReader {
        let electors = statement.voting.as_ref().map_or(0, |it| it.electorate_size);
        let items = times(BALLOT_TIMEOUT, statement.ballots_count) + times(ELECTOR_TIMEOUT, electors);
        let (deadline, network) = (Instant::now() + ANSWER_TIMEOUT + items, self.network.clone());
        let mut usual = items;
        PieceReader::new(move || {
            let asked_at = Instant::now();
            let piece = network.wait(async { timeout_at(deadline, response.chunk()).await });
            let waited = asked_at.elapsed();
            delay.add(waited, usual.min(waited));
            usual = usual.saturating_sub(waited);
            piece.map_err(io::Error::other)??.map_err(io::Error::other)
        })
    }

    /// Returns the tree of a checkpoint, if the tiles of a neighbour give it. Those whose tiles do not are added to
    /// `suspects`. They have lied if the tree can be grown from others.
    pub(super) fn grow_from_neighbours(
        &mut self,
        shown: &SignedHistory,
        suspects: &mut Vec<MirrorUrl>,
    ) -> SyncResult<Option<LogTree>> {
        for neighbour in self.answering_neighbours() {
            if let Some(tree) = self.grow_from(&neighbour, shown, suspects)? {
                return Ok(Some(tree));
            }
        }
        Ok(None)
    }

    fn grow_from(
        &mut self,
        neighbour: &NeighbourClient,
        shown: &SignedHistory,
        suspects: &mut Vec<MirrorUrl>,
    ) -> SyncResult<Option<LogTree>> {
        let (copy, signed) = (&self.state.current, shown.checkpoint());
        let path = format!("{BASE}{}", committee::CHECKPOINT.template());
        let note = neighbour.read(&path, NOTE_BYTES_MAX, Instant::now() + ANSWER_TIMEOUT);
        let note = self.network.wait(note)?;
        let theirs = note.and_then(|note| SignedHistory::new(copy.committees.clone(), &note).ok());
        let Some(theirs) = theirs.filter(|theirs| theirs.reaches(shown)) else {
            return Ok(None);
        };
        let origin = origin_hash(&self.first.cluster(), copy.number);
        let (first, mut growth) = (copy.tree.size(), copy.tree.grow()?);
        let tiles = || LogTile::with_entries(first, signed.size);
        let deadline = Instant::now() + ANSWER_TIMEOUT + times(TILE_TIMEOUT, tiles().count() as u64);
        let fetched = stream::iter(tiles()).map(|tile| async move {
            let path = format!("/{origin}/{tile}");
            let read = timeout_at(deadline, neighbour.read(&path, tile.bytes(), deadline)).await;
            Some(tile.entries_from(first, &read.ok()??))
        });
        let mut fetched = std::pin::pin!(fetched.buffered(TILES_AT_A_TIME));
        let mut is_malformed = false;
        while let Some(Some(entries)) = self.network.wait(fetched.next())? {
            let Some(entries) = entries else {
                is_malformed = true;
                break;
            };
            self.append(&mut growth, &entries, signed.size)?;
        }
        let is_complete = growth.size() == signed.size;
        let tree = growth.finish(&signed.root)?;
        // A neighbour with another checkpoint may hold the other side of a fork, which gossip needs to hear of.
        let claims_same = theirs.checkpoint().root == signed.root;
        if is_malformed || (tree.is_none() && is_complete && claims_same) {
            suspects.push(neighbour.url.clone());
        }
        Ok(tree)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_neighbour_that_is_always_late_is_given_up_and_one_that_is_rarely_late_is_not() {
        let answers_until_given_up = |late_every: u32| {
            let delay = NeighbourDelay::default();
            (1..=1_000).find(|answer| {
                let waited_ms = if answer % late_every == 0 { 9_000 } else { 50 };
                delay.add(Duration::from_millis(waited_ms), USUAL_ANSWER_TIME);
                delay.is_too_long()
            })
        };
        assert_eq!(answers_until_given_up(1), Some(4));
        assert_eq!(answers_until_given_up(50), None);
    }

    #[test]
    fn of_twenty_mirrors_with_eight_neighbours_at_most_four_ask_the_cluster_at_once() {
        let urls: Vec<_> = (0..20).map(|it| format!("https://{it}.example")).collect();
        let mut firsts = 0;
        for ordinal in 1..=100 {
            let turns = |own: usize| {
                let neighbours = (1..=8).map(|step| urls[(own + step * 3) % 20].as_str());
                turns_before(Some(&urls[own]), neighbours, ordinal)
            };
            let first = (0..20).filter(|own| turns(*own) == 0).count();
            assert!(first >= 1, "nobody fetches closing {ordinal}");
            firsts += first;
        }
        assert!(firsts <= 400, "{firsts} downloads of 100 bundles");
        assert_eq!(turns_before(None, urls.iter().map(String::as_str), 1), 20);
    }
}
