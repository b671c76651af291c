//! Checks that the programs that read the API spell none of its paths. They take them from `aegis_answers`, where each
//! path has the type of its answer.
//!
//! The check reads Rust code and HTML templates, but not tests. Scripts cannot use Rust constants: like the client in
//! `clients/js`, they are tested against running nodes.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_answers::{BASE, Raw, Target};
use aegis_web::{Api, ApiError, BrowserRequest};
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;

const READERS: [&str; 4] = ["cli", "extensions/web", "extensions/notify", "extensions/registrar"];
/// The paths below this one are those of the API, for browsers with a read pass.
const READ_WITH_PASS: &str = "/read";
/// A segment whose text is filled in at run time.
const ANY: &str = "{}";

/// The paths of the API document, without the base path.
struct ApiPaths(Vec<Vec<String>>);

impl ApiPaths {
    fn new() -> Self {
        let paths = aegis_api::openapi().paths.paths.into_keys();
        let paths = paths.map(|path| without_names(path.strip_prefix(BASE).unwrap_or(&path)));
        Self(paths.map(|path| segments(&path)).collect())
    }

    /// Returns the number of each line that spells a path. `has_pages` says that the code may link to pages, some of
    /// which have the same address as an operation.
    fn spelled_in(&self, source: &str, has_pages: bool) -> Vec<usize> {
        let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap();
        let spells = |line: &str| {
            let mut texts = line.split('"').skip(1).map(without_names);
            // The registrar is a server too, and declares its own routes.
            let is_served = line.trim_start().starts_with(".route(");
            line.contains("ApiPath::") || !is_served && texts.any(|text| self.is_path(&text, has_pages))
        };
        let lines = (1..).zip(code.lines());
        let lines = lines.filter(|(_, line)| !line.trim_start().starts_with("//") && spells(line));
        lines.map(|(number, _)| number).collect()
    }

    /// Whether a quoted text is a path, a route like `POST /votes`, or the end of a path like `{}/results`.
    fn is_path(&self, text: &str, has_pages: bool) -> bool {
        let beginnings = ["GET ", "POST ", "DELETE ", "http://", "https://"];
        let rest = beginnings.iter().find_map(|it| text.strip_prefix(it));
        let text = rest.unwrap_or(text);
        let address = text.split(['?', '#']).next().unwrap();
        let Some(start) = address.find('/').filter(|_| !text.contains(' ')) else {
            return false;
        };
        let (before, path) = address.split_at(start);
        if path.starts_with(BASE) {
            return true;
        }
        if has_pages && before.is_empty() && is_page(path) {
            return false;
        }
        let below = path.strip_prefix(READ_WITH_PASS);
        let spelled = segments(below.filter(|it| it.starts_with('/')).unwrap_or(path));
        spelled[0] != ANY
            && self.0.iter().any(|known| match before {
                "" => is_same(&spelled, known),
                _ => {
                    before.ends_with(ANY)
                        && (0..known.len()).any(|skipped| known[skipped] != ANY && is_same(&spelled, &known[skipped..]))
                }
            })
    }
}

fn is_same(spelled: &[String], known: &[String]) -> bool {
    // An id can be appended to the text, and `{}` can follow a name.
    let fits =
        |(spelled, known): (&String, &String)| known == ANY || spelled == ANY || spelled.trim_end_matches(ANY) == known;
    spelled.len() == known.len() && spelled.iter().zip(known).all(fits)
}

fn segments(path: &str) -> Vec<String> {
    path.split('/').skip(1).map(str::to_owned).collect()
}

/// Replaces the placeholders of paths, format strings and templates by `{}`.
fn without_names(text: &str) -> String {
    let (mut plain, mut depth) = (String::new(), 0_usize);
    for char in text.chars() {
        match (char, depth) {
            ('{', _) => depth += 1,
            ('}', 1) => {
                depth = 0;
                plain.push_str(ANY);
            }
            ('}', 2..) => depth -= 1,
            (_, 0) => plain.push(char),
            _ => {}
        }
    }
    plain
}

/// Whether a browser gets a page at this address.
fn is_page(path: &str) -> bool {
    struct NoCluster;

    impl Api for NoCluster {
        fn get<'a>(&'a self, _: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
            let error = ApiError {
                status: 503,
                code: "unreachable".to_owned(),
                detail: "there is no cluster".to_owned(),
                reason: None,
            };
            std::future::ready(Err(error)).boxed()
        }
    }

    let request = BrowserRequest {
        path: &path[1..],
        query: "",
        reader: None,
        signs: false,
        form: None,
        language: aegis_language::Language::ENGLISH,
    };
    let page = aegis_web::respond(&NoCluster, request).now_or_never();
    page.unwrap().is_some()
}

/// The Rust files and templates in a folder, without those of tests.
pub(crate) fn sources(path: &Path) -> Vec<PathBuf> {
    if path.file_stem().unwrap() == "tests" {
        return Vec::new();
    }
    if path.extension().is_some_and(|it| it == "rs" || it == "html") {
        return vec![path.to_owned()];
    }
    let entries = path.is_dir().then(|| fs::read_dir(path).unwrap());
    let entries = entries.into_iter().flatten();
    entries.flat_map(|entry| sources(&entry.unwrap().path())).collect()
}

#[test]
fn readers_spell_no_path_of_the_api() {
    let (paths, mut spelled) = (ApiPaths::new(), Vec::new());
    for reader in READERS {
        let files = sources(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(reader));
        assert!(!files.is_empty(), "there is no code in src/{reader}");
        for file in files {
            let source = fs::read_to_string(&file).unwrap();
            for number in paths.spelled_in(&source, reader == "extensions/web") {
                let line = source.lines().nth(number - 1).unwrap().trim();
                spelled.push(format!("{}:{number}: {line}", file.display()));
            }
        }
    }
    assert!(spelled.is_empty(), "use a method of `Client`, or a path of `aegis_answers`:\n{}", spelled.join("\n"));
}

#[test]
fn planted_paths_are_found() {
    let paths = ApiPaths::new();
    for line in [
        r#"client.get("/status").await?;"#,
        r#"const RULES: &str = "/approval-rules?limit=1000";"#,
        r#"format!("/agents/{}{rest}", segment(id))"#,
        r#"format!("/proposals/{no}/{}", step.kind())"#,
        r#""/spaces/".to_owned() + name"#,
        r#"format!("{path}/results?consistency=stale")"#,
        r#"format!("http://{address}/readyz")"#,
        r#"let base = "/api/v1/consensus";"#,
        r#"ApiPath::<Raw>::new("/decisions")"#,
        r#"<form data-route="POST /agents/{id}/role">"#,
        r#"<a href="/read/proposals/{{ id }}/bundle">"#,
    ] {
        let source = format!("#[cfg(test)]\nmod tests;\n{line}\n");
        assert_eq!(paths.spelled_in(&source, true), [3], "{line}");
    }
    assert_eq!(paths.spelled_in(r#"client.get("/search?q=a")"#, false), [1]);
    for path in aegis_api::openapi().paths.paths.keys() {
        let line = format!("{:?}", path.strip_prefix(BASE).unwrap_or(path));
        assert_eq!(paths.spelled_in(&line, false), [1], "{line}");
    }
}

#[test]
fn pages_files_and_sentences_are_not_paths_of_the_api() {
    let paths = ApiPaths::new();
    for source in [
        r#"<a href="/decisions?show=open">, <form action="/search">, <form action="/propose/send">"#,
        r#"<a href="/{{ id }}/count.csv">, <a href="/members/{{ member.id }}">"#,
        r#"/// Prints the answer of `GET /status`, or of "/readyz""#,
        r#"say("there is no such policy; GET /policies lists them")"#,
        r#"Path::new("/proc/self/stat"), format!("{need}/{size}"), format!("{url}/join#{code}")"#,
        "#[cfg(test)]\nmod tests {\n    const STATUS: &str = \"/status\";\n}",
    ] {
        assert!(paths.spelled_in(source, true).is_empty(), "{source}");
    }
}
