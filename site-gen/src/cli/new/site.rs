//! The site that `site-gen new` modifies. This module chooses the paths of new files and updates `site.toml` and the
//! navigation.

use std::fs;
use std::path::{Path, PathBuf};

use site_gen::internal::{displayed, shell_word};
use site_gen::{BuildOptions, Error};
use toml::Table;

use super::name::Name;
use super::plan::Plan;
use crate::cli::{SourceArguments, alias};

/// The tables of `site.toml` in which a new name must not already appear.
const TABLES: [&str; 3] = ["packs", "widgets", "exercises"];

pub(super) struct Site {
    config: PathBuf,
    text: String,
    table: Table,
    content: PathBuf,
}

impl Site {
    /// Reads the configuration file, which must exist.
    pub(super) fn open(config: &Path) -> Result<Self, Error> {
        alias::select_site(SourceArguments { config: Some(config.to_owned()), ..SourceArguments::default() });

        let file = displayed(config);
        if !config.exists() {
            return Err(Error::Environment(format!(
                "`{file}` does not exist; pass a site's configuration to `--config`, or create one with `site-gen init`"
            )));
        }
        let text = fs::read_to_string(config).map_err(Error::io("read", config))?;
        let table = text.parse().map_err(|error: toml::de::Error| {
            let line =
                text.bytes().take(error.span().unwrap_or_default().start).filter(|&byte| byte == b'\n');
            Error::Environment(format!("{file}:{}: invalid TOML: {}", line.count() + 1, error.message()))
        })?;
        let content = BuildOptions::new(config).content_dir();
        let content = content.trim_prefix(".").to_owned();
        Ok(Self { config: config.to_owned(), text, table, content })
    }

    /// Resolves a path relative to the folder that contains `site.toml`.
    pub(super) fn path(&self, relative: &str) -> PathBuf {
        self.config.parent().unwrap_or(Path::new("")).join(relative)
    }

    /// The command that previews the site from the current directory.
    pub(super) fn serve_command(&self) -> String {
        if self.config == Path::new(crate::cli::DEFAULT_CONFIG) {
            return "site-gen serve --open".to_owned();
        }
        format!("site-gen serve --open --config {}", shell_word(&displayed(&self.config)))
    }

    /// Adds two changes to the plan: the folder `FOLDER/NAME`, and its entry `[TABLE.NAME]` in `site.toml`. `templates`
    /// contains the path and template of each file in the folder.
    pub(super) fn add_folder(
        &self,
        plan: &mut Plan,
        table: &str,
        folder: &str,
        name: &Name,
        templates: &[(&str, &str)],
    ) -> Result<(), Error> {
        let relative = format!("{folder}/{name}");
        self.register(plan, table, name, &relative)?;
        let folder = self.path(&relative);
        require_absent(&folder)?;
        for (path, template) in templates {
            plan.create(folder.join(path), name.fill(template));
        }
        Ok(())
    }

    /// Plans to append the table `[TABLE.NAME]` to `site.toml`. Appending preserves the file's comments and formatting.
    fn register(&self, plan: &mut Plan, table: &str, name: &Name, path: &str) -> Result<(), Error> {
        let file = displayed(&self.config);
        let has_name = |table: &&str| self.table.get(*table).and_then(|it| it.get(name.as_str())).is_some();
        if let Some(taken) = TABLES.into_iter().find(has_name) {
            return Err(Error::Environment(format!(
                "`{file}` already has `[{taken}.{name}]`; choose another name"
            )));
        }
        let text = append(&self.text, &format!("[{table}.{name}]\npath = \"{path}\"\n"));
        let is_added = |new: Table| new.get(table).and_then(|it| it.get(name.as_str())).is_some();
        if !text.parse().is_ok_and(is_added) {
            return Err(Error::Environment(format!(
                "cannot add `[{table}.{name}]` to `{file}`; write each entry of `{table}` as a `[{table}.NAME]` section first"
            )));
        }
        plan.edit(self.config.clone(), self.text.clone(), text);
        Ok(())
    }

    /// Plans the creation of the page `NAME.md` and of a link to it in `SUMMARY.md`, or on the home page if there is no
    /// `SUMMARY.md`. Returns the page's path.
    pub(super) fn add_page(&self, plan: &mut Plan, name: &Name, template: &str) -> Result<PathBuf, Error> {
        // Each of these files would have the same URL as the new page.
        for taken in [".md", ".mdx", "/README.md", "/index.md"] {
            require_absent(&self.content.join(format!("{name}{taken}")))?;
        }
        let page = self.content.join(format!("{name}.md"));
        plan.create(page.clone(), name.fill(template));

        let link = format!("[{}]({name}.md)", name.title());
        let sentence = format!("See also {link}.\n");
        let lists =
            [("SUMMARY.md", &format!("- {link}\n")), ("README.md", &sentence), ("index.md", &sentence)];
        let mut lists = lists.into_iter().map(|(file, line)| (self.content.join(file), line));
        if let Some((path, line)) = lists.find(|(path, _)| path.is_file()) {
            let old = fs::read_to_string(&path).map_err(Error::io("read", &path))?;
            // An empty home page lists the other pages automatically, so it needs no link.
            if !old.trim().is_empty() && !old.contains(&format!("]({name}.md)")) {
                let new = append(&old, line);
                plan.edit(path, old, new);
            }
        }
        Ok(page)
    }
}

pub(super) fn require_absent(path: &Path) -> Result<(), Error> {
    if path.symlink_metadata().is_ok() {
        return Err(Error::Environment(format!(
            "`{}` already exists; choose another name, or remove it",
            displayed(path)
        )));
    }
    Ok(())
}

/// Appends a block after a blank line, with the line endings that the text already uses.
fn append(text: &str, block: &str) -> String {
    let newline = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let mut text = text.to_owned();
    while !text.is_empty() && !text.ends_with(&newline.repeat(2)) {
        text.push_str(newline);
    }
    text + &block.replace('\n', newline)
}
