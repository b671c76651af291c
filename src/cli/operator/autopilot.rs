//! `aegis cluster autopilot`: shows which voting nodes are dead, and what replaces them.

mod seats;

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::{AutopilotStatus, SilentVoter, Standby};
use aegis_client::readings::first_status;
use aegis_explain::new_node;

use super::operator_shell::OperatorShell;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

pub(crate) async fn run(context: &mut Context<'_>) -> Result<(), Failure> {
    let (client, status) = first_status(&context.client()?).await?;
    if status.leaderless_since.is_some() {
        let what = "the autopilot does nothing while there is no leader";
        return Err(Failure::say(Exit::Unreachable, what).advise("`aegis doctor` says which nodes to bring back"));
    }
    let answer = client.autopilot().await?;
    if context.wants_json() {
        return context.console.json_answer(&answer.raw);
    }
    let shell = OperatorShell::of(context.global)?;
    let add_standby = new_node(&status, shell.unused_id(&status), true);
    let paste = |command: RemedyCommand<'_>| shell.command(&command.line());
    context.console.line(render(&answer, add_standby, &paste));
    for advice in seats::advice(context, &client, &status, &shell).await? {
        context.console.line(format_args!("\n{advice}"));
    }
    Ok(())
}

/// Writes a command so that it can be pasted.
type Paste<'a> = &'a dyn Fn(RemedyCommand<'_>) -> String;

fn render(autopilot: &AutopilotStatus, add_standby: RemedyCommand<'_>, paste: Paste<'_>) -> String {
    let mut lines = Vec::new();
    if autopilot.silent.is_empty() {
        lines.push("All voting nodes answer.".to_owned())
    } else {
        lines.extend(autopilot.silent.iter().map(|node| dead(node, autopilot, paste)))
    }
    let standbys: Vec<_> = autopilot.standbys.iter().map(standby).collect();
    lines.push(if standbys.is_empty() {
        format!("There is no standby. To add one: {}", paste(add_standby))
    } else {
        format!("Standbys: {}", standbys.join(", "))
    });
    lines.push(if autopilot.replaces {
        format!("A voting node is replaced when it has not answered for {}.", time(autopilot.wait_s))
    } else {
        "Nothing is replaced automatically, because `autopilot.replace` is not set in the leader's \
          configuration."
            .to_owned()
    });
    if !autopilot.differing.is_empty() {
        let nodes: Vec<_> = autopilot.differing.iter().map(|node| format!("node {node}")).collect();
        lines
            .push(format!("`autopilot.replace` has another value on {}; use the same on all nodes.", nodes.join(", ")));
    }
    lines.join("\n")
}

fn dead(voter: &SilentVoter, autopilot: &AutopilotStatus, paste: Paste<'_>) -> String {
    let silent = format!("Node {} has not answered for {}.", voter.node, time(voter.silent_s));
    let next = match (voter.replacement, voter.obstacle) {
        (Some(by), _) => {
            let when = match voter.due_in_s {
                None | Some(0) => "now".to_owned(),
                Some(left) => format!("in {}", time(left)),
            };
            if autopilot.replaces {
                format!("Node {by} gets its vote {when}.")
            } else {
                format!(
                    "Node {by} would get its vote {when}.\n  \
                 To replace and remove node {} yourself: {}",
                    voter.node,
                    paste(RemedyCommand::Replace { old: voter.node.0, new: Some(by.0) })
                )
            }
        }
        (None, Some(obstacle)) => format!("It cannot be replaced: {obstacle}."),
        (None, None) => String::new(),
    };
    format!("{silent} {next}")
}

fn standby(standby: &Standby) -> String {
    let zone = standby.zone.as_deref().map_or(String::new(), |zone| format!(" in zone {}", plain(zone)));
    let state = if standby.ready { "ready" } else { "not ready" };
    format!("node {}{zone} ({state})", standby.node)
}

fn time(seconds: u64) -> String {
    match seconds {
        0..120 => format!("{seconds} s"),
        _ => format!("{} min", seconds / 60),
    }
}

#[cfg(test)]
mod tests {
    use aegis_answers::cluster::{NodeNumber, ReplacementObstacle};

    use super::*;

    #[test]
    fn the_text_says_what_happens_next() {
        let add_standby = RemedyCommand::AddNode { id: None, host: "h", zone: None, standby: true };
        let render = |status| render(status, add_standby, &|command| command.line());
        let healthy = AutopilotStatus { wait_s: 1_800, ..AutopilotStatus::default() };
        assert_eq!(
            render(&healthy),
            "All voting nodes answer.\n\
             There is no standby. To add one: aegis init --dir DIR --add-node --standby --host h\n\
             Nothing is replaced automatically, because `autopilot.replace` is not set in the leader's configuration."
        );
        let dead = SilentVoter {
            node: NodeNumber(3),
            zone: None,
            silent_s: 720,
            replacement: Some(NodeNumber(4)),
            due_in_s: Some(1_080),
            obstacle: None,
        };
        let stuck = SilentVoter {
            node: NodeNumber(2),
            silent_s: 60,
            replacement: None,
            due_in_s: None,
            obstacle: Some(ReplacementObstacle::NoStandby),
            ..dead.clone()
        };
        let failing = AutopilotStatus {
            replaces: true,
            standbys: vec![Standby { node: NodeNumber(4), zone: Some("b".to_owned()), ready: true }],
            silent: vec![dead, stuck],
            differing: vec![NodeNumber(1)],
            ..healthy
        };
        assert_eq!(
            render(&failing),
            "Node 3 has not answered for 12 min. Node 4 gets its vote in 18 min.\n\
             Node 2 has not answered for 60 s. It cannot be replaced: no standby is ready.\n\
             Standbys: node 4 in zone b (ready)\n\
             A voting node is replaced when it has not answered for 30 min.\n\
             `autopilot.replace` has another value on node 1; use the same on all nodes."
        );
    }
}
