//! Reads the modules of a crate, and finds out where their paths lead.
//!
//! The code is read as tokens. A syntax tree would not show the paths in the arguments of macros.

use std::collections::{BTreeMap, BTreeSet};

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

/// The names of a path. The path of a module begins below `crate`.
pub type Names = Vec<String>;

/// Returns the text of a file, whose path is relative to the folder of `lib.rs`.
type ReadFile<'a> = &'a dyn Fn(&str) -> Option<String>;

const ITEM_KEYWORDS: [&str; 7] = ["const", "enum", "fn", "static", "struct", "trait", "type"];

/// A path in the file of the module `from` that leads to, or through, the file of the module `to`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Import {
    pub from: Names,
    pub to: Names,
    /// The name of the item or module to which the path leads.
    pub name: String,
}

#[derive(Default)]
struct SourceModule {
    /// The module itself, or the nearest one around it that has a file.
    file: Names,
    /// The names of the items that the module defines.
    items: BTreeSet<String>,
    /// The names that `use` brings in, with their paths. A glob has the name `*`.
    uses: Vec<(String, Names)>,
    /// All paths, including those of `use`.
    paths: BTreeSet<Names>,
}

#[derive(Default)]
pub struct CrateModules(BTreeMap<Names, SourceModule>);

/// The state of the resolution of one path.
#[derive(Default)]
struct PathTrail {
    reached: BTreeSet<Names>,
    /// The names that are being looked up, with their modules. Globs, and `use anyhow::anyhow`, lead back to them.
    pending: Vec<(Names, String)>,
}

impl CrateModules {
    pub fn read(read_file: ReadFile<'_>) -> Self {
        let mut modules = Self::default();
        modules.read_file(&[], read_file);
        modules
    }

    pub fn imports(&self) -> Vec<Import> {
        let mut imports = BTreeSet::new();
        for (name, module) in &self.0 {
            for path in &module.paths {
                let mut trail = PathTrail::default();
                self.follow(name, path, &mut trail);
                imports.extend(trail.reached.iter().map(|reached| Import {
                    from: module.file.clone(),
                    to: self.0[reached].file.clone(),
                    name: item_of(path).to_owned(),
                }));
            }
        }
        imports.into_iter().collect()
    }

    fn read_file(&mut self, module: &[String], read_file: ReadFile<'_>) {
        let stem = module.join("/");
        let text = match module {
            [] => read_file("lib.rs").or_else(|| read_file("main.rs")),
            _ => read_file(&format!("{stem}.rs")).or_else(|| read_file(&format!("{stem}/mod.rs"))),
        };
        let text = text.unwrap_or_else(|| panic!("the module `{stem}` has no file"));
        self.add(module, module, text.parse().unwrap(), read_file);
    }

    fn add(&mut self, name: &[String], file: &[String], code: TokenStream, read: ReadFile<'_>) {
        let mut module = SourceModule { file: file.to_vec(), ..SourceModule::default() };
        let tokens = without_tests(code);
        let mut own_tokens = Vec::new();
        let mut rest = &tokens[..];
        while let [first, after @ ..] = rest {
            rest = after;
            match after {
                [TokenTree::Ident(child), body, after @ ..] if is(first, "mod") => {
                    let child = joined(name, &child.to_string());
                    match body {
                        TokenTree::Group(body) => self.add(&child, file, body.stream(), read),
                        _ => self.read_file(&child, read),
                    }
                    rest = after;
                }
                _ => own_tokens.push(first.clone()),
            }
        }
        module.find_items(&own_tokens);
        module.find_paths(&own_tokens);
        self.0.insert(name.to_vec(), module);
    }

    /// Follows a path that stands in the module `from`. Returns the module that the path names, if it names one.
    fn follow(&self, from: &[String], path: &[String], trail: &mut PathTrail) -> Option<Names> {
        let mut module = from.to_vec();
        for name in path {
            match name.as_str() {
                "crate" => module.clear(),
                "super" => drop(module.pop()?),
                "self" => {}
                _ => module = self.look_up(&module, name, trail)?,
            }
            trail.reached.insert(module.clone());
        }
        Some(module)
    }

    /// Looks up a name in a module. Returns the module that has this name there, if there is one.
    fn look_up(&self, module: &[String], name: &str, trail: &mut PathTrail) -> Option<Names> {
        let lookup = (module.to_vec(), name.to_owned());
        let child = Some(joined(module, name)).filter(|child| self.0.contains_key(child));
        if trail.pending.contains(&lookup) {
            return child;
        }
        trail.pending.push(lookup);
        let source = &self.0[module];
        let mut found = child;
        for path in source.uses_of(name) {
            found = found.or(self.follow(module, path, trail));
        }
        if found.is_none() && !source.has(name) {
            found = self.look_up_in_globs(module, name, trail);
        }
        trail.pending.pop();
        found
    }

    fn look_up_in_globs(&self, module: &[String], name: &str, trail: &mut PathTrail) -> Option<Names> {
        let mut found = None;
        for glob in self.0[module].uses_of("*") {
            // Passing a glob is an import only if the name is behind it.
            let reached = trail.reached.clone();
            let behind = self.follow(module, glob, trail);
            trail.reached = reached;
            let Some(behind) = behind else { continue };
            if self.0[&behind].has(name) {
                trail.reached.insert(behind.clone());
            }
            found = found.or(self.look_up(&behind, name, trail));
        }
        found
    }
}

impl SourceModule {
    fn has(&self, name: &str) -> bool {
        self.items.contains(name) || self.uses_of(name).next().is_some()
    }

    fn uses_of(&self, name: &str) -> impl Iterator<Item = &Names> {
        let uses = self.uses.iter().filter(move |(used, _)| used == name);
        uses.map(|(_, path)| path)
    }

    /// Finds the items at the top of a module, and those in the arguments of macros there.
    fn find_items(&mut self, tokens: &[TokenTree]) {
        for pair in tokens.windows(2) {
            match &pair[1] {
                TokenTree::Ident(name) if ITEM_KEYWORDS.iter().any(|word| is(&pair[0], word)) => {
                    self.items.insert(name.to_string());
                }
                TokenTree::Group(arguments) if is(&pair[0], "!") => {
                    self.find_items(&without_tests(arguments.stream()));
                }
                _ => {}
            }
        }
    }

    fn find_paths(&mut self, mut tokens: &[TokenTree]) {
        while let [first, after @ ..] = tokens {
            tokens = match (first, after) {
                (TokenTree::Ident(_), _) if is(first, "use") => self.read_use(Vec::new(), after),
                (TokenTree::Ident(_), _) => {
                    let (path, after) = read_path(Vec::new(), tokens);
                    // A lower-case word alone is usually a variable, unless it is called.
                    let is_called = matches!(after.first(), Some(TokenTree::Group(group))
                        if group.delimiter() == Delimiter::Parenthesis);
                    if path.len() > 1 || is_called || path[0].starts_with(char::is_uppercase) {
                        self.paths.insert(path);
                    }
                    after
                }
                (_, [TokenTree::Group(attribute), ..]) if is(first, "#") => {
                    self.find_quoted_paths(attribute);
                    after
                }
                // A field or a method, but not the end of a range.
                (_, [dot, after @ ..]) if is(first, ".") && is(dot, ".") => after,
                (_, [TokenTree::Ident(_), after @ ..]) if is(first, ".") => after,
                (TokenTree::Group(group), _) => {
                    self.find_paths(&without_tests(group.stream()));
                    after
                }
                _ => after,
            };
        }
    }

    /// Finds paths such as that of `#[serde(with = "crate::hex")]`.
    fn find_quoted_paths(&mut self, attribute: &Group) {
        for token in attribute.stream() {
            let TokenTree::Group(arguments) = token else {
                continue;
            };
            for argument in arguments.stream() {
                let text = argument.to_string();
                if let Some(text) = text.strip_prefix('"').and_then(|it| it.strip_suffix('"')) {
                    let path = text.split("::").map(str::to_owned);
                    self.paths.extend(text.contains("::").then(|| path.collect()));
                }
            }
        }
    }

    /// Reads a tree such as `a::{self, b as c, d::*}`, and returns the tokens after it.
    fn read_use<'a>(&mut self, prefix: Names, tokens: &'a [TokenTree]) -> &'a [TokenTree] {
        let (path, after) = read_path(prefix, tokens);
        let (name, after) = match after {
            [TokenTree::Group(group), after @ ..] => {
                let trees: Vec<_> = group.stream().into_iter().collect();
                for tree in trees.split(|token| is(token, ",")) {
                    if !tree.is_empty() {
                        self.read_use(path.clone(), tree);
                    }
                }
                return after;
            }
            [star, after @ ..] if is(star, "*") => (Some(star.to_string()), after),
            [word, alias, after @ ..] if is(word, "as") => (Some(alias.to_string()), after),
            _ => (path.iter().rfind(|name| *name != "self").cloned(), after),
        };
        self.uses.extend(name.map(|name| (name, path.clone())));
        self.paths.insert(path);
        after
    }
}

/// Returns `Type` for `a::Type::new`, and otherwise the last name.
fn item_of(path: &[String]) -> &str {
    let item = path.iter().find(|name| name.starts_with(char::is_uppercase));
    item.or(path.last()).map_or("", String::as_str)
}

/// Appends the names of `a::b::c` to `path`, and returns the tokens after them.
fn read_path(mut path: Names, mut tokens: &[TokenTree]) -> (Names, &[TokenTree]) {
    while let [TokenTree::Ident(name), after @ ..] = tokens {
        path.push(name.to_string());
        match after {
            [one, two, after @ ..] if is(one, ":") && is(two, ":") => tokens = after,
            _ => return (path, after),
        }
    }
    (path, tokens)
}

/// Leaves out what follows `#[cfg(test)]`, up to the first semicolon, comma or block.
fn without_tests(code: TokenStream) -> Vec<TokenTree> {
    let mut kept = Vec::new();
    let mut tokens = code.into_iter();
    while let Some(token) = tokens.next() {
        match &token {
            TokenTree::Group(group) if is_test_attribute(group) => {
                kept.pop();
                tokens.find(|token| match token {
                    TokenTree::Group(group) => group.delimiter() == Delimiter::Brace,
                    _ => is(token, ";") || is(token, ","),
                });
            }
            _ => kept.push(token),
        }
    }
    kept
}

fn is_test_attribute(group: &Group) -> bool {
    group.delimiter() == Delimiter::Bracket && group.to_string().replace(' ', "") == "[cfg(test)]"
}

fn is(token: &TokenTree, text: &str) -> bool {
    match token {
        TokenTree::Ident(name) => name == text,
        TokenTree::Punct(sign) => text.chars().eq([sign.as_char()]),
        _ => false,
    }
}

fn joined(module: &[String], name: &str) -> Names {
    [module, &[name.to_owned()]].concat()
}
