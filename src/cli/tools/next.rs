//! Commands to try with a new cluster, which the user can copy and paste.

use std::path::Path;

use aegis_answers::BASE;
use aegis_answers::votes::FIRST_VOTE;
use aegis_offline::folder::ClusterFolder;

use crate::terminal::shell::quoted;
use crate::tools::trial_agents::TrialAgent;

/// Returns the path by which this program was called, since the commands must call it in the same way.
pub(crate) fn program() -> String {
    std::env::args().next().unwrap_or_else(|| "aegis".to_owned())
}

/// Returns the commands of one verified decision.
pub(crate) fn after_demo(folder: &ClusterFolder, endpoints: &[&str], voter: &TrialAgent) -> String {
    let (id, key, genesis) = (&voter.id, word(&voter.key_file), word(&folder.genesis()));
    let commands = format!(
        "{}P=$(aegis propose --title Lunch --electorate {id} --open --quiet)\n\
         aegis vote $P for --agent {id} --key {key}\n\
         aegis proposal certificate $P --wait --out $P.certificate\n\
         aegis verify $P.certificate --genesis {genesis}",
        settings(program().as_ref(), folder, &endpoints.join(","))
    );
    format!(
        "\nTo decide something and verify it offline, paste this into another terminal:\n\n{}\n\
         docs/tour.md goes on: it recounts a decision, kills the leader, and saves a backup.",
        indented(&commands)
    )
}

/// Returns the commands that the examples of the help and the manual need, and a first vote with curl.
pub(crate) fn after_dev(folder: &ClusterFolder, endpoint: &str, voter: &TrialAgent) -> String {
    let program = program();
    // The commands change the folder.
    let absolute = std::path::absolute(&program).ok().filter(|_| program.contains('/'));
    let commands = format!(
        "cd {}\n{}export AEGIS_GENESIS={}\nexport AEGIS_REGISTRAR_KEY={}\nexport AEGIS_ACCEPT_FEWER_NODES=true\n\
         API={endpoint}{BASE}\nADMIN=\"Authorization: Bearer $(cat \"$AEGIS_TOKEN_FILE\")\"",
        word(aegis_files::secret::parent(&voter.key_file)),
        settings(&absolute.unwrap_or(program.into()), folder, endpoint),
        word(&folder.genesis()),
        word(&folder.registrar_key()),
    );
    format!(
        "\nPaste this into another terminal:\n\n{}\nThen follow the example of `aegis -h`, or vote with curl:\n\n{}",
        indented(&commands),
        indented(FIRST_VOTE)
    )
}

fn settings(program: &Path, folder: &ClusterFolder, endpoints: &str) -> String {
    let function = (program != "aegis").then(|| format!("aegis() {{ {} \"$@\"; }}\n", word(program)));
    format!(
        "export AEGIS_ENDPOINT={endpoints}\nexport AEGIS_TOKEN_FILE={}\n{}",
        word(&folder.admin_token()),
        function.unwrap_or_default()
    )
}

fn word(path: &Path) -> String {
    quoted(&path.display().to_string())
}

fn indented(commands: &str) -> String {
    commands.lines().flat_map(|line| ["  ", line, "\n"]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shell_reads_quoted_words_unchanged() {
        for (word, expected) in [
            ("data/demo/demo-1.pem", "data/demo/demo-1.pem"),
            ("Lunch at noon", "'Lunch at noon'"),
            ("it's", r"'it'\''s'"),
            ("", "''"),
            ("$(rm)", "'$(rm)'"),
        ] {
            assert_eq!(quoted(word), expected);
        }
    }
}
