//! Reads the literal parts of a sidebar defined in JavaScript. Each adapter supplies its own [`Format`].

use foldhash::HashMap;

use super::scripts::{Script, Scripts, literal};
use super::sidebar_keys::UnknownKeys;
use crate::Diagnostic;
use crate::base::files::path::{SourcePath, normal};
use crate::base::formats::javascript::{self, Node};
use crate::base::locale::language::is_tag;
use crate::base::web::url::is_address;
use crate::markdown::title_of_name;
use crate::site::branding::frame::EntryStyle;
use crate::site::config::project::Project;
use crate::site::navigation::{Sidebar, SidebarItem, SidebarLink, SourceFile, UnlistedPages};
use crate::site::{NAME_MAX, plain_title};

/// The maximum depth to which lists, and variables that refer to lists, are followed.
const DEPTH_MAX: usize = 64;

/// The maximum number of sidebars that become tabs. More would not fit in the header.
const TABS_MAX: usize = 8;

/// The property names that a generator uses in its sidebar entries, as dotted paths. In each list, the first path that
/// holds a string is used.
pub(in crate::adapters) struct Format {
    pub(in crate::adapters) label: &'static [&'static str],
    /// The properties that may hold the page's URL or ID.
    pub(in crate::adapters) link: &'static [&'static str],
    /// The properties that may name a folder whose pages are listed automatically.
    pub(in crate::adapters) folder: &'static [&'static str],
    /// The properties that may hold a prefix for the links of an entry and its descendants.
    pub(in crate::adapters) base: &'static [&'static str],
    /// All properties that are applied or don't affect readers, separated by white space. Any other is reported.
    pub(in crate::adapters) known: &'static str,
    /// Tests whether an entry is decorative, such as raw HTML, in which case its link keys are ignored.
    pub(in crate::adapters) is_decoration: fn(&[Node]) -> bool,
}

/// A function that maps a sidebar's key to the heading shown above it. The first sidebar gets no heading.
pub(in crate::adapters) type Heading<'a> = &'a dyn Fn(&str) -> Option<String>;

/// An item of the original navigation bar, which may give its label to a sidebar.
pub(in crate::adapters) struct BarItem<'a> {
    pub(in crate::adapters) label: &'a str,
    /// The ID of a sidebar or a page, a URL, or a URL prefix.
    pub(in crate::adapters) target: &'a str,
    /// The URL or ID of the page that the item opens, if it names one.
    pub(in crate::adapters) link: Option<&'a str>,
}

/// The state that a value in a sidebar definition inherits from the values that enclose it.
#[derive(Clone, Copy, Default)]
pub(in crate::adapters) struct Context<'a> {
    /// The index of the script that contains the value.
    pub(in crate::adapters) script: usize,
    /// Whether each entry is a topic, which represents a whole sidebar. A topic's own link is ignored because it
    /// duplicates the link of one of its children.
    pub(in crate::adapters) is_topic: bool,
    /// The function that names each sidebar, if the value is an object that maps ids to sidebars.
    pub(in crate::adapters) heading: Option<Heading<'a>>,
    base: &'a str,
    /// The URL prefix that the current sidebar applies to.
    scope: &'a str,
    /// Whether the value is inside a sidebar.
    is_inside: bool,
    /// The number of values that enclose this one.
    depth: usize,
}

impl Context<'_> {
    /// Creates the context for a value at the top level of a script.
    pub(in crate::adapters) fn of(script: usize) -> Self {
        Self { script, ..Self::default() }
    }

    pub(in crate::adapters) fn of_topics(script: usize) -> Self {
        Self { is_topic: true, ..Self::of(script) }
    }
}

impl<'a> Context<'a> {
    /// Creates the context for an object that maps IDs to sidebars.
    pub(in crate::adapters) fn of_ids(script: usize, heading: Heading<'a>) -> Self {
        Self { heading: Some(heading), ..Self::of(script) }
    }
}

/// Collects the entries of one or more sidebars.
pub(in crate::adapters) struct Reader<'a> {
    scripts: &'a [Script],
    format: &'a Format,
    /// The variables that each script declares. A variable is emptied when it is read, which prevents infinite
    /// recursion.
    declared: Vec<HashMap<&'a str, &'a [Node]>>,
    /// Maps a script and a name that it imports to the exporting script and the exported name.
    imported: HashMap<(usize, &'a str), (usize, &'a str)>,
    items: Vec<SidebarItem>,
    unknown_keys: UnknownKeys,
    /// The index of the last script that defines a sidebar.
    defined_in: Option<usize>,
    /// The items of the navigation bar, if several sidebars are to become tabs.
    pub(in crate::adapters) bar: Option<Vec<BarItem<'a>>>,
    /// The labels of the sidebars that became tabs.
    pub(in crate::adapters) tabs: Vec<String>,
    /// What to do with the pages that no sidebar lists. They are added anyway once a part cannot be read, because that part
    /// may list them.
    pub(in crate::adapters) unlisted: UnlistedPages,
}

impl<'a> Reader<'a> {
    pub(in crate::adapters) fn new(Scripts(scripts): &'a Scripts, format: &'a Format) -> Self {
        let declared =
            scripts.iter().map(|script| javascript::declarations(script.nodes()).collect()).collect();
        Self {
            scripts,
            format,
            declared,
            imported: imports(scripts),
            items: Vec::new(),
            unknown_keys: UnknownKeys::default(),
            defined_in: None,
            bar: None,
            tabs: Vec::new(),
            unlisted: UnlistedPages::Added,
        }
    }

    /// Adds the sidebar that an expression defines.
    pub(in crate::adapters) fn add(&mut self, value: &'a [Node], context: Context<'a>) {
        self.defined_in = Some(context.script);
        let items = self.value(value, context);
        self.items.extend(items);
    }

    /// Adds the sidebar that a script exports.
    pub(in crate::adapters) fn add_export(&mut self, context: Context<'a>) {
        self.defined_in = Some(context.script);
        let items = self.variable("default", context);
        self.items.extend(items);
    }

    /// Sets the project's sidebar and tabs, and removes the header links that the tabs replace. Reports the
    /// unknown keys of the entries.
    pub(in crate::adapters) fn apply(self, project: &mut Project, diagnostics: &mut Vec<Diagnostic>) {
        diagnostics.extend(self.unknown_keys.notes(self.scripts));
        project.frame.navigation.tabs |= !self.tabs.is_empty();
        project.branding.links.retain(|link| is_address(&link.url) || !self.tabs.contains(&link.label));
        project.navigation.sidebar = self.finish();
    }

    /// Returns the combined sidebar, or `None` if no sidebar was added.
    pub(in crate::adapters) fn finish(self) -> Option<Sidebar> {
        let source = |script: &Script| SourceFile {
            name: script.path.display().to_string(),
            text: script.file.text.clone(),
        };
        Some(Sidebar {
            defined_in: self.defined_in?,
            items: self.items,
            unlisted: self.unlisted,
            sources: self.scripts.iter().map(source).collect(),
        })
    }

    fn value(&mut self, value: &'a [Node], context: Context<'a>) -> Vec<SidebarItem> {
        let context = Context { depth: context.depth + 1, ..context };
        let mut items = Vec::new();
        for (index, node) in value.iter().enumerate().filter(|_| context.depth < DEPTH_MAX) {
            match node {
                // A string next to other tokens is part of a computed value, so only a lone string is a page.
                Node::Text(url) if value.len() == 1 => items.push(SidebarItem::Page(link(url, context))),
                Node::Name(name) => items.extend(match &value[..index] {
                    [.., Node::Name(module), Node::Sign('.')]
                        if let Some(&(script, "*")) =
                            self.imported.get(&(context.script, module.as_str())) =>
                    {
                        self.variable(name, Context { script, ..context })
                    }
                    _ => self.variable(name, context),
                }),
                Node::Group('[', list) => {
                    for item in javascript::items(list) {
                        items.extend(self.value(item, Context { heading: None, is_inside: true, ..context }));
                    }
                }
                Node::Group('{', object) => items.extend(self.object(object, context)),
                Node::Group(_, arguments) if !arguments.is_empty() => self.unlisted = UnlistedPages::Added,
                Node::Text(_) | Node::Group(..) | Node::Sign(_) => {}
            }
        }
        items
    }

    /// Returns the sidebar items in the value of a variable, which may be imported from another script.
    fn variable(&mut self, name: &'a str, context: Context<'a>) -> Vec<SidebarItem> {
        let (own, name) =
            self.imported.get(&(context.script, name)).copied().unwrap_or((context.script, name));
        let mut scripts = std::iter::once(own).chain((0..self.declared.len()).filter(|_| name != "default"));
        let take = |script: usize| Some((script, std::mem::take(self.declared[script].get_mut(name)?)));
        let Some((script, value)) = scripts.find_map(take) else {
            self.unlisted = UnlistedPages::Added;
            return Vec::new();
        };
        self.value(value, Context { script, ..context })
    }

    fn object(&mut self, object: &'a [Node], context: Context<'a>) -> Vec<SidebarItem> {
        let format = self.format;
        let text = |keys: &[&str]| keys.iter().find_map(|key| javascript::text(object, key));
        let base = text(format.base).filter(|base| base.len() <= NAME_MAX).unwrap_or(context.base);
        let context = Context { base, ..context };

        let label = text(format.label);
        let folder = text(format.folder);
        let items = javascript::property(object, "items");
        let url = text(format.link).filter(|_| !(format.is_decoration)(object));

        let is_entry = items.is_some() || label.or(url).or(folder).is_some();
        if is_entry || (format.is_decoration)(object) {
            self.unknown_keys.add(context.script, object, format.known);
        }
        if !is_entry {
            let mut all = self.lists(object, context);
            javascript::spreads(object).for_each(|other| all.extend(self.value(other, context)));
            return all;
        }

        let is_computed =
            |key: &&str| javascript::property(object, key).is_some_and(|value| literal(value).is_none());
        if format.link.iter().chain(format.base).any(is_computed)
            || javascript::spreads(object).next().is_some()
        {
            self.unlisted = UnlistedPages::Added;
        }

        let is_group = items.is_some() || folder.is_some();
        let is_empty = matches!(items, Some([Node::Group(_, list)]) if list.is_empty());
        let link = url.filter(|_| !context.is_topic || !is_group || is_empty).map(|url| link(url, context));
        let mut children = self.value(items.unwrap_or_default(), Context { is_topic: false, ..context });
        children.extend(folder.map(|folder| SidebarItem::Folder(normal("", folder))));
        if javascript::text(object, "link.type") == Some("generated-index") {
            children.insert(0, SidebarItem::Index);
        }

        let label = label.map(plain_title);
        let children = is_group.then_some(children);
        vec![SidebarItem::Entry {
            link,
            label,
            translations: translations(object),
            children,
            style: style(object),
        }]
    }

    /// Returns the position and the label of the navigation bar's item that leads to the sidebar with this key. A sidebar
    /// without such an item comes last, and is labeled `fallback`.
    fn tab(&self, key: &str, children: &[SidebarItem], fallback: Option<String>) -> (usize, String) {
        let bar = self.bar.as_deref().unwrap_or_default();
        let is_named = |item: &BarItem<'_>| {
            item.target == key || key.len() > 1 && key.contains('/') && item.target.starts_with(key)
        };
        let position = bar
            .iter()
            .position(is_named)
            .or_else(|| bar.iter().position(|item| leads_to(children, item.target)));
        let name = key
            .trim_matches('/')
            .rsplit('/')
            .next()
            .filter(|name| !name.is_empty())
            .unwrap_or("Documentation");
        let label = position.map(|position| plain_title(bar[position].label)).or(fallback);
        (position.unwrap_or(usize::MAX), label.unwrap_or_else(|| title_of_name(name)))
    }

    /// Reads an object that contains either sidebars, keyed by id or URL prefix, or categories, keyed by capitalized
    /// label.
    fn lists(&mut self, object: &'a [Node], context: Context<'a>) -> Vec<SidebarItem> {
        let is_only = context.depth <= 2 && javascript::properties(object).count() == 1;
        let mut lists: Vec<_> =
            javascript::properties(object).filter(|(_, value)| !matches!(value, [Node::Text(_)])).collect();
        // Each page is listed only once, so sidebars for the whole site or language take precedence over sidebars for
        // old versions.
        lists.sort_by_key(|(key, _)| (is_version(key), !is_root(key)));

        let has_tabs =
            self.bar.is_some() && !context.is_inside && are_tabs(lists.iter().map(|(key, _)| *key));
        if has_tabs {
            lists = Vec::from_iter(
                javascript::properties(object).filter(|(_, value)| !matches!(value, [Node::Text(_)])),
            );
            lists.sort_by_key(|(key, _)| is_version(key));
        }

        let mut items = Vec::new();
        let mut tabs = Vec::new();
        for (index, (key, value)) in lists.into_iter().enumerate() {
            let is_label =
                !is_only && key.starts_with(|first: char| first.is_alphabetic() && !first.is_lowercase());
            let heading = match context.heading {
                Some(heading) => heading(key),
                None => is_version(key).then(|| title_of_name(&key.replace('/', " "))),
            };
            let scope = if key.contains('/') && key.len() <= NAME_MAX { key } else { context.scope };
            let mut children =
                self.value(value, Context { scope, heading: None, is_inside: true, ..context });

            if has_tabs {
                let (position, label) = self.tab(key, &children, heading);
                if let Some(url) = self.bar.as_ref().and_then(|bar| bar.get(position)?.link) {
                    children.insert(0, SidebarItem::Start(link(url, Context::of(context.script))));
                }
                if scope == key && !is_root(key) {
                    children.push(SidebarItem::Remainder(normal("", key)));
                }
                self.tabs.push(label.clone());
                tabs.push((position, group(label, children)));
                continue;
            }

            match heading.filter(|_| index > 0) {
                _ if is_label => items.push(group(key.to_owned(), children)),
                Some(heading) => items.push(SidebarItem::Part { heading, children }),
                None => items.extend(children),
            }
        }

        tabs.sort_by_key(|(position, _)| *position);
        items.extend(tabs.into_iter().map(|(_, tab)| tab));
        items
    }
}

/// Whether the sidebars with these keys are few enough to be tabs, and are more than one in some language.
fn are_tabs<'a>(keys: impl Iterator<Item = &'a str>) -> bool {
    let mut counts: HashMap<&str, usize> = HashMap::default();
    for key in keys.filter(|key| !is_version(key)) {
        let language = key.split('/').nth(1).filter(|first| is_tag(first));
        *counts.entry(language.unwrap_or_default()).or_default() += 1;
    }
    counts.into_values().max().is_some_and(|count| (2..=TABS_MAX).contains(&count))
}

/// Whether `target`, a URL or a page's ID, names one of the pages or folders in `items`.
fn leads_to(items: &[SidebarItem], target: &str) -> bool {
    let url = format!("/{}/", normal("", target));
    let is_target = |link: &SidebarLink| {
        let path = normal("", &format!("{}{}", link.base, link.url));
        !path.is_empty() && url.ends_with(&format!("/{}/", path.trim_end_matches("/index")))
    };
    items.iter().any(|item| match item {
        SidebarItem::Page(link) => is_target(link),
        SidebarItem::Entry { link, children, .. } => {
            link.as_ref().is_some_and(is_target) || leads_to(children.as_deref().unwrap_or_default(), target)
        }
        SidebarItem::Folder(path) => url.contains(&format!("/{path}/")),
        SidebarItem::Part { .. } | SidebarItem::Index | SidebarItem::Remainder(_) | SidebarItem::Start(_) => {
            false
        }
    })
}

fn group(label: String, children: Vec<SidebarItem>) -> SidebarItem {
    let (translations, style) = Default::default();
    SidebarItem::Entry { link: None, label: Some(label), translations, children: Some(children), style }
}

/// Reads whether an entry starts expanded, and its badge.
fn style(entry: &[Node]) -> EntryStyle {
    let flag = |key| match javascript::property(entry, key)? {
        [Node::Name(value)] => value.parse::<bool>().ok(),
        _ => None,
    };
    let badge = ["badge", "badge.text", "badge.text.en"].iter().find_map(|key| javascript::text(entry, key));
    EntryStyle {
        is_open: flag("collapsible").filter(|folds| !folds).or(flag("collapsed")).map(|is_closed| !is_closed),
        badge: badge.filter(|text| text.len() <= NAME_MAX).map(str::to_owned),
        tab_page: None,
    }
}

fn link(url: &str, context: Context<'_>) -> SidebarLink {
    SidebarLink {
        url: url.to_owned(),
        base: context.base.to_owned(),
        scope: context.scope.to_owned(),
        is_root_scope: is_root(context.scope),
        source: context.script,
    }
}

/// The translations of an entry's label, each with its language tag.
fn translations(entry: &[Node]) -> Vec<(String, String)> {
    let Some([Node::Group('{', all)]) = javascript::property(entry, "translations") else {
        return Vec::new();
    };
    let labels = javascript::properties(all).filter_map(|property| match property {
        (tag, [Node::Text(label)]) => Some((tag.to_owned(), plain_title(label))),
        _ => None,
    });
    labels.collect()
}

/// Whether a URL prefix covers the whole site or a whole language.
fn is_root(prefix: &str) -> bool {
    prefix == "/" || prefix.starts_with('/') && is_tag(prefix.trim_matches('/'))
}

/// Whether a URL prefix names a version, such as `/v2/` or `/guide/1.x/`.
fn is_version(prefix: &str) -> bool {
    let is_number = |segment: &str| {
        let number = segment.trim_prefix('v');
        (number != segment || segment.contains('.'))
            && number.starts_with(|first: char| first.is_ascii_digit())
            && number.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | 'x'))
    };
    prefix.contains('/') && prefix.split('/').any(is_number)
}

/// Builds [`Reader::imported`], which maps each imported name to the script that exports it.
fn imports(scripts: &[Script]) -> HashMap<(usize, &str), (usize, &str)> {
    // An import may omit the file extension, or use a different extension than the file has.
    let module = |file: &SourcePath| normal(file.folder(), file.stem()).trim_end_matches("/index").to_owned();
    let paths =
        scripts.iter().map(|script| SourcePath::new(script.path.to_string_lossy().replace('\\', "/")));
    let modules: HashMap<String, usize> = paths.clone().map(|path| module(&path)).zip(0..).collect();
    let mut imported = HashMap::default();
    for (index, (path, script)) in paths.zip(scripts).enumerate() {
        for (here, there, from) in
            javascript::imports(script.nodes()).into_iter().filter(|(.., from)| from.len() <= NAME_MAX)
        {
            let other = modules.get(&module(&SourcePath::new(normal(path.folder(), from))));
            imported.extend(other.map(|other| ((index, here), (*other, there))));
        }
    }
    imported
}
