//! The variables that a command of `aegis gate` gets, and which of their values approvers see.

use std::collections::{BTreeMap, BTreeSet};
use std::env;

use crate::error::ActionError;

/// Variables that most programs need. Unlike `LD_PRELOAD` or `BASH_ENV`, none of them can secretly change what a
/// program does.
const PASSED: [&str; 5] = ["HOME", "USER", "LOGNAME", "LANG", "TZ"];
/// The prefix of the locale variables, which set how times, numbers and texts are written.
const LOCALE: &str = "LC_";
/// Variables that every shell sets for the scripts that it runs.
const SET_BY_SHELLS: [&str; 6] = ["PWD", "OLDPWD", "SHLVL", "SHELL", "HOSTNAME", "_"];
/// A variable holds a secret if its name has one of these words between underscores.
const SECRET_WORDS: [&str; 9] = ["KEY", "PASS", "PWD", "AUTH", "PAT", "COOKIE", "SESSION", "PIN", "DSN"];
/// A variable also holds a secret if its name contains one of these anywhere.
const SECRET_PARTS: [&str; 6] = ["TOKEN", "SECRET", "PASSW", "PASSPHRASE", "APIKEY", "CREDENTIAL"];

/// The environment variables of a command that `aegis gate` runs.
#[derive(Clone, Debug, Default)]
pub struct Environment {
    /// Variables whose values approvers see.
    pub(super) shown: BTreeMap<String, String>,
    /// Variables whose values approvers do not see, only their names.
    pub(super) secret: BTreeMap<String, String>,
}

impl Environment {
    /// Takes variables from this process: the ones that most programs need, and the named ones.
    pub fn take(named: &[String], secret: &[String]) -> Result<Self, ActionError> {
        let mut environment = Self::default();
        let required = named.iter().chain(secret).map(String::as_str);
        for name in required.chain(["PATH"]) {
            environment.add(name, value(name)?, secret.iter().any(|secret| secret == name));
        }
        for (name, value) in env::vars_os() {
            let Some(name) = name.to_str() else { continue };
            if !PASSED.contains(&name) && !name.starts_with(LOCALE) {
                continue;
            }
            let value = value.into_string().map_err(|_| {
                let what =
                    format!("the environment variable {name} is not valid UTF-8, so approvers could not read it");
                ActionError::unfit(what)
            })?;
            environment.add(name, value, false);
        }
        Ok(environment)
    }

    /// The environment that approvers have seen. The values of secret variables come from this process.
    pub(super) fn again(shown: &BTreeMap<String, String>, secret: &[String]) -> Result<Self, ActionError> {
        let secret = secret.iter().map(|name| Ok((name.clone(), value(name)?)));
        Ok(Self { shown: shown.clone(), secret: secret.collect::<Result<_, ActionError>>()? })
    }

    fn add(&mut self, name: &str, value: String, is_secret: bool) {
        if self.secret.contains_key(name) {
            return;
        }
        let variables = if is_secret || is_secret_by_name(name) || has_password(&value) {
            &mut self.secret
        } else {
            &mut self.shown
        };
        variables.insert(name.to_owned(), value);
    }

    pub(super) fn get(&self, name: &str) -> Option<&str> {
        let value = self.shown.get(name).or_else(|| self.secret.get(name));
        value.map(String::as_str)
    }

    pub fn all(&self) -> impl Iterator<Item = (&String, &String)> {
        self.shown.iter().chain(&self.secret)
    }

    /// Variables of this process that a script reads, but that are not passed on to it.
    pub(super) fn missing_in(&self, script: &str) -> BTreeSet<String> {
        let names = env::vars_os().filter_map(|(name, _)| name.into_string().ok());
        self.missing_of(names, script)
    }

    fn missing_of(&self, names: impl Iterator<Item = String>, script: &str) -> BTreeSet<String> {
        names
            .filter(|name| self.get(name).is_none() && !SET_BY_SHELLS.contains(&name.as_str()))
            .filter(|name| reads(script, name))
            .collect()
    }
}

/// The value of a variable that the command needs.
fn value(name: &str) -> Result<String, ActionError> {
    env::var(name).map_err(|error| ActionError::unfit(format_args!("cannot pass on {name}: {error}")))
}

/// Returns true if a script reads a variable as `$NAME`, `${NAME}`, `environ["NAME"]` or `env.NAME`.
fn reads(script: &str, name: &str) -> bool {
    script.match_indices(name).any(|(start, _)| {
        let (before, after) = script.split_at(start);
        let next = after.chars().nth(name.chars().count());
        let is_whole = next.is_none_or(|next| !next.is_alphanumeric() && next != '_');
        is_whole && before.ends_with(['$', '{', '"', '\'', '.'])
    })
}

/// Returns the positions, from 1, of the arguments that seem to contain a password, by the tests for variables.
pub fn secret_arguments(arguments: &[String]) -> Vec<usize> {
    let names_secret = |name: &str| {
        let name = name.trim_start_matches('-').replace('-', "_").to_uppercase();
        let is_name = name.chars().all(|char| char.is_ascii_alphanumeric() || char == '_');
        is_name
            && is_secret_by_name(&name)
            && !["FILE", "PATH", "STDIN", "MAX_TOKENS"].iter().any(|end| name.ends_with(end))
    };
    let is_value = |value: &str| !value.is_empty() && !value.starts_with(['-', '$']);
    let (mut found, mut is_named) = (Vec::new(), false);
    for (position, argument) in (1..).zip(arguments) {
        // An argument can be a whole script.
        let assigns =
            |word: &str| word.split_once('=').is_some_and(|(name, value)| names_secret(name) && is_value(value));
        let is_header = argument.match_indices(':').any(|(at, _)| {
            let name = argument[..at].rsplit([' ', '=', '\'', '"']).next().unwrap_or_default();
            let value = argument[at + 1..].trim_start().trim_start_matches("Bearer ");
            // `auth:8080` is an address, and `api-key:4f2a` a header.
            let is_like_header =
                name.contains('-') || name.starts_with(char::is_uppercase) || argument[at..].starts_with(": ");
            is_value(value)
                && (name.to_lowercase().ends_with("authorization") || (is_like_header && names_secret(name)))
        });
        if has_password(argument)
            || is_header
            || argument.split_whitespace().any(assigns)
            || (is_named && is_value(argument))
        {
            found.push(position);
        }
        is_named = argument.starts_with("--") && names_secret(argument);
    }
    found
}

fn is_secret_by_name(name: &str) -> bool {
    let name = name.to_uppercase();
    let has_word = name.split('_').any(|word| SECRET_WORDS.contains(&word));
    has_word || SECRET_PARTS.iter().any(|part| name.contains(part))
}

/// Returns true if a value contains a URL with a password, like `postgres://app:hunter2@db/app`.
fn has_password(value: &str) -> bool {
    value.split("://").skip(1).any(|rest| {
        let end = rest.find(['/', ' ']).unwrap_or(rest.len());
        let authority = rest.get(..end).unwrap_or_default();
        let user = authority.rsplit_once('@').map(|(user, _)| user);
        user.is_some_and(|user| user.contains(':'))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn passwords_in_arguments_are_found() {
        for (arguments, expected) in [
            (&["postgres://app:hunter2@db/app", "postgres://app@db/app"][..], &[1][..]),
            (&["--user", "app", "--password", "hunter2", "--api-key=4f2a"], &[4, 5]),
            (
                &[
                    "Authorization: Bearer 4f",
                    "--header=X-Api-Key:4f",
                    "Authorization:${AUTH}",
                    "Accept: text/html",
                    "auth:8080",
                ],
                &[1, 2],
            ),
            (&["-c", "PGPASSWORD=hunter2 psql", "PGPASSWORD=$PW psql"], &[2]),
            (&["--token-file", "a.token", "--password-stdin", "app", "--token", "--verbose", "stage=prod"], &[]),
        ] {
            let arguments: Vec<_> = arguments.iter().map(ToString::to_string).collect();
            assert_eq!(secret_arguments(&arguments), expected, "{arguments:?}");
        }
    }

    #[test]
    fn approvers_do_not_see_secret_variables() {
        for name in ["DEPLOY_TOKEN", "PGPASSWORD", "MYSQL_PWD", "AWS_SECRET_ACCESS_KEY", "api_key"] {
            assert!(is_secret_by_name(name), "{name}");
        }
        for name in ["STAGE", "PATH", "KEYBOARD", "MONKEY_BARS", "AUTHOR", "GIT_AUTHOR_NAME"] {
            assert!(!is_secret_by_name(name), "{name}");
        }
        for (value, expected) in [
            ("postgres://app:hunter2@db/app", true),
            ("https://app@example.org/a:b", false),
            ("http://proxy:3128/a@b", false),
            ("production", false),
        ] {
            assert_eq!(has_password(value), expected, "{value}");
        }
        let mut environment = Environment::default();
        environment.add("STAGE", "production".to_owned(), false);
        environment.add("COLOUR", "blue".to_owned(), true);
        assert_eq!(Vec::from_iter(environment.shown.keys()), ["STAGE"]);
        assert_eq!(Vec::from_iter(environment.secret.keys()), ["COLOUR"]);
    }

    #[test]
    fn variables_that_a_script_reads_but_does_not_get_are_found() {
        let mut environment = Environment::default();
        environment.add("STAGE", "production".to_owned(), false);
        let names = ["STAGE", "REGION", "ZONE", "CLUSTER", "PWD", "RE", "UNUSED"];
        let script = "cd $PWD; deploy $STAGE ${REGION:-eu}; x = os.environ['ZONE']\nprocess.env.CLUSTER";
        let missing = environment.missing_of(names.map(str::to_owned).into_iter(), script);
        assert_eq!(Vec::from_iter(missing), ["CLUSTER", "REGION", "ZONE"]);
    }
}
