//! The sidebars of Docusaurus, VitePress and Starlight, as far as they are written out and not computed.

use std::path::Path;
use std::sync::Arc;

use foldhash::HashMap;

use super::Contents;
use super::links::without_numbers;
use super::navigation::{BESIDE_MAX, ENTRIES, UNWRITTEN};
use super::titles::plain;
use crate::Diagnostic;
use crate::adapters::{Kind, Script, Tool};
use crate::base::javascript::{self, Node};
use crate::base::language::is_tag;
use crate::base::path::{SourcePath, normal};
use crate::base::url::decoded;
use crate::markdown::{Document, title_of_name};

/// So deep lists, and names that stand for lists, are followed.
const DEPTH_MAX: usize = 64;

/// Reads a tool's sidebar. None where no entry of it is written out. `language` is the site's.
pub(crate) fn sidebar(tool: &Tool, language: &str, documents: &[Arc<Document>]) -> Option<Contents> {
    let files: Vec<_> = tool.scripts.iter().map(|script| javascript::parse(&script.text)).collect();
    let mut reader = Reader {
        declared: files.iter().map(|file| javascript::declarations(file).collect()).collect(),
        imported: imported(&tool.scripts, &files),
        pages: by_address(documents),
        labels: files.iter().flat_map(|file| labels(file)).rev().collect(),
        language,
        routes: &tool.routes,
        contents: Contents::whole(),
        fits: HashMap::default(),
        missing: Vec::new(),
    };
    for (file, (script, nodes)) in tool.scripts.iter().zip(&files).enumerate() {
        let at = At { file, base: "", key: "", indent: 0, depth: 0, is_topic: false, has_ids: false };
        for value in javascript::objects(nodes).filter_map(|object| javascript::property(object, "sidebar")) {
            reader.value(value, at);
        }
        if let Some(topics) = topics(nodes) {
            reader.value(topics, At { is_topic: true, ..at });
        }
        if script.is_sidebar {
            reader.name("default", At { has_ids: tool.is(Kind::Docusaurus), ..at });
        }
    }
    let unfound = reader.missing.into_iter().take(BESIDE_MAX);
    let unfound = unfound.map(|(file, address, path)| (path, missing(&tool.scripts[file], address)));
    reader.contents.with_the_rest(unfound.collect())
}

/// What Docusaurus' top bar calls sidebars: by their ids, or by the last step of the address that it leads to.
fn labels(file: &[Node]) -> Vec<(&str, &str)> {
    let bars = javascript::objects(file).find_map(|object| javascript::property(object, "navbar"));
    let labels = javascript::objects(bars.unwrap_or_default()).filter_map(|item| {
        let key = ["sidebarId", "to"].iter().find_map(|key| javascript::text(item, key))?;
        Some((key.trim_end_matches('/').rsplit('/').next()?, javascript::text(item, "label")?))
    });
    labels.collect()
}

/// Whether one of VitePress' sidebars is for the whole site or a whole language, by its address.
fn is_root(address: &str) -> bool {
    address == "/" || address.starts_with('/') && is_tag(address.trim_matches('/'))
}

/// Whether one of VitePress' sidebars is for a version, by its address: `/v2/`, `/guide/1.x/`.
fn is_of_version(address: &str) -> bool {
    let is_version = |step: &str| {
        let number = step.strip_prefix('v').unwrap_or(step);
        (number != step || step.contains('.'))
            && number.starts_with(|first: char| first.is_ascii_digit())
            && number.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | 'x'))
    };
    address.contains('/') && address.split('/').any(is_version)
}

/// The list that Starlight's plugin for several sidebars is called with.
fn topics(file: &[Node]) -> Option<&[Node]> {
    let (plugin, ..) =
        javascript::imports(file).into_iter().find(|(.., from)| from.ends_with("sidebar-topics"))?;
    let mut lists = javascript::objects(file).filter_map(|object| javascript::property(object, "plugins"));
    lists.find_map(|list| {
        let [Node::Group('[', calls)] = list else { return None };
        javascript::items(calls).find_map(|call| match call {
            [Node::Name(name), Node::Group('(', arguments)] if name == plugin => {
                javascript::items(arguments).next()
            }
            _ => None,
        })
    })
}

/// For a file and a name that it imports from another of the scripts: that one, and the name there.
fn imported<'a>(scripts: &[Script], files: &'a [Vec<Node>]) -> HashMap<(usize, &'a str), (usize, &'a str)> {
    // An import may have no ending, or another than its file.
    let module = |file: &SourcePath| normal(file.folder(), file.stem()).trim_end_matches("/index").to_owned();
    let paths =
        scripts.iter().map(|script| SourcePath::new(script.file.to_string_lossy().replace('\\', "/")));
    let modules: HashMap<String, usize> = paths.clone().map(|path| module(&path)).zip(0..).collect();
    let mut imported = HashMap::default();
    for (file, (path, nodes)) in paths.zip(files).enumerate() {
        for (here, there, from) in
            javascript::imports(nodes).into_iter().filter(|(.., from)| from.len() <= super::NAME_MAX)
        {
            let other = modules.get(&module(&SourcePath::new(normal(path.folder(), from))));
            imported.extend(other.map(|other| ((file, here), (*other, there))));
        }
    }
    imported
}

/// The warning for an entry without a page.
fn missing(Script { file, text, .. }: &Script, address: &str) -> Diagnostic {
    let message = format!("the navigation lists `{address}`, and there is no such page");
    let text = text
        .strip_prefix("export default ")
        .filter(|_| file.extension() == Some("json".as_ref()))
        .unwrap_or(text);
    let start = ['\'', '"', '`'].iter().find_map(|quote| text.find(&format!("{quote}{address}{quote}")));
    let place = start.map_or(0..0, |start| start + 1..start + 1 + address.len());
    Diagnostic::warning("dead-link", file.display().to_string(), message)
        .at(text, place)
        .hint(UNWRITTEN)
        .one_of(ENTRIES)
}

/// The path of each page by all that these tools call it, in lower case.
fn by_address(documents: &[Arc<Document>]) -> HashMap<String, &str> {
    let mut pages = HashMap::default();
    for Document { path, front_matter, .. } in documents.iter().map(Arc::as_ref) {
        let id = front_matter.extra.get("id").and_then(|id| id.as_str());
        let names = [Some(path.stem()), id, path.is_index().then_some("")];
        let addresses = names.into_iter().flatten().map(|name| normal(path.folder(), name));
        for address in addresses.chain(front_matter.slug.iter().map(|slug| normal("", slug))) {
            pages.entry(without_numbers(&address).to_lowercase()).or_insert(path.as_str());
            pages.insert(address.to_lowercase(), path.as_str());
        }
    }
    pages
}

struct Reader<'a> {
    /// By file. Each is emptied when it is read, so that nothing leads in a circle.
    declared: Vec<HashMap<&'a str, &'a [Node]>>,
    imported: HashMap<(usize, &'a str), (usize, &'a str)>,
    pages: HashMap<String, &'a str>,
    labels: HashMap<&'a str, &'a str>,
    language: &'a str,
    routes: &'a [String],
    contents: Contents,
    /// For each page that is listed, how well its sidebar fits it.
    fits: HashMap<String, usize>,
    /// The addresses without a page, each with the file that it stands in and the path that it means.
    missing: Vec<(usize, &'a str, String)>,
}

/// Where a value stands.
#[derive(Clone, Copy)]
struct At<'a> {
    file: usize,
    /// What VitePress puts before each link.
    base: &'a str,
    /// The address that its sidebar is for, where VitePress has several.
    key: &'a str,
    /// How many entries it stands under.
    indent: usize,
    /// How many values it stands in.
    depth: usize,
    /// Whether it is a whole sidebar, whose link only repeats one of its entries.
    is_topic: bool,
    /// Whether it has all of Docusaurus' sidebars, by their ids.
    has_ids: bool,
}

impl<'a> Reader<'a> {
    fn value(&mut self, value: &'a [Node], at: At<'a>) {
        let at = At { depth: at.depth + 1, ..at };
        for (place, node) in value.iter().enumerate().filter(|_| at.depth < DEPTH_MAX) {
            match node {
                // Beside anything else, a text is a part of what is computed.
                Node::Text(address) if value.len() == 1 => {
                    let path = self.path(address, at);
                    let path = self.claim(path, at);
                    self.contents.add(path, None, at.indent);
                }
                Node::Name(name) => match &value[..place] {
                    [.., Node::Name(all), Node::Sign('.')]
                        if let Some(&(file, "*")) = self.imported.get(&(at.file, all.as_str())) =>
                    {
                        self.name(name, At { file, ..at });
                    }
                    _ => self.name(name, at),
                },
                Node::Group('[', list) => {
                    javascript::items(list).for_each(|item| self.value(item, At { has_ids: false, ..at }))
                }
                Node::Group('{', object) => self.object(object, at),
                Node::Text(_) | Node::Group(..) | Node::Sign(_) => {}
            }
        }
    }

    /// What a name stands for: in its own file, or else it is imported.
    fn name(&mut self, name: &'a str, at: At<'a>) {
        let (own, name) = self.imported.get(&(at.file, name)).copied().unwrap_or((at.file, name));
        let mut files = std::iter::once(own).chain((0..self.declared.len()).filter(|_| name != "default"));
        let take = |file: usize| Some((file, std::mem::take(self.declared[file].get_mut(name)?)));
        if let Some((file, value)) = files.find_map(take) {
            self.value(value, At { file, ..at });
        }
    }

    fn object(&mut self, object: &'a [Node], at: At<'a>) {
        let said = |keys: &[&str]| keys.iter().find_map(|key| javascript::text(object, key));
        let at = At {
            base: said(&["base"]).filter(|base| base.len() <= super::NAME_MAX).unwrap_or(at.base),
            ..at
        };
        let (name, address) = (said(&["text", "label"]), said(&["link", "link.id", "slug", "id", "href"]));
        let address = address.filter(|_| said(&["type"]) != Some("html"));
        let (items, folder) =
            (javascript::property(object, "items"), said(&["autogenerate.directory", "dirName"]));
        if items.is_none() && name.or(address).or(folder).is_none() {
            self.lists(object, at);
            return javascript::spreads(object).for_each(|other| self.value(other, at));
        }
        let has_more = items.is_some() || folder.is_some();
        let is_empty = matches!(items, Some([Node::Group(_, list)]) if list.is_empty());
        let address = address.filter(|_| !at.is_topic || !has_more || is_empty);
        let path = address.map(|address| self.path(address, at)).unwrap_or_default();
        // A page is listed once, but a part that leads to it keeps its name.
        let path = self.claim(path, at);
        let is_entry = !path.is_empty() || name.is_some() && has_more;
        if is_entry {
            self.contents.add(path, name.map(plain), at.indent);
            if let Some([Node::Group('{', others)]) = javascript::property(object, "translations") {
                self.contents.translate_last(javascript::properties(others).filter_map(
                    |other| match other {
                        (tag, [Node::Text(name)]) => Some((tag, plain(name))),
                        _ => None,
                    },
                ));
            }
        }
        let inside = At { indent: at.indent + usize::from(is_entry), is_topic: false, ..at };
        self.value(items.unwrap_or_default(), inside);
        if let Some(folder) = folder {
            self.contents.add_folder(normal("", folder), inside.indent);
        }
    }

    /// The path, or nothing where its page stays in another place. It belongs to the sidebar for the whole site, else to that for
    /// the nearest folder: the others only refer to it.
    fn claim(&mut self, path: String, at: At<'_>) -> String {
        let is_inside = path.starts_with(at.key.trim_start_matches('/'));
        let fit =
            if is_inside && is_root(at.key) { usize::MAX } else { at.key.len() * usize::from(is_inside) };
        if self.contents.has(&path) && self.fits.get(&path).is_none_or(|first| *first >= fit) {
            return String::new();
        }
        self.contents.remove(&path);
        self.fits.insert(path.clone(), fit);
        path
    }

    /// Several sidebars by their ids or addresses, or Docusaurus' categories by their labels, which begin with a capital.
    fn lists(&mut self, object: &'a [Node], at: At<'a>) {
        let is_only = at.depth <= 2 && javascript::properties(object).count() == 1;
        let mut lists: Vec<_> =
            javascript::properties(object).filter(|(_, value)| !matches!(value, [Node::Text(_)])).collect();
        // A page is listed once: in the sidebar for the whole site or language, rather than in an old version's.
        lists.sort_by_key(|(key, _)| (is_of_version(key), !is_root(key)));
        for (place, (key, value)) in lists.into_iter().enumerate() {
            let is_label =
                !is_only && key.starts_with(|first: char| first.is_alphabetic() && !first.is_lowercase());
            if is_label {
                self.contents.add(String::new(), Some(key.to_owned()), at.indent);
            }
            let name = self.further_name(key, at).filter(|_| place > 0 && !is_label);
            let part = name.map(|name| self.contents.open_part(name, at.indent));
            let indent = at.indent + usize::from(is_label || part.is_some());
            let key = if key.contains('/') && key.len() <= super::NAME_MAX { key } else { at.key };
            self.value(value, At { key, indent, has_ids: false, ..at });
            if let Some(part) = part {
                self.contents.close_part(part);
            }
        }
    }

    /// The name of a sidebar that follows another, where its entries would be taken for that one's.
    fn further_name(&self, key: &str, at: At<'_>) -> Option<String> {
        if !at.has_ids {
            return is_of_version(key).then(|| title_of_name(&key.replace('/', " ")));
        }
        let by_id = || {
            let mut words = String::new();
            for letter in key.replace("Sidebar", "").replace("sidebar", "").chars() {
                let is_new_word = letter.is_uppercase() && words.ends_with(char::is_lowercase);
                words.extend(is_new_word.then_some(' ').into_iter().chain([letter]));
            }
            words.contains(char::is_alphabetic).then(|| title_of_name(&words))
        };
        self.labels.get(key).map(|label| plain(label)).or_else(by_id)
    }

    /// The page, the part of one, the file or the other site at an address; empty for none of them, which is noted.
    fn path(&mut self, address: &'a str, at: At<'_>) -> String {
        if address.contains("://") {
            return address.to_owned();
        }
        let (written, part) = address.split_once('#').unwrap_or((address, ""));
        let exact = decoded(&normal("", &format!("{}{written}", at.base)));
        let path = exact.to_lowercase();
        let routed =
            self.routes.iter().fold(Path::new(&path), |rest, route| rest.strip_prefix(route).unwrap_or(rest));
        let below = normal(at.base, written).to_lowercase();
        let meant = [&path, &*routed.to_string_lossy(), &below]
            .map(|path| [path.to_owned(), normal(&self.language.to_lowercase(), path)]);
        match meant
            .iter()
            .flatten()
            .find_map(|path| self.pages.get(path.trim_end_matches(".md").trim_end_matches(".html")))
        {
            Some(page) if part.is_empty() => (*page).to_owned(),
            Some(page) => format!("{page}#{}", decoded(part)),
            None => {
                // The first page stands above the navigation anyway.
                let is_page = !path.is_empty() && !address.contains("${") && !address.starts_with("mailto:");
                self.missing.extend(is_page.then(|| (at.file, address, exact.clone())));
                let is_file =
                    [".txt", ".pdf", ".xml", ".json", ".zip", ".epub"].iter().any(|end| path.ends_with(end));
                if is_page && is_file { exact } else { String::new() }
            }
        }
    }
}
