//! Serves the site over HTTP and sends events to open pages.

use std::collections::BTreeMap;
use std::future::Future;
use std::net::{SocketAddr, TcpListener};
use std::ops::Range;
use std::sync::{Arc, PoisonError, RwLock};
use std::time::UNIX_EPOCH;

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, Response, StatusCode, header};
use axum::response::IntoResponse;
use serde_json::{Value, json};
use tokio::runtime::Runtime;
use tokio::sync::watch;

use super::address::{is_accepted_host, reachable};
use super::events::Events;
use super::{Answer, Changes, answer, answer::content_type};
use crate::base::web::html::escaped;
use crate::base::web::url::decoded;
use crate::demos::jobs::{Delay, Job};
use crate::pipeline::EarlyPage;
use crate::{Diagnostic, Error, Output};

/// The folder at the site root that is reserved for the server. Its leading underscore and the program's name keep it
/// from colliding with the site's files.
const RESERVED: &str = "_site-gen/";
const SCRIPT: &str = include_str!("live.js");
const STYLE: &str = include_str!("live.css");
const DELAY_STYLE: &str = include_str!("delays.css");

/// The placeholder page served until the first successful build.
const PLACEHOLDER_PAGE: &str = "<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>Nothing to show yet</title></head><body><p id=\"site-gen-placeholder\">The site has not been built yet.</p></body></html>";

/// The path at which the site is served, and whether live reload is enabled.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Mount {
    /// The path prefix, which starts and ends with a slash.
    prefix: String,
    live: bool,
}

impl Mount {
    /// Serves the site at the root, with the live reload script in every page.
    #[must_use]
    pub fn live() -> Self {
        Self { prefix: "/".to_owned(), live: true }
    }

    /// Serves the site unmodified under a path such as `docs/v1`, as a static host would.
    #[must_use]
    pub fn untouched(below: &str) -> Self {
        let below = below.trim_matches('/');
        let prefix = if below.is_empty() { "/".to_owned() } else { format!("/{below}/") };
        Self { prefix, live: false }
    }
}

/// A build error or warning, serialized as JSON for the overlay on open pages.
#[derive(Debug, Clone)]
pub struct Problem(Value);

impl Problem {
    /// Converts a content diagnostic, including its location and source line.
    #[must_use]
    pub fn of_diagnostic(diagnostic: &Diagnostic) -> Self {
        let place = diagnostic.place.as_ref();
        Self(json!({
            "severity": diagnostic.severity,
            "rule": diagnostic.rule,
            "file": diagnostic.file,
            "line": place.map(|place| place.line),
            "column": place.map(|place| place.column),
            "length": place.map(|place| place.length),
            "text": place.map(|place| &place.text),
            "cut": place.map(|place| place.cut),
            "message": diagnostic.message,
            "hint": diagnostic.hint,
        }))
    }

    /// Converts an environment error, such as demos that don't compile.
    #[must_use]
    pub fn of_error(error: &Error) -> Self {
        Self(json!({ "severity": "error", "message": error.to_string() }))
    }

    /// Applies `adapt` to the texts that may suggest a command.
    pub(super) fn adapt_hints(mut self, adapt: fn(&str) -> String) -> Self {
        for key in ["message", "hint"] {
            if let Some(Value::String(text)) = self.0.get_mut(key) {
                *text = adapt(text);
            }
        }
        self
    }
}

/// The site that the server is currently serving, and the status of the latest build.
#[derive(Debug, Default)]
struct ServedState {
    /// The site, or `None` until the first successful build.
    site: Option<Arc<Output>>,
    /// The last successful build, while `site` has an early page that no build has confirmed.
    last_good: Option<Arc<Output>>,
    /// The name and version of the latest early page, until a build changes it. It is not stale, so it must not reload
    /// again if it connects after the build that confirms it.
    early: Option<(String, String)>,
    /// The printable pages of the latest published build.
    printables: Vec<String>,
    /// The number of published builds, which lets an open page detect that it is stale.
    builds: u64,
    /// The problems in the latest sources. Empty if the site is up to date.
    problems: Vec<Problem>,
    /// The modules that are compiling or failed to compile, as `live.js` reads them.
    delays: Vec<Value>,
    /// The path that the pages' URLs start with, without leading or trailing slashes; empty if the URLs are relative.
    base_path: String,
}

#[derive(Debug)]
struct Shared {
    mount: Mount,
    /// An id that is unique to this server process, so that a page left open across a restart detects the restart and
    /// reloads.
    run: String,
    shown: RwLock<ServedState>,
    events: Events,
    /// The printable pages that the published build is still rendering. Requests for them wait.
    pending: watch::Sender<Vec<String>>,
    /// The name or address that the user asked to listen on, if any.
    host: Option<String>,
}

impl Shared {
    fn read<T>(&self, inspect: impl FnOnce(&ServedState) -> T) -> T {
        inspect(&self.shown.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn write<T>(&self, change: impl FnOnce(&mut ServedState) -> T) -> T {
        change(&mut self.shown.write().unwrap_or_else(PoisonError::into_inner))
    }

    /// Waits until the file at a request's `path` is up to date.
    async fn rendered(&self, path: &str) {
        let Some(site) = self.read(|shown| shown.site.clone()) else { return };
        if let Answer::File { name, .. } = answer(&site, path) {
            // This can't fail, because `self` holds the sender.
            let _ = self.pending.subscribe().wait_for(|pending| pending.iter().all(|url| url != name)).await;
        }
    }

    fn version(&self, shown: &ServedState) -> String {
        format!("{}-{}", self.run, shown.builds)
    }
}

/// A running server, which stops when dropped.
#[derive(Debug)]
pub struct Server {
    shared: Arc<Shared>,
    address: SocketAddr,
    runtime: Option<Runtime>,
}

impl Server {
    /// Starts serving requests, initially without a site.
    ///
    /// # Errors
    /// If the system can't create threads or use the listener.
    pub fn start(listener: TcpListener, mount: Mount) -> Result<Self, Error> {
        Self::start_on(listener, mount, None)
    }

    /// Like [`Server::start`], for a listener that is bound to `host` if one is given.
    pub(super) fn start_on(listener: TcpListener, mount: Mount, host: Option<String>) -> Result<Self, Error> {
        let start_error =
            |error: std::io::Error| Error::Environment(format!("cannot start the server: {error}"));
        let address = listener.local_addr().map_err(start_error)?;
        listener.set_nonblocking(true).map_err(start_error)?;
        let mut threads = tokio::runtime::Builder::new_multi_thread();
        let runtime = threads.worker_threads(2).enable_all().build().map_err(start_error)?;
        // In a container, every run has the same process id.
        let run = format!("{}-{}", std::process::id(), UNIX_EPOCH.elapsed().unwrap_or_default().as_micros());
        let events = Events::new(&run);
        let shared = Arc::new(Shared {
            mount,
            run,
            shown: RwLock::default(),
            events,
            pending: watch::Sender::default(),
            host,
        });
        let router = Router::new().fallback(respond).with_state(Arc::clone(&shared));
        let listener = {
            let _inside = runtime.enter();
            tokio::net::TcpListener::from_std(listener).map_err(start_error)?
        };
        runtime.spawn(async move {
            // Serving ends only when the runtime shuts down. A connection error doesn't stop the server.
            let _ = axum::serve(listener, router).await;
        });
        Ok(Self { shared, address, runtime: Some(runtime) })
    }

    /// Returns the URL of the site root.
    #[must_use]
    pub fn url(&self) -> String {
        format!("http://{}{}", reachable(self.address), self.shared.mount.prefix)
    }

    /// Returns whether a build has succeeded, so that there is a site to serve.
    #[must_use]
    pub fn has_site(&self) -> bool {
        self.shared.read(|shown| shown.site.is_some())
    }

    /// Serves a new build and notifies open pages. Returns the differences from the previous build.
    pub fn publish(&self, output: impl Into<Arc<Output>>) -> Changes {
        let output = output.into();
        let (changes, was_failed) = self.shared.write(|shown| {
            let changes = Changes::between(shown.site.as_deref().unwrap_or(&Output::default()), &output);
            shown.site = Some(output);
            shown.builds += 1;
            shown.early.take_if(|(name, _)| changes.reload.contains(name) || !changes.stylesheets.is_empty());
            let was_failed = !std::mem::take(&mut shown.problems).is_empty();
            (changes, was_failed)
        });
        if changes.files > 0 || was_failed {
            self.announce(&changes);
        }
        changes
    }

    fn announce(&self, changes: &Changes) {
        let event = json!({
            "version": self.shared.read(|shown| self.shared.version(shown)),
            "files": changes.files,
            "reload": changes.reload,
            "stylesheets": changes.stylesheets,
        });
        self.shared.events.send("built", &event);
    }

    /// Returns the site that is being served.
    pub(super) fn site(&self) -> Arc<Output> {
        self.shared.read(|shown| shown.site.clone()).unwrap_or_default()
    }

    /// Serves an edited page ahead of its build. [`Server::publish_pages`] replaces it, and [`Server::fail`] withdraws it.
    pub(super) fn publish_early(&self, EarlyPage { url, html }: EarlyPage) {
        let last_good = self.site();
        let mut site = Output::clone(&last_good);
        if site.files.insert(url.clone(), html.clone()) == Some(html) {
            return;
        }

        // The printable pages contain the edited text too, so requests for them wait for the build.
        self.shared.pending.send_replace(self.shared.read(|shown| shown.printables.clone()));
        self.shared.write(|shown| {
            shown.site = Some(Arc::new(site));
            shown.builds += 1;
            shown.last_good = Some(last_good);
            shown.early = Some((url.clone(), self.shared.version(shown)));
        });
        self.announce(&Changes { files: 1, reload: [url].into(), ..Changes::default() });
    }

    /// Publishes new pages, and returns the build that they replace. The search index, the Markdown copies and the
    /// `pending` pages count as unchanged until [`Server::complete`] supplies new ones.
    pub(super) fn publish_pages(&self, mut pages: Output, pending: Vec<String>) -> Arc<Output> {
        let old = self.shared.write(|shown| shown.last_good.take()).unwrap_or_else(|| self.site());
        for (name, bytes) in old.files.iter().filter(|(name, _)| super::changes::is_machine_readable(name)) {
            pages.files.entry(name.clone()).or_insert_with(|| bytes.clone());
        }
        for name in &pending {
            pages.files.insert(name.clone(), old.files.get(name).cloned().unwrap_or_default());
        }

        self.shared.write(|shown| shown.printables.clone_from(&pending));
        self.shared.pending.send_replace(pending);
        self.publish(pages);
        old
    }

    /// Sets the base path that the pages' URLs start with. The site is served under this path as well as at the root.
    pub(super) fn set_base_path(&self, path: &str) {
        self.shared.write(|shown| shown.base_path = decoded(path.trim_matches('/')));
    }

    /// Serves the complete output of a build whose pages are already published, and reloads the pending pages that
    /// have changed. Returns all differences from the `previous` build.
    pub(super) fn complete(&self, previous: &Output, output: Output) -> Changes {
        let changes = Changes::between(previous, &output);
        // The version stays the same, so that a page that is just reloading doesn't reload twice.
        self.shared.write(|shown| shown.site = Some(Arc::new(output)));

        let mut pending = self.shared.pending.send_replace(Vec::new());
        pending.retain(|name| changes.reload.contains(name));
        if !pending.is_empty() {
            self.announce(&Changes {
                files: pending.len(),
                reload: pending.into_iter().collect(),
                ..Changes::default()
            });
        }
        changes
    }

    /// Keeps serving the last successful build, and shows the problems in an overlay on open pages.
    pub fn fail(&self, problems: Vec<Problem>) {
        if let Some(last_good) = self.shared.write(|shown| shown.last_good.take()) {
            self.publish(last_good);
            self.shared.pending.send_replace(Vec::new());
        }

        let value = json!({ "problems": problems.iter().map(|problem| &problem.0).collect::<Vec<_>>() });
        self.shared.write(|shown| shown.problems = problems);
        self.shared.events.send("failed", &value);
    }

    /// Tells open pages which modules are compiling or failed to compile.
    pub(super) fn set_delays(&self, delays: &BTreeMap<Job, Delay>, missing_families: &[&str]) {
        let mut values = Vec::new();
        for (job, delay) in delays {
            let (kind, name) = match job {
                Job::Demos => ("demos", ""),
                Job::Simulator => ("simulator", ""),
                Job::Pack(name) => ("pack", name.as_str()),
                Job::Widget(name) => ("widget", name.as_str()),
            };
            let error = match delay {
                Delay::Compiling => None,
                Delay::Failed(reason) => Some(reason),
            };
            values.push(json!({ "kind": kind, "name": name, "error": error, "families": missing_families }));
        }

        if self.shared.write(|shown| std::mem::replace(&mut shown.delays, values.clone())) != values {
            self.shared.events.send("delays", &Value::Array(values));
        }
    }

    /// Spawns a task on the server's runtime.
    pub(super) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        if let Some(runtime) = &self.runtime {
            runtime.spawn(task);
        }
    }

    /// Calls a function within the context of the server's runtime.
    #[cfg(unix)]
    pub(super) fn within<T>(&self, call: impl FnOnce() -> T) -> T {
        let _inside = self.runtime.as_ref().map(Runtime::enter);
        call()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        // Don't wait for tasks to finish, because open pages never close their event streams. Blocking would also panic
        // if a test drops the server inside another runtime.
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

async fn respond(State(shared): State<Arc<Shared>>, request: Request) -> Response<Body> {
    if !matches!(*request.method(), Method::GET | Method::HEAD) {
        let allow = [(header::ALLOW, HeaderValue::from_static("GET, HEAD"))];
        return (StatusCode::METHOD_NOT_ALLOWED, allow).into_response();
    }
    let host = request.headers().get(header::HOST).and_then(|host| host.to_str().ok());
    if !host.is_none_or(|host| is_accepted_host(host, shared.host.as_deref())) {
        let text = "this server only accepts requests for `localhost`, unless `--host` names another host";
        return plain(StatusCode::FORBIDDEN, text);
    }
    if shared.mount.live && !is_same_origin_or_navigation(request.headers(), host) {
        return plain(StatusCode::FORBIDDEN, "this server does not accept cross-origin requests");
    }
    let Some(path) = request.uri().path().strip_prefix(&shared.mount.prefix) else {
        return plain(StatusCode::NOT_FOUND, "this path is outside the site's base path");
    };
    if shared.mount.live
        && let Some(own) = path.strip_prefix(RESERVED)
    {
        return match own {
            "live.js" => file(StatusCode::OK, "live.js", SCRIPT.into()),
            "live.css" => file(StatusCode::OK, "live.css", STYLE.into()),
            "delays.css" => file(StatusCode::OK, "delays.css", DELAY_STYLE.into()),
            "events" => events(&shared, request.headers()),
            _ => plain(StatusCode::NOT_FOUND, "file not found"),
        };
    }
    let path = shared.read(|shown| without_base(path, &shown.base_path));
    shared.rendered(path).await;

    // Read the site and its version under one lock, so that both come from the same build.
    let (site, version) = shared.read(|shown| (shown.site.clone(), shared.version(shown)));
    let Some(site) = site else {
        let page = with_script(PLACEHOLDER_PAGE.as_bytes(), "", &version, &shared.mount);
        return file(StatusCode::SERVICE_UNAVAILABLE, "index.html", page);
    };
    match answer(&site, path) {
        Answer::File { name, bytes } if name.ends_with(".html") => {
            file(StatusCode::OK, name, with_script(bytes, name, &version, &shared.mount))
        }
        Answer::File { name, bytes } => part(request.headers(), name, bytes),
        Answer::Redirect(path) => redirect(&shared.mount, &path, request.uri().query()),
        Answer::Missing => match site.files.get("404.html") {
            // Pass an empty page name, so that the 404 page reloads after any change. Any later build may add the
            // missing page.
            Some(page) => {
                file(StatusCode::NOT_FOUND, "404.html", with_script(page, "", &version, &shared.mount))
            }
            None => plain(StatusCode::NOT_FOUND, "page not found"),
        },
    }
}

/// Removes the prefix `base` from `path`, if present. `path` is percent-encoded, and `base` is not.
fn without_base<'a>(path: &'a str, base: &str) -> &'a str {
    let length = path.match_indices('/').nth(base.matches('/').count()).map_or(path.len(), |(at, _)| at);
    if !base.is_empty() && decoded(&path[..length]) == base { &path[length..] } else { path }
}

/// Inserts the live reload script at the end of a page's head, with the page's name and build version. The script is an
/// external file because the content security policy forbids inline scripts.
fn with_script(page: &[u8], name: &str, version: &str, mount: &Mount) -> Vec<u8> {
    if !mount.live {
        return page.to_vec();
    }
    let quoted = escaped(name);
    let script = format!(
        "<script src=\"{}{RESERVED}live.js\" data-file=\"{quoted}\" data-version=\"{version}\" defer></script>",
        mount.prefix
    );
    let end_of_head = page.windows(7).position(|window| window.eq_ignore_ascii_case(b"</head>"));
    let at = end_of_head.unwrap_or(page.len());
    [&page[..at], script.as_bytes(), &page[at..]].concat()
}

fn file(status: StatusCode, name: &str, bytes: Vec<u8>) -> Response<Body> {
    // Other sites load the script that embeds a demo, which has none of this site's content.
    let readers = if name == "embed/embed.js" { "cross-origin" } else { "same-origin" };
    let content_type = content_type(name);
    let headers = [
        (header::CONTENT_TYPE, content_type.as_str()),
        (header::CACHE_CONTROL, "no-store"),
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (HeaderName::from_static("cross-origin-resource-policy"), readers),
    ];
    (status, headers, bytes).into_response()
}

/// Responds with a file or the requested byte range of it. Browsers load videos with range requests, and some browsers
/// require them.
fn part(asked: &HeaderMap, name: &str, bytes: &[u8]) -> Response<Body> {
    let range = asked.get(header::RANGE).and_then(|range| range.to_str().ok());
    let (mut response, place) = match range.and_then(|range| parse_range(range, bytes.len())) {
        None => (file(StatusCode::OK, name, bytes.to_vec()), None),
        Some(range) if range.is_empty() => {
            (file(StatusCode::RANGE_NOT_SATISFIABLE, name, Vec::new()), Some("*".to_owned()))
        }
        Some(range) => {
            let place = format!("{}-{}", range.start, range.end - 1);
            (file(StatusCode::PARTIAL_CONTENT, name, bytes[range].to_vec()), Some(place))
        }
    };
    response.headers_mut().insert(header::ACCEPT_RANGES, HeaderValue::from_static("bytes"));
    let place = place.and_then(|place| HeaderValue::from_str(&format!("bytes {place}/{}", bytes.len())).ok());
    if let Some(place) = place {
        response.headers_mut().insert(header::CONTENT_RANGE, place);
    }
    response
}

/// Parses `bytes=2-5`, `bytes=2-` or `bytes=-5` for a file of `length` bytes. The range is empty if it can't be
/// satisfied. Returns `None` for anything but a single range, in which case the whole file is sent.
fn parse_range(range: &str, length: usize) -> Option<Range<usize>> {
    let (first, last) = range.strip_prefix("bytes=")?.split_once('-')?;
    let number = |text: &str| text.trim().parse::<usize>().ok();
    let part = match (first.trim(), last.trim()) {
        ("", last) => length.saturating_sub(number(last)?)..length,
        (first, "") => number(first)?..length,
        (first, last) if number(first)? > number(last)? => return None,
        (first, last) => number(first)?..number(last)?.saturating_add(1).min(length),
    };
    Some(if part.start < part.end { part } else { 0..0 })
}

/// Returns whether a request is same-origin or a top-level navigation, such as from the address bar or a link. Allowing
/// other requests would let another site embed this server's files and read unpublished content.
fn is_same_origin_or_navigation(headers: &HeaderMap, host: Option<&str>) -> bool {
    let header = |name: &str| headers.get(name).and_then(|value| value.to_str().ok());
    let is_visit =
        header("sec-fetch-mode") == Some("navigate") && header("sec-fetch-dest") == Some("document");
    let is_own = header("sec-fetch-site").is_none_or(|site| matches!(site, "same-origin" | "none"));
    let origin = header("origin").map(|origin| origin.split_once("://").map_or(origin, |(_, host)| host));
    (is_own || is_visit) && origin.is_none_or(|origin| Some(origin) == host)
}

fn plain(status: StatusCode, text: &str) -> Response<Body> {
    file(status, "message.txt", text.into())
}

fn redirect(mount: &Mount, path: &str, query: Option<&str>) -> Response<Body> {
    let query = query.map(|query| format!("?{query}")).unwrap_or_default();
    let Ok(location) = HeaderValue::from_str(&format!("{}{path}{query}", mount.prefix)) else {
        return plain(StatusCode::NOT_FOUND, "page not found");
    };
    let headers =
        [(header::LOCATION, location), (header::CACHE_CONTROL, HeaderValue::from_static("no-store"))];
    (StatusCode::TEMPORARY_REDIRECT, headers).into_response()
}

/// Responds with the events for an open page. A new page first gets the current build version and problems.
fn events(shared: &Shared, headers: &HeaderMap) -> Response<Body> {
    let last_id = headers.get("last-event-id").and_then(|id| id.to_str().ok());
    shared.events.respond(last_id, || {
        shared.read(|shown| {
            let problems: Vec<&Value> = shown.problems.iter().map(|problem| &problem.0).collect();
            let early = shown.early.as_ref().map(|(file, version)| json!({ "file": file, "version": version }));
            json!({ "version": shared.version(shown), "early": early, "problems": problems, "delays": shown.delays })
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_script_ends_the_head_and_names_the_page_and_build() {
        let page =
            with_script(b"<html><HEAD><title>x</title></HEAD><body>", "a&\"b.html", "1-2", &Mount::live());
        assert_eq!(
            String::from_utf8(page).unwrap(),
            "<html><HEAD><title>x</title><script src=\"/_site-gen/live.js\" data-file=\"a&amp;&quot;b.html\" \
             data-version=\"1-2\" defer></script></HEAD><body>"
        );
    }

    #[test]
    fn only_a_request_for_a_pending_page_waits() {
        use futures_util::FutureExt as _;

        let server = Server::start(TcpListener::bind("127.0.0.1:0").unwrap(), Mount::live()).unwrap();
        let pages = Output { files: [("index.html".to_owned(), "edited".into())].into() };
        let previous = server.publish_pages(pages.clone(), vec!["all/index.html".to_owned()]);
        let mut printable = std::pin::pin!(server.shared.rendered("all/"));
        assert!(server.shared.rendered("").now_or_never().is_some());
        assert!(printable.as_mut().now_or_never().is_none());

        let mut site = pages;
        site.files.insert("all/index.html".to_owned(), "edited".into());
        server.complete(&previous, site);
        assert!(printable.now_or_never().is_some());

        server.publish_early(EarlyPage { url: "index.html".to_owned(), html: "edited again".into() });
        assert!(server.shared.rendered("all/").now_or_never().is_none());
        server.fail(Vec::new());
        assert!(server.shared.rendered("all/").now_or_never().is_some());
    }

    #[test]
    fn an_early_page_counts_as_current_until_a_build_changes_it() {
        let server = Server::start(TcpListener::bind("127.0.0.1:0").unwrap(), Mount::live()).unwrap();
        let site = |html: &'static str| Output { files: [("a.html".to_owned(), html.into())].into() };
        let early = || server.shared.read(|shown| shown.early.clone());
        server.publish(site("old"));
        server.publish_early(EarlyPage { url: "a.html".to_owned(), html: "new".into() });
        let version = server.shared.read(|shown| server.shared.version(shown));

        assert!(*server.publish_pages(site("new"), Vec::new()) == site("old"));
        assert_eq!(early(), Some(("a.html".to_owned(), version)));
        server.publish_pages(site("newer"), Vec::new());
        assert_eq!(early(), None);
    }

    #[test]
    fn an_untouched_site_keeps_its_bytes() {
        assert_eq!(with_script(b"<head></head>", "a.html", "1", &Mount::untouched("docs")), b"<head></head>");
    }

    #[test]
    fn only_a_single_range_gets_a_partial_response() {
        for (range, expected) in [
            ("bytes=2-5", Some(2..6)),
            ("bytes=2-", Some(2..10)),
            ("bytes=-3", Some(7..10)),
            ("bytes=0-99", Some(0..10)),
            ("bytes=-99", Some(0..10)),
            ("bytes=10-", Some(0..0)),
            ("bytes=-0", Some(0..0)),
            ("bytes=5-2", None),
            ("bytes=0-1,3-4", None),
            ("lines=0-1", None),
            ("bytes=x-", None),
        ] {
            assert_eq!(parse_range(range, 10), expected, "{range}");
        }
        assert_eq!(parse_range("bytes=0-", 0), Some(0..0));
    }

    #[test]
    fn cross_site_requests_are_rejected() {
        let asked = |headers: &[(&'static str, &'static str)]| {
            let headers = headers
                .iter()
                .map(|(name, value)| (HeaderName::from_static(name), HeaderValue::from_static(value)));
            is_same_origin_or_navigation(&headers.collect(), Some("127.0.0.1:8000"))
        };
        assert!(asked(&[]));
        assert!(asked(&[("sec-fetch-site", "same-origin"), ("origin", "http://127.0.0.1:8000")]));
        assert!(asked(&[("sec-fetch-site", "none"), ("sec-fetch-mode", "navigate")]));
        let visit = [("sec-fetch-mode", "navigate"), ("sec-fetch-dest", "document")];
        assert!(asked(&[("sec-fetch-site", "cross-site"), visit[0], visit[1]]));
        assert!(!asked(&[("sec-fetch-site", "cross-site"), visit[0], ("sec-fetch-dest", "iframe")]));
        for site in ["cross-site", "same-site"] {
            assert!(!asked(&[("sec-fetch-site", site), ("sec-fetch-mode", "no-cors")]), "{site}");
        }
        assert!(!asked(&[("origin", "http://127.0.0.1:9000")]));
        assert!(!asked(&[("origin", "null")]));
    }

    #[test]
    fn a_prefix_has_one_slash_at_each_end() {
        for below in ["docs/v1", "/docs/v1/", "docs/v1/"] {
            assert_eq!(Mount::untouched(below).prefix, "/docs/v1/");
        }
        assert_eq!(Mount::untouched("/").prefix, "/");
    }
}
