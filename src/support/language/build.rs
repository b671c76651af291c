//! Lists the catalogues, so that a new language needs only its file.

use std::error::Error;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=catalogues");
    let mut tags = Vec::new();
    for file in fs::read_dir("catalogues")? {
        let name = file?.file_name();
        let tag = name.to_str().and_then(|name| name.strip_suffix(".ftl"));
        tags.extend(tag.map(str::to_owned));
    }
    tags.sort_by_key(|tag| (tag != "en", tag.clone()));
    let folder = r#"env!("CARGO_MANIFEST_DIR"), "/catalogues/""#;
    let entry = |tag| format!("({tag:?}, include_str!(concat!({folder}, {tag:?}, \".ftl\"))),");
    let list = format!("&[{}]", String::from_iter(tags.iter().map(entry)));
    Ok(fs::write(Path::new(&env::var("OUT_DIR")?).join("catalogues.rs"), list)?)
}
