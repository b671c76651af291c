//! The words that people write above and below the columns of a table, in common languages.

use std::collections::HashMap;
use std::sync::LazyLock;

use crate::words::words;

/// No known heading is longer, even with a remark in brackets.
const HEADING_BYTES_MAX: usize = 200;

/// The kind of a known heading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HeadingKind {
    FullName,
    /// A whole name, or the part of it that no other column has: `Vorname;Name` and `Name,Surname` are both usual.
    Name,
    /// A word like "Member". It also occurs in titles and as a role, so any other heading of names is preferred.
    Person,
    FirstName,
    MiddleName,
    LastName,
    Mail,
    /// A number or an account that each person has once.
    Account,
    /// A code for each person, or for each answer.
    Token,
    Id,
    Weight,
    /// A number that may or may not be meant as a weight. In most cooperatives, shares do not give votes.
    Shares,
    /// The links of an earlier invitation.
    Link,
}

const HEADINGS: [(HeadingKind, &str); 13] = [
    (
        HeadingKind::FullName,
        "full name, display name, complete name, first and last name, first name and last name, name and surname, \
         first name last name, last name first name, surname first name, vollständiger Name, Vor- und Nachname, \
         Vorname und Nachname, Name und Vorname, Vorname Nachname, Nachname Vorname, Name Vorname, Vorname Name, \
         nom complet, nom et prénom, prénom et nom, \
         nom prénom, prénom nom, nombre completo, nombre y apellidos, nombre y apellido, apellidos y nombre, \
         nome completo, nome e cognome, cognome e nome, nominativo, volledige naam, imię i nazwisko, nazwisko i imię, \
         jméno a příjmení, ad soyad, adı soyadı, ФИО, ПІБ, ονοματεπώνυμο, họ và tên, họ tên, nama lengkap, \
         الاسم الكامل, שם מלא, पूरा नाम, 姓名, 氏名, 성명",
    ),
    (
        HeadingKind::Name,
        "name, names, voter name, member name, member's name, name of member, Namen, nom, noms, nombre, nombres, nome, naam, namn, \
         navn, nimi, név, nume, nama, isim, имя, ім'я, όνομα, الاسم, שם, नाम, ชื่อ, 名前, お名前, 名字, 이름",
    ),
    (
        HeadingKind::Person,
        "member, members, person, people, participant, participants, voter, voters, resident, residents, Mitglied, \
         Mitglieder, Mitgliederliste, Teilnehmer, membre, membres, adhérent, adhérents, socio, socios, soci, miembro, \
         miembros, membro, membros, leden, medlem, medlemmar, członek, участник, участники, 会員, 会员, 成员, 회원",
    ),
    (
        HeadingKind::FirstName,
        "first name, first names, given name, given names, forename, forenames, fname, Vorname, Vornamen, prénom, \
         prénoms, primer nombre, primeiro nome, voornaam, förnamn, fornavn, etunimi, imię, jméno, keresztnév, \
         prenume, ad, adı, الاسم الأول, שם פרטי, 名",
    ),
    (HeadingKind::MiddleName, "middle name, middle names, second name, segundo nombre, tussenvoegsel, отчество"),
    (
        HeadingKind::LastName,
        "last name, surname, family name, lname, Nachname, Familienname, Zuname, nom de famille, apellido, apellidos, \
         primer apellido, segundo apellido, apellido paterno, apellido materno, cognome, sobrenome, apelido, \
         achternaam, efternamn, etternavn, efternavn, sukunimi, nazwisko, příjmení, vezetéknév, soyad, soyadı, \
         фамилия, прізвище, επώνυμο, اسم العائلة, שם משפחה, นามสกุล, 姓, 성",
    ),
    (
        HeadingKind::Mail,
        "mail, email, emails, email address, mail address, email 1, email 1 value, primary email, member email, \
         contact email, E-Mail-Adresse, Mailadresse, courriel, adresse mél, adresse email, adresse mail, adresse courriel, \
         adresse électronique, correo, correo electrónico, dirección de correo electrónico, endereço de email, \
         indirizzo email, posta elettronica, e-mailadres, e-post, e-postadress, e-postadresse, sähköposti, \
         adres email, e-posta, почта, эл. почта, электронная почта, البريد الإلكتروني, דוא\"ל, אימייל, ईमेल, อีเมล, \
         メール, メールアドレス, 邮箱, 电子邮件, 电子邮箱, 電子郵件, 이메일",
    ),
    (
        HeadingKind::Account,
        "voter id, voter number, voter no, member id, member number, member no, membership number, Mitgliedsnummer, \
         student id, student number, employee number, employee id, user id, user name, user, login, access code, wallet, \
         wallet address",
    ),
    (HeadingKind::Token, "token"),
    (HeadingKind::Id, "id, agent id"),
    (
        HeadingKind::Weight,
        "weight, weights, voting weight, voting weights, vote weight, voting power, Gewicht, Stimmgewicht, \
         Stimmengewicht, poids, poids du vote, peso, peso del voto, stemgewicht, waga, вес, 权重, 重み",
    ),
    (
        HeadingKind::Shares,
        "shares, share, number of shares, votes, number of votes, weighting, Anteile, Stimmen, Gewichtung, parts, voix, \
         tantièmes, votos, voti, millesimi, aandelen, stemmen",
    ),
    (HeadingKind::Link, "link"),
];

/// Forms ask with these words, as in "What is your name?".
const QUESTIONS: [&str; 9] = ["whatisyour", "whatsyour", "your", "ihre", "ihr", "deine", "dein", "votre", "tu"];

/// A row that begins with one of these words sums up the list.
const TOTALS: [&str; 14] = [
    "total",
    "totals",
    "subtotal",
    "grandtotal",
    "summe",
    "gesamt",
    "insgesamt",
    "anzahl",
    "totale",
    "totaal",
    "razem",
    "итого",
    "合計",
    "合计",
];

static KINDS: LazyLock<HashMap<String, HeadingKind>> = LazyLock::new(|| {
    let known = HEADINGS.into_iter().flat_map(|(kind, headings)| {
        let headings = headings.split(',');
        headings.map(move |heading| (words(heading).concat(), kind))
    });
    known.collect()
});

impl HeadingKind {
    pub fn of(heading: &str) -> Option<Self> {
        if heading.len() > HEADING_BYTES_MAX {
            return None;
        }
        let known = |heading: &str| {
            let key = words(heading).concat();
            let answers = QUESTIONS.iter().filter_map(|start| key.strip_prefix(start));
            let mut keys = std::iter::once(key.as_str()).chain(answers);
            keys.find_map(|key| KINDS.get(key).copied())
        };
        // A remark does not change a heading like "Name (required)", but "Weight (kg)" is no voting weight.
        let without_remark = || match known(heading.split_once(['(', '（'])?.0)? {
            Self::Id | Self::Link => None,
            Self::Weight => Some(Self::Shares),
            kind => Some(kind),
        };
        known(heading).or_else(without_remark)
    }

    pub const fn is_name(self) -> bool {
        matches!(self, Self::FullName | Self::Name | Self::Person | Self::FirstName | Self::LastName)
    }
}

/// Whether a text has a word like "members".
pub fn is_title(text: &str) -> bool {
    // "Member 1" is a usual name in a trial, and "Person" is a surname.
    let is_plural = |word: &String| word.ends_with('s') || word.starts_with("mitglieder");
    let mut plurals = words(text).into_iter().filter(is_plural);
    plurals.any(|word| KINDS.get(&word) == Some(&HeadingKind::Person))
}

/// Whether a text has a word like "name", as unknown headings often do.
pub fn mentions_names(text: &str) -> bool {
    words(text).into_iter().any(|word| KINDS.get(&word) == Some(&HeadingKind::Name))
}

pub fn is_total(cell: &str) -> bool {
    let mut words = words(cell);
    words.retain(|word| !word.starts_with(char::is_numeric));
    let is_known = |word: &str| TOTALS.contains(&word);
    words.first().is_some_and(|word| is_known(word))
        || is_known(&words.concat())
        || matches!(words.concat().as_str(), "sum" | "average" | "mean")
}
