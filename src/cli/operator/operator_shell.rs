//! Completes the commands in remedies, so that they work in the shell in which `aegis` was started.

use std::env;
use std::path::Path;

use aegis_answers::node::ClusterStatus;
use aegis_answers::{RemedyCommand, quoted};
use aegis_explain::{Diagnosis, Examination};
use aegis_files::secret;
use aegis_offline::folder::{ClusterFolder, Register};

use crate::connection::context::{DEFAULT_ENDPOINT, Global};
use crate::terminal::failure::Failure;

/// What a pasted command needs to know about this cluster.
pub(crate) struct OperatorShell {
    /// The global options that the shell's variables do not provide.
    options: Vec<(&'static str, String)>,
    /// The cluster's folder, if the token is in its operator's folder.
    dir: Option<String>,
    /// The highest number of a node whose files were created in that folder.
    last_id: Option<u64>,
}

impl OperatorShell {
    pub(crate) fn of(global: &Global) -> Result<Self, Failure> {
        let text = |path: &Path| path.display().to_string();
        let options = [
            ("--endpoint", "AEGIS_ENDPOINT", Some(global.endpoint.join(","))),
            ("--token-file", "AEGIS_TOKEN_FILE", global.token_file.as_deref().map(text)),
            ("--ca-file", "AEGIS_CA_FILE", global.ca_file.as_deref().map(text)),
        ];
        let options = options.into_iter().filter_map(|(option, variable, value)| {
            let default = (option == "--endpoint").then(|| DEFAULT_ENDPOINT.to_owned());
            let implied = env::var(variable).ok().or(default);
            let value = value.filter(|value| implied.as_ref() != Some(value))?;
            Some((option, quoted(&value)))
        });
        let operator = global.token_file.as_deref().map(secret::parent);
        let register = operator.map(Register::read).transpose()?.flatten();
        let folder = global.token_file.as_deref().and_then(ClusterFolder::of_token);

        Ok(Self {
            options: options.collect(),
            dir: folder.map(|folder| quoted(&text(folder.dir()))),
            last_id: register.and_then(|register| register.nodes.into_keys().next_back()),
        })
    }

    /// Returns a number that no node has had. Only the operator's folder knows the numbers of removed nodes.
    pub(crate) fn unused_id(&self, status: &ClusterStatus) -> Option<u64> {
        let members = status.members.iter().map(|member| member.id.0);
        members.fold(self.last_id?, u64::max).checked_add(1)
    }

    /// Finds what is wrong, with remedies that can be pasted into this shell.
    pub(crate) fn diagnose(&self, examined: &mut Examination) -> Diagnosis {
        examined.unused_id = self.unused_id(&examined.status);
        let mut diagnosis = examined.diagnose();
        for finding in &mut diagnosis.findings {
            finding.remedy = self.text(&finding.remedy);
        }
        diagnosis
    }

    /// Completes the commands between backticks in a text.
    pub(crate) fn text(&self, text: &str) -> String {
        let parts = text.split('`').zip([false, true].into_iter().cycle());
        let parts = parts.map(|(part, is_code)| if is_code { self.command(part) } else { part.to_owned() });
        parts.collect::<Vec<_>>().join("`")
    }

    pub(crate) fn command(&self, line: &str) -> String {
        let dir = self.dir.as_deref().unwrap_or(RemedyCommand::DIR);
        if let Some(rest) = line.strip_prefix("aegis init ") {
            // A node does not know the operator's folder.
            let unknown = format!("--dir {} ", RemedyCommand::DIR);
            let rest = rest.strip_prefix(&unknown).unwrap_or(rest);
            return format!("aegis init --dir {dir} {rest}");
        }
        let missing = self.options.iter().filter(|(option, _)| !line.contains(option));
        if line.starts_with("aegis ") && line != RemedyCommand::ExamineNode.line() {
            missing.fold(line.to_owned(), |line, (option, value)| format!("{line} {option} {value}"))
        } else {
            line.to_owned()
        }
    }
}
