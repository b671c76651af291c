//! Derives from the quorums whether a cluster can write and certify.

use aegis_answers::node::ClusterStatus;
use aegis_crypto::SeatCount;

/// Returns the number of voting nodes beyond a majority once `lost` of them are gone, or `None` if nothing can be written.
pub(crate) fn spare_voters(status: &ClusterStatus, lost: usize) -> Option<usize> {
    let voters = status.members.iter().filter(|member| member.votes()).count();
    voters.checked_sub(voters / 2 + 1 + lost)
}

/// Returns the number of seats beyond the committee's quorum once `lost` of them are gone, or `None` without a committee. It is
/// negative if nothing can be certified.
pub(crate) fn spare_seats(status: &ClusterStatus, lost: usize) -> Option<isize> {
    let seats = SeatCount::new(status.committee.as_ref()?.seats?)?;
    Some(isize::from(seats.count() - seats.quorum()).saturating_sub_unsigned(lost))
}

pub(crate) fn can_certify(status: &ClusterStatus, lost: usize) -> bool {
    spare_seats(status, lost).is_none_or(|spare| spare >= 0)
}

pub(crate) fn seat_count(status: &ClusterStatus) -> usize {
    status.committee.as_ref().and_then(|committee| committee.seats).unwrap_or(0)
}

pub(crate) fn silent_seat_count(status: &ClusterStatus) -> usize {
    status.committee.as_ref().map_or(0, |committee| committee.silent_seats.len())
}
