//! `aegis status`: shows the cluster as its newest leader sees it, and what is wrong with it.

mod absences;

use std::fmt::{Display, Write as _};
use std::time::Duration;

use aegis_answers::cluster::{BackupStatus, KeptBack, LevelStatus, Member};
use aegis_answers::committee::CommitteeStatus;
use aegis_answers::node::ClusterStatus;
use aegis_client::Client;
use aegis_client::readings::EndpointStatuses;
use aegis_explain::time::local;
use aegis_explain::{Diagnosis, Finding};
use clap::Args;

use super::examination;
use super::operator_shell::OperatorShell;
use crate::connection::context::Context;
use crate::connection::deciders;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::terminal::options::SharedOption as _;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(crate) struct StatusArgs {
    /// Update the output until Ctrl-C
    #[arg(long)]
    watch: bool,
    /// With --watch: the time between two updates, in seconds or like 2m
    #[arg(long, seconds(1..=3600), default_value_t = 1, requires = "watch")]
    interval: u64,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &StatusArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let shell = OperatorShell::of(context.global)?;
    if args.watch {
        return watch(context, &client, &shell, Duration::from_secs(args.interval)).await;
    }
    let statuses = EndpointStatuses::read(&client).await?;
    if context.wants_json() {
        return context.console.json_answer(&statuses.first_current().raw);
    }
    let absences = absences::describe(&client, &statuses).await?;
    context.console.line(format!("{}{absences}", describe(&client, &shell, &statuses).await));
    Ok(())
}

async fn describe(client: &Client, shell: &OperatorShell, statuses: &EndpointStatuses) -> String {
    let mut examined = examination::through_endpoints(client, statuses).await;
    let diagnosis = shell.diagnose(&mut examined);
    render(&examined.status, &diagnosis)
}

/// Shows the status again and again. On a terminal, each status replaces the last one; elsewhere, it follows the last
/// one. A failure does not end the command (except with `-o json`), so that users can watch a cluster restart.
async fn watch(
    context: &mut Context<'_>,
    client: &Client,
    shell: &OperatorShell,
    interval: Duration,
) -> Result<(), Failure> {
    let mut ticks = tokio::time::interval(interval);
    while !context.console.out_is_lost() {
        let json = context.wants_json();
        let shown = async {
            ticks.tick().await;
            EndpointStatuses::read(client).await
        };
        let shown = tokio::select! {
            stopped = tokio::signal::ctrl_c() => return stopped.map_err(Failure::context("cannot listen for signals")),
            shown = shown => shown,
        };
        match shown {
            Ok(statuses) if json => context.console.json_answer(&statuses.first_current().raw)?,
            Ok(statuses) => context.console.redraw(describe(client, shell, &statuses).await),
            Err(error) if json => return Err(error.into()),
            Err(error) => context.console.redraw(Failure::from(error)),
        }
    }
    Ok(())
}

/// Renders a status as text.
fn render(status: &ClusterStatus, diagnosis: &Diagnosis) -> String {
    let leader = match (status.leader, status.leaderless_since) {
        (Some(id), _) => format!("node {id}"),
        (None, Some(since)) => format!("none since {}", local(since.timestamp())),
        (None, None) => "none".to_owned(),
    };
    let mut text = format!(
        "cluster    {} ({}), incarnation {}\nleader     {leader}, term {}\n\
         asked      node {} ({}), applied {} of {}, version {}\n",
        status.cluster_id,
        plain(&status.cluster_name),
        status.incarnation,
        status.term,
        status.node_id,
        plain(&status.role.to_string()),
        status.applied_index,
        status.last_index,
        plain(&status.version),
    );
    if let Some(url) = &status.public_url {
        text.push_str(&format!("address    {}\n", plain(url)));
    }
    let encryption = match status.disk_encryption.as_deref() {
        Some("disk") => "encrypted by the kernel",
        Some("folder") => "encrypted by the file system",
        Some("declared") => "encrypted, as the node's configuration says",
        Some("none") => "not encrypted",
        _ => "it is unknown whether it is encrypted",
    };
    if status.disk_encryption.is_some() {
        text.push_str(&format!("disk       {encryption}\n"));
    }
    if let Some(BackupStatus { saved_at, lag_s, .. }) = &status.backup {
        let full =
            saved_at.map_or("no full backup".to_owned(), |at| format!("last full backup at {}", local(at.timestamp())));
        let loss = lag_s.map(|lag_s| format!("; losing all machines would cost {lag_s} s of writes"));
        text.push_str(&format!("backup     {full}{}\n", loss.unwrap_or_default()));
    }
    text.extend(diagnosis.problems().map(render_finding));
    if let Some(level) = &status.level {
        text.push_str(&render_level(level));
    }
    let counts: Vec<String> = status
        .proposals
        .iter()
        .filter(|(_, count)| **count > 0)
        .map(|(status, count)| format!("{count} {}", plain(status)))
        .collect();
    if !counts.is_empty() {
        writeln!(text, "proposals  {}", counts.join(", ")).expect("writing to a string cannot fail");
    }
    if let Some(committee) = &status.committee {
        writeln!(text, "committee  {}", render_committee(committee)).expect("writing to a string cannot fail");
    }
    if let Some(deciders) = &status.deciders {
        text.push_str(&deciders::render(deciders));
    }
    write!(text, "\n{}", render_members(&status.members)).expect("writing to a string cannot fail");
    let health = &diagnosis.health;
    if health.is_down || status.members.iter().any(|member| member.votes() && member.is_silent()) {
        write!(text, "\n\n{}\n{}", health.headline, plain(&health.detail.to_string()))
            .expect("writing to a string cannot fail");
    }
    text
}

/// A remedy could do harm if the finding ends by itself. The doctor waits for that, but the status is shown at once.
fn render_finding(finding: &Finding) -> String {
    let place = finding.node.as_ref().map_or_else(String::new, |node| format!(" on {node}"));
    let (label, remedy) = if finding.is_provisional {
        ("UNSURE ", "this may end within seconds; `aegis doctor` waits for that")
    } else {
        ("PROBLEM", finding.remedy.as_str())
    };
    let problem = format!("{}{place}: {}", finding.code, finding.problem);
    format!("{label}    {}\n           {}\n", plain(&problem), plain(remedy))
}

fn render_members(members: &[Member]) -> TextTable {
    let heading = [">NODE", "NAME", "ROLE", "STATE", ">LAG", "API", "ZONE"];
    let has_zones = members.iter().any(|member| member.zone.is_some());
    let columns = heading.len() - usize::from(!has_zones);
    let mut table = TextTable::new(&heading[..columns]);
    for member in members {
        let lag = member.lag.map_or("-".to_owned(), |lag| lag.to_string());
        let cells: [&dyn Display; 7] = [
            &member.id,
            &member.name,
            &member.shown_role(),
            &member.state,
            &lag,
            &member.api_address,
            &member.zone.as_deref().unwrap_or("-"),
        ];
        table.row(&cells[..columns]);
    }
    table
}

/// Renders the cluster's level, and what the next level waits for.
pub(crate) fn render_level(level: &LevelStatus) -> String {
    let mut text = format!("level      {}", level.number);
    let next = level.number.saturating_add(1);
    let kept_back: Vec<_> = level.kept_back.iter().map(KeptBack::to_string).collect();
    let waits = match level.rises_in_s {
        _ if !kept_back.is_empty() => {
            format!(" (level {next} is held back: {})", kept_back.join(", "))
        }
        Some(0) => format!(" (level {next} is about to take effect)"),
        Some(left) => format!(" (level {next} takes effect in {} min)", left.div_ceil(60)),
        None => String::new(),
    };
    text.push_str(&waits);
    text.push('\n');
    if !level.older_policies.is_empty() {
        let names: Vec<_> = level.older_policies.iter().map(|name| name.as_str()).collect();
        let names = names.join(", ");
        writeln!(text, "policies   {names}: from an older level; `aegis policy upgrade` proposes the new ones")
            .expect("writing to a string cannot fail");
    }
    text
}

/// Renders the committee's state in one line.
fn render_committee(committee: &CommitteeStatus) -> String {
    let agreement = match (committee.view, committee.primary) {
        (Some(view), Some(primary)) => format!("view {view}, primary seat {primary}"),
        _ => "this node has no seat".to_owned(),
    };
    format!(
        "epoch {}, {agreement}, {} certified, {} waiting",
        committee.epoch, committee.certified, committee.uncertified
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    const STATUS: &str = r#"{"cluster_id": "c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1",
        "cluster_name": "demo", "incarnation": 0,
        "node_id": 2, "node_name": "node-2", "role": "follower", "leader": 1, "term": 3,
        "last_index": 120, "committed_index": 120, "applied_index": 119,
        "members": [
            {"id": 1, "name": "node-1", "role": "voter", "peer_address": "h:8004",
             "api_address": "h:8003", "state": "leading", "lag": null, "last_contact_ms": null},
            {"id": 4, "name": "node-4", "role": "learner", "witness": true, "peer_address": "h:8034",
             "api_address": "h:8033", "state": "following", "lag": 17, "last_contact_ms": 900}],
        "proposals": {"draft": 0, "voting": 2, "approved": 11},
        "committee": {"epoch": 0, "view": 4, "primary": 1, "certified": 11, "uncertified": 1},
        "free_bytes": 1000, "version": "0.1.0",
        "alarms": [{"code": "low_space", "detail": "make room\u001b[2J"}]}"#;

    fn render(status: &ClusterStatus) -> String {
        let nodes = status.members.iter().filter(|it| !it.is_silent()).map(|it| aegis_answers::node::NodeReading {
            id: it.id.0,
            name: it.name.clone(),
            alarms: if it.votes() { status.alarms.clone() } else { Vec::new() },
            ..status.reading()
        });
        let examined = aegis_explain::Examination::new(status.clone(), nodes.collect(), None, jiff::Timestamp::now());
        super::render(status, &examined.diagnose())
    }

    #[test]
    fn a_status_shows_the_leader_and_the_state_of_each_node() {
        let status: ClusterStatus = serde_json::from_str(STATUS).unwrap();
        let expected = "\
cluster    c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1c1 (demo), incarnation 0
leader     node 1, term 3
asked      node 2 (follower), applied 119 of 120, version 0.1.0
PROBLEM    low_space on node-1: make room\u{fffd}[2J
           see \"Solve problems\" in docs/operations/problems.md
proposals  11 approved, 2 voting
committee  epoch 0, view 4, primary seat 1, 11 certified, 1 waiting

NODE  NAME    ROLE     STATE      LAG  API
   1  node-1  voter    leading      -  h:8003
   4  node-4  witness  following   17  h:8033";
        assert_eq!(render(&status), expected);
        let level = |json: &str| render_level(&serde_json::from_str(json).unwrap());
        assert_eq!(
            level(r#"{"number": 2, "known": 2, "kept_back": [], "rises_in_s": null, "older_policies": []}"#),
            "level      2\n"
        );
        assert_eq!(
            level(
                r#"{"number": 1, "known": 2, "kept_back": [{"node": 3, "reason": "older"},
                {"node": 5, "reason": "silent"}], "rises_in_s": null, "older_policies": []}"#
            ),
            "level      1 (level 2 is held back: node 3 has an older version, node 5 does not answer)\n"
        );
        assert_eq!(
            level(r#"{"number": 1, "known": 2, "kept_back": [], "rises_in_s": 61, "older_policies": ["standard"]}"#),
            "level      1 (level 2 takes effect in 2 min)\n\
             policies   standard: from an older level; `aegis policy upgrade` proposes the new ones\n"
        );
        let mut silent = status.clone();
        let committee = silent.committee.as_mut().unwrap();
        committee.silent_seats = vec!["node-4".parse().unwrap()];
        assert!(
            render(&silent)
                .contains("\nUNSURE     seat_silent: no node that answers signs for the committee's seat node-4")
        );
        let mut leaderless = status.clone();
        leaderless.leader = None;
        leaderless.leaderless_since = serde_json::from_str(r#""2027-01-31T13:27:00Z""#).unwrap();
        assert!(render(&leaderless).contains("\nleader     none since 2027-01-31 "));
        let without = ClusterStatus { committee: None, ..status };
        assert!(!render(&without).contains("committee"));
    }
}
