//! The alarm about a configuration file that differs from the settings with which the node runs.

use std::sync::Arc;
use std::time::SystemTime;

use aegis_answers::node::Alarm;
use aegis_answers::{Condition, RemedyCommand};
use aegis_config::Config;
use aegis_locks::Mutex;

pub(crate) struct ConfigChanges {
    running: Arc<Config>,
    last: Mutex<FileComparison>,
}

#[derive(Default)]
struct FileComparison {
    time_and_length: Option<(SystemTime, u64)>,
    alarm: Option<Alarm>,
}

impl ConfigChanges {
    pub(crate) fn new(running: Arc<Config>) -> Self {
        Self { running, last: Mutex::default() }
    }

    pub(crate) fn alarm(&self) -> Option<Alarm> {
        let file = self.running.file()?;
        // A pipe, or a file that was removed after the start, has no settings that wait.
        let found = file.metadata().ok().filter(|found| found.is_file())?;
        let time_and_length = Some((found.modified().ok()?, found.len()));
        let mut last = self.last.lock();
        if last.time_and_length != time_and_length {
            let Ok(written) = Config::load(file) else {
                return Some(unusable());
            };
            *last = FileComparison { time_and_length, alarm: self.compare(&written) };
        }
        last.alarm.clone()
    }

    fn compare(&self, written: &Config) -> Option<Alarm> {
        let keys = Vec::from_iter(self.running.differing_keys(written));
        let problem = format!("changes of `{}` in the configuration file wait for a restart", keys.join("`, `"));
        let remedy = "restart the node, or undo the changes";
        (!keys.is_empty()).then(|| Alarm::new(Condition::ConfigChanged, problem).with_remedy(remedy))
    }
}

/// Alarms are public, and the error might quote a secret.
fn unusable() -> Alarm {
    let problem = "the node could not start again with its present configuration file";
    let remedy = format!("run {} in its folder", RemedyCommand::ExamineNode);
    Alarm::new(Condition::ConfigChanged, problem).with_remedy(remedy)
}
