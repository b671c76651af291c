//! The rules that decide who may join after logging in.

use aegis_language::{Text, t};
use serde_json::{Map, Value};

const GOOGLE: &str = "accounts.google.com";

/// Rules on who may join. Somebody must satisfy each kind of rule that is given.
#[derive(Clone, Debug, Default)]
pub struct JoinRules {
    /// With Google, people must belong to the Workspace of one of these domains. With other providers, they need a
    /// verified email address at one.
    pub domains: Vec<String>,
    /// Verified email addresses that are admitted besides those of `domains`.
    pub emails: Vec<String>,
    pub groups: Vec<String>,
    /// The claim in which the provider lists a person's groups.
    pub group_claim: String,
    /// The ids of Microsoft Entra tenants.
    pub tenants: Vec<String>,
}

/// The claims that an OpenID Connect provider makes about a person.
#[derive(Clone, Debug, Default)]
pub(crate) struct Claims {
    /// The claims in the ID token, whose signature was verified.
    pub(crate) token: Map<String, Value>,
    /// More claims from the provider's userinfo endpoint, which are not signed.
    pub(crate) more: Map<String, Value>,
}

impl Claims {
    fn get(&self, name: &str) -> Option<&Value> {
        let is_there = |value: &&Value| !value.is_null();
        let token = self.token.get(name).filter(is_there);
        token.or_else(|| self.more.get(name).filter(is_there))
    }

    fn text(&self, name: &str) -> Option<&str> {
        let text = self.get(name)?.as_str()?.trim();
        Some(text).filter(|text| !text.is_empty())
    }

    /// A text claim in the signed ID token itself.
    pub(crate) fn of_token(&self, name: &str) -> Option<&str> {
        self.token.get(name)?.as_str()
    }

    /// The person's display name; the user name or nickname if the provider sends no real name.
    pub(crate) fn name(&self) -> Option<String> {
        let parts: Vec<_> = [self.text("given_name"), self.text("family_name")].into_iter().flatten().collect();
        let joined = Some(parts.join(" ")).filter(|name| !name.is_empty());
        let names = [self.text("preferred_username"), self.text("nickname")];
        let name = self.text("name").map(str::to_owned).or(joined);
        name.or_else(|| names.into_iter().flatten().next().map(str::to_owned))
    }

    /// The person's address, if the provider has verified that it is theirs.
    fn verified_email(&self) -> Option<&str> {
        // Some providers send this boolean as a string.
        let says = |claim: &str| match self.get(claim) {
            Some(Value::Bool(says)) => *says,
            Some(Value::String(text)) => text == "true",
            _ => false,
        };
        // Microsoft Entra sends `xms_edov` instead: whether it has verified the owner of the address's domain.
        let is_verified = says("email_verified") || says("xms_edov");
        self.text("email").filter(|_| is_verified)
    }

    /// A label by which the person recognises the account, such as its email address.
    fn account(&self) -> Text {
        let names = [self.text("email"), self.text("preferred_username")];
        let account = names.into_iter().flatten().next().map(str::to_owned).or_else(|| self.name());
        account.map_or_else(|| t!("registrar-person-without-name"), Text::verbatim)
    }
}

/// The person logged in, but the rules do not let them join.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub(crate) struct NotAdmitted(pub(super) Text);

fn host_of(issuer: &str) -> &str {
    let rest = issuer.split_once("://").map_or(issuer, |(_, rest)| rest);
    rest.split('/').next().unwrap_or_default()
}

fn contains(list: &[String], found: &str) -> bool {
    list.iter().any(|known| known.eq_ignore_ascii_case(found))
}

impl JoinRules {
    /// Whether no rule is set. Then everybody who can log in may join.
    pub fn is_open(&self) -> bool {
        let Self { domains, emails, groups, group_claim: _, tenants } = self;
        [domains, emails, groups, tenants].iter().all(|list| list.is_empty())
    }

    /// Whether a rule needs the person's email address, which a provider sends only on request.
    pub(crate) fn needs_email(&self) -> bool {
        !self.domains.is_empty() || !self.emails.is_empty()
    }

    pub(crate) fn needs_groups(&self) -> bool {
        !self.groups.is_empty()
    }

    /// Checks the rules for a person who has logged in at `issuer`.
    pub(crate) fn admit(&self, issuer: &str, claims: &Claims) -> Result<(), NotAdmitted> {
        let account = claims.account();
        let reason = if self.needs_email() && !self.has_address(issuer, claims) {
            let who = Text::series(self.domains.iter().chain(&self.emails));
            t!("registrar-not-admitted-address", account, who)
        } else if !self.tenants.is_empty() && !self.has_tenant(claims) {
            t!("registrar-not-admitted-organisation", account)
        } else if self.needs_groups() && !self.has_group(claims) {
            t!("registrar-not-admitted-group", groups = Text::series(&self.groups), account)
        } else {
            return Ok(());
        };
        Err(NotAdmitted(reason))
    }

    fn has_address(&self, issuer: &str, claims: &Claims) -> bool {
        let email = claims.verified_email();
        if email.is_some_and(|email| contains(&self.emails, email)) {
            return true;
        }
        // Anybody can create a Google account with a company's email address, and keeps it after leaving the company.
        // Only the claim `hd` shows that a Google Workspace manages the account.
        let domain = if host_of(issuer) == GOOGLE {
            claims.of_token("hd")
        } else {
            email.and_then(|email| email.rsplit_once('@').map(|(_, domain)| domain))
        };
        domain.is_some_and(|domain| contains(&self.domains, domain))
    }

    fn has_tenant(&self, claims: &Claims) -> bool {
        let tenant = claims.of_token("tid");
        tenant.is_some_and(|tenant| contains(&self.tenants, tenant))
    }

    fn has_group(&self, claims: &Claims) -> bool {
        let is_one = |value: &Value| {
            let name = value.as_str().unwrap_or_default();
            self.groups.iter().any(|group| group == name)
        };
        match claims.get(&self.group_claim) {
            Some(Value::Array(groups)) => groups.iter().any(is_one),
            Some(group) => is_one(group),
            None => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn claims(token: Value) -> Claims {
        Claims { token: token.as_object().unwrap().clone(), more: Map::new() }
    }

    fn admission() -> JoinRules {
        JoinRules { group_claim: "groups".to_owned(), ..JoinRules::default() }
    }

    #[test]
    fn the_hd_claim_names_the_domain_of_a_google_account() {
        let google = "https://accounts.google.com";
        let rule = JoinRules {
            domains: vec!["Example.org".to_owned()],
            emails: vec!["guest@gmail.com".to_owned()],
            ..admission()
        };
        let person = |hd: Value, email: &str, is_verified: bool| {
            let person = json!({"hd": hd, "email": email, "email_verified": is_verified});
            rule.admit(google, &claims(person)).is_ok()
        };
        assert!(person(json!("example.org"), "ann@example.org", true));
        assert!(person(Value::Null, "guest@gmail.com", true));
        assert!(!person(Value::Null, "guest@gmail.com", false));
        // A personal Google account can have an address at the domain.
        assert!(!person(Value::Null, "ann@example.org", true));
        assert!(!person(json!("example.net"), "ann@example.net", true));
        // The claim `hd` counts only if it is in the signed ID token.
        let mut told = claims(json!({"email": "ann@example.org", "email_verified": true}));
        told.more = json!({"hd": "example.org"}).as_object().unwrap().clone();
        assert!(rule.admit(google, &told).is_err());
    }

    #[test]
    fn a_verified_address_names_the_domain_with_other_providers() {
        let rule = JoinRules { domains: vec!["example.org".to_owned()], ..admission() };
        let person = |email: &str, is_verified: Value| {
            let person = json!({"email": email, "email_verified": is_verified});
            rule.admit("https://sso.example", &claims(person))
        };
        assert!(person("ann@example.org", json!(true)).is_ok());
        assert!(person("ann@example.org", json!("true")).is_ok());
        assert!(person("ann@example.org", Value::Null).is_err());
        assert!(person("ann@sub.example.org", json!(true)).is_err());
        assert!(person("example.org@example.net", json!(true)).is_err());
        let refused = person("dave@example.net", json!(true)).unwrap_err();
        assert_eq!(
            refused.to_string(),
            "you are logged in as dave@example.net, but only example.org may join, with a verified email address"
        );
    }

    #[test]
    fn every_kind_of_admission_rule_must_be_satisfied() {
        let rule = JoinRules {
            groups: vec!["/voters".to_owned(), "/board".to_owned()],
            tenants: vec!["t1".to_owned()],
            ..admission()
        };
        let person = |tid: &str, groups: Value| {
            let person = json!({"tid": tid, "groups": groups});
            rule.admit("https://sso.example", &claims(person)).is_ok()
        };
        assert!(person("t1", json!(["/staff", "/board"])));
        assert!(person("t1", json!("/voters")));
        assert!(!person("t2", json!(["/board"])));
        assert!(!person("t1", json!(["/staff"])));
        assert!(!person("t1", Value::Null));
    }

    #[test]
    fn a_display_name_is_found_in_any_of_the_name_claims() {
        for (told, name) in [
            (json!({"name": "Ann Lee", "nickname": "al"}), Some("Ann Lee")),
            (json!({"name": " ", "given_name": "Ann", "family_name": "Lee"}), Some("Ann Lee")),
            (json!({"preferred_username": "ann"}), Some("ann")),
            (json!({"sub": "1"}), None),
        ] {
            assert_eq!(claims(told).name().as_deref(), name);
        }
    }
}
