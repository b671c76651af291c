//! Runs a command line of `--through`. It may ask on the terminal, fall silent at any byte, and be punished for failed logins (ADR 86).

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::Path;
use std::process::{Child, ChildStderr, ChildStdin, ChildStdout, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};
use std::sync::mpsc::{self, Sender};
use std::thread;
use std::time::{Duration, Instant};

use aegis_locks::Mutex;
use aegis_offline::CountedBytes;
use rustix::process::{Pid, Signal, kill_process};

use super::signs::{OPERATOR_FOLDER, SIGN_OF_LIFE, folder_id};

const TERMINAL: &str = "/dev/tty";
const POLL: Duration = Duration::from_millis(10);
/// The time between two looks at whether a silent command waits for the operator.
const QUESTION_POLL: Duration = Duration::from_millis(250);
/// A process that outlives the command, such as the master of an `ssh` connection, can keep its standard error open.
const MESSAGES_WAIT: Duration = Duration::from_secs(1);
const MESSAGE_BYTES_MAX: usize = 4 << 10;

/// A command holds this until it has logged in, so the terminal has one question at a time.
static LOGIN: Mutex<()> = Mutex::new(());

pub(super) struct EndedCommand {
    /// `None` if the command was ended after a silence.
    pub(super) status: Option<ExitStatus>,
    /// Whether `aegis` has started on the machine.
    pub(super) has_arrived: bool,
    /// The end of its standard error.
    pub(super) messages: String,
    /// The result of writing its input and of storing its output.
    pub(super) copied: io::Result<()>,
}

#[derive(Default)]
struct Activity {
    has_moved: AtomicBool,
    has_arrived: AtomicBool,
    is_copied: AtomicBool,
    messages: Mutex<Vec<u8>>,
}

/// Ends the command if no byte moves in either direction for the time `patience`. The operator's typing does not count.
pub(super) fn run(
    line: &str,
    patience: Duration,
    input: impl FnOnce(&mut dyn Write) -> io::Result<()>,
    output: &mut dyn Write,
) -> io::Result<EndedCommand> {
    let (activity, (pipes, started)) = (Arc::<Activity>::default(), mpsc::channel());
    let (status, copied) = thread::scope(|scope| {
        let supervisor = scope.spawn(|| supervise(line, patience, &activity, pipes));
        // Without pipes the command has not started, and the supervisor has the error.
        let copied = started.recv().map_or(Ok(()), |(stdin, stdout)| {
            let mut moved = |_| activity.has_moved.store(true, Relaxed);
            let sent = input(&mut CountedBytes::new(stdin, &mut moved));
            io::copy(&mut CountedBytes::new(stdout, &mut moved), output).and(sent)
        });
        activity.is_copied.store(true, Relaxed);
        (supervisor.join().expect("supervising does not panic"), copied)
    });
    let messages = String::from_utf8_lossy(&activity.messages.lock()).into_owned();
    Ok(EndedCommand { status: status?, has_arrived: activity.has_arrived.load(Relaxed), messages, copied })
}

fn supervise(
    line: &str,
    patience: Duration,
    activity: &Arc<Activity>,
    pipes: Sender<(ChildStdin, ChildStdout)>,
) -> io::Result<Option<ExitStatus>> {
    let mut login = File::open(TERMINAL).is_ok().then(|| LOGIN.lock());
    let mut shell = Command::new("sh");
    shell.args(["-c", line]).envs(folder_id(Path::new(".")).map(|id| (OPERATOR_FOLDER, id)));
    let mut child = shell.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let taken = child.stdin.take().zip(child.stdout.take()).zip(child.stderr.take());
    let (streams, stderr) = taken.expect("all three are pipes");
    pipes.send(streams).expect("the caller waits for the pipes");
    let (listener, (ended, has_ended)) = (Arc::clone(activity), mpsc::channel());
    thread::spawn(move || ended.send(listen(stderr, &listener)));

    let (mut moved_at, mut looked_at) = (Instant::now(), Instant::now());
    let status = loop {
        if activity.is_copied.load(Relaxed)
            && let Some(status) = child.try_wait()?
        {
            break Some(status);
        }
        login.take_if(|_| activity.has_arrived.load(Relaxed));
        if login.is_some() && looked_at.elapsed() >= QUESTION_POLL {
            activity.has_moved.fetch_or(processes(&child)?.into_iter().any(has_terminal_open), Relaxed);
            looked_at = Instant::now();
        }
        if activity.has_moved.swap(false, Relaxed) {
            moved_at = Instant::now();
        } else if moved_at.elapsed() >= patience {
            // This fails only for a process that has just ended, or that belongs to another user.
            processes(&child)?.into_iter().for_each(|process| _ = kill_process(process, Signal::KILL));
            child.wait()?;
            break None;
        }
        thread::sleep(POLL);
    };
    has_ended.recv_timeout(MESSAGES_WAIT).unwrap_or(Ok(())).map(|()| status)
}

fn listen(mut stderr: ChildStderr, activity: &Activity) -> io::Result<()> {
    let mut buffer = [0; MESSAGE_BYTES_MAX];
    loop {
        let count = stderr.read(&mut buffer)?;
        if count == 0 {
            return Ok(());
        }
        if buffer[..count].contains(&SIGN_OF_LIFE) {
            activity.has_arrived.store(true, Relaxed);
            activity.has_moved.store(true, Relaxed);
        }
        let mut messages = activity.messages.lock();
        messages.extend(buffer[..count].iter().filter(|byte| **byte != SIGN_OF_LIFE));
        let excess = messages.len().saturating_sub(MESSAGE_BYTES_MAX);
        messages.drain(..excess);
    }
}

/// Returns the shell and all its descendants. They stay in our process group, since only that may read the terminal.
fn processes(shell: &Child) -> io::Result<Vec<Pid>> {
    let with_parent = |entry: fs::DirEntry| {
        let id = Pid::from_raw(entry.file_name().to_str()?.parse().ok()?)?;
        // The name of the program is followed by the state and the parent.
        let stat = fs::read_to_string(entry.path().join("stat")).ok()?;
        Some((id, Pid::from_raw(stat.rsplit_once(')')?.1.split_whitespace().nth(1)?.parse().ok()?)?))
    };
    let all = Vec::from_iter(fs::read_dir("/proc")?.flatten().filter_map(with_parent));
    let (mut found, mut next) = (vec![Pid::from_child(shell)], 0);
    while let Some(&parent) = found.get(next) {
        found.extend(all.iter().filter(|(_, own)| *own == parent).map(|(id, _)| *id));
        next += 1;
    }
    Ok(found)
}

/// `ssh` opens the terminal for a question, and closes it after the answer.
fn has_terminal_open(process: Pid) -> bool {
    let files = fs::read_dir(format!("/proc/{}/fd", process.as_raw_nonzero())).into_iter().flatten().flatten();
    files.filter_map(|file| fs::read_link(file.path()).ok()).any(|target| target == Path::new(TERMINAL))
}
