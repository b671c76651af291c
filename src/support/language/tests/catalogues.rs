//! Checks the catalogues against each other, and against the code that names their messages.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use fluent_syntax::ast::{Entry, Pattern as FluentPattern};
use intl_pluralrules::{PluralRuleType, PluralRules};
use unic_langid::LanguageIdentifier;

use crate::catalogue::SOURCES;
use crate::pattern::{Part, Pattern, Signature};
use crate::{Language, t};

type Messages<'s> = BTreeMap<&'s str, FluentPattern<&'s str>>;

/// The texts after which code names a message.
const CALLS: [&str; 5] = ["t!(", "crate::t(", "::message(", ".setting(", "say("];
/// The arguments of a message follow its id within this many bytes.
const CALL_BYTES_MAX: usize = 700;

fn read<'s>(source: &'s str, faults: &mut Vec<String>) -> Messages<'s> {
    let source = source.trim_start_matches('\u{feff}');
    let resource = fluent_syntax::parser::parse(source).unwrap_or_else(|(readable, errors)| {
        let line = |at: usize| source.as_bytes()[..at].iter().filter(|byte| **byte == b'\n').count() + 1;
        faults.extend(errors.iter().map(|error| format!("line {}: {error}", line(error.pos.start))));
        readable
    });
    let mut messages = Messages::new();
    for entry in resource.body {
        let Entry::Message(message) = entry else {
            continue;
        };
        let id = message.id.name;
        match message.value.filter(|value| Signature::of(value).is_some()) {
            None => faults.push(format!("{id}: use only words, arguments and variants")),
            Some(value) => faults.extend(messages.insert(id, value).map(|_| format!("{id}: the id is there twice"))),
        }
    }
    messages
}

/// Returns the keys of the variants of each choice in a message, with its argument.
fn choices<'s>(message: &FluentPattern<&'s str>) -> Vec<(&'s str, BTreeSet<&'s str>)> {
    let mut found = Vec::new();
    Pattern::of(message, &str::to_owned).unwrap().visit(&mut |part| {
        if let Part::Choice(argument, variants, _) = part {
            found.push((*argument, variants.keys().copied().collect()));
        }
    });
    found
}

/// Returns numbers with the name of their plural form. They have all forms that whole numbers need.
fn plural_forms(tag: &str) -> Option<Vec<(String, String)>> {
    let language = tag.parse::<LanguageIdentifier>().ok()?.language;
    let rules =
        PluralRules::create(LanguageIdentifier::from_parts(language, None, None, &[]), PluralRuleType::CARDINAL)
            .ok()?;
    let form = |number: u32| (number.to_string(), format!("{:?}", rules.select(number).unwrap()).to_lowercase());
    Some((0..200).map(form).collect())
}

fn has_hidden_character(words: &str) -> bool {
    words.contains(|char| {
        matches!(char, '\u{ad}' | '\u{61c}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{206f}' | '\u{e000}'..='\u{f8ff}' | '\u{feff}')
    })
}

fn faults_of(tag: &str, source: &str, english: &str) -> Vec<String> {
    let mut faults = Vec::new();
    let (messages, english) = (read(source, &mut faults), read(english, &mut Vec::new()));
    let Some(forms) = plural_forms(tag) else {
        return vec![format!("no language has the tag {tag}; name the file like de.ftl or pt-BR.ftl")];
    };
    let has_plurals = forms.iter().any(|(_, form)| form != "other");
    faults.extend(
        english.keys().filter(|id| !messages.contains_key(*id)).map(|id| format!("{id}: the message is missing")),
    );
    for (id, message) in &messages {
        let Some(original) = english.get(id) else {
            faults.push(format!("{id}: English has no such message"));
            continue;
        };
        let [own, expected] = [message, original].map(|it| Signature::of(it).unwrap());
        if own != expected {
            faults.push(format!(
                "{id}: it needs the arguments {:?} and the tags {:?}",
                expected.arguments, expected.tags
            ));
        }
        let own = choices(message);
        for (argument, _) in choices(original) {
            if has_plurals && own.iter().all(|(chosen_by, _)| *chosen_by != argument) {
                faults.push(format!("{id}: it needs plural forms for ${argument}"));
            }
        }
        for (argument, keys) in own {
            let is_covered = |(number, form): &&(String, String)| keys.contains(&**number) || keys.contains(&**form);
            let missing = forms.iter().find(|it| !is_covered(it));
            faults.extend(missing.map(|(_, form)| format!("{id}: ${argument} needs the form [{form}]")));
        }
        Pattern::of(message, &str::to_owned).unwrap().visit(&mut |part| {
            if matches!(part, Part::Words(words) if has_hidden_character(words)) {
                faults.push(format!("{id}: remove its invisible characters, such as marks of direction"));
            }
        });
    }
    faults
}

#[test]
fn every_catalogue_has_all_messages_with_their_arguments_and_plural_forms() {
    let faults = SOURCES.iter().flat_map(|(tag, source)| {
        faults_of(tag, source, SOURCES[0].1).into_iter().map(move |fault| format!("{tag}.ftl: {fault}"))
    });
    let faults = Vec::from_iter(faults);
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn plural_forms_are_those_of_browsers() {
    aegis_testkit::needs!("node");
    let forms = ["zero", "one", "two", "few", "many"].map(|it| format!(" [{it}] {it}\n"));
    let source = format!("m = {{ $n ->\n{} *[other] other\n }}", forms.concat());
    for language in SOURCES.iter().filter_map(|(tag, _)| Language::all().find(|it| it.tag() == *tag)) {
        let script = format!(
            "const rules = new Intl.PluralRules('{}'); for (let n = 0; n < 1300; n++) console.log(rules.select(n))",
            language.tag()
        );
        let output = std::process::Command::new("node").args(["-e", &script]).output().unwrap();
        let bundle = crate::catalogue::parse(language.tag(), &source);
        let pattern = bundle.get_message("m").unwrap().value().unwrap();
        let own = (0..1_300).map(|n| {
            let arguments = fluent_bundle::FluentArgs::from_iter([("n", language.number(n.into()))]);
            bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()).into_owned()
        });
        assert!(own.eq(std::str::from_utf8(&output.stdout).unwrap().lines()), "{}", language.tag());
        assert!(t!("time-day-days", days = 180_u32).in_language(language).contains("180"));
    }
}

#[test]
fn planted_faults_are_found() {
    let english = "a = <a>Hi</a> { $name }\nb = { $n ->\n [one] One\n *[other] Many\n }\n";
    let good = english.replace("Hi", "Hallo");
    assert_eq!(faults_of("de", &good, english), [""; 0]);
    for (tag, source, fault) in [
        ("de", good.replace("a = ", "c = "), "a: the message is missing"),
        ("de", format!("{good}c = C\n"), "c: English has no such message"),
        ("de", format!("{good}{good}"), "a: the id is there twice"),
        ("de", good.replace("$name", "$Name"), "a: it needs the arguments"),
        ("de", good.replace("Hallo", "<i>Hallo</i>"), "a: it needs the arguments"),
        ("de", good.replace("$name", "b"), "a: use only words"),
        ("de", good.replace("Hallo", "Hallo\u{200f}"), "a: remove its invisible"),
        ("de", good.replace("*[other]", "[other]"), "line 5"),
        ("de", "b = { $n }".to_owned(), "b: it needs plural forms"),
        ("ar", good.clone(), "b: $n needs the form [zero]"),
        ("german", good.clone(), "no language has the tag"),
    ] {
        let faults = faults_of(tag, &source, english);
        assert!(faults.iter().any(|found| found.starts_with(fault)), "{fault}: {faults:?}");
    }
}

#[test]
fn every_language_has_its_settings_and_tells_the_answers_apart() {
    for language in Language::all() {
        let tag = language.tag();
        assert!(["ltr", "rtl"].contains(&&*language.direction()), "{tag}: language-direction");
        let signs = ["language-decimal-separator", "language-thousands-separator"].map(|id| language.setting(id));
        assert_ne!(signs[0], signs[1], "{tag}");
        for answers in [
            [t!("side-for"), t!("side-against"), t!("side-abstain")],
            [t!("answer-you-voted"), t!("answer-you-voted-against"), t!("answer-you-abstained")],
        ] {
            let words = BTreeSet::from(answers.map(|answer| answer.in_language(language).to_lowercase()));
            assert_eq!(words.len(), 3, "{tag}: two answers have the same words: {words:?}");
        }
    }
}

/// Returns the code and the templates in a folder, without tests and bundles.
fn sources(path: &Path) -> Vec<PathBuf> {
    match (path.file_stem().unwrap().to_str(), path.extension().and_then(|it| it.to_str())) {
        (Some("tests" | "bundles"), _) => Vec::new(),
        (_, Some("rs" | "html" | "js")) => vec![path.to_owned()],
        _ if path.is_dir() => fs::read_dir(path).unwrap().flat_map(|entry| sources(&entry.unwrap().path())).collect(),
        _ => Vec::new(),
    }
}

/// Returns each id that some code names, with the code after it.
fn named_in(code: &str) -> Vec<(&str, &str)> {
    let calls = CALLS.iter().flat_map(|call| code.match_indices(call));
    let named = calls.filter_map(|(at, call)| {
        let is_part_of_name = call.starts_with(char::is_alphabetic) && code[..at].ends_with(char::is_alphanumeric);
        let rest = code[at + call.len()..].trim_start().strip_prefix(['"', '\''])?;
        let (id, rest) = rest.split_once(['"', '\''])?;
        (!is_part_of_name && !id.contains(' ')).then(|| (id, &rest[..rest.floor_char_boundary(CALL_BYTES_MAX)]))
    });
    named.collect()
}

#[test]
fn the_code_names_exactly_the_english_messages_and_gives_their_arguments() {
    let (english, mut faults) = (read(SOURCES[0].1, &mut Vec::new()), Vec::new());
    let mut unused = BTreeSet::from_iter(english.keys().copied());
    for file in sources(Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap()) {
        let code = fs::read_to_string(&file).unwrap();
        let code = code.split("#[cfg(test)]\nmod tests {").next().unwrap().lines();
        let code = Vec::from_iter(code.filter(|line| !line.trim_start().starts_with("//"))).join("\n");
        for (id, call) in named_in(&code) {
            unused.remove(id);
            let Some(message) = english.get(id) else {
                faults.push(format!("{}: en.ftl lacks {id}", file.display()));
                continue;
            };
            let words = BTreeSet::from_iter(call.split(|char: char| !char.is_alphanumeric() && !"_-".contains(char)));
            let missing = Signature::of(message).unwrap().arguments.into_iter().filter(|name| !words.contains(&**name));
            faults.extend(missing.map(|name| format!("{}: {id} needs ${name}", file.display())));
        }
    }
    faults.extend(unused.iter().map(|id| format!("en.ftl: no code names {id}")));
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}
