//! Asks the machines of several nodes at once.

use std::fmt::Display;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use super::through::RemoteAnswer;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

const PAUSE: Duration = Duration::from_secs(1);
/// A login needs some time, however short `--timeout` is.
const PATIENCE_MIN: Duration = Duration::from_secs(5);

/// Returns the answer of each machine, or the reason why it has given none. A machine for which `waits` is true is asked again
/// until `--timeout`, since it may still be starting. `ask` gets the time for which it may wait.
pub(crate) fn ask_all<M: Display + Sync, T: Send>(
    context: &mut Context<'_>,
    machines: &[M],
    waits: impl Fn(&M) -> bool + Sync,
    ask: impl Fn(&M, Duration) -> RemoteAnswer<T> + Sync,
) -> Result<Vec<Result<T, String>>, Failure> {
    let end = Instant::now() + Duration::from_secs(context.global.timeout);
    let follow = |machine: &M, notes: mpsc::Sender<String>| {
        let mut told = None;
        loop {
            match ask(machine, end.saturating_duration_since(Instant::now()).max(PATIENCE_MIN))? {
                Err(reason) if waits(machine) && Instant::now() < end => {
                    if told.as_ref() != Some(&reason) {
                        notes
                            .send(format!("Waiting for {machine}: {reason}"))
                            .expect("the receiver outlives the threads");
                    }
                    told = Some(reason);
                    thread::sleep(PAUSE);
                }
                answer => return Ok(answer),
            }
        }
    };
    thread::scope(|scope| {
        let (notes, noted) = mpsc::channel();
        let with_notes = machines.iter().zip(std::iter::repeat_n(notes, machines.len()));
        let threads = Vec::from_iter(with_notes.map(|(machine, notes)| scope.spawn(|| follow(machine, notes))));
        noted.iter().for_each(|note| context.console.note(note));
        threads.into_iter().map(|thread| thread.join().expect("asking does not panic")).collect()
    })
}

/// Like [`ask_all`], but fails unless every machine answers.
pub(crate) fn require_all<M: Display + Sync, T: Send>(
    context: &mut Context<'_>,
    machines: &[M],
    ask: impl Fn(&M, Duration) -> RemoteAnswer<T> + Sync,
) -> Result<Vec<T>, Failure> {
    all_answers(machines, ask_all(context, machines, |_| true, ask)?)
}

/// Fails with the reasons of all machines that have not answered.
pub(crate) fn all_answers<T>(machines: &[impl Display], answers: Vec<Result<T, String>>) -> Result<Vec<T>, Failure> {
    let reasons =
        machines.iter().zip(&answers).filter_map(|(machine, it)| Some(format!("{machine}: {}", it.as_ref().err()?)));
    match Vec::from_iter(reasons).join("\n") {
        reasons if reasons.is_empty() => Ok(answers.into_iter().flatten().collect()),
        reasons => Err(Failure::say(Exit::Failed, format_args!("{reasons}; nothing was changed"))),
    }
}
