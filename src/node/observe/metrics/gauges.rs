//! Gauges that the parts of a node set directly, without an observer.

use std::time::{Duration, SystemTime};

use aegis_api::metrics as catalogue;
use aegis_config::Config;
use aegis_peers::NodeId;

use super::values::{set_time, value};

/// Records when the certificate for other nodes expires.
pub(crate) fn certificate_ends(at: SystemTime) {
    set_time(&catalogue::CERTIFICATE_ENDS, at);
}

/// Records when the certificate for clients expires.
pub(crate) fn api_certificate_ends(at: SystemTime) {
    set_time(&catalogue::API_CERTIFICATE_ENDS, at);
}

/// Records how long another node took to answer; `None` if it did not.
pub(crate) fn round_trip(peer: NodeId, took: Option<Duration>) {
    let peer = peer.to_string();
    let round_trip = catalogue::PEER_ROUND_TRIP.with([("peer", &*peer)]);
    round_trip.set(took.map_or(catalogue::NO_VALUE, |took| took.as_secs_f64()));
}

/// Shows the settings that `aegis doctor` compares with those of other nodes, and with measurements.
pub(crate) fn settings(config: &Config) {
    let Config { api, raft, committee, autopilot, .. } = config;
    for (key, setting) in [
        ("api.open_reads", api.open_reads.into()),
        ("autopilot.replace", autopilot.replace.into()),
        ("autopilot.wait_s", autopilot.wait_s),
        ("committee.complaint_ms", committee.complaint_ms),
        ("raft.clock_tolerance_ms", raft.clock_tolerance_ms),
        ("raft.election_timeout_ms_max", raft.election_timeout_ms_max),
        ("raft.election_timeout_ms_min", raft.election_timeout_ms_min),
        ("raft.heartbeat_ms", raft.heartbeat_ms),
        ("raft.promote_lag_max", raft.promote_lag_max),
    ] {
        catalogue::SETTING.with([("key", key)]).set(value(setting));
    }
}
