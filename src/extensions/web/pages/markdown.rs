//! The description of a proposal, which is Markdown.
//!
//! People sign the description as it was typed, so the page may leave out nothing but the marks of headings, lists,
//! quotes, code and emphasis. The parser therefore only says where these elements are, and all text is copied from the
//! source. Everything else appears as typed: HTML, images, link definitions, link titles, entities and backslashes. The
//! text of a link is always its address.
//!
//! `scripts/drafts/markdown.js` reads the rendered elements back, and compares them with the signed text. Both files must know
//! the same marks.

use std::fmt;
use std::ops::Range;

use aegis_answers::proposals::Proposal;
use askama::filters::{Html, HtmlSafe, escape};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, LinkType, Parser, Tag};

use super::text::{address_of, separates_words, with_links};
use crate::invisible::visible;

/// Elements that are nested more deeply appear as typed. The limit also bounds the recursion.
const DEPTH_MAX: usize = 10;
/// Lists and quotes that are nested more deeply appear as typed, since a phone has no room for them.
const INDENTS_MAX: usize = 4;
/// The margin of a list has no room for larger numbers.
const ITEM_NUMBER_MAX: u32 = 99;
/// The white space that Markdown ignores around blocks.
const BLANK: [char; 3] = [' ', '\t', '\n'];
/// The marks around code and emphasis.
const MARKS: [char; 3] = ['*', '_', '`'];
/// A mark inside a longer word appears as typed.
const WORD_CHARS_MAX: usize = 500;

/// A description. It is displayed as an element that the page's script compares with the signed text.
#[derive(Clone, Debug)]
pub(super) struct Description(String);

impl Description {
    pub(super) fn of(proposal: &Proposal) -> Self {
        Self::new(&proposal.title, &proposal.description)
    }

    /// A description that only repeats the title is left out.
    pub(super) fn new(title: &str, text: &str) -> Self {
        Self(if text == title { String::new() } else { visible(text) })
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl fmt::Display for Description {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_empty() {
            return Ok(());
        }
        f.write_str(r#"<div class="prose" translate="no" data-signed="document.description">"#)?;
        let mut writer = MarkdownWriter { html: f, source: &self.0, depth: 0, top_heading: &mut None };
        writer.document()?;
        f.write_str("</div>")
    }
}

/// The writer escapes all text.
impl HtmlSafe for Description {}

/// Returns a text without the marks of emphasis around its words.
pub(super) fn without_emphasis(text: &str) -> String {
    let mut is_mark = vec![false; text.len()];
    for (event, range) in Parser::new(text).into_offset_iter() {
        let length = match event {
            Event::Start(Tag::Emphasis) => 1,
            Event::Start(Tag::Strong) => 2,
            _ => continue,
        };
        let mut neighbours =
            text[..range.start].chars().next_back().into_iter().chain(text[range.end..].chars().next());
        if !neighbours.any(char::is_alphanumeric) {
            is_mark[range.start..][..length].fill(true);
            is_mark[range.end - length..range.end].fill(true);
        }
    }
    text.char_indices().filter(|(at, _)| !is_mark[*at]).map(|(_, char)| char).collect()
}

/// An element that the parser has found, and its place in the source, with its marks.
struct MarkdownElement<'s> {
    /// `None` for a span of code and for a rule, which have no content that the parser reads.
    tag: Option<Tag<'s>>,
    is_inline: bool,
    range: Range<usize>,
    children: Vec<Self>,
}

fn parse(source: &str) -> Vec<MarkdownElement<'_>> {
    let mut top = Vec::new();
    let mut open: Vec<MarkdownElement<'_>> = Vec::new();
    let mut too_deep = 0_usize;
    for (event, range) in Parser::new(source).into_offset_iter() {
        let element = |tag, is_inline| MarkdownElement { tag, is_inline, range, children: Vec::new() };
        let mut ended = None;
        match event {
            Event::Start(_) if open.len() == DEPTH_MAX => too_deep += 1,
            Event::End(_) if too_deep > 0 => too_deep -= 1,
            _ if too_deep > 0 => {}
            Event::Start(tag) => {
                let is_inline = matches!(tag, Tag::Emphasis | Tag::Strong | Tag::Link { .. } | Tag::Image { .. });
                open.push(element(Some(tag), is_inline));
            }
            Event::End(_) => ended = open.pop(),
            Event::Code(_) => ended = Some(element(None, true)),
            Event::Rule => ended = Some(element(None, false)),
            _ => {}
        }
        let siblings = open.last_mut().map_or(&mut top, |last| &mut last.children);
        siblings.extend(ended);
    }
    top
}

struct MarkdownWriter<'w> {
    html: &'w mut dyn fmt::Write,
    source: &'w str,
    /// The number of lists and quotes around the present block.
    depth: usize,
    /// The level of the first heading. Headings of this level come directly below the page's title.
    top_heading: &'w mut Option<HeadingLevel>,
}

impl MarkdownWriter<'_> {
    fn document(&mut self) -> fmt::Result {
        self.blocks(0..self.source.len(), &parse(self.source))
    }

    /// Writes the blocks in a range. Everything between them becomes a paragraph, so nothing is lost.
    fn blocks(&mut self, range: Range<usize>, elements: &[MarkdownElement<'_>]) -> fmt::Result {
        let mut done = range.start;
        for run in elements.split_inclusive(|element| !element.is_inline) {
            let Some((block, before)) = run.split_last().filter(|(last, _)| !last.is_inline) else {
                return self.paragraph(done..range.end, run);
            };
            let place = self.trimmed(block.range.start.max(done)..block.range.end.min(range.end));
            if place.is_empty() {
                continue;
            }
            self.paragraph(done..place.start, before)?;
            done = place.end;
            self.block(place, block)?;
        }
        self.paragraph(done..range.end, &[])
    }

    fn block(&mut self, range: Range<usize>, block: &MarkdownElement<'_>) -> fmt::Result {
        let written = match &block.tag {
            None if is_rule(&self.source[range.clone()]) => Some(self.html.write_str("<hr>")),
            Some(Tag::Heading { level, .. }) => self.heading(&range, *level, &block.children),
            Some(Tag::List(_) | Tag::BlockQuote(_)) if self.depth >= INDENTS_MAX => None,
            Some(Tag::List(first)) => self.list(&range, first.is_some(), &block.children),
            Some(Tag::BlockQuote(_)) => self.quote(&range),
            Some(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => self.code_block(&range),
            _ => None,
        };
        written.unwrap_or_else(|| self.paragraph(range, &block.children))
    }

    fn paragraph(&mut self, range: Range<usize>, elements: &[MarkdownElement<'_>]) -> fmt::Result {
        let range = self.trimmed(range);
        if range.is_empty() { Ok(()) } else { self.text_block("p", range, elements) }
    }

    fn text_block(&mut self, name: &str, range: Range<usize>, elements: &[MarkdownElement<'_>]) -> fmt::Result {
        // A list item or a quote finds its direction only in content that has none of its own.
        let direction = if self.depth == 0 { " dir=auto" } else { "" };
        write!(self.html, "<{name}{direction}>")?;
        self.inline(range, elements)?;
        write!(self.html, "</{name}>")
    }

    /// Like the other blocks, this returns `None` if the block has to appear as typed.
    fn heading(
        &mut self,
        range: &Range<usize>,
        level: HeadingLevel,
        elements: &[MarkdownElement<'_>],
    ) -> Option<fmt::Result> {
        let typed = &self.source[range.clone()];
        let text = typed.trim_start_matches('#');
        if typed.contains('\n') || !text.starts_with(BLANK) || text.trim().is_empty() {
            return None;
        }
        let name = if level <= *self.top_heading.get_or_insert(level) { "h2" } else { "h3" };
        let text = self.trimmed(range.end - text.len()..range.end);
        Some(self.text_block(name, text, elements))
    }

    fn list(&mut self, range: &Range<usize>, is_numbered: bool, items: &[MarkdownElement<'_>]) -> Option<fmt::Result> {
        let mut done = range.start;
        let mut parts = Vec::new();
        for item in items {
            let place = self.trimmed(done..item.range.end.clamp(done, range.end));
            let (number, mark_len) = item_mark(&self.source[place.clone()], is_numbered)?;
            parts.push((number, place.start + mark_len..place.end, &item.children));
            done = place.end;
        }
        let name = if is_numbered { "ol" } else { "ul" };
        let write = || {
            write!(self.html, "<{name}>")?;
            self.depth += 1;
            for (number, content, elements) in parts {
                match number {
                    Some(number) => write!(self.html, "<li dir=auto value={number}>")?,
                    None => self.html.write_str("<li dir=auto>")?,
                }
                self.blocks(content, elements)?;
                self.html.write_str("</li>")?;
            }
            self.depth -= 1;
            write!(self.html, "</{name}>")
        };
        (done == range.end).then(write)
    }

    /// Removes the mark from each line of a quote, and renders these lines as a text of their own.
    fn quote(&mut self, range: &Range<usize>) -> Option<fmt::Result> {
        let mut quoted = String::new();
        let mut end = range.start;
        for line in self.source[range.start..].split_inclusive('\n') {
            let Some(text) = line.trim_start_matches([' ', '\t']).strip_prefix('>') else {
                break;
            };
            quoted.push_str(text.strip_prefix(' ').unwrap_or(text));
            end += line.len();
        }
        let end = self.trimmed(range.start..end).end;
        let source = self.source;
        // Markdown lets a paragraph of a quote go on without the mark. Those lines are shown after the quote.
        let after = source.get(end..range.end)?;
        let write = || {
            self.html.write_str("<blockquote dir=auto>")?;
            self.nested(&quoted)?;
            self.html.write_str("</blockquote>")?;
            self.nested(after)
        };
        // In `> 50 %`, the mark means "more than".
        let text = quoted.trim_start();
        let is_figure = text.starts_with(char::is_numeric) && item_mark(text, true).is_none();
        (!text.is_empty() && !is_figure).then(write)
    }

    fn nested(&mut self, source: &str) -> fmt::Result {
        let mut writer =
            MarkdownWriter { html: self.html, source, depth: self.depth + 1, top_heading: self.top_heading };
        writer.document()
    }

    /// The words after the opening fence become the first line of the block.
    fn code_block(&mut self, range: &Range<usize>) -> Option<fmt::Result> {
        let typed = &self.source[range.clone()];
        let code = between_marks(typed, typed.chars().next()?)?.trim_start_matches('\n').trim_end_matches(BLANK);
        let code = escape(code, Html).ok().filter(|_| !code.is_empty())?;
        Some(write!(self.html, "<pre dir=auto>{code}</pre>"))
    }

    /// Writes a range with the elements in it. An element that is not accepted stays in the text around it.
    fn inline(&mut self, range: Range<usize>, elements: &[MarkdownElement<'_>]) -> fmt::Result {
        let mut done = range.start;
        for element in elements.iter().filter(|element| element.is_inline) {
            let Range { start, end } = element.range;
            let is_inside = done <= start && end <= range.end;
            let Some((name, content)) = is_inside.then(|| self.content_of(element)).flatten() else {
                continue;
            };
            self.text(&self.source[done..start])?;
            write!(self.html, "<{name}>")?;
            self.inline(content.clone(), &element.children)?;
            write!(self.html, "</{name}>")?;
            if let Some(Tag::Link { .. }) = element.tag {
                // The address and its title follow the label, in their parentheses.
                self.text(&format!(" {}", &self.source[content.end + 1..end]))?;
            }
            done = end;
        }
        self.text(&self.source[done..range.end])
    }

    /// Returns the name of an element in HTML, and the range between its marks.
    fn content_of(&self, element: &MarkdownElement<'_>) -> Option<(&'static str, Range<usize>)> {
        let Range { start, end } = element.range;
        let (before, typed) = (&self.source[..start], &self.source[start..end]);
        let is_strict = element.tag == Some(Tag::Emphasis);
        if !begins_word(before, is_strict) || !ends_word(&self.source[..end], &self.source[end..]) {
            return None;
        }
        let (name, mark_len) = match &element.tag {
            None => ("code", (typed.len() - between_marks(typed, '`')?.len()) / 2),
            Some(Tag::Emphasis) => ("em", 1),
            Some(Tag::Strong) => ("strong", 2),
            Some(Tag::Link { link_type: LinkType::Inline, dest_url, .. }) => {
                address_of(dest_url)?;
                let (label, _) = typed.strip_prefix('[')?.split_once("](")?;
                return (!label.is_empty()).then(|| ("span", start + 1..start + 1 + label.len()));
            }
            _ => return None,
        };
        Some((name, start + mark_len..end - mark_len))
    }

    fn text(&mut self, text: &str) -> fmt::Result {
        for part in with_links(text) {
            let Ok(text) = escape(&part.text, Html);
            let text = text.to_string();
            let text = match self.depth {
                0 => text,
                _ => without_indentation(&text),
            };
            match &part.address {
                Some(address) => {
                    let Ok(address) = escape(address, Html);
                    write!(self.html, r#"<a href="{address}" dir=ltr rel=noreferrer>{text}</a>"#)?;
                }
                None => self.html.write_str(&text)?,
            }
        }
        Ok(())
    }

    fn trimmed(&self, range: Range<usize>) -> Range<usize> {
        let text = self.source.get(range.clone()).unwrap_or_default();
        let rest = text.trim_start_matches(BLANK);
        let start = range.start + text.len() - rest.len();
        start..start + rest.trim_end_matches(BLANK).len()
    }
}

fn is_rule(typed: &str) -> bool {
    typed.chars().all(|char| "-*_ \t".contains(char))
}

/// Returns the number of a list item, and the length of its mark. A `+` is no mark here, since people also write it
/// before advantages and sums.
fn item_mark(item: &str, is_numbered: bool) -> Option<(Option<u32>, usize)> {
    let mark = item.split(BLANK).next()?;
    if !is_numbered {
        return matches!(mark, "-" | "*").then_some((None, mark.len()));
    }
    let digits = mark.strip_suffix(['.', ')'])?;
    let number: u32 = digits.parse().ok()?;
    // A browser would drop leading zeros.
    (number <= ITEM_NUMBER_MAX && number.to_string() == digits).then_some((Some(number), mark.len()))
}

/// Returns the text between two equally long rows of a character.
fn between_marks(typed: &str, mark: char) -> Option<&str> {
    let rest = typed.trim_start_matches(mark);
    let text = rest.trim_end_matches(mark);
    (rest.len() < typed.len() && typed.len() - rest.len() == rest.len() - text.len()).then_some(text)
}

/// Whether a mark after this text can begin an element. In `2*3*4`, in `Mieter*innen` and in an address, the marks
/// belong to the word. Unless the check is strict, scripts without spaces can have marks inside a sentence.
fn begins_word(before: &str, is_strict: bool) -> bool {
    let can_precede = |char: char| {
        if char.is_ascii() { "([\"'".contains(char) } else { !(char.is_numeric() || is_strict && char.is_alphabetic()) }
    };
    word(before.chars().rev()).is_some_and(|word| {
        let mut unmarked = word.chars().filter(|char| !MARKS.contains(char));
        unmarked.next().is_none_or(can_precede) && !word.contains('/')
    })
}

/// Whether a mark between these texts can end an element. Without the mark, `*3*4` would be another number, and the
/// rest of the word would look like a part of an address before it.
fn ends_word(before: &str, after: &str) -> bool {
    let (Some(before), Some(after)) = (word(before.chars().rev()), word(after.chars())) else {
        return false;
    };
    let is_joined = |char: char| char.is_ascii_alphanumeric() || char.is_numeric();
    if before.contains('/') {
        !after.contains(|char: char| char.is_ascii_alphanumeric())
    } else {
        !after.trim_start_matches(MARKS).starts_with(is_joined)
    }
}

/// The characters up to the end of a word. `None` if there are too many.
fn word(chars: impl Iterator<Item = char>) -> Option<String> {
    let mut chars = chars.take_while(|char| !separates_words(*char)).fuse();
    let word = chars.by_ref().take(WORD_CHARS_MAX).collect();
    chars.next().is_none().then_some(word)
}

/// In a list, further lines of a paragraph are indented only to show that they belong to the item.
fn without_indentation(text: &str) -> String {
    let mut lines = text.split('\n');
    let mut joined = lines.next().unwrap_or_default().to_owned();
    for line in lines {
        joined.push('\n');
        joined.push_str(line.trim_start_matches(BLANK));
    }
    joined
}

#[cfg(test)]
mod tests;
