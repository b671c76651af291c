//! How people come to take part: an invitation, an OpenID Connect provider or an operator, then a key of their own and
//! a vote that counts.

use std::fs;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, ChildStdout, Command, Output, Stdio};

use aegis_crypto::{Jws, Typ};
use aegis_files::secret;
use serde_json::{Map, Value};

use crate::extensions::examples::Dev;
use crate::extensions::pages::{completes, journey};
use crate::support::cluster::{Cluster, bin};
use crate::support::files::project;

/// A server process that prints its URL in its first line.
struct ServerProcess {
    process: Child,
    url: String,
    /// Keeps the pipe open, since some processes end when nobody can read their output.
    _said: BufReader<ChildStdout>,
}

impl ServerProcess {
    fn start(command: &mut Command) -> Self {
        let command = command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut process = command.spawn().unwrap();
        let mut line = String::new();
        let mut stdout = BufReader::new(process.stdout.take().unwrap());
        stdout.read_line(&mut line).unwrap();
        let url = line.split_whitespace().last();
        let url = url.unwrap_or_else(|| panic!("the process printed no URL")).to_owned();
        Self { process, url, _said: stdout }
    }

    fn provider(kind: &str) -> Self {
        let script = project("tests/clients/provider.mjs");
        Self::start(Command::new("node").arg(script).arg(kind))
    }

    /// Starts a provider that behaves like a well-known one.
    fn provider_like(kind: &str) -> Self {
        let script = project("tests/clients/providers.mjs");
        Self::start(Command::new("node").arg(script).arg(kind))
    }

    /// Makes this person log in at such a provider from now on.
    fn logs_in(&self, person: &str) {
        let url = url::Url::parse(&self.url).unwrap();
        let url = url.join(&format!("/people/{person}")).unwrap();
        let done = Command::new("curl").args(["-sSf", "-X", "POST", url.as_str()]).output();
        assert!(done.unwrap().status.success());
    }
}

impl Drop for ServerProcess {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// A cluster, and a folder for the registrar and for the people who join.
struct EnrolmentSetup {
    _dev: Option<Dev>,
    endpoint: String,
    token_file: String,
    registrar_key: String,
    authority: String,
    folder: tempfile::TempDir,
}

impl EnrolmentSetup {
    fn new() -> Self {
        let dev = Dev::start();
        Self {
            endpoint: dev.text("endpoint").to_owned(),
            token_file: dev.text("token_file").to_owned(),
            registrar_key: dev.text("registrar_key").to_owned(),
            authority: format!("{}/ca.pem", dev.text("dir")),
            _dev: Some(dev),
            folder: tempfile::tempdir().unwrap(),
        }
    }

    fn of(cluster: &Cluster) -> Self {
        let file = |name: &str| cluster.data().join(name).display().to_string();
        Self {
            _dev: None,
            endpoint: cluster.endpoints(),
            token_file: file("operator/admin.token"),
            registrar_key: file("operator/registrar.pem"),
            authority: file("ca.pem"),
            folder: tempfile::tempdir().unwrap(),
        }
    }

    fn command(&self, words: &[&str]) -> Command {
        self.command_at(&self.endpoint, words)
    }

    fn command_at(&self, endpoint: &str, words: &[&str]) -> Command {
        let mut command = Command::new(bin());
        command
            .args(["--endpoint", endpoint])
            .args(["--token-file", &self.token_file])
            .args(words)
            .env("AEGIS_REGISTRAR_KEY", &self.registrar_key)
            .current_dir(self.folder.path());
        command
    }

    fn run(&self, words: &[&str]) -> Output {
        self.command(words).output().unwrap()
    }

    fn ok(&self, words: &[&str]) -> String {
        let output = self.run(words);
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(output.status.success(), "{words:?}: {stderr}");
        String::from_utf8(output.stdout).unwrap().trim().to_owned()
    }

    fn refused(&self, words: &[&str], because: &str) {
        let output = self.run(words);
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(!output.status.success(), "{words:?}");
        assert!(stderr.contains(because), "{words:?}: {stderr}");
    }

    fn registrar(&self, words: &[&str]) -> ServerProcess {
        let serve = ["registrar", "serve", "--listen", "127.0.0.1:0"];
        ServerProcess::start(&mut self.command(&[&serve, words].concat()))
    }

    /// Starts a registrar at which people log in. The file `secret` has its client secret.
    fn registrar_with(&self, provider: &ServerProcess, words: &[&str]) -> ServerProcess {
        let client = ["--client-id", "aegis", "--client-secret", "secret"];
        self.registrar(&[&["--issuer", &provider.url][..], &client, words].concat())
    }

    /// Joins with a link and votes on a proposal that opens after that. Returns the agent's id.
    fn join_and_vote(&self, link: &str, key: &str) -> String {
        let joined = self.ok(&["-o", "json", "join", link, "--key", key]);
        let joined: Value = serde_json::from_str(&joined).unwrap();
        let id = joined["agent_id"].as_str().unwrap().to_owned();
        let proposal = self.ok(&["propose", "--quiet", "--open", "--title", "Lunch"]);
        self.ok(&["vote", "--agent", &id, "--key", key, &proposal, "for"]);
        let results = self.ok(&["-o", "json", "results", &proposal]);
        assert!(results.contains(r#""total_votes":1"#), "{results}");
        id
    }
}

#[test]
fn an_invitation_works_only_once_even_after_a_restart() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let registrar = place.registrar(&[]);
    let invite = ["registrar", "invite", "--name", "Ann", "--public-url", &registrar.url];
    let link = place.ok(&invite);
    let id = place.join_and_vote(&link, "ann.pem");
    // The same key can join again, in case the answer was lost. Another key cannot use the link.
    place.ok(&["join", &link, "--key", "ann.pem"]);
    place.refused(&["join", &link, "--key", "ben.pem"], "already been used");
    let (_, invitation) = link.split_once('#').unwrap();
    drop(registrar);
    let registrar = place.registrar(&[]);
    let link = format!("{}/join#{invitation}", registrar.url);
    place.refused(&["join", &link, "--key", "ben.pem"], "already been used");
    let altered = link.replace("#ey", "#ez");
    place.refused(&["join", &altered, "--key", "ben.pem"], "");
    assert!(place.ok(&["agent", "show", &id]).contains("Ann"));

    // Ann has lost her key. She gets another one, and stays the same agent.
    let invite = ["registrar", "invite", "--name", "Ann", "--id", &id];
    let link = place.ok(&invite);
    assert_eq!(place.join_and_vote(&link, "new.pem"), id);
}

/// The claims of an invitation as 0.2.0 and 0.3.0 read them. Their `aegis join` refuses all others.
const RELEASED_CLAIMS: [&str; 7] = ["agent_id", "aud", "exp", "keys", "kid", "name", "type"];

/// `make upgrade-test` runs this with the `aegis join` of an older version.
#[test]
fn released_versions_can_join_with_invitations_of_weight_1() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let _registrar = place.registrar(&[]);
    let program = std::env::var("AEGIS_OLDER_BINARY").unwrap_or_else(|_| bin().to_owned());
    place.ok(&["space", "create", "garden"]);
    let invite = ["registrar", "invite", "--space", "garden", "--id", "ann", "--name", "Ann"];
    // The second link adds a key.
    for (role, key) in [("owner", "first.pem"), ("member", "second.pem")] {
        let link = place.ok(&[&invite[..], &["--role", role]].concat());
        let statement = Jws::parse(link.split_once('#').unwrap().1, Typ::INVITATION, usize::MAX);
        let claims: Map<String, Value> = statement.unwrap().claims().unwrap();
        let is_released = |name: &String| RELEASED_CLAIMS.contains(&name.as_str());
        assert!(claims.keys().all(is_released), "{claims:?}");
        let mut join = Command::new(&program);
        join.args(["join", &link, "--key", key]);
        let joined = join.current_dir(place.folder.path()).output().unwrap();
        assert!(joined.status.success(), "{joined:?}");
    }
    let agent = place.ok(&["-o", "json", "agent", "show", "ann", "--space", "garden"]);
    let agent: Value = serde_json::from_str(&agent).unwrap();
    assert_eq!(agent["role"], "owner");
    assert_eq!(agent["more_kids"].as_array().unwrap().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_link_ends_with_its_space_or_when_it_is_revoked() {
    aegis_testkit::needs!("node_modules");
    let cluster = Cluster::start(1).await;
    let place = EnrolmentSetup::of(&cluster);
    let serve_with = |token: &str| {
        let mut serve = Command::new(bin());
        serve.args(["--endpoint", &place.endpoint, "--token-file", token]);
        serve.args(["registrar", "serve", "--listen", "127.0.0.1:0"]);
        serve.args(["--registrar-key", &place.registrar_key]);
        ServerProcess::start(serve.current_dir(place.folder.path()))
    };
    let _registrar = place.registrar(&[]);
    let invite = |id: &str| place.ok(&["registrar", "invite", "--name", id, "--id", id]);
    let [ann, ben, kim] = ["ann", "ben", "kim"].map(invite);
    place.ok(&["join", &ann, "--key", "ann.pem"]);
    place.ok(&["space", "create", "garden"]);
    let in_garden = ["registrar", "invite", "--name", "Olga", "--space", "garden"];
    let homeless = place.ok(&in_garden);
    place.ok(&["space", "remove", "garden"]);
    place.refused(&["join", &homeless, "--key", "olga.pem"], "does not exist any more");

    place.ok(&["registrar", "revoke", "kim"]);
    place.refused(&["join", &kim, "--key", "kim.pem"], "was revoked");
    place.ok(&["join", &ben, "--key", "ben.pem"]);

    // Without a committee, a manager's token is enough for a registrar.
    place.ok(&["space", "role", "ann", "manager"]);
    let _with_her_token = serve_with("ann.token");
    place.ok(&["join", &invite("kim"), "--key", "kim.pem"]);
}

#[test]
fn a_list_invites_everybody_once() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let _registrar = place.registrar(&[]);
    let save = |text: &[u8]| fs::write(place.folder.path().join("list.csv"), text).unwrap();
    let invite = ["registrar", "invite", "--file", "list.csv"];
    let with = |option: &'static [&str]| [&invite[..], option].concat();
    let rows = |table: &str| -> Vec<Vec<String>> {
        let cells = |line: &str| line.split(',').map(str::to_owned).collect();
        table.lines().skip(1).map(cells).collect()
    };
    let list = b"Our house\nVorname;Name;Gewicht\nJ\xfcrgen;M\xfcller;3\nAnn;Lee;1\n";
    save(&[&list[..], b";;2\n"].concat());
    place.refused(&invite, "--encoding windows-1252");
    place.refused(&with(&["--encoding", "windows-1252"]), "line 5: the name is missing");
    place.ok(&with(&["--encoding", "windows-1252", "--skip-refused", "--dry-run"]));
    assert_eq!(place.ok(&["-o", "json", "registrar", "invited"]), "[]");

    save(list);
    let table = place.ok(&with(&["--encoding", "windows-1252"]));
    let start = "name,id,link,Vorname,Last name,Gewicht\nJürgen Müller,";
    assert!(table.starts_with(start), "{table}");
    let first = rows(&table);
    let id = place.join_and_vote(&first[0][2], "first.pem");
    let agent = place.ok(&["-o", "json", "agent", "show", &id]);
    assert!(agent.contains(r#""weight":3"#), "{agent}");

    assert_eq!(place.ok(&with(&["--encoding", "windows-1252", "--out", "links.csv"])), "");
    let links = place.folder.path().join("links.csv");
    assert!(fs::read_to_string(&links).unwrap().starts_with("\u{feff}name,id,link,"));
    let table = secret::read(&links).unwrap();
    assert_eq!(rows(&table), first[1..]);
    place.refused(&with(&["--out", "links.csv"]), "exists already");

    save(format!("name,id\nNew Person,{id}\n").as_bytes());
    place.refused(&with(&["--add-keys"]), "belongs to \"Jürgen Müller\"");
    save(format!("name,id\nJürgen Müller,{id}\n").as_bytes());
    assert_eq!(place.ok(&invite), "name,id,link");
    let added = rows(&place.ok(&with(&["--add-keys"])));
    assert_eq!(place.join_and_vote(&added[0][2], "second.pem"), id);
}

#[test]
fn people_without_an_invitation_wait_for_an_operator() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let registrar = place.registrar(&[]);
    let ask = ["join", &registrar.url, "--key", "ben.pem", "--name", "Ben"];
    place.refused(&ask[..4], "--name");
    assert_eq!(place.run(&ask).status.code(), Some(5));
    drop(registrar);
    let waiting = place.ok(&["-o", "json", "registrar", "pending"]);
    let waiting: Value = serde_json::from_str(&waiting).unwrap();
    assert_eq!(waiting[0]["name"], "Ben");
    let kid = waiting[0]["kid"].as_str().unwrap();
    place.ok(&["registrar", "approve", kid]);
    place.refused(&["registrar", "approve", kid], "there is no request to join");
    let registrar = place.registrar(&[]);
    let ask = ["join", &registrar.url, "--key", "ben.pem", "--name", "Ben"];
    place.ok(&ask);
    let agents = place.ok(&["agent", "list"]);
    assert!(agents.contains("Ben"), "{agents}");
}

/// Clients that send nothing, and one that sends half a request, keep nobody out for long.
#[test]
fn slow_clients_do_not_hold_the_registrar() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let registrar = place.registrar(&[]);
    let address = registrar.url.strip_prefix("http://").unwrap();
    let connect = |sent: &str| {
        let mut stream = TcpStream::connect(address).unwrap();
        stream.write_all(sent.as_bytes()).unwrap();
        stream
    };
    let read = |mut stream: TcpStream| {
        let mut answer = Vec::new();
        // A connection that is reset has ended, too.
        let _ = stream.read_to_end(&mut answer);
        String::from_utf8(answer).unwrap()
    };
    let head = "POST /join HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\n";
    let half = connect(&format!("{head}content-length: 9\r\n\r\n{{"));
    let silent: Vec<_> = (1..256).map(|_| connect("")).collect();
    let asked = "GET / HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    let refused = read(connect(asked));
    assert!(refused.contains("too_many_connections"), "{refused}");
    let answer = read(half);
    assert!(answer.starts_with("HTTP/1.1 408 "), "{answer}");
    for stream in silent {
        let answer = read(stream);
        assert!(!answer.contains("200"), "{answer}");
    }
    let served = read(connect(asked));
    assert!(served.starts_with("HTTP/1.1 200 "), "{served}");
}

/// Opens a page with `curl`, which follows redirects and keeps cookies as a browser does. Returns the page and its
/// status.
fn browse(folder: &Path, url: &str) -> (String, String) {
    let output = Command::new("curl")
        .args(["-sSL", "-c", "jar", "-b", "jar", "-w", "\n%{http_code}", url])
        .current_dir(folder)
        .output()
        .unwrap();
    let stdout = String::from_utf8(output.stdout).unwrap();
    let (page, status) = stdout.rsplit_once('\n').unwrap();
    (page.to_owned(), status.to_owned())
}

#[test]
fn people_can_join_by_logging_in_at_a_provider() {
    aegis_testkit::needs!("curl", "node_modules");
    let place = EnrolmentSetup::new();
    let provider = ServerProcess::provider("good");
    fs::write(place.folder.path().join("secret"), "secret\n").unwrap();
    place.refused(
        &[
            "registrar",
            "serve",
            "--issuer",
            &provider.url,
            "--client-id",
            "aegis",
            "--client-secret",
            "secret",
            "--allow-anyone",
        ],
        "chmod 600",
    );
    let chmod = Command::new("chmod").args(["600", "secret"]).current_dir(place.folder.path()).status();
    assert!(chmod.unwrap().success());
    let registrar = place.registrar_with(&provider, &["--allow-anyone"]);
    let login = format!("{}/login", registrar.url);
    let invited = |folder: &Path| {
        let (page, status) = browse(folder, &login);
        assert_eq!(status, "200", "{page}");
        let link = page.split('\'').nth(1).unwrap_or_else(|| panic!("{page}"));
        link.to_owned()
    };
    let id = place.join_and_vote(&invited(place.folder.path()), "ann.pem");
    let shown = place.ok(&["agent", "show", &id]);
    assert!(shown.contains("Ann <b>"), "{shown}");
    // A person has the same agent in every browser, and can add one key for each login.
    let elsewhere = tempfile::tempdir().unwrap();
    let again = invited(elsewhere.path());
    assert_eq!(place.join_and_vote(&again, "phone.pem"), id);
    place.refused(&["join", &again, "--key", "other.pem"], "already been used");
    place.ok(&["join", &again, "--key", "phone.pem"]);
    let proposal = place.ok(&["propose", "--quiet", "--open", "--title", "Tea"]);
    for key in ["ann.pem", "phone.pem"] {
        place.ok(&["vote", "--agent", &id, "--key", key, &proposal, "for"]);
    }
    let results = place.ok(&["-o", "json", "results", &proposal]);
    assert!(results.contains(r#""total_votes":1"#), "{results}");
    // A person whose agent was removed cannot join again.
    let registrar_key = &place.registrar_key;
    place.ok(&["agent", "remove", &id, "--registrar-key", registrar_key]);
    let (page, status) = browse(elsewhere.path(), &login);
    assert_eq!(status, "403", "{page}");
    assert!(page.contains("were removed"), "{page}");
}

/// Logs in with a new browser; returns the page and its status.
fn log_in(registrar: &ServerProcess) -> (String, String) {
    let browser = tempfile::tempdir().unwrap();
    browse(browser.path(), &format!("{}/login", registrar.url))
}

/// The providers, each with a rule that admits Ann but not Dave.
const LIKE: [(&str, [&str; 2]); 4] = [
    ("auth0", ["--allow-domain", "example.org"]),
    ("keycloak", ["--allow-group", "/voters"]),
    ("entra", ["--allow-tenant", "tenant-1"]),
    ("github", ["--allow-email", "ann@example.org"]),
];

#[test]
fn common_providers_work_and_only_permitted_people_can_join() {
    aegis_testkit::needs!("curl", "node_modules");
    let place = EnrolmentSetup::new();
    secret::create(&place.folder.path().join("secret"), "secret\n").unwrap();
    for (kind, rule) in LIKE {
        let provider = ServerProcess::provider_like(kind);
        let registrar = place.registrar_with(&provider, &rule);
        let (page, status) = log_in(&registrar);
        assert_eq!(status, "200", "{kind}: {page}");
        let link = page.split('\'').nth(1).unwrap_or_else(|| panic!("{page}"));
        let id = place.join_and_vote(link, &format!("{kind}.pem"));
        let shown = place.ok(&["agent", "show", &id]);
        assert!(shown.contains("Ann Lee"), "{kind}: {shown}");

        provider.logs_in("dave");
        let (page, status) = log_in(&registrar);
        assert_eq!(status, "403", "{kind}: {page}");
        assert!(page.contains("may join"), "{kind}: {page}");
        assert!(page.contains("<a href=\"login?again\">"), "{kind}: {page}");
        assert!(!page.contains("aegis join"), "{kind}: {page}");

        provider.logs_in("nobody");
        let (page, status) = log_in(&registrar);
        assert_eq!(status, "403", "{kind}: {page}");
        assert!(page.contains("Your account is &#60;locked&#62;"), "{kind}: {page}");
    }
}

#[test]
fn people_log_in_and_join_in_a_browser() {
    aegis_testkit::needs!("chromium", "node_modules");
    let place = EnrolmentSetup::new();
    secret::create(&place.folder.path().join("secret"), "secret\n").unwrap();
    let provider = ServerProcess::provider("good");
    let registrar = place.registrar_with(&provider, &["--allow-anyone"]);
    let login = format!("{}/login", registrar.url);
    completes(&mut journey("login.mjs", &[&login]), &["Ann <b>"]);
}

#[test]
fn a_wrong_issuer_or_secret_is_reported_at_the_start() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    secret::create(&place.folder.path().join("wrong"), "wrong\n").unwrap();
    let serve = |issuer: &str, said: &str| {
        let serve = ["registrar", "serve", "--listen", "127.0.0.1:0"];
        let client = ["--client-id", "aegis", "--client-secret", "wrong", "--allow-anyone"];
        place.refused(&[&serve[..], &["--issuer", issuer], &client].concat(), said);
    };
    // Without a rule, an issuer is refused before any request is sent to it.
    place.refused(
        &["registrar", "serve", "--issuer", "https://issuer.invalid", "--client-id", "aegis"],
        "--allow-anyone",
    );
    for (kind, said) in [
        ("auth0", "Unauthorized"),
        ("keycloak", "Invalid client credentials"),
        ("github", "client_secret passed are incorrect"),
    ] {
        let provider = ServerProcess::provider_like(kind);
        serve(&provider.url, said);
        // Auth0's issuer ends with a slash, and may be given without it.
        let issuer = provider.url.trim_end_matches('/');
        serve(issuer, said);
        serve(&format!("{issuer}/elsewhere"), "404");
    }
}

#[test]
fn every_error_page_offers_a_next_step() {
    aegis_testkit::needs!("curl", "node_modules");
    let place = EnrolmentSetup::new();
    let provider = ServerProcess::provider("good");
    let serve = ["--issuer", &provider.url, "--client-id", "aegis", "--client-secret", "secret", "--allow-anyone"];
    secret::create(&place.folder.path().join("secret"), "secret").unwrap();
    let registrar = place.registrar(&serve);
    let browser = tempfile::tempdir().unwrap();
    // One tab stops at the provider while another one logs in.
    let begin = |browser: &Path| {
        let output = Command::new("curl")
            .args(["-sS", "-c", "jar", "-b", "jar", "-o", "/dev/null", "-w", "%{redirect_url}"])
            .arg(format!("{}/login", registrar.url))
            .current_dir(browser)
            .output();
        String::from_utf8(output.unwrap().stdout).unwrap()
    };
    let tabs = [begin(browser.path()), begin(browser.path())];
    for tab in &tabs {
        let (page, status) = browse(browser.path(), tab);
        assert_eq!(status, "200", "{page}");
    }
    for path in ["/callback", "/callback?state=x&code=y", "/callback?error=x", "/nowhere"] {
        let (page, status) = browse(browser.path(), &format!("{}{path}", registrar.url));
        assert!(status.starts_with('4'), "{path}: {status}");
        assert!(page.contains("<a href=") && page.contains(".</p>"), "{path}: {page}");
        assert!(!page.contains("<script") && !page.contains("{\""), "{path}: {page}");
    }
}

#[test]
fn a_refused_requester_is_told_and_invitations_name_the_public_address() {
    aegis_testkit::needs!("node_modules");
    let place = EnrolmentSetup::new();
    let registrar = place.registrar(&["--public-url", "https://join.example.org/aegis/"]);
    assert_eq!(registrar.url, "https://join.example.org/aegis");
    let link = place.ok(&["registrar", "invite", "--name", "Ann"]);
    assert!(link.starts_with("https://join.example.org/aegis/join#"), "{link}");
    drop(registrar);
    let registrar = place.registrar(&[]);
    let ask = ["join", &registrar.url, "--key", "ben.pem", "--name", "Ben"];
    assert_eq!(place.run(&ask).status.code(), Some(5));
    let waiting = place.ok(&["-o", "json", "registrar", "pending"]);
    let waiting: Value = serde_json::from_str(&waiting).unwrap();
    let kid = waiting[0]["kid"].as_str().unwrap();
    place.ok(&["registrar", "refuse", kid]);
    place.refused(&ask, "an operator has refused your request");
    assert_eq!(place.ok(&["-o", "json", "registrar", "pending"]), "[]");
    // The operator can still approve a request after refusing it.
    place.ok(&["registrar", "approve", kid]);
    place.ok(&ask);
}

/// After joining a private space over HTTPS, a person can vote with the files that `aegis join` has written, and
/// nothing else.
#[test]
fn joining_writes_all_files_that_are_needed_to_vote() {
    aegis_testkit::needs!("curl", "node_modules");
    let place = EnrolmentSetup::new();
    place.ok(&["space", "create", "board"]);
    let secure = place.endpoint.replace("http://", "https://");
    let serve = ["registrar", "serve", "--listen", "127.0.0.1:0"];
    let of_board = ["--ca-file", &place.authority, "--space", "board"];
    let serve = [&serve[..], &of_board].concat();
    let registrar = ServerProcess::start(&mut place.command_at(&secure, &serve));
    let invite = ["registrar", "invite", "--name", "Ann", "--space", "board"];
    let link = place.ok(&invite);
    let elsewhere = tempfile::tempdir().unwrap();
    let run = |words: &str| {
        let output = Command::new("sh")
            .args(["-ec", words])
            .env_clear()
            .env("AEGIS", bin())
            .env("LINK", &link)
            .current_dir(elsewhere.path())
            .output()
            .unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success(), "{words}: {text}");
        text
    };
    let joined = run("$AEGIS join \"$LINK\" --key ann.pem");
    drop(registrar);
    // Use the settings exactly as `aegis join` printed them.
    let settings = joined.lines().find(|line| line.starts_with("  . ")).unwrap();
    let propose = "$AEGIS propose --quiet --open --title Lunch";
    let proposal = run(&format!("{settings}; {propose}"));
    let voted = run(&format!("{settings}; $AEGIS vote {} for", proposal.trim()));
    assert!(voted.contains("recorded"), "{voted}");
}

#[test]
fn an_invalid_id_token_leads_to_no_invitation() {
    aegis_testkit::needs!("curl", "node_modules");
    let place = EnrolmentSetup::new();
    let provider = ServerProcess::provider("false");
    let registrar = place.registrar(&["--issuer", &provider.url, "--client-id", "aegis", "--allow-anyone"]);
    // Begins a login and returns to the registrar with a made-up code, which tells the provider what to get wrong.
    let come_back = |fault: &str, times: usize| {
        let folder = tempfile::tempdir().unwrap();
        let output = Command::new("curl")
            .args(["-sS", "-c", "jar", "-o", "/dev/null", "-w", "%{redirect_url}"])
            .arg(format!("{}/login", registrar.url))
            .current_dir(folder.path())
            .output()
            .unwrap();
        let asked = String::from_utf8(output.stdout).unwrap();
        let asked = url::Url::parse(&asked).unwrap_or_else(|error| panic!("{asked}: {error}"));
        let value = |name: &str| {
            let mut pairs = asked.query_pairs();
            pairs.find(|(key, _)| key == name).unwrap().1.into_owned()
        };
        let (state, nonce) = (value("state"), value("nonce"));
        let back = format!("{}/callback?state={state}&code={fault}.{nonce}", registrar.url);
        for _ in 1..times {
            browse(folder.path(), &back);
        }
        let (page, status) = browse(folder.path(), &back);
        let stranger = tempfile::tempdir().unwrap();
        assert_eq!(browse(stranger.path(), &back).1, "403", "without the cookie");
        (page, status)
    };
    let (page, status) = come_back("good", 1);
    assert_eq!(status, "200", "{page}");
    for fault in ["nonce", "issuer", "audience", "expired", "signature"] {
        let (page, status) = come_back(fault, 1);
        assert_eq!(status, "403", "{fault}: {page}");
        assert!(!page.contains("aegis join"), "{page}");
    }
    let (page, status) = come_back("good", 2);
    assert_eq!(status, "403", "the same code was accepted twice: {page}");
}

/// A machine may start the registrar before the nodes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_registrar_waits_for_its_cluster() {
    aegis_testkit::needs!("node_modules");
    let mut cluster = Cluster::init(1);
    let mut command = Command::new(bin());
    command
        .args(["registrar", "serve", "--listen", "127.0.0.1:0", "--timeout", "2"])
        .env("AEGIS_ENDPOINT", cluster.root(1))
        .env("AEGIS_TOKEN_FILE", cluster.token_file())
        .env("AEGIS_REGISTRAR_KEY", cluster.data().join("operator/registrar.pem"))
        .current_dir(cluster.dir.path())
        .stderr(Stdio::piped());
    let mut process = command.stdout(Stdio::piped()).spawn().unwrap();
    let (said, told) = (process.stdout.take().unwrap(), process.stderr.take().unwrap());
    let line = |pipe: Box<dyn std::io::Read + Send>| {
        tokio::task::spawn_blocking(move || {
            let (mut line, mut pipe) = (String::new(), BufReader::new(pipe));
            pipe.read_line(&mut line).unwrap();
            // The process goes on writing, and fails once nobody reads.
            std::thread::spawn(move || std::io::copy(&mut pipe, &mut std::io::sink()));
            line
        })
    };
    let waits = line(Box::new(told)).await.unwrap();
    assert!(waits.contains("waiting for the cluster"), "{waits}");
    cluster.start_all();
    let serves = line(Box::new(said)).await.unwrap();
    assert!(serves.contains("the registrar listens at"), "{serves}");
    process.kill().unwrap();
    process.wait().unwrap();
}
