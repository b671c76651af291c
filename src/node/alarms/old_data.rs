//! The alarm for data that a restore or a replacement has moved aside.

use aegis_answers::RemedyCommand;
use aegis_answers::node::Alarm;
use aegis_config::Config;

use crate::folder::old_data;

pub(super) fn alarms(config: &Config) -> Vec<Alarm> {
    // The error can be ignored here, since a node whose data folder cannot be read raises `files_lost`.
    let folders = old_data(config).unwrap_or_default().into_iter();
    let alarms = folders.map(|folder| {
        let path = &folder.to_string_lossy();
        let remedy =
            format!("when you no longer need it, run {} on this node's machine", RemedyCommand::RemoveFolder { path });
        Alarm::new("old_data", format!("{path} has earlier data of this machine, which erasures do not reach"))
            .with_remedy(remedy)
    });
    alarms.collect()
}
