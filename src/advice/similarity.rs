//! Ranks texts by the cosine of their TF-IDF vectors.
//!
//! A word with a digit is usually an id, like the commit of a deploy. Ids are rare, so they would outweigh all other
//! words, and no two deploys would be similar. An id therefore counts only if the subject and another text both have it.

use std::collections::HashMap;
use std::hash::{DefaultHasher, Hasher as _};

use crate::numbers::{count, float};

/// Texts with a lower cosine are not similar.
const COSINE_MIN: f64 = 0.3;
/// Only the first words of a text are compared.
const WORDS_MAX: usize = 300;
/// A space with few proposals has too few texts to learn that these words say nothing.
const COMMON_WORDS: [&str; 22] = [
    "a", "an", "and", "are", "as", "at", "be", "by", "for", "from", "in", "is", "it", "of", "on", "or", "our",
    "should", "that", "the", "to", "we",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Term {
    hash: u64,
    is_id: bool,
}

/// The words of a text, in lower case.
#[derive(Debug, Default)]
pub(crate) struct WordBag(Vec<Term>);

impl WordBag {
    pub(crate) fn add(&mut self, text: &str) {
        let mut word = String::new();
        for char in text.chars() {
            if self.0.len() >= WORDS_MAX {
                return;
            }
            // Chinese and Japanese have no spaces between words.
            let stands_alone = matches!(char, '\u{3040}'..='\u{9fff}');
            if stands_alone || !char.is_alphanumeric() {
                self.end_word(&mut word);
            }
            if char.is_ascii_alphanumeric() {
                word.push(char.to_ascii_lowercase());
            } else if char.is_alphanumeric() {
                word.extend(char.to_lowercase());
            }
            if stands_alone {
                self.end_word(&mut word);
            }
        }
        self.end_word(&mut word);
    }

    fn end_word(&mut self, word: &mut String) {
        if !word.is_empty() && !COMMON_WORDS.contains(&word.as_str()) {
            let mut hasher = DefaultHasher::new();
            hasher.write(word.as_bytes());
            self.0.push(Term { hash: hasher.finish(), is_id: word.bytes().any(|byte| byte.is_ascii_digit()) });
        }
        word.clear();
    }

    /// Returns each word once, in order, with the weight of its frequency.
    fn frequencies(mut self) -> Vec<(Term, f64)> {
        self.0.sort_unstable();
        let runs = self.0.chunk_by(|a, b| a == b);
        runs.map(|run| (run[0], 1.0 + float(count(run.len())).ln())).collect()
    }
}

/// Returns the indexes of the texts that are similar to the subject, most similar first. Equal ones keep their order.
pub(crate) fn ranked(subject: WordBag, texts: impl Iterator<Item = WordBag>) -> Vec<usize> {
    let subject = subject.frequencies();
    let texts: Vec<_> = texts.map(WordBag::frequencies).collect();
    let mut texts_with: HashMap<Term, u64> = HashMap::new();
    for (term, _) in texts.iter().chain([&subject]).flatten() {
        *texts_with.entry(*term).or_default() += 1;
    }
    let in_subject = |term: Term| {
        let found = subject.binary_search_by_key(&term, |(term, _)| *term);
        found.map_or(0.0, |index| subject[index].1)
    };
    // Each word has its squared rarity, and its frequency in the subject.
    let weights = texts_with.into_iter().map(|(term, with)| {
        let in_subject = in_subject(term);
        let rarity = if term.is_id && (with == 1 || in_subject == 0.0) {
            0.0
        } else {
            1.0 + (float(count(texts.len()) + 2) / float(with + 1)).ln()
        };
        (term, (rarity * rarity, in_subject))
    });
    let weights: HashMap<Term, (f64, f64)> = weights.collect();
    // This returns the squared length of a text's vector, and its product with that of the subject.
    let products = |text: &[(Term, f64)]| {
        let terms = text.iter();
        terms.fold((0.0, 0.0), |(length, product), &(term, frequency)| {
            let (rarity, in_subject) = weights[&term];
            let weight = frequency * rarity;
            (length + weight * frequency, product + weight * in_subject)
        })
    };
    let (subject_length, _): (f64, f64) = products(&subject);
    let cosines = texts.iter().map(|text| {
        let (length, product) = products(text);
        product / (length * subject_length).sqrt().max(f64::MIN_POSITIVE)
    });
    let mut similar: Vec<_> = cosines.enumerate().filter(|(_, it)| *it >= COSINE_MIN).collect();
    // Sums of the same weights in another order can differ in their last digits.
    similar.sort_by(|(_, a), (_, b)| (b * 1e6).round().total_cmp(&(a * 1e6).round()));
    similar.into_iter().map(|(index, _)| index).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn similar<T: AsRef<str>>(subject: &str, texts: &[T]) -> Vec<usize> {
        let bag = |text: &str| {
            let mut bag = WordBag::default();
            bag.add(text);
            bag
        };
        ranked(bag(subject), texts.iter().map(|text| bag(text.as_ref())))
    }

    #[test]
    fn texts_with_the_same_rare_words_come_first() {
        let texts = [
            "Paint for the fence",
            "A new ROOF for the shed",
            "Repair the roof of the hall",
            "New roof for the hall",
            "",
        ];
        assert_eq!(similar("New roof for the hall", &texts), [3, 1, 2]);
        assert!(similar("", &texts).is_empty());
    }

    #[test]
    fn an_id_counts_only_if_it_is_the_same() {
        let deploys: Vec<_> = (0..500).map(|n| format!("deploy.sh c{n}")).collect();
        assert_eq!(similar("deploy.sh 9c1d", &deploys)[..3], [0, 1, 2]);
        assert_eq!(similar("deploy.sh c77", &deploys), [77]);
    }

    #[test]
    fn texts_without_spaces_are_compared_by_their_characters() {
        assert_eq!(similar("修理屋顶", &["购买油漆", "更换屋顶"]), [1]);
    }
}
