//! Asks the machines of several nodes at once.

use std::fmt::Display;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};

use super::through::{NoAnswer, RemoteAnswer};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

const PAUSE: Duration = Duration::from_secs(1);

/// Returns the answer of each machine, or the reason why it has given none. A machine that `is_needed` is asked again until
/// `--timeout`, since it may still be starting. If one of these refuses for good, no machine is asked again.
pub(crate) fn ask_all<M: Display + Sync, T: Send>(
    context: &mut Context<'_>,
    machines: &[M],
    is_needed: impl Fn(&M) -> bool + Sync,
    ask: impl Fn(&M) -> RemoteAnswer<T> + Sync,
) -> Result<Vec<Result<T, NoAnswer>>, Failure> {
    let (end, is_hopeless) = (Instant::now() + Duration::from_secs(context.global.timeout), AtomicBool::new(false));
    let follow = |machine: &M, notes: mpsc::Sender<String>| {
        let mut told = None;
        loop {
            let missing = match ask(machine).inspect_err(|_| is_hopeless.store(true, Relaxed))? {
                Err(missing) if is_needed(machine) => missing,
                answer => return Ok(answer),
            };
            if is_hopeless.fetch_or(missing.is_final, Relaxed) || missing.is_final || Instant::now() >= end {
                return Ok(Err(missing));
            }
            if told.as_ref() != Some(&missing.reason) {
                notes.send(format!("Waiting for {machine}: {missing}")).expect("the receiver outlives the threads");
            }
            told = Some(missing.reason);
            thread::sleep(PAUSE);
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
    ask: impl Fn(&M) -> RemoteAnswer<T> + Sync,
) -> Result<Vec<T>, Failure> {
    all_answers(machines, ask_all(context, machines, |_| true, ask)?)
}

/// Fails with the reasons of all machines that have not answered.
pub(crate) fn all_answers<T>(
    machines: &[impl Display],
    answers: Vec<Result<T, impl Display>>,
) -> Result<Vec<T>, Failure> {
    let reasons =
        machines.iter().zip(&answers).filter_map(|(machine, it)| Some(format!("{machine}: {}\n", it.as_ref().err()?)));
    match String::from_iter(reasons) {
        reasons if reasons.is_empty() => Ok(answers.into_iter().flatten().collect()),
        reasons => Err(Failure::say(Exit::Failed, format_args!("{reasons}nothing was changed"))),
    }
}
